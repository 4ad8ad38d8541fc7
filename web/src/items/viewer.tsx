// The photo viewer: one picture of a list at a time, with swipes, arrow keys, zoom and a slide
// show.

import {
  mdiChevronLeft,
  mdiChevronRight,
  mdiClose,
  mdiMagnifyMinusOutline,
  mdiMagnifyPlusOutline,
  mdiMotionPlayOutline,
  mdiPause,
  mdiPlay,
} from "@mdi/js";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { urlOf } from "../requests/client";
import { pictureUrl } from "../requests/library";
import type { Item } from "../api/types";
import { facts, takenAt } from "../text/format";
import { playListed, playOne, sendSlides } from "../player/commands";
import { diagnose } from "../requests/diagnosis";
import { unlockVideo } from "../player/film_element";
import { isRemote, remote } from "../player/output";
import { complain } from "../state/notices";
import { Button, rightward } from "../ui/controls";
import { Dialog, useIsTopmost } from "../ui/dialog";
import { Failure, lazy, Loading } from "../ui/states";
import { Cover } from "./cover";
import { FavouriteButton, MoreButton } from "./menu";
import { type Sequence } from "../library/paged_list";
import { useSlideShow } from "./slide_show";
import { useZoom, type Zoom } from "./zoom";
import { t } from "../words/words";
import "../styles/viewer.css";

const Clip = lazy(async () => (await import("../player/film_stage")).Clip);
const Motion = lazy(async () => (await import("../player/film_stage")).Motion);

/** A JPEG rendition is small and upright, and every browser shows it. It cannot move, though. */
function largeUrl(item: Item): string | undefined {
  if (item.missing) return undefined;
  const isSmall = (item.size ?? 0) < 1_000_000 && /^image\/(png|webp)$/.test(item.mime ?? "");
  return isSmall || item.mime === "image/gif" ? urlOf(item, "media") : pictureUrl(item, 2048);
}

