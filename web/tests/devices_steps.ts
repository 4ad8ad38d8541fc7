// What a person does in devices.test.ts, and what each step does to the model.

import {
  atHome,
  change,
  isOnline,
  playingOn,
  playlistFacts,
  save,
  send,
  versionsOf,
  type Device,
  type Model,
  type Playing,
} from "./devices_model";
import { chooseOnTv, film, gone, inBrowser, pages, pressOnTv } from "./devices_site";
import { phone, remoteKeys, songs, type PageName } from "./devices_site";
import { draw, pick } from "./seeds";

/** It may return some words for the story of a failure. */
export type Deed = () => Promise<string | void>;
/** Gives the deed, if that is possible now. */
export type Step = (model: Model, device: Device) => Deed | false;

export interface Topic {
  steps: Record<string, Step>;
  /** The pages that the devices may open. */
  pages: PageName[];
  plays?: boolean;
  /** Whether a seed may add it to another topic of that kind. */
  mixes?: boolean;
  /** Prepares the home, before any page opens. */
  furnish?: () => Promise<unknown>;
  /** Gives the faults in what only this topic knows of. */
  check?: (model: Model) => Promise<string[]>;
}

/** A topic with browsers of its own, which needs nothing of the model. */
export interface Scene {
  /** `reset` gives Kim's devices and data the state with which every seed begins. */
  begin: (reset: () => Promise<unknown>) => Promise<void>;
  /** By a sentence for the story. Each gives its deed, if that is possible now. */
  steps: Record<string, () => Deed | false>;
  check: () => Promise<string[]>;
  end: () => Promise<unknown>;
}

export const tap = ({ browser }: Device, label: string, within = "*") =>
  inBrowser(browser, "tap", label, within);
export const choose = ({ browser }: Device, title: string, label: string) =>
  inBrowser(browser, "choose", title, label);

const listedOn = ({ shown, page }: Device): string[] => shown[`songs of ${page}`]?.split(" ") ?? [];
export const placeAt = (seconds: number) => ({ seconds, at: Date.now() });

/** The home says what a list holds when it is played or rearranged, so the page must be current. */
const isCurrent = (model: Model, device: Device) =>
  !!device.page && listedOn(device).join(" ") === atHome(model, `songs of ${device.page}`);

export async function openPage(device: Device, page: PageName): Promise<void> {
  await inBrowser(device.browser, "open", pages[page]);
  Object.assign(device, { page, mustKnow: "page", film: undefined });
}

/** Two devices seldom meet at one of many songs. */
const markedOn = (device: Device) => listedOn(device).filter((one) => /Fern|Gull/.test(one));

export const marks: Record<string, Step> = {
  "rates the album": (model, device) =>
    `stars of ${device.page}` in device.shown &&
    (async () => {
      const stars = pick([1, 3, 5]);
      const { isPressed } = await tap(device, `${stars} stars?`, ".hero");
      return change(model, device, `stars of ${device.page}`, isPressed ? 0 : stars);
    }),
  "taps the heart": (model, device) =>
    `heart of ${device.page}` in device.shown &&
    (async () => {
      const { isPressed } = await tap(device, "Favourite", ".hero");
      return change(model, device, `heart of ${device.page}`, !isPressed);
    }),
  "rates a song": (model, device) =>
    markedOn(device).length > 0 &&
    (async () => {
      const [title, stars] = [pick(markedOn(device)), pick([1, 3, 5])];
      await choose(device, title, "Rate");
      const { isPressed } = await tap(device, `${stars} stars?`, "dialog");
      return change(model, device, `stars of ${title}`, isPressed ? 0 : stars);
    }),
  "likes a song": (model, device) =>
    markedOn(device).length > 0 &&
    (async () => {
      const title = pick(markedOn(device));
      const { label } = await choose(device, title, "(Add to|Remove from) favourites");
      return change(model, device, `heart of ${title}`, label.startsWith("Add"));
    }),
};

const entries = "songs of the playlist";
const isAtPlaylist = (device: Device) => isOnline(device) && device.page === "the playlist";
export const hasPlaylist = (model: Model): boolean => atHome(model, entries) !== gone;

