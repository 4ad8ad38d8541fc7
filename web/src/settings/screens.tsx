// Screens: the browsers of TVs and computers that this login plays on, and the household's TVs.

import { useState } from "preact/hooks";
import { get, send } from "../api/client";
import type { Screen, Screens, ScreenSettings } from "../api/types";
import { facts, when } from "../lib/format";
import { useLoad } from "../lib/use_load";
import { tell } from "../state/notices";
import { go, route } from "../state/router";
import { can, homeId, signedIn } from "../state/session";
import { Button, Check, Field, Form, Select, verbatim } from "../ui/controls";
import { confirm } from "../ui/dialog";
import { Entry, Panel } from "../ui/entry";
import { Loaded } from "../ui/states";
import { Switch } from "../ui/switch";
import { FolderChoice } from "./folder_choice";
import { fetchPersons, nameKey } from "./persons";

const lengths = [4, 1, 12, 24].map((hours): [string, string] => [
  `${hours * 3600}`,
  hours === 1 ? "1 hour" : `${hours} hours`,
]);

const always: [string, string] = ["always", "Always: it is our own TV"];
const family = "Family";

interface AddProps {
  /** From the QR code. */
  code?: string;
  onAdded: (screen: Screen) => unknown;
}

/** Whose folders and history the household's TV uses. */
function useViewer(isWanted: boolean) {
  const persons = useLoad(async () => (isWanted ? fetchPersons() : undefined), `${isWanted}`);
  const [person, setPerson] = useState(family);
  const [{ folders, everything }, setChoice] = useState({
    folders: [] as string[],
    everything: false,
  });
  const choose = (chosen: string[], isAll = false) =>
    setChoice({ folders: chosen, everything: isAll });
  const names = persons.value?.map(({ name }) => name) ?? [];
  const known = names.find((name) => nameKey(name) === nameKey(person));
  const others = names.filter((name) => nameKey(name) !== nameKey(family));
  const fields = () => (
    <>
      <Select
        label="Its remote control browses as"
        options={[family, ...others].map((name) => [name, name])}
        value={person}
        onChange={setPerson}
      />
      {known ? (
        <p class="about">It sees the folders of {known}, which you can change under Family.</p>
      ) : (
        <>
          <Check
            label="Anybody at the TV sees everything"
            checked={everything}
            onChange={(isOn) => choose([], isOn)}
          />
          <FolderChoice
            home={homeId.value}
            legend="Or they see only these folders"
            chosen={folders}
            onChange={choose}
          />
        </>
      )}
    </>
  );
  const wish = {
    person,
    folders: !known && (everything || folders.length > 0) ? folders : undefined,
  };
  const lacksFolders = !!persons.value && !known && !wish.folders;
  return { wish, lacksFolders, field: <Loaded of={persons}>{fields}</Loaded> };
}

export function AddScreen({ code, onAdded }: AddProps) {
  const [length, setLength] = useState(lengths[0]?.[0]);
  const isHousehold = length === always[0];
  const viewer = useViewer(isHousehold);
  const add = async (read: (name: string) => string) => {
    if (isHousehold && viewer.lacksFolders)
      throw new Error("Choose the folders that the TV sees, or let it see everything.");
    const terms = isHousehold
      ? { household: true, ...viewer.wish }
      : { expiresInS: Number(length) };
    const body = { code: read("code"), name: read("name"), ...terms };
    await onAdded(await send<Screen>("POST", "/screens", body));
  };
  const address = signedIn()?.login ? `${location.host}/tv` : "its address with /tv at the end";
  const gets = isHousehold
    ? "Anybody at it can browse and play the folders below, until you remove it."
    : "It gets what you play on it.";
  const hint = `Approve only a code on a screen that you see. ${gets}`;
  return (
    <Form submit="Add the screen" onSubmit={add}>
      {!code && <p>In the TV's browser, open {address} or, if you have one, the short address.</p>}
      <Field label="Code" name="code" defaultValue={code} hint={hint} required {...verbatim} />
      <Field label="Name" name="name" defaultValue="TV" />
      <Select
        label="For"
        options={can("persons") ? [...lengths, always] : lengths}
        value={length}
        onChange={setLength}
      />
      {isHousehold && viewer.field}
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

function ScreenEntry({ screen, reload }: { screen: Screen; reload: () => void }) {
  const { id, name, online, expiresAt, login, household, person } = screen;
  const verb = household ? "Remove" : "End";
  const end = async () => {
    const effect = "It stops playing, and has to be approved again with a new code.";
    if (household && !(await confirm(`Remove ${name}?`, effect, verb))) return;
    await send("DELETE", `/screens/${id}`);
    reload();
  };
  const about = household
    ? facts(!online && "Off", "The household's TV", `Browses as ${person}`)
    : facts(!online && "Gone", `Until ${when(expiresAt)}`, login);
  return (
    <Entry title={name} about={about}>
      {(!household || can("persons")) && (
        <Button label={`${verb} ${name}`} onClick={end}>
          {verb}
        </Button>
      )}
    </Entry>
  );
}

export function ScreensPage() {
  const screens = useLoad(() => get<Screens>("/screens"), "", 2000);
  const [first, code] = route.value.parts;
  const onAdded = ({ name }: Screen) => {
    tell(`${name} is added. Choose “Play on …” in the menu of an album, film or photo.`);
    go("#/");
  };
  const list = (all: Screens) => (
    <ul class="entries">
      {all.screens.map((screen) => (
        <ScreenEntry key={screen.id} screen={screen} reload={screens.reload} />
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
