// Where a login, link or app password works: at the LAN address, the public one, or both.

import { t } from "../words/words";

interface Grant {
  url?: string;
  lanOnly?: boolean;
  lanUrl?: string;
}

/** For a line in a list. */
export const lanOnlyNote = ({ lanOnly }: Grant) => lanOnly && t("Home network only");

export const personNote = ({ person }: { person?: string }) =>
  person && t("For {person}", { person });

/** Says where `url` works, unless that is everywhere. */
export function reachOf({ url, lanOnly, lanUrl }: Grant): string {
  if (lanOnly) return t("It works only in the home's network.");
  if (url?.startsWith("https:")) return "";
  return lanUrl
    ? t("This address can be reached only in the home's network.")
    : t("It works only on the home's computer until phones are let in under Settings.");
}

/** The hosts that an invitation in its exact form leads to, or else "". */
export function serversOf(invitation: string): string {
  const [, addresses = ""] = /^hearth:\/\/([\w.:,[\]-]+)\/\w+\/\w+$/.exec(invitation.trim()) ?? [];
  return [...new Set(addresses.split(",").map((one) => one.replace(/:\d+$/, "")))].join(", ");
}
