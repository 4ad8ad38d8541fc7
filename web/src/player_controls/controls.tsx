// The player as people see it: a bar on every screen, which opens the full player with the queue.

import {
  mdiChevronDown,
  mdiFastForward30,
  mdiPause,
  mdiPlay,
  mdiPlaylistPlay,
  mdiRepeat,
  mdiRepeatOnce,
  mdiRewind30,
  mdiShuffleVariant,
  mdiSkipNext,
  mdiSkipPrevious,
  mdiTextLong,
} from "@mdi/js";
import { useEffect } from "preact/hooks";
import type { Item } from "../api/types";
import { urlOf } from "../requests/client";
import { about, facts } from "../text/format";
import { Cover } from "../items/cover";
import { Words } from "../items/items";
import { FavouriteButton, MoreButton } from "../items/menu";
import { Stars } from "../items/rating";
import { attempt } from "../state/notices";
import { showsLyrics } from "../state/preferences";
import { Button } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";
import { SeekBar } from "../ui/seek_bar";
import { lazy } from "../ui/states";
import { ChapterList, Speed } from "./book_controls";
import { LyricsPanel } from "./lyrics";
import { film } from "../player/media_session";
import * as player from "../player/output";
import { OutputMark, PlayOnButton, SleepButton, TracksButton, Volume } from "./output_controls";
import { shuffle, unshuffle, type Queue } from "../play_rules/queue";
import { QueueList } from "./queue_list";
import { t } from "../words/words";

const RemoteOffers = lazy(async () => (await import("./film_offers")).RemoteOffers);

function statusOf(item: Item): string {
  if (player.state.value === "reconnecting") return t("Connection lost. Trying again …");
  const chapter = item.kind === "audio" && player.chapter.value;
  return chapter ? facts(chapter.title, item.artist) : about(item);
}

/** A book is too long for one bar, which therefore shows its chapter. */
function Position() {
  if (player.current.value?.kind === "image") return null;
  const chapter = player.current.value?.audiobook ? player.chapter.value : undefined;
  const { start = 0, end = player.duration.value } = chapter ?? {};
  return (
    <SeekBar
      position={player.position.value - start}
      duration={end - start}
      onSeek={(seconds) => player.seek(start + seconds)}
    />
  );
}

function Progress() {
  const share = player.position.value / (player.duration.value || Infinity);
  return <div class="bar-progress" style={{ transform: `scaleX(${Math.min(share, 1)})` }} />;
}

function Toggle() {
  const { state, isPlaying } = player;
  return (
    <Button
      icon={isPlaying.value ? mdiPause : mdiPlay}
      label={isPlaying.value ? t("Pause") : t("Resume")}
      class={`toggle is-${state.value}`}
      disabled={state.value === "gone"}
      onClick={player.toggle}
    />
  );
}

/** For an audiobook or a film. */
function LongTransport() {
  const { skip, jumpS, hasNext } = player;
  return (
    <div class="transport">
      <Button
        icon={mdiSkipPrevious}
        label={t("Previous")}
        class="extra"
        onClick={player.previous}
      />
      <Button
        icon={mdiRewind30}
        label={t("Back {seconds} seconds", { seconds: jumpS })}
        onClick={() => skip(-jumpS)}
      />
      <Toggle />
      <Button
        icon={mdiFastForward30}
        label={t("Forward {seconds} seconds", { seconds: jumpS })}
        class="extra"
        onClick={() => skip(jumpS)}
      />
      <Button
        icon={mdiSkipNext}
        label={t("Next")}
        class="extra"
        disabled={!hasNext.value}
        onClick={player.next}
      />
    </div>
  );
}

const shuffleSongs = (queue: Queue<Item>) => shuffle(queue, Math.random, (item) => item.audiobook);

