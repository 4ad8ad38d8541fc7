// The player as people see it: a bar on every screen, which opens the full player with the queue.

import {
  mdiArrowDown,
  mdiArrowUp,
  mdiCast,
  mdiChevronDown,
  mdiDotsVertical,
  mdiFastForward30,
  mdiInfinity,
  mdiPause,
  mdiPlay,
  mdiPlaylistPlay,
  mdiPlaylistPlus,
  mdiPlaylistRemove,
  mdiRepeat,
  mdiRepeatOnce,
  mdiRewind30,
  mdiShuffleVariant,
  mdiSkipNext,
  mdiSkipPrevious,
  mdiTextLong,
  mdiVolumeHigh,
} from "@mdi/js";
import { useEffect, useState } from "preact/hooks";
import { linkSecret } from "../api/library";
import type { Item } from "../api/types";
import { about, count, facts } from "../lib/format";
import { Cover } from "../library/cover";
import { Words } from "../library/items";
import { dialogs, FavouriteButton, MoreButton } from "../library/menu";
import { Stars } from "../library/rating";
import { showsLyrics, volume } from "../state/preferences";
import { canPlayOn } from "../state/session";
import { Button, Icon } from "../ui/controls";
import { Dialog, openDialog, openMenu } from "../ui/dialog";
import { SeekBar } from "../ui/seek_bar";
import { rows, Virtual } from "../ui/virtual";
import { ChapterList, Speed } from "./book_controls";
import { LyricsPanel } from "./lyrics";
import { film } from "./media_session";
import * as player from "./player";
import { move, queueOf, remove, shuffle, unshuffle, type Queue } from "./queue";

function statusOf(item: Item): string {
  if (player.state.value === "reconnecting") return "Connection lost. Trying again …";
  return player.chapter.value ? facts(player.chapter.value.title, item.artist) : about(item);
}

/** A book is too long for one bar, which therefore shows its chapter. */
function Position() {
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
      label={isPlaying.value ? "Pause" : "Resume"}
      class={`toggle is-${state.value}`}
      onClick={player.toggle}
    />
  );
}

function BookTransport() {
  const { skip, jumpS, hasNext } = player;
  return (
    <div class="transport">
      <Button icon={mdiSkipPrevious} label="Previous" class="extra" onClick={player.previous} />
      <Button icon={mdiRewind30} label={`Back ${jumpS} seconds`} onClick={() => skip(-jumpS)} />
      <Toggle />
      <Button
        icon={mdiFastForward30}
        label={`Forward ${jumpS} seconds`}
        class="extra"
        onClick={() => skip(jumpS)}
      />
      <Button
        icon={mdiSkipNext}
        label="Next"
        class="extra"
        disabled={!hasNext.value}
        onClick={player.next}
      />
    </div>
  );
}

const shuffleSongs = (queue: Queue<Item>) => shuffle(queue, Math.random, (item) => item.audiobook);

function Transport() {
  if (player.current.value?.audiobook) return <BookTransport />;
  const isShuffled = player.queue.value.unshuffled !== undefined;
  const { repeat } = player;
  const cycle = () =>
    (repeat.value = ({ off: "all", all: "one", one: "off" } as const)[repeat.value]);
  return (
    <div class="transport">
      <Button
        icon={mdiShuffleVariant}
        label="Shuffle the queue"
        class="extra"
        pressed={isShuffled}
        onClick={() => player.edit(isShuffled ? unshuffle : shuffleSongs)}
      />
      <Button icon={mdiSkipPrevious} label="Previous" class="extra" onClick={player.previous} />
      <Toggle />
      <Button
        icon={mdiSkipNext}
        label="Next"
        disabled={!player.hasNext.value}
        onClick={player.next}
      />
      <Button
        icon={repeat.value === "one" ? mdiRepeatOnce : mdiRepeat}
        label={repeat.value === "one" ? "Repeat this track" : "Repeat"}
        class="extra"
        pressed={repeat.value !== "off"}
        onClick={cycle}
      />
    </div>
  );
}

function PlayOnButton() {
  const open = async () => (await dialogs()).playOn();
  return canPlayOn() ? <Button icon={mdiCast} label="Play on …" onClick={open} /> : null;
}

function openEntryMenu(item: Item, at: number): void {
  const { entries, index } = player.queue.value;
  const moveTo = (to: number) => () => player.edit((queue) => move(queue, at, to));
  openMenu(item.title, [
    at !== index && {
      text: "Play next",
      icon: mdiPlaylistPlay,
      run: moveTo(at < index ? index : index + 1),
    },
    at > 0 && { text: "Move up", icon: mdiArrowUp, run: moveTo(at - 1) },
    at + 1 < entries.length && { text: "Move down", icon: mdiArrowDown, run: moveTo(at + 1) },
    {
      text: "Remove from queue",
      icon: mdiPlaylistRemove,
      run: () => player.edit((queue) => remove(queue, at)),
    },
  ]);
}

