// A friend uses the owner's links in devices.test.ts. Once a link is revoked, its page shows and
// plays nothing of it: at once if something plays, and else after the page's next check.

import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import type { Item, Link, Page as Listed } from "../src/api/types";
import { open, phone } from "./browser";
import { agree } from "./devices_model";
import type { readLink } from "./devices_page";
import { film, inBrowser, script } from "./devices_site";
import type { Scene } from "./devices_steps";
import { api, named } from "./kept_site";
import { draw, pick } from "./seeds";

type Seen = Partial<ReturnType<typeof readLink>>;

/** How often the page asks whether its link still works. */
const checkMs = 30_000;

const { items } = await api<Listed>("search?q=Trip");
const trip = items.find(({ kind }) => kind === "container") ?? assert.fail();
const album = await named("Meadow");
const slides = (await api<Listed>(`items?parent=${trip.id}`)).items;

const friend = { page: await open("about:blank", phone, false, "en-US") };
await friend.page.addInitScript(script);
let requests = 0;
friend.page.on("request", () => (requests += 1));

/** The link that still works, and what the friend sees and hears of it. */
let shared: { link: Link; item: Item } | undefined;
let seen: Seen = {};

async function check(): Promise<string[]> {
  const shown = await inBrowser(friend, "readLink");
  const isRight = isDeepStrictEqual({ ...shown, ...seen }, shown);
  return isRight ? [] : [`the friend has ${JSON.stringify(shown)}, not ${JSON.stringify(seen)}`];
}

function view({ title, kind }: Item): string {
  seen = { heading: trip.title, viewed: title, dialogs: 1, isHeard: kind === "video" };
  return title;
}

const tap = (label: string, within: string) => inBrowser(friend, "tap", label, within);

async function revoke({ id }: Link): Promise<void> {
  await api(`links/${id}`, "DELETE");
  shared = undefined;
  if (!seen.isHeard) await inBrowser(friend, "pass", checkMs);
  // A page that plays has a request waiting at the home, but sends at most one a second.
  else await inBrowser(friend, "pass", 1000);
  seen = { heading: "This link does not work", viewed: undefined, dialogs: 0, isHeard: false };
  await agree(check);
  const before = requests;
  await inBrowser(friend, "pass", checkMs);
  assert.ok(requests - before <= 2, `the page has asked ${requests - before} more times`);
}

export const link: Scene = {
  check,
  begin: () => {
    shared = undefined;
    seen = {};
    return Promise.resolve();
  },
  end: () => friend.page.goto("about:blank"),
  steps: {
    "A friend opens a new link": () =>
      !shared &&
      (async () => {
        const item = pick([trip, trip, trip, album, film]);
        const link = await api<Link>("links", "POST", { item: item.id, originals: true });
        await friend.page.goto(link.url);
        shared = { link, item };
        seen = { heading: item.title, dialogs: 0, isHeard: false };
        return item.title;
      }),
    "The friend plays it": () =>
      !!shared &&
      shared.item !== trip &&
      !seen.isHeard &&
      (async () => {
        await tap("Play", "main .buttons .primary");
        seen = { isHeard: true };
      }),
    "The friend opens a photo or a clip": () =>
      shared?.item === trip &&
      !seen.viewed &&
      (async () => {
        const slide = pick(slides);
        await tap(`${slide.title}(, .*)?`, ".tile");
        return view(slide);
      }),
    "The friend turns the page": () => {
      const at = slides.findIndex(({ title }) => title === seen.viewed);
      const [label, next] = slides[at + 1]
        ? ["Next", slides[at + 1]]
        : ["Previous", slides[at - 1]];
      return at >= 0 && !!next && (() => tap(`${label} photo`, "dialog").then(() => view(next)));
    },
    "The owner revokes the link": () => {
      const link = shared?.link;
      const isInUse = !!seen.viewed || !!seen.isHeard;
      return !!link && (isInUse || draw() < 0.3) && (() => revoke(link));
    },
  },
};
