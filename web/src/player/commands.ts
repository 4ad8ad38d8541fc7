// Turns what a person taps into a queue on the chosen output. The home says what an item queues.

import type { ApiError, Query } from "../requests/client";
import {
  childrenOf,
  fetchAll,
  fetchPage,
  fetchQueue,
  isMusicView,
  type Listing,
} from "../requests/library";
import type { Item } from "../api/types";
import { parseRoute } from "../state/route";
import { isPlayable, isSlide } from "../library/contents";
import { PagedList, sequenceOf, type Sequence } from "../library/paged_list";
import { complain, tell } from "../state/notices";
import { route } from "../state/router";
import { homeId } from "../state/session";
import { closeDialogs } from "../ui/dialog";
import { show } from "./choice";
import { unlockVideo } from "./film_element";
import { drawSongs } from "./mix";
import * as player from "./output";
import type { Change } from "./output_interface";
import { prepare } from "./player";
import { insert, queueOf, shuffle, shuffled } from "../play_rules/queue";
import { openViewer } from "./slide_viewer";
import { undoably } from "./undo";
import { plural, t } from "../words/words";

/** The most tracks that one tap adds. Each costs about a kilobyte to fetch. */
const tracksMax = 2000;
/** The most that a home keeps. */
const queueMax = 10_000;
const sampleSize = 100;
const noMusic = t("There is no music here that can be played now.");

const isTrack = (item: Item) => item.kind === "audio" && isPlayable(item);
const isSong = (item: Item) => isTrack(item) && !item.audiobook;

/** Rises with every wish to play, so that a slow one does not replace a later one. */
let wish = 0;

/** The music in and below a list, and the index at which Play starts. */
async function tracksOf(listing: Listing, query?: Query, onlySongs = isMusicView(listing)) {
  const isWanted = onlySongs ? isSong : isTrack;
  const { items, index } = await fetchQueue(listing, { kind: "audio", limit: tracksMax, ...query });
  const tracks = items.filter(isWanted);
  if (tracks.length === 0) throw new Error(noMusic);
  if (items.length === tracksMax)
    tell(
      plural(
        tracksMax,
        "The queue takes {n} track of these.",
        "The queue takes {n} tracks of these.",
      ),
    );
  return {
    tracks,
    index: Math.min(items.slice(0, index).filter(isWanted).length, tracks.length - 1),
  };
}

/** The home answers `not_found` for a container without music, and otherwise for one that is gone. */
const musicIn = (container: Item, limit: number): Promise<Item[]> =>
  fetchQueue(childrenOf(container), { kind: "audio", limit }).then(
    ({ items }) => items,
    (error: ApiError) => (error.code === "not_found" ? [] : Promise.reject(error)),
  );

/** All tracks among `items` and in the albums and folders among them. It refuses too many. */
export async function tracksAmong(items: Item[]): Promise<Item[]> {
  const tracks: Item[] = [];
  let count = 0;
  for (const item of items.filter(({ missing }) => !missing)) {
    const files = item.kind === "container" ? await musicIn(item, tracksMax + 1 - count) : [item];
    count += files.filter(({ kind }) => kind === "audio").length;
    if (count > tracksMax)
      throw new Error(
        t("At most {number} tracks can be queued at once. Choose fewer.", { number: tracksMax }),
      );
    tracks.push(...files.filter(isTrack));
  }
  if (tracks.length === 0) throw new Error(t("None of these is music that can be played now."));
  return tracks;
}

/**
 * Plays `first` among the entries that `neighbours` fetches. This device starts before they have
 * come. Another output gets all in one order, because the phone may sleep after the tap.
 */
function playAmong(
  { parent }: Listing,
  first: Item,
  neighbours: () => Promise<[Item[], Item[]]>,
): Promise<void> {
  const mine = (wish += 1);
  return undoably(async () => {
    const output = player.output.value;
    const startsAtOnce = !player.isRemote.value;
    if (startsAtOnce) void output.start(queueOf([first], 0, parent));
    const [before, after] = await neighbours();
    if (mine !== wish) return;
    if (startsAtOnce)
      await player.edit((queue) => insert(insert(queue, before, "first"), after, "last"));
    else await player.start(queueOf([...before, first, ...after], before.length, parent));
  });
}

