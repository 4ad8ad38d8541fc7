// The form that approves the code on a screen, under Settings and in the dialog "Play on".

import { useState } from "preact/hooks";
import { send } from "../requests/client";
import type { Screen } from "../api/types";
import { useLoad } from "../ui/use_load";
import { can, homeId, signedIn } from "../state/session";
import { Check, Field, Form, Select, verbatim } from "../ui/controls";
import { Loaded } from "../ui/states";
import { FolderChoice } from "./folder_choice";
import { addingPerson, fetchPersons, nameKey, Sight, tvPerson } from "./person_choice";
import { latinDigits } from "../text/typed";
import { plural, t } from "../words/words";

const lengths = [4, 1, 12, 24].map((hours): [string, string] => [
  `${hours * 3600}`,
  plural(hours, "{n} hour", "{n} hours"),
]);

const always: [string, string] = ["always", t("Always: it is our own TV")];

interface AddProps {
  /** From the QR code. */
  code?: string;
  onAdded: (screen: Screen) => unknown;
}

/** Whose folders and history the household's TV uses. */
function useViewer(isWanted: boolean) {
  const persons = useLoad(async () => (isWanted ? fetchPersons() : undefined), `${isWanted}`);
  const [person, setPerson] = useState(tvPerson);
  const [{ folders, everything }, setChoice] = useState({
    folders: [] as string[],
    everything: false,
  });
  const choose = (chosen: string[], isAll = false) =>
    setChoice({ folders: chosen, everything: isAll });
  const names = persons.value?.map(({ name }) => name) ?? [];
  const known = persons.value?.find(({ name }) => nameKey(name) === nameKey(person));
  const others = names.filter((name) => nameKey(name) !== nameKey(tvPerson));
  const fields = () => (
    <>
      <Select
        label={t("Its remote control browses as")}
        options={[tvPerson, ...others].map((name) => [name, name])}
        value={person}
        onChange={setPerson}
      />
      {known ? (
        <>
          <p class="about">
            {t("It sees the folders of {person}, which you can change under Family.", {
              person: known.name,
            })}
          </p>
          <Sight key={known.id} person={known} />
        </>
      ) : (
        <>
          <Check
            label={t("Anybody at the TV sees everything")}
            checked={everything}
            onChange={(isOn) => choose([], isOn)}
          />
          <FolderChoice
            home={homeId.value}
            legend={t("Or they see only these folders")}
            chosen={folders}
            onChange={choose}
          />
        </>
      )}
    </>
  );
  const wish = known ? { person } : { person, folders, everything };
  const lacksFolders = !!persons.value && !known && !everything && folders.length === 0;
  return { wish, lacksFolders, field: <Loaded of={persons}>{fields}</Loaded> };
}

export function AddScreen({ code, onAdded }: AddProps) {
  const [length, setLength] = useState(lengths[0]?.[0]);
  const isHousehold = length === always[0];
  const viewer = useViewer(isHousehold);
  const add = async (read: (name: string) => string) => {
    if (isHousehold && viewer.lacksFolders)
      throw new Error(t("Choose the folders that the TV sees, or let it see everything."));
    const terms = isHousehold
      ? { household: true, ...viewer.wish }
      : { expiresInS: Number(length) };
    const body = { code: latinDigits(read("code")), name: read("name"), ...terms };
    const screen = await addingPerson(viewer.wish.person, (word) =>
      send<Screen>("POST", "/screens", { ...body, ...word }),
    );
    if (screen) await onAdded(screen);
  };
  const where = signedIn()?.login
    ? t("In the TV's browser, open {address} or, if you have one, the short address.", {
        address: `${location.host}/tv`,
      })
    : t(
        "In the TV's browser, open the home's address with /tv at the end or, if you have one, the short address.",
      );
  const gets = isHousehold
    ? t("Anybody at it can browse and play the folders below, until you remove it.")
    : t("It gets what you play on it.");
  const hint = `${t("Approve only a code on a screen that you see.")} ${gets}`;
  return (
    <Form submit={t("Add the screen")} onSubmit={add}>
      {!code && <p>{where}</p>}
      <Field label={t("Code")} name="code" defaultValue={code} hint={hint} required {...verbatim} />
      <Field label={t("Name")} name="name" defaultValue={t("TV")} />
      <Select
        label={t("For")}
        options={can("persons") ? [...lengths, always] : lengths}
        value={length}
        onChange={setLength}
      />
      {isHousehold && viewer.field}
    </Form>
  );
}
