// The end of a first run from another computer, whose session ends with it.

import { get, send } from "../requests/client";
import { homePath } from "../requests/library";
import type { HttpsStatus, LanStatus, LoginInvitation } from "../api/types";
import { deviceName, signIn } from "../pages/sign_in_steps";
import { homeId, lastPage, session } from "../state/session";
import { Solo } from "../ui/states";
import { rich, t } from "../words/words";

function LastPage({ url }: { url?: string }) {
  return (
    <Solo title={t("Hearth is set up")}>
      <p>{t("The setup link no longer works, and this browser is not signed in.")}</p>
      {url ? (
        <p>
          {rich(
            "Your library is at {link}. To sign in there, run {command} on the home's computer.",
            { link: <a href={url}>{url}</a>, command: <code>hearth login invite</code> },
          )}
        </p>
      ) : (
        <p>
          {rich(
            "Your library opens only on the home's computer. To play in this network, start it there with {command}, which prints a link that signs you in.",
            { command: <code>hearth home --lan auto</code> },
          )}
        </p>
      )}
    </Solo>
  );
}

/** Ends the first run. If the LAN address is on, it signs this browser in there. */
export async function finishRemotely(): Promise<void> {
  const [lan, https] = await Promise.all([get<LanStatus>("/lan"), get<HttpsStatus>("/https")]);
  const lanUrl = lan.enabled ? lan.url : undefined;
  const path = `${homePath(homeId.value)}/logins/invitations`;
  const invitation =
    lanUrl && (await send<LoginInvitation>("POST", path, { lan: true, owner: true }));
  await send("POST", "/setup/finish");
  const showLastPage = () => {
    session.value = { signedIn: false };
    lastPage.value = <LastPage url={lanUrl ?? (https.enabled ? https.url : undefined)} />;
  };
  if (!invitation) return showLastPage();
  const secret = invitation.url.slice(invitation.url.lastIndexOf("/") + 1);
  await signIn(secret, deviceName()).catch(showLastPage);
}
