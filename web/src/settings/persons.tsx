// Members of the owner's family, who have personal data of their own and manage nothing.

import { mdiEraser, mdiFolderOutline, mdiPlus } from "@mdi/js";
import { useState } from "preact/hooks";
import { send } from "../requests/client";
import type { Person } from "../api/types";
import { useLoad } from "../ui/use_load";
import { tell } from "../state/notices";
import { Button } from "../ui/controls";
import { confirm } from "../ui/dialog";
import { Entry, Panel } from "../ui/entry";
import { Loaded } from "../ui/states";
import {
  editPerson,
  fetchPersons,
  hasPersons,
  personsPath,
  useSight,
} from "../household/person_choice";
import { PersonInvitation } from "./person_invitation";
import { t } from "../words/words";

function PersonEntry({ person, reload }: { person: Person; reload: () => void }) {
  const { id, name } = person;
  const sight = useSight(person);
  const remove = async () => {
    const effect = t(
      "Their phones are signed out, and their app passwords stop working. Their playlists and favourites are kept in case they return, unless you erase them first.",
    );
    if (!(await confirm(t("Remove {name}?", { name }), effect, t("Remove")))) return;
    await send("DELETE", `${personsPath()}/${id}`);
    tell(t("{name} is removed.", { name }));
    reload();
  };
  const erase = async () => {
    const effect = t(
      "Their playlists, favourites, history and queue are deleted for good. They stay signed in, and earlier backups still hold their data.",
    );
    if (!(await confirm(t("Erase the data of {name}?", { name }), effect, t("Erase")))) return;
    await send("POST", `${personsPath()}/erase`, { name });
    tell(t("The data of {name} is erased.", { name }));
  };
  return (
    <Entry title={name} about={sight}>
      <Button
        icon={mdiFolderOutline}
        label={t("Choose the folders of {name}", { name })}
        onClick={() => editPerson(person).then(reload)}
      />
      <Button icon={mdiEraser} label={t("Erase the data of {name}", { name })} onClick={erase} />
      <Button label={t("Remove {name}", { name })} onClick={remove}>
        {t("Remove")}
      </Button>
    </Entry>
  );
}

function PersonList() {
  const persons = useLoad(fetchPersons);
  const [added, setAdded] = useState<Person>();
  const add = async () => {
    const person = await editPerson();
    if (person) persons.set([...(persons.value ?? []), person]);
    setAdded(person);
  };
  const content = (all: Person[]) => (
    <>
      {all.length > 0 && (
        <ul class="entries">
          {all.map((person) => (
            <PersonEntry key={person.id} person={person} reload={persons.reload} />
          ))}
        </ul>
      )}
      <Button icon={mdiPlus} class="primary" onClick={add}>
        {t("Add a person")}
      </Button>
    </>
  );
  return (
    <>
      {added && persons.value?.some(({ id }) => id === added.id) && (
        <PersonInvitation key={added.id} person={added.name} />
      )}
      <Panel title={t("Your family")}>
        <p>
          {t(
            "Each person has their own playlists, favourites, history and queue, and manages nothing. Sign in further phones under “Phones and browsers”, or give them a password under “Subsonic apps”.",
          )}
        </p>
        <Loaded of={persons}>{content}</Loaded>
      </Panel>
    </>
  );
}

export function PersonsPage() {
  return hasPersons() ? (
    <PersonList />
  ) : (
    <p>{t("Only the owner of this home can add persons to it.")}</p>
  );
}
