// The frame around the screens of a person who is signed in.

import {
  mdiCellphoneCheck,
  mdiCog,
  mdiHome,
  mdiImage,
  mdiMagnify,
  mdiMovieOpen,
  mdiMusic,
} from "@mdi/js";
import { useLayoutEffect, useRef } from "preact/hooks";
import { isOffline, messageOf } from "./requests/client";
import { homeName } from "./text/format";
import { PlayerBar } from "./player_controls/controls";
import { ContinueScreen } from "./pages/continue";
import { ItemScreen } from "./pages/item";
import { HomeChooser, MusicScreen, PlaceScreen, StartScreen } from "./pages/lists";
import { SongsScreen } from "./pages/music";
import { places } from "./pages/places";
import { route } from "./state/router";
import { can, connectionError, home, homeId, homes } from "./state/session";
import { keeps, usesRoom, wasEvicted } from "./store/keeps";
import { Icon } from "./ui/controls";
import { Empty, Heading, lazy, Loading } from "./ui/states";
import { WayToHome } from "./ui/way_to_home";
import { plural, rich, t, tAs } from "./words/words";

const SettingsScreen = lazy(async () => (await import("./settings/settings")).SettingsScreen);

const PhotosScreen = lazy(async () => (await import("./pages/photos")).PhotosScreen);

const SearchScreen = lazy(async () => (await import("./pages/search")).SearchScreen);
const FoundScreen = lazy(async () => (await import("./pages/search")).FoundScreen);

const HistoryScreen = lazy(async () => (await import("./pages/history")).HistoryScreen);

const KeptScreen = lazy(async () => (await import("./pages/kept")).KeptScreen);

function NoHome() {
  if (!homes.value) return <Loading />;
  return (
    <>
      <Heading title={t("No home yet")} isTop />
      <Empty icon={mdiHome}>
        {rich(
          "No home is connected. Run {command} on the computer that has your media, and let it in under {account}, in the {settings}.",
          {
            command: <code>hearth home</code>,
            account: <a href="#/settings/account">{t("Account")}</a>,
            settings: <a href="#/settings">{t("settings")}</a>,
          },
        )}
      </Empty>
    </>
  );
}

function Screen() {
  const [name = "", id] = route.value.parts;
  const place = places.find((one) => one.name === name);
  if (name === "settings") return <SettingsScreen page={id} />;
  if (name === "pair") return <SettingsScreen page="account" />;
  if (name === "screens") return <SettingsScreen page="screens" />;
  if (name === "kept") return <KeptScreen />;
  if (!homeId.value) return <NoHome />;
  if (name === "" || name === "signin") return <StartScreen />;
  if (name === "music" || name === "library") return <MusicScreen />;
  if (name === "search") return id ? <FoundScreen view={id} /> : <SearchScreen />;
  if (name === "resume" || name === "next-up") return <ContinueScreen />;
  if (name === "undo" || name === "history") return <HistoryScreen home={homeId.value} />;
  if (name === "photos") return <PhotosScreen part={id} />;
  if (id && (name === "top" || name === "similar"))
    return <SongsScreen home={homeId.value} id={id} isTop={name === "top"} />;
  if (place) return <PlaceScreen place={place} />;
  if (id && (name === "item" || name === "watch"))
    return <ItemScreen home={homeId.value} id={id} />;
  return (
    <>
      <Heading title={t("There is no such page")} />
      <p>
        {rich("The address may be incomplete. {link}.", {
          link: <a href="#/">{t("Go to the start")}</a>,
        })}
      </p>
    </>
  );
}

function Tab({
  name,
  title,
  icon,
  ...rest
}: {
  name: string;
  title: string;
  icon: string;
  class?: string;
}) {
  const here = route.value.parts[0] ?? "";
  const isBelow =
    rest.class === "narrow-only" && name === places.find((one) => one.name === here)?.tab;
  return (
    <a
      class={rest.class}
      href={`#/${name}`}
      aria-current={here === name ? "page" : isBelow || undefined}
    >
      <Icon path={icon} />
      {title}
    </a>
  );
}

/** A bar at the bottom of a phone, and a sidebar on a wide screen. */
function Navigation() {
  return (
    <nav class="navigation" aria-label={tAs("navigation", "Main")}>
      <div class="wide-only">
        <span class="brand">
          <img src="/icon.svg" alt="" width="28" height="28" />
          Hearth
        </span>
        <HomeChooser />
      </div>
      <Tab name="" title={tAs("the start screen", "Home")} icon={mdiHome} />
      <Tab name="search" title={t("Search")} icon={mdiMagnify} />
      <Tab name="music" title={t("Music")} icon={mdiMusic} class="narrow-only" />
      <Tab name="films" title={t("Films")} icon={mdiMovieOpen} class="narrow-only" />
      <Tab name="photos" title={t("Photos")} icon={mdiImage} class="narrow-only" />
      <div class="wide-only places">
        {places.map(
          ({ name, title, icon, isMinor }) =>
            !isMinor && <Tab key={name} name={name} title={title} icon={icon} />,
        )}
      </div>
      <div class="wide-only">
        {usesRoom() && <Tab name="kept" title={t("On this device")} icon={mdiCellphoneCheck} />}
        <Tab name="settings" title={t("Settings")} icon={mdiCog} />
      </div>
    </nav>
  );
}

function Banner() {
  const shown = home.value;
  const { done = 0, total = 0, state } = shown?.scan ?? {};
  const offline =
    shown &&
    !shown.online &&
    t("{name} is offline. Check that its computer is on and connected.", { name: homeName(shown) });
  const problem = connectionError.value ? messageOf(connectionError.value) : offline;
  if (problem && isOffline.value && keeps.value.length > 0) {
    return (
      <p class="banner" role="status">
        <span>
          {problem}{" "}
          {rich("What is {link} still plays.", {
            link: <a href="#/kept">{t("on this device")}</a>,
          })}{" "}
          <WayToHome />
        </span>
      </p>
    );
  }
  if (problem) {
    return (
      <p class="banner failed" role="alert">
        <span>
          {problem} {t("This page keeps trying.")} <WayToHome />
        </span>
      </p>
    );
  }
  if (wasEvicted.value && route.value.parts[0] !== "kept") {
    return (
      <a class="banner" href="#/kept">
        {t("The browser has erased what was kept on this device.")}
      </a>
    );
  }
  if (state !== "scanning") return null;
  return (
    <a class="banner" href={can("scan") ? "#/settings/library" : undefined}>
      <span class="spinner" />
      {plural(total, "Scanning: {done} of {n} files", "Scanning: {done} of {n} files", { done })}
    </a>
  );
}

export function Shell() {
  const main = useRef<HTMLElement>(null);
  const path = route.value.parts.join("/");
  const firstPath = useRef<string | undefined>(path);
  const focusMain = () => main.current?.focus({ preventScroll: true });
  // A new screen is announced and takes the focus, as a new page would.
  useLayoutEffect(() => {
    if (firstPath.current !== path) focusMain();
    firstPath.current = undefined;
  }, [path]);
  const isAboutHome = !["settings", "pair", "screens"].includes(route.value.parts[0] ?? "");
  return (
    <div class="shell">
      <header>
        <button type="button" class="button skip" onClick={focusMain}>
          {t("Skip to the content")}
        </button>
        <Navigation />
      </header>
      <main ref={main} tabIndex={-1}>
        <Banner />
        <Screen key={`${isAboutHome && homeId.value} ${path}`} />
      </main>
      <div class="dock">
        <PlayerBar />
      </div>
    </div>
  );
}
