// The part of the tour that runs in the page, as `tour`. One call does what would cost Playwright
// dozens of round trips. It presses with `click()`, so `layoutFaults` checks that a finger could.

import { languages } from "../src/words/languages";

/** What has happened since the last press. */
const seen = { effects: 0, notices: [] as string[], failures: [] as string[], shown: "" };
let requests = 0;

export const all = <T extends HTMLElement>(selector: string, root: ParentNode = document): T[] => [
  ...root.querySelectorAll<T>(selector),
];
const topDialog = (): HTMLElement | undefined => all("dialog[open]").pop();
export const scope = (): HTMLElement => topDialog() ?? document.body;
const isShown = (element: HTMLElement) => element.checkVisibility() && !element.closest("[inert]");
export const labelOf = (element: HTMLElement) => (element.ariaLabel ?? element.textContent).trim();
const describe = (element: HTMLElement) =>
  `<${element.localName} class="${element.className}"> ${labelOf(element).slice(0, 50)}`;

function countCalls<T extends object>(owner: T, name: keyof T): void {
  const real = owner[name] as (...values: unknown[]) => unknown;
  Reflect.set(owner, name, function (this: T, ...values: unknown[]) {
    seen.effects += 1;
    return real.apply(this, values);
  });
}

countCalls(HTMLDialogElement.prototype, "showModal");
countCalls(HTMLMediaElement.prototype, "play");
countCalls(IDBObjectStore.prototype, "put");
countCalls(IDBObjectStore.prototype, "delete");
countCalls(HTMLAnchorElement.prototype, "click");
addEventListener("hashchange", () => (seen.effects += 1));

const realFetch = fetch;
window.fetch = async (url, options) => {
  // Media and long polls may last.
  if (typeof url !== "string" || !url.startsWith("/api/") || /after=[1-9]|wait=1/.test(url))
    return realFetch(url, options);
  requests += 1;
  if (options?.method) seen.effects += 1;
  try {
    const answer = await realFetch(url, options);
    await answer.clone().arrayBuffer();
    return answer;
  } finally {
    requests -= 1;
  }
};

new MutationObserver(() => {
  seen.shown ||= document.querySelector(".watch h1, .viewer-bar .title")?.textContent ?? "";
  const notice = document.querySelector(".notice");
  const text = notice?.querySelector("p")?.textContent;
  const list = notice?.matches(".failed") ? seen.failures : seen.notices;
  if (text && !list.includes(text)) seen.effects += list.push(text);
}).observe(document, { subtree: true, childList: true, characterData: true });

const frame = () => new Promise((settle) => requestAnimationFrame(() => setTimeout(settle)));

const isLoading = () => requests > 0 || !!scope().querySelector(".loading, .placeholder");

/** Waits until nothing has been loading for two frames, after each of which Preact runs effects. */
export async function rest(): Promise<void> {
  for (let calm = 0; calm < 2; calm = isLoading() ? 0 : calm + 1) {
    while (isLoading()) await new Promise((settle) => setTimeout(settle, 40));
    await frame();
  }
}

const buttons = () =>
  all("button:not([aria-disabled=true])", scope()).filter(
    (one) => isShown(one) && !one.closest(".notice"),
  );

export async function look() {
  await rest();
  return {
    ...seen,
    hash: location.hash,
    dialogs: all("dialog[open]").map(labelOf),
    buttons: buttons().map(labelOf),
    primaries: all(".primary", scope()).map(labelOf),
    links: all<HTMLAnchorElement>('a[href^="#/"]', scope()).map(({ hash }) => hash),
    problems: all(".failure, .form .problem", scope()).map(labelOf),
    hasQueue: !!document.querySelector(".player-bar, .watch"),
    isRemote: !!document.querySelector(".output-mark"),
  };
}

async function dismiss(): Promise<void> {
  all(".notice .icon-button")[0]?.click();
  await new Promise((settle) => setTimeout(settle));
}

async function forget(): Promise<void> {
  await dismiss();
  Object.assign(seen, { effects: 0, notices: [], failures: [], shown: "" });
}

export async function visit(hash: string) {
  all<HTMLDialogElement>("dialog[open]").forEach((dialog) => dialog.close());
  await frame();
  location.hash = hash;
  await forget();
  return look();
}

const named = (label: string) =>
  buttons()
    .filter((one) => labelOf(one) === label)
    .pop();

