// The page of a screen, at /tv. It is built for the browsers of TVs from 2018: see tools/tv.ts.

import { homeWords, t } from "../words/words";
import { Deck } from "./deck";
import { dimIfIdle } from "./dimming";
import { jumpMs, Jumps } from "./jumps";
import { followLyrics } from "./lyrics";
import { answerOffer, showOffer } from "./offer";
import { backKeys, pause, post, type Library, type Orders, type Wish } from "./protocol";
import { mendSubtitles, styleSubtitles } from "./subtitles";
import { media, part, showCode, showNotice, showProgress } from "./view";

const silenceMs = 6000;
/** The arrows skip a clip up to this length, as they skip the photos around it. */
const shortClipMs = 60_000;
const noAnswer = t("The home does not answer. This page keeps trying.");

let secret = "";
let token = stored("tv");
let isApproved = false;
let pressedAt = 0;
let library: Library | undefined;
const path = (verb: string) => `/tv/${secret}/${verb}`;
const deck = new Deck(() => void report());
const ask = (wish?: Wish) => void report(wish);
const jumps = new Jumps(deck, (targetMs) => ask({ key: "seek", targetMs }));
const decline = () => answerOffer(deck, false, ask);

/**
 * A reload keeps the "screen", and closing the browser forgets it. The household's TV also has a
 * token, which lasts. Some TVs have no storage.
 */
function stored(name: "screen" | "tv", value?: string): string {
  try {
    const storage = name === "tv" ? localStorage : sessionStorage;
    if (value !== undefined) storage.setItem(name, value);
    return storage.getItem(name) ?? "";
  } catch {
    return "";
  }
}

/** As PlaybackRequest in openapi.json. Films come in at most 1080p, without HDR. */
function abilities() {
  const plays = (type: string) => media.canPlayType(type) !== "";
  const picture = { bitDepthMax: 8, widthMax: 1920, heightMax: 1080 };
  const known = (type: string, ...codecs: object[]) => (plays(type) ? codecs : []);
  return {
    needsClosedGops: true,
    mimes: "video/mp4 video/webm audio/mpeg audio/mp4 audio/flac audio/ogg audio/wav"
      .split(" ")
      .filter(plays),
    codecs: [
      Object.assign({ codec: "h264", profiles: ["baseline", "main", "high"] }, picture),
      { codec: "aac" },
      { codec: "mp3" },
      ...known('video/webm; codecs="vp9"', Object.assign({ codec: "vp9" }, picture)),
      ...known("audio/flac", { codec: "flac" }),
      ...known('audio/ogg; codecs="opus"', { codec: "opus" }),
      ...known('audio/ogg; codecs="vorbis"', { codec: "vorbis" }),
      ...known("audio/wav", { codec: "pcm_s16le" }),
    ],
  };
}

interface Answer {
  /** 0 if none came. */
  status: number;
  secret?: string;
  code?: string;
  qr?: string[];
  token?: string;
}

async function tell(path: string, body?: unknown): Promise<Answer> {
  try {
    const answer = await post(path, body);
    return Object.assign((await answer.json()) as object, { status: answer.status });
  } catch {
    return { status: 0 };
  }
}

/** While a jump is on its way, the bar shows where it leads. */
function showPlace(): void {
  const aim = jumps.aim();
  showProgress(deck.track, aim === undefined ? deck.state : "loading", aim ?? deck.positionMs);
}

async function report(wish?: Wish): Promise<void> {
  if (!isApproved) return;
  const { state, track, orders } = deck;
  showPlace();
  if (orders?.household && !library) loadLibrary();
  else if (orders?.household) library?.follow(track);
  const blocked = t("Press OK or click, so that this browser may play sound.");
  showNotice(state === "blocked" ? blocked : deck.problem || homeWords(track?.warning ?? ""));
  const told = { version: orders?.version ?? 0, state, url: track?.url, positionMs: deck.streamMs };
  const { status } = await tell(path("report"), Object.assign(told, wish));
  if (status === 403) isApproved = false;
  else if (status !== 200) showNotice(noAnswer);
}

/** Trades the token for a secret. Without one that holds, it asks for a code. */
async function knock(): Promise<Answer> {
  const known = token ? await tell("/tv", { token }) : undefined;
  return known && known.status !== 403 ? known : tell("/tv");
}

