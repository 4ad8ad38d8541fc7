// Feeds a film's HLS to Media Source Extensions, in its best quality. hls.js is ten times the size
// of the whole page, and this needs to understand only the home's own playlists.

import { pause } from "./protocol";

const aheadSeconds = 30;
const behindSeconds = 20;
const triesMax = 8;
/** The home's streams begin at 1.4 s. A first frame just before zero would be dropped. */
const leadSeconds = 1.39;

interface Segment {
  url: string;
  end: number;
}

export class Unreachable extends Error {}

/** A home that restarts its connection, or is busy with conversions, is asked again. */
export async function load<T>(url: string, read: (answer: Response) => Promise<T>): Promise<T> {
  for (let tries = 1; ; tries += 1) {
    let status = 0;
    try {
      const answer = await fetch(url);
      if (answer.ok) return await read(answer);
      status = answer.status;
    } catch {
      // The connection has failed.
    }
    if (status > 0 && status < 500) throw new Error(`HTTP ${status}`);
    if (tries === triesMax) throw new Unreachable(`HTTP ${status}`);
    await pause(500 * tries);
  }
}

async function playlistOf(masterUrl: string) {
  const master = await load(masterUrl, (answer) => answer.text());
  const variant = /CODECS="([^"]*)".*\n(.*)/.exec(master) ?? [];
  const url = new URL(variant[2] ?? "", masterUrl).href;
  const text = await load(url, (answer) => answer.text());
  const segments: Segment[] = [];
  const entry = /#EXTINF:([\d.]+).*\n(.*)/g;
  let end = 0;
  for (let found = entry.exec(text); found; found = entry.exec(text)) {
    segments.push({ url: new URL(found[2] ?? "", url).href, end: (end += Number(found[1])) });
  }
  const header = new URL(/#EXT-X-MAP:URI="(.*)"/.exec(text)?.[1] ?? "", url).href;
  return { type: `video/mp4; codecs="${variant[1]}"`, header, segments, end };
}

function finished(buffer: SourceBuffer, begin: () => void): Promise<void> {
  return new Promise((resolve, reject) => {
    buffer.addEventListener("updateend", () => resolve(), { once: true });
    buffer.addEventListener("error", () => reject(new Error("undecodable")), { once: true });
    begin();
  });
}

/** Runs until `media` gets another source. It fails if the film cannot be played. */
export async function feed(media: HTMLMediaElement, masterUrl: string, start: number) {
  const source = new MediaSource();
  const opened = new Promise((resolve) => source.addEventListener("sourceopen", resolve));
  const own = (media.src = URL.createObjectURL(source));
  const { type, header, segments, end } = await playlistOf(masterUrl);
  await opened;
  URL.revokeObjectURL(own);
  source.duration = end;
  const buffer = source.addSourceBuffer(type);
  buffer.timestampOffset = -leadSeconds;
  const append = async (url: string) => {
    const bytes = await load(url, (answer) => answer.arrayBuffer());
    if (media.src === own) await finished(buffer, () => buffer.appendBuffer(bytes));
  };
  await append(header);
  // The buffer holds the segments from `first` to before `next`.
  let [first, next] = [0, 0];
  while (media.src === own) {
    const time = media.currentTime || (next === first ? start : 0);
    const here = segments.filter((segment) => segment.end <= time).length;
    if (here < first || here > next) {
      first = next = Math.min(here, segments.length - 1);
      await finished(buffer, () => buffer.remove(0, Infinity));
    }
    const segment = segments[next];
    const played = segments[first];
    if (played && played.end + behindSeconds < time) {
      first += 1;
      await finished(buffer, () => buffer.remove(0, played.end - 0.1));
    } else if (segment && (segments[next - 1]?.end ?? 0) < time + aheadSeconds) {
      await append(segment.url);
      next += 1;
    } else {
      if (!segment && source.readyState === "open") source.endOfStream();
      await pause(100);
    }
  }
}
