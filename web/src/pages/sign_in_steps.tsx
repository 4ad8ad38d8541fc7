// The steps that every way of signing in shares.

import { announceSignIn, send } from "../requests/client";
import { Field } from "../ui/controls";
import { t } from "../words/words";

/** The reload drops the secret from the address, and whatever an earlier login left in memory. */
export function enter(): void {
  announceSignIn();
  if (location.hash.startsWith("#/signin")) history.replaceState(history.state, "", "#/");
  location.reload();
}

export async function signIn(invitation: string, name: string): Promise<void> {
  await send("POST", "/session", { invitation, name });
  enter();
}

export function deviceName(isOnWifi = false): string {
  const first = (names: Record<string, string>) =>
    Object.entries(names).find(([sign]) => navigator.userAgent.includes(sign))?.[1];
  /* eslint-disable hearth/texts -- The names of products. */
  const browser = first({
    Edg: "Edge",
    Firefox: "Firefox",
    FxiOS: "Firefox",
    Chrome: "Chrome",
    CriOS: "Chrome",
    Safari: "Safari",
  });
  const system = first({
    iPhone: "iPhone",
    iPad: "iPad",
    Android: "Android",
    Windows: "Windows",
    Mac: "Mac",
    Linux: "Linux",
  });
  /* eslint-enable hearth/texts */
  const program = browser ?? t("Browser");
  const name = system ? t("{browser} on {system}", { browser: program, system }) : program;
  // The home stores the name, so it goes without the invisible marks of direction.
  return (isOnWifi ? t("{name}, on the wifi", { name }) : name).replace(/\p{Cf}/gu, "");
}

export function NameField() {
  const hint = t("The home's owner tells the signed-in devices apart by their names.");
  return (
    <Field
      label={t("Name of this device")}
      name="name"
      defaultValue={deviceName()}
      required
      maxLength={64}
      hint={hint}
    />
  );
}
