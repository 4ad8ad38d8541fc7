// Tells a home that does not answer from one that is busy with a slow request. A request that takes
// long raises a doubt, and only a second question, which costs the home nothing, settles it.

import { signal } from "@preact/signals";

/** Whether the home, or the way to it, has stopped answering. It is asked again and again then. */
export const isSilent = signal(false);

/** Together they stay below the ten seconds after which a person is owed an explanation. */
const doubtMs = 2000;
export const pingPatienceMs = 6000;

type Ping = () => Promise<boolean>;

let answers = 0;
let isAsking = false;

export function noteAnswer(): void {
  answers += 1;
  isSilent.value = false;
}

/** Pings until the home has answered anything. */
export async function doubt(ping: Ping): Promise<void> {
  if (isAsking) return;
  isAsking = true;
  for (const known = answers; answers === known;) {
    if (await ping()) noteAnswer();
    if (answers !== known) break;
    isSilent.value = true;
    await new Promise((go) => setTimeout(go, document.hidden ? 15_000 : doubtMs));
  }
  isAsking = false;
}

/** Doubts the home if it answers nothing for a while from now on. Returns what cancels that. */
export function doubtLater(ping: Ping): () => void {
  const known = answers;
  const timer = setTimeout(() => answers === known && void doubt(ping), doubtMs);
  return () => clearTimeout(timer);
}

/** Calls `then` whenever the home answers again after a silence. Returns what ends that. */
export function onReturn(then: () => void): () => void {
  let wasSilent = false;
  return isSilent.subscribe((now) => {
    if (wasSilent && !now) then();
    wasSilent = now;
  });
}