/** Presses the last button with this label. A form gets a name first, if it asks for one. */
export async function press(label: string) {
  await forget();
  const button = named(label);
  const name = button?.closest("form")?.querySelector<HTMLInputElement>("[name=name]");
  if (name) name.value ||= "Λίστα";
  button?.click();
  return button && look();
}

/** Taps what plays the item whose menu the button opens. Returns whether there is such a thing. */
export async function tapBeside(label: string): Promise<boolean> {
  await forget();
  const entry = named(label)?.closest(".row, li, .hero, .feature");
  const target = entry?.querySelector<HTMLElement>(
    'button:is(.row-main, .card, .primary), a[href^="#/watch/"]',
  );
  target?.click();
  return !!target;
}

/** Chooses the output as another tab of the browser would, which moves nothing. */
export function useOutput(choice: string): void {
  localStorage.setItem("output", choice);
  dispatchEvent(new StorageEvent("storage", { key: "output" }));
}

/** The queue as the full player shows it. */
export async function readQueue() {
  all(".player-bar .row-main")[0]?.click();
  await rest();
  all(".queue > .button", scope()).forEach((earlier) => earlier.click());
  await rest();
  const rows = all(".queue-head ~ * .row");
  return {
    titles: rows.map((row) => row.querySelector(".title")?.textContent),
    index: rows.findIndex((row) => row.ariaCurrent),
    isEndless: all(".queue-head [aria-pressed=true]").length > 0,
  };
}

/** What stands outside the pseudo-language's marks, or is a value within them. */
function unmarked(text: string): string {
  const open: string[] = [];
  return text.replace(/./gsu, (letter) => {
    if ("⟦\u2068".includes(letter)) open.push(letter);
    else if ("⟧\u2069".includes(letter)) open.pop();
    else if (open.at(-1) !== "⟦") return letter;
    return " ";
  });
}

/** Files, formats and addresses have a digit or a mark within, or capitals. Two tags are English. */
const isWord = (word: string) =>
  /^\p{P}*[A-Za-z][a-z'-]+\p{P}*$/u.test(word) && !/Hearth|^\/|^(audiobook|Pinhole)$/.test(word);

export function untranslated(): string[] {
  // The doctor's technical details stay English.
  const elements = all(
    ":not(code, kbd, noscript, script, [translate=no], .failure + details p)",
    scope(),
  );
  const texts = [scope(), ...elements].flatMap((element) => [
    // `rich` spreads one text over several nodes.
    [...element.childNodes].map((node) => (node instanceof Text ? node.data : " ")).join(""),
    ...["aria-label", "title", "alt", "placeholder"].map(
      (name) => element.getAttribute(name) ?? "",
    ),
  ]);
  return [document.title, ...texts].filter(
    (text) => !Object.values(languages).includes(text) && unmarked(text).split(/\s+/).some(isWord),
  );
}

function scrollsWithin(element: HTMLElement): boolean {
  const box = element.parentElement;
  if (!box || box.matches("body, dialog")) return false;
  return /auto|scroll/.test(getComputedStyle(box).overflowX) || scrollsWithin(box);
}

/** What lies beside the screen, or spills out of its own box. A shelf may scroll sideways. */
export function layoutFaults(): string[] {
  const width = document.documentElement.clientWidth;
  const parts = all("a, button, input, select, label, h1, h2, p, dt, dd, .words", scope());
  const faults = parts.filter(isShown).flatMap((part) => {
    const { left, right } = part.getBoundingClientRect();
    if (part.closest(".unseen, .skip")) return [];
    if ((left < -1 || right > width + 1) && !scrollsWithin(part))
      return `beside the screen: ${describe(part)}`;
    const spills =
      !!part.textContent && part.clientWidth > 0 && part.scrollWidth > part.clientWidth + 1;
    return spills && getComputedStyle(part).overflowX === "visible"
      ? `spills: ${describe(part)}`
      : [];
  });
  const box = topDialog() ?? document.documentElement;
  const scrolls = box.scrollWidth > box.clientWidth && getComputedStyle(box).overflowX !== "hidden";
  return scrolls ? ["it scrolls sideways", ...faults] : faults;
}

/** A notice is gone before axe looks, since it covers now this and now that. */
export async function faults(isPseudo: boolean): Promise<string[]> {
  const texts = isPseudo ? untranslated().map((text) => `untranslated: ${text}`) : [];
  const found = [...texts, ...layoutFaults()];
  await dismiss();
  return found;
}
