// Opens the photo viewer, which loads on first use.

import { signal } from "@preact/signals";
import type { Sequence } from "../library/paged_list";
import { unlockVideo } from "../player/film_element";
import { complain } from "../state/notices";
import { openDialog } from "../ui/dialog";
import { notFetched } from "./menu";

const lastSeen = signal<{ list: Sequence; index: number } | undefined>(undefined);

/** Where the viewer was closed, for the grid to scroll there. */
export function lastSeenIn(list: Sequence): { index: number } | undefined {
  return lastSeen.value?.list === list ? lastSeen.value : undefined;
}

async function open(list: Sequence, first: number, isShow: boolean): Promise<void> {
  const seen = { list, index: first };
  unlockVideo();
  const { Viewer } = await import("./viewer").catch(notFetched);
  await openDialog((close) => (
    <Viewer
      list={list}
      first={first}
      isShow={isShow}
      onTurn={(index) => void (seen.index = index)}
      close={close}
    />
  ));
  if (seen.index >= 0) lastSeen.value = seen;
}

export function openViewer(list: Sequence, first: number, isShow = false): void {
  open(list, first, isShow).catch(complain);
}
