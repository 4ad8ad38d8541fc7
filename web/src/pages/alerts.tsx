// What is wrong with the home, for its owner.

import { mdiAlertCircleOutline } from "@mdi/js";
import { get } from "../requests/client";
import { homePath } from "../requests/library";
import type { HomeHealth, Link, Links } from "../api/types";
import { useLoad } from "../ui/use_load";
import { checkedLinks, doubtsOf } from "../state/preferences";
import { can, homeId } from "../state/session";
import { Icon } from "../ui/controls";
import { homeWords, t } from "../words/words";

const pageOfCheck: Record<string, string> = {
  backup: "backups",
  "backup-disk": "backups",
  folders: "library",
  dlna: "dlna",
  links: "links",
};

function awaitsCheck(link: Link): boolean {
  const hasExpired = Date.parse(link.expiresAt ?? "") < Date.now();
  return !!link.needsCheck && !hasExpired && !checkedLinks.value.includes(doubtsOf(link));
}

/** For the start screen. It shows nothing while all is well, or to anybody but an owner. */
export function HomeAlerts() {
  const isOwner = can("manage");
  const health = useLoad(
    async () => (isOwner ? get<HomeHealth>("/manage/health") : undefined),
    `${isOwner}`,
    15_000,
  );
  const summaries = new Map(
    health.value?.findings.map(({ check, summary }) => [check, homeWords(summary)]),
  );
  const links = useLoad(
    async () => (isOwner ? get<Links>(`${homePath(homeId.value)}/links`) : undefined),
    `${isOwner}`,
  );
  if (links.value?.links.some(awaitsCheck)) {
    summaries.set("links", t("The files behind a link have changed. Check what it may share."));
  }
  const { version } = health.value?.newer ?? {};
  const news =
    summaries.get("replaced") ?? (version && t("Hearth {version} is available.", { version }));
  summaries.delete("replaced");
  return (
    <>
      {news && (
        <a class="banner" href="#/settings/health">
          {news}
        </a>
      )}
      {[...summaries].map(([check, summary]) => (
        <div key={check} class="failure" role="alert">
          <Icon path={mdiAlertCircleOutline} />
          <p>{summary}</p>
          <a class="button" href={`#/settings/${pageOfCheck[check] ?? "health"}`}>
            {t("Details")}
          </a>
        </div>
      ))}
    </>
  );
}
