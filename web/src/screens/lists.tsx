// The start screen, the library's menu, and the screens of its fixed lists.

import { mdiChevronRight, mdiFolder, mdiPlay, mdiPlus, mdiShuffleVariant } from "@mdi/js";
import type { ComponentChildren } from "preact";
import { ApiError, withQuery } from "../api/client";
import { homeName } from "../lib/format";
import { changePlaylist } from "../library/changes";
import { Items, Shelf } from "../library/items";
import { useList, type PagedList } from "../library/paged_list";
import { playAll, shuffleAll } from "../player/commands";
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

export function PlaceScreen({ place }: { place: Place }) {
  const { name, sorts } = place;
  const sort = route.value.query.sort || undefined;
  const list = useList({ home: homeId.value, view: name === "folders" ? undefined : name, sort });
  const order = (by: string) => replace(withQuery(`#/${name}`, { sort: by || undefined }));
  return (
    <>
      <Heading title={place.title}>
        {!!list.total && <span class="about wide-only">{list.total.toLocaleString()}</span>}
        {name === "playlists" && (
          <Button icon={mdiPlus} label="New playlist" onClick={createPlaylist} />
        )}
        {sorts && (
          <Select label="Order" options={sorts} value={sort ?? ""} onChange={order} isCompact />
        )}
      </Heading>
      {place.isPlayable && !!list.total && (
        <div class="buttons spaced">
          <PlayButtons list={list} />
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
  ["recent-albums", "Recently added"],
  ["history", "Recently played"],
  ["playlists", "Playlists"],
  ["films", "Films"],
  ["photos", "Photos"],
] as const;

export function StartScreen() {
  const lists = shelves.map(([view, title]) => ({
    view,
    title,
    list: useList({ home: homeId.value, view }),
  }));
  const error = lists.find(({ list }) => list.error)?.list.error;
  const isLoading = !error && lists.some(({ list }) => list.total === undefined);
  const isOutdated =
    error instanceof ApiError && ["home_outdated", "item_unknown"].includes(error.code);
  const owner = home.value?.owner;
  const person = signedIn()?.login?.person;
  const retry = () => lists.forEach(({ list }) => list.refresh());
  return (
    <>
      <Heading title={homeName(home.value)} isTop>
        <div class="narrow-only">
          <HomeChooser />
        </div>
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
      {lists.every(({ list }) => list.total === 0) && (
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
      </ul>
    </>
  );
}
