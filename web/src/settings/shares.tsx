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
import { PlaceChoice } from "../ui/place_choice";
import { deviceName, tellWithHomes, type PanelProps } from "./household";
import { t } from "../words/words";

const findFolder = (home: string, query: { id?: string; path?: string }) =>
  get<Folder>(withQuery(`/homes/${home}/folder`, query));

function ShareEntry({ share, household, reload }: PanelProps & { share: Share }) {
  const { number, home, folder, account, expiresAt } = share;
  const path = useLoad(async () =>
    folder ? (await findFolder(home, { id: folder })).path : t("everything"),
  );
  const what = `${deviceName(household, home)}: ${path.value ?? (path.error ? t("a folder that is not there now") : "…")}`;
  const grantee = account.name ?? account.words;
  const revoke = async () => {
    if (!(await confirm(t("Stop sharing with {name}?", { name: grantee }), what, t("Revoke"))))
      return;
    const { event } = await send<Change>("DELETE", `/shares/${number}`);
    tellWithHomes(t("The share is revoked."), event);
    reload();
  };
  return (
    <Entry
      title={what}
      picture={<Avatar name={grantee} path={`/avatars/${account.id}`} />}
      about={facts(
        share.lost && t("Shows nothing, because its folder is gone"),
        share.originals === false && t("Hides where photos were taken"),
        expiresAt
          ? t("With {name}, until {time}", { name: grantee, time: when(expiresAt) })
          : t("With {name}, without an end", { name: grantee }),
      )}
    >
      {household.account.manages && (
        <Button label={t("Revoke {what} for {name}", { what, name: grantee })} onClick={revoke}>
          {t("Revoke")}
        </Button>
      )}
    </Entry>
  );
}

const outcomeOf = (originals: boolean | undefined, { name }: OtherAccount) =>
  originals === undefined
    ? t(
        "It is shared, but the home has not confirmed your choice for photos. An outdated home gives the originals until you upgrade it.",
      )
    : t("{name} sees it now.", { name });

function NewShare({ household, reload }: PanelProps) {
  const homes = household.devices.filter(({ kind }) => kind === "home");
  const [everything, setEverything] = useState(false);
  const [hides, setHides] = useState(true);
  const share = async (read: (name: string) => string, form: HTMLFormElement) => {
    const [home, path, end] = [read("home"), read("folder"), read("end")];
    if (!path && !everything) throw new Error(t("Name a folder, or choose Everything."));
    const account = await get<OtherAccount>(`/accounts/${encodeURIComponent(read("account"))}`);
    const folder = path ? (await findFolder(home, { path })).id : undefined;
    const names = { path, home: deviceName(household, home), account: account.name };
    const title = path
      ? t("Share {path} of {home} with {account}?", names)
      : t("Share all of {home} with {account}?", names);
    if (
      !(await confirm(
        title,
        t("Their devices must show these words for their account: {words}.", {
          words: account.words,
        }),
        t("Share"),
      ))
    )
      return;
    const expiresAt = end
      ? new Date(`${end}T23:59:59`).toISOString().replace(/\.\d+Z$/, "Z")
      : undefined;
    const wish = { home, account: account.id, folder, everything, originals: !hides, expiresAt };
    const { originals } = await send<Change>("POST", "/shares", wish);
    form.reset();
    setEverything(false);
    setHides(true);
    tell(outcomeOf(originals, account));
    reload();
  };
  if (homes.length === 0) return null;
  return (
    <Form submit={t("Share")} onSubmit={share}>
      <Select label={t("Home")} name="home" options={homes.map(({ id, name }) => [id, name])} />
      <Check label={t("Everything")} checked={everything} onChange={setEverything} />
      {!everything && (
        <Field
          label={t("Folder")}
          name="folder"
          hint={t("Such as Music/Jazz.")}
          maxLength={4096}
          {...verbatim}
        />
      )}
      <Field
        label={t("Name of the other account")}
        name="account"
        required
        maxLength={256}
        {...verbatim}
      />
      <Field
        label={t("Last day")}
        name="end"
        type="date"
        hint={t("Leave it empty for a share without an end.")}
      />
      <PlaceChoice hides={hides} onChange={setHides} />
    </Form>
  );
}

export function SharesPanel(props: PanelProps) {
  const { shares, account } = props.household;
  return (
    <Panel title={t("Shared with other accounts")}>
      {shares.length === 0 ? (
        <p>{t("Nothing is shared.")}</p>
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
