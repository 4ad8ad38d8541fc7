// Screens and parts that only music has: an album's discs and works, top songs and similar songs.

import { mdiInfinity, mdiMusicNote } from "@mdi/js";
import { Fragment, type JSX } from "preact";
import { useEffect } from "preact/hooks";
import { fetchItem, mixOf, topOf } from "../requests/library";
import type { Item } from "../api/types";
import { movementTitle, workAt } from "../text/music";
import { useLoad } from "../ui/use_load";
import { FirstRows, Items, Row } from "../items/items";
import { useList, type PagedList } from "../library/paged_list";
import { TrackEditor } from "../items/track_editor";
import { isBookBegun } from "../play_rules/chapters";
import { playMix } from "../player/commands";
import { hrefOf } from "../state/session";
import { Button } from "../ui/controls";
import { Failure, Heading } from "../ui/states";
import { PlayButtons } from "./lists";
import { isolated, t } from "../words/words";

/** A longer album is shown as a plain list, of which only a part is rendered. */
const sectionedTracksMax = 1000;

export function entriesOf(list: PagedList): (Item | undefined)[] {
  const length = Math.min(list.total ?? 0, sectionedTracksMax);
  return Array.from({ length }, (_, index) => list.at(index));
}

export function hasSections(album: Item, list: PagedList): boolean {
  if (album.collection !== "album" || !list.total || list.total > sectionedTracksMax) return false;
  const tracks = entriesOf(list);
  return !!album.discs?.length || tracks.some((_, index) => workAt(tracks, index));
}

/** An album's tracks below the headings of its discs and works. */
export function AlbumTracks({ album, list }: { album: Item; list: PagedList }): JSX.Element {
  const tracks = entriesOf(list);
  useEffect(() => list.want(0, tracks.length - 1), [list, tracks.length]);
  const entry = (track: Item, index: number): JSX.Element => {
    const isNewDisc = index === 0 || (tracks[index - 1]?.disc ?? 1) !== (track.disc ?? 1);
    const disc = isNewDisc && album.discs?.find(({ number }) => number === (track.disc ?? 1));
    const work = workAt(tracks, index);
    const isNewWork = work && (isNewDisc || work !== workAt(tracks, index - 1));
    const title = work ? movementTitle(track) : track.title;
    return (
      <Fragment key={track.id}>
        {disc && (
          <h2 class="disc">
            {t("Disc {number}", { number: disc.number })}
            {disc.title && `: ${isolated(disc.title)}`}
          </h2>
        )}
        {isNewWork && (
          <h2 class="work">
            <bdi>{work}</bdi> {track.composer && <span class="about">{track.composer}</span>}
          </h2>
        )}
        <div class={work ? "movement" : undefined}>
          <Row item={track} list={list} index={index} within={album} titleInSection={title} />
        </div>
      </Fragment>
    );
  };
  return (
    <TrackEditor list={list}>
      <div class="plain-rows">
        {list.error !== undefined && <Failure error={list.error} retry={() => list.refresh()} />}
        {tracks.map((track, index) => track && entry(track, index))}
      </div>
    </TrackEditor>
  );
}

/** Plays an audiobook from the file that was heard last. */
export function BookButton({ list, item }: { list: PagedList; item: Item }): JSX.Element {
  const tracks = entriesOf(list);
  useEffect(() => list.want(0, Math.max(0, tracks.length - 1)), [list, tracks.length]);
  const isBegun = isBookBegun(tracks.filter((one) => !!one));
  return <PlayButtons list={list} item={item} isBegun={isBegun} />;
}

/** Above the albums of an artist or a genre. */
export function TopSongs({ item }: { item: Item }): JSX.Element | null {
  const list = useList(topOf(item));
  return list.total ? (
    <>
      <FirstRows title={t("Top songs")} list={list} more={hrefOf(item, "top")} />
      <h2 class="list-title">{t("Albums")}</h2>
    </>
  ) : null;
}

const seedOfPage = Math.floor(Math.random() * 2 ** 32);

interface SongsProps {
  home: string;
  id: string;
  isTop: boolean;
}

/** The top songs of an item, or the songs that are like it. */
export function SongsScreen({ home, id, isTop }: SongsProps): JSX.Element {
  const item = useLoad(() => fetchItem(home, id), id).value;
  const list = useList(isTop ? topOf({ home, id }) : mixOf({ home, id }, seedOfPage));
  return (
    <>
      <Heading title={isTop ? t("Top songs") : t("Similar songs")} />
      {item && (
        <p class="about songs-of">
          {isTop
            ? t("Of “{title}”", { title: item.title })
            : t("Like “{title}”", { title: item.title })}
        </p>
      )}
      {!!list.total && (
        <div class="buttons spaced">
          <PlayButtons list={list} />
          {item && (
            <Button icon={mdiInfinity} onClick={() => playMix(item)}>
              {t("Mix")}
            </Button>
          )}
        </div>
      )}
      <Items
        list={list}
        layout="rows"
        emptyIcon={mdiMusicNote}
        emptyText={t("No song was found.")}
      />
    </>
  );
}
