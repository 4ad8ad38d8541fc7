// The space bar pauses and resumes, unless it is needed where the focus is.

import { film } from "./media_session";
import { current, toggle } from "./output";

const takesSpace =
  "input:not([type=range]), textarea, select, video, [role=checkbox], dialog.sheet *";

export function connectSpaceBar(): void {
  // A clicked button keeps the focus, but only somebody who went there by key means to press it.
  let isFocusByKey = false;
  addEventListener("pointerdown", () => (isFocusByKey = false), { capture: true });
  addEventListener("keydown", (event) => {
    const { key, ctrlKey, metaKey, altKey, defaultPrevented } = event;
    const target = event.target as HTMLElement;
    isFocusByKey ||= key === "Tab" || key === "ArrowUp" || key === "ArrowDown";
    if (key !== " " || ctrlKey || metaKey || altKey || defaultPrevented) return;
    if (!current.value || film.value || target.matches(takesSpace)) return;
    const isPlayingRow = target.matches(".row[aria-current] .row-main");
    if (isFocusByKey && target.matches("button, summary") && !isPlayingRow) return;
    event.preventDefault();
    if (!event.repeat) toggle();
  });
}
