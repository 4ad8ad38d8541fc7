// Asks the home what a kept item and the lists below it are now, and fetches only what has changed.

import type { Digests, Item } from "../api/types";
import { send, type ApiError } from "../requests/client";
import { childrenOf, fetchAll, fetchItem, homePath } from "../requests/library";
import { homes, signedIn } from "../state/session";
import type { Keep } from "../store/database";
import { isKeptFile, itemsOf } from "../store/keeps";
import { t } from "../words/words";

export type Description = Pick<Keep, "item" | "lists" | "digests" | "hasLeft" | "scope">;

/** The most that the API takes in one request. */
const idsMax = 200;
/** The description of a keep is one record, which is written whole at each change. */
const entriesMax = 20_000;
/** So many files of a lost album or series are asked where they belong now. */
const witnessesMax = 9;

const isGone = (error: unknown): boolean =>
  ["item_unknown", "item_gone", "home_unknown"].includes((error as ApiError).code);

/** The item as it is now, or its heir if the id is a former one. */
export const successorOf = ({ home, id }: Pick<Item, "home" | "id">): Promise<Item | undefined> =>
  fetchItem(home, id, "bare").catch((error: ApiError) =>
    isGone(error) ? undefined : Promise.reject(error),
  );

/** The id of an album or a series follows from its name, so its files have to lead to the new one. */
async function regrouped(keep: Description): Promise<Item | undefined> {
  const { home, collection } = keep.item;
  const group = (["album", "artist", "series", "season"] as const).find(
    (one) => one === collection,
  );
  if (!group) return undefined;
  const files = itemsOf(keep).filter(isKeptFile);
  const asked = files.filter((_, at) => at % Math.ceil(files.length / witnessesMax) === 0);
  const ids = (await Promise.all(asked.map(successorOf))).map((file) => file?.[`${group}Id`]);
  const id = ids.find((one) => one && 2 * ids.filter((other) => other === one).length > ids.length);
  return id ? successorOf({ home, id }) : undefined;
}

/** Survey is one comparison with one home. A list is always fetched after its digests. */
export class Survey {
  private readonly digests = new Map<string, string[]>();
  private runLength = 0;
  private folders: Promise<Item[]> | undefined;

  constructor(private readonly home: string) {}

  /** See `Keep.scope`. */
  async scope(): Promise<string[]> {
    const { home } = this;
    const isOwn = homes.peek()?.some(({ id, owner }) => id === home && !owner);
    if (isOwn && ["owner", "local"].includes(signedIn()?.kind ?? "")) return [];
    this.folders ??= fetchAll({ home, isFresh: true }).catch((error: ApiError) =>
      isGone(error) ? [] : Promise.reject(error),
    );
    return (await this.folders).flatMap(({ id, kind }) => (kind === "container" ? id : []));
  }

  /** Asks for many digests at once, which `describe` would ask for list by list. */
  async prepare(ids: string[]): Promise<void> {
    const unknown = [...new Set(ids)].filter((id) => !this.digests.has(id));
    while (unknown.length > 0) {
      const items = unknown.splice(0, idsMax);
      const { digests, runLength } = await send<Digests>("POST", `${homePath(this.home)}/digests`, {
        items,
      });
      items.forEach((id, at) => this.digests.set(id, digests[at] ?? []));
      this.runLength = runLength;
    }
  }

  /** Returns `known` itself if nothing has changed, and nothing if the home has no such work. */
  async describe(known: Description): Promise<Description | undefined> {
    const { id, collection, title } = known.item;
    await this.prepare([id]);
    const isSame = (one: string) =>
      this.digests.get(one)?.length &&
      `${this.digests.get(one)?.join()}` === known.digests?.[one]?.join();
    if (!known.hasLeft && [id, ...Object.keys(known.digests ?? {})].every(isSame)) return known;
    const found = (await successorOf(known.item)) ?? (await regrouped(known));
    if (!found) return undefined;
    // The home names its views in English.
    const item = collection === "view" ? { ...found, title } : found;
    const [lists, digests]: [Keep["lists"], Keep["digests"]] = [{}, {}];
    let count = 0;
    for (let level = [item]; level.length > 0;) {
      await this.prepare(level.map((one) => one.id));
      for (const one of level) {
        digests[one.id] = this.digests.get(one.id) ?? [];
        if (one.kind === "container")
          count += (lists[one.id] = await this.entriesOf(one, known)).length;
        if (count > entriesMax)
          throw new Error(
            t("A list of more than {most} entries cannot be kept. Keep its parts instead.", {
              most: entriesMax,
            }),
          );
      }
      level = level
        .flatMap((one) => lists[one.id] ?? [])
        .filter((one) => one.kind === "container" && !one.missing && !lists[one.id]);
    }
    return { item, lists, digests, hasLeft: undefined, scope: await this.scope() };
  }

  private async entriesOf(list: Item, known: Description): Promise<Item[]> {
    const { runLength } = this;
    const listing = { ...childrenOf(list), isFresh: "bare" as const };
    const whole = () => fetchAll(listing, entriesMax + 1);
    const [own, ...runs] = this.digests.get(list.id) ?? [];
    const isKnown = runs.map(
      (digest, at) => !known.hasLeft && digest === known.digests?.[list.id]?.[at + 1],
    );
    if (!own || 2 * isKnown.filter(Boolean).length < runs.length) return whole();
    const listed = known.lists[list.id]?.filter(({ hasLeft }) => !hasLeft) ?? [];
    const run = async (isSame: boolean, at: number) =>
      isSame
        ? listed.slice(at * runLength, (at + 1) * runLength)
        : fetchAll(listing, runLength, at * runLength);
    return (await Promise.all(isKnown.map(run))).flat();
  }
}
