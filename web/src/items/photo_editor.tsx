// What can be done with several photos and clips at once.

import {
  mdiDownload,
  mdiImageMove,
  mdiLinkVariant,
  mdiPlayBoxMultiple,
  mdiPlaylistPlus,
  mdiPlaylistRemove,
} from "@mdi/js";
import type { Item } from "../api/types";
import { mayAskHome } from "../library/contents";
import { sequenceOf, type Sequence } from "../library/paged_list";
import { ownPlaylist } from "../library/playlist_edits";
import { playSlides } from "../player/commands";
import { homeId } from "../state/session";
import { RowEditor, type RowEditorProps } from "../ui/row_editor";
import { mayShare } from "../library/links";
import { dialogs } from "./menu";
import { action, addToPlaylist } from "./track_editor";
import { t } from "../words/words";

interface PhotoEditorProps extends Pick<RowEditorProps, "widen" | "children"> {
  list: Sequence;
  within?: Item;
}

export function PhotoEditor({ list, within, ...rest }: PhotoEditorProps) {
  const album = ownPlaylist(within);
  const actions = [
    mayShare(homeId.value) &&
      action(t("Share a link"), mdiLinkVariant, async (items) =>
        (await dialogs()).sharePhotos(items),
      ),
    mayAskHome() && action(t("Add to album"), mdiPlaylistPlus, addToPlaylist),
    action(t("Slide show"), mdiPlayBoxMultiple, (items) =>
      playSlides(sequenceOf(list.isNewestFirst ? [...items].reverse() : items), 0),
    ),
    action(t("Download"), mdiDownload, async (items) => (await dialogs()).downloadPhotos(items)),
    album &&
      action(t("Move"), mdiImageMove, async (items) => (await dialogs()).movePhotos(album, items)),
    album &&
      action(t("Remove"), mdiPlaylistRemove, async (items, at) =>
        (await dialogs()).removeEntries(album, items, at),
      ),
  ].filter((one) => !!one);
  return (
    <RowEditor
      total={list.total ?? 0}
      itemAt={(index) => list.at(index)}
      pick={(indices) => list.pick(indices)}
      actions={actions}
      {...rest}
    />
  );
}
