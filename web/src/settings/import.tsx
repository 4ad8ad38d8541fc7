// Brings in history and playlists: from a file, another server or the library's NFO files.

import { mdiEyeCheckOutline, mdiImport, mdiServerNetwork } from "@mdi/js";
import { useState } from "preact/hooks";
import { answer, messageOf, request, withQuery } from "../requests/client";
import { postOnce } from "../library/outbox";
import { homePath } from "../requests/library";
import type { ImportedFile, ImportedItem, PersonalImport, SubsonicExport } from "../api/types";
import { facts } from "../text/format";
import { DatabaseButton, type Match } from "./database";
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
import { homeWords, plural, t } from "../words/words";

const fileBytesMax = 256 * 2 ** 20;
const unmatchedShown = 200;
/** The home gives the other server 25 seconds for each part. */
const partPatienceMs = 40_000;

/** Without `data`, it is the NFO files of the library. */
interface Source {
  data?: ImportedFile;
  notes?: string[];
  /** Whose it is in a database. */
  user?: string;
}

interface Job extends Source {
  person: string;
}

interface Report extends Job {
  isPreview: boolean;
  /** These count an item each time that it is named. The lists have it once. */
  counts: { matched: number; ambiguous: number; missing: number };
  leftOut: { playlists: number; marks: number };
  missing: ImportedItem[];
  ambiguous: ImportedItem[];
}

/** Reading a file as text drops its byte order mark. The home checks what is in the pieces. */
async function readFile(file: File): Promise<ImportedFile> {
  if ((await file.slice(0, 13).text()) === "SQLite format")
    throw new Error(t("This is a database. The owner imports it with “From Plex or Jellyfin”."));
  if (file.size > fileBytesMax) throw new Error(t("This file has more than 256 MiB."));
  const text = await file.text();
  if (/^\s*</.test(text)) return readItunesLibrary(text);
  try {
    const data = JSON.parse(text) as ImportedFile | ImportedItem[];
    const whole = Array.isArray(data) ? { marks: data } : data;
    piecesOf(whole);
    return whole;
  } catch {
    throw new Error(
      t("This file is not an export or a library, or it is cut off. Choose another."),
    );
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

async function runImport(source: Job, isPreview: boolean): Promise<Report> {
  const { person } = source;
  const path = withQuery(`${homePath(homeId.value)}/personal${source.data ? "" : "/nfo"}`, {
    person: person || undefined,
    preview: isPreview ? "true" : undefined,
  });
  const answers: PersonalImport[] = [];
  for (const piece of source.data ? piecesOf(source.data) : [undefined]) {
    const failed = (error: unknown) => {
      const comfort = isPreview ? "" : ` ${t("Importing again adds nothing twice.")}`;
      throw new Error(messageOf(error) + comfort);
    };
    answers.push(await postOnce<PersonalImport>(path, piece).catch(failed));
  }
  if (!isPreview) rereadMarks();
  const missing = answers.flatMap((one) => one.missing);
  const ambiguous = answers.flatMap((one) => one.ambiguous ?? []);
  const distinct = (items: ImportedItem[]) => [
    ...new Map(items.map((item) => [JSON.stringify(item), item])).values(),
  ];
  const total = (of: (one: PersonalImport) => number | undefined) =>
    answers.reduce((sum, one) => sum + (of(one) ?? 0), 0);
  const matched = total((one) => one.matched);
  const leftOut = {
    playlists: total((one) => one.leftOut?.playlists),
    marks: total((one) => one.leftOut?.marks),
  };
  const notes = [...new Set([source, ...answers].flatMap((one) => one.notes ?? []))];
  const unmatched = { missing: distinct(missing), ambiguous: distinct(ambiguous) };
  const counts = { matched, ambiguous: ambiguous.length, missing: missing.length };
  return { ...source, isPreview, counts, leftOut, notes, ...unmatched };
}

async function runImports(jobs: Job[], isPreview: boolean): Promise<Report[]> {
  const reports: Report[] = [];
  for (const job of jobs) reports.push(await runImport(job, isPreview));
  return reports;
}

function jobOf({ user: { name, playlists, marks, notes }, person }: Match): Job {
  return { user: name, person, data: { playlists, marks }, notes };
}

function Unmatched({ items, children }: { items: ImportedItem[]; children: string }) {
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
      {more > 0 && (
        <p>{plural(more, "{n} more item did not fit here.", "{n} more items did not fit here.")}</p>
      )}
    </>
  );
}

/** On a phone, a report or an error begins below the screen. */
const reveal = (element: HTMLElement | null) => element?.scrollIntoView({ block: "center" });

function summaryOf({ data, person, isPreview, counts, leftOut }: Report): string {
  const lists = (data?.playlists?.length ?? 0) - leftOut.playlists;
  const marks = (data?.marks?.length ?? 0) - leftOut.marks;
  const what = data
    ? t("{playlists} and {marks}", {
        playlists: plural(lists, "{n} playlist", "{n} playlists"),
        marks: plural(marks, "{n} favourite or played item", "{n} favourite or played items"),
      })
    : plural(counts.matched, "the marks of {n} video", "the marks of {n} videos");
  if (!isPreview)
    return person
      ? t("Imported {what} for {person}.", { what, person })
      : t("Imported {what}.", { what });
  const plan = person
    ? t("This would import {what} for {person}.", { what, person })
    : t("This would import {what}.", { what });
  const shares = plural(
    counts.matched + counts.ambiguous + counts.missing,
    "With the entries of playlists, that is {n} item: {matched} matched, {ambiguous} ambiguous, {missing} missing.",
    "With the entries of playlists, that is {n} items: {matched} matched, {ambiguous} ambiguous, {missing} missing.",
    counts,
  );
  return data ? `${plan} ${shares}` : plan;
}

function Details({ report }: { report: Report }) {
  const { notes = [], user, person, missing, ambiguous } = report;
  return (
    <>
      {user && notes.length + missing.length + ambiguous.length > 0 && <h3 dir="auto">{user}</h3>}
      {notes.map((note) => (
        <p key={note}>{homeWords(note)}</p>
      ))}
      <Unmatched items={ambiguous}>
        {t("Several files fit each of these, so none is chosen.")}
      </Unmatched>
      <Unmatched items={missing}>
        {person
          ? t(
              "These are not in the folders that {person} sees. They are kept, and appear when their files are there.",
              { person },
            )
          : t(
              "These are not in the folders that you see. They are kept, and appear when their files are there.",
            )}
      </Unmatched>
    </>
  );
}

function Outcome({ reports, go }: { reports: Report[]; go: () => unknown }) {
  return (
    <>
      {reports.map((report) => (
        <p key={report.user} role="status" ref={reveal}>
          {facts(report.user, summaryOf(report))}
        </p>
      ))}
      {reports[0]?.isPreview && (
        <Button class="primary" onClick={go}>
          {t("Import now")}
        </Button>
      )}
      {reports.map((report) => (
        <Details key={report.user} report={report} />
      ))}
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
    <Dialog title={t("Import from a server")}>
      <p>
        {t(
          "Navidrome and other Subsonic servers will do. A large library takes some minutes. Your home does not keep the password.",
        )}
      </p>
      <Form submit={t("Read the server")} onSubmit={(read, form) => ask(read, form, close)}>
        <Field
          label={t("Address")}
          name="url"
          placeholder="http://nas:4533"
          required
          {...verbatim}
        />
        <Field label={t("User name")} name="user" required {...verbatim} />
        <Field label={t("Password")} name="password" type="password" required />
      </Form>
    </Dialog>
  )).then(() => (isOpen = false));
}

