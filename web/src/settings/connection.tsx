// How the streams of each home reach this device.

import { get } from "../requests/client";
import { homePath } from "../requests/library";
import type { Home, StreamPath } from "../api/types";
import { homeName } from "../text/format";
import { pathName, rate, roundTrip } from "../text/path";
import { useLoad } from "../ui/use_load";
import { homes, signedIn } from "../state/session";
import { Panel } from "../ui/entry";
import { Loaded } from "../ui/states";

const refreshMs = 5000;

async function timed<T>(request: () => Promise<T>): Promise<[T, number]> {
  const began = performance.now();
  const answer = await request();
  return [answer, performance.now() - began];
}

/** A home cannot see the way to a browser, so the browser times its own request. */
function FromHome({ ms }: { ms: number }) {
  const isRemote = signedIn()?.kind !== "local";
  const address = location.protocol === "https:" ? "Over the home's web address" : pathName("lan");
  return (
    <dl>
      <dt>Path</dt>
      <dd>{isRemote ? address : pathName("local")}</dd>
      <dt>Reason</dt>
      <dd>
        {isRemote
          ? "A browser uses the address that you opened. Only a gateway can choose a direct path."
          : "This page comes from the home, so no relay is needed."}
      </dd>
      <dt>Round trip</dt>
      <dd>{roundTrip(ms)}</dd>
    </dl>
  );
}

function FromGateway({ path }: { path: StreamPath }) {
  return (
    <dl>
      <dt>Path</dt>
      <dd>{pathName(path.path)}</dd>
      <dt>Reason</dt>
      <dd>{path.reason}</dd>
      <dt>Round trip</dt>
      <dd>{roundTrip(path.roundTripMs)}</dd>
      <dt>Rate</dt>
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
          {home.online ? <PathOf home={home} /> : <p>This home is offline.</p>}
        </Panel>
      ))}
    </>
  );
}
