// The page of a screen, at /tv. It is built for the browsers of TVs from 2018: see tools/tv.ts.

import { Deck } from "./deck";
import { pause, post, type Orders, type Wish } from "./protocol";
import { media, showCode, showNotice, showProgress } from "./view";

const silenceMs = 6000;
const jumpMs = 30_000;
const noAnswer = "The home does not answer. This page keeps trying.";

let secret = "";
let isApproved = false;
const deck = new Deck(() => void report());

/** A reload keeps the screen, and closing the browser forgets it. Some TVs have no storage. */
function stored(value?: string): string {
  try {
    if (value !== undefined) sessionStorage.setItem("screen", value);
    return sessionStorage.getItem("screen") ?? "";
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
    mimes: "video/mp4 video/webm audio/mpeg audio/mp4 audio/flac audio/ogg audio/wav"
      .split(" ")
      .filter(plays),
    codecs: [
      { codec: "h264", profiles: ["baseline", "main", "high"], ...picture },
      { codec: "aac" },
      { codec: "mp3" },
      ...known('video/webm; codecs="vp9"', { codec: "vp9", ...picture }),
      ...known("audio/flac", { codec: "flac" }),
      ...known('audio/ogg; codecs="opus"', { codec: "opus" }),
      ...known('audio/ogg; codecs="vorbis"', { codec: "vorbis" }),
      ...known("audio/wav", { codec: "pcm_s16le" }),
    ],
  };
}

/** Returns the status of the answer, or 0 if none came. */
async function tell(verb: string, body: unknown): Promise<number> {
  return post(`/tv/${secret}/${verb}`, body).then(
    ({ status }) => status,
    () => 0,
  );
}

async function report(wish?: Wish): Promise<void> {
  if (!isApproved) return;
  const { state, track, orders } = deck;
  showProgress(track, state, deck.positionMs);
  showNotice(state === "blocked" ? "Press OK or click, so that this browser may play sound." : "");
  const told = { version: orders?.version ?? 0, state, url: track?.url, positionMs: deck.streamMs };
  const status = await tell("report", { ...told, ...wish });
  if (status === 403) isApproved = false;
  else if (status !== 200) showNotice(noAnswer);
}

/** Shows codes until a phone has approved one. */
async function waitForApproval(): Promise<void> {
  for (secret = stored(); ; await pause(1000)) {
    const status = secret ? await tell("abilities", abilities()) : 403;
    if (status === 200) return void stored(secret);
    showNotice(status === 202 || status === 403 ? "" : noAnswer);
    if (status !== 403) continue;
    try {
      const knocked = (await (await post("/tv")).json()) as { secret?: string; code: string };
      secret = knocked.secret ?? "";
      if (secret) showCode(knocked.code);
    } catch {
      showNotice(noAnswer);
    }
  }
}

/** Carries out the home's orders until the screen has ended. They come at least every 2 s. */
async function followOrders(): Promise<void> {
  for (isApproved = true; isApproved;) {
    const events = new EventSource(`/tv/${secret}/events`);
    await new Promise((resolve) => {
      let timer = setTimeout(resolve, silenceMs);
      events.onerror = resolve;
      events.onmessage = ({ data }) => {
        clearTimeout(timer);
        timer = setTimeout(resolve, silenceMs);
        deck.obey(JSON.parse(data as string) as Orders);
        void report();
      };
    });
    events.close();
    await Promise.all([report(), pause(300)]);
  }
  deck.orders = undefined;
  deck.begin(null);
  showProgress(null, "ended", 0);
}

/** The media keys of TVs have only numbers: those of HbbTV, webOS and Tizen. */
function onKey(code: number): boolean {
  const isFilm = deck.track?.kind === "video";
  const move = (isForward: boolean, jumps: boolean): Wish =>
    jumps
      ? { key: "seek", targetMs: Math.max(0, deck.positionMs + (isForward ? jumpMs : -jumpMs)) }
      : { key: isForward ? "next" : "previous" };
  const among = (...codes: number[]) => codes.indexOf(code) >= 0;
  let wish: Wish | undefined;
  if (deck.state === "blocked" || among(415)) deck.setPaused(false);
  else if (among(13, 32, 179, 10252)) deck.setPaused(deck.state !== "paused");
  else if (among(19)) deck.setPaused(true);
  else if (among(37, 39)) wish = move(code === 39, isFilm);
  else if (among(412, 417)) wish = move(code === 417, deck.track?.kind !== "image");
  else if (among(176, 177, 10232, 10233)) wish = move(among(176, 10233), false);
  else if (among(178, 413)) wish = { key: "stop" };
  else return false;
  void report(wish);
  return true;
}

async function run(): Promise<void> {
  for (;;) {
    await waitForApproval();
    await followOrders();
  }
}

addEventListener("keydown", (event) => onKey(event.keyCode) && event.preventDefault());
addEventListener("click", () => onKey(13));
setInterval(() => showProgress(deck.track, deck.state, deck.positionMs), 500);
void run();
