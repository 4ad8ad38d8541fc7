// Gives a kept film that is made of segments its index, so that it starts and seeks at once.

import { movieIndex, type Origin } from "../gapless/movie_index";
import { allCopies, amendCopy, readParts } from "../store/copies";
import type { Copy } from "../store/database";

const running = new Map<string, Promise<unknown>>();

async function addIndex(copy: Copy): Promise<void> {
  const { shifts, shiftedParts = Infinity, timelineStartMs = 0 } = copy;
  const origin: Origin = (track, timescale, part) => {
    if (shifts) return part < shiftedParts ? 0 : (shifts[track] ?? 0);
    return Math.round((timelineStartMs * timescale) / 1000);
  };
  const parts = (await readParts(copy)).map((part) => ("size" in part ? part : new Blob([part])));
  const index = new Blob([await movieIndex(parts, origin)]);
  await amendCopy(copy, { indexSize: index.size }, [-1, index]);
}

/** If the index cannot be made or stored, the film still plays, after a longer wait. */
export async function withIndex(copy: Copy): Promise<Copy> {
  const { key, plan, share, indexSize } = copy;
  if (!plan?.hls || share < 1 || indexSize) return copy;
  if (!running.has(key))
    running.set(
      key,
      addIndex(copy)
        .catch(() => {})
        .then(() => running.delete(key)),
    );
  await running.get(key);
  return allCopies().get(key) ?? copy;
}
