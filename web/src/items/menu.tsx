// What can be done with an item.

import {
  mdiAccountGroup,
  mdiAccountMusic,
  mdiAlbum,
  mdiArrowDown,
  mdiArrowUp,
  mdiCast,
  mdiCellphoneArrowDown,
  mdiCellphoneRemove,
  mdiCheckCircleOutline,
  mdiCloseCircleOutline,
  mdiEyeOffOutline,
  mdiDeleteOutline,
  mdiDotsVertical,
  mdiDownload,
  mdiExport,
  mdiHeart,
  mdiHeartOutline,
  mdiImageFrame,
  mdiInfinity,
  mdiInformationOutline,
  mdiLinkVariant,
  mdiMusicBoxMultipleOutline,
  mdiPencilOutline,
  mdiPlaylistPlay,
  mdiPlaylistPlus,
  mdiPlaylistRemove,
  mdiSortClockAscendingOutline,
  mdiStarOutline,
  mdiTelevisionClassic,
  mdiTrayPlus,
} from "@mdi/js";
import { isOffline, urlOf } from "../requests/client";
import { fetchItem, linkSecret } from "../requests/library";
import type { Item } from "../api/types";
import { creditsOf } from "../text/music";
import { enqueue, playMix, playOne } from "../player/commands";
import { offerUndo, tell } from "../state/notices";
import { go, route } from "../state/router";
import { canPlayOn, hrefOf } from "../state/session";
import { keepOf } from "../store/keeps";
import { keptItem } from "../store/kept_library";
import { Button } from "../ui/controls";
import { closeDialogs, openMenu, type Choice } from "../ui/dialog";
import {
  isFavourite,
  isWatched,
  removeFavourites,
  setHidden,
  toggleFavourite,
} from "../library/changes";
import {
  isPlayable,
  knownContents,
  mayAskHome,
  searchContents,
  unknownContents,
  type Contents,
} from "../library/contents";
import { useFollowing } from "../library/following";
import { mayShare } from "../library/links";
import { isFeature } from "./cover";
import { moveEntry } from "../library/playlist_edits";
import { askRating } from "./rating";
import { t } from "../words/words";

export function notFetched(): never {
  throw new Error(t("This part of the app could not be fetched. Load the page again."));
}

export const dialogs = () => import("./dialogs").catch(notFetched);
const progress = () => import("../library/progress").catch(notFetched);
const wayBack = () => import("../player/way_back").catch(notFetched);
export const keeping = () => import("./keep_dialog").catch(notFetched);

/** Where an item stands in one of the account's own playlists. */
export interface Place {
  playlist: Item;
  index: number;
  isLast: boolean;
}

function entryChoices(item: Item, { playlist, index, isLast }: Place): (Choice | false)[] {
  const moveTo = (to: number) => () => moveEntry(playlist, index, to);
  const remove = async () => (await dialogs()).removeEntries(playlist, [item], [index]);
  if (playlist.photoAlbum) {
    const use = async () => (await dialogs()).chooseCover(playlist, item);
    return [
      index > 0 && !item.missing && { text: t("Use as cover"), icon: mdiImageFrame, run: use },
      { text: t("Remove from album"), icon: mdiPlaylistRemove, run: remove },
    ];
  }
  return [
    index > 0 && { text: t("Move up"), icon: mdiArrowUp, run: moveTo(index - 1) },
    !isLast && { text: t("Move down"), icon: mdiArrowDown, run: moveTo(index + 1) },
    { text: t("Remove from playlist"), icon: mdiPlaylistRemove, run: remove },
  ];
}

function playlistChoices(playlist: Item): (Choice | false)[] {
  const open = (name: DialogName) => async () => (await dialogs())[name](playlist);
  return [
    !!playlist.photoAlbum && {
      text: t("Sort by time"),
      icon: mdiSortClockAscendingOutline,
      run: open("sortAlbum"),
    },
    { text: t("Rename"), icon: mdiPencilOutline, run: open("renamePlaylist") },
    { text: t("Edit"), icon: mdiPencilOutline, run: open("editPlaylist") },
    { text: t("Delete"), icon: mdiDeleteOutline, run: open("deletePlaylist") },
  ];
}

function collectChoice(item: Item, hasMusic: boolean): Choice | false {
  const isPhoto = item.kind === "image" || item.role === "clip";
  const text = isPhoto ? t("Add to album") : t("Add to playlist");
  const run = async () => (await dialogs()).addToPlaylist(item);
  return (hasMusic || isPhoto) && mayAskHome() && { text, icon: mdiPlaylistPlus, run };
}

