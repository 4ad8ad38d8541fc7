// The gestures of the photo viewer: swipe to turn, and pinch, wheel or double tap to zoom.

import { useRef, useState } from "preact/hooks";

interface Point {
  x: number;
  y: number;
}

/** The picture is scaled around the middle of its frame, and then moved by `x` and `y` pixels. */
export interface Zoom extends Point {
  scale: number;
}

const whole: Zoom = { scale: 1, x: 0, y: 0 };
const doubleTapMs = 300;

/** Pixels of `picture` to one pixel of `frame`, when all of it is shown. */
function densityOf(picture: Point, frame: Point): number {
  return Math.max(picture.x / frame.x, picture.y / frame.y, 1);
}

/**
 * Scales by `factor`, and brings the spot of the picture at `from` to `to`. Both count from the
 * middle of the frame. No edge of the picture is pulled into the frame further than it must be.
 */
export function zoomed(
  last: Zoom,
  { factor, from, to }: { factor: number; from: Point; to: Point },
  picture: Point,
  frame: Point,
): Zoom {
  const density = densityOf(picture, frame);
  const scale = Math.max(1, Math.min(last.scale * factor, Math.max(4, density * 2)));
  const along = (axis: "x" | "y") => {
    const room = Math.max(0, ((picture[axis] / density) * scale - frame[axis]) / 2);
    const wanted = to[axis] - ((from[axis] - last[axis]) * scale) / last.scale;
    return Math.max(-room, Math.min(room, wanted));
  };
  return { scale, x: along("x"), y: along("y") };
}

const distance = (one: Point, other: Point) => Math.hypot(one.x - other.x, one.y - other.y);
const middle = (one: Point, other: Point) => ({
  x: (one.x + other.x) / 2,
  y: (one.y + other.y) / 2,
});

/**
 * `handlers` belong on the frame. `picture` is the size of what can be zoomed, if anything, and a
 * new `key` shows all of it again. `onSwipe` gets 1 for a swipe to the left, and -1 to the right.
 */
export function useZoom(key: number, picture: Point | undefined, onSwipe: (by: number) => void) {
  const ref = useRef<HTMLDivElement>(null);
  const [state, setState] = useState({ ...whole, key });
  if (state.key !== key) setState({ ...whole, key });
  const zoom: Zoom = state.key === key ? state : whole;
  const fingers = useRef(new Map<number, Point>()).current;
  const touch = useRef<{ start?: Point; tappedAt: number }>({ tappedAt: -Infinity }).current;
  const frame = () => ({ x: ref.current?.clientWidth ?? 1, y: ref.current?.clientHeight ?? 1 });
  const pointOf = ({ clientX, clientY }: MouseEvent) => ({
    x: clientX - frame().x / 2,
    y: clientY - frame().y / 2,
  });
  const change = (factor: number, from: Point = whole, to = from) =>
    picture &&
    setState((last) => ({ ...zoomed(last, { factor, from, to }, picture, frame()), key }));
  const toggle = (at?: Point) =>
    picture && change(zoom.scale > 1 ? 0 : Math.max(2, densityOf(picture, frame())), at);
  const handlers = {
    ref,
    onWheel: (event: WheelEvent) => {
      event.preventDefault();
      change(Math.exp(-event.deltaY / (event.ctrlKey ? 100 : 400)), pointOf(event));
    },
    onPointerDown(event: PointerEvent) {
      if (event.isPrimary) fingers.clear();
      fingers.set(event.pointerId, pointOf(event));
      touch.start = event.isPrimary ? pointOf(event) : undefined;
    },
    onPointerMove(event: PointerEvent) {
      const [from, to] = [fingers.get(event.pointerId), pointOf(event)];
      if (!from || !event.buttons) return;
      const other = [...fingers.values()].find((one) => one !== from);
      fingers.set(event.pointerId, to);
      if (!other) return change(1, from, to);
      const factor = distance(to, other) / (distance(from, other) || 1);
      change(factor, middle(from, other), middle(to, other));
    },
    onPointerUp(event: PointerEvent) {
      const [from, to] = [touch.start, pointOf(event)];
      fingers.delete(event.pointerId);
      touch.start = undefined;
      if (!from) return;
      const [x, y] = [from.x - to.x, from.y - to.y];
      if (zoom.scale === 1 && Math.abs(x) > Math.max(40, Math.abs(y))) onSwipe(Math.sign(x));
      if (distance(from, to) > 10) return;
      const isSecond = event.timeStamp - touch.tappedAt < doubleTapMs;
      touch.tappedAt = isSecond ? -Infinity : event.timeStamp;
      if (isSecond) toggle(to);
    },
  };
  return { zoom, handlers, change, toggle };
}
