// The top of the start screen: the unfinished films, books and series, and a row of music.

import { mdiPlayCircle } from "@mdi/js";
import { useRef } from "preact/hooks";
import type { Item } from "../api/types";
import { Cover } from "../items/cover";
import { Opener, SectionHead, type ItemProps } from "../items/items";
import { MoreButton } from "../items/menu";
import { obstacleOf } from "../library/contents";
import { useList, type PagedList } from "../library/paged_list";
import { bookProgress } from "../play_rules/chapters";
import { playListed } from "../player/commands";
import { fetchAll } from "../requests/library";
import { homeId } from "../state/session";
import { about, episodeNumber, facts, isMusic, length, timeLeft } from "../text/format";
import { Empty, Failure, Heading, Loading } from "../ui/states";
import { useLoad } from "../ui/use_load";
import { t } from "../words/words";

const shownMax = 6;
/** The most that the home gives at once. */
const allMax = 500;

/**
 * The home gives all in the first list, in the order of last use. The next episodes follow that for
 * the sake of what is kept here. The queue has the player's bar.
 */
function choose(lists: PagedList[], wantsMusic = false): ItemProps[] {
  const works = new Set<string>();
  const isFirstOfWork = ({ seriesId, audiobook, albumId, id }: Item) => {
    const work = seriesId ?? ((audiobook && albumId) || id);
    return !works.has(work) && works.add(work);
  };
  return lists
    .flatMap((list) => list.firstPage().map((item, index) => ({ item, list, index })))
    .filter(({ item }) => item.collection !== "view" && isMusic(item) === wantsMusic)
    .filter(({ item }) => isFirstOfWork(item));
}

function Entry(props: ItemProps) {
  const { item, list, index } = props;
  const book = item.audiobook && item.albumId;
  const { value } = useLoad(
    async () =>
      book ? bookProgress(await fetchAll({ home: item.home, parent: book }), item) : undefined,
    `${item.positionMs}`,
  );
  // The former time stays until the new one is known.
  const last = useRef(value);
  const whole = (last.current = value ?? last.current);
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
          <span class="about" dir="auto">
            {obstacleOf(item) ??
              (isAlbum ? (item.artist ?? about(item)) : facts(episodeNumber(item), left))}
          </span>
        </span>
      </Opener>
      <MoreButton item={item} isOffered play={() => playListed(list, index, item)} />
    </li>
  );
}

const Entries = ({ of }: { of: ItemProps[] }) => (
  <ul>
    {of.map((entry) => (
      <Entry key={entry.item.id} {...entry} />
    ))}
  </ul>
);

export function Continue({ lists }: { lists: PagedList[] }) {
  const entries = choose(lists);
  if (entries.length === 0) return null;
  return (
    <section class="continue">
      <SectionHead title={t("Continue playing")} more="#/resume" />
      <Entries of={entries.slice(0, shownMax)} />
    </section>
  );
}

export function RecentMusic({ list }: { list: PagedList }) {
  const entries = choose([list], true);
  if (entries.length === 0) return null;
  return (
    <section class="continue recent-music">
      <SectionHead title={t("Recent music")} />
      <Entries of={entries} />
    </section>
  );
}

export function ContinueScreen() {
  const list = useList({ home: homeId.value, view: "continue" }, allMax);
  const entries = choose([list, useList({ home: homeId.value, view: "next-up" }, allMax)]);
  return (
    <div class="continue">
      <Heading title={t("Continue playing")} />
      {list.error !== undefined && <Failure error={list.error} retry={() => list.refresh()} />}
      {list.total === undefined && list.error === undefined && <Loading />}
      {list.total !== undefined && entries.length === 0 && (
        <Empty icon={mdiPlayCircle}>
          {t("Films and audiobooks that you have begun will appear here.")}
        </Empty>
      )}
      <Entries of={entries} />
    </div>
  );
}