function mixChoices(item: Item, hasMusic: boolean): Choice[] {
  const isMusic =
    item.kind === "audio" ||
    ["album", "artist", "genre", "playlist"].includes(item.collection ?? "");
  if (!isMusic || !hasMusic || item.audiobook || !mayAskHome()) return [];
  const showSimilar = () => {
    closeDialogs();
    go(hrefOf(item, "similar"));
  };
  return [
    { text: t("Start a mix"), icon: mdiInfinity, run: () => playMix(item) },
    { text: t("Similar songs"), icon: mdiMusicBoxMultipleOutline, run: showSimilar },
  ];
}

function hidingChoice(item: Item): Choice | false {
  const { id, collection, seriesId, hiddenFromNextUp } = item;
  const series = collection === "series" ? id : seriesId;
  if (!series || isOffline.value) return false;
  const show = () => setHidden(item, series, false);
  const hide = async () => {
    await setHidden(item, series, true);
    tell(t("The series is hidden from “Next up” until you watch an episode."));
    offerUndo(show);
  };
  return hiddenFromNextUp
    ? { text: t("Show in “Next up”"), icon: mdiTelevisionClassic, run: show }
    : { text: t("Hide the series from “Next up”"), icon: mdiCloseCircleOutline, run: hide };
}

/** An album, a playlist or a book's next file has no place to forget. Its tile is only hidden. */
function tileChoice(item: Item): Choice | false {
  const { id, kind, audiobook, albumId, positionMs } = item;
  const list = kind === "container" ? id : audiobook && !positionMs && albumId;
  if (!list || isOffline.value) return false;
  const run = async () => {
    await setHidden(item, list, true);
    tell(t("It is off the start screen until you play it again."));
    offerUndo(() => setHidden(item, list, false));
  };
  return { text: t("Remove from the start screen"), icon: mdiCloseCircleOutline, run };
}

function progressChoices(item: Item): (Choice | false)[] {
  if (linkSecret) return [];
  const canWatch = isFeature(item) || item.kind === "video";
  const isPartlyWatched = !!item.playCount || (item.unwatchedCount ?? 0) < (item.episodeCount ?? 0);
  const mark = (wanted: boolean) => async () => (await progress()).setWatched(item, wanted);
  const finish = (wanted: boolean) => async () => (await wayBack()).markBook(item, wanted);
  return [
    !!item.positionMs && {
      text: t("Remove from “Continue playing”"),
      icon: mdiCloseCircleOutline,
      run: async () => (await progress()).forgetPosition(item),
    },
    canWatch &&
      (!isWatched(item) || !!item.positionMs) && {
        text: t("Mark as watched"),
        icon: mdiCheckCircleOutline,
        run: mark(true),
      },
    canWatch &&
      isPartlyWatched && { text: t("Mark as unwatched"), icon: mdiEyeOffOutline, run: mark(false) },
    !!item.audiobook && {
      text: t("Mark as finished"),
      icon: mdiCheckCircleOutline,
      run: finish(true),
    },
    !!item.audiobook &&
      isPartlyWatched && {
        text: t("Mark as not begun"),
        icon: mdiEyeOffOutline,
        run: finish(false),
      },
    hidingChoice(item),
  ];
}

function keepChoice(item: Item, hasFiles: boolean, hasMusic: boolean): Choice | false {
  if (keepOf(item.id)) {
    const run = async () => (await keeping()).remove(item);
    return { text: t("Remove from this device"), icon: mdiCellphoneRemove, run };
  }
  const isList = /^(album|playlist)/.test(item.collection ?? "") && !item.photoAlbum;
  const mayKeep = isFeature(item) || item.kind === "video" || hasMusic || isList;
  const run = async () => (await keeping()).askToKeep(item);
  const choice = { text: t("Keep on this device"), icon: mdiCellphoneArrowDown, run };
  return mayKeep && hasFiles && mayAskHome() && choice;
}

function goToChoices(item: Item): (Choice | false)[] {
  const goTo = (id: string | undefined, text: string, icon: string): Choice | false => {
    if (!id || linkSecret || route.value.parts[1] === id) return false;
    const run = () => {
      closeDialogs();
      go(hrefOf({ home: item.home, id }));
    };
    return (!isOffline.value || !!keptItem(id)) && { text, icon, run };
  };
  return [
    goTo(item.seriesId, t("Go to series"), mdiTelevisionClassic),
    goTo(item.albumId, t("Go to album"), mdiAlbum),
    goTo(item.artistId, t("Go to artist"), mdiAccountMusic),
  ];
}

