// The screen of one item: an album, artist, genre, playlist or folder, or a single file.

import { mdiFolderOpenOutline, mdiPlay, mdiPlayBoxMultiple } from "@mdi/js";
import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import { isKnownContainer } from "../requests/answers";
import { isGone } from "../requests/client";
import { ancestorsOf, childrenOf, fetchItem, linkSecret } from "../requests/library";
import type { Item } from "../api/types";
import { about, count, facts, length, seriesOf, shownTitle, takenAt } from "../text/format";
import { releaseOf, roleName } from "../text/music";
import { useLoad } from "../ui/use_load";
import {
  isPlayable,
  knownContents,
  searchContents,
  unknownContents,
  type Contents,
} from "../library/contents";
import { Cover, isShow } from "../items/cover";
import { Items, type Layout } from "../items/items";
import { FavouriteButton, MoreButton } from "../items/menu";
import { useLinked } from "../library/links";
import { listOf, sequenceOf, useList } from "../library/paged_list";
import { useFresh } from "../library/use_fresh";
import { Stars } from "../items/rating";
import { playOne, playSlides, playSlidesIn } from "../player/commands";
import { isRemote } from "../player/output";
import { route } from "../state/router";
import { hrefOf, tapped } from "../state/session";
import { Button } from "../ui/controls";
import { BackButton, Failure, Heading, lazy, Loading, useTitle } from "../ui/states";
import { PlayButtons } from "./lists";
import { AlbumTracks, BookButton, hasSections, TopSongs } from "./music";
import { homeWords, t, tAs } from "../words/words";

const Picture = lazy(async () => (await import("../items/viewer")).Picture);
const BookContents = lazy(async () => (await import("./book")).BookContents);
const FilmScreen = lazy(async () => (await import("./film")).FilmScreen);
const SeriesScreen = lazy(async () => (await import("./film")).SeriesScreen);
const WatchScreen = lazy(async () => (await import("./watch")).WatchScreen);

const kinds: Record<string, string> = {
  album: t("Album"),
  artist: t("Artist"),
  audio: t("Track"),
  container: t("Folder"),
  genre: t("Genre"),
  month: t("Month"),
  playlist: t("Playlist"),
  playlistFile: t("Playlist"),
};

function Trail({ folder }: { folder: Item }) {
  const ancestors = useLoad(() => ancestorsOf(folder), folder.id).value ?? [];
  return (
    <nav class="trail" aria-label={t("Folders above")}>
      <a href="#/folders">{t("Folders")}</a>
      {ancestors.map((item) => (
        <a key={item.id} href={hrefOf(item)}>
          <bdi>{item.title}</bdi>
        </a>
      ))}
    </nav>
  );
}

function kindOf(item: Item): string | undefined {
  const roles = item.roles?.filter((role) => role !== "albumartist" && role !== "artist") ?? [];
  const isPerformer = roles.length < (item.roles?.length ?? 1);
  const kind = item.audiobook
    ? facts(t("Audiobook"), seriesOf(item))
    : kinds[item.photoAlbum ? "album" : (item.collection ?? item.kind)];
  return facts(isPerformer && kind, ...roles.map(roleName));
}

/** Each of an album's artists leads to its own screen. */
function Artists({ item }: { item: Item }) {
  const { artist: name, artistId: id, artists = [], home } = item;
  const credits = item.collection === "album" && artists.length > 1 ? artists : [{ name, id }];
  return (
    <p class="by" dir="auto">
      {credits.map(({ name, id }, at) => [
        at > 0 && ", ",
        id && !linkSecret ? <a href={hrefOf({ home, id })}>{name}</a> : name,
      ])}
    </p>
  );
}

function LinkMark({ item }: { item: Item }) {
  return useLinked(item.home)?.has(item.id) ? (
    <p class="about">
      <a href="#/settings/links">{t("Shared by a link")}</a>
    </p>
  ) : null;
}

/** On a phone, more letters than these would take over three lines beside the cover. */
const shortTitleMax = 45;

interface HeroProps {
  item: Item;
  contents?: Contents;
  children: ComponentChildren;
}

function Hero({ item, contents, children }: HeroProps) {
  const { artist, collection } = item;
  // A view has this screen when it is kept. The home takes no marks on it.
  const isView = collection === "view";
  const title = shownTitle(item);
  useTitle(title);
  const release = collection === "album" && releaseOf(item);
  const isFolder = item.kind === "container" && !collection;
  const tracks =
    !item.audiobook && item.childCount && count(item.childCount, isFolder ? "item" : "track");
  const isList = collection && collection !== "album";
  const details = isList
    ? about(item)
    : facts(item.year, item.genre, tracks, length(item.durationMs));
  return (
    <div class={isFolder ? "hero small" : "hero"}>
      <Cover item={item} size={320} />
      <div class={title.length > shortTitleMax ? "hero-words long" : "hero-words"}>
        {isFolder && !linkSecret ? <Trail folder={item} /> : <p class="about">{kindOf(item)}</p>}
        <h1 dir="auto">{title}</h1>
        {artist && <Artists item={item} />}
        <p class="about">{item.available === false ? about(item) : details}</p>
        {(release || item.comment) && (
          <p class="about" dir="auto">
            {release || item.comment}
          </p>
        )}
        {/^(album|playlist)/.test(collection ?? "") && <LinkMark item={item} />}
        {item.problem && <p class="failure">{homeWords(item.problem)}</p>}
        {(collection === "album" || collection === "artist") && <Stars item={item} />}
      </div>
      <div class="buttons">
        {children}
        {!isView && (
          <span class="buttons">
            <FavouriteButton item={item} />
            <MoreButton item={item} contents={contents} />
          </span>
        )}
      </div>
    </div>
  );
}

