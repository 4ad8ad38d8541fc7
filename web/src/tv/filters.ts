// The films or series of the household's TV, below the filters and orders that a phone has.

import { t } from "../words/words";
import type { Actions, Page, Pages } from "./pages";
import { onFocus, pill } from "./rows";

/** A value of a parameter, and its text. The first of a list is the usual one. */
type Option = [value: string, text: string];

const orders: Option[] = [
  ["", t("By title")],
  ["-date", t("By year")],
  ["-added", t("Recently added")],
];
const optionsInRow = 5;

export function filteredPage(pages: Pages, actions: Actions, view: string, title: string): Page {
  const all = `view=${view}`;
  const chosen: Record<string, string> = {};
  let list = pages.lettered(all);
  const set = (name: string, value: string) => {
    chosen[name] = value;
    const parts = Object.keys(chosen).map(
      (key) => chosen[key] && `&${key}=${encodeURIComponent(chosen[key])}`,
    );
    list = pages[chosen.sort ? "list" : "lettered"](all + parts.join(""));
  };
  const choice = (name: string, options: Option[]) => {
    const current = options.filter(([value]) => value === chosen[name])[0] ?? options[0];
    const page: Page = (rows) => {
      const cells = options.map((one) =>
        pill(one[1], () => (set(name, one[0]), actions.back()), one === current),
      );
      while (cells[0]) rows.add(cells.splice(0, optionsInRow), { isOfGrid: true });
      return Promise.resolve();
    };
    return current && options[1] ? [pill(current[1], () => actions.open(page), !!current[0])] : [];
  };
  const facet = (name: string, any: string, facets: { name: string }[] = []) =>
    choice(name, [["", any], ...facets.map((one): Option => [one.name, one.name])]);
  const turn = () => (set("unwatched", chosen.unwatched ? "" : "1"), actions.reload());
  return async (rows) => {
    const { filters, childCount } = await pages.item((await pages.one(all, 0)).id);
    if (!childCount) return;
    const cells = [
      pill(t("Unwatched"), turn, !!chosen.unwatched),
      ...facet("genre", t("All genres"), filters?.genres),
      ...facet("collection", t("All collections"), filters?.collections),
      ...choice("sort", orders),
    ];
    rows.add(
      onFocus(cells, () => actions.say([title, rows.length > 1 ? "" : t("Nothing was found.")])),
    );
    await list(rows);
    if (!rows.place[0]) rows.select(1, 0);
  };
}
