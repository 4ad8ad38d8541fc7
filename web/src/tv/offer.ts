// Offers to skip an intro or the credits, counts down to the next episode, and asks who has
// touched nothing for some episodes whether to go on.

import { countdownS, skipAt } from "../play_rules/evening";
import { t } from "../words/words";
import type { Deck } from "./deck";
import type { Wish } from "./protocol";
import { part } from "./view";

interface Offer {
  text: string;
  /** What OK asks of the home. */
  accept: Wish;
  /** What Back asks. */
  decline?: Wish;
  id: string;
}

let declined = "";

function offerOf({ track, orders, state, positionMs }: Deck): Offer | undefined {
  if (!track || state !== "playing") return undefined;
  // The home goes on as soon as an episode ends, so the countdown is its last seconds.
  const left = Math.ceil((track.durationMs - positionMs) / 1000);
  const toEnd: Wish = { key: "seek", targetMs: Math.max(0, track.durationMs - 500) };
  const skip = skipAt(track, positionMs / 1000);
  let offer: Offer | undefined;
  if (track.episode && orders?.continues && left > 0 && left <= countdownS) {
    const text = t("Next episode in {left} s  ·  OK: now  ·  Back: cancel", { left });
    offer = { text, accept: toEnd, decline: { key: "cancel" }, id: track.url };
  } else if (skip) {
    const accept: Wish = skip.isToEnd ? toEnd : { key: "seek", targetMs: skip.toMs };
    offer = { text: t("OK: {action}", { action: skip.label }), accept, id: track.url + skip.toMs };
  }
  return offer?.id === declined ? undefined : offer;
}

export function showOffer(deck: Deck): void {
  // OK ends the pause as it ends any other, and that is the answer.
  const asks = deck.orders?.asksIfWatching && deck.state === "paused";
  const text = asks ? t("Are you still watching?  OK: go on") : (offerOf(deck)?.text ?? "");
  part("offer").textContent = text;
  part("offer").hidden = !text;
}

/** Returns whether there was an offer. */
export function answerOffer(deck: Deck, accepts: boolean, ask: (wish?: Wish) => void): boolean {
  const offer = offerOf(deck);
  if (!offer) return false;
  if (!accepts) declined = offer.id;
  ask(accepts ? offer.accept : offer.decline);
  return true;
}