function EndlessButton() {
  const isEndless = !!player.queue.value.isEndless;
  const turn = () => player.edit((queue) => ({ ...queue, isEndless: !isEndless }));
  return (
    <Button
      icon={mdiInfinity}
      label="Go on with similar songs"
      pressed={isEndless}
      onClick={turn}
    />
  );
}

function QueueList() {
  const { entries, index } = player.queue.value;
  // Of a long queue, what has been played would push what comes next out of sight.
  const [skipped, setSkipped] = useState(Math.max(0, index - 3));
  const first = Math.min(skipped, index);
  const save = async () => {
    const [head, ...rest] = entries.map(({ item }) => item);
    if (head) (await dialogs()).addToPlaylist(head, rest);
  };
  const cell = (offset: number) => {
    const at = first + offset;
    const item = entries[at]?.item;
    return (
      item && (
        <div class="row" aria-current={at === index || undefined}>
          <button type="button" class="row-main" onClick={() => player.jump(at)}>
            <Cover item={item} size={128} />
            <Words title={item.title} about={about(item)} />
          </button>
          <Button
            icon={mdiDotsVertical}
            label={`Move or remove ${item.title}`}
            onClick={() => openEntryMenu(item, at)}
          />
        </div>
      )
    );
  };
  return (
    <section class="queue">
      <div class="queue-head">
        <div class="words">
          <h2>Queue</h2>
          <span class="about">
            {index + 1} of {count(entries.length, "track")}
          </span>
        </div>
        {!linkSecret && <EndlessButton />}
        {!linkSecret && <Button icon={mdiPlaylistPlus} label="Save as a playlist" onClick={save} />}
        <Button onClick={() => player.load(queueOf([]))}>Clear</Button>
      </div>
      {first > 0 && (
        <Button onClick={() => setSkipped(0)}>Show {count(first, "earlier track")}</Button>
      )}
      <Virtual counts={[entries.length - first]} shape={rows} cell={cell} />
    </section>
  );
}

function FullPlayer({ close }: { close: () => void }) {
  const item = player.current.value;
  useEffect(() => void (item ?? close()), [item]);
  const isReading = showsLyrics.value === "yes";
  const turnLyrics = () => (showsLyrics.value = isReading ? "no" : "yes");
  return (
    <Dialog title="Now playing" class="full-player">
      {item && (
        <div class="full-layout">
          <div class="now">
            <div class="now-bar">
              <Button icon={mdiChevronDown} label="Close the player" onClick={close} />
              <span class="about">{player.isConverted.value && "Converted by the home"}</span>
              {item.lyricsUrl && (
                <Button
                  icon={mdiTextLong}
                  label="Lyrics"
                  pressed={isReading}
                  onClick={turnLyrics}
                />
              )}
              <PlayOnButton />
              <MoreButton item={item} />
            </div>
            {item.lyricsUrl && isReading ? (
              <LyricsPanel key={item.id} item={item} />
            ) : (
              <Cover item={item} size={800} />
            )}
            <div class="now-title">
              <Words title={item.title} about={statusOf(item)} />
              <FavouriteButton item={item} />
            </div>
            {item.audiobook ? <Speed /> : <Stars item={item} />}
            <Position />
            <Transport />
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

function Volume() {
  return (
    <label class="volume">
      <Icon path={mdiVolumeHigh} />
      <input
        type="range"
        aria-label="Volume"
        max={1}
        step={0.02}
        value={volume.value}
        style={{ "--filled": `${Number(volume.value) * 100}%` }}
        onInput={(event) => (volume.value = event.currentTarget.value)}
      />
    </label>
  );
}

export function PlayerBar() {
  const item = player.current.value;
  if (!item || (film.value && !player.isPlaying.value)) return null;
  const open = () => void openDialog((close) => <FullPlayer close={close} />);
  return (
    <section class="player-bar" aria-label="Player">
      <Progress />
      <button type="button" class="row-main" onClick={open}>
        <span class="unseen">Open the player: </span>
        <Cover item={item} size={128} />
        <Words title={item.title} about={statusOf(item)} />
      </button>
      <div class="bar-middle">
        <Transport />
        <Position />
      </div>
      <div class="bar-end">
        <FavouriteButton item={item} />
        <PlayOnButton />
        <Button icon={mdiPlaylistPlay} label="Show the queue" onClick={open} />
        <Volume />
      </div>
    </section>
  );
}