/** A change that replaces all that the playlist holds is refused if it was edited since. */
function ifUnedited(model: Model, replace: (step: number) => unknown): () => boolean {
  const { step } = model;
  return () => {
    const versions = playlistFacts.flatMap((fact) => versionsOf(model, fact));
    const isUnedited = versions.every((version) => version.step < step);
    if (isUnedited) replace(step);
    return isUnedited;
  };
}

/** Gives the name, the comment, the songs and the heart their values, in this order. */
function setPlaylist(model: Model, step: number, values: string[] = []): void {
  for (const [at, fact] of [...playlistFacts, "heart of the playlist"].entries())
    versionsOf(model, fact).push({ value: values[at] ?? gone, step });
  for (const device of model.devices) if (device.page === "the playlist") device.page = undefined;
}

const editPlaylist =
  (choice: string, field: string): Step =>
  (model, device) =>
    isAtPlaylist(device) &&
    (async () => {
      const text = `Text${model.step}`;
      await tap(device, "More for .*", ".hero");
      await tap(device, choice, "dialog");
      await inBrowser(device.browser, "fill", field, text);
      return change(model, device, `${field} of the playlist`, text);
    });

const editEntry =
  (choice: string, edit: (titles: string[], at: number) => unknown): Step =>
  (model, device) =>
    isAtPlaylist(device) &&
    isCurrent(model, device) &&
    listedOn(device).length > 2 &&
    (async () => {
      const titles = listedOn(device);
      const title = pick(titles.slice(1));
      await choose(device, title, choice);
      edit(titles, titles.indexOf(title));
      const value = titles.join(" ");
      const arrive = ifUnedited(model, (step) => versionsOf(model, entries).push({ value, step }));
      send(model, device, { fact: entries, value, arrive });
      return `${entries} = ${value}`;
    });

export const playlists: Record<string, Step> = {
  renames: editPlaylist("Rename", "name"),
  "edits the name": editPlaylist("Edit", "name"),
  "edits the comment": editPlaylist("Edit", "comment"),
  "moves a song": editEntry("Move up", (all, at) => all.splice(at - 1, 0, ...all.splice(at, 1))),
  "removes a song": editEntry("Remove from playlist", (all, at) => all.splice(at, 1)),
  "adds a song"(model, device) {
    const coming = model.devices.flatMap(({ waiting }) => waiting.map(({ value }) => value));
    const held = [atHome(model, entries), ...coming].join();
    const absent = listedOn(device).filter((one) => !held.includes(one));
    if (!isOnline(device) || !hasPlaylist(model) || absent.length === 0) return false;
    return async () => {
      const [title, { step }] = [pick(absent), model];
      await choose(device, title, "Add to playlist");
      await tap(device, ".*", "dialog .menu");
      const extended = () => `${atHome(model, entries)} ${title}`;
      const value = extended();
      // An addition applies, however late it is.
      const arrive = () =>
        hasPlaylist(model) && !!versionsOf(model, entries).push({ value: extended(), step });
      send(model, device, { fact: entries, value, arrive });
      return `${entries} = ${value}`;
    };
  },
  // The app then goes back a page, which could be the player of a film. Few steps are possible
  // without a playlist, so it is seldom deleted.
  "deletes the playlist": (model, device) =>
    isAtPlaylist(device) &&
    model.lastWatcher === undefined &&
    draw() < (device.browser === phone ? 0.7 : 0.1) &&
    (async () => {
      await tap(device, "More for .*", ".hero");
      await tap(device, "Delete", ".menu");
      await tap(device, "Delete", "dialog .primary");
      await inBrowser(device.browser, "leave", pages["the playlist"]);
      await openPage(device, "Meadow");
      send(model, device, { arrive: ifUnedited(model, (step) => setPlaylist(model, step)) });
    }),
  // The model knows one playlist, so no change of the former one may be on its way.
  "creates a playlist": (model, device) =>
    !hasPlaylist(model) &&
    isOnline(device) &&
    model.devices.every(({ waiting }) => waiting.length === 0) &&
    (async () => {
      const { step } = model;
      await openPage(device, "Harbour");
      await choose(device, "Harbour", "Add to playlist");
      await inBrowser(device.browser, "fill", "name", `Text${step}`);
      const values = [`Text${step}`, "", `${atHome(model, "songs of Harbour")}`, "false"];
      send(model, device, { arrive: () => (setPlaylist(model, step, values), true) });
    }),
};