function Transport() {
  const { audiobook, kind, resumeFromMs } = player.current.value ?? {};
  if (audiobook || (kind === "video" && resumeFromMs !== undefined)) return <LongTransport />;
  const isShuffled = player.queue.value.unshuffled !== undefined;
  const { repeat } = player;
  const cycle = () =>
    player.output.value.setRepeat(({ off: "all", all: "one", one: "off" } as const)[repeat.value]);
  return (
    <div class="transport">
      <Button
        icon={mdiShuffleVariant}
        label={t("Shuffle the queue")}
        class="extra"
        pressed={isShuffled}
        onClick={attempt(() => player.edit(isShuffled ? unshuffle : shuffleSongs))}
      />
      <Button
        icon={mdiSkipPrevious}
        label={t("Previous")}
        class="extra"
        onClick={player.previous}
      />
      <Toggle />
      <Button
        icon={mdiSkipNext}
        label={t("Next")}
        disabled={!player.hasNext.value}
        onClick={player.next}
      />
      <Button
        icon={repeat.value === "one" ? mdiRepeatOnce : mdiRepeat}
        label={repeat.value === "one" ? t("Repeat this track") : t("Repeat")}
        class="extra"
        pressed={repeat.value !== "off"}
        onClick={cycle}
      />
    </div>
  );
}

function FullPlayer({ close }: { close: () => void }) {
  const item = player.current.value;
  useEffect(() => void (item ?? close()), [item]);
  useEffect(() => player.remote.value?.readVolume(), []);
  const isReading = showsLyrics.value === "yes";
  const turnLyrics = () => (showsLyrics.value = isReading ? "no" : "yes");
  return (
    <Dialog title={t("Now playing")} class="full-player">
      {item && (
        <div class="full-layout">
          <div class="now">
            <div class="now-bar">
              <Button icon={mdiChevronDown} label={t("Close the player")} onClick={close} />
              <span class="about">
                {player.output.value.isConverted.value && t("Converted by the home")}
              </span>
              <TracksButton />
              {urlOf(item, "lyrics") && (
                <Button
                  icon={mdiTextLong}
                  label={t("Lyrics")}
                  pressed={isReading}
                  onClick={turnLyrics}
                />
              )}
              <SleepButton on={player.output.value} item={item} />
              <PlayOnButton />
              <MoreButton item={item} play={false} />
            </div>
            {urlOf(item, "lyrics") && isReading ? (
              <LyricsPanel key={item.id} item={item} />
            ) : (
              <Cover item={item} size={800} />
            )}
            <div class="now-title">
              <Words title={item.title} about={statusOf(item)} />
              <FavouriteButton item={item} />
            </div>
            {item.audiobook ? <Speed /> : <Stars item={item} />}
            {item.kind === "video" && <RemoteOffers key={item.id} item={item} />}
            <Position />
            <Transport />
            {player.isRemote.value && <Volume />}
            <OutputMark />
          </div>
          <div class="queues">
            {!!item.chapters?.length && <ChapterList key={item.id} />}
            <QueueList />
          </div>
        </div>
      )}
    </Dialog>
  );
}

export function PlayerBar() {
  const item = player.current.value;
  if (film.value && !player.isPlaying.value) return null;
  if (!item) return <OutputMark />;
  const open = () => void openDialog((close) => <FullPlayer close={close} />);
  return (
    <section class="player-bar" aria-label={t("Player")}>
      <Progress />
      <OutputMark />
      <button type="button" class="row-main" onClick={open}>
        <span class="unseen">{t("Open the player:")} </span>
        <Cover item={item} size={128} />
        <Words title={item.title} about={statusOf(item)} />
      </button>
      <div class="bar-middle">
        <Transport />
        <Position />
      </div>
      <div class="bar-end">
        <FavouriteButton item={item} />
        <TracksButton />
        <PlayOnButton />
        <Button icon={mdiPlaylistPlay} label={t("Show the queue")} onClick={open} />
        <Volume />
      </div>
    </section>
  );
}
