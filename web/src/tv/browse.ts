// The library of the household's TV: a second script of /tv, which only such a TV loads. The
// arrow keys and OK reach everything, because many browsers keep the Back key for themselves.

import { homeWords, t } from "../words/words";
import { Hero } from "./hero";
import { menuFor } from "./menu";
import { nothingHere, type Page, type PlayWish } from "./pages";
import { placesOf, type Place } from "./places";
import { backKeys, post, type Library, type Screen, type Track } from "./protocol";
import { isMirrored, make, onFocus, pill, Rows, type Cell } from "./rows";
import { Viewers, type Viewer } from "./viewers";

/** Rows down and columns onward. The page and channel keys jump. */
const moves: Record<number, [number, number] | undefined> = {
  37: [0, isMirrored ? 1 : -1],
  38: [-1, 0],
  39: [0, isMirrored ? -1 : 1],
  40: [1, 0],
  33: [-5, 0],
  34: [5, 0],
  427: [-5, 0],
  428: [5, 0],
};
const okKey = 13;
const rowsAhead = 8;

async function read<T>(asked: Promise<Response>): Promise<T> {
  const answer = await asked.catch(() => Promise.reject(new Error(t("The home does not answer."))));
  const body = (await answer.json()) as T & { detail?: string };
  if (!answer.ok) throw new Error(homeWords(body.detail ?? ""));
  return body;
}

class TvLibrary implements Library {
  private readonly root = make("section", "", "", document.body);
  private readonly menuBox = make("section", "", "", document.body);
  private readonly hero = new Hero(this.root);
  private readonly tabs = new Rows(false);
  private readonly pageBox = make("div", "page", "", this.root);
  private readonly nowPlaying = pill(t("Now playing"), () => this.setOpen(false));
  private readonly places: Place[];
  private readonly tabCells: Cell[];
  private readonly viewers = new Viewers(
    () => this.openPlace(0, false),
    (texts) => this.hero.say(texts),
  );
  private placeAt = 0;
  /** The open page is the last. It has no rows until they have arrived. */
  private stack: { page: Page; rows?: Rows }[] = [];
  private isOnTabs = false;
  private menu: Rows | undefined;
  /** Undefined until the first orders have come. */
  private track: Track | null | undefined;
  /** OK was pressed, so the next song that begins is shown. */
  private isStarting = false;
  /** Rises with every load, so that a late answer to an earlier one is dropped. */
  private round = 0;

  constructor(private readonly screen: Screen) {
    [this.root.id, this.menuBox.id] = ["library", "menu"];
    this.menuBox.setAttribute("aria-label", t("Menu"));
    this.places = placesOf({
      get: (verb) => read(fetch(screen.path(this.viewers.named(verb)))),
      post: (verb, body) => this.post(verb, body),
      play: (wish) => this.play(wish),
      open: (page) => {
        this.isOnTabs = false;
        this.open([...this.stack, { page }]);
      },
      back: () => this.back(),
      reload: () => void this.load(),
      say: (texts, backdrop) => this.hero.say(texts, backdrop),
      describe: (item) => this.hero.describe(item),
      addViewers: (rows) => this.viewers.addRow(rows),
    });
    this.tabCells = this.places.map(([name], at) => pill(name, () => this.openPlace(at, false)));
    this.tabs.add([...this.tabCells, this.nowPlaying]);
    make("nav", "tabs", "", this.root).appendChild(this.tabs.element);
    // For the pointers of some remote controls.
    this.root.onwheel = ({ deltaY }) => this.move(deltaY > 0 ? 1 : -1, 0);
    addEventListener("popstate", () => this.onHistoryBack());
    this.close();
  }

  close(): void {
    this.track = undefined;
    this.round += 1;
    this.stack = [];
    this.setOpen(false);
  }

  follow(track: Track | null): void {
    const old = this.track;
    this.track = track;
    if (old !== undefined && old?.url === track?.url) return;
    this.nowPlaying.element.hidden = !track;
    // A song that follows another one does not interrupt who browses.
    const staysOpen = !this.root.hidden && !this.isStarting && !!old && track?.kind === "audio";
    this.isStarting = false;
    this.setOpen(!track || staysOpen);
  }

  onKey(code: number, heldMs = 0, key = ""): boolean {
    const move = moves[code];
    const isBack = backKeys.indexOf(code) >= 0;
    if (this.track === undefined) return false;
    if (!isBack && !history.state) history.pushState(true, "");
    if (this.menu) {
      if (code === okKey) this.menu.cell?.run();
      else if (isBack || (move && !this.menu.move(...move) && move[0])) this.showMenu();
      this.menu?.show(true);
    } else if (!this.root.hidden) {
      if (this.rows?.type?.(key)) return true;
      if (code === okKey) (this.isOnTabs ? this.tabs : this.rows)?.cell?.run();
      else if (isBack) this.back();
      else if (move) this.move(...move, heldMs);
    } else if (this.track && move?.[0]) {
      this.showMenu(menuFor(this.track, this.screen, () => this.setOpen(true)));
    } else if (this.track && isBack) {
      if (this.track.kind === "audio") this.setOpen(true);
      else if (!this.screen.decline()) this.screen.ask({ key: "stop" });
    } else {
      return false;
    }
    return code === okKey || isBack || !!move;
  }

