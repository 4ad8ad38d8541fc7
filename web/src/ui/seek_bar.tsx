import { useState } from "preact/hooks";
import { clock } from "../text/format";
import { t } from "../words/words";

interface SeekBarProps {
  /** In seconds, as is the duration. */
  position: number;
  duration: number;
  /** How far an arrow key moves. */
  stepS?: number;
  onSeek: (seconds: number) => void;
}

/** Seeks when the thumb is let go. */
export function SeekBar({ position, duration, stepS = 5, onSeek }: SeekBarProps) {
  const [dragged, setDragged] = useState<number>();
  const shown = Math.min(dragged ?? position, duration);
  const onKeyDown = (event: KeyboardEvent) => {
    const by = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    onSeek(Math.max(0, Math.min(duration, position + by * stepS)));
  };
  return (
    <div class="seek">
      <span class="time">{clock(shown)}</span>
      <input
        type="range"
        aria-label={t("Position")}
        aria-valuetext={t("{time} of {length}", { time: clock(shown), length: clock(duration) })}
        max={duration}
        step="any"
        value={shown}
        style={{ "--filled": `${(shown / (duration || Infinity)) * 100}%` }}
        onKeyDown={onKeyDown}
        onInput={(event) => setDragged(event.currentTarget.valueAsNumber)}
        onChange={(event) => {
          onSeek(event.currentTarget.valueAsNumber);
          setDragged(undefined);
        }}
      />
      <span class="time">{clock(duration)}</span>
    </div>
  );
}
