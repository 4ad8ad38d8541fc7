// Signing in with the secret of a QR code.

import { lastLogin } from "../state/preferences";
import { route } from "../state/router";
import { Form } from "../ui/controls";
import { Loaded } from "../ui/states";
import { useLoad } from "../ui/use_load";
import { continueAtName } from "./sign_in_name";
import { deviceName, NameField, signIn } from "./sign_in_steps";
import { t } from "../words/words";

/** The person has asked for this at another address of the home, and is not asked again. */
function Continuation({ secret }: { secret: string }) {
  const done = useLoad(() => signIn(secret, route.value.query.name ?? deviceName(true)), secret);
  return <Loaded of={done}>{() => null}</Loaded>;
}

/** A browser that was signed in here before stays, because its downloads belong to this origin. */
async function accept(secret: string, name: string): Promise<void> {
  const mayMove = location.protocol === "http:" && !lastLogin.value;
  if (!mayMove || !(await continueAtName(secret, name))) await signIn(secret, name);
}

export function Invitation({ secret }: { secret: string }) {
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
