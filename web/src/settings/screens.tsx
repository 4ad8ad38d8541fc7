// Screens: the browsers of TVs and computers that this login has approved, and plays on.

import { get, send } from "../api/client";
import type { Screen, Screens, ScreenSettings } from "../api/types";
import { facts, when } from "../lib/format";
import { useLoad } from "../lib/use_load";
import { tell } from "../state/notices";
import { go, route } from "../state/router";
import { signedIn } from "../state/session";
import { Button, Field, Form, Select, verbatim } from "../ui/controls";
import { Entry, Panel } from "../ui/entry";
import { Loaded } from "../ui/states";
import { Switch } from "../ui/switch";

const lengths = [4, 1, 12, 24].map((hours): [string, string] => [
  `${hours * 3600}`,
  hours === 1 ? "1 hour" : `${hours} hours`,
]);

interface AddProps {
  /** From the QR code. */
  code?: string;
  onAdded: (screen: Screen) => unknown;
}

export function AddScreen({ code, onAdded }: AddProps) {
  const add = async (read: (name: string) => string) => {
    const body = { code: read("code"), name: read("name"), expiresInS: Number(read("length")) };
    await onAdded(await send<Screen>("POST", "/screens", body));
  };
  const address = signedIn()?.login ? `${location.host}/tv` : "its address with /tv at the end";
  const hint = "Approve only a code on a screen that you see. It gets what you play on it.";
  return (
    <Form submit="Add the screen" onSubmit={add}>
      {!code && <p>In the TV's browser, open {address} or, if you have one, the short address.</p>}
      <Field label="Code" name="code" defaultValue={code} hint={hint} required {...verbatim} />
      <Field label="Name" name="name" defaultValue="TV" />
      <Select label="For" name="length" options={lengths} />
    </Form>
  );
}

function OwnersChoices() {
  const settings = useLoad(() => get<ScreenSettings>("/screen-settings"));
  const turn = (name: keyof ScreenSettings) => async (isOn: boolean) =>
    settings.set(await send<ScreenSettings>("PUT", "/screen-settings", { [name]: isOn }));
  const content = ({ shortAddress, phonesUseRenderers }: ScreenSettings) => (
    <>
      <Switch label="Short address" isOn={shortAddress} turn={turn("shortAddress")} />
      <p class="about">
        The server's domain, a slash and your account's name then lead a TV to this home. It needs
        access from anywhere. Whoever knows the name can see that the home is online.
      </p>
      <Switch
        label="Phones may play on the TVs and speakers at home"
        isOn={phonesUseRenderers}
        turn={turn("phonesUseRenderers")}
      />
      <p class="about">This is for DLNA devices. Guests and share links never can.</p>
    </>
  );
  return (
    <Panel title="What this home allows">
      <Loaded of={settings}>{content}</Loaded>
    </Panel>
  );
}

export function ScreensPage() {
  const screens = useLoad(() => get<Screens>("/screens"), "", 2000);
  const [first, code] = route.value.parts;
  const onAdded = ({ name }: Screen) => {
    tell(`${name} is added. Choose “Play on …” in the menu of an album, film or photo.`);
    go("#/");
  };
  const end = (id: string) => send("DELETE", `/screens/${id}`).then(screens.reload);
  const list = (all: Screens) => (
    <ul class="entries">
      {all.screens.map(({ id, name, online, expiresAt, login }) => (
        <Entry
          key={id}
          title={name}
          about={facts(!online && "Gone", `Until ${when(expiresAt)}`, login)}
        >
          <Button label={`End ${name}`} onClick={() => end(id)}>
            End
          </Button>
        </Entry>
      ))}
    </ul>
  );
  return (
    <>
      <Panel title="Add a screen">
        <AddScreen code={first === "screens" ? code : undefined} onAdded={onAdded} />
      </Panel>
      {screens.value?.screens.length !== 0 && (
        <Panel title="Screens in use">
          <Loaded of={screens}>{list}</Loaded>
        </Panel>
      )}
      {signedIn()?.kind === "local" && <OwnersChoices />}
    </>
  );
}
