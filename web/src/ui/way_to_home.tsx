import { uncachedApp } from "../api/sender";
import { wantsProxyLogin } from "../requests/client";
import { isSilent } from "../requests/silence";
import { lanAddress } from "../state/preferences";
import { rich, t } from "../words/words";

/** While the public address is silent, the home may answer after a proxy's login, or on its wifi. */
export function WayToHome() {
  if (wantsProxyLogin.value) return <a href={uncachedApp}>{t("Sign in at the proxy")}</a>;
  if (!isSilent.value || !lanAddress.value || !navigator.onLine) return null;
  return (
    <span>
      {rich("At home, {link}.", {
        link: <a href={`${lanAddress.value}/`}>{t("open Hearth on the wifi")}</a>,
      })}
    </span>
  );
}
