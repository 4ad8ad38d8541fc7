// The player as people see it: a bar on every screen, which opens the full player with the queue.

import {
  mdiArrowDown,
  mdiArrowUp,
  mdiCast,
  mdiChevronDown,
  mdiDotsVertical,
  mdiPause,
  mdiPlay,
  mdiPlaylistPlay,
  mdiPlaylistPlus,
  mdiPlaylistRemove,
  mdiRepeat,
  mdiRepeatOnce,
  mdiShuffleVariant,
  mdiSkipNext,
  mdiSkipPrevious,
  mdiVolumeHigh,
} from "@mdi/js";
import { useEffect, useState } from "preact/hooks";
import { linkSecret } from "../api/library";
import type { Item } from "../api/types";
import { about, count } from "../lib/format";
import { Cover } from "../library/cover";
import { Words } from "../library/items";
import { dialogs, FavouriteButton, MoreButton } from "../library/menu";
import { volume } from "../state/preferences";
import { can } from "../state/session";
import { Button, Icon } from "../ui/controls";
import { Dialog, openDialog, openMenu } from "../ui/dialog";
import { SeekBar } from "../ui/seek_bar";
import { rows, Virtual } from "../ui/virtual";
import { film } from "./media_session";
import * as player from "./player";
import { move, queueOf, remove, shuffle, unshuffle } from "./queue";

function statusOf(item: Item): string {
  return player.state.value === "reconnecting" ? "Connection lost. Trying again …" : about(item);
}

function Position() {
  return (
    <SeekBar
      position={player.position.value}
      duration={player.duration.value}
      onSeek={player.seek}
    />
  );
}

function Progress() {
  const share = player.position.value / (player.duration.value || Infinity);
  return <div class="bar-progress" style={{ transform: `scaleX(${Math.min(share, 1)})` }} />;
}

function Transport() {
  const isShuffled = player.queue.value.unshuffled !== undefined;
  const { repeat, state, isPlaying } = player;
  const cycle = () =>
    (repeat.value = ({ off: "all", all: "one", one: "off" } as const)[repeat.value]);
  return (
    <div class="transport">
      <Button
        icon={mdiShuffleVariant}
        label="Shuffle the queue"
        class="extra"
        pressed={isShuffled}
        onClick={() => player.edit(isShuffled ? unshuffle : shuffle)}
      />
      <Button icon={mdiSkipPrevious} label="Previous" class="extra" onClick={player.previous} />
      <Button
        icon={isPlaying.value ? mdiPause : mdiPlay}
        label={isPlaying.value ? "Pause" : "Resume"}
        class={`toggle is-${state.value}`}
        onClick={player.toggle}
      />
      <Button
        icon={mdiSkipNext}
        label="Next"
        disabled={player.nextIndex.value === undefined}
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
  return can("renderers") ? <Button icon={mdiCast} label="Play on …" onClick={open} /> : null;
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
        <h2>Queue</h2>
        <span class="about">
          {index + 1} of {count(entries.length, "track")}
        </span>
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
  return (
    <Dialog title="Now playing" class="full-player">
      {item && (
        <div class="full-layout">
          <div class="now">
            <div class="now-bar">
              <Button icon={mdiChevronDown} label="Close the player" onClick={close} />
              <span class="about">{player.isConverted.value && "Converted by the home"}</span>
              <PlayOnButton />
              <MoreButton item={item} />
            </div>
            <Cover item={item} size={800} />
            <div class="now-title">
              <Words title={item.title} about={statusOf(item)} />
              <FavouriteButton item={item} />
            </div>
            <Position />
            <Transport />
          </div>
          <QueueList />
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
