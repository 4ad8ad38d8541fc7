// What can be done with several rows of a list at once.

import {
  mdiHeartOffOutline,
  mdiPlay,
  mdiPlaylistPlay,
  mdiPlaylistPlus,
  mdiPlaylistRemove,
  mdiTrayPlus,
} from "@mdi/js";
import type { ComponentChildren } from "preact";
import type { Item } from "../api/types";
import { enqueue, playItems, tracksAmong } from "../player/commands";
import { RowEditor, type RowAction } from "../ui/row_editor";
import { removeFavourites } from "../library/changes";
import { mayAskHome } from "../library/contents";
import { dialogs } from "./menu";
import type { PagedList } from "../library/paged_list";
import { moveEntry, ownPlaylist } from "../library/playlist_edits";
import { t } from "../words/words";

export async function addToPlaylist(items: Item[]): Promise<boolean> {
  const [first, ...others] = items.filter(({ missing }) => !missing);
  if (!first) throw new Error(t("These files are missing from the library."));
  return (await dialogs()).addToPlaylist(first, others);
}

export const action = (text: string, icon: string, run: RowAction<Item>["run"]) => ({
  text,
  icon,
  run,
});

function actionsOf(list: PagedList, playlist?: Item): RowAction<Item>[] {
  const queueAt = (place: "next" | "last") => (items: Item[]) => enqueue(items, place);
  const hasMusic = list.firstPage().some(({ kind }) => kind === "audio");
  return [
    hasMusic && action(t("Play"), mdiPlay, async (items) => playItems(await tracksAmong(items))),
    hasMusic && action(t("Play next"), mdiPlaylistPlay, queueAt("next")),
    hasMusic && action(t("Add to queue"), mdiTrayPlus, queueAt("last")),
    hasMusic && mayAskHome() && action(t("Add to playlist"), mdiPlaylistPlus, addToPlaylist),
    playlist &&
      action(t("Remove"), mdiPlaylistRemove, async (items, at) =>
        (await dialogs()).removeEntries(playlist, items, at),
      ),
    list.listing.view === "favourites" && action(t("Remove"), mdiHeartOffOutline, removeFavourites),
  ].filter((one) => !!one);
}

interface TrackEditorProps {
  list: PagedList;
  within?: Item;
  /** How many rows are shown, if not all. */
  shown?: number;
  children: ComponentChildren;
}

export function TrackEditor({ list, within, shown, children }: TrackEditorProps) {
  const playlist = ownPlaylist(within);
  return (
    <RowEditor
      total={shown ?? list.total ?? 0}
      itemAt={(index) => list.at(index)}
      pick={(indices) => list.pick(indices)}
      actions={actionsOf(list, playlist)}
      onMove={playlist && ((from, to) => moveEntry(playlist, from, to))}
    >
      {children}
    </RowEditor>
  );
}
