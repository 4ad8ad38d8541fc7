// Folders that the account shares with other accounts.

import { useState } from "preact/hooks";
import { get, send, withQuery } from "../requests/client";
import type { Change, Folder, OtherAccount, Share } from "../api/types";
import { facts, when } from "../text/format";
import { useLoad } from "../ui/use_load";
import { tell } from "../state/notices";
import { Avatar } from "../ui/avatar";
import { Button, Check, Field, Form, Select, verbatim } from "../ui/controls";
import { confirm } from "../ui/dialog";
import { Entry, Panel } from "../ui/entry";
import { deviceName, tellWithHomes, type PanelProps } from "./household";

const findFolder = (home: string, query: { id?: string; path?: string }) =>
  get<Folder>(withQuery(`/homes/${home}/folder`, query));

function ShareEntry({ share, household, reload }: PanelProps & { share: Share }) {
  const { number, home, folder, account, expiresAt } = share;
  const path = useLoad(async () =>
    folder ? (await findFolder(home, { id: folder })).path : "everything",
  );
  const what = `${deviceName(household, home)}: ${path.value ?? (path.error ? "a folder that is not there now" : "…")}`;
  const grantee = account.name ?? account.words;
  const revoke = async () => {
    if (!(await confirm(`Stop sharing with ${grantee}?`, what, "Revoke"))) return;
    const { event } = await send<Change>("DELETE", `/shares/${number}`);
    tellWithHomes("The share is revoked.", event);
    reload();
  };
  return (
    <Entry
      title={what}
      picture={<Avatar name={grantee} path={`/avatars/${account.id}`} />}
      about={facts(
        share.lost && "Shows nothing, because its folder is gone",
        `With ${grantee}, ${expiresAt ? `until ${when(expiresAt)}` : "without an end"}`,
      )}
    >
      {household.account.manages && (
        <Button label={`Revoke ${what} for ${grantee}`} onClick={revoke}>
          Revoke
        </Button>
      )}
    </Entry>
  );
}

function NewShare({ household, reload }: PanelProps) {
  const homes = household.devices.filter(({ kind }) => kind === "home");
  const [everything, setEverything] = useState(false);
  const share = async (read: (name: string) => string, form: HTMLFormElement) => {
    const [home, path, end] = [read("home"), read("folder"), read("end")];
    if (!path && !everything) throw new Error("Name a folder, or choose Everything.");
    const account = await get<OtherAccount>(`/accounts/${encodeURIComponent(read("account"))}`);
    const folder = path ? (await findFolder(home, { path })).id : undefined;
    const title = `Share ${path || "all"} of ${deviceName(household, home)} with ${account.name}?`;
    if (
      !(await confirm(
        title,
        `Their devices must show these words for their account: ${account.words}.`,
        "Share",
      ))
    )
      return;
    const expiresAt = end
      ? new Date(`${end}T23:59:59`).toISOString().replace(/\.\d+Z$/, "Z")
      : undefined;
    await send("POST", "/shares", { home, account: account.id, folder, expiresAt });
    form.reset();
    setEverything(false);
    tell(`${account.name} sees it now.`);
    reload();
  };
  if (homes.length === 0) return null;
  return (
    <Form submit="Share" onSubmit={share}>
      <Select label="Home" name="home" options={homes.map(({ id, name }) => [id, name])} />
      <Check label="Everything" checked={everything} onChange={setEverything} />
      {!everything && (
        <Field
          label="Folder"
          name="folder"
          hint="Such as Music/Jazz."
          maxLength={4096}
          {...verbatim}
        />
      )}
      <Field
        label="Name of the other account"
        name="account"
        required
        maxLength={256}
        {...verbatim}
      />
      <Field
        label="Last day"
        name="end"
        type="date"
        hint="Leave it empty for a share without an end."
      />
    </Form>
  );
}

export function SharesPanel(props: PanelProps) {
  const { shares, account } = props.household;
  return (
    <Panel title="Shared with other accounts">
      {shares.length === 0 ? (
        <p>Nothing is shared.</p>
      ) : (
        <ul class="entries">
          {shares.map((share) => (
            <ShareEntry key={share.number} share={share} {...props} />
          ))}
        </ul>
      )}
      {account.manages && <NewShare {...props} />}
    </Panel>
  );
}
