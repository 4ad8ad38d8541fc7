// Lists the persons of the owner's family, and lets a form choose or add one.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { get, send, withQuery } from "../requests/client";
import { homePath } from "../requests/library";
import type { Person, Persons } from "../api/types";
import { useLoad } from "../ui/use_load";
import { can, home, homeId } from "../state/session";
import { Check, Field, Form, Select } from "../ui/controls";
import { confirm, Dialog, openDialog } from "../ui/dialog";
import { FolderChoice } from "./folder_choice";
import { t } from "../words/words";

export const personsPath = () => `${homePath(homeId.value)}/persons`;
export const fetchPersons = async () => (await get<Persons>(personsPath())).persons;

/** A gateway also reaches the homes of other accounts, where it is a guest. */
export const hasPersons = () => can("persons") && !home.value?.owner;

/** Like the home, this ignores case, composition, spacing and invisible characters. */
export const nameKey = (name: string) =>
  name
    .replace(/[\s\p{Default_Ignorable_Code_Point}]+/gu, (run) => (/\s/.test(run) ? " " : ""))
    .trim()
    .toUpperCase()
    .normalize();

/** Whether a new person of this name is meant, and not one with a similar name. */
async function isMeantAsNew(name: string): Promise<boolean> {
  const { persons, similar } = await get<Persons>(withQuery(personsPath(), { like: name }));
  // Adding a name again would replace that person's folders.
  if (persons.some((other) => nameKey(other.name) === nameKey(name)))
    throw new Error(t("There is a person of this name already. Choose another name."));
  const text = t("{similar} is in your family already. {name} would be another person.", {
    similar,
    name,
  });
  return (
    !similar || confirm(t("Did you mean {similar}?", { similar }), text, t("Add {name}", { name }))
  );
}

function PersonDialog({ person, onSaved }: { person?: Person; onSaved: (saved: Person) => void }) {
  const [folders, setFolders] = useState(person?.folders ?? []);
  const [everything, setEverything] = useState(person?.everything ?? true);
  const choose = (chosen: string[], isEverything = false) => {
    setFolders(chosen);
    setEverything(isEverything);
  };
  const save = async (name: string) => {
    if (!everything && folders.length === 0)
      throw new Error(t("Choose at least one folder, or the whole library."));
    if (!person && !(await isMeantAsNew(name))) return;
    onSaved(await send<Person>("POST", personsPath(), { name, everything, folders }));
  };
  return (
    <Dialog title={person ? t("Folders of {name}", { name: person.name }) : t("New person")}>
      <Form
        submit={person ? t("Save") : t("Add")}
        onSubmit={(read) => save(person?.name ?? read("name"))}
      >
        {!person && <Field label={t("Name")} name="name" required maxLength={64} />}
        <Check
          label={t("They see everything")}
          checked={everything}
          onChange={(isOn) => choose([], isOn)}
        />
        <FolderChoice
          home={homeId.value}
          legend={t("Or they see only these folders")}
          chosen={folders}
          onChange={choose}
        />
      </Form>
    </Dialog>
  );
}

/** Changes the folders of `person`, or adds a new one. Gives nothing if that is cancelled. */
export async function editPerson(person?: Person): Promise<Person | undefined> {
  let result: Person | undefined;
  await openDialog((close) => (
    <PersonDialog
      person={person}
      onSaved={(saved) => {
        result = saved;
        close();
      }}
    />
  ));
  return result;
}

/**
 * The choice of whom a login or an app password is for. `person` is absent for the account itself,
 * and `field` where the home offers no persons.
 */
export function useForWhom(): { person?: string; field?: VNode } {
  const persons = useLoad(async () => (hasPersons() ? fetchPersons() : undefined));
  const [{ chosen, isAdding }, setState] = useState<{ chosen?: Person; isAdding?: boolean }>({});
  const all = persons.value;
  if (!all) return {};
  const choose = async (id: string) => {
    if (id !== "new") return setState({ chosen: all.find((person) => person.id === id) });
    setState({ chosen, isAdding: true });
    const added = await editPerson();
    if (added) persons.set([...all, added]);
    setState({ chosen: added ?? chosen });
  };
  const options = all.map(({ id, name }): [string, string] => [id, name]);
  const field = (
    <Select
      label={t("For whom")}
      options={[["", t("Me")], ...options, ["new", t("A new person …")]]}
      value={isAdding ? "new" : (chosen?.id ?? "")}
      onChange={(id) => void choose(id)}
    />
  );
  return { person: chosen?.name, field };
}
