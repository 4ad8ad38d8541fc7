// The start screen, the library's menu, and the screens of its fixed lists.

import {
  mdiChevronRight,
  mdiCog,
  mdiFolder,
  mdiInfinity,
  mdiPlay,
  mdiPlus,
  mdiShuffleVariant,
} from "@mdi/js";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { lacksView, withQuery } from "../api/client";
import { homeName } from "../lib/format";
import { changePlaylist } from "../library/changes";
import { Items, Shelf } from "../library/items";
import { useList, type PagedList } from "../library/paged_list";
import { playAll, playMix, shuffleAll } from "../player/commands";
import { chosenHome } from "../state/preferences";
import { replace, route } from "../state/router";
import { can, home, homeId, homes, signedIn } from "../state/session";
import { Avatar } from "../ui/avatar";
import { Button, Icon, Select } from "../ui/controls";
import { askName } from "../ui/dialog";
import { Empty, Failure, Heading, Loading } from "../ui/states";
import { places, type Place } from "./places";

export function PlayButtons({ list }: { list: PagedList }) {
  return (
    <>
      <Button icon={mdiPlay} class="primary" onClick={() => playAll(list.listing, list.at(0))}>
        Play
      </Button>
      <Button icon={mdiShuffleVariant} onClick={() => shuffleAll(list.listing, list.total)}>
        Shuffle
      </Button>
    </>
  );
}

function createPlaylist(): void {
  askName("New playlist", "Create", "", (name) =>
    changePlaylist(homeId.value, "POST", "", { name }),
  );
}

function VideoPlaces({ shown }: { shown: Place }) {
  return (
    <nav class="chips" aria-label="Kinds of video">
      {places
        .filter(({ isVideo }) => isVideo)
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

export function PlaceScreen({ place }: { place: Place }) {
  const { name, sorts, views } = place;
  const sort = route.value.query.sort || undefined;
  const view =
    views?.find(([one]) => one === route.value.query.view)?.[0] ?? views?.[0]?.[0] ?? name;
  const list = useList({ home: homeId.value, view: name === "folders" ? undefined : view, sort });
  const show = (other: string) => replace(withQuery(`#/${name}`, { view: other }));
  const isUnknown = !route.value.query.view && view !== name && lacksView(list.error);
  useEffect(() => void (isUnknown && show(name)), [isUnknown]);
  const order = (by: string) => replace(withQuery(`#/${name}`, { sort: by || undefined }));
  return (
    <>
      <Heading title={place.title} isTop={place.isVideo}>
        {!!list.total && <span class="about wide-only">{list.total.toLocaleString()}</span>}
        {name === "playlists" && (
          <Button icon={mdiPlus} label="New playlist" onClick={createPlaylist} />
        )}
        {views && <Select label="Show" options={views} value={view} onChange={show} isCompact />}
        {sorts && (
          <Select label="Order" options={sorts} value={sort ?? ""} onChange={order} isCompact />
        )}
      </Heading>
      {place.isVideo && <VideoPlaces shown={place} />}
      {place.isPlayable && !!list.total && (
        <div class="buttons spaced">
          <PlayButtons list={list} />
          {name === "tracks" && (
            <Button icon={mdiInfinity} onClick={() => playMix({ home: homeId.value, id: "" })}>
              Mix
            </Button>
          )}
        </div>
      )}
      <Items list={list} layout={place.layout} emptyIcon={place.icon} emptyText={place.empty} />
    </>
  );
}

export function HomeChooser() {
  const all = homes.value ?? [];
  if (all.length < 2) return null;
  const options = all.map((one): [string, string] => [
    one.id,
    `${homeName(one)}${one.online ? "" : " (offline)"}`,
  ]);
  const choose = (id: string) => {
    chosenHome.value = id;
    if (route.value.parts.length > 1 || route.value.query.home) replace("#/");
  };
  return (
    <Select label="Library" options={options} value={homeId.value} onChange={choose} isCompact />
  );
}

const shelves = [
  ["resume", "Continue playing"],
  ["next-up", "Next up"],
  ["recent-albums", "Recently added"],
  ["history", "Recently played"],
  ["playlists", "Playlists"],
  ["films", "Films", "-added"],
  ["series", "Series", "-added"],
  ["photos", "Photos"],
] as const;

export function StartScreen() {
  const lists = shelves.map(([view, title, sort]) => ({
    view,
    title,
    list: useList({ home: homeId.value, view, sort }),
  }));
  // A home without series is not so old that it needs a warning.
  const known = lists.filter(
    ({ view, list }) => !(["next-up", "series"].includes(view) && lacksView(list.error)),
  );
  const error = known.find(({ list }) => list.error)?.list.error;
  const isLoading = !error && known.some(({ list }) => list.total === undefined);
  const isOutdated = lacksView(error);
  const owner = home.value?.owner;
  const person = signedIn()?.login?.person;
  const retry = () => lists.forEach(({ list }) => list.refresh());
  return (
    <>
      <Heading title={homeName(home.value)} isTop>
        <div class="narrow-only">
          <HomeChooser />
        </div>
        <a class="icon-button narrow-only" href="#/settings" aria-label="Settings">
          <Icon path={mdiCog} />
        </a>
      </Heading>
      {(signedIn()?.kind === "guest" || owner) && (
        <p class="about with-avatar">
          {owner && <Avatar name={owner.name} path={`/avatars/${owner.account}`} />}
          This library is shared with you. You see what its owner has chosen.
        </p>
      )}
      {person && <p class="about">Signed in as {person}</p>}
      {isOutdated && (
        <Empty icon={mdiFolder}>
          This home runs an older Hearth. Upgrade it, or <a href="#/folders">browse its folders</a>.
        </Empty>
      )}
      {error !== undefined && !isOutdated && <Failure error={error} retry={retry} />}
      {isLoading ? (
        <Loading />
      ) : (
        lists.map(({ view, title, list }) => (
          <Shelf key={view} title={title} list={list} more={`#/${view}`} />
        ))
      )}
      {known.every(({ list }) => list.total === 0) && (
        <Empty icon={mdiFolder}>
          No music, film or photo has been found yet.{" "}
          {can("scan") && <a href="#/settings/library">See the scan.</a>}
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

export function LibraryScreen() {
  return (
    <>
      <Heading title="Library" isTop />
      <ul class="links">
        {places.map(({ name, title, icon }) => (
          <MenuLink key={name} href={`#/${name}`} icon={icon}>
            <span class="words">{title}</span>
          </MenuLink>
        ))}
        <MenuLink href="#/settings" icon={mdiCog}>
          <span class="words">Settings</span>
        </MenuLink>
      </ul>
    </>
  );
}
