// What the household's TV lists: shelves, and the grid of a view or a container.

import type { History, Item } from "../api/types";
import { isBookBegun } from "../play_rules/chapters";
import { clock, episodeNumber } from "../text/format";
import { t, tAs } from "../words/words";
import { alphabet, alphabetKey, keys, offsetOf } from "./letters";
import { make, onFocus, pill, type Cell, type Rows } from "./rows";
import { columns, shapeOf, tile, type Shape } from "./tiles";

/** Adds the rows of a page. It is called again whenever the page may be out of date. */
export type Page = (rows: Rows) => Promise<void>;

/** As the body of a play request in openapi.json. */
export interface PlayWish {
  item?: string;
  items?: string[];
  index?: number;
  from?: string;
  resume?: boolean;
  positionMs?: number;
  shuffle?: boolean;
}

export interface Actions {
  get<T>(verb: string): Promise<T>;
  post(verb: string, body: object): Promise<unknown>;
  play(wish: PlayWish): unknown;
  open(page: Page): void;
  back(): void;
  /** Makes the open page anew. */
  reload: () => void;
  /** Shows a title, facts and a longer text above the rows. */
  say(texts: string[], backdrop?: string): void;
  /** Shows the item's title, facts and plot above the rows. */
  describe(item: Item): void;
  /** Adds the choice of who is watching, if there is one. */
  addViewers(rows: Rows): void;
}

interface Listing {
  /** Of the view or the container. */
  id: string;
  items: Item[];
  next?: string;
  /** Only if an offset was given. */
  total: number;
}

declare global {
  interface Window {
    historyPage?: (actions: Actions) => Page;
  }
}

export const queueId = "0000000000000000000000000000000f";
const songsId = "00000000000000000000000000000017";
export const nothingHere = t("There is nothing here in the folders that this TV sees.");

const castMax = 8;
const shelfSize = 20;
/** A shorter list needs no letters. */
const letteredFrom = 15;
/** Every shape's columns divide it, so that only the last page ends within a row. */
const pageSize = 210;

export class Pages {
  constructor(private readonly actions: Actions) {}

  item(id: string): Promise<Item> {
    return this.actions.get<Item>(`items/${id}`);
  }

  /** As many as a shelf holds. */
  async first(verb: string): Promise<Item[]> {
    return (await this.actions.get<Listing>(`${verb}&limit=${shelfSize}`)).items;
  }

  /** As many as the home gives at once. */
  async whole(query: string): Promise<Item[]> {
    return (await this.actions.get<Listing>(`items?limit=500&${query}`)).items;
  }

  /** Fetches `verb` with each view appended, and returns what adds their shelves. */
  async shelves(verb: string, views: string[][]): Promise<(rows: Rows) => void> {
    // Without a view, a search finds every file again. Only folders and extras are new among them.
    const isNew = ({ kind, collection, role }: Item) =>
      (kind === "container" && !collection) || role === "extra";
    const lists = await Promise.all(
      views.map(async ([view]) =>
        (await this.first(verb + view)).filter((item) => view || isNew(item)),
      ),
    );
    return (rows) =>
      lists.forEach((items, at) => {
        const shape = shapeOf(items);
        const cells = items.map((item) =>
          this.cell(item, shape === "song" ? "square" : shape, () => this.choose(item, items)),
        );
        rows.add(cells, { title: views[at]?.[1] });
      });
  }

  /** `query` names a view, and is empty for the media folders. */
  list(query: string): Page {
    return (rows) => this.addGrid(rows, query);
  }

  /** A list that is sorted by name, from the letter on that is chosen above it. */
  lettered(query: string): Page {
    let letter = "#";
    const jump = (chosen: string) => {
      letter = chosen;
      this.actions.reload();
    };
    const nameAt = async (offset: number) =>
      (await this.one(query, offset)).items[0]?.sortName ?? "";
    return async (rows) => {
      const { total } = await this.one(query, 0);
      if (total < letteredFrom) return this.addGrid(rows, query);
      rows.add([alphabetKey(this.actions.reload), ...keys(`#${alphabet()}`, jump, letter)]);
      rows.select(rows.length - 1, 1);
      const offset = letter === "#" ? 0 : await offsetOf(letter, total, nameAt);
      await this.addGrid(rows, query, undefined, `&offset=${offset}`);
    };
  }

  /** One of the lists of music, below its buttons. */
  view(name: string, title: string, isSorted: boolean): Page {
    const query = `view=${name}${/audiobooks|favourites|rated/.test(name) ? "" : "&music=1"}`;
    const page = isSorted ? this.lettered(query) : this.list(query);
    return async (rows) => {
      const { id, total } = await this.one(query, 0);
      // These two pages leave out the audiobooks that their views have.
      const wish =
        name === "most-played"
          ? { items: (await this.whole(query)).map((song) => song.id) }
          : { item: name === "tracks" ? songsId : id };
      const buttons = total && (!isSorted || name === "tracks") ? this.playButtons(wish) : [];
      const empty =
        name === "playlists"
          ? t("For your own playlists, allow this TV on your phone, in Settings › Screens.")
          : nothingHere;
      const show = () => this.actions.say([title, "", total ? "" : empty]);
      this.addButtons(rows, buttons, show);
      await page(rows);
      if (buttons.length === 0) rows.select(1, total < letteredFrom ? 0 : 1);
      show();
    };
  }

