import { isSilent } from "../requests/silence";
import { lanAddress } from "../state/preferences";

/** While the public address is silent, the home may still answer on its wifi. */
export function WifiOffer() {
  if (!isSilent.value || !lanAddress.value || !navigator.onLine) return null;
  return (
    <span>
      At home, <a href={`${lanAddress.value}/`}>open Hearth on the wifi</a>.
    </span>
  );
}
