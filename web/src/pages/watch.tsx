// The film player, which fills the window.

import {
  mdiCast,
  mdiCastVariant,
  mdiCogOutline,
  mdiFastForward10,
  mdiFormatListNumbered,
  mdiFullscreen,
  mdiPause,
  mdiPictureInPictureBottomRight,
  mdiPlay,
  mdiRewind10,
  mdiSkipNext,
  mdiSubtitlesOutline,
  mdiVolumeHigh,
  mdiVolumeOff,
} from "@mdi/js";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { hasVolume } from "../browser/volume";
import { isOffline, withQuery } from "../requests/client";
import { fetchItem } from "../requests/library";
import type { Item } from "../api/types";
import { subtitlesOf } from "../text/film_format";
import { about } from "../text/format";
import { useLoad } from "../ui/use_load";
import { dialogs } from "../items/menu";
import { disconnect } from "../player/choice";
import { playRemotely } from "../player/commands";
import { notice } from "../state/notices";
import { skipAt, type Skip } from "../play_rules/evening";
import type { Tracks } from "../play_rules/playing";
import type { Film } from "../player/film";
import { useBedtime, type Halt } from "../player/film_bedtime";
import { Chapters } from "../player_controls/film_chapters";
import { video } from "../player/film_element";
import { QualityMenu, TrackMenu } from "../player_controls/film_menus";
import { SkipButton, UpNext } from "../player_controls/film_offers";
import { SleepButton } from "../player_controls/output_controls";
import { remote } from "../player/output";
import { local } from "../player/player";
import { wishFor } from "../player/remote";
import { Trouble, useFilm } from "../player/film_stage";
import { back, isRevisited, replace, route } from "../state/router";
import { canPlayOn, hrefOf, signedIn } from "../state/session";
import { Button } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";
import { SeekBar } from "../ui/seek_bar";
import { BackButton, useTitle } from "../ui/states";
import { t } from "../words/words";
import "../styles/watch.css";

/** An iPhone shows only the video element itself on the whole screen. */
const iphone = video as { webkitEnterFullscreen?: () => void; webkitExitFullscreen?: () => void };
const offerSeconds = 20;
const awakeMs = 3000;
const jumpS = 10;
const doubleTapMs = 400;

function togglePause(): void {
  if (video.paused) video.play().catch(() => {});
  else video.pause();
}

function toggleFullscreen(): unknown {
  if (document.fullscreenElement) return document.exitFullscreen();
  if (document.fullscreenEnabled) return document.documentElement.requestFullscreen();
  return iphone.webkitEnterFullscreen?.();
}

const toggleMute = () => (video.muted = !video.muted);

/** The next episode takes the place of this one in the history, so Back leads to the series. */
function playNext(next: Item): void {
  replace(withQuery(hrefOf(next, "watch"), { from: (next.positionMs ?? 0) / 1000 }));
}

function onKeyDown(event: KeyboardEvent, film: Film): void {
  const target = event.target as HTMLElement;
  const run = {
    " ": target.matches("button") ? undefined : togglePause,
    ArrowLeft: target.matches("input") ? undefined : () => film.seek(film.position - 10),
    ArrowRight: target.matches("input") ? undefined : () => film.seek(film.position + 10),
    f: toggleFullscreen,
    m: toggleMute,
  }[event.key];
  if (!run || event.ctrlKey || event.metaKey || event.altKey || target.closest("dialog")) return;
  event.preventDefault();
  run();
}

/** Renders again when the element changes, and handles the keys. Controls show while awake. */
function usePlayback(film: Film) {
  const [, setChanges] = useState(0);
  const [isAwake, setAwake] = useState(true);
  const timer = useRef<number>(undefined);
  const wake = () => {
    setAwake(true);
    clearTimeout(timer.current);
    timer.current = window.setTimeout(() => setAwake(false), awakeMs);
  };
  useEffect(() => {
    const listeners = new AbortController();
    const { signal } = listeners;
    // eslint-disable-next-line hearth/texts
    const changes = "timeupdate play pause waiting canplay seeking ended emptied volumechange";
    for (const name of changes.split(" ")) {
      video.addEventListener(name, () => setChanges((count) => count + 1), { signal });
    }
    video.addEventListener("play", wake, { signal });
    video.addEventListener("ended", () => iphone.webkitExitFullscreen?.(), { signal });
    addEventListener("keydown", wake, { signal });
    addEventListener("keydown", (event) => onKeyDown(event, film), { signal });
    wake();
    return () => {
      listeners.abort();
      clearTimeout(timer.current);
      const staysHere = route.peek().parts[0] === "watch";
      if (document.fullscreenElement && !staysHere) void document.exitFullscreen();
    };
  }, []);
  return { isAwake, wake, sleep: () => setAwake(false) };
}

function Volume() {
  const level = video.muted ? 0 : video.volume;
  const change = (volume: number) => Object.assign(video, { volume, muted: false });
  return (
    <div class="theatre-volume">
      <Button
        icon={level > 0 ? mdiVolumeHigh : mdiVolumeOff}
        label={video.muted ? t("Unmute") : t("Mute")}
        onClick={toggleMute}
      />
      {hasVolume.value && (
        <input
          type="range"
          aria-label={t("Volume")}
          max={1}
          step={0.05}
          value={level}
          style={{ "--filled": `${level * 100}%` }}
          onInput={(event) => change(event.currentTarget.valueAsNumber)}
        />
      )}
    </div>
  );
}

