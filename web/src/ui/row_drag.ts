// Drags a row with a mouse, a pen or a finger, and scrolls the list when it nears an edge.

/** The dragged row would get the index `to`. `y` is the pointer's place in the window. */
export interface Drag {
  from: number;
  to: number;
  y: number;
}

const edgePixels = 72;
/** Pixels a millisecond, at the very edge. */
const scrollSpeed = 0.9;

/** The index of the rendered row that is nearest to `y`. */
function rowAt(list: HTMLElement, y: number): number | undefined {
  const rows = [...list.querySelectorAll<HTMLElement>("[data-row]")];
  const row = rows.find((one) => one.getBoundingClientRect().bottom > y) ?? rows[rows.length - 1];
  return row && Number(row.dataset.row);
}

function scrollNearEdge(list: HTMLElement, y: number, elapsedMs: number): void {
  const dialog = list.closest("dialog");
  const dock = dialog ? null : document.querySelector(".dock");
  const bottom = dock?.getBoundingClientRect().top ?? innerHeight;
  const depth = Math.min(0, y - edgePixels) + Math.max(0, y - bottom + edgePixels);
  (dialog ?? window).scrollBy(0, (depth / edgePixels) * scrollSpeed * Math.min(elapsedMs, 50));
}

/**
 * Follows the pointer that was `pressed` on the row `from`, and gives where that was dropped.
 * Escape cancels. `list` captures the pointer, because a virtual list may remove the row itself.
 */
export function dragRow(
  list: HTMLElement,
  pressed: PointerEvent,
  from: number,
  show: (drag?: Drag) => void,
): Promise<number> {
  return new Promise((settle) => {
    const listening = new AbortController();
    const options = { signal: listening.signal, capture: true };
    let [y, frame, last] = [pressed.clientY, 0, performance.now()];
    const follow = (now: number) => {
      if (!list.isConnected) return end(from);
      // A row that merely lies near an edge must not run away when it is touched.
      if (Math.abs(y - pressed.clientY) > 8) scrollNearEdge(list, y, Math.max(0, now - last));
      last = now;
      show({ from, to: rowAt(list, y) ?? from, y });
      frame = requestAnimationFrame(follow);
    };
    const end = (to: number) => {
      cancelAnimationFrame(frame);
      listening.abort();
      show(undefined);
      settle(to);
    };
    const on = (name: "pointermove" | "pointerup" | "pointercancel", run: () => void) => {
      const listener = (event: PointerEvent) => {
        if (event.pointerId !== pressed.pointerId) return;
        y = event.clientY;
        run();
      };
      list.addEventListener(name, listener, options);
    };
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== "Escape") return;
      event.preventDefault();
      end(from);
    };
    on("pointermove", () => {});
    on("pointerup", () => end(rowAt(list, y) ?? from));
    on("pointercancel", () => end(from));
    addEventListener("keydown", onKeyDown, options);
    list.setPointerCapture(pressed.pointerId);
    follow(last);
  });
}
