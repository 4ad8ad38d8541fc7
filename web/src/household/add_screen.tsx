// The form that approves the code on a screen, under Settings and in the dialog "Play on".

import { useState } from "preact/hooks";
import { send } from "../requests/client";
import type { Screen } from "../api/types";
import { useLoad } from "../ui/use_load";
import { can, homeId, signedIn } from "../state/session";
import { Check, Field, Form, Select, verbatim } from "../ui/controls";
import { Loaded } from "../ui/states";
import { FolderChoice } from "./folder_choice";
import { fetchPersons, nameKey } from "./person_choice";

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
