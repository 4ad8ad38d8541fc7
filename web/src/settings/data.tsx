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
      <Panel title="Export">
        <p>
          Saves your playlists, favourites, history, positions and queue at {homeName(home.value)}{" "}
          as one JSON file.
        </p>
        <Button icon={mdiExport} onClick={() => exportData(path)}>
          Export my data
        </Button>
      </Panel>
      <ImportPanel />
    </>
  );
}
