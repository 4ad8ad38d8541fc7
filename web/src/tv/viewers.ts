// Who is watching. The page only names a viewer: the home decides whether it may, and what it gets.

import type { Item } from "../api/types";
import { t } from "../words/words";
import { onFocus, pill, type Rows } from "./rows";
import { tile } from "./tiles";

/** The TV's own person has no id, and the owner no name. */
export interface Viewer {
  id: string;
  name: string;
}

export class Viewers {
  all: Viewer[] = [];
  private chosen: string | undefined;

  constructor(
    private readonly onChosen: () => void,
    private readonly say: (texts: string[]) => void,
  ) {}

  /** Undefined while the TV has to ask. */
  get current(): Viewer | undefined {
    const isPlain = this.all.filter(({ id }) => id).length < 2;
    return (
      this.all.filter(({ id }) => id === this.chosen)[0] ?? (isPlain ? this.all[0] : undefined)
    );
  }

  /** Makes a request that of the current viewer. */
  named(verb: string): string {
    const id = this.current?.id;
    return id ? `${verb}${verb.indexOf("?") < 0 ? "?" : "&"}viewer=${id}` : verb;
  }

  addRow(rows: Rows): void {
    const cells = this.all.map((viewer) => {
      const choose = () => {
        this.chosen = viewer.id;
        this.onChosen();
      };
      const title = viewer.name || t("Owner");
      return this.current
        ? pill(title, choose, viewer === this.current)
        : Object.assign(tile({ title } as Item, "square", false), { run: choose });
    });
    if (cells.length > 1) rows.add(onFocus(cells, () => this.say([t("Who is watching?")])));
  }
}
