// What is wrong with the home, for its owner.

import { mdiAlertCircleOutline } from "@mdi/js";
import { get, send } from "../requests/client";
import { fetchLinks, mayShare } from "../library/links";
import type { HomeHealth, Link } from "../api/types";
import { useLoad } from "../ui/use_load";
import { checkedLinks, doubtsOf } from "../state/preferences";
import { can, homeId } from "../state/session";
import { Button, Icon } from "../ui/controls";
import { lazy } from "../ui/states";
import { homeWords, t } from "../words/words";

const pageOfCheck: Record<string, string> = {
  backup: "backups",
  "backup-disk": "backups",
  folders: "library",
  dlna: "dlna",
  "dlna-folders": "dlna",
};

const LinkAlert = lazy(async () => (await import("./link_check")).LinkAlert);

const awaitsCheck = (link: Link) => link.needsCheck && !checkedLinks.value.includes(doubtsOf(link));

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
  const home = homeId.value;
  const links = useLoad(() => fetchLinks(home), `${home} ${mayShare(home)}`, 60_000);
  // One at a time, because an upgrade may put many links in doubt.
  const doubted = links.value?.links.find(awaitsCheck);
  const { version } = health.value?.newer ?? {};
  const news =
    summaries.get("replaced") ?? (version && t("Hearth {version} is available.", { version }));
  summaries.delete("replaced");
  const approve = () => send("POST", "/manage/networks").then(health.reload);
  return (
    <>
      {news && (
        <a class="banner" href="#/settings/health">
          {news}
        </a>
      )}
      {doubted && <LinkAlert key={doubted.id} link={doubted} onChange={links.reload} />}
      {[...summaries].map(([check, summary]) => (
        <div key={check} class="failure" role="alert">
          <Icon path={mdiAlertCircleOutline} />
          <p>{summary}</p>
          {check === "network" && <Button onClick={approve}>{t("This network is mine")}</Button>}
          <a class="button" href={`#/settings/${pageOfCheck[check] ?? "health"}`}>
            {t("Details")}
          </a>
        </div>
      ))}
    </>
  );
}
