// A visit shows folders to the TVs of the network that this computer is in.

import { useState } from "preact/hooks";
import { get, send } from "../requests/client";
import type { Visit } from "../api/types";
import { facts, homeName, when } from "../text/format";
import { useLoad } from "../ui/use_load";
import { homeId, homes } from "../state/session";
import { Button, Check, Field, Form, Select, verbatim } from "../ui/controls";
import { Entry, Panel } from "../ui/entry";
import { Loaded } from "../ui/states";
import { FolderChoice } from "../household/folder_choice";
import { t } from "../words/words";

const endings: Record<string, string> = {
  expired: t("The last visit ended because its time was up."),
  revoked: t("The last visit ended because access to a home was revoked."),
  network_changed: t("The last visit ended because this computer changed its network."),
};

const durations: [string, string][] = [
  ["12", t("12 hours")],
  ["4", t("4 hours")],
  ["48", t("2 days")],
  ["168", t("A week")],
];

function Start({ visit, reload }: { visit: Visit; reload: () => void }) {
  const home = homeId.value;
  const [{ chosen, everything }, setChoice] = useState({
    chosen: [] as string[],
    everything: false,
  });
  const start = async (read: (name: string) => string) => {
    if (!everything && chosen.length === 0)
      throw new Error(t("Choose at least one folder, or the whole library."));
    await send("POST", "/visit", {
      everything,
      folders: chosen.map((id) => `${home}:${id}`),
      seconds: Number(read("hours")) * 3600,
      interface: read("interface") || undefined,
    });
    reload();
  };
  return (
    <Panel title={t("Start a visit")}>
      <p>
        {endings[visit.ended ?? ""]}{" "}
        {t(
          "TVs and radios in this computer's network can then browse your library, once you allow them.",
        )}
      </p>
      <Form submit={t("Start the visit")} onSubmit={start}>
        <Check
          label={t("Anybody at the TV sees everything")}
          checked={everything}
          onChange={(isOn) => setChoice({ chosen: [], everything: isOn })}
        />
        {home && (
          <FolderChoice
            home={home}
            legend={t("Or they see only these folders")}
            chosen={chosen}
            onChange={(folders) => setChoice({ chosen: folders, everything: false })}
          />
        )}
        <Select label={t("Duration")} name="hours" options={durations} />
        <Field
          label={t("Network interface")}
          name="interface"
          hint={t("Needed only if this computer is in several networks.")}
          {...verbatim}
        />
      </Form>
    </Panel>
  );
}

function Running({ visit, reload }: { visit: Visit; reload: () => void }) {
  const nameOf = (id: string) => homeName(homes.value?.find((home) => home.id === id));
  const shown = visit.folders.map(({ home, path }) => path || nameOf(home)).join(", ");
  return (
    <>
      <Panel title={t("A visit is running")}>
        <p>
          {t("Open “{name}” in the TV's list of sources.", { name: visit.name })}{" "}
          {visit.endsAt
            ? t("It shows {folders} until {time}.", { folders: shown, time: when(visit.endsAt) })
            : t("It shows {folders}.", { folders: shown })}
        </p>
        <Button onClick={() => send("DELETE", "/visit").then(reload)}>{t("End the visit")}</Button>
      </Panel>
      <Panel title={t("Devices")}>
        {visit.devices.length === 0 && (
          <p>{t("A TV appears here when it first opens the source.")}</p>
        )}
        <ul class="entries">
          {visit.devices.map(({ address, name, allowed }) => (
            <Entry
              key={address}
              title={name || address}
              about={facts(address, allowed ? t("Allowed") : t("Waiting"))}
            >
              {!allowed && (
                <Button
                  class="primary"
                  label={t("Allow {name}", { name: name || address })}
                  onClick={() => send("POST", "/visit/allow", { device: address }).then(reload)}
                >
                  {t("Allow")}
                </Button>
              )}
            </Entry>
          ))}
        </ul>
      </Panel>
    </>
  );
}

export function VisitPage() {
  const visit = useLoad(() => get<Visit>("/visit"), "", 2000);
  return (
    <Loaded of={visit}>
      {(value) =>
        value.active ? (
          <Running visit={value} reload={visit.reload} />
        ) : (
          <Start key={homeId.value} visit={value} reload={visit.reload} />
        )
      }
    </Loaded>
  );
}
