// Changes that overwrite plays and places. Each notes what was there, and offers to put it back.

import type { Item } from "../api/types";
import { childrenOf, fetchFiles, fetchItem } from "../requests/library";
import { offerUndo, tell } from "../state/notices";
import { revision } from "../state/session";
import { keptFiles, markKept, withMarks } from "../store/keeps";
import { setHidden } from "./changes";
import { record } from "./outbox";
import { t } from "../words/words";

/** The most files that the home marks at once, and that it restores in one request. */
const [markedMax, restoredMax] = [10_000, 200];

/** Another device may have played on since the screen has read `item`. */
async function filesOf(item: Item): Promise<Item[]> {
  if (item.kind === "container") return fetchFiles(childrenOf(item), markedMax, () => true);
  return [await fetchItem(item.home, item.id).catch(() => item)];
}

const progressOf = ({ playCount, playedAt, positionMs }: Item) => ({
  playCount,
  playedAt,
  positionMs,
});

async function restore(item: Item, before: Item[]): Promise<void> {
  const files = before.map((file) => ({ id: file.id, ...progressOf(file) }));
  while (files.length > 0)
    await record(item, ["PUT", "progress"], { files: files.splice(0, restoredMax) });
  for (const file of before) markKept(file, progressOf(file));
  revision.value += 1;
}

/** Marks a film, or all episodes of a season or series. Their positions are cleared. */
export async function setWatched(item: Item, wanted: boolean): Promise<void> {
  const { home, seriesId, title } = item;
  const [before, series] = await Promise.all([
    filesOf(item),
    seriesId ? fetchItem(home, seriesId).catch(() => undefined) : undefined,
  ]);
  await record(item, [wanted ? "PUT" : "DELETE", "watched"]);
  for (const file of keptFiles(item)) {
    const playCount = wanted ? withMarks(file).playCount || 1 : undefined;
    markKept(file, { playCount, positionMs: undefined });
  }
  revision.value += 1;
  // A second tap takes back the tick of one new film, so nothing is lost.
  const isHidden = series?.hiddenFromNextUp;
  if (wanted && before.length === 1 && !before[0]?.playedAt && !isHidden) return;
  tell(
    wanted
      ? t("“{title}” is marked as watched.", { title })
      : t("“{title}” is marked as unwatched.", { title }),
  );
  offerUndo(async () => {
    await restore(item, before);
    if (isHidden) await setHidden(home, series.id, true);
  });
}

/** Takes an item off "Continue playing". */
export async function forgetPosition(item: Item): Promise<void> {
  const before = await filesOf(item);
  await record(item, ["PUT", "position"], { positionMs: 0 });
  markKept(item, { positionMs: undefined });
  revision.value += 1;
  tell(t("Your place in “{title}” is forgotten.", { title: item.title }));
  offerUndo(() => restore(item, before));
}
