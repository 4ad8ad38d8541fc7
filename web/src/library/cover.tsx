import {
  mdiAccountMusic,
  mdiAlbum,
  mdiFolder,
  mdiImage,
  mdiMovieOpen,
  mdiMusicNote,
  mdiPlaylistMusic,
  mdiTagOutline,
} from "@mdi/js";
import { useState } from "preact/hooks";
import { pictureUrl } from "../api/library";
import type { Item } from "../api/types";
import { revision } from "../state/session";
import { Icon } from "../ui/controls";

const icons: Record<string, string> = {
  album: mdiAlbum,
  artist: mdiAccountMusic,
  audio: mdiMusicNote,
  genre: mdiTagOutline,
  image: mdiImage,
  playlist: mdiPlaylistMusic,
  playlistFile: mdiPlaylistMusic,
  video: mdiMovieOpen,
};

/** The item's picture, or else a sign of its kind. A picture that failed is tried again later. */
export function Cover({ item, size }: { item: Item; size: 128 | 320 | 800 }) {
  const [failed, setFailed] = useState("");
  const url = pictureUrl(item, size);
  const kind = item.collection ?? item.kind;
  const attempt = () => `${url} ${revision.value}`;
  return (
    <span class={`cover of-${kind}`}>
      {url && (!failed || failed !== attempt()) ? (
        <img
          key={url}
          src={url}
          alt=""
          loading="lazy"
          decoding="async"
          onError={() => setFailed(attempt())}
        />
      ) : (
        <Icon path={icons[kind] ?? mdiFolder} />
      )}
    </span>
  );
}
