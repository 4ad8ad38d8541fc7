// Items as rows, cards and tiles, and whole lists of them.

import {
  mdiCellphoneCheck,
  mdiHeart,
  mdiMotionPlayOutline,
  mdiPlayCircle,
  mdiVolumeHigh,
} from "@mdi/js";
import { useEffect, useState } from "preact/hooks";
import type { ComponentChildren } from "preact";
import type { Item } from "../api/types";
import { about, clock, facts, timeLeft } from "../text/format";
import { playListed, playOne } from "../player/commands";
import { current, isRemote } from "../player/output";
import { attempt } from "../state/notices";
import { useKeptScroll } from "../state/router";
import { hrefOf } from "../state/session";
import { Icon } from "../ui/controls";
import { EditableRow } from "../ui/row_editor";
import { Empty, Failure, lazy, Loading } from "../ui/states";
import { rows, tiles, Virtual } from "../ui/virtual";
import { isFavourite } from "../library/changes";
import { obstacleOf } from "../library/contents";
import { isOffline } from "../requests/client";
import { fetchItem } from "../requests/library";
import { isWhole } from "../store/keeps";
import { Cover, isFeature } from "./cover";
import { MoreButton } from "./menu";
import type { PagedList, Sequence } from "../library/paged_list";
import { ownPlaylist } from "../library/playlist_edits";
import { RatingMark } from "./rating";
import { TrackEditor } from "./track_editor";
import { lastSeenIn, openViewer } from "./open_viewer";
import { t } from "../words/words";

const PhotoEditor = lazy(async () => (await import("./photo_editor")).PhotoEditor);

export interface ItemProps {
  item: Item;
  list: PagedList;
  index: number;
  /** The container on whose own screen the item is shown. */
  within?: Item;
}

const isToContinue = ({ listing }: PagedList) => /^(continue|next-up)$/.test(listing.view ?? "");

/** Containers and films have screens of their own. Tracks play, and photos open in the viewer. */
export function Opener({
  item,
  list,
  index,
  ...rest
}: ItemProps & { class: string; children: ComponentChildren }) {
  if (item.missing) return <div class={`${rest.class} missing`}>{rest.children}</div>;
  if (item.kind === "container" || item.kind === "video") {
    const playsAtOnce = item.kind === "video" && (!isFeature(item) || isToContinue(list));
    return (
      <a class={rest.class} href={hrefOf(item, playsAtOnce ? "watch" : "item")}>
        {rest.children}
      </a>
    );
  }
  const play = attempt(() => playListed(list, index, item));
  return (
    <button
      type="button"
      class={rest.class}
      onClick={item.kind === "audio" ? play : () => openViewer(list, index)}
    >
      {rest.children}
    </button>
  );
}

export function Words({ title, about }: { title: string; about?: string }) {
  return (
    <span class="words">
      <span class="title" dir="auto">
        {title}
      </span>
      {about && (
        <span class="about" dir="auto">
          {about}
        </span>
      )}
    </span>
  );
}

const folderNames: Record<string, Promise<string>> = {};

/** A photo without a date goes by its folder. So does a folder of photos, such as "Day 1". */
function useAbout({ item, list }: ItemProps): string {
  const isOfPhotos = !!list.listing.filter?.folders;
  const id = ((isOfPhotos || (item.kind === "image" && !item.takenAt)) && item.parent) || "";
  const [name, setName] = useState("");
  useEffect(() => {
    if (id)
      (folderNames[id] ??= fetchItem(item.home, id).then(({ title }) => title)).then(
        setName,
        () => {},
      );
  }, [id]);
  if (isOfPhotos) return facts(id && name, about(item));
  return item.isWaiting ? t("Waiting") : (id && name) || about(item);
}

