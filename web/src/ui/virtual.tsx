// A list or grid of any length that scrolls with the page and renders only what is near the screen.

import type { ComponentChildren, RefObject } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { rightward } from "./controls";
import {
  cellTop,
  elementOffset,
  heightMax,
  listOffset,
  sectionTops,
  visibleSections,
  type Cell,
  type Grid,
} from "./windowing";

/** Cells are rendered in steps of this many pixels, so that most frames change nothing. */
const step = 200;
const overscan = 400;

/** The columns and the height of a row, in pixels, for a width. `rem` is in pixels, too. */
export type Shape = (width: number, rem: number) => { columns: number; rowHeight: number };

export const rows: Shape = (_, rem) => ({ columns: 1, rowHeight: 3.75 * rem });

/** Pictures of the given aspect, with `below` rem of text under each. */
export function tiles(leastRem: number, aspect: number, below: number): Shape {
  return (width, rem) => {
    const least = Math.min(leastRem * rem, width / (below ? 2 : 3));
    const columns = Math.max(1, Math.floor(width / least + 0.001));
    return { columns, rowHeight: Math.round(width / columns / aspect + below * rem) };
  };
}

/**
 * Follows the scrolling. In a list that is too tall for an element, `shift` is the distance
 * between a cell's place in the list and in the element. It stays the same during a gesture, so
 * that cells move with the finger, and is brought back in line when the page is at rest.
 */
function useViewport(element: RefObject<HTMLElement | null>, height: number) {
  const [view, setView] = useState({ from: 0, shift: 0, width: 0, screen: 0 });
  useLayoutEffect(() => {
    const box = element.current;
    if (!box) return;
    const scroller = box.closest<HTMLElement>("dialog") ?? window;
    const offset = () => -box.getBoundingClientRect().top;
    let [last, shift, timer] = [-Infinity, 0, 0];
    const measure = () => {
      const now = offset();
      const isJump = Math.abs(now - last) > 2 * innerHeight;
      if (isJump) shift = Math.round(listOffset(now, height) - now);
      last = now;
      const from = Math.floor((now + shift) / step) * step;
      const next = { from, shift, width: box.clientWidth, screen: innerHeight };
      setView((old) => (JSON.stringify(old) === JSON.stringify(next) ? old : next));
    };
    const realign = () => {
      const inList = offset() + shift;
      scroller.scrollBy(0, elementOffset(inList, height) - offset());
      last = offset();
      shift = Math.round(inList - last);
      measure();
    };
    const onScroll = () => {
      measure();
      clearTimeout(timer);
      if (height > heightMax) timer = window.setTimeout(realign, 300);
    };
    const observer = new ResizeObserver(measure);
    observer.observe(document.body);
    scroller.addEventListener("scroll", onScroll, { passive: true });
    measure();
    return () => {
      clearTimeout(timer);
      observer.disconnect();
      scroller.removeEventListener("scroll", onScroll);
    };
  }, [height]);
  return view;
}

function moveFocus(event: KeyboardEvent, columns: number): void {
  const steps: Record<string, number> = { ArrowUp: -columns, ArrowDown: columns };
  const by = { ...steps, ...(columns > 1 && { ArrowLeft: -rightward, ArrowRight: rightward }) }[
    event.key
  ];
  const from = (event.target as HTMLElement).closest("li")?.dataset.index;
  if (by === undefined || from === undefined || event.altKey) return;
  const selector = `[data-index="${Number(from) + by}"] :is(a, button)`;
  const target = (event.currentTarget as HTMLElement).querySelector<HTMLElement>(selector);
  if (!target) return;
  event.preventDefault();
  target.focus();
}

/** Scrolls to the cell that `wanted` names whenever that changes, and gives it the focus. */
function useReveal(element: RefObject<HTMLElement | null>, grid: Grid, wanted?: { index: number }) {
  const done = useRef(wanted);
  const find = () =>
    element.current?.querySelector<HTMLElement>(`[data-index="${wanted?.index}"] :is(a, button)`);
  useEffect(() => {
    if (!wanted || wanted === done.current || find()) return;
    const top = elementOffset(cellTop(grid, wanted.index), sectionTops(grid).pop() ?? 0);
    scrollBy(0, (element.current?.getBoundingClientRect().top ?? 0) + top - innerHeight / 2);
  }, [wanted]);
  useEffect(() => {
    const cell = wanted !== done.current && find();
    if (!cell) return;
    done.current = wanted;
    cell.scrollIntoView({ block: "nearest" });
    cell.focus({ preventScroll: true });
  });
}

