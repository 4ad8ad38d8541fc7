// The export and import of all personal data that the current home keeps for this login.

import { mdiExport, mdiImport } from "@mdi/js";
import { useState } from "preact/hooks";
import { messageOf, request, send } from "../api/client";
import { homePath } from "../api/library";
import type { PersonalFile, PersonalImport, PersonalItem } from "../api/types";
import { count, facts, homeName } from "../lib/format";
import { piecesOf } from "../lib/pieces";
import { saveText } from "../lib/save";
import { rereadMarks } from "../library/changes";
import { home, homeId } from "../state/session";
import { Button } from "../ui/controls";
import { Entry, Panel } from "../ui/entry";
import { FileButton } from "../ui/file_button";
import { Failure, Loading } from "../ui/states";

const fileBytesMax = 256 * 2 ** 20;
/** A gateway asks the home for every page of every list before it answers. */
const exportPatienceMs = 600_000;
const missingShown = 200;

interface Imported {
  data: PersonalFile;
  missing: PersonalItem[];
}

async function exportData(path: string): Promise<void> {
  const answer = await request(path, { patienceMs: exportPatienceMs });
  saveText("hearth-personal-data.json", "application/json", await answer.text());
}

/** Reading a file as text drops its byte order mark. The home checks what is in the pieces. */
async function read(file: File): Promise<{ data: PersonalFile; pieces: PersonalFile[] }> {
  if (file.size > fileBytesMax) throw new Error("This file is too large to be an export.");
  const text = await file.text();
  try {
    const data = JSON.parse(text) as PersonalFile;
    return { data, pieces: piecesOf(data) };
  } catch {
    throw new Error("This file is not an export of Hearth, or it is cut off. Choose another.");
  }
}

async function importData(path: string, file: File): Promise<Imported> {
  const { data, pieces } = await read(file);
  const missing = new Map<string, PersonalItem>();
  for (const piece of pieces) {
    const answer = await send<PersonalImport>("POST", path, piece).catch((error: unknown) => {
      throw new Error(`${messageOf(error)} Importing a file again adds nothing twice.`);
    });
    for (const item of answer.missing) missing.set(JSON.stringify(item), item);
  }
  rereadMarks();
  return { data, missing: [...missing.values()] };
}

function Outcome({ data, missing }: Imported) {
  const more = missing.length - missingShown;
  return (
    <>
      <p role="status">
        Imported {count(data.playlists?.length ?? 0, "playlist")} and{" "}
        {count(data.marks?.length ?? 0, "favourite or played item")}.
      </p>
      {missing.length > 0 && (
        <>
          <p>These are not in the library yet. They are kept, and appear when their files do.</p>
          <ul class="entries">
            {missing.slice(0, missingShown).map(({ title, artist, album }, at) => (
              <Entry key={at} title={title} about={facts(artist, album)} />
            ))}
          </ul>
        </>
      )}
      {more > 0 && <p>{count(more, "more item")} did not fit here.</p>}
    </>
  );
}

export function DataPage() {
  const path = `${homePath(homeId.value)}/personal`;
  const [state, setState] = useState<{ isBusy?: boolean; done?: Imported; error?: unknown }>({});
  const take = (file: File) => {
    setState({ isBusy: true });
    return importData(path, file).then(
      (done) => setState({ done }),
      (error) => setState({ error }),
    );
  };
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
      <Panel title="Import">
        <p>Adds such a file to what you have here. It may come from another home.</p>
        <FileButton accept=".json,application/json" icon={mdiImport} onChosen={take}>
          Import a file
        </FileButton>
        {state.isBusy && <Loading text="Importing …" />}
        {state.error !== undefined && <Failure error={state.error} />}
        {state.done && <Outcome {...state.done} />}
      </Panel>
    </>
  );
}
