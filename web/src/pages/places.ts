// The fixed lists of a library, as the app offers them.

import {
  mdiAccountMusic,
  mdiAlbum,
  mdiBookOpenVariant,
  mdiChartLine,
  mdiFolder,
  mdiHeart,
  mdiImage,
  mdiMovieOpen,
  mdiMusicNote,
  mdiNewBox,
  mdiPlaylistMusic,
  mdiStar,
  mdiTagOutline,
  mdiTelevisionClassic,
  mdiVideo,
} from "@mdi/js";
import type { Layout } from "../items/items";
import { t } from "../words/words";

export interface Place {
  /** Of the screen and, except for "folders", of the home's view. */
  name: string;
  title: string;
  icon: string;
  layout: Layout;
  empty: string;
  /** Orders besides the list's own, as pairs of the API's `sort` and a text. */
  sorts?: [string, string][];
  /** Views to choose from, as pairs of a name and a text. The first one is the usual. */
  views?: [string, string][];
  isPlayable?: boolean;
  isMinor?: boolean;
  /** The phone's tab that leads here. */
  tab?: "music" | "films";
  /** Places with the same name here link to each other. */
  siblings?: string;
  /** Whether adding to the media folders fills the list. */
  media?: boolean;
}

export const noMusic = t("No music has been found in the home's media folders.");
const byTitle: [string, string] = ["", t("By title")];
const byAdded: [string, string] = ["-added", t("Recently added")];

export const places: Place[] = [
  {
    name: "albums",
    title: t("Albums"),
    icon: mdiAlbum,
    layout: "cards",
    empty: noMusic,
    sorts: [byTitle, ["artist,date", t("By artist")], ["-date", t("By year")], byAdded],
    tab: "music",
    media: true,
  },
  {
    name: "artists",
    title: t("Artists"),
    icon: mdiAccountMusic,
    layout: "rows",
    empty: t("No such artist is named in the tags."),
    views: [
      ["album-artists", t("Album artists")],
      ["artists", t("All artists")],
      ["composers", t("Composers")],
    ],
    tab: "music",
  },
  {
    name: "tracks",
    title: t("Tracks"),
    icon: mdiMusicNote,
    layout: "rows",
    empty: noMusic,
    sorts: [byTitle, ["artist,album,track", t("By artist")], byAdded],
    isPlayable: true,
    tab: "music",
    media: true,
  },
  {
    name: "genres",
    title: t("Genres"),
    icon: mdiTagOutline,
    layout: "rows",
    empty: t("No track has a genre tag."),
    tab: "music",
  },
  {
    name: "audiobooks",
    title: t("Audiobooks"),
    icon: mdiBookOpenVariant,
    layout: "cards",
    empty: t("No audiobook has been found in the home's media folders."),
    sorts: [byTitle, ["artist,date", t("By author")], byAdded],
    tab: "music",
    media: true,
  },
  {
    name: "playlists",
    title: t("Playlists"),
    icon: mdiPlaylistMusic,
    layout: "rows",
    empty: t("There is no playlist yet. Choose “Add to playlist” in the menu of a track or album."),
    tab: "music",
  },
  {
    name: "favourites",
    title: t("Favourites"),
    icon: mdiHeart,
    layout: "rows",
    empty: t("Mark a track, album, film or photo with the heart, and it will appear here."),
    isPlayable: true,
    tab: "music",
    siblings: t("Your lists"),
  },
  {
    name: "films",
    title: t("Films"),
    icon: mdiMovieOpen,
    layout: "posters",
    empty: t("No film has been found in the home's media folders."),
    sorts: [byTitle, ["-date", t("By year")], byAdded],
    tab: "films",
    siblings: t("Kinds of video"),
    media: true,
  },
  {
    name: "series",
    title: t("Series"),
    icon: mdiTelevisionClassic,
    layout: "posters",
    empty: t(
      "No series has been found in the home's media folders. Episodes need a number in their name, such as S01E02.",
    ),
    sorts: [byTitle, ["-date", t("By year")], byAdded],
    tab: "films",
    siblings: t("Kinds of video"),
    media: true,
  },
  {
    name: "clips",
    title: t("Clips"),
    icon: mdiVideo,
    layout: "films",
    empty: t("No video of a phone or a camera has been found in the home's media folders."),
    tab: "films",
    siblings: t("Kinds of video"),
    isMinor: true,
    media: true,
  },
  {
    name: "photos",
    title: t("Photos"),
    icon: mdiImage,
    layout: "tiles",
    empty: t("No photo has been found in the home's media folders."),
  },
  {
    name: "folders",
    title: t("Folders"),
    icon: mdiFolder,
    layout: "rows",
    empty: t("Nothing has been found in the home's media folders."),
    tab: "music",
    media: true,
  },
  {
    name: "recent-albums",
    title: t("Recently added"),
    icon: mdiNewBox,
    layout: "cards",
    empty: noMusic,
    isMinor: true,
    tab: "music",
    media: true,
  },
  {
    name: "rated",
    title: t("Best rated"),
    icon: mdiStar,
    layout: "rows",
    empty: t("Give stars to a track or an album, and it will appear here."),
    isPlayable: true,
    isMinor: true,
    tab: "music",
    siblings: t("Your lists"),
  },
  {
    name: "most-played",
    title: t("Most played"),
    icon: mdiChartLine,
    layout: "rows",
    empty: t("What you play will appear here."),
    isPlayable: true,
    isMinor: true,
    tab: "music",
    siblings: t("Your lists"),
  },
];
