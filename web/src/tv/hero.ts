// The upper part of the TV's library, which describes what has the focus.

import type { Item } from "../api/types";
import { make } from "./rows";
import { factsOf, sized, titleOf } from "./tiles";

/** A held key passes many items, whose backdrops are not fetched. */
const restMs = 250;

export class Hero {
  private readonly backdrop: HTMLImageElement;
  private readonly lines: HTMLElement[];
  private wanted = "";

  constructor(parent: HTMLElement) {
    this.backdrop = make("img", "backdrop", "", parent) as HTMLImageElement;
    this.backdrop.alt = "";
    this.backdrop.hidden = true;
    this.backdrop.onload = () => (this.backdrop.hidden = this.backdrop.src !== this.wanted);
    make("div", "shade", "", parent);
    const box = make("div", "hero", "", parent);
    this.lines = [make("h1", "", "", box), make("p", "facts", "", box), make("p", "", "", box)];
    for (const line of this.lines) line.dir = line.className ? "" : "auto";
  }

  describe(item: Item): void {
    const picture = sized(item.backdropUrl ?? item.thumbnailUrl, 800);
    this.say([titleOf(item), factsOf(item), item.plot ?? ""], picture);
  }

  /** `texts` are a title, facts and a longer text. */
  say(texts: string[], picture = ""): void {
    this.lines.forEach((line, at) => (line.textContent = texts[at] ?? ""));
    if (picture === this.wanted) return;
    this.wanted = picture;
    this.backdrop.hidden = true;
    setTimeout(() => picture && picture === this.wanted && (this.backdrop.src = picture), restMs);
  }
}