function layoutOf(item: Item, children: Item[]): Layout {
  if (item.collection === "artist" || item.collection === "genre") return "cards";
  if (item.collection === "month" || item.photoAlbum) return "tiles";
  const isVisual = ({ kind }: Item) => kind === "image" || kind === "video";
  const isAlbumOfPhotos = children.every(isVisual) && children.some(({ kind }) => kind === "image");
  return isAlbumOfPhotos && item.collection !== "playlist" ? "tiles" : "rows";
}

function Container({ item }: { item: Item }) {
  const list = useList(childrenOf(item));
  const children = list.firstPage();
  const search = async () => {
    if (list.total === undefined) return undefined;
    return searchContents(item, children).catch(() => unknownContents);
  };
  const known = knownContents(item);
  const found = useLoad(async () => known ?? search(), `${list.total}`).value;
  // The search must not delay the button of a plain folder of music.
  const hasTracks = children.some((one) => one.kind === "audio" && isPlayable(one));
  const contents = known ?? found;
  const canPlay = hasTracks || contents?.hasMusic;
  const hasOnlyChapters = item.audiobook && list.total === 1 && !!children[0]?.chapters;
  const Buttons = item.audiobook ? BookButton : PlayButtons;
  return (
    <>
      <Hero item={item} contents={contents}>
        {canPlay && list.total !== 0 && <Buttons list={list} item={item} />}
        {contents?.hasSlides && (
          <Button
            icon={mdiPlayBoxMultiple}
            class={canPlay ? "" : "primary"}
            onClick={() => playSlidesIn(item)}
          >
            {t("Slide show")}
          </Button>
        )}
      </Hero>
      {["artist", "genre"].includes(item.collection ?? "") && !linkSecret && (
        <TopSongs item={item} />
      )}
      {item.audiobook && <BookContents list={list} />}
      {hasOnlyChapters ? null : hasSections(item, list) ? (
        <AlbumTracks album={item} list={list} />
      ) : (
        <Items
          list={list}
          layout={layoutOf(item, children)}
          within={item}
          emptyIcon={mdiFolderOpenOutline}
          emptyText={t("There is nothing in here.")}
        />
      )}
    </>
  );
}

function Photo({ item }: { item: Item }) {
  // On this device, `playOne` would lead to this very screen.
  const play = () => (isRemote.value ? playOne(item) : playSlides(sequenceOf([item]), 0));
  return (
    <>
      <Heading title={item.title} isTop>
        <MoreButton item={item} play={play} />
      </Heading>
      <p class="about">{takenAt(item)}</p>
      <div class="slide alone">
        <Picture item={item} />
      </div>
    </>
  );
}

function Body({ item }: { item: Item }) {
  if (isShow(item)) return <SeriesScreen item={item} />;
  if (item.kind === "container") return <Container item={item} />;
  if (item.kind === "video") return <FilmScreen item={item} />;
  if (item.kind === "image") return <Photo item={item} />;
  return (
    <Hero item={item}>
      <Button icon={mdiPlay} class="primary" onClick={() => playOne(item)}>
        {item.positionMs && item.resumeFromMs ? tAs("playback", "Continue") : t("Play")}
      </Button>
    </Hero>
  );
}

export function ItemScreen({ home, id, known }: { home: string; id: string; known?: Item }) {
  const load = async (isFresh: boolean) => {
    if (isFresh) return fetchItem(home, id, true);
    const film = tapped.item;
    tapped.item = undefined;
    return known ?? (film?.id === id ? film : fetchItem(home, id));
  };
  const isWatching = route.value.parts[0] === "watch";
  const { value: item, error, reload } = useFresh(load, id, !known && !isWatching);
  // Asking for the children at once saves a round trip.
  const mayHaveChildren = known ? known.kind === "container" : isKnownContainer(home, id);
  useMemo(() => mayHaveChildren && listOf(childrenOf({ home, id })).want(0, 0), [id]);
  if (isWatching && (item ? item.kind === "video" : !error)) {
    return <div class="theatre">{item ? <WatchScreen item={item} /> : <Loading />}</div>;
  }
  if (!item || isGone(error)) {
    return error ? (
      <>
        <Heading title={t("This cannot be opened")} />
        <Failure error={error} retry={reload} />
      </>
    ) : (
      <Loading />
    );
  }
  return (
    <>
      {route.value.parts.length > 0 && <BackButton />}
      <Body item={item} />
    </>
  );
}
