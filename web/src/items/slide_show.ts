// Turns the pages of the photo viewer by itself.

import { useEffect, useState } from "preact/hooks";
import type { Item } from "../api/types";
import { keepScreenOn } from "../browser/wake_lock";
import { video } from "../player/film_element";
import { isSlide } from "../library/contents";

/** As long as a TV shows a photo. */
const photoMs = 8000;
const controlsMs = 3000;

/** Whether no key and no pointer has been used for a while since `isOn`. */
function useIsUntouched(isOn: boolean): boolean {
  const [isUntouched, setUntouched] = useState(false);
  useEffect(() => {
    if (!isOn) return;
    const inputs = ["pointermove", "pointerdown", "keydown"];
    let timer: number | undefined;
    const touch = () => {
      setUntouched(false);
      clearTimeout(timer);
      timer = window.setTimeout(() => setUntouched(true), controlsMs);
    };
    touch();
    inputs.forEach((name) => addEventListener(name, touch, true));
    return () => {
      clearTimeout(timer);
      inputs.forEach((name) => removeEventListener(name, touch, true));
    };
  }, [isOn]);
  return isOn && isUntouched;
}

interface ShowOptions {
  index: number;
  item?: Item;
  isLast: boolean;
  /** A photo that is zoomed into, or lies below a dialog, stays. */
  isHeld: boolean;
  startsAtOnce: boolean;
  next: () => void;
}

/**
 * A photo's time runs from when it has come, and a clip plays to its end. What cannot be shown
 * stays as long as a photo, with its explanation.
 */
export function useSlideShow({ index, item, isLast, isHeld, startsAtOnce, next }: ShowOptions) {
  const [isOn, setOn] = useState(startsAtOnce);
  const [settledAt, setSettledAt] = useState<number>();
  const isBare = useIsUntouched(isOn);
  const goOn = () => (isLast ? setOn(false) : next());
  const isDue = isOn && !isHeld && !!item && (settledAt === index || !isSlide(item));
  useEffect(() => {
    const timer = isDue ? setTimeout(goOn, item && isSlide(item) ? photoMs : 0) : undefined;
    return () => clearTimeout(timer);
  }, [isDue, index, isLast]);
  useEffect(() => () => setSettledAt((at) => (at === index ? undefined : at)), [index]);
  useEffect(() => (isOn ? keepScreenOn() : undefined), [isOn]);
  const toggle = () => {
    setOn(!isOn);
    if (item?.kind !== "video") return;
    if (isOn) video.pause();
    else video.play().catch(() => {}); // The clip's own controls remain.
  };
  return {
    isOn,
    /** The viewer's buttons are out of the way. */
    isBare,
    toggle,
    onSettled: () => setSettledAt(index),
    onEnded: () => isOn && goOn(),
  };
}