  /** `shown` is what the heading describes while the cell has the focus. */
  cell(item: Item, shape: Shape, run: () => void, shown = item): Cell {
    const look = tile(item, shape, shown !== item);
    return Object.assign(look, { id: item.id, run, onFocus: () => this.actions.describe(shown) });
  }

  /** The home continues a series or a book, and begins anything else. */
  private async playText({ id, nextId, audiobook, collection, photoAlbum }: Item): Promise<string> {
    if (collection === "month" || photoAlbum) return t("Slide show");
    const next = nextId && (await this.item(nextId));
    if (next ? next.positionMs : audiobook && isBookBegun(await this.whole(`parent=${id}`)))
      return tAs("playback", "Continue");
    return next ? t("Play {episode}", { episode: episodeNumber(next) }) : t("Play");
  }

  private container(id: string): Page {
    return async (rows) => {
      const item = await this.item(id);
      const buttons = this.playButtons({ item: id }, await this.playText(item));
      const { collection = "", audiobook } = item;
      if (audiobook || !/album|artist|genre|playlist/.test(collection)) buttons.pop();
      this.addButtons(rows, buttons, () => this.actions.describe(item));
      await this.addGrid(rows, `parent=${id}`, item);
    };
  }

  /** A film, or an episode that was begun, with its whole plot and its credits. */
  private film(id: string): Page {
    return async (rows) => {
      const item = await this.item(id);
      const { positionMs = 0 } = item;
      // The place that "Play from the beginning" has overwritten stays on offer.
      const { entries } = await this.actions.get<History>(`history?limit=3&item=${id}`);
      const formerMs = entries.filter(({ kind }) => kind === "jump")[0]?.positionMs || 0;
      const play = (wish: PlayWish) => this.actions.play(Object.assign(wish, { item: id }));
      const goOn = (ms: number, wish: PlayWish) =>
        pill(t("Continue at {place}", { place: clock(ms / 1000) }), () => play(wish));
      const again = pill(positionMs ? t("Play from the beginning") : t("Play"), () =>
        play({ resume: false }),
      );
      const resume = positionMs ? [goOn(positionMs, { resume: true })] : [];
      if (formerMs > positionMs) resume.push(goOn(formerMs, { positionMs: formerMs }));
      this.addButtons(rows, [...resume, again], () =>
        this.actions.describe(Object.assign({}, item, { plot: "" })),
      );
      const cast = item.cast?.slice(0, castMax).map(({ name }) => name);
      const credit = (label: string, names?: string[]) => names && `${label}: ${names.join(", ")}`;
      for (const text of [
        item.plot,
        credit(t("Director"), item.directors),
        credit(t("Cast"), cast),
      ])
        if (text) make("p", "", text, rows.element);
    };
  }

  one(query: string, offset: number): Promise<Listing> {
    return this.actions.get<Listing>(`items?limit=1&${query}&offset=${offset}`);
  }

  private playButtons(wish: PlayWish, text = t("Play")): Cell[] {
    return [
      pill(text, () => this.actions.play(wish)),
      pill(t("Shuffle"), () => this.actions.play(Object.assign({ shuffle: true }, wish))),
    ];
  }

  private addButtons(rows: Rows, buttons: Cell[], describe: () => void): void {
    rows.add(onFocus([...buttons, pill(t("Back"), () => this.actions.back())], describe));
  }

  private async addGrid(rows: Rows, query: string, parent?: Item, start = ""): Promise<void> {
    let shape: Shape | undefined;
    const addPage = async (from: string) => {
      const verb = `items?limit=${pageSize}&${query}${from}`;
      const { items: listed, next } = await this.actions.get<Listing>(verb);
      const items = listed.filter(({ missing }) => !missing);
      const only = items.length === 1 ? items[0] : undefined;
      if (only?.collection === "season") return this.addGrid(rows, `parent=${only.id}`, only);
      const look = (shape ??= shapeOf(items));
      const cells = items.map((item) => {
        // The songs of an album leave its title and cover above them.
        const shown = look === "song" && parent?.collection === "album" ? parent : item;
        return this.cell(item, look, () => this.choose(item, items, parent), shown);
      });
      while (cells.length > 0) rows.add(cells.splice(0, columns[look]), { isOfGrid: true });
      rows.more = next ? () => addPage(`&cursor=${encodeURIComponent(next)}`) : undefined;
    };
    await addPage(start);
  }

  /** A song, photo or clip plays among its neighbours. The home says what follows anything else. */
  choose(item: Item, listed: Item[], parent?: Item): void {
    const isFeature = item.kind === "video" && item.role !== "clip";
    const items = listed.filter(({ kind }) => kind === item.kind).map(({ id }) => id);
    if (item.kind === "container") this.actions.open(this.container(item.id));
    else if (item.role === "film" || (isFeature && item.positionMs))
      this.actions.open(this.film(item.id));
    else if (isFeature) this.actions.play({ item: item.id });
    else if (parent) this.actions.play({ item: parent.id, from: item.id });
    else if (item.audiobook) this.actions.play({ item: item.id, resume: true });
    else this.actions.play({ items, index: items.indexOf(item.id) });
  }
}
