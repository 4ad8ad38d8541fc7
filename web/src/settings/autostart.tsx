// Whether the home starts with its computer.

import { get, send } from "../requests/client";
import type { Setup } from "../api/types";
import { useLoad } from "../ui/use_load";
import { Panel } from "../ui/entry";
import { Loaded } from "../ui/states";
import { Switch } from "../ui/switch";

export function Autostart({ setup, set }: { setup: Setup; set: (setup: Setup) => void }) {
  const { autostart = "unavailable" } = setup;
  const turn = async (enabled: boolean) =>
    set(await send<Setup>("PUT", "/setup/autostart", { enabled }));
  if (autostart === "unavailable") {
    return (
      <p class="about">
        Hearth cannot make itself start with this computer, because it finds no systemd. A
        container's restart policy does that instead. Anywhere else,{" "}
        <code>hearth autostart on</code> prints the command for cron or a NAS's task scheduler.
      </p>
    );
  }
  return (
    <>
      <p>Phones can play only while Hearth runs on the home's computer.</p>
      <Switch label="Start Hearth with the computer" isOn={autostart !== "off"} turn={turn} />
      {autostart === "at-login" && (
        <p role="status">
          For now it starts only when you log in. To start it without a login, run{" "}
          <code>sudo loginctl enable-linger $USER</code> on that computer.
        </p>
      )}
    </>
  );
}

export function AutostartPage() {
  const setup = useLoad(() => get<Setup>("/setup"));
  return (
    <Panel title="Autostart">
      <Loaded of={setup}>{(value) => <Autostart setup={value} set={setup.set} />}</Loaded>
    </Panel>
  );
}
