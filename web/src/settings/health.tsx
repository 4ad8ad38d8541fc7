// The home's version, and what `hearth doctor` finds.

import { mdiRefresh } from "@mdi/js";
import { useState } from "preact/hooks";
import { get, request, send, sentence } from "../requests/client";
import type { HomeHealth } from "../api/types";
import { useLoad } from "../ui/use_load";
import { isAtLanAddress } from "../state/session";
import { Button } from "../ui/controls";
import { Panel } from "../ui/entry";
import { Failure, Loaded, Loading } from "../ui/states";
import { homeWords, rich, t } from "../words/words";

const doctorPatienceMs = 120_000;

async function runDoctor(): Promise<HomeHealth> {
  const answer = await request("/manage/doctor", { method: "POST", patienceMs: doctorPatienceMs });
  return (await answer.json()) as HomeHealth;
}

/** The home's summary of a finding, with what it cannot know of this browser. */
export function summaryOf({ check, summary }: HomeHealth["findings"][number]): string {
  return check === "access" && isAtLanAddress()
    ? `${homeWords(summary)} ${t("Links that were not made at this address are listed on the home's computer.")}`
    : homeWords(summary);
}

export function Finding({ summary, detail }: { summary: string; detail: string }) {
  return (
    <>
      <Failure error={summary} />
      <details>
        <summary>{t("Technical details")}</summary>
        <p class="about" dir="auto">
          {sentence(detail)}
        </p>
      </details>
    </>
  );
}

function Version({ version, commit, newer, canRestart }: HomeHealth) {
  const build = commit ? `${version} (${commit})` : version;
  const host = newer && new URL(newer.site).host;
  // Anybody on the way could change a download from a site without a certificate.
  const site = newer?.site.startsWith("https:") ? (
    <a href={newer.site} target="_blank" rel="noreferrer">
      {host}
    </a>
  ) : (
    <code>{host}</code>
  );
  return (
    <>
      <p>{t("This home runs Hearth {version}.", { version: build })}</p>
      {newer && (
        <>
          <p>
            {t("Hearth {version} is available.", { version: newer.version })}{" "}
            {rich("On the home's computer, download it from {site}, and run this in a terminal:", {
              site,
            })}
          </p>
          {/* Ubuntu's App Center shows a newer file as installed, and cannot install it. */}
          <p>
            <code>{`sudo apt install "$(xdg-user-dir DOWNLOAD)"/hearth_${newer.version}*.deb`}</code>
          </p>
          <p>
            <a href="/manual/docs/install.html#upgrade" target="_blank" rel="noreferrer">
              {t("How to upgrade a tarball or a container")}
            </a>
          </p>
        </>
      )}
      {canRestart && (
        <>
          <p>{t("The home restarts by itself once nothing has played for ten minutes.")}</p>
          <Button onClick={() => send("POST", "/manage/restart")}>{t("Restart now")}</Button>
        </>
      )}
    </>
  );
}

export function HealthPage() {
  const [round, setRound] = useState(0);
  const known = useLoad(() => get<HomeHealth>("/manage/health"), `${round}`, 3000);
  const { value, error } = useLoad(runDoctor, `${round}`);
  // These change while the page is open, as the home restarts.
  const lasting = value?.findings.filter(({ check }) => check !== "replaced") ?? [];
  // The doctor stops at the first broken step, so it may not get to what the home knows already.
  const unreached = known.value?.findings.filter(
    ({ check }) => !lasting.some((found) => found.check === check),
  );
  const findings = [...lasting, ...(unreached ?? [])];
  return (
    <>
      <Panel title={t("Health")}>
        {error !== undefined && <Failure error={error} />}
        {!value && error === undefined && <Loading text={t("Checking the home …")} />}
        {value && findings.length === 0 && <p role="status">{t("All is well.")}</p>}
        {findings.map((finding) => (
          <Finding key={finding.detail} summary={summaryOf(finding)} detail={finding.detail} />
        ))}
        <Button icon={mdiRefresh} onClick={() => setRound(round + 1)}>
          {t("Check again")}
        </Button>
      </Panel>
      <Panel title={t("Version")}>
        <Loaded of={known}>{(health) => <Version {...health} />}</Loaded>
      </Panel>
    </>
  );
}
