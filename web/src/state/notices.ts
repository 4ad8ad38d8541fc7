// Short messages about what a person has just done. Failures stay until they are dismissed, or
// the person goes to another screen.

import { signal } from "@preact/signals";
import { messageOf } from "../requests/client";

export const notice = signal<{ text: string; isFailure: boolean } | undefined>(undefined);

let timer: number | undefined;
let failedAt = 0;

/** A failure as fresh as this has not been read, and may be the reason for leaving the screen. */
const unreadMs = 1000;

addEventListener("hashchange", () => {
  if (notice.peek()?.isFailure && Date.now() - failedAt > unreadMs) notice.value = undefined;
});

export function tell(text: string): void {
  clearTimeout(timer);
  notice.value = { text, isFailure: false };
  timer = window.setTimeout(() => (notice.value = undefined), 3000 + text.length * 50);
}

export function complain(error: unknown): void {
  clearTimeout(timer);
  failedAt = Date.now();
  notice.value = { text: messageOf(error), isFailure: true };
}

/** Makes an event handler that runs `action` and shows its failure. */
export function attempt(action: () => Promise<unknown>): () => void {
  return () => void action().catch(complain);
}
