// The labels of an item's tags.

import { t } from "../words/words";

const tagNames: Record<string, string> = {
  albumartist: t("Album artist"),
  camera: t("Camera"),
  caption: t("Caption"),
  comment: t("Comment"),
  composer: t("Composer"),
  date: t("Date"),
  grouping: t("Grouping"),
  label: t("Label"),
  language: t("Language"),
  mood: t("Mood"),
  movement: t("Movement"),
  originaldate: t("Original date"),
  releasedate: t("Release date"),
  releasetype: t("Release type"),
  work: t("Work"),
};

/** Rarer tags keep Picard's names, which run their words together, as in "albumartistsort". */
export function tagLabel(name: string): string {
  if (tagNames[name]) return tagNames[name];
  const words = name
    .replace(
      /^(album|catalog|disc|dj|movement|original|release|series|show|title|total)(?=[a-z]{2})/,
      "$1 ",
    )
    .replace(/(album|release)(artist|group|track)/, "$1 $2")
    .replace(/_?id$/, " ID")
    .replace(/sort$/, " (for sorting)")
    .replace(/[_ ]+/g, " ")
    .replace(/^(bpm|isrc|dj)\b/, (short) => short.toUpperCase())
    .replace("musicbrainz", "MusicBrainz")
    .replace("replaygain", "ReplayGain");
  return words.charAt(0).toUpperCase() + words.slice(1);
}
