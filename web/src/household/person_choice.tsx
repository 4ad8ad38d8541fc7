// Lists the persons of the owner's family, and lets a form choose or add one.

import { useState } from "preact/hooks";
import { ApiError, get, isGone, send, withQuery } from "../requests/client";
import { homePath } from "../requests/library";
import type { Person, Persons } from "../api/types";
import { useLoad } from "../ui/use_load";
import { can, home, homeId } from "../state/session";
import { Check, Field, Form, Select } from "../ui/controls";
import { confirm, Dialog, openDialog } from "../ui/dialog";
import { askEither } from "../ui/either";
import { FolderChoice, folderPath } from "./folder_choice";
import { changedSight } from "./ticks";
import { isolated, t } from "../words/words";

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

/** Whose folders and history the household's TV uses, unless the owner chooses somebody else. */
// eslint-disable-next-line hearth/texts -- The home stores the person under this name.
export const tvPerson = "Family";

/** Says what `person` sees. */
export function useSight({ folders, everything, lostFolders }: Person): string {
  const paths = useLoad(
    () => Promise.all(folders.map((folder) => folderPath(homeId.value, folder))),
    folders.join(),
  );
  if (everything) return t("Sees the whole library");
  if (lostFolders?.length === folders.length)
    return t("Sees nothing, because each folder that they were given is gone");
  return paths.value
    ? t("Sees only {folders}", { folders: paths.value.map(isolated).join(", ") })
    : t("Sees only some folders");
}

export function Sight({ person }: { person: Person }) {
  return <p class="about">{useSight(person)}</p>;
}

const isInFamily = async (name: string) =>
  (await fetchPersons()).some((other) => nameKey(other.name) === nameKey(name));

const nameIsTaken = () =>
  new Error(t("There is a person of this name already. Choose another name."));

/** Erasing goes by the name, and another device may have brought that person back meanwhile. */
async function eraseRemoved(name: string): Promise<void> {
  if (await isInFamily(name)) throw nameIsTaken();
  // The home has nothing left to erase when the browser repeats the request.
  await send("POST", `${personsPath()}/erase`, { name }).catch(
    (error) => isGone(error) || Promise.reject(error as ApiError),
  );
}

/**
 * Sends a request that may add the person `name`. If the home keeps the data of a removed person of
 * that name, it asks whose that is. Gives nothing if that is cancelled.
 */
export async function addingPerson<T>(
  name: string,
  request: (word?: { samePerson: true }) => Promise<T>,
): Promise<T | undefined> {
  try {
    return await request();
  } catch (error) {
    if (!(error instanceof ApiError && error.code === "in_use") || (await isInFamily(name)))
      throw error;
  }
  const answer = await askEither(
    t("Is this the same {name}?", { name }),
    <p>{t("A person of this name was removed. Their playlists and history are still kept.")}</p>,
    { same: t("Yes, give them back"), other: t("No, erase them") },
  );
  if (answer === "other") await eraseRemoved(name);
  return answer && request(answer === "same" ? { samePerson: true } : undefined);
}

/** Whether a new person of this name is meant, and not one with a similar name. */
async function isMeantAsNew(name: string): Promise<boolean> {
  const { persons, similar } = await get<Persons>(withQuery(personsPath(), { like: name }));
  // Adding a name again would replace that person's folders.
  if (persons.some((other) => nameKey(other.name) === nameKey(name))) throw nameIsTaken();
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
  const [everything, setEverything] = useState(person?.everything ?? false);
  const choose = (chosen: string[], isEverything = false) => {
    setFolders(chosen);
    setEverything(isEverything);
  };
  const save = async (name: string) => {
    if (!everything && folders.length === 0)
      throw new Error(t("Choose at least one folder, or the whole library."));
    if (!person && !(await isMeantAsNew(name))) return;
    const now = person && (await fetchPersons()).find(({ id }) => id === person.id);
    // The home would add a person whom it does not know.
    if (person && !now) throw new Error(t("{name} has been removed meanwhile.", { name }));
    const chosen = { everything, folders };
    const sight = now ? changedSight(person, chosen, now) : chosen;
    const saved = await addingPerson(name, (word) =>
      send<Person>("POST", personsPath(), { name, ...sight, ...word }),
    );
    if (saved) onSaved(saved);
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

/** The members of a request that say for whom it is. With neither, the home decides. */
export interface Holder {
  person?: string;
  owner?: true;
}

/**
 * The choice of whom a login or an app password is for. An owner who has a family must choose each
 * time, and `holder` is absent until then. `field` is absent where the home offers no persons.
 */
export function useForWhom() {
  const persons = useLoad(async () => (hasPersons() ? fetchPersons() : undefined));
  const [{ id = "", isAdding }, setState] = useState<{ id?: string; isAdding?: boolean }>({});
  const all = persons.value ?? [];
  const mustChoose = all.some(({ name }) => nameKey(name) !== nameKey(tvPerson));
  const chosen = all.find((person) => person.id === id);
  let holder: Holder | undefined = mustChoose ? undefined : {};
  if (chosen) holder = { person: chosen.name };
  if (id === "owner") holder = { owner: true };
  const choose = async (wanted: string) => {
    if (wanted !== "new") return setState({ id: wanted });
    setState({ id, isAdding: true });
    const added = await editPerson();
    if (added) persons.set([...all, added]);
    setState({ id: added?.id ?? id });
  };
  const options = all.map((person): [string, string] => [person.id, person.name]);
  options.unshift([mustChoose ? "owner" : "", t("Me")]);
  if (mustChoose) options.unshift(["", t("Choose …")]);
  const field = persons.value && (
    <>
      <Select
        label={t("For whom")}
        options={[...options, ["new", t("A new person …")]]}
        value={isAdding ? "new" : id}
        onChange={(wanted) => void choose(wanted)}
      />
      {chosen && <Sight key={id} person={chosen} />}
      {holder?.owner && <p class="about">{t("Sees the whole library, and has your rights")}</p>}
    </>
  );
  const reset = () => setState({});
  /** Posts `body` for whoever is chosen. */
  const post = async <T,>(path: string, body: object) => {
    if (!holder) throw new Error(t("Choose for whom it is."));
    const answer = await send<T>("POST", path, { ...body, ...holder });
    reset();
    return answer;
  };
  return { holder, field, post, reset };
}
