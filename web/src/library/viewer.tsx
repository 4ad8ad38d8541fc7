// The photo viewer: one picture of a list at a time, with swipes and arrow keys.

import { mdiChevronLeft, mdiChevronRight, mdiClose, mdiPlay } from "@mdi/js";
import { useEffect, useRef, useState } from "preact/hooks";
import { pictureUrl } from "../api/library";
import type { Item } from "../api/types";
import { facts, takenAt } from "../lib/format";
import { diagnose } from "../player/diagnosis";
import { hrefOf } from "../state/session";
import { Button, Icon } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";
import { Failure, Loading } from "../ui/states";
import { Cover } from "./cover";
import { FavouriteButton, MoreButton } from "./menu";
import type { Sequence } from "./paged_list";

/** A JPEG rendition is small and upright, and every browser shows it. It cannot move, though. */
function largeUrl(item: Item): string | undefined {
  if (item.missing) return undefined;
  const isSmall = (item.size ?? 0) < 1_000_000 && /^image\/(png|webp)$/.test(item.mime ?? "");
  return isSmall || item.mime === "image/gif" ? item.mediaUrl : pictureUrl(item, 2048);
}

export function Picture({ item }: { item: Item }) {
  const [url, setUrl] = useState(largeUrl(item));
  const [error, setError] = useState<unknown>();
  const [isLoaded, setLoaded] = useState(false);
  const explain = async () => {
    const found = await diagnose(item, url ?? "");
    if (found.verdict === "renewed" && largeUrl(found.item) !== url) setUrl(largeUrl(found.item));
    else setError("error" in found ? found.error : "This browser cannot show the picture.");
  };
  if (error) return <Failure error={error} retry={() => setError(undefined)} />;
  return (
    <>
      {!isLoaded && <Loading />}
      <img
        src={url}
        alt={item.title}
        draggable={false}
        onLoad={() => setLoaded(true)}
        onError={() => void explain()}
      />
    </>
  );
}

function Slide({ item }: { item: Item }) {
  if (item.missing) return <Failure error="This file is missing from the library." />;
  if (item.kind === "image") return <Picture item={item} />;
  return (
    <div class="slide-other">
      <Cover item={item} size={800} />
      {item.kind === "video" && (
        <a class="button primary" href={hrefOf(item, "watch")}>
          <Icon path={mdiPlay} />
          Play the film
        </a>
      )}
    </div>
  );
}

/** Handlers that call `onSwipe` with 1 for a swipe to the left, and -1 for one to the right. */
function useSwipe(onSwipe: (by: number) => void) {
  const start = useRef<PointerEvent>();
  return {
    onPointerDown(event: PointerEvent) {
      const isZoomed = (visualViewport?.scale ?? 1) > 1.05;
      start.current = event.isPrimary && !isZoomed ? event : undefined;
    },
    onPointerUp({ clientX, clientY }: PointerEvent) {
      const from = start.current;
      start.current = undefined;
      const [x, y] = from ? [from.clientX - clientX, from.clientY - clientY] : [0, 0];
      if (Math.abs(x) > Math.max(40, Math.abs(y))) onSwipe(Math.sign(x));
    },
  };
}

function Viewer({ list, first, close }: { list: Sequence; first: number; close: () => void }) {
  const [wanted, setWanted] = useState(first);
  const total = list.total ?? 0;
  // The list can shrink, as the favourites do when a photo is unmarked.
  const index = Math.min(wanted, total - 1);
  useEffect(() => void (total === 0 && close()), [total]);
  const [item, next] = [list.at(index), list.at(index + 1)];
  const step = (by: number) => setWanted(Math.max(0, Math.min(total - 1, index + by)));
  useEffect(() => list.want(Math.max(0, index - 2), Math.min(total - 1, index + 2)));
  useEffect(() => {
    if (next?.kind === "image") new Image().src = largeUrl(next) ?? "";
  }, [next?.id]);
  const onKeyDown = ({ key }: KeyboardEvent) =>
    step({ ArrowLeft: -1, ArrowRight: 1, Home: -total, End: total }[key] ?? 0);
  return (
    <Dialog title="Photo viewer" class="viewer" onKeyDown={onKeyDown}>
      <div class="viewer-bar">
        <Button icon={mdiClose} label="Close" onClick={close} />
        <span class="words" aria-live="polite">
          <span class="title">{item?.title}</span>
          <span class="about">
            {facts(
              `${(index + 1).toLocaleString()} of ${total.toLocaleString()}`,
              item && takenAt(item),
            )}
          </span>
        </span>
        {item && <FavouriteButton item={item} />}
        {item && <MoreButton item={item} />}
      </div>
      <div class="slide" {...useSwipe(step)}>
        {item && <Slide key={item.id} item={item} />}
        {!item &&
          (list.error ? <Failure error={list.error} retry={() => list.refresh()} /> : <Loading />)}
      </div>
      <Button
        icon={mdiChevronLeft}
        label="Previous photo"
        class="turn left"
        disabled={index === 0}
        onClick={() => step(-1)}
      />
      <Button
        icon={mdiChevronRight}
        label="Next photo"
        class="turn right"
        disabled={index === total - 1}
        onClick={() => step(1)}
      />
    </Dialog>
  );
}

export function openViewer(list: Sequence, index: number): void {
  void openDialog((close) => <Viewer list={list} first={index} close={close} />);
}