/** `titleInSection` is given below the heading of a disc or a work. */
export function Row({ titleInSection, ...props }: ItemProps & { titleInSection?: string }) {
  const { item, list, within, index } = props;
  const isCurrent = current.value?.id === item.id;
  const album = within?.collection === "album" && item.available !== false ? within : undefined;
  const number =
    (item.disc ?? 1) > 1 && !titleInSection ? `${item.disc}.${item.track ?? ""}` : item.track;
  const isLast = index + 1 === list.total;
  const playlist = ownPlaylist(within);
  const place = playlist && { playlist, index, isLast };
  const caption = useAbout(props);
  const text = !album
    ? caption
    : timeLeft(item) || (item.artist === album.artist ? "" : item.artist);
  // The file at which a book was left.
  const isLeft = !!album && !!item.positionMs && current.value?.albumId !== album.id;
  return (
    <EditableRow index={index} isCurrent={isCurrent || isLeft}>
      <Opener {...props} class="row-main">
        {album ? (
          <span class="number" aria-hidden="true">
            {isCurrent ? <Icon path={mdiVolumeHigh} /> : (number ?? index + 1)}
          </span>
        ) : (
          <Cover item={item} size={128} />
        )}
        <Words title={titleInSection ?? item.title} about={obstacleOf(item) ?? text} />
        <RatingMark item={item} />
        {isWhole(item) && <Icon path={mdiCellphoneCheck} />}
        {isFavourite(item) && <Icon path={mdiHeart} />}
        {item.kind === "audio" && item.durationMs && (
          <span class="time">{clock(item.durationMs / 1000)}</span>
        )}
      </Opener>
      <MoreButton item={item} place={place} play={() => playListed(list, index, item)} />
    </EditableRow>
  );
}

export function Card(props: ItemProps) {
  const { item } = props;
  const caption = useAbout(props);
  return (
    <Opener {...props} class="card">
      <Cover item={item} size={320} isPoster={isFeature(item)} hasMarks />
      <Words title={item.title} about={obstacleOf(item) ?? caption} />
    </Opener>
  );
}

interface TileProps {
  item: Item;
  list: Sequence;
  index: number;
  within?: Item;
}

export const Tile = (props: TileProps) => (
  <EditableRow index={props.index}>
    <TileOpener {...props} />
  </EditableRow>
);

function TileOpener({ item, list, index, within }: TileProps) {
  const playlist = ownPlaylist(within);
  if (item.missing) {
    return (
      <div class="tile missing">
        <Words title={item.title} about={t("Missing")} />
        <MoreButton item={item} place={playlist && { playlist, index, isLast: false }} />
      </div>
    );
  }
  const cover = <Cover item={item} size={320} />;
  const label = item.kind === "image" ? item.title : `${item.title}, ${about(item)}`;
  if (item.kind === "container" || isFeature(item)) {
    return (
      <a class="tile" href={hrefOf(item)} aria-label={label}>
        {cover}
        <Icon path={mdiPlayCircle} />
      </a>
    );
  }
  const time = item.kind === "video" && clock((item.durationMs ?? 0) / 1000);
  const name = time ? `${item.title}, ${t("Clip")}, ${time}` : label;
  // The viewer would play a clip on this device.
  const open = attempt(async () =>
    time && isRemote.value ? playOne(item) : openViewer(list, index, false, playlist),
  );
  return (
    <button type="button" class="tile" aria-label={name} onClick={open}>
      {cover}
      {item.motionId && <Icon path={mdiMotionPlayOutline} />}
      {time && <span class="length">{time}</span>}
    </button>
  );
}

export const layouts = {
  rows: { shape: rows, Cell: Row },
  cards: { shape: tiles(11, 1, 4.25), Cell: Card },
  films: { shape: tiles(16, 16 / 9, 4.75), Cell: Card },
  posters: { shape: tiles(9.5, 2 / 3, 4.25), Cell: Card },
  tiles: { shape: tiles(9, 1, 0), Cell: Tile },
};

export type Layout = keyof typeof layouts;

export const nothingKept = t("Nothing of this kind is kept on this device.");

