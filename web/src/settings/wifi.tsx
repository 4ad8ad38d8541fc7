// Media over the home's wifi, for a browser at the public address.

import { send, withNearbyHint, withQuery } from "../requests/client";
import { wifiOrigin } from "../requests/wifi";
import { lanAddress, usesWifi } from "../state/preferences";
import { fetchTicket, wifiObstacle } from "../state/wifi";
import { Check, Form } from "../ui/controls";
import { Panel } from "../ui/entry";
import { useLoad } from "../ui/use_load";
import { t } from "../words/words";

/** The others block plain HTTP on a page that came by HTTPS. */
const mayMixContent = navigator.userAgent.includes("Chrome/");

/** Why media takes the way that it takes. */
export function wifiReason(): string {
  if (wifiOrigin.value)
    return t("The home answers at {address}, so media stays in its network.", {
      address: wifiOrigin.value,
    });
  if (!lanAddress.value)
    return t(
      "The home does not serve its wifi. Its owner can turn on “Let phones on this wifi play”.",
    );
  if (!mayMixContent)
    return t("This browser does not let a secure page fetch from the home's wifi.");
  if (usesWifi.value !== "yes") return t("“Use the home's wifi” is off in this browser.");
  if (wifiObstacle.value === "denied")
    return t("This site may not use the local network. Allow that in the browser's site settings.");
  return wifiObstacle.value
    ? withNearbyHint(
        t("The home does not answer in this network, so this is probably not its wifi."),
      )
    : t("Looking for the home in this network …");
}

async function continueOnWifi(): Promise<void> {
  const { url } = await send<{ url: string }>("POST", "/wifi/invitation");
  location.assign(withQuery(url, { continues: 1 }));
}

export function WifiPanel() {
  useLoad(fetchTicket);
  if (!lanAddress.value) return null;
  return (
    <Panel title={t("At home")}>
      {mayMixContent && (
        <Check
          label={t("Use the home's wifi")}
          checked={usesWifi.value === "yes"}
          onChange={(isOn) => (usesWifi.value = isOn ? "yes" : "no")}
        />
      )}
      <p class="about">
        {t(
          "On the home's wifi, music and films need not pass through the internet. They then travel as plain HTTP, so others in that network could see what you play, and fetch your media.",
        )}
      </p>
      <Form submit={t("Continue on this wifi")} onSubmit={continueOnWifi}>
        <p>
          {t(
            "You can also open the app at {address}, without signing in again. Do that only while you are on the home's wifi.",
            { address: lanAddress.value },
          )}
        </p>
      </Form>
    </Panel>
  );
}