/** `onSettled` is called when the picture has come, or cannot come. */
export function Picture({ item, onSettled }: { item: Item; onSettled?: () => void }) {
  const [url, setUrl] = useState(largeUrl(item));
  const [error, setError] = useState<unknown>();
  const [isLoaded, setLoaded] = useState(false);
  const explain = async () => {
    const found = await diagnose(item, url ?? "");
    if (found.verdict === "renewed" && largeUrl(found.item) !== url) setUrl(largeUrl(found.item));
    else setError("error" in found ? found.error : t("This browser cannot show the picture."));
  };
  useEffect(() => void ((isLoaded || error) && onSettled?.()), [isLoaded, error]);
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

/** Covers the rendition once it has come. A format that the browser lacks is converted. */
function FullPicture({ item }: { item: Item }) {
  const converted = urlOf(item, "thumbnail", { size: 4096 });
  const isForBrowsers = /^image\/(jpeg|png|webp|avif)$/.test(item.mime ?? "");
  const isSafarisOwn = /^image\/hei[cf]$/.test(item.mime ?? "") && "GestureEvent" in window;
  const [failed, setFailed] = useState<(string | undefined)[]>([]);
  const [isLoaded, setLoaded] = useState(false);
  const urls = isForBrowsers || isSafarisOwn ? [urlOf(item, "media"), converted] : [converted];
  const url = urls.find((one) => !failed.includes(one));
  if (!url || largeUrl(item) === urlOf(item, "media")) return null;
  const fail = () => setFailed([...failed, url]);
  return (
    <img
      class="full"
      src={url}
      alt=""
      hidden={!isLoaded}
      draggable={false}
      onLoad={() => setLoaded(true)}
      onError={fail}
    />
  );
}

interface SlideProps {
  item: Item;
  zoom: Zoom;
  show: ReturnType<typeof useSlideShow>;
}

/** A Live Photo moves once without sound, and with sound when its button is pressed. */
function Photo({ item, zoom: { scale, x, y }, show }: SlideProps) {
  const [motion, setMotion] = useState<"silent" | "loud" | undefined>(
    matchMedia("(prefers-reduced-motion: reduce)").matches ? undefined : "silent",
  );
  const playAloud = () => {
    unlockVideo();
    setMotion("loud");
  };
  return (
    <>
      <div class="canvas" style={{ transform: `translate(${x}px, ${y}px) scale(${scale})` }}>
        <Picture item={item} onSettled={show.onSettled} />
        {scale > 1 && <FullPicture item={item} />}
        {item.motionId && motion && (
          <Motion
            key={motion}
            photo={item}
            isSilent={motion === "silent"}
            onEnd={() => setMotion(undefined)}
          />
        )}
      </div>
      {item.motionId && (
        <Button icon={mdiMotionPlayOutline} class="live" onClick={playAloud}>
          {t("Live")}
        </Button>
      )}
    </>
  );
}

/** While a TV is chosen, a clip that the person swipes to must not sound from this device. */
function ClipForOutput({ item, name }: { item: Item; name: string }) {
  return (
    <>
      <Cover item={item} size={800} />
      <Button icon={mdiPlay} class="live" onClick={() => playOne(item)}>
        {t("Play on {name}", { name })}
      </Button>
    </>
  );
}

function Slide({ item, zoom, show }: SlideProps) {
  if (item.missing) return <Failure error={t("This file is missing from the library.")} />;
  if (item.kind === "image") return <Photo item={item} zoom={zoom} show={show} />;
  if (item.kind !== "video") return <Cover item={item} size={800} />;
  if (remote.value) return <ClipForOutput item={item} name={remote.value.target.name} />;
  return <Clip item={item} onEnded={show.onEnded} onFailed={show.onSettled} />;
}

interface ViewerProps {
  list: Sequence;
  first: number;
  isShow: boolean;
  /** The person's own album, if `list` shows one. */
  album?: Item;
  onTurn: (index: number) => void;
  close: () => void;
}

interface CaptionProps {
  item?: Item;
  index: number;
  total: number;
  /** A screen reader must not talk all through a slide show. */
  isQuiet: boolean;
}

function Caption({ item, index, total, isQuiet }: CaptionProps) {
  const place = t("{number} of {total}", { number: index + 1, total });
  return (
    <span class="words" aria-live={isQuiet ? "off" : "polite"}>
      <span class="title" dir="auto">
        {item?.title}
      </span>
      <span class="about" dir="auto">
        {facts(place, item && takenAt(item))}
      </span>
      {item?.tags?.caption && (
        <span class="caption" dir="auto">
          {item.tags.caption}
        </span>
      )}
    </span>
  );
}

function Turns({
  index,
  total,
  step,
}: {
  index: number;
  total: number;
  step: (by: number) => void;
}) {
  return (
    <>
      <Button
        icon={mdiChevronLeft}
        label={t("Previous photo")}
        class="turn left"
        disabled={index === 0}
        onClick={() => step(-1)}
      />
      <Button
        icon={mdiChevronRight}
        label={t("Next photo")}
        class="turn right"
        disabled={index === total - 1}
        onClick={() => step(1)}
      />
    </>
  );
}

/** The viewer's `index` in its list, and its `place` in the order shown. It fetches what comes next. */
function usePlace({ list, first, isShow, onTurn, close }: ViewerProps) {
  const [hasBeenShow, setHasBeenShow] = useState(isShow);
  const onward = hasBeenShow && list.isNewestFirst ? -1 : 1;
  const [wanted, setWanted] = useState(first);
  const total = list.total ?? 0;
  // The list can shrink, as the favourites do when a photo is unmarked.
  const index = Math.min(wanted, total - 1);
  useEffect(() => void (total === 0 && close()), [total]);
  const [item, next] = [list.at(index), list.at(index + onward)];
  const step = (by: number) => setWanted(Math.max(0, Math.min(total - 1, index + by * onward)));
  useEffect(() => list.want(Math.max(0, index - 2), Math.min(total - 1, index + 2)));
  useEffect(() => {
    if (next?.kind === "image") new Image().src = largeUrl(next) ?? "";
  }, [next?.id]);
  useLayoutEffect(() => onTurn(index), [index]);
  const beginShow = () => {
    setHasBeenShow(true);
    // From its last photo, a show starts over.
    const [start, end] = list.isNewestFirst ? [total - 1, 0] : [0, total - 1];
    if (index === end) setWanted(start);
  };
  return { index, place: onward > 0 ? index : total - 1 - index, total, item, step, beginShow };
}

function PhotoButtons({ list, album, item, index }: ViewerProps & { item: Item; index: number }) {
  const place = album && { playlist: album, index, isLast: index + 1 === list.total };
  return (
    <>
      <FavouriteButton item={item} isAlone />
      <MoreButton item={item} place={place} play={() => playListed(list, index, item)} />
    </>
  );
}

export function Viewer(props: ViewerProps) {
  const { list, close } = props;
  const { index, place, total, item, step, beginShow } = usePlace(props);
  const size = item?.kind === "image" ? { x: item.width ?? 1, y: item.height ?? 1 } : undefined;
  const { zoom, handlers, change, toggle } = useZoom(index, size, (by) => step(by * rightward));
  const isTopmost = useIsTopmost();
  const show = useSlideShow({
    index,
    item,
    isLast: place === total - 1,
    isHeld: zoom.scale > 1 || !isTopmost,
    startsAtOnce: props.isShow,
    next: () => step(1),
  });
  const turnShow = async () => {
    if (!show.isOn && !isRemote.value) beginShow();
    if (show.isOn || !isRemote.value) return show.toggle();
    await sendSlides(list, index);
    close();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const { key, ctrlKey, metaKey } = event;
    if (ctrlKey || metaKey) return;
    if (key === " " && (show.isOn || (event.target as Element).matches(".turn.middle"))) {
      event.preventDefault();
      turnShow().catch(complain);
      // The next press then goes on with the show.
      document.querySelector<HTMLElement>(".turn.middle")?.focus();
    }
    step({ ArrowLeft: -rightward, ArrowRight: rightward, Home: -total, End: total }[key] ?? 0);
    const factor = { "+": 1.5, "=": 1.5, "-": 1 / 1.5 }[key];
    if (factor) change(factor);
  };
  return (
    <Dialog
      title={t("Photo viewer")}
      class={show.isBare ? "viewer bare" : "viewer"}
      onKeyDown={onKeyDown}
    >
      <div class="viewer-bar">
        <Button icon={mdiClose} label={t("Close")} onClick={close} />
        <Caption item={item} index={place} total={total} isQuiet={show.isOn} />
        {size && (
          <Button
            icon={zoom.scale > 1 ? mdiMagnifyMinusOutline : mdiMagnifyPlusOutline}
            label={zoom.scale > 1 ? t("Zoom out") : t("Zoom in")}
            onClick={toggle}
          />
        )}
        {item && <PhotoButtons {...props} item={item} index={index} />}
      </div>
      <div class="slide" {...handlers}>
        {item && <Slide key={`${index} ${item.id}`} item={item} zoom={zoom} show={show} />}
        {!item &&
          (list.error ? <Failure error={list.error} retry={() => list.refresh()} /> : <Loading />)}
      </div>
      <Turns index={place} total={total} step={step} />
      {total > 1 && (
        <Button
          icon={show.isOn ? mdiPause : mdiPlay}
          label={show.isOn ? t("Pause the slide show") : t("Start the slide show")}
          class="turn middle"
          onClick={turnShow}
        />
      )}
    </Dialog>
  );
}