  /** Some browsers turn Back into a step in their history. From the tabs, the next one leaves. */
  private onHistoryBack(): void {
    const isAtTop = !this.root.hidden && this.isOnTabs && this.stack.length === 1;
    this.onKey(backKeys[0] as number);
    if (!isAtTop) history.pushState(true, "");
  }

  private get rows(): Rows | undefined {
    return this.stack[this.stack.length - 1]?.rows;
  }

  private showMenu(menu?: Rows): void {
    this.menu = menu;
    this.menuBox.hidden = !menu;
    this.menuBox.textContent = "";
    if (menu) this.menuBox.appendChild(menu.element);
    menu?.show(true);
  }

  private setOpen(isOpen: boolean): void {
    const wasOpen = !this.root.hidden;
    this.root.hidden = !isOpen;
    (document.getElementById("stage") as HTMLElement).style.visibility = isOpen ? "hidden" : "";
    this.showMenu();
    if (!isOpen) return;
    if (!this.track) this.tabs.select(0, this.placeAt);
    if (this.stack.length === 0) return this.openPlace(0, false);
    this.draw();
    if (!wasOpen) void this.load(); // What was played has changed the marks and the shelves.
  }

  private openPlace(at: number, isOnTabs: boolean): void {
    [this.placeAt, this.isOnTabs] = [at, isOnTabs];
    this.tabs.select(0, at);
    this.tabCells.forEach(({ element }, each) => element.classList.toggle("chosen", each === at));
    this.open([{ page: (this.places[at] as Place)[1]() }]);
  }

  private open(stack: typeof this.stack): void {
    this.stack = stack;
    this.draw();
    void this.load();
  }

  private back(): void {
    if (this.stack.length > 1) return this.open(this.stack.slice(0, -1));
    if (this.isOnTabs && this.track) return this.setOpen(false);
    this.isOnTabs = true;
    this.draw();
  }

  /** A held key takes a row more with each second, and stops at the page's edge. */
  private move(down: number, right: number, heldMs = 0): void {
    if (!this.isOnTabs && heldMs) {
      this.rows?.move(down * Math.min(5, Math.ceil(heldMs / 1000)), right);
    } else if (!this.isOnTabs) {
      // The start of a row leads to the tabs too, which spares the way up through a long list.
      const isOnButtons = this.stack.length > 1 && this.rows?.place[0] === 0;
      this.isOnTabs = !this.rows?.move(down, right) && (down < 0 || (right < 0 && !isOnButtons));
    } else if (down > 0) {
      this.isOnTabs = false;
      this.tabs.select(0, this.placeAt);
    } else if (this.tabs.move(0, right)) {
      const at = this.tabs.place[1];
      if (at < this.places.length) return this.openPlace(at, true);
      if (!this.track) this.tabs.move(0, -1);
    }
    this.draw();
  }

  /** Fetches the open page anew, and keeps the focus where it was. */
  private async load(): Promise<void> {
    const round = (this.round += 1);
    const top = this.stack[this.stack.length - 1];
    if (!top) return;
    let rows = new Rows();
    try {
      const { viewers } = this;
      viewers.all = (await read<{ viewers: Viewer[] }>(fetch(this.screen.path("viewers")))).viewers;
      if (viewers.current) await top.page(rows);
      else viewers.addRow(rows);
      while (rows.more && rows.length <= (top.rows?.place[0] ?? 0)) await rows.more();
      if (top.rows) rows.selectAsIn(top.rows);
    } catch (error) {
      const explain = () => this.hero.say([t("This cannot be shown"), (error as Error).message]);
      const again = pill(t("Try again"), () => void this.load());
      rows = new Rows();
      rows.add(onFocus([again, pill(t("Back"), () => this.back())], explain));
    }
    if (round !== this.round) return;
    top.rows = rows;
    this.draw();
  }

  private draw(): void {
    const { rows } = this;
    if (this.root.hidden) return;
    if (this.pageBox.firstChild !== rows?.element) {
      this.pageBox.textContent = "";
      if (rows) this.pageBox.appendChild(rows.element);
    }
    if (rows?.length === 0) this.isOnTabs = true;
    const about = rows?.length === 0 ? nothingHere : "";
    // An album or a series keeps its heading for as long as its page is open.
    if (this.stack.length === 1 && (this.isOnTabs || !rows))
      this.hero.say([(this.places[this.placeAt] as Place)[0], "", about]);
    this.tabs.show(this.isOnTabs);
    rows?.show(!this.isOnTabs);
    const more = rows && rows.length - rows.place[0] < rowsAhead && rows.more;
    if (!more) return;
    rows.more = undefined;
    more().then(
      () => this.draw(),
      () => (rows.more = more),
    );
  }

  private post(verb: string, body: object): Promise<unknown> {
    return read(post(this.screen.path(this.viewers.named(verb)), body));
  }

  private play(wish: PlayWish): Promise<unknown> {
    this.isStarting = true;
    return this.post("play", wish).catch(({ message }: Error) => {
      this.isStarting = false;
      if (!this.root.hidden) this.hero.say([t("This cannot be played"), "", message]);
    });
  }
}

window.openLibrary = (screen) => new TvLibrary(screen);
