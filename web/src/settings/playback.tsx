import {
  knowsNetworkType,
  levelling,
  limitNamed,
  limitsOnlyMobileData,
  quality,
  qualityNames,
  theme,
} from "../state/preferences";
import { Check, Select } from "../ui/controls";
import { Panel } from "../ui/entry";
import { LanguageChoice } from "../ui/language_choice";
import { rich, t, tAs } from "../words/words";

function describe([name, text]: [string, string]): [string, string] {
  const limit = limitNamed(name);
  return [
    name,
    limit
      ? t("{quality}: {rate} kbit/s music, {lines}p films", {
          quality: text,
          rate: limit.audioKbps,
          lines: `${limit.height}`,
        })
      : t("No limit"),
  ];
}

const themes: [string, string][] = [
  ["system", t("Same as this device")],
  ["light", t("Light")],
  ["dark", t("Dark")],
];

const levellings: [string, string][] = [
  ["auto", t("By album in albums, otherwise by track")],
  ["track", t("By track")],
  ["album", t("By album")],
  ["off", t("Off")],
];

function Loudness() {
  return (
    <Panel title={t("Loudness")}>
      <p>
        {t(
          "Music with ReplayGain tags plays at an even level. This has no effect on an iPhone or iPad, where a page cannot set the volume.",
        )}
      </p>
      <Select
        label={t("Level the loudness")}
        options={levellings}
        value={levelling.value}
        onChange={(name) => (levelling.value = name)}
      />
    </Panel>
  );
}

export function PlaybackPage() {
  return (
    <>
      <Panel title={t("Quality")}>
        <p>
          {t(
            "The home converts music and films that are above the limit. Downloads are always the original files.",
          )}
        </p>
        <Select
          label={t("Quality limit")}
          options={Object.entries(qualityNames).map(describe)}
          value={quality.value}
          onChange={(name) => (quality.value = name)}
        />
        {knowsNetworkType && (
          <Check
            label={t("Only on mobile data")}
            checked={limitsOnlyMobileData.value === "yes"}
            onChange={(isOn) => (limitsOnlyMobileData.value = isOn ? "yes" : "no")}
          />
        )}
      </Panel>
      <Loudness />
      <Panel title={t("Appearance")}>
        <LanguageChoice />
        <Select
          label={t("Theme")}
          options={themes}
          value={theme.value}
          onChange={(name) => (theme.value = name)}
        />
      </Panel>
      <Panel title={t("Install")}>
        <p>
          {rich(
            "Choose “Add to Home Screen” or “Install” in the browser's menu. Hearth then opens like an app, and the browser is less likely to erase what is {link}.",
            { link: <a href="#/kept">{t("kept on this device")}</a> },
          )}
        </p>
      </Panel>
      <Panel title={t("Keys")}>
        <p>
          {rich(
            "{space} pauses and resumes. {slash} searches. The arrow keys move through lists, photos and films. {escape} closes a dialog.",
            {
              space: <kbd>{tAs("key", "Space")}</kbd>,
              slash: <kbd>/</kbd>,
              escape: <kbd>Esc</kbd>,
            },
          )}
        </p>
      </Panel>
    </>
  );
}
