// The scan of a home's folders, and what it has skipped.

import { mdiRefresh } from "@mdi/js";
import { get, send } from "../requests/client";
import { homePath } from "../requests/library";
import type { Scan } from "../api/types";
import { count } from "../text/format";
import { useLoad } from "../ui/use_load";
import { tell } from "../state/notices";
import { homeId, loadHomes } from "../state/session";
import { Button } from "../ui/controls";
import { Entry, Panel } from "../ui/entry";
import { Loaded } from "../ui/states";
import { MediaFoldersPanels } from "./media_folders";

const reasons: Record<string, string> = {
  album_list: "Playlist files that only list their own album",
  broken: "Cannot be parsed, so it may be damaged",
  empty: "Empty",
  ignored: "Matches a .hearthignore file",
  missing_entry: "Named in a playlist file, but not in the library",
  not_media: "Not music, a film or a photo",
  not_responding: "The drive does not respond",
  special: "Not a regular file",
  subtitle: "Subtitles that belong to no film",
  symlink: "A symbolic link, which is followed only with --follow-symlinks",
  system: "A bin, snapshot or thumbnail folder",
  unmounted: "The drive is not mounted",
  unreadable: "Cannot be opened, so check its permissions",
};

const brokenRules =
  "Its rules cannot be read. The command “hearth playlist create NAME --rules FILE” says why";

function explained(reason: string, path = ""): string {
  return reason === "broken" && path.endsWith(".nsp") ? brokenRules : (reasons[reason] ?? reason);
}

function Skipped({ scan }: { scan: Scan }) {
  const { missing = [], problemsLeftOut } = scan;
  // A missing folder is marked among the media folders. The home also reports it as skipped.
  const problems = scan.problems.filter(({ path }) => !missing.some((one) => one.path === path));
  const unopened = missing.filter(({ reason }) => reason === "unreadable").length;
  const skipped = (scan.skipped ?? [])
    .map((one) => (one.reason === "unreadable" ? { ...one, count: one.count - unopened } : one))
    .filter((one) => one.count > 0);
  return (
    <Panel title="Skipped files">
      {skipped.length + problems.length === 0 ? (
        <p>Nothing was skipped.</p>
      ) : (
        <ul class="entries">
          {skipped.map((one) => (
            <Entry
              key={one.reason}
              title={count(one.count, "file")}
              about={explained(one.reason)}
            />
          ))}
          {problems.map(({ path, reason }) => (
            <Entry key={path} title={path} about={explained(reason, path)} />
          ))}
        </ul>
      )}
      {problemsLeftOut > 0 && <p>{count(problemsLeftOut, "more problem")} did not fit here.</p>}
    </Panel>
  );
}

export function LibraryPage() {
  const path = homePath(homeId.value);
  const scan = useLoad(() => get<Scan>(`${path}/scan`), path, 1500);
  const rescan = async () => {
    await send("POST", `${path}/rescan`);
    tell("The scan has started.");
    scan.reload();
    await loadHomes();
  };
  const status = ({ state, done, total, added, changed, removed }: Scan) => (
    <>
      {state === "scanning" && <progress aria-label="Scan" value={done} max={total || 1} />}
      <p>
        {done.toLocaleString()} of {count(total, "file")} checked.
        {state === "idle" &&
          ` The last scan added ${added.toLocaleString()}, changed ${changed.toLocaleString()} and removed ${removed.toLocaleString()}.`}
      </p>
      <Button icon={mdiRefresh} onClick={rescan}>
        Scan again
      </Button>
    </>
  );
  return (
    <>
      <MediaFoldersPanels missing={scan.value?.missing ?? []} />
      <Panel title="Scan">
        <Loaded of={scan}>{status}</Loaded>
      </Panel>
      {scan.value && <Skipped scan={scan.value} />}
    </>
  );
}