function Controls({ film, next }: { film: Film; next?: Item }) {
  const jump = (by: number) => () => film.seek(film.position + by);
  const openTracks = () => void openDialog(() => <TrackMenu film={film} item={film.playing} />);
  const openQuality = () => void openDialog(() => <QualityMenu film={film} />);
  return (
    <div class="theatre-bar bottom">
      <SeekBar
        position={film.position}
        duration={film.duration}
        stepS={jumpS}
        onSeek={(to) => film.seek(to)}
      />
      <Button
        icon={video.paused ? mdiPlay : mdiPause}
        label={video.paused ? t("Play") : t("Pause")}
        class="toggle"
        onClick={togglePause}
      />
      <Button
        icon={mdiRewind10}
        label={t("Back {seconds} seconds", { seconds: jumpS })}
        onClick={jump(-10)}
      />
      <Button
        icon={mdiFastForward10}
        label={t("Forward {seconds} seconds", { seconds: jumpS })}
        onClick={jump(10)}
      />
      {next && <Button icon={mdiSkipNext} label={t("Next")} onClick={() => playNext(next)} />}
      <Volume />
      <span class="words" />
      <Button icon={mdiSubtitlesOutline} label={t("Sound and subtitles")} onClick={openTracks} />
      <Button icon={mdiCogOutline} label={t("Playback")} onClick={openQuality} />
      <Button icon={mdiFullscreen} label={t("Full screen")} onClick={toggleFullscreen} />
    </div>
  );
}

/** A TV may have gone further than this page: in what it holds now, or since the page paused. */
async function latestPlace(film: Film, item: Item, wasPaused: boolean): Promise<number> {
  const [onTv = 0, saved] = await Promise.all([
    remote.peek()?.placeIn(item),
    wasPaused ? fetchItem(item.home, item.id, true) : item,
  ]);
  const savedMs = saved.positionMs === item.positionMs ? 0 : (saved.positionMs ?? 0);
  return Math.max(film.position, onTv, savedMs / 1000);
}

/** Those that play, even if another device has chosen others since. Versions differ in theirs. */
function tracksOf(film: Film, item: Item): Tracks {
  const [{ plan }, choices] = [film.status.peek(), film.choices.peek()];
  if (!plan || item.versions) return choices;
  const subtitle = choices.subtitle ?? plan.subtitles?.track;
  const isForced = choices.subtitle === undefined && subtitlesOf(item)[subtitle ?? -1]?.forced;
  const forcedOnly = choices.forcedOnly || subtitle === undefined || isForced;
  return { sound: choices.sound ?? plan.sound?.track, subtitle, forcedOnly };
}

/** The film goes on at the same place on a TV, with the same tracks. */
async function moveToTv(film: Film, item: Item): Promise<void> {
  const wasPaused = !film.shouldPlay;
  video.pause();
  try {
    const place = await latestPlace(film, item, wasPaused);
    const seconds = Math.max(0, Math.min(place, film.duration - 1));
    await playRemotely(
      item,
      wishFor({ seconds, isPaused: wasPaused, tracks: tracksOf(film, item) }),
    );
  } catch (error) {
    if (!wasPaused) togglePause();
    disconnect();
    throw error;
  }
  if (route.peek().parts[0] === "watch") back();
}

function CastButton({ film }: { film: Film }) {
  const hasReceivers = "remote" in video && !!signedIn()?.login;
  const receivers = (close: () => void) =>
    hasReceivers && (
      <Button icon={mdiCastVariant} onClick={() => (close(), film.cast())}>
        {t("Chromecast or AirPlay")}
      </Button>
    );
  const open = async () => (await dialogs()).playOn(() => moveToTv(film, film.playing), receivers);
  if (isOffline.value || (!canPlayOn() && !hasReceivers)) return null;
  return <Button icon={mdiCast} label={t("Play on …")} onClick={open} />;
}

function ChaptersButton({ film }: { film: Film }) {
  const item = film.playing;
  if (!item.chapters) return null;
  const open = () =>
    void openDialog((close) => (
      <Dialog title={t("Chapters")}>
        <Chapters
          item={item}
          position={film.position}
          onChoose={(start) => (film.seek(start), close())}
        />
      </Dialog>
    ));
  return <Button icon={mdiFormatListNumbered} label={t("Chapters")} onClick={open} />;
}

function Offers({ film, next, halt }: { film: Film; next?: Item; halt: Halt }) {
  const skip = skipAt(film.playing, film.position);
  const isNearEnd = film.duration - film.position < Math.min(offerSeconds, film.duration / 10);
  // Whoever leaves in the credits has watched the episode, however long they are.
  const goOn = (following: Item) => {
    film.finish();
    playNext(following);
  };
  const onSkip = ({ toMs, isToEnd }: Skip) =>
    isToEnd && next ? goOn(next) : film.seek(toMs / 1000 - (isToEnd ? 0.5 : 0));
  return (
    <div class="offers">
      <SkipButton skip={skip} onSkip={onSkip} />
      {next && (isNearEnd || video.ended) && (
        <UpNext next={next} hasEnded={video.ended} halt={halt} onPlay={() => goOn(next)} />
      )}
    </div>
  );
}

