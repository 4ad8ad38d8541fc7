// The start screen, the phone's tab for music, and the screens of its fixed lists.

import {
  mdiAlbum,
  mdiCellphoneArrowDown,
  mdiCellphoneCheck,
  mdiChevronRight,
  mdiCog,
  mdiFolder,
  mdiHistory,
  mdiInfinity,
  mdiPause,
  mdiPlay,
  mdiPlus,
  mdiShuffleVariant,
} from "@mdi/js";
import { computed } from "@preact/signals";
import type { ComponentChildren } from "preact";
import type { Item } from "../api/types";
import { stored } from "../browser/storage";
import { isOffline, withQuery } from "../requests/client";
import { isConfirmed } from "../requests/offline";
import { homeName, shownTitle } from "../text/format";
import { isPlayable, knownContents } from "../library/contents";
import { Items, nothingKept, Shelf, shelfLength } from "../items/items";
import { dialogs, keeping } from "../items/menu";
import { useList, useRemembered, type PagedList } from "../library/paged_list";
import { playAll, playMix, shuffleAll } from "../player/commands";
import * as player from "../player/output";
import { HomeAlerts } from "./alerts";
import { Continue, RecentMusic } from "./continue";
import { chosenHome } from "../state/preferences";
import { replace, route, useKeptScroll } from "../state/router";
import { can, home, homeId, homes, signedIn } from "../state/session";
import { keeps, usesRoom } from "../store/keeps";
import { Avatar } from "../ui/avatar";
import { Button, Icon, Select } from "../ui/controls";
import { Empty, Failure, Heading, lazy, Loading } from "../ui/states";
import { noMusic, places, type Place } from "./places";
import { locale, rich, t, tAs } from "../words/words";

const FilmFilters = lazy(async () => (await import("./film_filters")).FilmFilters);

/** Whether the queue is this container as the page shows it: the same music in the same order. */
function isInPlayer(list: PagedList, { id, audiobook }: Item): boolean {
  const { entries, list: startedFrom = id } = player.queue.value;
  if (audiobook) return player.current.value?.albumId === id;
  const tracks = entries.map(({ item }) => item);
  let [shown, matched] = [0, 0];
  for (let part = list.at(0); part; part = list.at((shown += 1))) {
    const before = matched;
    // An artist or a genre lists albums, and a folder may list other folders.
    while ([tracks[matched]?.albumId, tracks[matched]?.parent].includes(part.id)) matched += 1;
    if (tracks[matched]?.id === part.id) matched += 1;
    const isMusic = part.kind === "audio" || (part.kind === "container" && !part.audiobook);
    if (matched === before && isMusic && isPlayable(part)) return false;
  }
  // Of a long list, only the pages that were fetched are compared.
  return startedFrom === id && matched > 0 && (matched === tracks.length || shown !== list.total);
}

const isPastStart = computed(() => player.position.value > 0);

interface PlayButtonsProps {
  list: PagedList;
  /** The container that `list` shows. */
  item?: Item;
  /** Of a book. */
  isBegun?: boolean;
}

export function PlayButtons({ list, item, isBegun }: PlayButtonsProps) {
  const isOwn = !!item && isInPlayer(list, item);
  const pauses = isOwn && player.isPlaying.value;
  const first = list.at(0);
  const isLeftWithin = isOwn && (player.queue.value.index > 0 || isPastStart.value);
  // A long track has a place of its own.
  const resumes =
    isLeftWithin ||
    (isBegun ?? (first?.kind === "audio" && !!first.resumeFromMs && !!first.positionMs));
  // The home knows where a book goes on, also after another app has played it.
  const play = () =>
    pauses || (isLeftWithin && !item.audiobook) ? player.toggle() : playAll(list.listing, first);
  // A shuffle leaves out audiobooks.
  const isBooks =
    item?.audiobook || (list.firstPage().every(({ audiobook }) => audiobook) && !!list.total);
  return (
    <>
      <Button
        icon={pauses ? mdiPause : mdiPlay}
        class="primary"
        label={pauses ? `${t("Pause")}: ${shownTitle(item)}` : undefined}
        onClick={play}
      >
        {pauses ? t("Pause") : resumes ? tAs("playback", "Continue") : t("Play")}
      </Button>
      {!isBooks && (
        <Button icon={mdiShuffleVariant} onClick={() => shuffleAll(list.listing, list.total)}>
          {t("Shuffle")}
        </Button>
      )}
    </>
  );
}

function KeepButton({ list, title }: { list: PagedList; title: string }) {
  const ask = async () => (await keeping()).askToKeepView(list.listing, title);
  return <Button icon={mdiCellphoneArrowDown} label={t("Keep on this device")} onClick={ask} />;
}

const createPlaylist = async () => (await dialogs()).editPlaylist();

function SiblingPlaces({ shown }: { shown: Place }) {
  const { siblings } = shown;
  const scroller = useKeptScroll<HTMLElement>("places");
  return (
    <nav class="chips" aria-label={siblings} ref={scroller}>
      {places
        .filter((one) => one.siblings === siblings)
        .map(({ name, title }) => (
          <a
            key={name}
            class="button"
            href={`#/${name}`}
            aria-current={name === shown.name && "page"}
          >
            {title}
          </a>
        ))}
    </nav>
  );
}