/** One person listens to one device at a time. Without a line, no TV can be told anything. */
export function mayPlay(model: Model, device: Device): boolean {
  if (model.tv) return model.tv.from === device && isOnline(device);
  return model.devices.every((one) => one === device || playingOn(model, one)?.isPaused !== false);
}

/** Makes `parts` a part of what the device's player controls, or all of it if `isNew`. */
export function play(model: Model, device: Device, parts: Partial<Playing>, isNew = false): void {
  const blank = { titles: [], index: 0, isShuffled: false, isPaused: false, place: placeAt(0) };
  const playing = { ...(isNew ? blank : playingOn(model, device)), ...parts } as Playing;
  if (playing.isFilm) model.lastWatcher = device;
  if (model.tv) model.tv.playing = playing;
  else if (playing.isFilm) device.film = playing;
  else device.queue = playing;
  if (!model.tv && !playing.isFilm) save(model, device);
}

/** A step that starts the page's list. Offline, only the albums are kept. */
export const onList =
  (deed: (model: Model, device: Device, titles: string[]) => Promise<string | void>): Step =>
  (model, device) =>
    mayPlay(model, device) &&
    isCurrent(model, device) &&
    (isOnline(device) || device.page !== "the playlist") &&
    (() => deed(model, device, listedOn(device)));

function noteTracks(model: Model, { sound, subtitles }: Partial<Playing>): void {
  model.chosen = { ...model.chosen, ...(sound && { sound }), ...(subtitles && { subtitles }) };
}

type Fits = (now: Playing) => unknown;
type PlayerDeed = (device: Device, now: Playing) => Promise<Partial<Playing>>;

/** A step in the full player, or in that of a film. */
const inPlayer =
  (deed: PlayerDeed, fits: Fits): Step =>
  (model, device) => {
    const now = playingOn(model, device);
    if (!now || !fits(now) || !mayPlay(model, device)) return false;
    return async () => {
      await inBrowser(device.browser, "openPlayer");
      const parts = await deed(device, now);
      noteTracks(model, parts);
      play(model, device, parts);
      return JSON.stringify({ ...parts, place: parts.place?.seconds });
    };
  };

const onTv =
  (deed: (now: Playing) => Promise<Partial<Playing>>, fits: Fits): Step =>
  (model, device) => {
    const now = model.tv?.from === device && model.tv.playing;
    if (!now || !fits(now)) return false;
    return async () => {
      const parts = await deed(now);
      noteTracks(model, parts);
      play(model, device, parts);
      return JSON.stringify({ ...parts, place: undefined });
    };
  };

const isFilm = (now: Playing) => now.isFilm;
const isMusic = (now: Playing) => !now.isFilm;
const hasNext = ({ titles, index = 0 }: Playing) => index + 1 < titles.length;
const next = ({ index = 0 }: Playing) => ({ index: index + 1, isPaused: false, place: placeAt(0) });

/** The way to the TV and back changes nothing of what is playing. */
const move =
  (isToTv: boolean, fits: Fits): Step =>
  (model, device) => {
    const playing = playingOn(model, device);
    if (!playing || !fits(playing) || isToTv === !!model.tv) return false;
    if (!mayPlay(model, device) || !isOnline(device)) return false;
    return async () => {
      await inBrowser(device.browser, "openPlayer");
      await tap(device, "Play on …");
      await tap(device, isToTv ? "TV" : "This device", ".outputs");
      device.queue = device.film = model.saved = model.lastUsed = undefined;
      model.tv = isToTv ? { playing, from: device } : undefined;
      if (playing.isFilm) device.page = undefined;
      play(model, device, playing, true);
    };
  };

/** The steps that music and films have in common. */
const playerSteps = (what: string, fits: Fits): Record<string, Step> => ({
  [`pauses or resumes ${what}`]: inPlayer(async (device, { isPaused }) => {
    await tap(device, isPaused ? "Resume|Play" : "Pause", ".transport, .watch");
    return { isPaused: !isPaused };
  }, fits),
  [`seeks in ${what}`]: inPlayer(async ({ browser }) => {
    const place = placeAt(pick([70, 130, 190]));
    await inBrowser(browser, "seek", place.seconds);
    return { place };
  }, fits),
  [`sends ${what} to the TV`]: move(true, fits),
  [`takes ${what} back from the TV`]: move(false, fits),
  [`has OK pressed on the TV during ${what}`]: onTv(
    ({ isPaused }) => pressOnTv(remoteKeys.ok).then(() => ({ isPaused: !isPaused })),
    fits,
  ),
});

