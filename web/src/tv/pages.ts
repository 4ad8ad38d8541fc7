// What the household's TV lists: the start page's shelves, and the grid of a view or a container.

import type { Item } from "../api/types";
import { clock, episodeNumber } from "../text/format";
import { pill, type Cell, type Rows } from "./rows";
import { columns, shapeOf, tile, type Shape } from "./tiles";

/** Adds the rows of a page. It is called again whenever the page may be out of date. */
export type Page = (rows: Rows) => Promise<void>;

/** As the body of a play request in openapi.json. */
export interface PlayWish {
  item: string;
  from?: string;
  resume?: boolean;
  shuffle?: boolean;
}

export interface Actions {
  get<T>(verb: string): Promise<T>;
  /** `file` is given if `wish` names one. */
  play(wish: PlayWish, file?: Item): void;
  open(page: Page): void;
  back(): void;
  /** Shows the item's title, facts and plot above the rows. */
  describe(item: Item): void;
}

interface Listing {
  items: Item[];
  next?: string;
}

const shelfSize = 20;
/** Every shape's columns divide it, so that only the last page ends within a row. */
const pageSize = 210;

export class Pages {
  constructor(private readonly actions: Actions) {}

  readonly start: Page = async (rows) => {
    const shelf = async (query: string) =>
      (await this.actions.get<Listing>(`items?limit=${shelfSize}&view=${query}`)).items;
    const [begun = [], upNext = [], ...others] = await Promise.all(
      ["resume", "next-up", "films&sort=-added", "series", "recent-albums", "months"].map(shelf),
    );
    const due = begun.concat(upNext.filter(({ id }) => !begun.some((item) => item.id === id)));
    const resume = (item: Item) =>
      this.cell(item, "wide", () => this.actions.play({ item: item.id, resume: true }, item));
    rows.add(due.map(resume), { title: "Continue" });
    others.forEach((items, at) => {
      const cells = items.map((item) => this.cell(item, shapeOf(items), () => this.choose(item)));
      rows.add(cells, { title: ["New films", "Series", "New albums", "Photos"][at] });
    });
  };

  /** `query` names a view, and is empty for the media folders. */
  list(query: string): Page {
    return (rows) => this.addGrid(rows, query);
  }

  private container(id: string): Page {
    return async (rows) => {
      const item = await this.item(id);
      const next = item.nextId ? episodeNumber(await this.item(item.nextId)) : "";
      const play = (text: string, shuffle?: boolean) =>
        pill(text, () => this.actions.play({ item: id, shuffle }));
      const first = item.collection === "month" ? "Slide show" : `Play ${next}`.trim();
      const isMusic = item.collection === "album" && !item.audiobook;
      this.addButtons(rows, item, isMusic ? [play(first), play("Shuffle", true)] : [play(first)]);
      await this.addGrid(rows, `parent=${id}`, item);
    };
  }

  /** A film that was begun. */
  private begun(id: string): Page {
    return async (rows) => {
      const item = await this.item(id);
      const play = (text: string, resume: boolean) =>
        pill(text, () => this.actions.play({ item: id, resume }, item));
      const place = clock((item.positionMs ?? 0) / 1000);
      const again = play("Play from the beginning", false);
      const resume = item.positionMs ? [play(`Continue at ${place}`, true)] : [];
      this.addButtons(rows, item, [...resume, again]);
    };
  }

  private item(id: string): Promise<Item> {
    return this.actions.get<Item>(`items/${id}`);
  }

  private addButtons(rows: Rows, item: Item, buttons: Cell[]): void {
    const onFocus = () => this.actions.describe(item);
    const all = [...buttons, pill("Back", () => this.actions.back())];
    rows.add(all.map((button) => Object.assign(button, { onFocus })));
  }

  private async addGrid(rows: Rows, query: string, parent?: Item): Promise<void> {
    let shape: Shape | undefined;
    const addPage = async (cursor: string) => {
      const from = cursor && `&cursor=${encodeURIComponent(cursor)}`;
      const verb = `items?limit=${pageSize}&${query}${from}`;
      const { items, next } = await this.actions.get<Listing>(verb);
      const only = items.length === 1 ? items[0] : undefined;
      if (only?.collection === "season") return this.addGrid(rows, `parent=${only.id}`, only);
      const look = (shape ??= shapeOf(items));
      const cells = items.map((item) => {
        // The songs of an album leave its title and cover above them.
        const shown = look === "song" ? parent : item;
        return this.cell(item, look, () => this.choose(item, parent), shown);
      });
      while (cells.length > 0) rows.add(cells.splice(0, columns[look]), { isOfGrid: true });
      rows.more = next ? () => addPage(next) : undefined;
    };
    await addPage("");
  }

  private cell(item: Item, shape: Shape, run: () => void, shown = item): Cell {
    return Object.assign(tile(item, shape), { run, onFocus: () => this.actions.describe(shown) });
  }

  /** A song, photo or clip plays among its neighbours. The home says what follows anything else. */
  private choose(item: Item, parent?: Item): void {
    const isFeature = item.kind === "video" && item.role !== "clip";
    if (item.kind === "container") this.actions.open(this.container(item.id));
    else if (isFeature && item.positionMs) this.actions.open(this.begun(item.id));
    else if (isFeature || !parent) this.actions.play({ item: item.id }, item);
    else this.actions.play({ item: parent.id, from: item.id });
  }
}
