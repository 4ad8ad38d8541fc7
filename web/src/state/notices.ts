// Short messages about what a person has just done. Failures stay until they are dismissed.

import { signal } from "@preact/signals";
import { messageOf } from "../api/client";

export const notice = signal<{ text: string; isFailure: boolean } | undefined>(undefined);

let timer: number | undefined;

export function tell(text: string): void {
  clearTimeout(timer);
  notice.value = { text, isFailure: false };
  timer = window.setTimeout(() => (notice.value = undefined), 3000 + text.length * 50);
}

export function complain(error: unknown): void {
  clearTimeout(timer);
  notice.value = { text: messageOf(error), isFailure: true };
}

/** Makes an event handler that runs `action` and shows its failure. */
export function attempt(action: () => Promise<unknown>): () => void {
  return () => void action().catch(complain);
}
