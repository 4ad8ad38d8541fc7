// What the bar and the full player share: the buttons that play and skip, and the seek bar.

import {
  mdiFastForward30,
  mdiPause,
  mdiPlay,
  mdiRepeat,
  mdiRepeatOnce,
  mdiRewind30,
  mdiShuffleVariant,
  mdiSkipNext,
  mdiSkipPrevious,
} from "@mdi/js";
import type { Item } from "../api/types";
import { isBookOrFilm, shuffle, unshuffle, type Queue } from "../play_rules/queue";
import * as player from "../player/output";
import { attempt } from "../state/notices";
import { about, facts } from "../text/format";
import { Button } from "../ui/controls";
import { SeekBar } from "../ui/seek_bar";
import { t } from "../words/words";

export function statusOf(item: Item): string {
  if (player.state.value === "reconnecting") return t("Connection lost. Trying again …");
  const chapter = item.kind === "audio" && player.chapter.value;
  return chapter ? facts(chapter.title, item.artist) : about(item);
}

/** A book is too long for one bar, which therefore shows its chapter. */
export function Position() {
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

export function Transport() {
  if (isBookOrFilm(player.current.value)) return <LongTransport />;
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