interface MoreProps {
  item: Item;
  place?: Place;
  /** Saves the search, if the screen knows them already. */
  contents?: Contents;
  /** What "Play on …" plays, if not the item by itself. With false, it is not offered. */
  play?: (() => Promise<void>) | false;
  /** Whether the start screen offers the item to go on with. */
  isOffered?: boolean;
}

type DialogName =
  | "download"
  | "exportM3u"
  | "shareLink"
  | "showCredits"
  | "showDetails"
  | "showShotFiles"
  | "sortAlbum"
  | `${"rename" | "edit" | "delete"}Playlist`;

function openItemMenu(
  { item, place, isOffered, play = () => playOne(item) }: MoreProps,
  { hasMusic }: Contents,
): void {
  const isPlaylist = item.collection === "playlist" || item.collection === "playlistFile";
  const isEmpty = isPlaylist && !item.childCount;
  const canFetch = isPlayable(item) && item.available !== false && !isEmpty && !isOffline.value;
  const open = (name: DialogName) => async () => (await dialogs())[name](item);
  const favourite = {
    text: isFavourite(item) ? t("Remove from favourites") : t("Add to favourites"),
    icon: isFavourite(item) ? mdiHeart : mdiHeartOutline,
    run: () => (isFavourite(item) ? removeFavourites([item]) : toggleFavourite(item)),
  };
  const inPlaylist = place ? entryChoices(item, place) : [];
  if (item.missing) return openMenu(item.title, [isFavourite(item) && favourite, ...inPlaylist]);
  const isOwnPlaylist = item.collection === "playlist" && item.sharedBy === undefined;
  openMenu(item.title, [
    isOffered && tileChoice(item),
    ...progressChoices(item),
    hasMusic && { text: t("Play next"), icon: mdiPlaylistPlay, run: () => enqueue(item, "next") },
    hasMusic && { text: t("Add to queue"), icon: mdiTrayPlus, run: () => enqueue(item, "last") },
    collectChoice(item, hasMusic),
    ...mixChoices(item, hasMusic),
    !linkSecret && favourite,
    !linkSecret && { text: t("Rate"), icon: mdiStarOutline, run: () => askRating(item) },
    ...inPlaylist,
    ...goToChoices(item),
    creditsOf(item).length > 1 && {
      text: t("Credits"),
      icon: mdiAccountGroup,
      run: open("showCredits"),
    },
    play &&
      canFetch &&
      canPlayOn() && {
        text: t("Play on …"),
        icon: mdiCast,
        run: async () => (await dialogs()).playOn(play),
      },
    mayShare(item.home) &&
      !/^(view|artist|genre|month)$/.test(item.collection ?? "") && {
        text: t("Share a link"),
        icon: mdiLinkVariant,
        run: open("shareLink"),
      },
    keepChoice(item, canFetch, hasMusic),
    canFetch &&
      (item.kind === "container" || !!urlOf(item, "media")) && {
        text: t("Download"),
        icon: mdiDownload,
        run: open("download"),
      },
    canFetch &&
      !!item.otherFileIds && {
        text: t("Files of this shot"),
        icon: mdiDownload,
        run: open("showShotFiles"),
      },
    isPlaylist &&
      !item.photoAlbum &&
      mayAskHome() && { text: t("Export as M3U"), icon: mdiExport, run: open("exportM3u") },
    item.kind !== "container" && {
      text: t("Details"),
      icon: mdiInformationOutline,
      run: open("showDetails"),
    },
    ...(isOwnPlaylist && mayAskHome() ? playlistChoices(item) : []),
  ]);
}

export function MoreButton(props: MoreProps) {
  const { item, place, contents } = props;
  if (item.missing && (linkSecret || (!place && !isFavourite(item)))) return null;
  const search = async () => {
    const asked = route.value;
    const found = await searchContents(item).catch(() => unknownContents);
    if (route.value === asked) openItemMenu(props, found);
  };
  const known = contents ?? knownContents(item);
  const open = () => (known ? openItemMenu(props, known) : search());
  return (
    <Button
      icon={mdiDotsVertical}
      label={t("More for {title}", { title: item.title })}
      onClick={open}
    />
  );
}

/** `isAlone`: no list or page around it asks the home about the item. */
export function FavouriteButton({ item, isAlone }: { item: Item; isAlone?: boolean }) {
  useFollowing(item.id, async () => {
    if (isAlone && !linkSecret) await fetchItem(item.home, item.id, true);
    return false;
  });
  const isMarked = isFavourite(item);
  if (linkSecret || (item.missing && !isMarked)) return null;
  const icon = isMarked ? mdiHeart : mdiHeartOutline;
  return (
    <Button
      icon={icon}
      label={t("Favourite")}
      pressed={isMarked}
      onClick={() => toggleFavourite(item)}
    />
  );
}
