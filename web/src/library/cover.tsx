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
import { useEffect, useRef, useState } from "preact/hooks";
import { pictureUrl } from "../api/library";
import type { Item } from "../api/types";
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

/** A picture may have failed for want of a connection, so it is tried again after these pauses. */
const retryAfterMs = [3000, 15_000];

/** The item's picture, or else a sign of its kind. */
export function Cover({ item, size }: { item: Item; size: 128 | 320 | 800 }) {
  const url = pictureUrl(item, size);
  const [failed, setFailed] = useState<string>();
  const tries = useRef(0);
  useEffect(() => {
    const pause = failed && retryAfterMs[tries.current++];
    const timer = pause ? setTimeout(() => setFailed(undefined), pause) : undefined;
    return () => clearTimeout(timer);
  }, [failed]);
  const kind = item.collection ?? item.kind;
  return (
    <span class={`cover of-${kind}`}>
      {url && url !== failed ? (
        <img src={url} alt="" loading="lazy" decoding="async" onError={() => setFailed(url)} />
      ) : (
        <Icon path={icons[kind] ?? mdiFolder} />
      )}
    </span>
  );
}
