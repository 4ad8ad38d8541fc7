// Keeps a film on this device from playing to somebody who has fallen asleep.

import { useLayoutEffect, useState } from "preact/hooks";
import { untouchedEpisodesMax } from "../play_rules/evening";
import type { Film } from "./film";
import { video } from "./film_element";
import { chapterEndPassed, countUntouched, fallAsleep, isAsleep, sleepsAtEnd } from "./sleep";

/** Why the next episode waits for the person: the sleep timer, or nobody has touched anything. */
export type Halt = "timer" | "untouched" | undefined;

export function useBedtime(film: Film): Halt {
  const [halt, setHalt] = useState<Halt>();
  useLayoutEffect(() => {
    const listeners = new AbortController();
    const on = (name: keyof HTMLMediaElementEventMap, handle: () => unknown) =>
      video.addEventListener(name, handle, { signal: listeners.signal });
    let last = film.position;
    on("seeking", () => (last = video.currentTime));
    on("timeupdate", () => {
      if (video.readyState < 2 || video.seeking) return;
      const end = chapterEndPassed(film.playing, last, video.currentTime);
      last = video.currentTime;
      if (end === undefined || video.paused) return;
      fallAsleep();
      film.seek(end);
    });
    on("ended", () => {
      if (sleepsAtEnd.peek()) fallAsleep();
      else if (countUntouched() >= untouchedEpisodesMax) setHalt("untouched");
    });
    on("play", () => setHalt(undefined));
    // The timer may also run out during the countdown, or while the next episode loads.
    const unsubscribe = isAsleep.subscribe((isOver) => {
      if (!isOver) return;
      film.shouldPlay = false;
      video.pause();
      setHalt("timer");
    });
    return () => {
      listeners.abort();
      unsubscribe();
    };
  }, []);
  return halt;
}
