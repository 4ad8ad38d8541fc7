// Plays this device's music through the browser's own list of Chromecasts or AirPlay receivers.

import type { Item, PlaybackPlan, PlaybackRequest } from "../api/types";
import { send } from "../requests/client";
import { homePath } from "../requests/library";
import { tell } from "../state/notices";
import { deckForReceiver } from "./player";
import { t } from "../words/words";

/** What every receiver plays. The home converts anything else. */
const request: PlaybackRequest = {
  mimes: ["audio/mpeg", "audio/mp4"],
  codecs: [{ codec: "mp3" }, { codec: "aac", channelsMax: 2 }],
  forReceiver: true,
};
/** A browser allows its list only for a few seconds after a tap. */
const patienceMs = 4000;

async function urlForReceiver({ home, id }: Item) {
  const { url } = await send<PlaybackPlan>(
    "POST",
    `${homePath(home)}/items/${id}/playback`,
    request,
  );
  return { url, isConverted: url.includes("/stream") };
}

export async function castMusic(): Promise<void> {
  const deck = deckForReceiver();
  const { audio } = deck;
  // The song goes on from the same URL, and the next one is loaded as usual.
  const giveBackIfAlone = () => {
    if (audio.remote.state === "disconnected") deck.urlForReceiver = undefined;
  };
  if (!deck.urlForReceiver) {
    deck.urlForReceiver = urlForReceiver;
    audio.disableRemotePlayback = false;
    deck.preload();
    await new Promise((go) => {
      audio.addEventListener("loadedmetadata", go, { once: true });
      setTimeout(go, patienceMs);
    });
  }
  // WebKit also reports a disconnection for each new song, and then connects again.
  audio.remote.ondisconnect = () => setTimeout(giveBackIfAlone, patienceMs);
  audio.remote.onconnect = () => (deck.urlForReceiver = urlForReceiver);
  await audio.remote.prompt().catch(({ name }: Error) => {
    if (name === "InvalidAccessError") return tell(t("The music is ready. Tap the button again."));
    if (name !== "NotAllowedError") tell(t("This browser has found no TV to send it to."));
    giveBackIfAlone();
  });
}
