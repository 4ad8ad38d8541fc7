// Walks through the app. It follows one link of each kind, and presses one button of each kind on
// the screens and in the dialogs that they open. A kind is a label with its item's kind for a title.

import type { Page, Request } from "playwright-core";
import { findings, makeTransparent, screenshot, until } from "./browser";
import { pageScript } from "./page_script";
import type * as inPage from "./tour_page";

type InPage = typeof inPage;
export type View = Awaited<ReturnType<InPage["look"]>>;

/** A screen, and the labels of the buttons that lead from there to a dialog. */
export interface Path {
  hash: string;
  labels: string[];
}

export interface Plan {
  /** The kinds of the library's items, by their ids and by their titles. */
  kinds: Map<string, string>;
  /** The page has the pseudo-language. */
  isPseudo?: boolean;
  /** Whether to check the looks of each screen and dialog, and not only that it works. */
  inspects?: boolean;
  /** Narrows the tour to the screens that it accepts, by their kind. */
  visits?: (screen: string) => boolean;
  /** Narrows it to the buttons that it accepts, by their kind. */
  presses?: (button: string, isInDialog: boolean) => boolean;
  /** Puts back what a button has taken out of a list. */
  refurnish?: () => Promise<void>;
  /** Starts the player, whose buttons belong to the tour, on this device. */
  play?: () => Promise<void>;
  /** Is called for the menu of each kind of item on each kind of screen. */
  onMenu?: (path: Path, view: View) => Promise<void>;
  /** Is called after an entry of an item's menu was used. */
  onEntry?: (path: Path, view: View) => Promise<void>;
}

const script = pageScript("tour");

/** These need a real display or receiver, or only leave. */
const neverPressed =
  /Full screen|Picture in picture|Chromecast|^\W*(Back|Close|Skip to the content)\b/;
/** Their buttons change the computer, reach other servers or undo, and have tests of their own. */
const onlyLookedAt = /^#\/(settings|screens|pair|undo)/;

const isMenuButton = (label = ""): boolean => label.includes("More for");

export class Tour {
  /** What is wrong, and where it was first seen. */
  readonly faults = new Map<string, string>();
  /** The kinds of the screens, dialogs and buttons so far. */
  readonly done = new Set<string>();
  private readonly scripts = new Set<Request>();
  private readonly screens: string[] = [];

  constructor(
    readonly page: Page,
    private readonly plan: Plan,
  ) {
    page.on("request", (one) => one.resourceType() === "script" && this.scripts.add(one));
    page.on("requestfinished", (one) => this.scripts.delete(one));
    page.on("requestfailed", (one) => this.scripts.delete(one));
  }

  /** Call this before the page loads the app. */
  static async install(page: Page): Promise<Page> {
    await page.addInitScript(script ?? "");
    if (!process.env.HEARTH_SCREENSHOTS) await page.addInitScript(makeTransparent);
    await page.emulateMedia({ reducedMotion: "reduce" });
    return page;
  }

  call<Name extends keyof InPage>(name: Name, ...values: Parameters<InPage[Name]>) {
    const called = this.page.evaluate(`tour.${name}(...${JSON.stringify(values)})`);
    return called as Promise<Awaited<ReturnType<InPage[Name]>>>;
  }

  /** Goes to the path's end. Gives nothing if one of its buttons is gone. */
  async follow({ hash, labels }: Path): Promise<View | undefined> {
    let view: View | undefined = await this.settled(await this.call("visit", hash));
    for (const label of labels) view &&= await this.press(label);
    return view;
  }

  async press(label: string): Promise<View | undefined> {
    const view = await this.call("press", label);
    return view && this.settled(view);
  }

  /** Waits for what the last press must bring about. */
  async until(what: string, holds: (view: View) => unknown): Promise<View> {
    await until(what, async () => !!holds(await this.call("look")));
    return this.settled(await this.call("look"));
  }

  note({ hash, labels }: Path, faults: string[]): void {
    const place = [hash, ...labels].map((step) => this.kindOf(step)).join(" › ");
    for (const fault of faults) this.faults.set(fault, this.faults.get(fault) ?? place);
  }

  /** Returns the faults. */
  async run(...starts: string[]): Promise<string[]> {
    starts.forEach((hash) => this.discover(hash));
    for (const hash of this.screens) await this.explore({ hash, labels: [] });
    return [...this.faults].map(([fault, place]) => `${place}: ${fault}`);
  }

  /** Parts of the app are fetched when they are first needed. */
  private async settled(view: View): Promise<View> {
    if (this.scripts.size === 0) return view;
    await until("the app is loaded", () => this.scripts.size === 0);
    return this.settled(await this.call("look"));
  }

  private kindOf(text: string): string {
    const names = [...this.plan.kinds].sort(([one], [other]) => other.length - one.length);
    return names
      .reduce((rest, [name, kind]) => rest.replaceAll(name, `<${kind}>`), text)
      .replace(/=[^& ]*|[^ -/:-~…›]/g, "")
      .replace(/\s+/g, " ")
      .trim();
  }

