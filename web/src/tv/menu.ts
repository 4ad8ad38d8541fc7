// What the up and down keys offer while something plays on the household's TV.

import { indexAt } from "../play_rules/chapters";
import { delayName, delayStepMs, subtitleSizes } from "../play_rules/evening";
import { t } from "../words/words";
import type { Screen, Track } from "./protocol";
import { pill, Rows, type Cell } from "./rows";

/** The home names tracks in English, and the browsers of most TVs know no names of languages. */
const trackWords: Record<string, string> = {
  Arabic: t("Arabic"),
  Dutch: t("Dutch"),
  English: t("English"),
  French: t("French"),
  German: t("German"),
  Italian: t("Italian"),
  Japanese: t("Japanese"),
  Portuguese: t("Portuguese"),
  Russian: t("Russian"),
  Spanish: t("Spanish"),
  Turkish: t("Turkish"),
  forced: t("forced"),
};
const translated = (name: string) =>
  name.replace(/[A-Z]\w+|forced/g, (word) => trackWords[word] ?? word);

/** The buttons show the style, which they change here first, so that quick presses add up. */
function styleCells(screen: Screen): Cell[] {
  let { sizePercent = 100, delayMs = 0 } = screen.now().orders?.subtitleStyle ?? {};
  const sizeAt = () => subtitleSizes.findIndex(([percent]) => percent === sizePercent);
  const change = (edit: () => unknown) => () => {
    edit();
    label();
    screen.ask({ key: "style", sizePercent, delayMs });
  };
  const size = pill(
    "",
    change(() => (sizePercent = subtitleSizes[(sizeAt() + 1) % subtitleSizes.length]?.[0] ?? 100)),
  );
  const delay = pill(
    "",
    change(() => (delayMs = 0)),
  );
  const label = () => {
    size.element.textContent = t("Size: {size}", {
      size: subtitleSizes[sizeAt()]?.[1] ?? `${sizePercent} %`,
    });
    delay.element.textContent = t("Delay: {delay}", { delay: delayName(delayMs) });
  };
  label();
  const move = (text: string, by: number) =>
    pill(
      text,
      change(() => (delayMs += by)),
    );
  return [size, move(t("Earlier"), -delayStepMs), move(t("Later"), delayStepMs), delay];
}

export function menuFor(track: Track, screen: Screen, browse: () => void): Rows {
  const { ask } = screen;
  const rows = new Rows(false);
  const { soundTracks = [], soundNumber, subtitleTracks = [], subtitleNumber = 0 } = track;
  // An episode may have a successor that does not start by itself, and a book has chapters.
  const hasNext =
    screen.now().orders?.continues ||
    track.episode ||
    (track.kind === "audio" && track.chapters?.[1]);
  const isAlone = !hasNext && track.kind === "video" && !track.clip;
  rows.add([
    ...(track.kind === "audio" ? [pill(t("Library"), browse)] : []),
    pill(t("Stop"), () => ask({ key: "stop" })),
    ...(isAlone ? [] : [pill(t("Previous"), () => ask({ key: "previous" }))]),
    ...(hasNext ? [pill(t("Next"), () => ask({ key: "next" }))] : []),
  ]);
  if (subtitleTracks.length > 0) {
    const choice = (name: string, at: number) =>
      pill(name, () => ask({ key: "tracks", subtitles: `${at || "off"}` }), at === subtitleNumber);
    rows.add([t("Off"), ...subtitleTracks.map(translated)].map(choice), { title: t("Subtitles") });
  }
  if (soundTracks.length > 1) {
    const choice = (name: string, at: number) =>
      pill(name, () => ask({ key: "tracks", sound: `${at + 1}` }), at + 1 === soundNumber);
    rows.add(soundTracks.map(translated).map(choice), { title: t("Sound") });
  }
  if (track.subtitlesUrl) rows.add(styleCells(screen), { title: t("Subtitle size and delay") });
  const { chapters = [] } = track;
  const current = indexAt(chapters, screen.now().positionMs / 1000);
  rows.add(
    chapters.map(({ title, startMs }, at) =>
      pill(title, () => ask({ key: "seek", targetMs: startMs }), at === current),
    ),
    { title: t("Chapters") },
  );
  return rows;
}
