// The parts of the full player for chapters and audiobooks.

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { clock, length } from "../text/format";
import { Words } from "../items/items";
import { bookSpeed } from "../state/preferences";
import { Button, Select } from "../ui/controls";
import { rows, Virtual } from "../ui/virtual";
import { laterPartsMs } from "../play_rules/chapters";
import * as player from "../player/output";
import { plural, t } from "../words/words";

const speeds = [0.75, 1, 1.1, 1.25, 1.5, 1.75, 2, 2.5].map((speed): [string, string] => [
  `${speed}`,
  t("{speed}× speed", { speed }),
]);

export function Speed(): JSX.Element {
  const laterS = laterPartsMs(player.queue.value) / 1000;
  const leftS = (player.duration.value - player.position.value + laterS) / player.speed.value;
  return (
    <div class="now-more">
      {!player.isRemote.value && (
        <Select
          label={t("Speed")}
          options={speeds}
          value={bookSpeed.value}
          onChange={(speed) => (bookSpeed.value = speed)}
          isCompact
        />
      )}
      {leftS > 0 && <span class="about">{t("{time} left", { time: length(leftS * 1000) })}</span>}
    </div>
  );
}

export function ChapterList(): JSX.Element {
  const chapters = player.chapters.value;
  const index = player.chapter.value?.index ?? 0;
  const [skipped, setSkipped] = useState(Math.max(0, index - 3));
  const first = Math.min(skipped, index);
  const cell = (offset: number): JSX.Element | undefined => {
    const chapter = chapters[first + offset];
    return (
      chapter && (
        <div class="row" aria-current={chapter.index === index || undefined}>
          <button type="button" class="row-main" onClick={() => player.seek(chapter.start)}>
            <span class="number">{chapter.index + 1}</span>
            <Words title={chapter.title} />
            <span class="time">{clock(chapter.end - chapter.start)}</span>
          </button>
        </div>
      )
    );
  };
  return (
    <section class="queue">
      <div class="words">
        <h2>{t("Chapters")}</h2>
        <span class="about">
          {t("{number} of {total}", { number: index + 1, total: chapters.length })}
        </span>
      </div>
      {first > 0 && (
        <Button onClick={() => setSkipped(0)}>
          {plural(first, "Show {n} earlier chapter", "Show {n} earlier chapters")}
        </Button>
      )}
      <Virtual counts={[chapters.length - first]} shape={rows} cell={cell} />
    </section>
  );
}