/** When cells come or go above the screen, this scrolls along, so that those on it stay there. */
function useAnchor(grid: Grid, first: Cell | undefined, idAt: VirtualProps["idAt"]) {
  const total = grid.counts.reduce((sum, count) => sum + count, 0);
  const anchor = useRef<Cell & { id: string }>(undefined);
  // A new length is known before the page that holds the anchor has come.
  const anchoredTotal = useRef(total);
  useLayoutEffect(() => {
    const [last, grown] = [anchor.current, total - anchoredTotal.current];
    const idThere = last && idAt?.(last.index);
    for (let by = 1; last && idThere !== last.id && by <= Math.abs(grown); by += 1) {
      const index = last.index + by * Math.sign(grown);
      if (idAt?.(index) !== last.id) continue;
      anchor.current = { ...last, index, top: cellTop(grid, index) };
      anchoredTotal.current = total;
      return scrollBy(0, anchor.current.top - last.top);
    }
    const id = first && idAt?.(first.index);
    if (id || !first) anchor.current = first && id ? { ...first, id } : undefined;
  });
}

export interface VirtualHandle {
  scrollToSection(section: number): void;
  /** The index of the first cell of which most is on the screen. */
  firstShown(): number;
}

interface VirtualProps {
  counts: number[];
  shape: Shape;
  class?: string;
  titles?: string[];
  cell: (index: number) => ComponentChildren;
  onRange?: (first: number, last: number) => void;
  handle?: RefObject<VirtualHandle | null>;
  reveal?: { index: number };
  /** Names the item of a cell, once that is known. */
  idAt?: (index: number) => string | undefined;
}

export function Virtual({ counts, shape, titles, cell, onRange, handle, ...rest }: VirtualProps) {
  const element = useRef<HTMLDivElement>(null);
  const [rem] = useState(() => parseFloat(getComputedStyle(document.documentElement).fontSize));
  const [width, setWidth] = useState(0);
  const grid: Grid = { counts, headerHeight: titles ? 3.25 * rem : 0, ...shape(width || 360, rem) };
  const tops = sectionTops(grid);
  const height = tops[counts.length] ?? 0;
  const view = useViewport(element, height);
  useLayoutEffect(() => setWidth(view.width), [view.width]);
  useReveal(element, grid, rest.reveal);

  const to = view.from + step + view.screen + overscan;
  const sections = width ? visibleSections(grid, view.from - overscan, to) : [];
  const cells = sections.flatMap((section) => section.cells);
  const [first, last] = [cells[0]?.index, cells[cells.length - 1]?.index];
  useEffect(() => {
    if (first !== undefined && last !== undefined) onRange?.(first, last);
  });
  useAnchor(grid, view.from > 0 ? cells.find(({ top }) => top >= view.from) : undefined, rest.idAt);
  if (handle) {
    const start = () => scrollY + (element.current?.getBoundingClientRect().top ?? 0);
    const scrollToSection = (at: number) =>
      scrollTo(0, start() + elementOffset(tops[at] ?? 0, height));
    const firstShown = () => {
      const top = scrollY - start() + view.shift - grid.rowHeight / 2;
      return cells.find((one) => one.top >= top)?.index ?? 0;
    };
    handle.current = { scrollToSection, firstShown };
  }

  const total = counts.reduce((sum, count) => sum + count, 0);
  const share = 100 / grid.columns;
  const size = { width: `${share}%`, height: `${grid.rowHeight}px` };
  return (
    <div
      ref={element}
      class={`virtual ${rest.class ?? ""}`}
      style={{ height: `${Math.min(height, heightMax)}px` }}
      onKeyDown={(event) => moveFocus(event, grid.columns)}
    >
      {sections.map(({ section, top, cells }) => (
        <div key={section}>
          {titles && <h2 style={{ top: `${top - view.shift}px` }}>{titles[section]}</h2>}
          <ul>
            {cells.map(({ index, top, column }) => (
              <li
                key={index}
                data-index={index}
                aria-posinset={index + 1}
                aria-setsize={total}
                style={{
                  ...size,
                  top: `${top - view.shift}px`,
                  insetInlineStart: `${column * share}%`,
                }}
              >
                {cell(index)}
              </li>
            ))}
          </ul>
        </div>
      ))}
    </div>
  );
}
