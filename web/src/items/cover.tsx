import {
  mdiAccountMusic,
  mdiAlbum,
  mdiCheck,
  mdiFolder,
  mdiImage,
  mdiMovieOpen,
  mdiMusicNote,
  mdiPlaylistMusic,
  mdiTagOutline,
  mdiTelevisionClassic,
} from "@mdi/js";
import { useEffect, useRef, useState } from "preact/hooks";
import { urlOf } from "../requests/client";
import { pictureUrl } from "../requests/library";
import { isUnreached, offlineUrl } from "../requests/offline";
import { openedUrl, pictureKey, wholeCopy } from "../store/copies";
import type { Item } from "../api/types";
import { Icon } from "../ui/controls";
import { isWatched } from "../library/changes";
import { plural, t } from "../words/words";

const icons: Record<string, string> = {
  album: mdiAlbum,
  artist: mdiAccountMusic,
  audio: mdiMusicNote,
  genre: mdiTagOutline,
  image: mdiImage,
  playlist: mdiPlaylistMusic,
  playlistFile: mdiPlaylistMusic,
  season: mdiTelevisionClassic,
  series: mdiTelevisionClassic,
  video: mdiMovieOpen,
};

/** A picture may have failed for want of a connection, so it is tried again after these pauses. */
const retryAfterMs = [3000, 15_000];

export const isShow = ({ collection }: Item) => collection === "series" || collection === "season";

/** Whether the item is shown upright, and has a page to read before it plays. */
export const isFeature = (item: Item) =>
  item.role === "film" || item.role === "episode" || isShow(item);

/** How far a film has been watched, or how many episodes of a series are left. */
function Marks({ item }: { item: Item }) {
  const { positionMs, durationMs, unwatchedCount } = item;
  if (positionMs) return <progress value={positionMs} max={durationMs} aria-hidden="true" />;
  if (!isFeature(item) || !(isWatched(item) || unwatchedCount)) return null;
  return (
    <span
      class="mark"
      role="img"
      aria-label={
        unwatchedCount ? plural(unwatchedCount, "{n} unwatched", "{n} unwatched") : t("Watched")
      }
    >
      {unwatchedCount || <Icon path={mdiCheck} />}
    </span>
  );
}

interface CoverProps {
  item: Item;
  size: 128 | 320 | 800;
  isPoster?: boolean;
  hasMarks?: boolean;
}

/** Opening a stored picture takes work, so it waits until it is in view, as a lazy image does. */
function useIsDeferred(item: Item) {
  const box = useRef<HTMLSpanElement>(null);
  const [wasSeen, setSeen] = useState(false);
  const copy = isUnreached() && !wasSeen && wholeCopy(pictureKey(item));
  const isDeferred = !!copy && !openedUrl(copy);
  useEffect(() => {
    if (!isDeferred || !box.current) return;
    const observer = new IntersectionObserver(
      (all) => all.some((one) => one.isIntersecting) && setSeen(true),
    );
    observer.observe(box.current);
    return () => observer.disconnect();
  }, [isDeferred]);
  return [isDeferred, box] as const;
}

/** The item's picture, or else a sign of its kind. */
export function Cover({ item, size, isPoster, hasMarks }: CoverProps) {
  const [isDeferred, box] = useIsDeferred(item);
  // A size bounds the longer side, and a poster is half as tall again as a cover.
  const poster = isDeferred
    ? ""
    : isPoster && (offlineUrl(`${item.id} poster`) ?? urlOf(item, "poster", { size: size * 1.5 }));
  const url = typeof poster === "string" ? poster : pictureUrl(item, isPoster ? 800 : size);
  const [failed, setFailed] = useState<string>();
  const tries = useRef(0);
  useEffect(() => {
    const pause = failed && retryAfterMs[tries.current++];
    const timer = pause ? setTimeout(() => setFailed(undefined), pause) : undefined;
    return () => clearTimeout(timer);
  }, [failed]);
  const kind = item.collection ?? item.kind;
  return (
    <span ref={box} class={`cover of-${isPoster ? "poster" : kind}`}>
      {url && url !== failed ? (
        <img src={url} alt="" loading="lazy" decoding="async" onError={() => setFailed(url)} />
      ) : (
        <Icon path={icons[kind] ?? mdiFolder} />
      )}
      {hasMarks && <Marks item={item} />}
    </span>
  );
}
