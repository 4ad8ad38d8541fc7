// The history in devices.test.ts. The model learns its entries and the dates of play from the home,
// and knows which of them may leave: only those that were there when somebody removed them.

import type { History, HistoryEntry } from "../src/api/types";
import { isOnline, send, type Device, type Model } from "./devices_model";
import { api, inBrowser, view } from "./devices_site";
import { onList, openPage, placeAt, play, tap } from "./devices_steps";
import type { Step, Topic } from "./devices_steps";
import { pick } from "./seeds";

/** An entry, or a song's date of play. */
interface Trace {
  name: string;
  at: number;
  /** What an entry's row on the page is about. */
  work?: string;
  /** Without it, the trace must stay. */
  leaves?: "must" | "may";
}

const known = new Map<string, Trace>();

const workOf = ({ kind, item, list }: HistoryEntry) =>
  (kind === "queue" && item.kind !== "video" && list?.id) || item.id;

async function readTraces(): Promise<Map<string, Trace>> {
  const [{ entries }, tracks] = await Promise.all([
    api<History>("history?limit=200"),
    view("tracks"),
  ]);
  const traces = new Map<string, Trace>();
  for (const entry of entries) {
    const name = `the entry "${entry.kind}" of ${entry.item.title}`;
    traces.set(entry.id, { name, at: Date.parse(entry.at), work: workOf(entry) });
  }
  for (const { id, title, playedAt } of tracks)
    if (playedAt) traces.set(id, { name: `the date of ${title}`, at: Date.parse(playedAt) });
  return traces;
}

async function check(): Promise<string[]> {
  const traces = await readTraces();
  for (const [id, trace] of traces) if (trace.at > (known.get(id)?.at ?? 0)) known.set(id, trace);
  return [...known].flatMap(([id, { name, leaves }]) => {
    if (traces.has(id)) return leaves === "must" ? `the home still has ${name}` : [];
    return leaves ? [] : `the home has lost ${name}`;
  });
}

/** `deed` taps on the page of the history, and returns what becomes of an older trace. */
const onHistory =
  (deed: (device: Device) => Promise<(id: string, trace: Trace) => Trace["leaves"]>): Step =>
  (model: Model, device: Device) =>
    isOnline(device) &&
    !device.film &&
    [...known.values()].some(({ work, leaves }) => work && !leaves) &&
    (async () => {
      await inBrowser(device.browser, "open", "#/history");
      const fateOf = await deed(device);
      const madeAt = await device.browser.page.evaluate(() => Date.now());
      const arrive = () => {
        for (const [id, trace] of known)
          if (trace.at <= madeAt) trace.leaves = fateOf(id, trace) ?? trace.leaves;
        return true;
      };
      send(model, device, { arrive });
      await openPage(device, device.page ?? "Meadow");
    });

export const forgetting: Record<string, Step> = {
  "clears the history": onHistory(async (device) => {
    await tap(device, "Clear history", "main");
    await tap(device, "Clear history", "dialog .primary");
    return () => "must";
  }),
  // A row also holds the work's other entries of that sitting.
  "removes the first row of the history": onHistory(async (device) => {
    const entries = [...(await readTraces())].filter(([, { work }]) => work);
    const [[latest, row] = []] = entries.sort(([, one], [, other]) => other.at - one.at);
    await tap(device, "More for .*", ".history");
    await tap(device, "Remove from history", "dialog");
    return (id, { work }) => (id === latest ? "must" : work === row?.work ? "may" : undefined);
  }),
};

/** A song counts as played from four minutes on. */
const countedSeconds = 250;

export const history: Topic = {
  pages: ["Meadow", "Tracks"],
  plays: true,
  mixes: true,
  check,
  async furnish() {
    known.clear();
    await api("history", "DELETE");
  },
  steps: {
    ...forgetting,
    "hears a song": onList(async (model, device, titles) => {
      const title = pick(titles);
      await tap(device, title, "main .row-main");
      await inBrowser(device.browser, "hear");
      const place = placeAt(countedSeconds);
      await inBrowser(device.browser, "seek", place.seconds);
      await inBrowser(device.browser, "reach", place.seconds);
      await tap(device, "Pause", ".transport");
      play(model, device, { titles, index: titles.indexOf(title), place, isPaused: true }, true);
      return title;
    }),
  },
};
