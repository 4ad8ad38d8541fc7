// Rows of buttons, among which the arrow keys move one focus.

export interface Cell {
  element: HTMLElement;
  /** Of what it shows. The focus follows it when a page is made anew. */
  id?: string;
  run(): void;
  /** Is told whether the cell is near enough to the focus to need its picture. */
  onNear?(isNear: boolean): void;
  onFocus?(): void;
}

interface Row {
  element: HTMLElement;
  strip: HTMLElement;
  cells: Cell[];
  title: string;
  isOfGrid: boolean;
  column: number;
}

/** Rows run from right to left. */
export const isMirrored = document.dir === "rtl";

/** The text takes its own direction. */
export function make(tag: string, className = "", text = "", parent?: HTMLElement): HTMLElement {
  const element = document.createElement(tag);
  element.className = className;
  element.textContent = text;
  if (text) element.dir = "auto";
  return parent ? parent.appendChild(element) : element;
}

export function pill(text: string, run: () => void, isChosen = false): Cell {
  // eslint-disable-next-line hearth/texts
  return { element: make("button", isChosen ? "pill chosen" : "pill", text), run };
}

export function onFocus(cells: Cell[], describe: () => void): Cell[] {
  for (const cell of cells) cell.onFocus = describe;
  return cells;
}

/** A TV has little memory, so only so many rows and columns around the focus have pictures. */
const [nearRows, nearColumns] = [3, 8];

export class Rows {
  readonly element = make("div", "rows");
  /** Adds further rows, if there are any. */
  more?: () => Promise<void>;
  /** Takes a key of a keyboard, by its name, and returns whether it has used that. */
  type?: (key: string) => boolean;
  private readonly rows: Row[] = [];
  private at = 0;
  private near: Cell[] = [];

  /** `scrolls` is false for a few rows that are all in view. */
  constructor(private readonly scrolls = true) {}

  get length(): number {
    return this.rows.length;
  }

  get place(): [row: number, column: number] {
    return [this.at, this.rows[this.at]?.column ?? 0];
  }

  get cell(): Cell | undefined {
    return this.rows[this.at]?.cells[this.place[1]];
  }

  /** Goes to the item that has the focus in `old`, within its shelf or grid, or else to its place. */
  selectAsIn(old: Rows): void {
    const { title } = old.rows[old.at] ?? {};
    const id = old.cell?.id;
    const like = title ? this.rows.findIndex((row) => row.title === title) : old.at;
    if (like >= 0) this.select(like, old.place[1]);
    this.rows.forEach((row, at) => {
      const column = row.cells.findIndex((cell) => cell.id === id);
      if (id && this.cell?.id !== id && row.title === title && column >= 0) this.select(at, column);
    });
  }

  /** The rows of a grid share their column, and any other remembers its own. */
  add(cells: Cell[], { title = "", isOfGrid = false } = {}): void {
    if (cells.length === 0) return;
    const element = make("div", "", "", this.element);
    if (title) make("h2", "", title, element);
    const strip = make("div", "cells", "", element);
    const row = this.rows.push({ element, strip, cells, title, isOfGrid, column: 0 }) - 1;
    cells.forEach((cell, column) => {
      strip.appendChild(cell.element).onclick = () => {
        this.select(row, column);
        cell.run();
      };
    });
  }

  /** Returns false at an edge. */
  move(down: number, right: number): boolean {
    const before = this.cell;
    const [row, column] = this.place;
    const [from, to] = [this.rows[row], this.rows[row + down]];
    const keepsColumn = !down || !to || (from?.isOfGrid && to.isOfGrid);
    this.select(row + down, keepsColumn ? column + right : to.column);
    return this.cell !== before;
  }

  /** Goes to the nearest cell that there is. Call `show` afterwards. */
  select(row: number, column: number): void {
    this.at = Math.max(0, Math.min(row, this.rows.length - 1));
    const chosen = this.rows[this.at];
    if (chosen) chosen.column = Math.max(0, Math.min(column, chosen.cells.length - 1));
  }

  /** Brings the selected cell into view. The element must be in the document. */
  show(hasFocus: boolean): void {
    this.element.querySelector(".focused")?.classList.remove("focused");
    const [row, cell] = [this.rows[this.at], this.cell];
    if (!row || !cell) return;
    const { element } = cell;
    const width = row.strip.offsetWidth;
    const startOf = ({ offsetLeft, offsetWidth }: HTMLElement) =>
      isMirrored ? width - offsetLeft - offsetWidth : offsetLeft;
    const margin = startOf((row.cells[0] as Cell).element);
    const beyond = Math.max(0, startOf(element) + element.offsetWidth + margin - width);
    row.strip.style.transform = `translateX(${isMirrored ? beyond : -beyond}px)`;
    if (this.scrolls) this.scrollTo(row.element);
    this.showPictures();
    if (!hasFocus) return;
    element.classList.add("focused");
    element.focus();
    // The browser scrolls to what has the focus, and Chromium 56 cannot be told not to. It also
    // counts a mirrored box from its left end, so its start is the highest value there is.
    for (let box = element.parentElement; box; box = box.parentElement) {
      [box.scrollLeft, box.scrollTop] = [isMirrored ? 1e6 : 0, 0];
    }
    cell.onFocus?.();
  }

  /** The rows above stay in view if they take up to a third of the height, or if all below fit. */
  private scrollTo(row: HTMLElement): void {
    const room = this.element.parentElement?.offsetHeight ?? 0;
    const least = Math.min(row.offsetTop - room / 3, this.element.offsetHeight - 0.92 * room);
    const first = this.rows.filter(({ element }) => element.offsetTop >= least)[0];
    this.element.style.transform = `translateY(${-(first?.element.offsetTop ?? 0)}px)`;
  }

  private showPictures(): void {
    const near: Cell[] = [];
    for (const { cells, column } of this.rows.slice(
      Math.max(0, this.at - 2),
      this.at + nearRows + 1,
    )) {
      near.push(...cells.slice(Math.max(0, column - nearColumns), column + nearColumns));
    }
    for (const cell of this.near) if (near.indexOf(cell) < 0) cell.onNear?.(false);
    for (const cell of (this.near = near)) cell.onNear?.(true);
  }
}
