// Jumps within a track by the remote control. A press counts from where the earlier ones lead, and
// not from where the track still is.

import type { Track } from "./protocol";

export const jumpMs = 30_000;
/** Of further presses only the last is sent, because each jump may start a conversion. */
const restMs = 300;
/** A jump that has not arrived by then was refused or lost. */
const patienceMs = 10_000;
/** A held key stops so far before the end, and so does not run on into the next episode. */
const endMs = 5000;

interface Place {
  track: Pick<Track, "title" | "durationMs"> | null;
  positionMs: number;
}

export class Jumps {
  private fromMs = 0;
  private targetMs: number | undefined;
  /** The URL of a track does not tell it, because converted music gets a new one with each jump. */
  private title: string | undefined;
  private isSent = false;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly deck: Place,
    private readonly send: (targetMs: number) => void,
  ) {}

  /** Where the presses lead, until the track is there. */
  aim(): number | undefined {
    const isThere = this.isSent && Math.abs(this.deck.positionMs - (this.targetMs ?? 0)) < 2000;
    if (isThere || this.title !== this.deck.track?.title) this.targetMs = undefined;
    return this.targetMs;
  }

  /** A held key has gone 3.5 minutes after 3 s, and half an hour after 10 s. */
  press(sign: number, heldMs: number): void {
    const { track, positionMs } = this.deck;
    const aim = this.aim();
    if (!heldMs) [this.fromMs, this.title] = [aim ?? positionMs, track?.title];
    if (!track || track.title !== this.title) return;
    const lastMs = Math.max(this.fromMs, (track.durationMs || Infinity) - endMs);
    const wantedMs = this.fromMs + sign * Math.round(jumpMs + (heldMs * heldMs) / 50);
    const targetMs = Math.max(0, Math.min(wantedMs, lastMs));
    const send = () => {
      if (this.aim() === undefined) return;
      this.isSent = true;
      this.timer = setTimeout(() => (this.targetMs = undefined), patienceMs);
      this.send(targetMs);
    };
    [this.targetMs, this.isSent] = [targetMs, false];
    clearTimeout(this.timer);
    if (aim === undefined && !heldMs) send();
    else this.timer = setTimeout(send, restMs);
  }
}
