// Members of the owner's family, who have personal data of their own and manage nothing.

import { mdiEraser, mdiFolderOutline, mdiPlus } from "@mdi/js";
import { useState } from "preact/hooks";
import { send } from "../requests/client";
import type { Person } from "../api/types";
import { useLoad } from "../ui/use_load";
import { tell } from "../state/notices";
import { homeId } from "../state/session";
import { Button } from "../ui/controls";
import { confirm } from "../ui/dialog";
import { Entry, Panel } from "../ui/entry";
import { Loaded } from "../ui/states";
import { folderPath } from "../household/folder_choice";
import { editPerson, fetchPersons, hasPersons, personsPath } from "../household/person_choice";
import { PersonInvitation } from "./person_invitation";

function PersonEntry({ person, reload }: { person: Person; reload: () => void }) {
  const { id, name, folders, everything, lostFolders } = person;
  const paths = useLoad(
    () => Promise.all(folders.map((folder) => folderPath(homeId.value, folder))),
    folders.join(),
  );
  const remove = async () => {
    const effect =
      "Their phones are signed out, and their app passwords stop working. " +
      "Their playlists and favourites return if you add this name again, unless you erase them first.";
    if (!(await confirm(`Remove ${name}?`, effect, "Remove"))) return;
    await send("DELETE", `${personsPath()}/${id}`);
    tell(`${name} is removed.`);
    reload();
  };
  const erase = async () => {
    const effect =
      "Their playlists, favourites, history and queue are deleted for good. " +
      "They stay signed in, and earlier backups still hold their data.";
    if (!(await confirm(`Erase the data of ${name}?`, effect, "Erase"))) return;
    await send("POST", `${personsPath()}/erase`, { name });
    tell(`The data of ${name} is erased.`);
  };
  const some = paths.value?.join(", ") ?? "some folders";
  const limit =
    lostFolders?.length === folders.length
      ? "Sees nothing, because each folder that they were given is gone"
      : `Sees only ${some}`;
  return (
    <Entry title={name} about={everything ? "Sees the whole library" : limit}>
      <Button
        icon={mdiFolderOutline}
        label={`Choose the folders of ${name}`}
        onClick={() => editPerson(person).then(reload)}
      />
      <Button icon={mdiEraser} label={`Erase the data of ${name}`} onClick={erase} />
      <Button label={`Remove ${name}`} onClick={remove}>
        Remove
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
        Add a person
      </Button>
    </>
  );
  return (
    <>
      {added && persons.value?.some(({ id }) => id === added.id) && (
        <PersonInvitation key={added.id} person={added.name} />
      )}
      <Panel title="Your family">
        <p>
          Each person has their own playlists, favourites, history and queue, and manages nothing.
          Sign in further phones under “Phones and browsers”, or give them a password under
          “Subsonic apps”.
        </p>
        <Loaded of={persons}>{content}</Loaded>
      </Panel>
    </>
  );
}

export function PersonsPage() {
  return hasPersons() ? <PersonList /> : <p>Only the owner of this home can add persons to it.</p>;
}