/** While the home is out of reach, an empty list says nothing about the library. */
export function EmptyList({ icon, children }: { icon: string; children: ComponentChildren }) {
  return <Empty icon={icon}>{isOffline.value ? nothingKept : children}</Empty>;
}

interface ItemsProps {
  list: PagedList;
  layout: Layout;
  within?: Item;
  emptyIcon: string;
  emptyText: ComponentChildren;
}

export function Items({ list, layout, within, emptyIcon, emptyText }: ItemsProps) {
  const { shape, Cell } = layouts[layout];
  const { total, error } = list;
  const cell = (index: number) => {
    const item = list.at(index);
    if (!item) return <span class="placeholder" />;
    return <Cell key={item.id} item={item} list={list} index={index} within={within} />;
  };
  const cells = !!total && (
    <Virtual
      class={layout}
      counts={[total]}
      shape={shape}
      cell={cell}
      onRange={(first, last) => list.want(first, last)}
      reveal={lastSeenIn(list)}
      idAt={(index) => list.at(index)?.id}
    />
  );
  return (
    <>
      {error !== undefined && <Failure error={error} retry={() => list.refresh()} />}
      {total === undefined && error === undefined && <Loading />}
      {total === 0 && <EmptyList icon={emptyIcon}>{emptyText}</EmptyList>}
      {layout === "rows" && cells ? (
        <TrackEditor key={JSON.stringify(list.listing)} list={list} within={within}>
          {cells}
        </TrackEditor>
      ) : layout === "tiles" && cells ? (
        <PhotoEditor key={JSON.stringify(list.listing)} list={list} within={within}>
          {cells}
        </PhotoEditor>
      ) : (
        cells
      )}
    </>
  );
}

export function SectionHead({ title, more }: { title: string; more?: string }) {
  return (
    <div class="shelf-head">
      <h2 dir="auto">{title}</h2>
      {more && (
        <a href={more} aria-label={t("Show all: {title}", { title })}>
          {t("Show all")}
        </a>
      )}
    </div>
  );
}

export const firstRowsMax = 5;

interface FirstRowsProps {
  title: string;
  list: PagedList;
  more: string;
  /** Picks from the list's first page. */
  only?: (item: Item) => boolean;
}

/** The first entries of a list, one below the other. An empty list shows nothing. */
export function FirstRows({ title, list, more, only }: FirstRowsProps) {
  const entries = list
    .firstPage()
    .flatMap((item, index) => (!only || only(item) ? { item, index } : []));
  if (entries.length === 0) return null;
  const shown = entries.slice(0, firstRowsMax);
  const plain = (
    <div class="plain-rows">
      {shown.map(({ item, index }) => (
        <Row key={item.id} item={item} list={list} index={index} />
      ))}
    </div>
  );
  return (
    <section class="first-rows">
      <SectionHead title={title} more={entries.length > firstRowsMax ? more : undefined} />
      {only ? (
        plain
      ) : (
        <TrackEditor key={JSON.stringify(list.listing)} list={list} shown={shown.length}>
          {plain}
        </TrackEditor>
      )}
    </section>
  );
}

export const shelfLength = 14;

export function CardRow({ list, length }: { list: PagedList; length: number }) {
  const items = Array.from({ length }, (_, index) => list.at(index));
  // Another screen may have left the same list scrolled far down.
  useEffect(() => list.want(0, 0), [list]);
  return (
    <ul ref={useKeptScroll<HTMLUListElement>(JSON.stringify(list.listing))}>
      {items.map(
        (item, index) =>
          item && (
            <li key={item.id}>
              <Card item={item} list={list} index={index} />
            </li>
          ),
      )}
    </ul>
  );
}

/** The first entries of a list, side by side. An empty list shows nothing. */
export function Shelf({ title, list, more }: { title: string; list: PagedList; more: string }) {
  if (!list.total) return null;
  return (
    <section class="shelf">
      <SectionHead title={title} more={more} />
      <CardRow list={list} length={shelfLength} />
    </section>
  );
}
