// What is wrong with the home, for its owner.

import { mdiAlertCircleOutline } from "@mdi/js";
import { get } from "../requests/client";
import type { HomeHealth } from "../api/types";
import { useLoad } from "../ui/use_load";
import { can } from "../state/session";
import { Icon } from "../ui/controls";
import { homeWords, t } from "../words/words";

const pageOfCheck: Record<string, string> = {
  backup: "backups",
  "backup-disk": "backups",
  folders: "library",
  dlna: "dlna",
};

/** For the start screen. It shows nothing while all is well, or to anybody but an owner. */
export function HomeAlerts() {
  const isOwner = can("manage");
  const health = useLoad(
    async () => (isOwner ? get<HomeHealth>("/manage/health") : undefined),
    `${isOwner}`,
    15_000,
  );
  const summaries = new Map(health.value?.findings.map(({ check, summary }) => [check, summary]));
  return (
    <>
      {[...summaries].map(([check, summary]) => (
        <div key={check} class="failure" role="alert">
          <Icon path={mdiAlertCircleOutline} />
          <p>{homeWords(summary)}</p>
          <a class="button" href={`#/settings/${pageOfCheck[check] ?? "health"}`}>
            {t("Details")}
          </a>
        </div>
      ))}
    </>
  );
}
