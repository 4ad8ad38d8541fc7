// The geometry of a virtual list: which cells of a long grid lie in a range of pixels.

export interface Grid {
  /** The number of cells in each section. */
  counts: number[];
  columns: number;
  rowHeight: number;
  headerHeight: number;
}

export interface Cell {
  /** Counted through all sections. */
  index: number;
  top: number;
  column: number;
}

export interface Section {
  section: number;
  top: number;
  cells: Cell[];
}

/** The top of each section, and last the height of all. */
export function sectionTops({ counts, columns, rowHeight, headerHeight }: Grid): number[] {
  const tops = [0];
  let top = 0;
  for (const count of counts) {
    top += headerHeight + Math.ceil(count / columns) * rowHeight;
    tops.push(top);
  }
  return tops;
}

/** The top of the cell that has `index`, counted through all sections. */
export function cellTop(grid: Grid, index: number): number {
  let [section, rest] = [0, index];
  while (rest >= (grid.counts[section] ?? Infinity)) rest -= grid.counts[section++] ?? 0;
  const rowsTop = (sectionTops(grid)[section] ?? 0) + grid.headerHeight;
  return rowsTop + Math.floor(rest / grid.columns) * grid.rowHeight;
}

export function visibleSections(grid: Grid, from: number, to: number): Section[] {
  const { counts, columns, rowHeight, headerHeight } = grid;
  const tops = sectionTops(grid);
  const visible: Section[] = [];
  let before = 0;
  counts.forEach((count, section) => {
    const [top = 0, bottom = 0] = [tops[section], tops[section + 1]];
    if (bottom > from && top < to) {
      const rowsTop = top + headerHeight;
      const first = Math.max(0, Math.floor((from - rowsTop) / rowHeight)) * columns;
      const end = Math.min(count, Math.ceil((to - rowsTop) / rowHeight) * columns);
      const cells: Cell[] = [];
      for (let at = first; at < end; at += 1) {
        const row = Math.floor(at / columns);
        cells.push({ index: before + at, top: rowsTop + row * rowHeight, column: at % columns });
      }
      visible.push({ section, top, cells });
    }
    before += count;
  });
  return visible;
}

// Browsers cut elements off at 17 to 33 million device pixels, and a phone has three or four to a
// CSS pixel. A taller list is shown in an element of `heightMax`. Its ends scroll one to one, and
// the rest is mapped onto the middle.
export const heightMax = 4_000_000;
const margin = 200_000;

function stretch(offset: number, from: number, to: number): number {
  if (offset <= margin) return offset;
  if (offset >= from - margin) return offset + to - from;
  return Math.round(margin + ((offset - margin) * (to - 2 * margin)) / (from - 2 * margin));
}

/** The offset in a list of `height` that is shown at an offset of its element. */
export function listOffset(elementOffset: number, height: number): number {
  return height <= heightMax ? elementOffset : stretch(elementOffset, heightMax, height);
}

/** The inverse of `listOffset`. */
export function elementOffset(offset: number, height: number): number {
  return height <= heightMax ? offset : stretch(offset, height, heightMax);
}
