// What the up and down keys offer while something plays on the household's TV.

import type { Track, Wish } from "./protocol";
import { pill, Rows } from "./rows";

export function menuFor(
  track: Track,
  isAlone: boolean,
  ask: (wish: Wish) => void,
  browse: () => void,
): Rows {
  const rows = new Rows(false);
  const { soundTracks = [], soundNumber, subtitleTracks = [], subtitleNumber = 0 } = track;
  const turns = [
    pill("Previous", () => ask({ key: "previous" })),
    pill("Next", () => ask({ key: "next" })),
  ];
  rows.add([
    ...(track.kind === "audio" ? [pill("Library", browse)] : []),
    pill("Stop", () => ask({ key: "stop" })),
    ...(isAlone ? [] : turns),
  ]);
  if (subtitleTracks.length > 0) {
    const choice = (name: string, at: number) =>
      pill(name, () => ask({ key: "tracks", subtitles: `${at || "off"}` }), at === subtitleNumber);
    rows.add(["Off", ...subtitleTracks].map(choice), { title: "Subtitles" });
  }
  if (soundTracks.length > 1) {
    const choice = (name: string, at: number) =>
      pill(name, () => ask({ key: "tracks", sound: `${at + 1}` }), at + 1 === soundNumber);
    rows.add(soundTracks.map(choice), { title: "Sound" });
  }
  return rows;
}
