import { isSilent } from "../requests/silence";
import { lanAddress } from "../state/preferences";
import { rich, t } from "../words/words";

/** While the public address is silent, the home may still answer on its wifi. */
export function WifiOffer() {
  if (!isSilent.value || !lanAddress.value || !navigator.onLine) return null;
  return (
    <span>
      {rich("At home, {link}.", {
        link: <a href={`${lanAddress.value}/`}>{t("open Hearth on the wifi")}</a>,
      })}
    </span>
  );
}