export const music: Record<string, Step> = {
  ...playerSteps("the music", isMusic),
  "taps the first button": onList(async (model, device, titles) => {
    const place = placeAt(0);
    const { label } = await tap(device, ".*", "main .buttons .primary");
    if (label === "Play") play(model, device, { titles, place }, true);
    else if (label.startsWith("Pause")) play(model, device, { isPaused: true });
    else play(model, device, { titles, isPaused: false });
    return label;
  }),
  "taps a song": onList(async (model, device, titles) => {
    const title = pick(titles);
    const place = placeAt(0);
    await tap(device, title, "main .row-main");
    play(model, device, { titles, index: titles.indexOf(title), place }, true);
    return title;
  }),
  "taps Shuffle": onList(async (model, device, titles) => {
    const place = placeAt(0);
    await tap(device, "Shuffle", "main");
    const parts = { titles, unshuffled: titles, isShuffled: true, isDrawn: true, place };
    play(model, device, parts, true);
  }),
  "turns shuffle on": inPlayer(
    async (device, { titles }) => {
      await tap(device, "Shuffle the queue");
      return { isShuffled: true, isDrawn: true, unshuffled: titles, index: 0 };
    },
    (now) => isMusic(now) && !now.isShuffled,
  ),
  "turns shuffle off": inPlayer(
    async (device, { titles, index = 0, unshuffled = [] }) => {
      await tap(device, "Shuffle the queue");
      const at = unshuffled.indexOf(titles[index] ?? "");
      return { isShuffled: false, titles: unshuffled, index: at, unshuffled: undefined };
    },
    ({ isShuffled, unshuffled }) => isShuffled && unshuffled,
  ),
  "turns repeat": inPlayer(async (device, { repeat = "" }) => {
    await tap(device, "Repeat|Repeat this track");
    return { repeat: { off: "all", all: "one" }[repeat] ?? "off" };
  }, isMusic),
  "taps Next": inPlayer(async (device, now) => {
    const parts = next(now);
    await tap(device, "Next");
    return parts;
  }, hasNext),
  "presses Next on the TV": onTv(
    (now) => pressOnTv(remoteKeys.next).then(() => next(now)),
    (now) => hasNext(now) && !now.isPaused,
  ),
  "queues a song"(model, device) {
    const now = playingOn(model, device);
    const absent = songs.filter(
      ({ title }) => listedOn(device).includes(title) && !now?.titles.includes(title),
    );
    if (!now || now.isFilm || !absent[0] || !mayPlay(model, device)) return false;
    return async () => {
      const { title } = pick(absent);
      await choose(device, title, "Add to queue");
      const unshuffled = now.unshuffled && [...now.unshuffled, title];
      play(model, device, { titles: [...now.titles, title], unshuffled });
      return title;
    };
  },
};

const tracks = [
  ["Sound", "English"],
  ["Sound", "German"],
  ["Subtitles", "Off"],
  ["Subtitles", "English"],
  ["Subtitles", "French"],
] as const;

export const films: Record<string, Step> = {
  ...playerSteps("the film", isFilm),
  watches: (model, device) =>
    isOnline(device) &&
    mayPlay(model, device) &&
    !playingOn(model, device)?.isFilm &&
    (async () => {
      await inBrowser(device.browser, "open", `#/item/${film.id}`);
      const at = Date.now();
      const { label } = await tap(device, ".*", "main .buttons .primary");
      const [, minutes = 0, seconds = 0] = /(\d+):(\d+)/.exec(label) ?? [];
      const place = { seconds: 60 * Number(minutes) + Number(seconds), at };
      if (!model.tv && device.queue?.isPaused === false) play(model, device, { isPaused: true });
      play(model, device, { titles: [film.title], isFilm: true, place }, true);
      device.page = undefined;
      return label;
    }),
  "chooses a track": inPlayer(async ({ browser }) => {
    const [kind, name] = pick(tracks);
    await inBrowser(browser, "chooseTrack", kind, name);
    return { [kind.toLowerCase()]: name };
  }, isFilm),
  "has a track chosen on the TV": onTv(async () => {
    const [kind, name] = pick(tracks);
    await chooseOnTv(kind, name);
    return { [kind.toLowerCase()]: name };
  }, isFilm),
};
