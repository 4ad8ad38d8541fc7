import { useComputed } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { fetchMedia, isOffline, problemOf, unreachable, urlOf } from "../requests/client";
import { fetchItem } from "../requests/library";
import { isUnreached } from "../requests/offline";
import { openCopy, wholeCopy } from "../store/copies";
import type { Item, Lyrics } from "../api/types";
import { useLoad } from "../ui/use_load";
import { Loaded } from "../ui/states";
import { indexAt } from "../play_rules/chapters";
import * as player from "../player/output";
import { t } from "../words/words";

/** For so long after the person has scrolled, the text does not follow the music. */
const readingMs = 4000;

async function fetchLyrics(item: Item): Promise<Lyrics> {
  const copy = (isUnreached() || item.available === false) && wholeCopy(`${item.id} lyrics`);
  const kept = copy && copy.size ? await openCopy(copy) : undefined;
  const ask = (track: Item): Promise<Response> =>
    fetchMedia(kept ?? urlOf(track, "lyrics") ?? "").catch(() => Promise.reject(unreachable()));
  let response = await ask(item);
  // The URL of a track that was queued long ago has expired.
  if (response.status === 403) response = await ask(await fetchItem(item.home, item.id));
  if (!response.ok) throw await problemOf(response);
  return (await response.json()) as Lyrics;
}

function TimedLines({ lines }: Pick<Lyrics, "lines">): JSX.Element {
  const sung = useComputed(() => indexAt(lines, player.position.value)).value;
  // A translation has the time of its line.
  const sungMs = lines[sung] && (lines[sung].startMs ?? 0);
  const list = useRef<HTMLUListElement>(null);
  const scrolledAt = useRef(0);
  useEffect(() => {
    const [line, box] = [list.current?.children[sung], list.current?.parentElement];
    if (!(line instanceof HTMLElement) || Date.now() - scrolledAt.current < readingMs) return;
    box?.scrollTo({ top: line.offsetTop - (box.clientHeight - line.clientHeight) / 2 });
  }, [sung]);
  const onScroll = (): void => void (scrolledAt.current = Date.now());
  return (
    <ul ref={list} onWheel={onScroll} onTouchMove={onScroll}>
      {lines.map(({ text, startMs = 0 }, at) => (
        <li key={at} aria-current={startMs === sungMs || undefined}>
          {text && (
            <button type="button" onClick={() => player.seek(startMs / 1000)}>
              {text}
            </button>
          )}
        </li>
      ))}
    </ul>
  );
}

/** Timed lyrics follow the music, and a tap on a line goes to it. */
export function LyricsPanel({ item }: { item: Item }): JSX.Element {
  const lyrics = useLoad(() => fetchLyrics(item), `${item.id} ${isOffline.value}`);
  return (
    <section class="lyrics" aria-label={t("Lyrics")} tabIndex={0}>
      <Loaded of={lyrics}>
        {({ timed, lines }) =>
          timed && lines.length > 0 ? (
            <TimedLines lines={lines} />
          ) : (
            <p>{lines.map(({ text }) => text).join("\n") || t("The lyrics are empty.")}</p>
          )
        }
      </Loaded>
    </section>
  );
}