/** The next step for a person who finds a list empty. */
export function HowToAdd() {
  if (home.value?.scan.state === "scanning") return <>{t("The scan is still running.")}</>;
  if (!can("scan") || home.value?.owner) {
    return <>{t("Ask the owner of this library to add some, or to let you see more folders.")}</>;
  }
  const link = <a href="#/settings/library">{t("add a folder in Settings")}</a>;
  return <>{rich("Copy some into one of those folders, or {link}.", { link })}</>;
}

/** The order that the address names, or else the one that was last chosen in this browser. */
function orderOf({ name, sorts }: Place): string | undefined {
  const last = stored.get(`order-${name}`);
  return route.value.query.sort ?? sorts?.find(([sort]) => sort === last)?.[0];
}

const EmptyText = ({ place }: { place: Place }) => (
  <>
    {place.empty} {place.media && <HowToAdd />}
  </>
);

export function PlaceScreen({ place }: { place: Place }) {
  const { name, sorts, views } = place;
  const sort = orderOf(place) || undefined;
  const view =
    views?.find(([one]) => one === route.value.query.view)?.[0] ?? views?.[0]?.[0] ?? name;
  const { unwatched, genre, collection } = route.value.query;
  const hasFilters = name === "films" || name === "series";
  const isNarrowed = hasFilters && !!(unwatched || genre || collection);
  const filter = isNarrowed ? { unwatched, genre, collection } : undefined;
  const list = useList({
    home: homeId.value,
    view: name === "folders" ? undefined : view,
    sort,
    filter,
  });
  const show = (other: string) => replace(withQuery(`#/${name}`, { view: other }));
  const hasMusic = list.firstPage().some((item) => knownContents(item)?.hasMusic ?? true);
  const order = (by: string) => {
    stored.set(`order-${name}`, by);
    replace(withQuery(`#/${name}`, { ...filter, sort: by || undefined }));
  };
  return (
    <>
      <Heading title={place.title} isTop={place.tab === "films"}>
        {!!list.total && <span class="about wide-only">{list.total.toLocaleString(locale)}</span>}
        {name === "playlists" && !isOffline.value && (
          <Button icon={mdiPlus} label={t("New playlist")} onClick={createPlaylist} />
        )}
        {views && (
          <Select label={t("Show")} options={views} value={view} onChange={show} isCompact />
        )}
        {sorts && (
          <Select
            label={t("Order")}
            options={sorts}
            value={sort ?? ""}
            onChange={order}
            isCompact
          />
        )}
      </Heading>
      {place.siblings && <SiblingPlaces shown={place} />}
      {hasFilters && (isNarrowed || list.total !== 0) && (
        <div class="chips filters" role="group" aria-label={t("Filters")}>
          <FilmFilters view={view} />
        </div>
      )}
      {place.isPlayable && hasMusic && (
        <div class="buttons spaced">
          <PlayButtons list={list} />
          {name === "tracks" && <MixButton />}
          {!isOffline.value && !!list.total && <KeepButton list={list} title={place.title} />}
        </div>
      )}
      <Items
        list={list}
        layout={place.layout}
        emptyIcon={place.icon}
        emptyText={isNarrowed ? t("Nothing matches these filters.") : <EmptyText place={place} />}
      />
    </>
  );
}

export function HomeChooser() {
  const all = homes.value ?? [];
  if (all.length < 2) return null;
  const options = all.map((one): [string, string] => [
    one.id,
    one.online ? homeName(one) : t("{name} (offline)", { name: homeName(one) }),
  ]);
  const choose = (id: string) => {
    chosenHome.value = id;
    if (route.value.parts.length > 1 || route.value.query.home) replace("#/");
  };
  return (
    <Select
      label={t("Library")}
      options={options}
      value={homeId.value}
      onChange={choose}
      isCompact
    />
  );
}

function Shortcut({ name }: { name: string }) {
  const place = places.find((one) => one.name === name);
  if (!place) return null;
  return (
    <a class="button" href={`#/${name}`}>
      <Icon path={place.icon} />
      {place.title}
    </a>
  );
}

function ViewShelf({ view, title, more = view }: { view: string; title: string; more?: string }) {
  const list = useList({ home: homeId.value, view }, shelfLength);
  return <Shelf title={title} list={list} more={`#/${more}`} />;
}

function MusicShelves() {
  return (
    <>
      <ViewShelf view="album-artists" title={t("Artists")} more="artists" />
      <ViewShelf view="most-played" title={t("Most played")} />
      <ViewShelf view="rated" title={t("Best rated")} />
      <ViewShelf view="genres" title={t("Genres")} />
    </>
  );
}

function MixButton() {
  if (isOffline.value) return null;
  return (
    <Button icon={mdiInfinity} onClick={() => playMix({ home: homeId.value, id: "" })}>
      {t("Mix")}
    </Button>
  );
}