export function ImportPanel() {
  const persons = useLoad(async () => (hasPersons() ? fetchPersons() : [])).value ?? [];
  const [person, setPerson] = useState("");
  const [state, setState] = useState<{ isBusy?: boolean; reports?: Report[]; error?: unknown }>({});
  const show = (work: () => Promise<Report[]>) => {
    setState({ isBusy: true });
    return work().then(
      (reports) => setState({ reports }),
      (error) => setState({ error }),
    );
  };
  const preview = (source: Source) => show(() => runImports([{ ...source, person }], true));
  const previewUsers = (matches: Match[]) => show(() => runImports(matches.map(jobOf), true));
  const takeFile = (file: File) =>
    show(async () => {
      const data = await readFile(file);
      // One's own export needs no second look.
      return runImports([{ data, person }], !data.format || person !== "");
    });
  const choose = (name: string) => {
    setPerson(name);
    setState({});
  };
  const { reports } = state;
  const whom = persons.map(({ name }): [string, string] => [name, name]);
  return (
    <Panel title={t("Import")}>
      <p>
        {t(
          "Adds plays, ratings, favourites and playlists, and removes nothing. The file may be an export of Hearth, or the Library.xml of iTunes or Apple Music. NFO files hold watched marks.",
        )}
      </p>
      {whom.length > 0 && (
        <Select
          label={t("For whom")}
          options={[["", t("Me")], ...whom]}
          value={person}
          onChange={choose}
        />
      )}
      <div class="buttons">
        <FileButton accept=".json,.xml" icon={mdiImport} onChosen={takeFile}>
          {t("Import a file")}
        </FileButton>
        {can("manage") && <DatabaseButton persons={persons} onMatched={previewUsers} />}
        {can("manage") && (
          <Button icon={mdiServerNetwork} onClick={() => askServer(preview)}>
            {t("From a server")}
          </Button>
        )}
        {hasPersons() && (
          <Button icon={mdiEyeCheckOutline} onClick={() => preview({})}>
            {t("From NFO files")}
          </Button>
        )}
      </div>
      {state.isBusy && <Loading text={t("Comparing with the library …")} />}
      {state.error !== undefined && (
        <div ref={reveal}>
          <Failure error={state.error} />
        </div>
      )}
      {reports && <Outcome reports={reports} go={() => show(() => runImports(reports, false))} />}
    </Panel>
  );
}
