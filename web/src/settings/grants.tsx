// Share links and app passwords: what has been given out, and how to take it back.

import { mdiQrcode } from "@mdi/js";
import type { ComponentChildren } from "preact";
import { get, send } from "../requests/client";
import { fetchItem, homePath } from "../requests/library";
import type { AppPassword, AppPasswords, Link, Links, Login } from "../api/types";
import { facts, madeUp, when } from "../text/format";
import { lanOnlyNote, personNote, reachOf } from "../text/reach";
import { useLoad } from "../ui/use_load";
import { lifetimes, LinkDetails, mayHoldPhotos } from "../items/dialogs";
import { tell } from "../state/notices";
import { LinkCheck } from "../pages/link_check";
import { can, homeId, isAtLanAddress, signedIn } from "../state/session";
import { Button, Field, Form, Select, verbatim } from "../ui/controls";
import { confirm, Dialog, openDialog } from "../ui/dialog";
import { Entry, Panel } from "../ui/entry";
import { useLan } from "./lan";
import { Copyable } from "../ui/secret";
import { Loaded } from "../ui/states";
import { useForWhom } from "../household/person_choice";
import { askAboutCreated } from "./revoke_login";
import { latinDigits } from "../text/typed";
import { t } from "../words/words";

function RevokeButton(props: {
  name: string;
  path: string;
  effect: string;
  onDone: () => unknown;
}) {
  const { name, path, effect, onDone } = props;
  const revoke = async () => {
    if (!(await confirm(t("Revoke “{name}”?", { name }), effect, t("Revoke")))) return;
    await send("DELETE", path);
    tell(t("“{name}” is revoked.", { name }));
    await onDone();
  };
  return (
    <Button label={t("Revoke {name}", { name })} onClick={revoke}>
      {t("Revoke")}
    </Button>
  );
}

/** A link does not tell its item's kind, but a made-up name such as "Season 1" begins with it. */
const titled = (link: Link): Link => ({
  ...link,
  title: madeUp(link.title, link.title.split(" ")[0]?.toLowerCase()),
});

/** Every link hides the place by default, but that says nothing about one to music or films. */
function LinkEntry({ link, children }: { link: Link; children: ComponentChildren }) {
  const hides = useLoad(
    async () => link.originals === false && mayHoldPhotos(await fetchItem(homeId.value, link.item)),
  );
  return (
    <Entry
      title={link.title}
      about={facts(
        link.lost && !link.withheldCount && t("Shows nothing, because its item is gone"),
        lanOnlyNote(link),
        hides.value && t("Hides where photos were taken"),
        link.expiresAt ? t("Until {time}", { time: when(link.expiresAt) }) : t("Does not expire"),
      )}
    >
      {children}
    </Entry>
  );
}

export function LinksPage() {
  const path = `${homePath(homeId.value)}/links`;
  const links = useLoad(() => get<Links>(path));
  const show = (link: Link) =>
    void openDialog(() => (
      <Dialog title={link.title}>
        <LinkDetails link={{ ...link, lanUrl: links.value?.lanUrl }} />
      </Dialog>
    ));
  const check = (link: Link) =>
    void openDialog((close) => (
      <Dialog title={link.title}>
        <LinkCheck link={link} onChange={() => (close(), links.reload())} />
      </Dialog>
    ));
  const entry = (link: Link) => (
    <LinkEntry key={link.id} link={link}>
      <Button
        icon={mdiQrcode}
        label={t("Show the link to {title}", { title: link.title })}
        onClick={() => show(link)}
      />
      <RevokeButton
        name={link.title}
        path={`${path}/${link.id}`}
        effect={t("The link stops working for everybody who has it.")}
        onDone={links.reload}
      />
      {link.needsCheck && <Button onClick={() => check(link)}>{t("Check its files")}</Button>}
    </LinkEntry>
  );
  const none = isAtLanAddress()
    ? t("No links were made at this address.")
    : t("There are no links.");
  return (
    <Panel title={t("Links")}>
      <p>
        {t("To make one, choose “Share a link” in the menu of an album, playlist, folder or file.")}
      </p>
      <Loaded of={links}>
        {({ links }) =>
          links.length ? <ul class="entries">{links.map(titled).map(entry)}</ul> : <p>{none}</p>
        }
      </Loaded>
      {isAtLanAddress() && (
        <p class="about">
          {t(
            "Links that were made elsewhere are not listed here. To see them all, open this page on the home's computer.",
          )}
        </p>
      )}
    </Panel>
  );
}

