// The LAN address, at which phones in the home's own network play without a server.

import { get, send, sentence } from "../requests/client";
import type { LanStatus } from "../api/types";
import { useLoad, type Load } from "../ui/use_load";
import { Button } from "../ui/controls";
import { Copyable } from "../ui/secret";
import { Failure, Loaded } from "../ui/states";
import { Switch } from "../ui/switch";
import { t } from "../words/words";

export const useLan = () => useLoad(() => get<LanStatus>("/lan"), "", 3000);

export function LanSwitch({ lan }: { lan: Load<LanStatus> }) {
  const turn = async (enabled: boolean) =>
    lan.set(await send<LanStatus>("PUT", "/lan", { enabled }));
  const content = ({ enabled, url, fixedBy, problem }: LanStatus) => (
    <>
      {fixedBy ? (
        <p>
          {enabled
            ? t("This is on, as set by {setting}. Change it there.", { setting: fixedBy })
            : t("This is off, as set by {setting}. Change it there.", { setting: fixedBy })}
        </p>
      ) : (
        <Switch
          label={t("Let phones on this wifi play, and on every network that this computer joins")}
          isOn={enabled}
          turn={turn}
        />
      )}
      <p class="about">
        {t(
          "This uses plain HTTP, so others in this network could see what you play and copy a phone's login, which works only here.",
        )}
      </p>
      {enabled && (problem || !url) && (
        <Failure
          error={sentence(problem ?? t("The home's computer is not connected to a network"))}
        />
      )}
    </>
  );
  return <Loaded of={lan}>{content}</Loaded>;
}

export function AddressChange({ lan }: { lan: Load<LanStatus> }) {
  const { change, newNetwork } = lan.value ?? {};
  if (!change && !newNetwork) return null;
  const accept = async () => lan.set(await send<LanStatus>("DELETE", "/lan/change"));
  const approve = () => send("POST", "/manage/networks").then(lan.reload);
  return (
    <>
      {newNetwork && <Failure error={sentence(newNetwork)} />}
      {newNetwork && <Button onClick={approve}>{t("This network is mine")}</Button>}
      {change && <Failure error={sentence(change)} />}
      {change && <Button onClick={accept}>{t("Keep the new address")}</Button>}
    </>
  );
}

/** A switch for each VPN that is up, and for each chosen interface that is not. */
export function VpnSwitches({ lan }: { lan: Load<LanStatus> }) {
  if (!lan.value?.enabled) return null;
  const { interfaces = ["auto"], vpns = [], missing = [], vpnUrl, fixedBy } = lan.value;
  const turn = async (name: string, isOn: boolean) => {
    // The home replaces the switch and all interfaces, which another tab may have changed.
    const now = await get<LanStatus>("/lan");
    if (!now.enabled) return lan.set(now);
    const others = (now.interfaces ?? ["auto"]).filter((each) => each !== name);
    const chosen = isOn ? [...others, name] : others;
    const wish = chosen.length > 0 ? { enabled: true, interfaces: chosen } : { enabled: false };
    lan.set(await send<LanStatus>("PUT", "/lan", wish));
  };
  return (
    <>
      {!fixedBy &&
        [...new Set([...vpns, ...missing])].map((name) => (
          <Switch
            key={name}
            label={
              missing.includes(name)
                ? t("Let phones in the VPN {name} play (not connected)", { name })
                : t("Let phones in the VPN {name} play", { name })
            }
            isOn={interfaces.includes(name)}
            turn={(isOn) => turn(name, isOn)}
          />
        ))}
      {vpnUrl && <Copyable what="vpn" text={vpnUrl} />}
    </>
  );
}
