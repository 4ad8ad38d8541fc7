// The fixed lists of a library, as the app offers them.

import {
  mdiAccountMusic,
  mdiAlbum,
  mdiBookOpenVariant,
  mdiChartLine,
  mdiFolder,
  mdiHeart,
  mdiHistory,
  mdiImage,
  mdiMovieOpen,
  mdiMusicNote,
  mdiNewBox,
  mdiPlayCircle,
  mdiPlaylistMusic,
  mdiSkipNextCircle,
  mdiStar,
  mdiTagOutline,
  mdiTelevisionClassic,
  mdiVideo,
} from "@mdi/js";
import type { Layout } from "../items/items";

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
  /** What a person must add to the media folders to fill the list. */
  media?: string;
}

export const noMusic = "No music has been found in the home's media folders.";
const notPlayed = "What you play will appear here.";
const byTitle: [string, string] = ["", "By title"];
const byAdded: [string, string] = ["-added", "Recently added"];

export const places: Place[] = [
  {
    name: "albums",
    title: "Albums",
    icon: mdiAlbum,
    layout: "cards",
    empty: noMusic,
    sorts: [byTitle, ["artist,date", "By artist"], ["-date", "By year"], byAdded],
    tab: "music",
    media: "music",
  },
  {
    name: "artists",
    title: "Artists",
    icon: mdiAccountMusic,
    layout: "rows",
    empty: "No such artist is named in the tags.",
    views: [
      ["album-artists", "Album artists"],
      ["artists", "All artists"],
      ["composers", "Composers"],
    ],
    tab: "music",
  },
  {
    name: "tracks",
    title: "Tracks",
    icon: mdiMusicNote,
    layout: "rows",
    empty: noMusic,
    sorts: [byTitle, ["artist,album,track", "By artist"], byAdded],
    isPlayable: true,
    tab: "music",
    media: "music",
  },
  {
    name: "genres",
    title: "Genres",
    icon: mdiTagOutline,
    layout: "rows",
    empty: "No track has a genre tag.",
    tab: "music",
  },
  {
    name: "audiobooks",
    title: "Audiobooks",
    icon: mdiBookOpenVariant,
    layout: "cards",
    empty: "No audiobook has been found in the home's media folders.",
    sorts: [byTitle, ["artist,date", "By author"], byAdded],
    tab: "music",
    media: "audiobooks",
  },
  {
    name: "playlists",
    title: "Playlists",
    icon: mdiPlaylistMusic,
    layout: "rows",
    empty: "There is no playlist yet. Choose “Add to playlist” in the menu of a track or album.",
    tab: "music",
  },
  {
    name: "favourites",
    title: "Favourites",
    icon: mdiHeart,
    layout: "rows",
    empty: "Mark a track, album, film or photo with the heart, and it will appear here.",
    isPlayable: true,
    tab: "music",
    siblings: "Your lists",
  },
  {
    name: "films",
    title: "Films",
    icon: mdiMovieOpen,
    layout: "posters",
    empty: "No film has been found in the home's media folders.",
    sorts: [byTitle, ["-date", "By year"], byAdded],
    tab: "films",
    siblings: "Kinds of video",
    media: "films",
  },
  {
    name: "series",
    title: "Series",
    icon: mdiTelevisionClassic,
    layout: "posters",
    empty:
      "No series has been found in the home's media folders. Episodes need a number in their name, such as S01E02.",
    sorts: [byTitle, ["-date", "By year"], byAdded],
    tab: "films",
    siblings: "Kinds of video",
    media: "episodes",
  },
  {
    name: "clips",
    title: "Clips",
    icon: mdiVideo,
    layout: "films",
    empty: "No video of a phone or a camera has been found in the home's media folders.",
    tab: "films",
    siblings: "Kinds of video",
    isMinor: true,
    media: "videos",
  },
  {
    name: "photos",
    title: "Photos",
    icon: mdiImage,
    layout: "tiles",
    empty: "No photo has been found in the home's media folders.",
  },
  {
    name: "folders",
    title: "Folders",
    icon: mdiFolder,
    layout: "rows",
    empty: "Nothing has been found in the home's media folders.",
    tab: "music",
    media: "music, films or photos",
  },
  {
    name: "resume",
    title: "Continue playing",
    icon: mdiPlayCircle,
    layout: "rows",
    empty: "Films and audiobooks that you have begun will appear here.",
    isMinor: true,
  },
  {
    name: "next-up",
    title: "Next up",
    icon: mdiSkipNextCircle,
    layout: "posters",
    empty: "When you have watched an episode, the next one will appear here.",
    isMinor: true,
  },
  {
    name: "recent-albums",
    title: "Recently added",
    icon: mdiNewBox,
    layout: "cards",
    empty: noMusic,
    isMinor: true,
    tab: "music",
    media: "music",
  },
  {
    name: "history",
    title: "Recently played",
    icon: mdiHistory,
    layout: "rows",
    empty: notPlayed,
    isPlayable: true,
    isMinor: true,
    tab: "music",
    siblings: "Your lists",
  },
  {
    name: "rated",
    title: "Best rated",
    icon: mdiStar,
    layout: "rows",
    empty: "Give stars to a track or an album, and it will appear here.",
    isPlayable: true,
    isMinor: true,
    tab: "music",
    siblings: "Your lists",
  },
  {
    name: "most-played",
    title: "Most played",
    icon: mdiChartLine,
    layout: "rows",
    empty: notPlayed,
    isPlayable: true,
    isMinor: true,
    tab: "music",
    siblings: "Your lists",
  },
];
