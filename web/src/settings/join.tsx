// Joining a server with an invitation: as a new account, or as a home of an existing one.

import { mdiContentCopy } from "@mdi/js";
import { useEffect, useState } from "preact/hooks";
import { get, send } from "../requests/client";
import type { Setup } from "../api/types";
import { useLoad, type Load } from "../ui/use_load";
import { linkedInvitation } from "../state/invitation";
import { serversOf } from "../text/reach";
import { loadHomes, loadSession } from "../state/session";
import { Button, Field, Form, Select, verbatim } from "../ui/controls";
import { copy } from "../ui/secret";
import { Failure, Loading } from "../ui/states";
import { homeWords, rich, t } from "../words/words";

/** The home restarts while it joins, so a failure of this poll is expected then. */
export function useSetup(): Load<Setup> {
  const setup = useLoad(() => get<Setup>("/setup"), "", 700);
  const isJoined = setup.value?.joined;
  useEffect(() => void (isJoined && loadSession().then(loadHomes)), [isJoined]);
  return setup;
}

export const isJoining = ({ join }: Setup) => join.state === "working" || join.state === "pairing";

export function NeedsServer() {
  return (
    <>
      <p>
        {t(
          "This is optional. To play away from home, you need a Hearth server, which passes on the encrypted traffic between your phone and the home.",
        )}
      </p>
      <p>
        {rich(
          "Ask somebody who runs one for an invitation. Or get your own from {command} on a machine with a public address. A VPN such as Tailscale or WireGuard works without any server.",
          { command: <code>hearth serve --public HOST --domain DOMAIN</code> },
        )}
      </p>
    </>
  );
}

export function RecoveryKey({ text, onSaved }: { text: string; onSaved: () => void }) {
  return (
    <>
      <p>
        {t(
          "This key gets your account back if all its devices are lost. Nobody else has it. Put it into a password manager, or on paper.",
        )}
      </p>
      <p class="code small">{text}</p>
      <Button icon={mdiContentCopy} onClick={() => copy(text, t("Recovery key copied."))}>
        {t("Copy the key")}
      </Button>
      <Button class="primary" onClick={() => send("DELETE", "/setup/recovery-key").then(onSaved)}>
        {t("I have saved the key")}
      </Button>
    </>
  );
}

const ways: [string, string][] = [
  ["create", t("Create an account")],
  ["pair", t("Add this home to my account")],
];

function InvitationField() {
  // A link whose servers cannot be named fills in nothing.
  const linked = serversOf(linkedInvitation ?? "") && linkedInvitation;
  const [invitation, setInvitation] = useState(linked ?? "");
  const servers = serversOf(invitation);
  useEffect(() => {
    if (linked) document.querySelector<HTMLElement>("[name=account]")?.focus();
  }, [linked]);
  return (
    <>
      <Field
        label={t("Invitation")}
        name="invitation"
        value={invitation}
        onInput={(event) => setInvitation(event.currentTarget.value)}
        hint={t("It starts with hearth://.")}
        required
        {...verbatim}
      />
      {servers && (
        <p>
          {rich(
            "This invitation is for the server at {servers}. Join only if you trust its operator.",
            { servers: <strong>{servers}</strong> },
          )}
        </p>
      )}
    </>
  );
}

export function Join({ setup, reload }: { setup: Setup; reload: () => void }) {
  const [way, setWay] = useState(setup.canCreateAccount ? "create" : "pair");
  const { state, code, words, problem } = setup.join;
  const isUnderWay = isJoining(setup);
  const join = async (read: (name: string) => string) => {
    const account = way === "create" ? read("account") : undefined;
    await send("POST", "/setup/join", { invitation: read("invitation"), account });
    reload();
  };
  // The form is hidden, not removed, so that what was typed is still there after a failure.
  return (
    <>
      {state === "working" && <Loading text={t("Joining the server …")} />}
      {state === "pairing" && (
        <>
          <p class="code" role="status">
            {code}
          </p>
          <p>
            {rich(
              "On a device that manages your account, enter this code under Settings, Account. Or run {command} there. It must show these words: {words}",
              { command: <code>hearth pair {code}</code>, words: <strong>{words}</strong> },
            )}
          </p>
        </>
      )}
      {isUnderWay && (
        <Button onClick={() => send("DELETE", "/setup/join").then(reload)}>{t("Cancel")}</Button>
      )}
      {state === "failed" && <Failure error={homeWords(problem ?? "")} />}
      <div hidden={isUnderWay}>
        <Form submit={t("Join")} onSubmit={join}>
          <InvitationField />
          {setup.canCreateAccount && (
            <Select label={t("Account")} options={ways} value={way} onChange={setWay} />
          )}
          {way === "create" && (
            <Field
              label={t("Name of the new account")}
              name="account"
              hint={t("Friends use it to share with you.")}
              required
              {...verbatim}
            />
          )}
          {way === "create" && setup.remote && (
            <p class="problem">
              {t(
                "The account's recovery key will cross your local network unencrypted. If you do not trust everybody in it, skip this and create the account on the home's computer.",
              )}
            </p>
          )}
        </Form>
      </div>
    </>
  );
}