/** A finger's second tap at a side jumps, and so does each further one. */
function useDoubleTap(film: Film) {
  const last = useRef({ side: 0, at: 0 });
  const [jumped, setJumped] = useState(0);
  useEffect(() => {
    const timer = setTimeout(() => setJumped(0), 2 * doubleTapMs);
    return () => clearTimeout(timer);
  }, [jumped]);
  const sideOf = ({ clientX }: MouseEvent) =>
    clientX < innerWidth / 3 ? -1 : clientX > (innerWidth * 2) / 3 ? 1 : 0;
  const jumpsAt = (tap: MouseEvent): boolean => {
    const side = sideOf(tap);
    const isSecond = side === last.current.side && tap.timeStamp - last.current.at < doubleTapMs;
    last.current = { side, at: tap.timeStamp };
    if (!side || !isSecond) return false;
    film.seek(film.position + side * jumpS);
    setJumped((sum) => (sum * side > 0 ? sum : 0) + side * jumpS);
    return true;
  };
  return { jumped, sideOf, jumpsAt };
}

/**
 * The query `from` names the second to start at. Beside it, a TV hands over its pause and tracks.
 * All are dropped, so that a reload finds the film paused at its place.
 */
function useStart(item: Item) {
  const [{ from, paused, sound, subtitle, forcedOnly }] = useState(route.peek().query);
  // An effect that waits for the paint could undo a step that the person has taken meanwhile.
  useLayoutEffect(() => void (from && replace(hrefOf(item, "watch"))), []);
  const index = (text = "") => (/^\d+$/.test(text) ? Number(text) : undefined);
  return {
    start: from ? Math.max(0, Number(from) || 0) : (item.positionMs ?? 0) / 1000,
    isPaused: from ? !!paused : isRevisited(),
    tracks: {
      sound: index(sound),
      subtitle: index(subtitle),
      forcedOnly: !!forcedOnly || undefined,
    },
  };
}

export function WatchScreen(props: { item: Item }) {
  // The item as it was at the start: a fresher one must not restart the film.
  const [item] = useState(props.item);
  const { stage, film } = useFilm(item, useStart(item));
  const { isAwake, wake, sleep } = usePlayback(film);
  const halt = useBedtime(film);
  const next = useLoad(async () => (item.nextId ? fetchItem(item.home, item.nextId) : undefined));
  const isTouch = useRef(false);
  useTitle(item.title);
  const { plan, delay, error } = film.status.value;
  const isLoading = !delay && !error && (!plan || (!video.paused && video.readyState < 3));
  const { jumped, sideOf, jumpsAt } = useDoubleTap(film);
  const onStageClick = (click: MouseEvent) => {
    if (!isTouch.current) togglePause();
    else if (jumpsAt(click) || !isAwake) wake();
    else sleep();
  };
  const onDblClick = (click: MouseEvent) =>
    (isTouch.current && sideOf(click)) || toggleFullscreen();
  const isAsleep = !isAwake && !video.paused && !isLoading;
  // The way back leaves with the controls. The history still has it.
  useEffect(() => void (isAsleep && notice.peek()?.undo && (notice.value = undefined)), [isAsleep]);
  return (
    <div
      class={isAsleep ? "watch asleep" : "watch"}
      onPointerDown={({ pointerType }) => (isTouch.current = pointerType === "touch")}
      onPointerMove={({ pointerType, buttons }) => (pointerType !== "touch" || buttons) && wake()}
      // A clicked button must not take the focus, or the space bar would press it again.
      onMouseDown={(event) => (event.target as Element).closest("button") && event.preventDefault()}
    >
      <div class="stage" ref={stage} onClick={onStageClick} onDblClick={onDblClick} />
      {jumped !== 0 && (
        <span class={jumped < 0 ? "jumped left" : "jumped"}>
          {jumped < 0 ? "−" : "+"}
          {t("{seconds} s", { seconds: Math.abs(jumped) })}
        </span>
      )}
      <div class="theatre-bar top">
        <BackButton />
        <span class="words">
          <h1 dir="auto">{item.title}</h1>
          <span class="about">{about(item)}</span>
        </span>
        <ChaptersButton film={film} />
        <SleepButton on={local} item={film.playing} />
        <CastButton film={film} />
        {document.pictureInPictureEnabled && (
          <Button
            icon={mdiPictureInPictureBottomRight}
            label={t("Picture in picture")}
            disabled={video.readyState === 0}
            onClick={() => video.requestPictureInPicture()}
          />
        )}
      </div>
      {isLoading && <span class="spinner" role="status" aria-label={t("Loading")} />}
      <Trouble film={film} />
      <Offers film={film} next={next.value} halt={halt} />
      <div onClick={wake}>
        <Controls film={film} next={next.value} />
      </div>
    </div>
  );
}
