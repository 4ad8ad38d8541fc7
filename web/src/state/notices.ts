// Short messages about what a person has just done. Failures stay until they are dismissed, or
// the person goes to another screen.

import { signal } from "@preact/signals";
import { messageOf, unrecorded } from "../requests/client";
import { t } from "../words/words";

interface Notice {
  text: string;
  isFailure: boolean;
  undo?: () => unknown;
}

export const notice = signal<Notice | undefined>(undefined);

let timer: number | undefined;
let failedAt = 0;

/** A failure as fresh as this has not been read, and may be the reason for leaving the screen. */
const unreadMs = 1000;
const undoMs = 10_000;

addEventListener("hashchange", () => {
  if (notice.peek()?.isFailure && Date.now() - failedAt > unreadMs) notice.value = undefined;
});

function show(shown: Notice, forMs: number): void {
  clearTimeout(timer);
  notice.value = shown;
  const end = () => {
    const isInUse = shown.undo && document.querySelector(".notice:hover, .notice:focus-within");
    if (isInUse && notice.peek() === shown) show(shown, forMs);
    else notice.value = undefined;
  };
  timer = window.setTimeout(end, forMs);
}

// An offer to undo waits for somebody who is on the way to it with Tab. Ctrl+Z takes it at once.
addEventListener("keydown", (event) => {
  const { key, ctrlKey, metaKey, shiftKey, target } = event;
  const shown = notice.peek();
  if (!shown?.undo) return;
  if (key === "Tab") show(shown, undoMs);
  const isTyping = (target as Element).matches("textarea, input:read-write");
  if (key !== "z" || !(ctrlKey || metaKey) || shiftKey || isTyping) return;
  event.preventDefault();
  Promise.resolve(shown.undo()).catch(complain);
});

export function tell(text: string): void {
  show({ text, isFailure: false }, 3000 + text.length * 50);
}

// It waits a moment, because the action's own notice would replace it.
unrecorded.subscribe((count) => {
  const text = t("That has taken effect, but one of the home's disks has not recorded it yet.");
  if (count > 0) setTimeout(() => tell(text), unreadMs);
});

/** Adds a button to what has just been told. */
export function offerUndo(undo: () => unknown): void {
  const shown = notice.peek();
  const once = () => {
    notice.value = undefined;
    return undo();
  };
  if (shown && !shown.isFailure) show({ ...shown, undo: once }, undoMs);
}

export function tellRemoved(name: string, undo: () => unknown): void {
  tell(t("Removed from “{name}”.", { name }));
  offerUndo(undo);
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
