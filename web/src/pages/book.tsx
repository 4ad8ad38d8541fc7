// The progress and the chapters on the page of an audiobook.

import { Fragment, type JSX } from "preact";
import type { Item } from "../api/types";
import type { PagedList } from "../library/paged_list";
import { queueOf } from "../play_rules/queue";
import { undoably } from "../player/undo";
import { bookProgress } from "../play_rules/chapters";
import { current, output, position } from "../player/output";
import { Chapters } from "../player_controls/film_chapters";
import { complain, offerUndo, tell } from "../state/notices";
import { clock, timeLeft } from "../text/format";
import { entriesOf } from "./music";
import { t } from "../words/words";

/** Plays a book's `files` from `seconds` of `file`, and offers the way back to its last place. */
async function playAt(files: Item[], file: Item, seconds: number): Promise<void> {
  const indexOf = (one?: Item) => files.findIndex(({ id }) => id === one?.id);
  const start = (index: number, from: number) =>
    undoably(() => output.value.start(queueOf(files, index), from));
  const heard = indexOf(current.value);
  const last = heard < 0 ? files.findIndex(({ positionMs }) => positionMs) : heard;
  const place = heard < 0 ? (files[last]?.positionMs ?? 0) / 1000 : position.value;
  await start(indexOf(file), seconds);
  if (!place) return;
  tell(t("You were at {time}.", { time: clock(place) }));
  offerUndo(() => start(last, place));
}

/** How far a book has been heard, and the chapters within its files. */
export function BookContents({ list }: { list: PagedList }): JSX.Element {
  const listed = entriesOf(list).filter((file) => !!file);
  const heard = listed.find(({ id }) => id === current.value?.id);
  const files = listed.map((file) =>
    heard ? { ...file, positionMs: file === heard ? position.value * 1000 : 0 } : file,
  );
  const whole = bookProgress(files);
  return (
    <div class="book">
      {whole.positionMs > 0 && (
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
