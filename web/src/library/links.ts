// Which of the owner's items have a live share link.

import type { Links } from "../api/types";
import { get } from "../requests/client";
import { homePath } from "../requests/library";
import { can, homes } from "../state/session";
import { mayAskHome } from "./contents";
import { useFresh } from "./use_fresh";

export const mayShare = (home: string): boolean =>
  can("links") && mayAskHome() && !homes.value?.some(({ id, owner }) => id === home && owner);

/** The home lists no expired link. */
export async function fetchLinks(home: string): Promise<Links> {
  return mayShare(home) ? get<Links>(`${homePath(home)}/links`) : { links: [] };
}

/** The ids of the linked items. */
export async function fetchLinked(home: string): Promise<Set<string>> {
  const { links, unlistedItems = [] } = await fetchLinks(home);
  return new Set([...links.map(({ item }) => item), ...unlistedItems]);
}

export const useLinked = (home: string): Set<string> | undefined =>
  useFresh(() => fetchLinked(home), `${home} ${mayShare(home)}`, false).value;
