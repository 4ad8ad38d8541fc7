// Brings in history and playlists: from a file, a Subsonic server or the library's NFO files.

import { mdiEyeCheckOutline, mdiImport, mdiServerNetwork } from "@mdi/js";
import { useState } from "preact/hooks";
import { answer, messageOf, request, send, withQuery } from "../requests/client";
import { homePath } from "../requests/library";
import type { PersonalFile, PersonalImport, PersonalItem, SubsonicExport } from "../api/types";
import { count, facts } from "../text/format";
import { readItunesLibrary } from "./itunes";
import { piecesOf } from "./pieces";
import { useLoad } from "../ui/use_load";
import { rereadMarks } from "../library/changes";
import { can, homeId } from "../state/session";
import { Button, Field, Form, Select, verbatim } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";
import { Entry, Panel } from "../ui/entry";
import { FileButton } from "../ui/file_button";
import { Failure, Loading } from "../ui/states";
import { fetchPersons, hasPersons } from "../household/person_choice";

const fileBytesMax = 256 * 2 ** 20;
const unmatchedShown = 200;
/** The home gives the other server 25 seconds for each part. */
const partPatienceMs = 40_000;

/** Without `data`, it is the NFO files of the library. */
interface Source {
  data?: PersonalFile;
  notes?: string[];
}

interface Report extends Source {
  person: string;
  isPreview: boolean;
  /** These count an item each time that it is named. The lists have it once. */
  counts: { matched: number; ambiguous: number; missing: number };
  missing: PersonalItem[];
  ambiguous: PersonalItem[];
}

/** Reading a file as text drops its byte order mark. The home checks what is in the pieces. */
async function readFile(file: File): Promise<PersonalFile> {
  if (file.size > fileBytesMax) throw new Error("This file has more than 256 MiB.");
  const text = await file.text();
  if (/^\s*</.test(text)) return readItunesLibrary(text);
  try {
    const data = JSON.parse(text) as PersonalFile | PersonalItem[];
    const whole = Array.isArray(data) ? { marks: data } : data;
    piecesOf(whole);
    return whole;
  } catch {
    throw new Error("This file is not an export or a library, or it is cut off. Choose another.");
  }
}

async function readServer(login: object, isWanted: () => boolean): Promise<Source | undefined> {
  const parts: SubsonicExport[] = [];
  let cursor: string | undefined;
  do {
    const options = { method: "POST", body: { ...login, cursor }, patienceMs: partPatienceMs };
    const part = await answer<SubsonicExport>(await request("/manage/subsonic-export", options));
    if (!isWanted()) return undefined;
    parts.push(part);
    cursor = part.next;
  } while (cursor);
  const playlists = parts.flatMap((part) => part.playlists);
  const marks = parts.flatMap((part) => part.marks);
  return { data: { playlists, marks }, notes: parts.flatMap((part) => part.notes) };
}

async function runImport(source: Source, person: string, isPreview: boolean): Promise<Report> {
  const path = withQuery(`${homePath(homeId.value)}/personal${source.data ? "" : "/nfo"}`, {
    person: person || undefined,
    preview: isPreview ? "true" : undefined,
  });
  const answers: PersonalImport[] = [];
  for (const piece of source.data ? piecesOf(source.data) : [undefined]) {
    const failed = (error: unknown) => {
      const comfort = isPreview ? "" : " Importing again adds nothing twice.";
      throw new Error(messageOf(error) + comfort);
    };
    answers.push(await send<PersonalImport>("POST", path, piece).catch(failed));
  }
  if (!isPreview) rereadMarks();
  const missing = answers.flatMap((one) => one.missing);
  const ambiguous = answers.flatMap((one) => one.ambiguous ?? []);
  const distinct = (items: PersonalItem[]) => [
    ...new Map(items.map((item) => [JSON.stringify(item), item])).values(),
  ];
  const matched = answers.reduce((sum, one) => sum + (one.matched ?? 0), 0);
  const unmatched = { missing: distinct(missing), ambiguous: distinct(ambiguous) };
  const counts = { matched, ambiguous: ambiguous.length, missing: missing.length };
  return { ...source, person, isPreview, counts, ...unmatched };
}

function Unmatched({ items, children }: { items: PersonalItem[]; children: string }) {
  const more = items.length - unmatchedShown;
  if (items.length === 0) return null;
  return (
    <>
      <p>{children}</p>
      <ul class="entries">
        {items.slice(0, unmatchedShown).map(({ title = "", artist, album, path }, at) => (
          <Entry key={at} title={title} about={facts(artist, album) || path} />
        ))}
      </ul>
      {more > 0 && <p>{count(more, "more item")} did not fit here.</p>}
    </>
  );
}