function showPassword(created: AppPassword): void {
  const { name, url, user, password = "", person, publicUrl, lanUrl } = created;
  // If the home has no address, `url` is that of this page, and a gateway lets no person in.
  const lacksServer = person && signedIn()?.role === "gateway" && !publicUrl && !lanUrl;
  const reach = lacksServer
    ? t(
        "{person}'s password works only at the home's own addresses, not at a gateway. Turn one on in the home's own page.",
        { person },
      )
    : reachOf(created);
  void openDialog(() => (
    <Dialog title={t("Password for {name}", { name })}>
      <p>{t("Enter these in the app. The password is shown only this once.")}</p>
      {url && !lacksServer && <Copyable what="server" text={url} />}
      <Copyable what="user" text={user} />
      <Copyable what="password" text={password} />
      {reach && <p>{reach}</p>}
      {!reach && lanUrl && (
        <p class="about">
          {t(
            "In the home's network it also works at {address}. That is plain HTTP, so others there could copy the password and use it from anywhere.",
            { address: lanUrl },
          )}
        </p>
      )}
    </Dialog>
  ));
}

function useAppPasswords() {
  const path = `${homePath(homeId.value)}/app-passwords`;
  const passwords = useLoad(() => get<AppPasswords>(path));
  const entry = ({ id, name, user, createdAt, ...rest }: AppPassword) => (
    <Entry
      key={id}
      title={name}
      about={facts(
        personNote(rest),
        lanOnlyNote(rest),
        t("User {user}", { user }),
        t("since {time}", { time: when(createdAt) }),
        rest.expiresAt && t("Until {time}", { time: when(rest.expiresAt) }),
      )}
    >
      <RevokeButton
        name={name}
        path={`${path}/${id}`}
        effect={t("The app loses its access. What it has downloaded stays on the device.")}
        onDone={() => (passwords.reload(), askAboutCreated("app-passwords", { id, name, ...rest }))}
      />
    </Entry>
  );
  const list = (
    <Panel title={t("App passwords")}>
      <Loaded of={passwords}>
        {({ appPasswords }) =>
          appPasswords.length ? (
            <ul class="entries">{appPasswords.map(entry)}</ul>
          ) : (
            <p>{t("There are none.")}</p>
          )
        }
      </Loaded>
    </Panel>
  );
  const address = passwords.value?.publicUrl ?? passwords.value?.lanUrl;
  const lacksAddress = passwords.value && !address;
  return { path, list, address, lacksAddress, reload: passwords.reload };
}

export function AppsPage() {
  const { path, list, reload } = useAppPasswords();
  const { field, post } = useForWhom();
  const create = async (name: string, form: HTMLFormElement) => {
    showPassword(await post<AppPassword>(path, { name }));
    form.reset();
    reload();
  };
  return (
    <>
      <Panel title={t("Connect an app")}>
        <p>
          {t(
            "Apps for Subsonic or OpenSubsonic servers can play this library. Give each its own password.",
          )}
        </p>
        {field}
        <Form submit={t("Create password")} onSubmit={(read, form) => create(read("name"), form)}>
          <Field label={t("Name of the app or phone")} name="name" required maxLength={64} />
        </Form>
      </Panel>
      {list}
    </>
  );
}

function DiscoveryNote() {
  const { yieldsDiscovery, url } = useLan().value ?? {};
  return yieldsDiscovery && url ? (
    <p role="status">
      {t(
        "Jellyfin is on the same computer, so the TV cannot find this home by itself. On the home's wifi, type {address}.",
        { address: url },
      )}
    </p>
  ) : null;
}

export function TvAppsPage() {
  const { list, reload, address, lacksAddress } = useAppPasswords();
  const { field, post } = useForWhom();
  const approve = async (code: string, days: string, form: HTMLFormElement) => {
    const expiresInS = days ? Number(days) * 86_400 : undefined;
    const path = `${homePath(homeId.value)}/logins/approve`;
    const { name } = await post<Login>(path, { code, expiresInS });
    form.reset();
    tell(t("{name} is signed in.", { name }));
    reload();
  };
  return (
    <>
      <Panel title={t("Sign in a TV app")}>
        <p>
          {t(
            "Open the Jellyfin app on the TV, choose this home as its server, and choose Quick Connect. Approve only a code on a screen that you see.",
          )}
        </p>
        {address && <Copyable what="server" text={address} />}
        {lacksAddress && (
          <p role="status">
            {t(
              "No TV can reach this home yet. Turn on its wifi address or its public address under Phones and browsers.",
            )}
          </p>
        )}
        {can("lan") && <DiscoveryNote />}
        {field}
        <Form
          submit={t("Approve")}
          onSubmit={(read, form) => approve(latinDigits(read("code")), read("days"), form)}
        >
          <Field label={t("Code on the TV")} name="code" required {...verbatim} />
          <Select label={t("Expires")} name="days" options={lifetimes} />
        </Form>
      </Panel>
      {list}
    </>
  );
}
