// The home's backups. Only the page on its computer moves, downloads and restores them.

import { mdiContentSaveOutline, mdiDownload, mdiFolderOutline } from "@mdi/js";
import { useEffect, useState } from "preact/hooks";
import { answer, get, request, send, sentence, withQuery } from "../requests/client";
import type { Backups, Restore } from "../api/types";
import { bytes, facts, when } from "../text/format";
import { saveText } from "../browser/save";
import { useLoad, type Load } from "../ui/use_load";
import { rereadMarks } from "../library/changes";
import { tell } from "../state/notices";
import { signedIn } from "../state/session";
import { Button, Field, Form, verbatim } from "../ui/controls";
import { confirm } from "../ui/dialog";
import { Entry, Panel } from "../ui/entry";
import { Failure, Loaded, Loading } from "../ui/states";
import { pickFolder } from "./folders";
import { Finding } from "./health";
import { t } from "../words/words";

const isAtComputer = () => signedIn()?.kind === "local";

const verifyPatienceMs = 300_000;

export async function startRestore(path: string): Promise<Restore> {
  const options = { method: "POST", body: { path }, patienceMs: verifyPatienceMs };
  return answer<Restore>(await request("/manage/restore", options));
}

async function download(path: string): Promise<void> {
  const warning = t("The file holds the home's keys, unencrypted. Keep it private.");
  if (!(await confirm(t("Download this backup?"), warning, t("Download")))) return;
  const answer = await request(withQuery("/manage/backup-file", { path }));
  saveText(path.slice(path.lastIndexOf("/") + 1), "application/octet-stream", await answer.blob());
}

function Status({ backups }: { backups: Load<Backups> }) {
  const [isAwaited, setAwaited] = useState(false);
  const shown = backups.value;
  useEffect(() => {
    if (!isAwaited || !shown || shown.running) return;
    if (!shown.problem) tell(t("The home is backed up."));
    setAwaited(false);
  }, [shown]);
  const backUp = async () => {
    await send("POST", "/manage/backups");
    if (shown) backups.set({ ...shown, running: true });
    setAwaited(true);
  };
  return (
    <Panel title={t("Daily backup")}>
      <p>
        {t(
          "The home saves your family's playlists, favourites and settings once a day. Your music, films and photos are not in a backup.",
        )}
      </p>
      {shown?.problem && (
        <Finding
          summary={t(
            "The last backup has failed. Check that the backup disk is connected and has room.",
          )}
          detail={shown.problem}
        />
      )}
      {shown?.running && <Loading text={t("Backing up …")} />}
      <Button
        icon={mdiContentSaveOutline}
        class="primary"
        disabled={shown?.running}
        onClick={backUp}
      >
        {t("Back up now")}
      </Button>
    </Panel>
  );
}

function Folder({ shown, reload }: { shown: Backups; reload: () => void }) {
  const choose = async (path: string) => {
    await send("PUT", "/manage/backup-folder", { path });
    tell(t("Backups go to that folder from now on."));
    reload();
  };
  const browse = async () => {
    const path = await pickFolder("/setup/browse");
    if (path) await choose(path);
  };
  return (
    <Panel title={t("Backup folder")}>
      <p class="path" dir="auto">
        {shown.folder}
      </p>
      {shown.isInDataFolder && (
        <p>{t("This is beside the home's own data, so one broken disk would lose both.")}</p>
      )}
      {shown.isFolderMissing && <Failure error={t("This folder is missing. Connect its disk.")} />}
      {shown.folderFixedBy ? (
        <p class="about">
          {t("It is set by {setting}. Change it there.", { setting: shown.folderFixedBy })}
        </p>
      ) : !isAtComputer() ? (
        <p class="about">
          {t(
            "To choose another folder, or to download or restore a backup, open Hearth on the home's computer.",
          )}
        </p>
      ) : (
        <Form submit={t("Back up there")} onSubmit={(read) => choose(read("path"))}>
          <Button icon={mdiFolderOutline} onClick={browse}>
            {t("Choose a folder …")}
          </Button>
          <Field
            label={t("Or type the backup folder's path")}
            name="path"
            placeholder="/mnt/usb/hearth"
            required
            {...verbatim}
          />
        </Form>
      )}
    </Panel>
  );
}

