// The export and import of all personal data that the current home keeps for this login.

import { mdiExport } from "@mdi/js";
import { request } from "../requests/client";
import { homePath } from "../requests/library";
import { homeName } from "../text/format";
import { saveText } from "../browser/save";
import { home, homeId } from "../state/session";
import { Button } from "../ui/controls";
import { Panel } from "../ui/entry";
import { ImportPanel } from "./import";
import { t } from "../words/words";

/** A gateway asks the home for every page of every list before it answers. */
const exportPatienceMs = 600_000;

async function exportData(path: string): Promise<void> {
  const answer = await request(path, { patienceMs: exportPatienceMs });
  saveText("hearth-personal-data.json", "application/json", await answer.text());
}

export function DataPage() {
  const path = `${homePath(homeId.value)}/personal`;
  return (
    <>
      <Panel title={t("Export")}>
        <p>
          {t(
            "Saves your playlists, favourites, history, positions and queue at {name} as one JSON file.",
            { name: homeName(home.value) },
          )}
        </p>
        <Button icon={mdiExport} onClick={() => exportData(path)}>
          {t("Export my data")}
        </Button>
      </Panel>
      <ImportPanel />
    </>
  );
}
