// Which of the owner's items have a live share link.

import type { Links } from "../api/types";
import { get } from "../requests/client";
import { homePath } from "../requests/library";
import { can, homes } from "../state/session";
import { mayAskHome } from "./contents";
import { useFresh } from "./use_fresh";
import { t } from "../words/words";

export const mayShare = (home: string): boolean =>
  can("links") && mayAskHome() && !homes.value?.some(({ id, owner }) => id === home && owner);

/** The home lists no expired link. */
export async function fetchLinks(home: string): Promise<Links> {
  return mayShare(home) ? get<Links>(`${homePath(home)}/links`) : { links: [] };
}

/** Says so if a new link will not work for a friend elsewhere. Without an answer, it says nothing. */
export async function warningFor(home: string): Promise<string | undefined> {
  const shown = await fetchLinks(home).catch(() => undefined);
  if (!shown || shown.publicUrl) return undefined;
  return shown.lanUrl
    ? t("This link will work only in the home's network, because the home has no public address.")
    : t("This link will work only on the home's computer, because the home has no public address.");
}

/** The ids of the linked items. */
export async function fetchLinked(home: string): Promise<Set<string>> {
  const { links, unlistedItems = [] } = await fetchLinks(home);
  return new Set([...links.map(({ item }) => item), ...unlistedItems]);
}

export const useLinked = (home: string): Set<string> | undefined =>
  useFresh(() => fetchLinked(home), `${home} ${mayShare(home)}`, false).value;
