// The top of the start screen: what has been begun, the next episodes, albums and playlists.

import { Cover } from "../items/cover";
import { Opener, SectionHead, type ItemProps } from "../items/items";
import { MoreButton } from "../items/menu";
import { obstacleOf } from "../library/contents";
import type { PagedList } from "../library/paged_list";
import { bookProgress } from "../play_rules/chapters";
import { playListed } from "../player/commands";
import { fetchAll } from "../requests/library";
import { about, episodeNumber, length, timeLeft } from "../text/format";
import { useLoad } from "../ui/use_load";
import { t } from "../words/words";

const shownMax = 8;

/**
 * The home gives all in the first list, in the order of last use. The next episodes follow that for
 * the sake of an older home, and of what is kept here. The queue has the player's bar.
 */
function choose(lists: PagedList[]): ItemProps[] {
  const all = lists
    .flatMap((list) => list.firstPage().map((item, index) => ({ item, list, index })))
    .filter(({ item }) => item.collection !== "view");
  const workOf = ({ item }: ItemProps) => item.seriesId ?? item.albumId ?? item.id;
  return all
    .filter((one) => one === all.find((other) => workOf(other) === workOf(one)))
    .slice(0, shownMax);
}

function Entry(props: ItemProps) {
  const { item, list, index } = props;
  const book = item.audiobook && item.albumId;
  const { value: whole } = useLoad(
    async () =>
      book ? bookProgress(await fetchAll({ home: item.home, parent: book })) : undefined,
    `${item.positionMs}`,
  );
  const isAlbum = item.kind === "container";
  const left = book ? whole && timeLeft(whole) : timeLeft(item) || length(item.durationMs);
  return (
    <li>
      <Opener {...props} class="row-main">
        <Cover item={{ ...item, ...whole }} size={128} hasMarks />
        <span class="words">
          <span class="title" dir="auto">
            {item.series ?? ((book && item.album) || item.title)}
          </span>
          {!!item.episode && <span class="about">{episodeNumber(item)}</span>}
          <span class="about" dir="auto">
            {obstacleOf(item) ?? (isAlbum ? (item.artist ?? about(item)) : left)}
          </span>
        </span>
      </Opener>
      {!isAlbum && <MoreButton item={item} play={() => playListed(list, index, item)} />}
    </li>
  );
}

export function Continue({ lists }: { lists: PagedList[] }) {
  const entries = choose(lists);
  if (entries.length === 0) return null;
  const files = entries.filter(({ item }) => item.kind !== "container");
  const more = files.some(({ item }) => item.positionMs)
    ? "resume"
    : files[0]
      ? "next-up"
      : "history";
  return (
    <section class="continue">
      <SectionHead title={t("Continue playing")} more={`#/${more}`} />
      <ul>
        {entries.map((entry) => (
          <Entry key={entry.item.id} {...entry} />
        ))}
      </ul>
    </section>
  );
}
