// Whether the home starts with its computer, and stopping it.

import { mdiPower } from "@mdi/js";
import { get, send } from "../requests/client";
import type { Setup } from "../api/types";
import { useLoad } from "../ui/use_load";
import { lastPage } from "../state/session";
import { Button } from "../ui/controls";
import { confirm } from "../ui/dialog";
import { Panel } from "../ui/entry";
import { Loaded, Solo } from "../ui/states";
import { Switch } from "../ui/switch";
import { rich, t } from "../words/words";

export function Autostart({ setup, set }: { setup: Setup; set: (setup: Setup) => void }) {
  const { autostart = "unavailable" } = setup;
  const turn = async (enabled: boolean) =>
    set(await send<Setup>("PUT", "/setup/autostart", { enabled }));
  if (autostart === "unavailable") {
    return (
      <p class="about">
        {rich(
          "Hearth cannot make itself start with this computer, because it finds no systemd. A container's restart policy does that instead. Anywhere else, {command} prints the command for cron or a NAS's task scheduler.",
          { command: <code>hearth autostart on</code> },
        )}
      </p>
    );
  }
  return (
    <>
      <p>{t("Phones can play only while Hearth runs on the home's computer.")}</p>
      <Switch label={t("Start Hearth with the computer")} isOn={autostart !== "off"} turn={turn} />
      {setup.homeOpensAtLogin && (
        <p role="status">
          {t("It starts when you log in, because your home folder is closed until then.")}
        </p>
      )}
      {autostart === "at-login" && !setup.homeOpensAtLogin && (
        <p role="status">
          {rich(
            "For now it starts only when you log in. To start it without a login, run {command} on that computer.",
            { command: <code>sudo loginctl enable-linger $USER</code> },
          )}
        </p>
      )}
    </>
  );
}

export function StopButton() {
  const stop = async () => {
    const text = t("Phones can play only while Hearth runs on the home's computer.");
    if (!(await confirm(t("Stop Hearth"), text, t("Stop Hearth")))) return;
    await send("POST", "/setup/stop");
    lastPage.value = (
      <Solo title={t("Hearth has stopped")}>
        <p>{t("To open Hearth, choose it in the menu of the home's computer.")}</p>
      </Solo>
    );
  };
  return (
    <div class="buttons spaced">
      <Button icon={mdiPower} onClick={stop}>
        {t("Stop Hearth")}
      </Button>
    </div>
  );
}

export function AutostartPage() {
  const setup = useLoad(() => get<Setup>("/setup"));
  return (
    <Panel title={t("Autostart")}>
      <Loaded of={setup}>{(value) => <Autostart setup={value} set={setup.set} />}</Loaded>
    </Panel>
  );
}
