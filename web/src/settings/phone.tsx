// The home's addresses for phones, and the browsers that are signed in there.

import { mdiQrcode } from "@mdi/js";
import { useEffect, useState } from "preact/hooks";
import { get, send, sentence } from "../requests/client";
import { homePath } from "../requests/library";
import type { HttpsStatus as Https, Login, LoginInvitation, Logins, Setup } from "../api/types";
import { facts, when } from "../text/format";
import { lanOnlyNote, personNote } from "../text/reach";
import { useLoad, type Load } from "../ui/use_load";
import { tell } from "../state/notices";
import { can, homeId, loadSession } from "../state/session";
import { Button, Field, Form, Select, verbatim } from "../ui/controls";
import { confirm } from "../ui/dialog";
import { Entry, Panel } from "../ui/entry";
import { Copyable, QrCode } from "../ui/secret";
import { Failure, Loaded, Loading } from "../ui/states";
import { HomeSetting } from "./home_settings";
import { NeedsServer } from "./join";
import { AddressChange, LanSwitch, useLan, VpnSwitches } from "./lan";
import { useForWhom, type Holder } from "../household/person_choice";
import { revokeLogin } from "./revoke_login";
import { latinDigits } from "../text/typed";
import { rich, t } from "../words/words";

const loginsPath = () => `${homePath(homeId.value)}/logins`;

export const useHttps = () => useLoad(() => get<Https>("/https"), "", 1500);
export const useLogins = () => useLoad(() => get<Logins>(loginsPath()), homeId.value, 3000);

/** The home appends what the certificate authority or the system has said, in parentheses. */
function Problem({ problem, retryAt }: { problem: string; retryAt?: string }) {
  const [, summary = problem, detail] = /^(.+?) \((.+)\)$/s.exec(problem) ?? [];
  return (
    <>
      <Failure
        error={`${sentence(summary)}${retryAt ? ` ${t("Next try: {time}.", { time: when(retryAt) })}` : ""}`}
      />
      {detail && (
        <details>
          <summary>{t("Technical details")}</summary>
          <p class="about">{detail}</p>
        </details>
      )}
    </>
  );
}

export function HttpsStatus({ https }: { https: Load<Https> }) {
  const turn = async (enabled: boolean) => {
    const warning = t(
      "Phones, Subsonic apps and share links that use the HTTPS address stop working.",
    );
    if (!enabled && !(await confirm(t("Turn off access from anywhere?"), warning, t("Turn off"))))
      return;
    await send("PUT", "/https", { enabled });
    https.reload();
  };
  const status = ({ enabled, mode, state, url, expiresAt, problem, retryAt }: Https) => (
    <>
      {state === "off" && (
        <p>
          {t(
            "Access from anywhere is off. When it is on, this home gets an HTTPS address that works from any network. Nothing is shown there without a login.",
          )}
        </p>
      )}
      {state === "waiting" && <Loading text={t("Waiting for the server's edge …")} />}
      {state === "requesting" && <Loading text={t("Requesting a certificate …")} />}
      {state === "ready" && url && <Copyable what="address" text={url} />}
      {problem && <Problem problem={problem} retryAt={retryAt} />}
      {enabled && expiresAt && (
        <p class="about">
          {t("The certificate is valid until {time}.", { time: when(expiresAt) })}
        </p>
      )}
      {mode === "edge" && !enabled && (
        <p>
          {t(
            "Turning it on accepts the terms of the home's certificate authority, which is Let's Encrypt unless you have configured another. The home's host name, which says nothing about you, is published in Certificate Transparency logs.",
          )}
        </p>
      )}
      {mode === "edge" && (
        <Button class={enabled ? "" : "primary"} onClick={() => turn(!enabled)}>
          {enabled ? t("Turn off") : t("Turn on access from anywhere")}
        </Button>
      )}
    </>
  );
  return <Loaded of={https}>{status}</Loaded>;
}

