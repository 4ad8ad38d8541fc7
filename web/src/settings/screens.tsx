// Screens: the browsers of TVs and computers that this login plays on, and the household's TVs.

import { get, send } from "../requests/client";
import type { Account, HttpsStatus, Screen, Screens, ScreenSettings, Viewer } from "../api/types";
import { facts, when } from "../text/format";
import { useLoad } from "../ui/use_load";
import { tell } from "../state/notices";
import { go, route } from "../state/router";
import { can, signedIn } from "../state/session";
import { Button } from "../ui/controls";
import { confirm } from "../ui/dialog";
import { Entry, Panel } from "../ui/entry";
import { Loaded } from "../ui/states";
import { Switch } from "../ui/switch";
import { AddScreen } from "../household/add_screen";
import { t } from "../words/words";

function ShortAddress() {
  const { value } = useLoad(async () => {
    const { mode, url } = await get<HttpsStatus>("/https");
    if (mode !== "edge" || !url) return "";
    return `${url.slice(url.indexOf(".") + 1)}/${(await get<Account>("/account")).name}`;
  });
  return value ? <code>{value}</code> : null;
}

function OwnersChoices() {
  const settings = useLoad(() => get<ScreenSettings>("/screen-settings"));
  const turn = (name: keyof ScreenSettings) => async (isOn: boolean) =>
    settings.set(await send<ScreenSettings>("PUT", "/screen-settings", { [name]: isOn }));
  const content = ({ shortAddress, phonesUseRenderers }: ScreenSettings) => (
    <>
      <Switch label={t("Short address")} isOn={shortAddress} turn={turn("shortAddress")} />
      {shortAddress && <ShortAddress />}
      <p class="about">
        {t(
          "The server's domain, a slash and your account's name then lead a TV to this home. It needs access from anywhere. Whoever knows the name can see that the home is online.",
        )}
      </p>
      <Switch
        label={t("Phones may play on the TVs and speakers at home")}
        isOn={phonesUseRenderers}
        turn={turn("phonesUseRenderers")}
      />
      <p class="about">{t("This is for DLNA devices. Guests and share links never can.")}</p>
    </>
  );
  return (
    <Panel title={t("What this home allows")}>
      <Loaded of={settings}>{content}</Loaded>
    </Panel>
  );
}

function ScreenEntry({ screen, reload }: { screen: Screen; reload: () => void }) {
  const { id, name, online, expiresAt, login, household, person } = screen;
  const verb = household ? t("Remove") : t("End");
  const end = async () => {
    const effect = t("It stops playing, and has to be approved again with a new code.");
    if (household && !(await confirm(t("Remove {name}?", { name }), effect, verb))) return;
    await send("DELETE", `/screens/${id}`);
    reload();
  };
  const about = household
    ? facts(!online && t("Off"), t("The household's TV"), t("Browses as {person}", { person }))
    : facts(!online && t("Gone"), t("Until {time}", { time: when(expiresAt) }), login);
  return (
    <Entry title={name} about={about}>
      {(!household || can("persons")) && (
        <Button
          label={household ? t("Remove {name}", { name }) : t("End {name}", { name })}
          onClick={end}
        >
          {verb}
        </Button>
      )}
    </Entry>
  );
}

function ViewerChoice({ tv: { id, name } }: { tv: Screen }) {
  const path = `/screens/${id}/viewer`;
  const viewer = useLoad(() => get<Viewer>(path), id);
  const turn = async (isOn: boolean) =>
    viewer.set(await send<Viewer>(isOn ? "PUT" : "DELETE", path));
  return (
    <Loaded of={viewer}>
      {({ allowed }) => (
        <Switch label={t("Watch as myself on {name}", { name })} isOn={allowed} turn={turn} />
      )}
    </Loaded>
  );
}

export function ScreensPage() {
  const screens = useLoad(() => get<Screens>("/screens"), "", 2000);
  const tvs = screens.value?.screens.filter(({ household }) => household) ?? [];
  const [first, code] = route.value.parts;
  const onAdded = ({ name }: Screen) => {
    tell(
      t("{name} is added. Choose “Play on …” in the menu of an album, film or photo.", { name }),
    );
    go("#/");
  };
  const list = (all: Screens) => (
    <ul class="entries">
      {all.screens.map((screen) => (
        <ScreenEntry key={screen.id} screen={screen} reload={screens.reload} />
      ))}
    </ul>
  );
  return (
    <>
      <Panel title={t("Add a screen")}>
        <AddScreen code={first === "screens" ? code : undefined} onAdded={onAdded} />
      </Panel>
      {screens.value?.screens.length !== 0 && (
        <Panel title={t("Screens in use")}>
          <Loaded of={screens}>{list}</Loaded>
        </Panel>
      )}
      {tvs.length > 0 && (
        <Panel title={t("Who is watching?")}>
          {tvs.map((tv) => (
            <ViewerChoice key={tv.id} tv={tv} />
          ))}
          <p class="about">
            {t(
              "Anybody at that TV can then choose you, and use your history and playlists. It shows only what both you and the TV may see.",
            )}
          </p>
        </Panel>
      )}
      {signedIn()?.kind === "local" && <OwnersChoices />}
    </>
  );
}
