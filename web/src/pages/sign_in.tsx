// Signing in at the public or LAN address: with the secret of a QR code, or with a short code.

import { lastLogin } from "../state/preferences";
import { LockedStore } from "../ui/locked_store";
import { LanguageChoice } from "../ui/language_choice";
import { lazy, Solo } from "../ui/states";
import { rich, t } from "../words/words";

const Request = lazy(async () => (await import("./sign_in_code")).Request);
const Invitation = lazy(async () => (await import("./sign_in_invitation")).Invitation);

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