/** Plays `first` within what the home queues for `listing`. */
function playInQueueOf(listing: Listing, first: Item): Promise<void> {
  return playAmong(listing, first, async () => {
    const { tracks, index } = await tracksOf(listing, { from: first.id });
    return [tracks.slice(0, index), tracks.slice(index + 1)];
  });
}

/** Plays a track within its list. */
async function playFrom(listing: Listing, index: number, item: Item): Promise<void> {
  if (item.audiobook && !listing.parent) return playOne(item);
  const fits = listing.parent ? isTrack : isSong;
  const most = listing.parent ? tracksMax : 500;
  await playAmong(listing, item, async () => {
    const offset = Math.max(0, index - 100);
    const items = await fetchAll(listing, most, offset);
    const isSame = (one?: Item) => one?.id === item.id;
    const at = isSame(items[index - offset]) ? index - offset : items.findIndex(isSame);
    return at < 0 ? [[], []] : [items.slice(0, at).filter(fits), items.slice(at + 1).filter(fits)];
  });
}

/** Has the chosen TV or speaker play an item. `more` goes into the body of the home's route. */
export async function playRemotely({ home, id }: Pick<Item, "home" | "id">, more?: object) {
  wish += 1;
  const remote = player.remote.value;
  await undoably(async () => {
    const goesOn = more && "resume" in more && (await remote?.placeIn({ id })) !== undefined;
    if (!goesOn) await remote?.play({ home, item: id, ...more });
    else if (!player.isPlaying.peek()) remote?.resume();
  });
}

/** Plays the music in and below a list. `first` is its first entry, if that is known. */
export async function playAll(listing: Listing, first?: Item): Promise<void> {
  const { home, parent, sort } = listing;
  const place = first?.kind === "audio" && !first.audiobook && first.resumeFromMs;
  if (player.isRemote.value && parent && !sort)
    return playRemotely({ home, id: parent }, place ? { positionMs: first.positionMs } : undefined);
  if (first && isSong(first)) return playInQueueOf(listing, first);
  const mine = (wish += 1);
  prepare();
  // The first track may be on a drive that is not connected.
  const { tracks, index } = await tracksOf(listing, { limit: 1 }).catch(() => tracksOf(listing));
  if (mine === wish && tracks[index]) await playInQueueOf(listing, tracks[index]);
}

/** Plays a file or a container of any kind, from where it was left. */
export async function playOne(item: Item): Promise<void> {
  const isFile = item.kind !== "container";
  if (player.isRemote.value) return playRemotely(item, isFile ? { resume: true } : undefined);
  if (item.kind === "audio") return playInQueueOf(childrenOf(item), item);
  const mine = (wish += 1);
  prepare();
  const first = isFile ? item : (await fetchQueue(childrenOf(item), { limit: 1 })).items[0];
  if (mine !== wish || !first) return;
  if (first.kind === "audio") await playInQueueOf(childrenOf(item), first);
  else if (!isFile && (first.kind === "image" || first.role === "clip")) await playSlidesIn(item);
  else show(first);
}

/** Plays just these files. This device takes only the music among them. */
export async function playItems(items: Item[]): Promise<void> {
  const files = items.filter(player.isRemote.value ? isPlayable : isTrack);
  if (files.length === 0) throw new Error(noMusic);
  wish += 1;
  await undoably(() => player.start(queueOf(files)));
}

/** The most photos and clips of a list that one tap sends to a TV. */
const sentSlidesMax = 2000;

/** Plays the list from `first` on the chosen TV. */
export async function sendSlides(list: Sequence, first: number): Promise<void> {
  const from = Math.max(0, first + 1 - sentSlidesMax);
  const items = list.isNewestFirst
    ? (await list.fetchFrom(from, first + 1 - from)).reverse()
    : await list.fetchFrom(first, sentSlidesMax);
  const isCut = list.isNewestFirst ? from > 0 : first + items.length < (list.total ?? 0);
  const cut = plural(
    items.length,
    "The next {n} photo is queued.",
    "The next {n} photos are queued.",
  );
  // The first was chosen, even if it is the RAW file of another photo.
  const slides = items.filter((item, at) => isSlide(at ? item : { ...item, shotId: undefined }));
  await undoably(() => playItems(slides).then(() => tellWhereShown(isCut ? cut : "")));
}

function tellWhereShown(more = ""): void {
  const remote = player.remote.value;
  if (remote)
    tell(`${t("The slide show has started on {name}.", { name: remote.target.name })} ${more}`);
}

