// Divides a file of personal data into pieces, each of which fits a request and is a file itself.

import type { ImportedFile, ImportedItem } from "../api/types";

/** A request may have 512 KiB and 40,000 items. */
const pieceBytesMax = 400 * 1024;
const pieceItemsMax = 10_000;

const bytesOf = (value: unknown) => new TextEncoder().encode(JSON.stringify(value)).length;

/** Runs of `items` that fit a request, with the place of each. There is always one. */
function runsOf(items: ImportedItem[] = []): { items: ImportedItem[]; offset: number }[] {
  let run = { items: [] as ImportedItem[], offset: 0 };
  const runs = [run];
  let bytes = 0;
  items.forEach((item, offset) => {
    const size = bytesOf(item) + 1;
    bytes += size;
    if (run.items.length === pieceItemsMax || (bytes > pieceBytesMax && run.items.length > 0)) {
      runs.push((run = { items: [], offset }));
      bytes = size;
    }
    run.items.push(item);
  });
  return runs;
}

/** Playlists go first, because a mark may be that of a playlist. */
export function piecesOf(file: ImportedFile): ImportedFile[] {
  const { format, version, playlists = [], marks, queue, languages } = file;
  const items = [marks, queue?.items, ...playlists.map((list) => list.items)].flat().length;
  if (bytesOf(file) <= pieceBytesMax && items <= pieceItemsMax) return [file];
  return [
    ...playlists.flatMap((list) =>
      runsOf(list.items).map((run) => ({ playlists: [{ ...list, ...run }] })),
    ),
    ...runsOf(marks).map(({ items }) => ({ marks: items })),
    ...runsOf(queue?.items).map((run) => ({ queue: { ...queue, ...run } })),
    ...(languages ? [{ languages }] : []),
  ].map((piece) => ({ format, version, ...piece }));
}
