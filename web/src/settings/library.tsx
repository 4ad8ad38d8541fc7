// The scan of a home's folders, and what it has skipped.

import { mdiRefresh } from "@mdi/js";
import { get, send } from "../requests/client";
import { homePath } from "../requests/library";
import type { Scan } from "../api/types";
import { useLoad } from "../ui/use_load";
import { tell } from "../state/notices";
import { can, homeId, loadHomes } from "../state/session";
import { Button } from "../ui/controls";
import { Entry, Panel } from "../ui/entry";
import { Loaded } from "../ui/states";
import { HomeSetting } from "./home_settings";
import { MediaFoldersPanels } from "./media_folders";
import { homeWords, plural, t } from "../words/words";

const excludedBy = (file: string, program: string) =>
  t("Hidden from {program} by a file named {file}", { file, program });

/* eslint-disable hearth/texts -- The names of programs. */
const reasons: Record<string, string> = {
  album_list: t("Playlist files that only list their own album"),
  android: t("Hidden from Android's galleries, as by a .nomedia file"),
  apple_database: t("A library of Apple Photos whose database cannot be read"),
  apple_originals: t("A library of Apple Photos whose originals are partly in iCloud"),
  apple_photos: t("Hidden or deleted in Apple Photos, or one of its previews"),
  broken: t("Cannot be parsed, so it may be damaged"),
  disc_image: t("The image of a disc"),
  disk_full: t("Its scan waits for room on the home’s disk"),
  emby: excludedBy(".embyignore", "Emby"),
  empty: t("Empty"),
  film_format: t("A format of films that Hearth does not read"),
  google_photos: t("Deleted or locked in Google Photos"),
  ignored: t("Matches a .hearthignore file"),
  jellyfin: excludedBy(".ignore", "Jellyfin"),
  missing_entry: t("Named in a playlist file, but not in the library"),
  navidrome: excludedBy(".ndignore", "Navidrome"),
  not_media: t("Not music, a film or a photo"),
  not_responding: t("The drive does not respond"),
  plex: excludedBy(".plexignore", "Plex"),
  special: t("Not a regular file"),
  stream_url: t("The address of a stream"),
  subtitle: t("Subtitles that belong to no film"),
  symlink: t(
    "A symbolic link, which the owner can allow under “Linked folders” on the home's computer",
  ),
  system: t("A bin, a folder of snapshots or thumbnails, or a name that begins with a dot"),
  unmounted: t("The drive is not mounted"),
  no_prober: t("The program hearth-prober is missing, so install Hearth again"),
  unreadable: t("Cannot be opened, so check its permissions"),
};
/* eslint-enable hearth/texts */

const brokenRules = t(
  "Its rules cannot be read. The command “hearth playlist create NAME --rules FILE” says why",
);

function explained(reason: string, path = ""): string {
  return reason === "broken" && path.endsWith(".nsp") ? brokenRules : (reasons[reason] ?? reason);
}

const hasWrongRules = ({ reason, detail }: Scan["problems"][number]) =>
  Boolean(detail) && !/^(apple_|disc_image|film_format|stream_url)/.test(reason);

function Skipped({ scan }: { scan: Scan }) {
  const { missing = [], problemsLeftOut } = scan;
  // A missing folder is marked among the media folders. The home also reports it as skipped.
  const problems = scan.problems.filter(
    (each) => !hasWrongRules(each) && !missing.some((one) => one.path === each.path),
  );
  const unopened = missing.filter(({ reason }) => reason === "unreadable").length;
  const skipped = (scan.skipped ?? [])
    .map((one) => (one.reason === "unreadable" ? { ...one, count: one.count - unopened } : one))
    .filter((one) => one.count > 0);
  return (
    <Panel title={t("Skipped files")}>
      {skipped.length + problems.length === 0 ? (
        <p>{t("Nothing was skipped.")}</p>
      ) : (
        <ul class="entries">
          {skipped.map((one) => (
            <Entry
              key={one.reason}
              title={plural(one.count, "{n} file", "{n} files")}
              about={explained(one.reason)}
            />
          ))}
          {problems.map(({ path, reason, detail }) => (
            <Entry
              key={path}
              title={path}
              about={detail ? homeWords(detail) : explained(reason, path)}
            />
          ))}
        </ul>
      )}
      {problemsLeftOut > 0 && (
        <p>
          {plural(
            problemsLeftOut,
            "{n} more problem did not fit here.",
            "{n} more problems did not fit here.",
          )}
        </p>
      )}
    </Panel>
  );
}

function WrongRules({ scan }: { scan: Scan }) {
  const entries = scan.problems
    .filter(hasWrongRules)
    .map(({ path, detail = "" }) => (
      <Entry key={path + detail} title={path} about={homeWords(detail)} />
    ));
  if (entries.length === 0) return null;
  return (
    <Panel title={t("Smart playlists with a problem")}>
      <ul class="entries">{entries}</ul>
    </Panel>
  );
}

export function LibraryPage() {
  const path = homePath(homeId.value);
  const scan = useLoad(() => get<Scan>(`${path}/scan`), path, 1500);
  const rescan = async () => {
    await send("POST", `${path}/rescan`);
    tell(t("The scan has started."));
    scan.reload();
    await loadHomes();
  };
  const status = ({ state, done, total, added, changed, removed }: Scan) => (
    <>
      {state === "scanning" && <progress aria-label={t("Scan")} value={done} max={total || 1} />}
      <p>
        {plural(total, "{done} of {n} file checked.", "{done} of {n} files checked.", { done })}
        {state === "idle" &&
          ` ${t("The last scan added {added}, changed {changed} and removed {removed}.", { added, changed, removed })}`}
      </p>
      <Button icon={mdiRefresh} onClick={rescan}>
        {t("Scan again")}
      </Button>
    </>
  );
  return (
    <>
      <MediaFoldersPanels missing={scan.value?.missing ?? []} />
      {can("setup") && <HomeSetting name="followSymlinks" />}
      <Panel title={t("Scan")}>
        <Loaded of={scan}>{status}</Loaded>
      </Panel>
      {scan.value && <WrongRules scan={scan.value} />}
      {scan.value && <Skipped scan={scan.value} />}
    </>
  );
}