/** On a phone, a report or an error begins below the screen. */
const reveal = (element: HTMLElement | null) => element?.scrollIntoView({ block: "center" });

function Outcome({ report, go }: { report: Report; go: () => unknown }) {
  const { data, notes = [], person, isPreview, counts, missing, ambiguous } = report;
  const marks = count(data?.marks?.length ?? 0, "favourite or played item");
  const what = data
    ? `${count(data.playlists?.length ?? 0, "playlist")} and ${marks}`
    : `the marks of ${count(counts.matched, "video")}`;
  const total = count(counts.matched + counts.ambiguous + counts.missing, "item");
  const shares = Object.entries(counts).map(([name, one]) => `${one.toLocaleString()} ${name}`);
  return (
    <>
      <p role="status" ref={reveal}>
        {isPreview ? "This would import" : "Imported"} {what}
        {person && ` for ${person}`}.
        {isPreview &&
          data &&
          ` With the entries of playlists, that is ${total}: ${shares.join(", ")}.`}
      </p>
      {isPreview && (
        <Button class="primary" onClick={go}>
          Import now
        </Button>
      )}
      {notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
      <Unmatched items={ambiguous}>Several files fit each of these, so none is chosen.</Unmatched>
      <Unmatched items={missing}>
        {`These are not in the folders that ${person ? `${person} sees` : "you see"}. ` +
          "They are kept, and appear when their files are there."}
      </Unmatched>
    </>
  );
}

function askServer(take: (source: Source) => unknown): void {
  let isOpen = true;
  const ask = async (read: (name: string) => string, form: HTMLFormElement, close: () => void) => {
    const password = new FormData(form).get("password"); // Its spaces count.
    const login = { url: read("url"), user: read("user"), password };
    const source = await readServer(login, () => isOpen);
    close();
    if (source) take(source);
  };
  void openDialog((close) => (
    <Dialog title="Import from a server">
      <p>
        Navidrome and other Subsonic servers will do. A large library takes some minutes. Your home
        does not keep the password.
      </p>
      <Form submit="Read the server" onSubmit={(read, form) => ask(read, form, close)}>
        <Field label="Address" name="url" placeholder="http://nas:4533" required {...verbatim} />
        <Field label="User name" name="user" required {...verbatim} />
        <Field label="Password" name="password" type="password" required />
      </Form>
    </Dialog>
  )).then(() => (isOpen = false));
}

export function ImportPanel() {
  const persons = useLoad(async () => (hasPersons() ? fetchPersons() : [])).value ?? [];
  const [person, setPerson] = useState("");
  const [state, setState] = useState<{ isBusy?: boolean; report?: Report; error?: unknown }>({});
  const show = (work: () => Promise<Report>) => {
    setState({ isBusy: true });
    return work().then(
      (report) => setState({ report }),
      (error) => setState({ error }),
    );
  };
  const preview = (source: Source) => show(() => runImport(source, person, true));
  const takeFile = (file: File) =>
    show(async () => {
      const data = await readFile(file);
      // One's own export needs no second look, and a home of an earlier release has no preview.
      return runImport({ data }, person, !data.format || person !== "");
    });
  const choose = (name: string) => {
    setPerson(name);
    setState({});
  };
  const { report } = state;
  const whom = persons.map(({ name }): [string, string] => [name, name]);
  return (
    <Panel title="Import">
      <p>
        Adds plays, ratings, favourites and playlists, and removes nothing. The file may be an
        export of Hearth, or the Library.xml of iTunes or Apple Music. NFO files hold watched marks.
      </p>
      {whom.length > 0 && (
        <Select label="For whom" options={[["", "Me"], ...whom]} value={person} onChange={choose} />
      )}
      <div class="buttons">
        <FileButton accept=".json,.xml" icon={mdiImport} onChosen={takeFile}>
          Import a file
        </FileButton>
        {can("manage") && (
          <Button icon={mdiServerNetwork} onClick={() => askServer(preview)}>
            From a server
          </Button>
        )}
        {hasPersons() && (
          <Button icon={mdiEyeCheckOutline} onClick={() => preview({})}>
            From NFO files
          </Button>
        )}
      </div>
      {state.isBusy && <Loading text="Comparing with the library …" />}
      {state.error !== undefined && (
        <div ref={reveal}>
          <Failure error={state.error} />
        </div>
      )}
      {report && (
        <Outcome report={report} go={() => show(() => runImport(report, report.person, false))} />
      )}
    </Panel>
  );
}
