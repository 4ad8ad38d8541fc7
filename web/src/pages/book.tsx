// The progress and the chapters on the page of an audiobook.

import { Fragment, type JSX } from "preact";
import { useEffect, useMemo, useRef } from "preact/hooks";
import type { Item } from "../api/types";
import { rereadWhenSaved } from "../library/changes";
import type { PagedList } from "../library/paged_list";
import { queueOf } from "../play_rules/queue";
import { undoably } from "../player/undo";
import "../player/way_back";
import { bookProgress } from "../play_rules/chapters";
import { current, isPlaying, output, position } from "../player/output";
import { Chapters } from "../player_controls/film_chapters";
import { isOffline } from "../requests/client";
import { complain } from "../state/notices";
import { timeLeft } from "../text/format";
import { entriesOf } from "./music";
import { t } from "../words/words";

function playAt(files: Item[], { id, albumId }: Item, seconds: number): Promise<void> {
  const index = files.findIndex((file) => file.id === id);
  return undoably(() => output.value.start(queueOf(files, index, albumId), seconds));
}

/** The file of this book that plays. Once it has stopped, the home's next answer has the place. */
function useHeard(listed: Item[]): Item | undefined {
  const own = listed.find(({ id }) => id === current.value?.id);
  const stoppedAt = own && !isPlaying.value && position.value;
  const wasOwn = useRef(false);
  const answerAtStop = useMemo(() => wasOwn.current && listed[0], [own?.id, stoppedAt]);
  useEffect(() => {
    const mayAsk = !isOffline.peek() && !document.hidden;
    if (wasOwn.current && stoppedAt !== false && mayAsk) rereadWhenSaved();
    wasOwn.current = !!own;
  }, [own?.id, stoppedAt]);
  return isPlaying.value || answerAtStop === listed[0] ? own : undefined;
}

/** How far a book has been heard, and the chapters within its files. */
export function BookContents({ list }: { list: PagedList }): JSX.Element {
  const listed = entriesOf(list).filter((file) => !!file);
  const heard = useHeard(listed);
  const files = listed.map((file) =>
    heard ? { ...file, positionMs: file === heard ? position.value * 1000 : 0 } : file,
  );
  const whole = bookProgress(files);
  const isFinished =
    listed.length > 0 && listed.every(({ playCount, positionMs }) => playCount && !positionMs);
  return (
    <div class="book">
      {isFinished && <p class="about">{t("You have finished this book.")}</p>}
      {whole.positionMs > 0 && !isFinished && (
        <p class="about">
          <progress value={whole.positionMs} max={whole.durationMs} aria-hidden="true" />
          {timeLeft(whole)}
        </p>
      )}
      {files.map(
        (file) =>
          file.chapters && (
            <Fragment key={file.id}>
              <h2 class="list-title" dir="auto">
                {files.length > 1 ? file.title : t("Chapters")}
              </h2>
              <Chapters
                item={file}
                position={file.positionMs ? file.positionMs / 1000 : undefined}
                onChoose={(start) => void playAt(listed, file, start).catch(complain)}
              />
            </Fragment>
          ),
      )}
    </div>
  );
}