/** Shows codes until a phone has approved one. */
async function waitForApproval(): Promise<void> {
  for (secret = stored("screen"); ;) {
    let answer = secret ? await tell(path("abilities"), abilities()) : { status: 403 };
    if (answer.status === 200) {
      if (answer.token) stored("tv", (token = answer.token));
      return void stored("screen", secret);
    }
    // A tab in the background leaves the household's TV to the one that is seen.
    if (answer.status === 403 && !(token && document.hidden)) {
      answer = await knock();
      secret = answer.secret ?? "";
      if (answer.code) showCode(answer.code, answer.qr);
      else if (secret) continue;
    }
    showNotice([200, 202, 403].indexOf(answer.status) < 0 ? noAnswer : "");
    await pause(1000);
  }
}

/** Only the household's TV fetches the library's files. After a failure, it tries again. */
function loadLibrary(): void {
  if (document.getElementById("library-script")) return;
  const style = document.head.appendChild(document.createElement("link"));
  const script = document.head.appendChild(document.createElement("script"));
  script.id = "library-script";
  style.onerror = script.onerror = () => [style, script].forEach((each) => each.remove());
  style.onload = () => (script.src = "/tv-library.js");
  script.onload = () => {
    library = window.openLibrary?.({ path, ask, decline, now: () => deck });
    void report();
  };
  style.rel = "stylesheet";
  style.href = "/tv-library.css";
}

/** Carries out the home's orders until the screen has ended. They come at least every 2 s. */
async function followOrders(): Promise<void> {
  for (isApproved = true; isApproved;) {
    const events = new EventSource(path("events"));
    events.onopen = mendSubtitles;
    await new Promise((resolve) => {
      let timer = setTimeout(resolve, silenceMs);
      events.onerror = resolve;
      events.onmessage = ({ data }) => {
        clearTimeout(timer);
        timer = setTimeout(resolve, silenceMs);
        const orders = JSON.parse(data as string) as Orders;
        styleSubtitles(orders.subtitleStyle);
        deck.obey(orders);
        void report();
      };
    });
    events.close();
    await Promise.all([report(), pause(300)]);
  }
  library?.close();
  deck.orders = undefined;
  deck.begin(null);
  showProgress(null, "ended", 0);
}

/** The media keys of TVs have only numbers: those of HbbTV, webOS and Tizen. */
function onKey(code: number, heldMs = 0, key?: string): boolean {
  if (deck.state !== "blocked" && library?.onKey(code, heldMs, key)) return true;
  if (code === 13 ? answerOffer(deck, true, ask) : backKeys.indexOf(code) >= 0 && decline())
    return true;
  const { kind, clip, durationMs = 0 } = deck.track ?? {};
  const isFilm = kind === "video" && !(clip && durationMs <= shortClipMs);
  const move = (isForward: boolean, isJump: boolean): Wish | undefined => {
    const leavesClip = clip && isForward && deck.positionMs + jumpMs >= durationMs;
    if (isJump && !leavesClip) return void jumps.press(isForward ? 1 : -1, heldMs);
    return heldMs ? undefined : { key: isForward ? "next" : "previous" };
  };
  const among = (...codes: number[]) => codes.indexOf(code) >= 0;
  let wish: Wish | undefined;
  if (deck.state === "blocked" || among(415)) deck.setPaused(false);
  else if (among(13, 32, 179, 10252)) deck.setPaused(deck.state !== "paused");
  else if (among(19)) deck.setPaused(true);
  else if (among(37, 39)) wish = move(code === 39, isFilm);
  else if (among(412, 417)) wish = move(code === 417, kind !== "image");
  else if (among(176, 177, 10232, 10233)) wish = move(among(176, 10233), false);
  else if (among(178, 413)) wish = { key: "stop" };
  else return false;
  if (heldMs) showPlace();
  else void report(wish);
  return true;
}

async function run(): Promise<void> {
  for (;;) {
    await waitForApproval();
    await followOrders();
  }
}

addEventListener("keydown", (event) => {
  deck.problem = "";
  if (!event.repeat) pressedAt = event.timeStamp;
  const key = event.ctrlKey || event.metaKey ? "" : event.key;
  if (onKey(event.keyCode, event.timeStamp - pressedAt, key)) event.preventDefault();
});
for (const id of ["stage", "notice"]) part(id).onclick = () => onKey(13);
setInterval(() => {
  showPlace();
  followLyrics(deck.positionMs);
  showOffer(deck);
  dimIfIdle(deck.track, deck.state);
}, 200);
void run();
