// The LAN address, at which phones in the home's own network play without a server.

import { get, send, sentence } from "../requests/client";
import type { LanStatus } from "../api/types";
import { useLoad, type Load } from "../ui/use_load";
import { Copyable } from "../ui/secret";
import { Failure, Loaded } from "../ui/states";
import { Switch } from "../ui/switch";

export const useLan = () => useLoad(() => get<LanStatus>("/lan"), "", 3000);

export function LanSwitch({ lan }: { lan: Load<LanStatus> }) {
  const turn = async (enabled: boolean) =>
    lan.set(await send<LanStatus>("PUT", "/lan", { enabled }));
  const content = ({ enabled, url, fixedBy, problem }: LanStatus) => (
    <>
      {fixedBy ? (
        <p>
          This is {enabled ? "on" : "off"}, as set by {fixedBy}. Change it there.
        </p>
      ) : (
        <Switch label="Let phones on this wifi play" isOn={enabled} turn={turn} />
      )}
      <p class="about">
        This uses plain HTTP, so others in this network could see what you play and copy a phone's
        login, which works only here.
      </p>
      {enabled && (problem || !url) && (
        <Failure error={sentence(problem ?? "The home's computer is not connected to a network")} />
      )}
    </>
  );
  return <Loaded of={lan}>{content}</Loaded>;
}

/** A switch for each VPN that is up, and for each chosen interface that is not. */
export function VpnSwitches({ lan }: { lan: Load<LanStatus> }) {
  if (!lan.value?.enabled) return null;
  const { interfaces = ["auto"], vpns = [], missing = [], vpnUrl, fixedBy } = lan.value;
  const turn = async (name: string, isOn: boolean) => {
    const chosen = isOn ? [...interfaces, name] : interfaces.filter((each) => each !== name);
    const wish = chosen.length > 0 ? { enabled: true, interfaces: chosen } : { enabled: false };
    lan.set(await send<LanStatus>("PUT", "/lan", wish));
  };
  return (
    <>
      {!fixedBy &&
        [...new Set([...vpns, ...missing])].map((name) => (
          <Switch
            key={name}
            label={`Let phones in the VPN ${name} play${missing.includes(name) ? " (not connected)" : ""}`}
            isOn={interfaces.includes(name)}
            turn={(isOn) => turn(name, isOn)}
          />
        ))}
      {vpnUrl && <Copyable label="Address in the VPN" text={vpnUrl} />}
    </>
  );
}
