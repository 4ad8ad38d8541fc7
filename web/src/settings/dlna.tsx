// The home's DLNA server, which TVs and radios browse with their own menus.

import { get, send, sentence } from "../requests/client";
import type { DlnaStatus } from "../api/types";
import { useLoad } from "../ui/use_load";
import { Panel } from "../ui/entry";
import { Failure, Loaded } from "../ui/states";
import { Switch } from "../ui/switch";
import { t } from "../words/words";

export function DlnaPage() {
  const dlna = useLoad(() => get<DlnaStatus>("/manage/dlna"), "", 3000);
  const turn = async (enabled: boolean) =>
    dlna.set(await send<DlnaStatus>("PUT", "/manage/dlna", { enabled }));
  const content = ({ enabled, fixedBy, problem }: DlnaStatus) => (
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
    </>
  );
  return (
    <Panel title={t("On the home's network")}>
      <p>
        {t(
          "Many TVs, consoles and wifi radios list the home among their sources while this is on.",
        )}
      </p>
      <p>
        <strong>{t("DLNA has no login, and ignores persons' limits.")}</strong>{" "}
        {t(
          "Every device in the home's network can then play the whole library, even a child's tablet or a guest's phone.",
        )}
      </p>
      <p class="about">{t("A home in a container needs the host's network for this.")}</p>
      <Loaded of={dlna}>{content}</Loaded>
    </Panel>
  );
}
