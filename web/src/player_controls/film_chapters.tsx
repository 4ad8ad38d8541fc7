import type { Item } from "../api/types";
import { clock } from "../text/format";
import { Words } from "../items/items";
import { chaptersOf, indexAt } from "../play_rules/chapters";
import { t } from "../words/words";

interface ChaptersProps {
  item: Item;
  /** In seconds, as is the start. */
  position?: number;
  onChoose: (start: number) => void;
}

export function Chapters({ item, position = -1, onChoose }: ChaptersProps) {
  const current = indexAt(item.chapters ?? [], position);
  return (
    <ul class="chapters" aria-label={t("Chapters")}>
      {chaptersOf(item).map(({ index, title, start }) => (
        <li key={index} class="row" aria-current={index === current || undefined}>
          <button type="button" class="row-main" onClick={() => onChoose(start)}>
            <span class="number">{index + 1}</span>
            <Words title={title} />
            <span class="time">{clock(start)}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}
