// Signing in at the public or LAN address: with the secret of a QR code, or with a short code.

import { lastLogin } from "../state/preferences";
import { route } from "../state/router";
import { LockedStore } from "../ui/locked_store";
import { Form } from "../ui/controls";
import { LanguageChoice } from "../ui/language_choice";
import { lazy, Loaded, Solo } from "../ui/states";
import { useLoad } from "../ui/use_load";
import { deviceName, NameField, signIn } from "./sign_in_steps";
import { rich, t } from "../words/words";

const Request = lazy(async () => (await import("./sign_in_code")).Request);

/** The person has asked for this at another address of the home, and is not asked again. */
function Continuation({ secret }: { secret: string }) {
  const done = useLoad(() => signIn(secret, route.value.query.name ?? deviceName(true)), secret);
  return <Loaded of={done}>{() => null}</Loaded>;
}

/** A browser that was signed in here before stays, because its downloads belong to this origin. */
async function accept(secret: string, name: string): Promise<void> {
  const mayMove = location.protocol === "http:" && !lastLogin.value;
  if (!mayMove || !(await (await import("./sign_in_name")).continueAtName(secret, name)))
    await signIn(secret, name);
}

function Invitation({ secret }: { secret: string }) {
  if (route.value.query.continues) return <Continuation secret={secret} />;
  return (
    <>
      <p>{t("This signs the browser in to the library, until the login is revoked.")}</p>
      <Form submit={t("Sign in")} onSubmit={(read) => accept(secret, read("name"))}>
        <NameField />
      </Form>
      <a href="#/">{t("Use a short code instead")}</a>
    </>
  );
}

function Ended() {
  const isGuest = lastLogin.value === "guest";
  return (
    <p role="alert">
      {t("This browser is no longer signed in, so nothing plays.")}{" "}
      {isGuest
        ? t(
            "The share may have ended or been revoked; ask the home's owner. Or its login was revoked, it was unused for 180 days, or its cookies were cleared.",
          )
        : t(
            "Either its login was revoked, it was unused for 180 days, or its cookies were cleared.",
          )}
    </p>
  );
}

export function SignInScreen({ secret }: { secret?: string }) {
  return (
    <Solo title={t("Sign in to Hearth")}>
      {lastLogin.value && !secret && <Ended />}
      {secret ? <Invitation secret={secret} /> : <Request />}
      <LockedStore />
      <LanguageChoice isCompact />
    </Solo>
  );
}

export function LockedScreen() {
  return (
    <Solo title={t("This library is locked")}>
      <p>{t("To open Hearth, choose it in the menu of the home's computer.")}</p>
      <p>
        {rich(
          "Run {command} on the computer that serves this page. It prints and opens the link that logs this browser in.",
          { command: <code>hearth open</code> },
        )}
      </p>
      {!isSecureContext && (
        <p>{t("If you were setting it up, open the newest link in its log.")}</p>
      )}
      <LockedStore />
    </Solo>
  );
}
