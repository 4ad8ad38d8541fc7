// The settings that the home keeps when they are saved here, and forgets when they are flags.

import { get, send } from "../requests/client";
import type { HomeSettings } from "../api/types";
import { useLoad } from "../ui/use_load";
import { tell } from "../state/notices";
import { Field, Form, verbatim } from "../ui/controls";
import { Panel } from "../ui/entry";
import { t } from "../words/words";

export function HomeSetting({ name }: { name: keyof HomeSettings }) {
  const settings = useLoad(() => get<HomeSettings>("/setup/settings"), "", 3000);
  if (!settings.value) return null;
  const { value, fixedBy, flag } = settings.value[name];
  const isSwitch = typeof value === "boolean";
  const save = async (typed: string) => {
    const wish = { [name]: isSwitch ? typed !== "" : typed };
    settings.set(await send<HomeSettings>("PUT", "/setup/settings", wish));
    tell(t("The home keeps this for every start."));
  };
  const control = isSwitch ? (
    <label class="check">
      <input type="checkbox" name="value" defaultChecked={value} />
      <span dir="auto">{t("Follow symbolic links to folders, wherever they lead")}</span>
    </label>
  ) : (
    <Field
      label={t("Address of your proxy")}
      name="value"
      defaultValue={value}
      hint={t("Point the proxy at {address}.", { address: "http://127.0.0.1:24376" })}
      {...verbatim}
    />
  );
  return (
    <Panel title={isSwitch ? t("Linked folders") : t("Behind your own reverse proxy")}>
      {fixedBy ? (
        <p>{t("This is set by {setting}. Change it there.", { setting: fixedBy })}</p>
      ) : (
        <Form submit={t("Save and restart")} onSubmit={(read) => save(read("value"))}>
          {control}
          {flag && (
            <p>{t("This comes from {flag}. Save it to keep it for every start.", { flag })}</p>
          )}
          <p class="about">{t("A change restarts the home, which interrupts what is playing.")}</p>
        </Form>
      )}
    </Panel>
  );
}
