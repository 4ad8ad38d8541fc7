// Puts the video element on the screen, and plays a film in it.

import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { fetchItem } from "../requests/library";
import type { Item } from "../api/types";
import type { Tracks } from "../play_rules/playing";
import { useLoad } from "../ui/use_load";
import { Failure, Loading } from "../ui/states";
import { Film } from "./film";
import { video } from "./film_element";
import { film as filmOnScreen } from "./media_session";
import * as player from "./player";
import { keepDelayFor } from "./subtitle_style";
import "./way_back";
import { homeWords, t } from "../words/words";

interface StageOptions {
  /** In seconds. */
  start?: number;
  isPaused?: boolean;
  tracks?: Tracks;
  hasControls?: boolean;
  /** A silent film lets the music play on. */
  isSilent?: boolean;
}

/** How the last film was played. Another episode of its series goes on like that. */
let last: { seriesId?: string; muted: boolean; rate: number } | undefined;

/** The film plays for as long as the element that gets `stage` is on the screen. */
export function useFilm(item: Item, options: StageOptions) {
  const { start = 0, isPaused, tracks, hasControls, isSilent } = options;
  const stage = useRef<HTMLDivElement>(null);
  const [film] = useState(() => new Film(item, start));
  useLayoutEffect(() => {
    const before = item.seriesId && item.seriesId === last?.seriesId ? last : undefined;
    Object.assign(video, { controls: !!hasControls, muted: before?.muted ?? !!isSilent });
    video.playbackRate = video.defaultPlaybackRate = before?.rate ?? 1;
    video.setAttribute("aria-label", item.title);
    stage.current?.append(video);
    video.onplay = isSilent ? null : player.pause;
    if (!isSilent) filmOnScreen.value = item;
    if (!isSilent && !isPaused) player.pause();
    const unsubscribe = player.isPlaying.subscribe((isOn) => isOn && !isSilent && video.pause());
    if (!isSilent) keepDelayFor(item);
    film.shouldPlay = !isPaused;
    film.play(tracks);
    return () => {
      last = { seriesId: item.seriesId, muted: video.muted, rate: video.playbackRate };
      unsubscribe();
      film.close();
      video.remove();
      filmOnScreen.value = undefined;
    };
  }, []);
  return { stage, film };
}

export function Trouble({ film }: { film: Film }) {
  const { plan, delay, error } = film.status.value;
  if (error) return <Failure error={error} retry={() => film.play()} />;
  if (delay) return <Loading text={`${delay.message} ${t("Trying again …")}`} />;
  const warning =
    plan?.conversionSpeedPercent === undefined
      ? plan?.warning && homeWords(plan.warning)
      : t(
          "The home's computer converts this film more slowly than it plays. Try a lower quality or another version, keep the film on this device first, or use a TV app that plays the file as it is.",
        );
  return warning ? (
    <p class="film-warning" role="status">
      {warning}
    </p>
  ) : null;
}

interface ClipProps {
  item: Item;
  onEnded: () => void;
  onFailed: () => void;
}

/** A video in the photo viewer. */
export function Clip({ item, onEnded, onFailed }: ClipProps) {
  const { stage, film } = useFilm(item, { hasControls: true });
  const { error } = film.status.value;
  useEffect(() => void (error && onFailed()), [error]);
  return (
    <>
      <div class="stage" ref={stage} onEndedCapture={onEnded} />
      <Trouble film={film} />
    </>
  );
}

interface MotionProps {
  photo: Item;
  isSilent: boolean;
  onEnd: () => void;
}

function MotionStage({ item, isSilent, onEnd }: Omit<MotionProps, "photo"> & { item: Item }) {
  const { stage, film } = useFilm(item, { isSilent });
  const [isMoving, setMoving] = useState(false);
  const { error } = film.status.value;
  useEffect(() => void (error && onEnd()), [error]);
  return (
    <div
      class={isMoving ? "stage motion moving" : "stage motion"}
      ref={stage}
      onPlayingCapture={() => setMoving(true)}
      onEndedCapture={onEnd}
    />
  );
}

/** Plays the video of a Live Photo once, above its still. */
export function Motion({ photo, ...rest }: MotionProps) {
  const { value, error } = useLoad(() => fetchItem(photo.home, photo.motionId ?? ""));
  useEffect(() => void (error && rest.onEnd()), [error]);
  return value ? <MotionStage item={value} {...rest} /> : null;
}
