// The home's DLNA server, which TVs and radios browse with their own menus.

import { useState } from "preact/hooks";
import { get, send, sentence } from "../requests/client";
import type { DlnaStatus } from "../api/types";
import { useLoad } from "../ui/use_load";
import { tell } from "../state/notices";
import { homeId } from "../state/session";
import { Button, Check, Form } from "../ui/controls";
import { Panel } from "../ui/entry";
import { Failure, Loaded } from "../ui/states";
import { Switch } from "../ui/switch";
import { FolderChoice } from "../household/folder_choice";
import { changedSight, sightOf } from "../household/ticks";
import { t } from "../words/words";

function DlnaFolders({ status, onSaved }: { status: DlnaStatus; onSaved: () => void }) {
  const [shown, setShown] = useState(status);
  const [{ folders, everything }, setChoice] = useState(sightOf(status));
  const save = async () => {
    if (!everything && folders.length === 0)
      throw new Error(t("Choose at least one folder, or the whole library."));
    const now = await get<DlnaStatus>("/manage/dlna");
    const wish = changedSight(shown, { everything, folders }, now);
    const saved = await send<DlnaStatus>("PUT", "/manage/dlna", wish);
    setShown(saved);
    setChoice(sightOf(saved));
    tell(t("The folders are saved."));
    onSaved();
  };
  return (
    <Panel title={t("What TVs and radios see")}>
      <p class="about">
        {t(
          "While you have no family members, they see your playlists, and all folders until you choose some. After that, they see only the folders chosen here, and the playlists that are shown to the family.",
        )}
      </p>
      <Form submit={t("Save")} onSubmit={save}>
        <Check
          label={t("They see everything")}
          checked={everything}
          onChange={(isOn) => setChoice({ folders: [], everything: isOn })}
        />
        <FolderChoice
          home={homeId.value}
          legend={t("Or they see only these folders")}
          chosen={folders}
          onChange={(chosen) => setChoice({ folders: chosen, everything: false })}
        />
      </Form>
    </Panel>
  );
}

export function DlnaPage() {
  const dlna = useLoad(() => get<DlnaStatus>("/manage/dlna"), "", 3000);
  const turn = async (enabled: boolean) =>
    dlna.set(await send<DlnaStatus>("PUT", "/manage/dlna", { enabled }));
  const approve = () => send("POST", "/manage/networks").then(dlna.reload);
  const content = ({ enabled, fixedBy, problem, needsApproval }: DlnaStatus) => (
    <>
      {fixedBy ? (
        <p>
          {enabled
            ? t("This is on, as set by {setting}. Change it there.", { setting: fixedBy })
            : t("This is off, as set by {setting}. Change it there.", { setting: fixedBy })}
        </p>
      ) : (
        <Switch label={t("Show the library to TVs and radios (DLNA)")} isOn={enabled} turn={turn} />
      )}
      {problem && <Failure error={sentence(problem)} />}
      {needsApproval && <Button onClick={approve}>{t("This network is mine")}</Button>}
    </>
  );
  return (
    <>
      <Panel title={t("On the home's network")}>
        <p>
          {t(
            "Many TVs, consoles and wifi radios list the home among their sources while this is on.",
          )}{" "}
          {t("They need no login, so only networks that you approve are served.")}
        </p>
        <p class="about">{t("A home in a container needs the host's network for this.")}</p>
        <Loaded of={dlna}>{content}</Loaded>
      </Panel>
      {dlna.value && <DlnaFolders status={dlna.value} onSaved={dlna.reload} />}
    </>
  );
}
