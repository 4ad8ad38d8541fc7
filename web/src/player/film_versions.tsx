// The versions of a film or an episode: their names, and the person's choice among them.

import { signal } from "@preact/signals";
import type { Item, Version } from "../api/types";
import { codecName, resolutionOf, type TrackName } from "../text/film_format";
import { bytes, facts, length } from "../text/format";
import { Select } from "../ui/controls";
import { plural, t } from "../words/words";

/** By the id of the film. Without an entry, the home chooses. */
export const chosenVersions = signal<Record<string, string | undefined>>({});

export function chooseVersion({ id }: Item, version: string | undefined): void {
  chosenVersions.value = { ...chosenVersions.peek(), [id]: version };
}

/** The film, with the file and the tracks of one of its versions. */
export function asVersion(film: Item, id: string | undefined): Item {
  const version = film.versions?.find((each) => each.id === id);
  if (!version) return film;
  // What a version lacks is absent from it, and must not show through from the card.
  const own =
    // eslint-disable-next-line hearth/texts
    "edition hdr needsDolbyVision available sounds subtitles pictureSubtitles chapters parts";
  const shared = Object.entries(film).filter(([name]) => !own.split(" ").includes(name));
  return { ...(Object.fromEntries(shared) as Item), ...version, title: film.title };
}

export function versionName(version: Version): TrackName {
  const { edition, parts, size = 0 } = version;
  const picture = facts(resolutionOf(version), version.hdr && "HDR");
  const files = parts ? plural(parts.length, "{n} part", "{n} parts") : bytes(size);
  const about = facts(codecName(version.videoCodec), length(version.durationMs), files);
  return [edition ?? picture, version.available === false ? t("Drive not connected") : about];
}

export function VersionChoice({ item }: { item: Item }) {
  if (!item.versions) return null;
  const options = item.versions.map((each): [string, string] => [
    each.id,
    facts(...versionName(each)),
  ]);
  // A file that was opened in its folder plays as it is.
  if (!item.cardId) options.unshift(["", t("Automatic")]);
  return (
    <div class="version-choice">
      <Select
        label={t("Version")}
        options={options}
        value={chosenVersions.value[item.id] ?? (item.cardId ? item.id : "")}
        onChange={(id) => chooseVersion(item, id || undefined)}
      />
    </div>
  );
}