/** Those without a title make up "Continue playing". */
const shelves = [
  ["continue"],
  ["next-up"],
  ["recent-albums", t("Recently added")],
  ["playlists", t("Playlists")],
  ["films", t("Films"), "-added"],
  ["series", t("Series"), "-added"],
  ["photos", t("Photos")],
] as const;

function Shortcuts() {
  return (
    <nav class="shortcuts narrow-only" aria-label={t("Lists")}>
      <Shortcut name="favourites" />
      <Shortcut name="folders" />
      {usesRoom() && (
        <a class="button" href="#/kept">
          <Icon path={mdiCellphoneCheck} />
          {t("On this device")}
        </a>
      )}
    </nav>
  );
}

function useShelves() {
  const lists = shelves.map(([view, title, sort]) => ({
    view,
    title,
    list: useList({ home: homeId.value, view, sort }, shelfLength),
  }));
  lists.forEach(({ list }) => useRemembered(list, shelfLength));
  return lists;
}

function StartButtons() {
  return (
    <>
      <div class="narrow-only">
        <HomeChooser />
      </div>
      {!isOffline.value && (
        <a class="icon-button" href="#/undo" aria-label={t("History")} title={t("History")}>
          <Icon path={mdiHistory} />
        </a>
      )}
      <a class="icon-button narrow-only" href="#/settings" aria-label={t("Settings")}>
        <Icon path={mdiCog} />
      </a>
    </>
  );
}

function useRecentMusic() {
  const list = useList({ home: homeId.value, view: "continue", filter: { music: 1 } }, shelfLength);
  useRemembered(list, shelfLength);
  return list;
}

export function StartScreen() {
  const lists = useShelves();
  const music = useRecentMusic();
  const error = lists.find(({ list }) => list.error)?.list.error;
  const isLoading =
    !error &&
    (lists.some(({ list }) => list.total === undefined) ||
      (music.total === undefined && !music.error && isConfirmed.value));
  const owner = home.value?.owner;
  const person = signedIn()?.login?.person;
  const retry = () => lists.forEach(({ list }) => list.refresh());
  const has = (...views: string[]) =>
    lists.some(({ view, list }) => views.includes(view) && list.total);
  // A home's name is that of its computer, unless somebody has had to tell it from others.
  const isNamed = !!owner || (homes.value?.length ?? 0) > 1;
  return (
    <>
      <Heading title={isNamed ? homeName(home.value) : tAs("the start screen", "Home")} isTop>
        {has("recent-albums") && <MixButton />}
        <StartButtons />
      </Heading>
      {(signedIn()?.kind === "guest" || owner) && (
        <p class="about with-avatar">
          {owner && <Avatar name={owner.name} path={`/avatars/${owner.account}`} />}
          {t("This library is shared with you. You see what its owner has chosen.")}
        </p>
      )}
      <HomeAlerts />
      {person && <p class="about">{t("Signed in as {name}", { name: person })}</p>}
      {isOffline.value && keeps.value.length > 0 && (
        <ViewShelf view="kept" title={t("On this device")} />
      )}
      {error !== undefined && <Failure error={error} retry={retry} />}
      {isLoading ? (
        <Loading />
      ) : (
        <>
          <Continue lists={lists.filter(({ title }) => !title).map(({ list }) => list)} />
          <RecentMusic list={music} />
          {has(...shelves.map(([view]) => view)) && <Shortcuts />}
          {lists.map(
            ({ view, title, list }) =>
              title && <Shelf key={view} title={title} list={list} more={`#/${view}`} />,
          )}
          {has("recent-albums") && !has("films", "series", "photos") && <MusicShelves />}
        </>
      )}
      {!isOffline.value && lists.every(({ list }) => list.total === 0) && (
        <Empty icon={mdiFolder}>
          {t("No music, film or photo has been found yet in the media folders.")} <HowToAdd />
        </Empty>
      )}
    </>
  );
}

export function MenuLink({
  href,
  icon,
  children,
}: {
  href: string;
  icon: string;
  children: ComponentChildren;
}) {
  return (
    <li>
      <a href={href}>
        <Icon path={icon} />
        {children}
        <Icon path={mdiChevronRight} />
      </a>
    </li>
  );
}

export function MusicScreen() {
  const list = useList({ home: homeId.value, view: "recent-albums" }, shelfLength);
  const music = useRecentMusic();
  return (
    <>
      <Heading title={t("Music")} isTop>
        {!!list.total && <MixButton />}
      </Heading>
      <nav class="shortcuts" aria-label={t("Lists")}>
        {places.map(
          ({ name, tab, isMinor }) =>
            tab === "music" && !isMinor && <Shortcut key={name} name={name} />,
        )}
      </nav>
      {list.error !== undefined && <Failure error={list.error} retry={() => list.refresh()} />}
      {list.total === 0 && (
        <Empty icon={mdiAlbum}>
          {isOffline.value ? nothingKept : noMusic} {!isOffline.value && <HowToAdd />}
        </Empty>
      )}
      <Shelf title={t("Recently added")} list={list} more="#/recent-albums" />
      <RecentMusic list={music} />
    </>
  );
}
