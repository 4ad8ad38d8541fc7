// The tabs of the household's TV, and the three pages that are made of shelves.

import type { Item } from "../api/types";
import { bookProgress } from "../play_rules/chapters";
import { episodeNumber, facts, isMusic } from "../text/format";
import { chooseLanguage, languages } from "../words/languages";
import { filteredPage } from "./filters";
import { alphabet, alphabetKey, keys } from "./letters";
import { Pages, queueId, type Actions, type Page } from "./pages";
import { pause } from "./protocol";
import { onFocus, pill } from "./rows";
import { t, tAs } from "../words/words";

/** A tab gets a fresh page each time, which has forgotten its letter or its words. */
export type Place = [name: string, page: () => Page];
type View = [view: string, title: string];

const typingMs = 250;
const viewPath = "items?view=";

const newAlbums: View = ["recent-albums&music=1", t("New albums")];
const series: View = ["series", t("Series")];
const sortedMusic: View[] = [
  ["albums", t("Albums")],
  ["artists", t("Artists")],
  ["tracks", t("Tracks")],
  ["playlists", t("Playlists")],
  ["genres", t("Genres")],
  ["audiobooks", t("Audiobooks")],
  ["composers", t("Composers")],
];
const markedMusic: View[] = [
  ["favourites", t("Favourites")],
  ["most-played", t("Most played")],
  ["rated", t("Best rated")],
];

export function placesOf(actions: Actions): Place[] {
  const pages = new Pages(actions);
  return [
    [tAs("the start screen", "Home"), () => startPage(pages, actions)],
    [t("Search"), () => searchPage(pages, actions)],
    [t("Films"), () => filteredPage(pages, actions, "films", t("Films"))],
    [t("Series"), () => filteredPage(pages, actions, ...series)],
    [t("Music"), () => musicPage(pages, actions)],
    [t("Photos"), () => photosPage(pages)],
    [t("Folders"), () => pages.list("")],
    [t("History"), () => historyPage(actions)],
  ];
}

function load(source: string): Promise<unknown> {
  const script = document.createElement("script");
  script.dataset.tag = document.documentElement.lang;
  return new Promise((onload, fail) => {
    const onerror = () => fail(new Error(t("The home does not answer.")));
    document.head.appendChild(Object.assign(script, { src: source, onload, onerror }));
  });
}

/** The history is fetched when it is first opened, and with it the app's words. */
function historyPage(actions: Actions): Page {
  return async (rows) => {
    if (!window.historyPage) {
      const words = document.querySelector<HTMLScriptElement>("[data-tag]");
      if (words) await load(words.src.replace("/tv-", "/app-"));
      await load("/tv-history.js");
    }
    await window.historyPage!(actions)(rows);
  };
}

function startPage(pages: Pages, actions: Actions): Page {
  const first = (view: string) => pages.first(viewPath + view);
  return async (rows) => {
    const [due, music, addShelves] = await Promise.all([
      first("continue"),
      first("continue&music=1"),
      pages.shelves(viewPath, [
        ["films&sort=-added", t("New films")],
        series,
        newAlbums,
        ["months", t("Photos")],
      ]),
    ]);
    // The saved queue is shown as the song at which it was left, which may be a song of a mix.
    const queue = music.find(({ id }) => id === queueId);
    const [song] = queue ? await first(`queue&offset=${queue.index ?? 0}`) : [];
    // A book goes by its own title and length, and not by those of its file.
    const asWork = async (file: Item) => {
      if (!file.audiobook || !file.albumId) return file;
      const book = await pages.whole(`parent=${file.albumId}`);
      return Object.assign(file, bookProgress(book, file), {
        title: file.album ?? file.title,
      });
    };
    const works = await Promise.all(due.filter((item) => !isMusic(item)).map(asWork));
    const cellOf = (item: Item) => {
      const { id, series, seriesId } = item;
      const shown = (item === queue && song) || item;
      const resume = () => actions.play({ item: id, resume: true });
      const title = facts(series, episodeNumber(item), item.title);
      const named = Object.assign({}, shown, series && { title, episode: 0 });
      // The focus stays with a series when its next episode takes the place of the last.
      return Object.assign(pages.cell(named, "wide", resume, shown), { id: seriesId ?? id });
    };
    actions.addViewers(rows);
    const firstShelf = rows.length;
    rows.add(works.map(cellOf), { title: tAs("playback", "Continue") });
    rows.add(music.map(cellOf), { title: t("Recent music") });
    addShelves(rows);
    rows.select(firstShelf, 0);
    if (rows.length === 0) return;
    const title = t("Language");
    const choices = (Object.keys(languages) as (keyof typeof languages)[]).map((code) =>
      pill(languages[code], () => chooseLanguage(code)),
    );
    rows.add(
      onFocus(choices, () => actions.say([title])),
      { title },
    );
  };
}

function photosPage(pages: Pages): Page {
  return async (rows) => {
    const items = await pages.whole("view=playlists");
    const albums = items.filter(({ photoAlbum, childCount }) => photoAlbum && childCount);
    rows.add(
      albums.map((item) => pages.cell(item, "wide", () => pages.choose(item, albums))),
      { title: t("Albums") },
    );
    await pages.list("view=months")(rows);
  };
}

function musicPage(pages: Pages, actions: Actions): Page {
  return async (rows) => {
    for (const views of [sortedMusic, markedMusic]) {
      const cells = views.map(([view, title]) =>
        pill(title, () => actions.open(pages.view(view, title, views === sortedMusic))),
      );
      rows.add(onFocus(cells, () => actions.say([t("Music")])));
    }
    (await pages.shelves(viewPath, [newAlbums]))(rows);
  };
}

function searchPage(pages: Pages, actions: Actions): Page {
  const views: View[] = [
    ["films", t("Films")],
    series,
    ["episodes", t("Episodes")],
    ...sortedMusic.slice(0, 4),
    ["", t("Folders")],
    ["photos", t("Photos")],
    ["clips", t("Clips")],
  ];
  let words = "";
  let isFruitless = false;
  const show = () =>
    actions.say([words || t("Search"), isFruitless ? t("Nothing was found.") : ""]);
  const write = (text: string) => {
    [words, isFruitless] = [text, false];
    show();
    actions.reload();
  };
  const type = (letter: string) => write(words + letter);
  return async (rows) => {
    const typed = words;
    rows.type = (key) => {
      const erases = key === "Backspace" && !!words;
      if (erases) write(words.slice(0, -1));
      else if (key.length === 1) type(key);
      return erases || key.length === 1;
    };
    const letters = onFocus(keys(alphabet(), type), show);
    rows.add(letters.splice(0, Math.ceil(letters.length / 2)), { isOfGrid: true });
    rows.add(letters, { isOfGrid: true });
    const others = [
      pill(t("Delete"), () => write(words.slice(0, -1))),
      pill(tAs("key", "Space"), () => type(" ")),
      alphabetKey(actions.reload),
    ];
    rows.add(onFocus(others.concat(keys("1234567890", type)), show));
    if (!typed.trim()) return;
    await pause(typingMs);
    if (typed !== words) return;
    const search = `search?q=${encodeURIComponent(typed)}&view=`;
    (await pages.shelves(search, views))(rows);
    isFruitless = typed === words && rows.length === 3;
  };
}
