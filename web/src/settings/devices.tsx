// The account's devices, and letting a new one in.

import { mdiPencilOutline } from "@mdi/js";
import { useEffect, useState } from "preact/hooks";
import { request, send } from "../requests/client";
import type { Change, Device, Pairing } from "../api/types";
import { facts } from "../text/format";
import { attempt, tell } from "../state/notices";
import { route } from "../state/router";
import { Button, Field, Form, verbatim } from "../ui/controls";
import { askName } from "../ui/ask_name";
import { confirm } from "../ui/dialog";
import { Entry, Panel } from "../ui/entry";
import { tellWithHomes, type PanelProps } from "./household";
import { homeWords, t } from "../words/words";

interface FoundPairing extends Pairing {
  etag: string;
  /** The fingerprint in the link, if the person gave one. */
  linkKeys?: string;
}

/** `text` is a code, or a link that has a code and the fingerprint of the device's keys. */
async function lookUp(text: string): Promise<FoundPairing> {
  const [, code = text, keys] = /#\/pair\/([^/]+)\/([0-9a-f]{32})$/i.exec(text) ?? [];
  const response = await request(`/pairings/${encodeURIComponent(code)}`);
  const pairing = (await response.json()) as Pairing;
  return { ...pairing, etag: response.headers.get("etag") ?? "", linkKeys: keys?.toLowerCase() };
}

function Waiting({ pairing, onDone }: { pairing: FoundPairing; onDone: () => void }) {
  const { code, device, keys, linkKeys, place, etag } = pairing;
  const isForged = linkKeys !== undefined && linkKeys !== keys;
  const approve = async () => {
    await request(`/pairings/${code}/approve`, { method: "POST", headers: { "If-Match": etag } });
    tell(t("{name} is in.", { name: device.name }));
    onDone();
  };
  const refuse = async () => {
    await send("DELETE", `/pairings/${code}`);
    tell(t("{name} has been refused.", { name: device.name }));
    onDone();
  };
  const advice = linkKeys
    ? t("Its keys are those of the link. Let it in only if the device itself showed the link.")
    : t("Does the device show the same words? If they differ, somebody has put in other keys.");
  return (
    <div class="form" role="status">
      <dl>
        <dt>{t("Device")}</dt>
        <dd>
          <bdi>{device.name}</bdi> ({homeWords(device.kind)})
        </dd>
        <dt>{t("Place")}</dt>
        <dd>{place ?? t("unknown")}</dd>
        <dt>{t("Words")}</dt>
        <dd>{device.words}</dd>
      </dl>
      {isForged ? (
        <p class="problem">{t("Its keys are not those of the link. Refuse it.")}</p>
      ) : (
        <p>{advice}</p>
      )}
      <div class="buttons">
        {!isForged && (
          <Button class="primary" onClick={approve}>
            {t("Let it in")}
          </Button>
        )}
        <Button onClick={refuse}>{t("Refuse")}</Button>
      </div>
    </div>
  );
}

export function PairingPanel({ reload }: PanelProps) {
  const [pairing, setPairing] = useState<FoundPairing>();
  const look = async (text: string) => {
    setPairing(undefined);
    setPairing(await lookUp(text));
  };
  const link = route.value.parts[0] === "pair" ? location.hash : "";
  useEffect(() => void (link && attempt(() => look(link))()), [link]);
  const done = () => {
    setPairing(undefined);
    reload();
  };
  return (
    <Panel title={t("Let a device in")}>
      {pairing ? (
        <Waiting pairing={pairing} onDone={done} />
      ) : (
        <Form submit={t("Look it up")} onSubmit={(read) => look(read("offer"))}>
          <Field
            label={t("Code or link that the new device shows")}
            name="offer"
            required
            maxLength={400}
            {...verbatim}
          />
        </Form>
      )}
    </Panel>
  );
}

export function DevicesPanel({ household, reload }: PanelProps) {
  const rename = (device: Device) =>
    askName(t("Rename {name}", { name: device.name }), t("Rename"), device.name, async (name) => {
      await send("PATCH", `/devices/${device.id}`, { name });
      tell(t("{name} is now called {newName}.", { name: device.name, newName: name }));
      reload();
    });
  const revoke = async ({ id, name }: Device) => {
    if (
      !(await confirm(
        t("Revoke {name}?", { name }),
        t("It loses its access for good. To come back, it must pair with new keys."),
        t("Revoke"),
      ))
    )
      return;
    const { event } = await send<Change>("DELETE", `/devices/${id}`);
    tellWithHomes(t("{name} is revoked.", { name }), event);
    reload();
  };
  return (
    <Panel title={t("Devices")}>
      <ul class="entries">
        {household.devices.map((device) => (
          <Entry
            key={device.id}
            title={device.name}
            about={facts(homeWords(device.kind), device.self && t("this one"))}
          >
            {household.account.manages && (
              <>
                <Button
                  icon={mdiPencilOutline}
                  label={t("Rename {name}", { name: device.name })}
                  onClick={() => rename(device)}
                />
                <Button
                  label={t("Revoke {name}", { name: device.name })}
                  onClick={() => revoke(device)}
                >
                  {t("Revoke")}
                </Button>
              </>
            )}
          </Entry>
        ))}
      </ul>
    </Panel>
  );
}
