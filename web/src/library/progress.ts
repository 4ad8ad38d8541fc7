// Changes that overwrite plays and places. The home's history keeps what was there, so an undo only
// names its change, and waits behind that in the outbox if there is no network.

import type { Item } from "../api/types";
import { notice, offerUndo, tell } from "../state/notices";
import { revision } from "../state/session";
import { keptFiles, markKept, withMarks } from "../store/keeps";
import { setHidden } from "./changes";
import { record } from "./outbox";
import { t } from "../words/words";

interface Offer {
  /** Successive offers with one key are undone together. */
  key: string;
  text: string;
  undo: () => unknown;
  /** The offer that this one has covered, and that returns after its undo. */
  covered?: Offer;
}

let last: [offer: Offer, shown: unknown] | undefined;

/** The offer that is on the screen. */
export const shownOffer = (): Offer | undefined =>
  last?.[1] === notice.peek() ? last?.[0] : undefined;

export function offer(made: Offer): void {
  tell(made.text);
  offerUndo(async () => {
    await made.undo();
    if (made.covered) offer(made.covered);
  });
  last = [made, notice.peek()];
}

/** Has the home put back what the change with this id has overwritten. */
export const undoAtHome = (item: Item, change: string): Promise<unknown> =>
  record(item, ["POST", "undo"], { change });

/** `after` gives the marks that this device shows on a kept file until the home describes it. */
async function overwrite(
  item: Item,
  send: () => Promise<string>,
  after: (file: Item) => Partial<Item>,
  text: string,
): Promise<void> {
  const before = keptFiles(item).map(withMarks);
  const change = await send();
  for (const file of before) markKept(file, after(file));
  revision.value += 1;
  const shown = shownOffer();
  const earlier = shown?.key === item.id ? shown : undefined;
  const undo = async () => {
    await undoAtHome(item, change);
    for (const { playCount, playedAt, positionMs, ...file } of before)
      markKept(file, { playCount, playedAt, positionMs });
    await earlier?.undo();
    revision.value += 1;
  };
  offer({ key: item.id, text, undo, covered: earlier ? earlier.covered : shown });
}

/** Marks a film, a book, or all episodes of a season or series. Their positions are cleared. */
export function setWatched(item: Item, wanted: boolean): Promise<void> {
  const { title, audiobook } = item;
  const [ofBook, ofFilm] = wanted
    ? [t("“{title}” is finished.", { title }), t("“{title}” is marked as watched.", { title })]
    : [
        t("“{title}” is marked as not begun.", { title }),
        t("“{title}” is marked as unwatched.", { title }),
      ];
  const playedAt = wanted ? new Date().toISOString() : undefined;
  return overwrite(
    item,
    () => record(item, [wanted ? "PUT" : "DELETE", "watched"]),
    ({ playCount }) => ({
      playCount: wanted ? playCount || 1 : undefined,
      positionMs: undefined,
      ...(audiobook && { playedAt }),
    }),
    audiobook ? ofBook : ofFilm,
  );
}

/** Takes an item off "Continue playing". */
export function forgetPosition(item: Item): Promise<void> {
  const { audiobook, albumId, playCount } = item;
  // A file that was heard before would now count as ended, and the next one would be offered.
  if (audiobook && albumId && playCount) setHidden(item, albumId, true).catch(() => {});
  return overwrite(
    item,
    () => record(item, ["PUT", "position"], { positionMs: 0 }),
    () => ({ positionMs: undefined }),
    t("Your place in “{title}” is forgotten.", { title: item.title }),
  );
}