export async function playSlides(list: Sequence, first: number): Promise<void> {
  if (player.isRemote.value) await sendSlides(list, first);
  else openViewer(list, first, true);
}

/** Plays the entry `index` of a list with what a tap on it would bring along. */
export async function playListed(list: Sequence, index: number, item: Item): Promise<void> {
  if (item.kind === "audio" && list instanceof PagedList)
    return playFrom(list.listing, index, item);
  if (item.kind !== "image") return playOne(item);
  // A second viewer must not open above the one whose menu this is.
  if (!player.isRemote.value) closeDialogs();
  await playSlides(list, index);
}

/** The home says which files a slide show of the container has, as it does for a TV. */
export async function playSlidesIn(container: Item): Promise<void> {
  if (player.isRemote.value) return undoably(() => playOne(container).then(() => tellWhereShown()));
  unlockVideo();
  const asked = route.value;
  const { items } = await fetchQueue(childrenOf(container), { limit: 10_000 });
  const slides = items.filter(isSlide);
  if (slides.length === 0) throw new Error(t("There is no photo here that can be shown now."));
  if (route.value === asked) openViewer(sequenceOf(slides), 0, true);
}

/** Draws from the whole of a list that is too long to fetch. */
async function sample(listing: Listing, total: number): Promise<Item[]> {
  const offsets = shuffled(Array.from({ length: total }, (_, at) => at)).slice(0, sampleSize);
  const tracks: Item[] = [];
  while (offsets.length > 0) {
    const pages = offsets.splice(0, 20).map((offset) => fetchPage(listing, { offset, limit: 1 }));
    tracks.push(...(await Promise.all(pages)).flatMap(({ items }) => items.filter(isSong)));
  }
  if (tracks.length > 0)
    tell(
      plural(tracks.length, "{n} track was drawn at random.", "{n} tracks were drawn at random."),
    );
  return tracks;
}

export function shuffleAll(listing: Listing, total = 0): Promise<void> {
  const mine = (wish += 1);
  prepare();
  return undoably(async () => {
    const drawn = total > tracksMax ? await sample(listing, total) : [];
    const tracks = drawn.length > 0 ? drawn : (await tracksOf(listing, {}, true)).tracks;
    const first = Math.floor(Math.random() * tracks.length);
    if (mine === wish) await player.start(shuffle(queueOf(tracks, first, listing.parent)));
  });
}

/** Starts an endless queue of songs that are like the item, or of any songs for an empty id. */
export async function playMix(like: Pick<Item, "home" | "id"> | Item): Promise<void> {
  const mine = (wish += 1);
  prepare();
  const isOneSong = "kind" in like && like.kind === "audio";
  // The song that is playing goes on.
  if (isOneSong && player.isPlaying.value && player.current.value?.id === like.id) {
    const alone: Change = ({ entries, index }) => ({
      entries: entries.slice(index, index + 1),
      index: 0,
      isEndless: true,
    });
    return undoably(() => player.edit(alone));
  }
  const songs = isOneSong ? [like] : await drawSongs(like, []);
  if (songs.length === 0) throw new Error(noMusic);
  if (mine === wish) await undoably(() => player.start({ ...queueOf(songs), isEndless: true }));
}

export async function enqueue(what: Item | Item[], place: "next" | "last"): Promise<void> {
  const tracks = await tracksAmong([what].flat());
  await player.edit((queue) => {
    if (queue.entries.length + tracks.length <= queueMax) return insert(queue, tracks, place);
    throw new Error(
      t("The queue holds at most {most} tracks. Clear it first.", { most: queueMax }),
    );
  });
  tell(plural(tracks.length, "{n} track added to the queue.", "{n} tracks added to the queue."));
}

/** While a TV is chosen, a link to the film player plays there. */
export function redirectFilms(): void {
  const onClick = (event: MouseEvent): void => {
    const link = (event.target as Element).closest<HTMLAnchorElement>('a[href^="#/watch/"]');
    const opensElsewhere = event.ctrlKey || event.metaKey || event.shiftKey;
    if (!link || !player.isRemote.value || opensElsewhere) return;
    event.preventDefault();
    const { parts, query } = parseRoute(link.hash);
    const item = { home: query.home ?? homeId.value, id: parts[1] ?? "" };
    const place = query.from ? { positionMs: Math.round(+query.from * 1000) } : { resume: true };
    playRemotely(item, place).catch(complain);
  };
  addEventListener("click", onClick);
}
