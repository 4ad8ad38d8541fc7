// The screen of one item: an album, artist, genre, playlist or folder, or a single file.

import { mdiFolderOpenOutline, mdiPlay } from "@mdi/js";
import type { ComponentChildren } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { ancestorsOf, childrenOf, fetchItem, linkSecret, mayHoldMusic } from "../api/library";
import type { Item } from "../api/types";
import { about, count, facts, length, takenAt } from "../lib/format";
import { useLoad } from "../lib/use_load";
import { Cover } from "../library/cover";
import { Items, type Layout } from "../library/items";
import { FavouriteButton, MoreButton } from "../library/menu";
import { listOf, useList, type PagedList } from "../library/paged_list";
import { Picture } from "../library/viewer";
import { playOne } from "../player/commands";
import { route } from "../state/router";
import { hrefOf, revision } from "../state/session";
import { Button } from "../ui/controls";
import { BackButton, Failure, Heading, lazy, Loading, useTitle } from "../ui/states";
import { PlayButtons } from "./lists";

const FilmScreen = lazy(async () => (await import("./film")).FilmScreen);

const kinds: Record<string, string> = {
  album: "Album",
  artist: "Artist",
  audio: "Track",
  container: "Folder",
  genre: "Genre",
  playlist: "Playlist",
  playlistFile: "Playlist",
};

function Trail({ folder }: { folder: Item }) {
  const ancestors = useLoad(() => ancestorsOf(folder), folder.id).value ?? [];
  return (
    <nav class="trail" aria-label="Folders above">
      <a href="#/folders">Folders</a>
      {ancestors.map((item) => (
        <a key={item.id} href={hrefOf(item)}>
          {item.title}
        </a>
      ))}
    </nav>
  );
}

function Hero({ item, children }: { item: Item; children: ComponentChildren }) {
  useTitle(item.title);
  const { artist, artistId, home, collection } = item;
  const isFolder = item.kind === "container" && !collection;
  const tracks = item.childCount && count(item.childCount, isFolder ? "item" : "track");
  const isList = collection && collection !== "album";
  const details = isList
    ? about(item)
    : facts(item.year, item.genre, tracks, length(item.durationMs));
  return (
    <div class={isFolder ? "hero small" : "hero"}>
      <Cover item={item} size={320} />
      <div class="hero-words">
        {isFolder && !linkSecret ? (
          <Trail folder={item} />
        ) : (
          <p class="about">{kinds[collection ?? item.kind]}</p>
        )}
        <h1>{item.title}</h1>
        {artist && (
          <p class="by">
            {artistId && !linkSecret ? (
              <a href={hrefOf({ home, id: artistId })}>{artist}</a>
            ) : (
              artist
            )}
          </p>
        )}
        <p class="about">{item.available === false ? about(item) : details}</p>
      </div>
      <div class="buttons">
        {children}
        <FavouriteButton item={item} />
        <MoreButton item={item} />
      </div>
    </div>
  );
}

function firstOf(list: PagedList): Item[] {
  return Array.from({ length: 100 }, (_, index) => list.at(index) ?? []).flat();
}

function layoutOf(item: Item, children: Item[]): Layout {
  if (item.collection === "artist" || item.collection === "genre") return "cards";
  const isVisual = ({ kind }: Item) => kind === "image" || kind === "video";
  const isAlbumOfPhotos = children.every(isVisual) && children.some(({ kind }) => kind === "image");
  return isAlbumOfPhotos && item.collection !== "playlist" ? "tiles" : "rows";
}

function Container({ item }: { item: Item }) {
  const list = useList(childrenOf(item));
  const children = firstOf(list);
  const isMusic =
    ["album", "artist", "genre"].includes(item.collection ?? "") ||
    children.some(({ kind, missing }) => kind === "audio" && !missing) ||
    (item.collection === "playlist" && !!item.childCount && children.every((one) => one.missing));
  const mustSearch = !isMusic && children.some(({ kind }) => kind === "container");
  const below = useLoad(async () => mustSearch && mayHoldMusic(item), `${mustSearch}`);
  const canPlay = isMusic || below.value === true || below.error !== undefined;
  return (
    <>
      <Hero item={item}>{canPlay && list.total !== 0 && <PlayButtons list={list} />}</Hero>
      <Items
        list={list}
        layout={layoutOf(item, children)}
        within={item}
        emptyIcon={mdiFolderOpenOutline}
        emptyText="There is nothing in here."
      />
    </>
  );
}

function Photo({ item }: { item: Item }) {
  return (
    <>
      <Heading title={item.title} isTop>
        <MoreButton item={item} />
      </Heading>
      <p class="about">{takenAt(item)}</p>
      <div class="slide alone">
        <Picture item={item} />
      </div>
    </>
  );
}

function File({ item }: { item: Item }) {
  if (item.kind === "video") return <FilmScreen item={item} />;
  if (item.kind === "image") return <Photo item={item} />;
  return (
    <Hero item={item}>
      <Button icon={mdiPlay} class="primary" onClick={() => playOne(item)}>
        Play
      </Button>
    </Hero>
  );
}

export function ItemScreen({ home, id, known }: { home: string; id: string; known?: Item }) {
  const { value: item, error, reload } = useLoad(async () => known ?? fetchItem(home, id), id);
  useEffect(() => void (item && reload()), [revision.value]);
  // Asking for the children at once saves a round trip.
  const mayHaveChildren = known ? known.kind === "container" : route.value.parts[0] === "item";
  useMemo(() => mayHaveChildren && listOf(childrenOf({ home, id })).want(0, 0), [id]);
  if (!item) {
    return error ? (
      <>
        <Heading title="This cannot be opened" />
        <Failure error={error} retry={reload} />
      </>
    ) : (
      <Loading />
    );
  }
  return (
    <>
      {route.value.parts.length > 0 && <BackButton />}
      {item.kind === "container" ? <Container item={item} /> : <File item={item} />}
    </>
  );
}
