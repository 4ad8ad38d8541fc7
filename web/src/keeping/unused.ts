// Drops the files for which no keep and no tab's player has a use.

import { computed, effect } from "@preact/signals";
import type { Item } from "../api/types";
import { stored } from "../browser/storage";
import { film } from "../player/media_session";
import { current, isPlaying, queue } from "../player/player";
import { allCopies, dropCopy, isNeededAs, namesOf, pictureKey } from "../store/copies";
import { isClosed } from "../store/database";
import { keepsAreKnown, keptItems } from "../store/keeps";
import { readQueue } from "../store/queue";
import { aheadJobs, jobsAhead, songBehind } from "./ahead";

interface Use {
  names: string[];
  /** The items that may be reading a copy which has a successor by now. */
  playing: string[];
  at: number;
}

/** A tab that was killed cannot say that it needs nothing any more. */
const useLifeMs = 24 * 3600_000;
const tab = `${Math.random()}`;

const namesFor = (items: Item[]) => items.flatMap((item) => [item.id, pictureKey(item)]);
const keptNames = computed(
  () => new Set(namesFor([...keptItems.value.values()].filter(({ missing }) => !missing))),
);

function tellUse(): void {
  const ahead = aheadJobs.value.map(({ item }) => item);
  const playing = (isPlaying.value ? ahead.slice(0, 2).concat(current.value ?? []) : []).concat(
    film.value ?? [],
  );
  const names = namesFor(ahead.concat(playing, current.value ?? [], songBehind(queue.value)));
  const use: Use = { names, playing: playing.map(({ id }) => id), at: Date.now() };
  stored.setEntry("ahead", tab, names.length > 0 && !isClosed.value ? use : undefined);
}

effect(tellUse);
addEventListener("pageshow", tellUse);
addEventListener("pagehide", () => stored.setEntry("ahead", tab));

export async function dropUnused(): Promise<void> {
  // Only a copy that was there before the keeps were read can be judged by them.
  const keys = [...allCopies().keys()];
  const [last] = await Promise.all([readQueue(), keepsAreKnown()]);
  tellUse();
  for (const [name, { at }] of Object.entries(stored.table<Use>("ahead")))
    if (Math.abs(Date.now() - at) > useLifeMs) stored.setEntry("ahead", name);
  const uses = Object.values(stored.table<Use>("ahead"));
  const next = last ? jobsAhead(last.queue, last.seconds).map(({ item }) => item) : [];
  const near = next.concat(last ? songBehind(last.queue) : []);
  const queued = new Set([...namesFor(near), ...uses.flatMap(({ names }) => names)]);
  const isUsed = (name: string) => queued.has(name) || keptNames.peek().has(name);
  for (const key of keys) {
    const copy = allCopies().get(key);
    const serves = (name: string) => {
      const [id = ""] = name.split(" ");
      return (
        copy &&
        (isUsed(name) || isUsed(id)) &&
        (isNeededAs(name, copy) || uses.some(({ playing }) => playing.includes(id)))
      );
    };
    if (copy && !namesOf(copy).some(serves)) await dropCopy(copy);
  }
}
