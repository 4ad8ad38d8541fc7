// How the streams of each home reach this device.

import { get } from "../requests/client";
import { homePath } from "../requests/library";
import { wifiOrigin } from "../requests/wifi";
import type { Home, StreamPath } from "../api/types";
import { homeName } from "../text/format";
import { pathName, rate, roundTrip } from "../text/path";
import { useLoad } from "../ui/use_load";
import { homes, signedIn } from "../state/session";
import { mayUseWifi } from "../state/wifi";
import { Panel } from "../ui/entry";
import { Loaded } from "../ui/states";
import { WifiPanel, wifiReason } from "./wifi";
import { homeWords, t, tAs } from "../words/words";

const refreshMs = 5000;

async function timed<T>(request: () => Promise<T>): Promise<[T, number]> {
  const began = performance.now();
  const answer = await request();
  return [answer, performance.now() - began];
}

function browsersPath(): [path: string, reason: string] {
  if (signedIn()?.kind === "local")
    return [pathName("local"), t("This page comes from the home, so no relay is needed.")];
  if (!mayUseWifi.value)
    return [pathName("lan"), t("You have opened the home's address in its own network.")];
  return [
    wifiOrigin.value ? t("Over the home's wifi") : t("Over the home's web address"),
    wifiReason(),
  ];
}

/** A home cannot see the way to a browser, so the browser times its own request. */
function FromHome({ ms }: { ms: number }) {
  const [path, reason] = browsersPath();
  return (
    <dl>
      <dt>{tAs("through the network", "Path")}</dt>
      <dd>{path}</dd>
      <dt>{t("Reason")}</dt>
      <dd>{reason}</dd>
      <dt>{t("Round trip")}</dt>
      <dd>{roundTrip(ms)}</dd>
    </dl>
  );
}

function FromGateway({ path }: { path: StreamPath }) {
  return (
    <dl>
      <dt>{tAs("through the network", "Path")}</dt>
      <dd>{pathName(path.path)}</dd>
      <dt>{t("Reason")}</dt>
      <dd>{homeWords(path.reason)}</dd>
      <dt>{t("Round trip")}</dt>
      <dd>{roundTrip(path.roundTripMs)}</dd>
      <dt>{tAs("of data", "Rate")}</dt>
      <dd>{rate(path.bytesPerSecond)}</dd>
    </dl>
  );
}

function PathOf({ home }: { home: Home }) {
  const url = `${homePath(home.id)}/path`;
  const answer = useLoad(() => timed(() => get<StreamPath>(url)), url, refreshMs);
  return (
    <Loaded of={answer}>
      {([path, ms]) => (path.path === "local" ? <FromHome ms={ms} /> : <FromGateway path={path} />)}
    </Loaded>
  );
}

export function ConnectionPage() {
  return (
    <>
      {homes.value?.map((home) => (
        <Panel key={home.id} title={homeName(home)}>
          {home.online ? <PathOf home={home} /> : <p>{t("This home is offline.")}</p>}
        </Panel>
      ))}
      {mayUseWifi.value && <WifiPanel />}
    </>
  );
}