  private isNew(kind: string): boolean {
    return this.done.size < this.done.add(kind).size;
  }

  private discover(hash: string): void {
    const kind = this.kindOf(hash);
    if ((this.plan.visits?.(kind) ?? true) && this.isNew(kind)) this.screens.push(hash);
  }

  /** The kind of a dialog. Those of an item's menu go by the item's kind. */
  private dialogOf({ labels }: Path, { dialogs }: View): string {
    return this.kindOf((isMenuButton(labels.at(-1)) ? labels : dialogs).at(-1) ?? "");
  }

  /** An item's menu is opened on every screen, and a form is sent for every kind of item. */
  private keyOf(path: Path, view: View, label: string): string {
    const isPrimary = view.primaries.includes(label);
    const isOfScreen = isPrimary || isMenuButton(label) || path.hash.includes("watch");
    const menu = isPrimary ? path.labels.filter(isMenuButton).join() : "";
    const within = this.dialogOf(path, view) || (isOfScreen ? path.hash : "");
    return this.kindOf(`${menu}${within} › ${label}`);
  }

  private nextButton(path: Path, view: View): string | undefined {
    const { buttons } = view;
    // A question is answered with Cancel, so that what it is about stays.
    const isQuestion = path.labels.length > 0 && buttons.some((one) => one.includes("Cancel"));
    if (onlyLookedAt.test(path.hash) || isQuestion) return undefined;
    const isWanted = (label: string) =>
      !neverPressed.test(this.kindOf(label)) &&
      (this.plan.presses?.(this.kindOf(label), path.labels.length > 0) ?? true);
    // The last track of a list shows more than its first.
    return [...buttons]
      .reverse()
      .find((one) => isWanted(one) && this.isNew(this.keyOf(path, view, one)));
  }

  private async inspect(path: Path, view: View, isNew: boolean): Promise<void> {
    const { isPseudo = false, inspects } = this.plan;
    this.note(path, view.failures);
    if (!onlyLookedAt.test(path.hash)) this.note(path, view.problems);
    view.links.forEach((hash) => this.discover(hash));
    const notice = this.kindOf(view.notices.at(-1) ?? "");
    if (inspects && notice && this.isNew(notice))
      this.note(path, await findings(this.page, ".notices"));
    if (inspects || isPseudo) this.note(path, await this.call("faults", isPseudo));
    if (!inspects || !isNew) return;
    // The pseudo-language pads a label and its text differently.
    const applies = (finding: string) => !isPseudo || !finding.startsWith("label-content-name");
    this.note(path, (await findings(this.page)).filter(applies));
    await screenshot(this.page, `tour ${this.kindOf([path.hash, ...path.labels].join(" "))}`);
  }

  /** Returns to the path's end by the shortest way. It has shown `last` there before. */
  private async reach(path: Path, last?: View): Promise<View | undefined> {
    const now = await this.call("look");
    const shows = (dialogs?: string[]) =>
      now.hash === last?.hash && now.dialogs.join() === dialogs?.join();
    if (this.plan.play && (now.isRemote || !now.hasQueue)) await this.plan.play();
    else if (shows(last?.dialogs)) return now;
    else if (shows(last?.dialogs.slice(0, -1)) && now.buttons.includes(path.labels.at(-1) ?? ""))
      return this.press(path.labels.at(-1) ?? "");
    const view = await this.follow(path);
    if (view || !this.plan.refurnish) return view;
    await this.plan.refurnish();
    return this.follow(path);
  }

  private async explore(path: Path, opened?: View): Promise<void> {
    let view = opened ?? (await this.reach(path));
    if (!view) return;
    // The tour is many cases in one, and the runner's deadline begins anew with each such line.
    if (path.labels.length < 2) console.log(`${this.kindOf(path.labels[0] ?? path.hash)} ... `);
    const isMenu = isMenuButton(path.labels.at(-1));
    await this.inspect(path, view, !opened || this.isNew(`dialog ${this.dialogOf(path, view)}`));
    if (isMenu && this.plan.onMenu) {
      await this.plan.onMenu(path, view);
      view = await this.reach(path, view);
    }
    for (
      let label;
      view && (label = this.nextButton(path, view));
      view = await this.reach(path, view)
    )
      await this.use({ ...path, labels: [...path.labels, label] }, view, isMenu);
  }

  /** Presses the path's last button, which is in the view `before`. */
  private async use(path: Path, before: View, isEntry: boolean): Promise<void> {
    let after = await this.press(path.labels.at(-1) ?? "");
    if (!after) return;
    if (isEntry) after = await this.until(`${path.labels.join()} works`, ({ effects }) => effects);
    const [was, is] = [before.dialogs, after.dialogs];
    if (is.length >= was.length && is.at(-1) !== was.at(-1)) await this.explore(path, after);
    else await this.inspect(path, after, false);
    this.discover(after.hash);
    if (isEntry) await this.plan.onEntry?.(path, after);
  }
}
