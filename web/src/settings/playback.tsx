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

function describe([name, text]: [string, string]): [string, string] {
  const limit = limitNamed(name);
  return [
    name,
    limit ? `${text}: ${limit.audioKbps} kbit/s music, ${limit.height}p films` : "No limit",
  ];
}

const themes: [string, string][] = [
  ["system", "Same as this device"],
  ["light", "Light"],
  ["dark", "Dark"],
];

const levellings: [string, string][] = [
  ["auto", "By album in albums, otherwise by track"],
  ["track", "By track"],
  ["album", "By album"],
  ["off", "Off"],
];

function Loudness() {
  return (
    <Panel title="Loudness">
      <p>
        Music with ReplayGain tags plays at an even level. This has no effect on an iPhone or iPad,
        where a page cannot set the volume.
      </p>
      <Select
        label="Level the loudness"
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
      <Panel title="Quality">
        <p>
          The home converts music and films that are above the limit. Downloads are always the
          original files.
        </p>
        <Select
          label="Quality limit"
          options={Object.entries(qualityNames).map(describe)}
          value={quality.value}
          onChange={(name) => (quality.value = name)}
        />
        {knowsNetworkType && (
          <Check
            label="Only on mobile data"
            checked={limitsOnlyMobileData.value === "yes"}
            onChange={(isOn) => (limitsOnlyMobileData.value = isOn ? "yes" : "no")}
          />
        )}
      </Panel>
      <Loudness />
      <Panel title="Appearance">
        <Select
          label="Theme"
          options={themes}
          value={theme.value}
          onChange={(name) => (theme.value = name)}
        />
      </Panel>
      <Panel title="Install">
        <p>
          Choose “Add to Home Screen” or “Install” in the browser's menu. Hearth then opens like an
          app, and the browser is less likely to erase what is{" "}
          <a href="#/kept">kept on this device</a>.
        </p>
      </Panel>
      <Panel title="Keys">
        <p>
          <kbd>Space</kbd> pauses and resumes. <kbd>/</kbd> searches. The arrow keys move through
          lists, photos and films. <kbd>Esc</kbd> closes a dialog.
        </p>
      </Panel>
    </>
  );
}