/** The report gives times in UTC. Those in file names have no colons, and stay. */
const withLocalTimes = (line: string) =>
  line.replace(/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ/g, (time) => when(time));

export function Outcome({ state, report = [] }: Restore) {
  if (state === "working")
    return <Loading text={t("Restoring. The home starts again by itself …")} />;
  if (state === "failed")
    return (
      <Failure
        error={t("Nothing was restored. {why}", {
          why: sentence(withLocalTimes(report.join(" "))),
        })}
      />
    );
  return (
    <div role="status" class="report">
      {report.map((line) => (
        <p key={line}>{sentence(withLocalTimes(line))}</p>
      ))}
    </div>
  );
}

function Saved(props: Backups["backups"][number] & { restore: (path: string) => unknown }) {
  const { path, madeAt, restore } = props;
  const title = madeAt ? when(madeAt) : t("A damaged backup");
  const about = facts(
    bytes(props.bytes),
    /\/manual-[^/]*$/.test(path) && t("made on request"),
    t("in {folder}", { folder: path.slice(0, path.lastIndexOf("/")) || "/" }),
  );
  return (
    <Entry title={title} about={about}>
      {isAtComputer() && madeAt && (
        <>
          <Button
            icon={mdiDownload}
            label={t("Download {title}", { title })}
            onClick={() => download(path)}
          />
          <Button label={t("Restore {title}", { title })} onClick={() => restore(path)}>
            {t("Restore")}
          </Button>
        </>
      )}
    </Entry>
  );
}

export function BackupsPage() {
  const backups = useLoad(() => get<Backups>("/manage/backups"), "", 2000);
  // The home does not answer while it is restored, so a failed request keeps the last state.
  const outcome = useLoad(
    async () => (isAtComputer() ? get<Restore>("/manage/restore") : undefined),
    "",
    2000,
  );
  const state = outcome.value?.state ?? "idle";
  useEffect(() => void (state === "done" && rereadMarks()), [state]);
  const restore = async (path: string) => {
    const madeAt = backups.value?.backups.find((one) => one.path === path)?.madeAt;
    const effect = madeAt
      ? t(
          "Everybody's playlists, favourites and history go back to {path}, made on {time}. Playback stops while the home restarts.",
          { path, time: when(madeAt) },
        )
      : t(
          "Everybody's playlists, favourites and history go back to {path}. Playback stops while the home restarts.",
          { path },
        );
    if (!(await confirm(t("Restore this backup?"), effect, t("Restore")))) return;
    outcome.set(await startRestore(path));
    scrollTo(0, 0);
  };
  const list = ({ backups: all }: Backups) =>
    all.length ? (
      <ul class="entries">
        {all.map((one) => (
          <Saved key={one.path} {...one} restore={restore} />
        ))}
      </ul>
    ) : (
      <p>{t("There is no backup.")}</p>
    );
  return (
    <>
      {outcome.value && state !== "idle" && (
        <Panel title={t("Last restore")}>
          <Outcome {...outcome.value} />
        </Panel>
      )}
      {state !== "working" && (
        <>
          <Status backups={backups} />
          <Panel title={t("Saved backups")}>
            <Loaded of={backups}>{list}</Loaded>
            {isAtComputer() && (
              <Form submit={t("Restore that file")} onSubmit={(read) => restore(read("path"))}>
                <Field
                  label={t("Path of another backup on the home's computer")}
                  name="path"
                  required
                  {...verbatim}
                />
              </Form>
            )}
          </Panel>
          {backups.value && <Folder shown={backups.value} reload={backups.reload} />}
        </>
      )}
    </>
  );
}
