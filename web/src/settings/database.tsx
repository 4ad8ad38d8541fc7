// Chooses the database of Plex or Jellyfin at the home, and matches its users to people.

import { mdiFolder, mdiServerNetwork } from "@mdi/js";
import { useState } from "preact/hooks";
import { answer, get, request } from "../requests/client";
import type { DatabaseExport, DatabaseUser, Person } from "../api/types";
import { nameKey } from "../household/person_choice";
import { can } from "../state/session";
import { Button, Field, Form, Select, verbatim } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";
import { useLoad } from "../ui/use_load";
import { pickFolder } from "./folders";
import { t } from "../words/words";

/** The home takes up to five minutes. */
const readPatienceMs = 320_000;

/** An empty `person` is the owner. */
export interface Match {
  user: DatabaseUser;
  person: string;
}

function FileChoice({ onRead }: { onRead: (database: DatabaseExport) => void }) {
  const isLocal = can("setup");
  const [typed, setTyped] = useState<string>();
  const found = useLoad(async () =>
    isLocal ? (await get<{ paths: string[] }>("/manage/local-databases")).paths : [],
  );
  const usual = found.value ?? [];
  const path = typed ?? usual[0] ?? "";
  const browse = async () =>
    setTyped((await pickFolder(isLocal ? "/setup/browse" : "/manage/browse")) ?? typed);
  const read = async () => {
    const route = isLocal ? "/manage/local-database-export" : "/manage/database-export";
    const options = { method: "POST", body: { path }, patienceMs: readPatienceMs };
    onRead(await answer<DatabaseExport>(await request(route, options)));
  };
  return (
    <Form submit={t("Read the database")} onSubmit={read}>
      <p>{t("Hearth reads a copy, so that server can keep running, and nothing changes there.")}</p>
      <Field
        label={t("The database, or its folder")}
        hint={t("It is called com.plexapp.plugins.library.db or jellyfin.db.")}
        value={path}
        onInput={(event) => setTyped(event.currentTarget.value)}
        required
        {...verbatim}
      />
      {usual.length > 1 && (
        <Select
          label={t("Found on this computer")}
          options={usual.map((each) => [each, each])}
          value={path}
          onChange={setTyped}
        />
      )}
      <Button icon={mdiFolder} onClick={browse}>
        {t("Choose a folder")}
      </Button>
    </Form>
  );
}

interface UserChoiceProps {
  database: DatabaseExport;
  persons: Person[];
  onMatched: (matches: Match[]) => unknown;
}

function UserChoice({ database: { server, users }, persons, onMatched }: UserChoiceProps) {
  // A choice is an index into `whom`, or -1 for nobody.
  const whom = ["", ...persons.map(({ name }) => name)];
  const [choices, setChoices] = useState(() =>
    users.map(({ name }, at) => {
      const namesake = whom.findIndex((person) => nameKey(person) === nameKey(name));
      return namesake < 0 && at === 0 ? 0 : namesake; // A server's first user has set it up.
    }),
  );
  const options = whom.map((person, at): [string, string] => [`${at}`, person || t("Me")]);
  const submit = () => {
    const matches = users.flatMap((user, at) => {
      const person = whom[choices[at] ?? -1];
      return person === undefined ? [] : [{ user, person }];
    });
    if (matches.length === 0) throw new Error(t("Choose a person for at least one user."));
    onMatched(matches);
  };
  return (
    <Form submit={t("Show the preview")} onSubmit={submit}>
      <p>{t("Choose who gets the history of each user of {server}.", { server })}</p>
      {users.map(({ name }, at) => (
        <Select
          key={at}
          label={name}
          options={[["-1", t("Nobody")], ...options]}
          value={`${choices[at]}`}
          onChange={(to) => setChoices(choices.map((old, each) => (each === at ? +to : old)))}
        />
      ))}
    </Form>
  );
}

function DatabaseDialog(props: Omit<UserChoiceProps, "database">) {
  const [database, setDatabase] = useState<DatabaseExport>();
  return (
    <Dialog title={t("From Plex or Jellyfin")}>
      {database ? (
        <UserChoice database={database} {...props} />
      ) : (
        <FileChoice onRead={setDatabase} />
      )}
    </Dialog>
  );
}

export function DatabaseButton({ persons, onMatched }: Omit<UserChoiceProps, "database">) {
  const open = () =>
    void openDialog((close) => (
      <DatabaseDialog
        persons={persons}
        onMatched={(matches) => {
          close();
          onMatched(matches);
        }}
      />
    ));
  return (
    <Button icon={mdiServerNetwork} onClick={open}>
      {t("From Plex or Jellyfin")}
    </Button>
  );
}
