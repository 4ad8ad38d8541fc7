// What the API answers: every schema of nodes/home/api/openapi.json, under its own name.
// `npm run types` generates them. Import only types from there, because a build lacks the file.

import type * as Api from "../../generated/openapi";

export type * from "../../generated/openapi";

/** The app adds the home that listed the item, and keeps a month's title, as "2024-07". */
export type Item = Api.Item & {
  home: string;
  month?: string;
  /** Of an entry of a kept list: the library has lost it. */
  hasLeft?: boolean;
  /** It stands for what a waiting change adds to a list. It is `missing` too. */
  isWaiting?: boolean;
};
export type Version = Api.Item;
export type Page = Omit<Api.Page, "items"> & { items: Item[] };
export type Ability = keyof NonNullable<Api.Session["can"]>;