/** A code signs in one browser. It is taken off the screen when that has come, or it has expired. */
export function Invitation({
  logins,
  isForLan,
  origin,
  isShownAtOnce,
  holder,
  onUsed,
}: {
  logins?: Login[];
  isForLan?: boolean;
  /** Replaces that of the link. */
  origin?: string;
  isShownAtOnce?: boolean;
  /** Absent while nobody is chosen. */
  holder: Holder | undefined;
  onUsed?: () => void;
}) {
  const [isShown, setShown] = useState(isShownAtOnce);
  const onSignedIn = ({ name }: Login) => {
    tell(t("{name} is signed in.", { name }));
    setShown(false);
    onUsed?.();
  };
  if (isShown && holder)
    return (
      <InvitationCode
        isForLan={isForLan}
        origin={origin}
        holder={holder}
        logins={logins}
        onSignedIn={onSignedIn}
        onExpired={() => setShown(false)}
      />
    );
  return (
    <Button icon={mdiQrcode} class="primary" disabled={!holder} onClick={() => setShown(true)}>
      {t("Show a QR code")}
    </Button>
  );
}

function InvitationCode(props: {
  isForLan?: boolean;
  origin?: string;
  holder: Holder;
  logins?: Login[];
  onSignedIn: (login: Login) => void;
  onExpired: () => void;
}) {
  const { isForLan, origin, holder, logins, onSignedIn, onExpired } = props;
  const { person } = holder;
  const body = { lan: isForLan || undefined, ...holder };
  const invitation = useLoad(
    () => send<LoginInvitation>("POST", `${loginsPath()}/invitations`, body),
    isForLan ? "lan" : "",
  );
  useEffect(() => {
    const left = Date.parse(invitation.value?.expiresAt ?? "") - Date.now();
    const timer = left > 0 ? setTimeout(onExpired, left) : undefined;
    return () => clearTimeout(timer);
  }, [invitation.value]);
  const newcomer = logins?.find(({ createdBy }) => createdBy?.includes(invitation.value?.id ?? ""));
  useEffect(() => newcomer && onSignedIn(newcomer), [newcomer?.id]);
  const moved = (url: string) => (origin ? url.replace(new URL(url).origin, origin) : url);
  return (
    <Loaded of={invitation}>
      {({ url, expiresAt, lanOnly }) => (
        <>
          <QrCode label={t("QR code that signs a phone in")} text={moved(url)} />
          <p>
            {t("Scan it with the phone's camera. It works once, until {time}.", {
              time: when(expiresAt),
            })}{" "}
            {person
              ? t("Whoever scans it gets into your library as {person}.", { person })
              : t("Whoever scans it gets into your library.")}{" "}
            {lanOnly &&
              (origin
                ? t("The phone must be in the VPN.")
                : t("The phone must be in the home's network."))}
          </p>
          <Copyable what="signIn" text={moved(url)} />
        </>
      )}
    </Loaded>
  );
}

function Logins({ logins, reload }: { logins: Login[]; reload: () => void }) {
  const revoke = async (login: Login) => {
    if (!(await revokeLogin(login, reload))) return;
    // This browser's login may be the revoked one, or may have ended with it.
    await loadSession();
    reload();
  };
  const aboutOf = ({ isCurrent, createdAt, lastUsedAt, lanOnly, person }: Login) =>
    facts(
      isCurrent && t("This browser"),
      personNote({ person }),
      lanOnlyNote({ lanOnly }),
      t("Since {time}", { time: when(createdAt) }),
      lastUsedAt && t("last used {time}", { time: when(lastUsedAt) }),
    );
  if (logins.length === 0) return <p>{t("No phone or browser is signed in.")}</p>;
  return (
    <ul class="entries">
      {logins.map((login) => (
        <Entry key={login.id} title={login.name} about={aboutOf(login)}>
          <Button label={t("Revoke {name}", { name: login.name })} onClick={() => revoke(login)}>
            {t("Revoke")}
          </Button>
        </Entry>
      ))}
    </ul>
  );
}

function LanPanel({ onChanged }: { onChanged: (vpnUrl?: string) => void }) {
  const lan = useLan();
  const vpnUrl = lan.value?.vpnUrl;
  const url = lan.value?.enabled && lan.value.url;
  useEffect(() => onChanged(vpnUrl), [url, vpnUrl]);
  return (
    <Panel title={t("Phones on this wifi")}>
      <LanSwitch lan={lan} />
      <AddressChange lan={lan} />
      {url && <Copyable what="wifi" text={url} />}
      <VpnSwitches lan={lan} />
    </Panel>
  );
}

