// Opens the photo viewer, which loads on first use.

import { signal } from "@preact/signals";
import type { Item } from "../api/types";
import type { Sequence } from "../library/paged_list";
import { unlockVideo } from "../player/film_element";
import { slide } from "../player/slide_viewer";
import { complain } from "../state/notices";
import { openDialog } from "../ui/dialog";
import { notFetched } from "./menu";

const lastSeen = signal<{ list: Sequence; index: number } | undefined>(undefined);

/** Where the viewer was closed, for the grid to scroll there. */
export function lastSeenIn(list: Sequence): { index: number } | undefined {
  return lastSeen.value?.list === list ? lastSeen.value : undefined;
}

async function open(list: Sequence, first: number, isShow: boolean, album?: Item): Promise<void> {
  const seen = { list, index: first };
  const onTurn = (index: number) => {
    seen.index = index;
    const item = list.at(index);
    if (item && !item.missing) slide.value = item;
  };
  unlockVideo();
  const { Viewer } = await import("./viewer").catch(notFetched);
  await openDialog((close) => (
    <Viewer list={list} first={first} isShow={isShow} album={album} onTurn={onTurn} close={close} />
  ));
  slide.value = undefined;
  if (seen.index >= 0) lastSeen.value = seen;
}

/** `album` is the person's own album, if `list` shows one. */
export function openViewer(list: Sequence, first: number, isShow = false, album?: Item): void {
  open(list, first, isShow, album).catch(complain);
}
