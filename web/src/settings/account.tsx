import { useState } from "preact/hooks";
import { get, withQuery } from "../requests/client";
import type { Event as AccountEvent, Events, Usage } from "../api/types";
import { bytes, facts, when } from "../text/format";
import { linkedInvitation } from "../state/invitation";
import { useLoad } from "../ui/use_load";
import { can } from "../state/session";
import { Button } from "../ui/controls";
import { Entry, Panel } from "../ui/entry";
import { Loaded } from "../ui/states";
import { OwnAvatar } from "./avatar";
import { DevicesPanel, PairingPanel } from "./devices";
import { deviceName, fetchHousehold, friendName, type Household } from "./household";
import { Join, NeedsServer, RecoveryKey, useSetup } from "./join";
import { SharesPanel } from "./shares";
import { homeWords, rich, t } from "../words/words";

/** One page of events, and below it the next one once that is asked for. */
function Events({ household, cursor }: { household: Household; cursor?: string }) {
  const [showsMore, setShowsMore] = useState(false);
  const path = withQuery("/account/events", { limit: 10, cursor });
  const page = useLoad(() => get<Events>(path));
  const entry = ({ number, at, what, device, name, kind, account, share, by }: AccountEvent) => {
    const named = name ?? deviceName(household, device);
    const friend = account && friendName(household, account);
    const told = friend
      ? t("{device} with {friend}", { device: named, friend })
      : facts(named, kind && homeWords(kind));
    const subject = share ? t("share {number}", { number: `${share}` }) : told;
    const [time, event] = [when(at), homeWords(what)];
    return (
      <Entry
        key={number}
        title={subject ? `${event}: ${subject}` : event}
        about={
          by
            ? t("{time}, by {device}", { time, device: deviceName(household, by) })
            : t("{time}, by the recovery key", { time })
        }
      />
    );
  };
  return (
    <Loaded of={page}>
      {({ events, next }) => (
        <>
          <ul class="entries">{events.map(entry)}</ul>
          {next && !showsMore && (
            <Button onClick={() => setShowsMore(true)}>{t("Show earlier events")}</Button>
          )}
          {next && showsMore && <Events household={household} cursor={next} />}
        </>
      )}
    </Loaded>
  );
}

/** Shows nothing where the usage is not available, as on a device that only looks. */
function Usage() {
  const { value } = useLoad(() => get<Usage>("/account/usage"));
  if (!value) return null;
  if (value.suspended)
    return (
      <p class="problem">
        {t("This account is suspended, so it plays only at home. Contact the server's operator.")}
      </p>
    );
  const size = bytes(value.toPlayers + value.toHomes);
  return (
    <p class={value.usedUp ? "problem" : undefined}>
      {value.quota
        ? t("Relayed this month: {size} of {quota}.", { size, quota: bytes(value.quota) })
        : t("Relayed this month: {size}.", { size })}
      {value.usedUp && ` ${t("The quota is used up. Ask the server's operator for more.")}`}
    </p>
  );
}

function Account() {
  const load = useLoad(fetchHousehold);
  const panels = (household: Household) => {
    const { name, words, manages, events } = household.account;
    const props = { household, reload: load.reload };
    return (
      <>
        <Panel title={name}>
          <OwnAvatar {...household.account} />
          <p>
            {rich("All devices of this account show these words: {words}", {
              words: <strong>{words}</strong>,
            })}
          </p>
          <Usage />
          {!manages && (
            <p>
              {rich(
                "You can only look here, because no manager of the account is on this computer. Make one with {command}, or open this page where one is.",
                { command: <code>hearth pair --new --kind manager</code> },
              )}
            </p>
          )}
        </Panel>
        {manages && <PairingPanel {...props} />}
        <DevicesPanel {...props} />
        <SharesPanel {...props} />
        <Panel title={t("History")}>
          <Events key={events} household={household} />
        </Panel>
      </>
    );
  };
  return <Loaded of={load}>{panels}</Loaded>;
}

/** What a home that skipped a step of its first run still has to do. */
function Unfinished() {
  const { value: setup, reload } = useSetup();
  const key = setup?.join.recoveryKey;
  if (key)
    return (
      <Panel title={t("Save your recovery key")}>
        <RecoveryKey text={key} onSaved={reload} />
      </Panel>
    );
  if (setup?.joined && linkedInvitation && !setup.account)
    return (
      <p role="status">
        {t("This home has joined a service already, so the invitation is not used.")}
      </p>
    );
  if (!setup || setup.joined) return null;
  return (
    <Panel title={t("Join a server")}>
      <NeedsServer />
      <Join setup={setup} reload={reload} />
    </Panel>
  );
}

export function AccountPage() {
  return (
    <>
      {can("setup") && <Unfinished />}
      {can("account") && <Account />}
    </>
  );
}