function HttpsPanel() {
  const https = useHttps();
  const setup = useLoad(async () => (can("setup") ? get<Setup>("/setup") : undefined));
  const lacksServer = setup.value?.joined === false && https.value?.mode === "edge";
  return (
    <Panel title={t("From anywhere")}>
      {lacksServer && <NeedsServer />}
      {lacksServer && <a href="#/settings/account">{t("Join a server")}</a>}
      {(!lacksServer || https.value?.enabled) && <HttpsStatus https={https} />}
    </Panel>
  );
}

/** A proxy's address would replace that of the edge, and sign its phones out. */
function ProxyPanel() {
  const https = useHttps().value;
  return https && !(https.mode === "edge" && https.enabled) && <HomeSetting name="publicUrl" />;
}

/** A login that holds only at the LAN address can let others in only there. */
function Invitations(props: Logins & { holder?: Holder; vpnUrl?: string; onUsed: () => void }) {
  const { logins, publicUrl, lanUrl, vpnUrl, holder, onUsed } = props;
  const [wanted, setWanted] = useState("");
  const isLanOnly = logins.some(({ isCurrent, lanOnly }) => isCurrent && lanOnly);
  const addresses: [string, string][] = [];
  if (publicUrl && !isLanOnly) addresses.push(["public", t("From anywhere")]);
  if (lanUrl && lanUrl !== vpnUrl) addresses.push(["lan", t("Only on the home's wifi")]);
  if (vpnUrl) addresses.push(["vpn", t("Through the VPN")]);
  const [address] = addresses.find(([name]) => name === wanted) ?? addresses[0] ?? ["public"];
  return (
    <>
      {addresses.length > 1 && (
        <Select
          label={t("The phone plays")}
          options={addresses}
          value={address}
          onChange={setWanted}
        />
      )}
      <Invitation
        key={JSON.stringify(holder)}
        holder={holder}
        onUsed={onUsed}
        logins={logins}
        isForLan={address !== "public"}
        origin={address === "vpn" ? vpnUrl : undefined}
      />
    </>
  );
}

export function PhonePage() {
  const logins = useLogins();
  const { holder, field, post, reset } = useForWhom();
  const person = holder?.person;
  const [vpnUrl, setVpnUrl] = useState<string>();
  const onLanChanged = (url?: string) => {
    setVpnUrl(url);
    logins.reload();
  };
  const approve = async (code: string, form: HTMLFormElement) => {
    const { name } = await post<Login>(`${loginsPath()}/approve`, { code });
    form.reset();
    tell(t("{name} is signed in.", { name }));
    logins.reload();
  };
  const hint = person
    ? t(
        "Approve only a code on a screen that you see. That browser gets into your library as {person}.",
        { person },
      )
    : t("Approve only a code on a screen that you see. That browser gets into your library.");
  const hasAddress = logins.value?.publicUrl ?? logins.value?.lanUrl;
  return (
    <>
      {can("lan") && <LanPanel onChanged={onLanChanged} />}
      {can("https") && <HttpsPanel />}
      {logins.value && hasAddress && (
        <Panel title={t("Sign in a phone")}>
          {field}
          <Invitations {...logins.value} holder={holder} vpnUrl={vpnUrl} onUsed={reset} />
          <Form
            submit={t("Approve")}
            onSubmit={(read, form) => approve(latinDigits(read("code")), form)}
          >
            <Field
              label={t("Or enter the code that a browser shows")}
              name="code"
              hint={hint}
              required
              {...verbatim}
            />
          </Form>
        </Panel>
      )}
      {logins.value && !hasAddress && !can("https") && (
        <p>
          {rich(
            "This home has no address for phones. Its owner turns one on in the home's own page, or with {command} or {command2}.",
            {
              command: <code>hearth home --lan auto</code>,
              command2: <code>hearth https on</code>,
            },
          )}
        </p>
      )}
      <Panel title={t("Signed in")}>
        <Loaded of={logins}>
          {(value) => <Logins logins={value.logins} reload={logins.reload} />}
        </Loaded>
      </Panel>
      {can("setup") && <ProxyPanel />}
    </>
  );
}
