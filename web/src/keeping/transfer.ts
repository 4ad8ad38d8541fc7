// Fetches one item into the store, from where an earlier try has stopped.

import type { Item } from "../api/types";
import { zeros } from "../gapless/bytes";
import { planQuestion } from "../player/film";
import { askPlan } from "../player/film_lookahead";
import { asVersion, chosenVersions } from "../player/film_versions";
import {
  ApiError,
  fetchMedia,
  filmUrl,
  problemOf,
  unreachable,
  urlOf,
  withQuery,
} from "../requests/client";
import {
  appendPart,
  copies,
  dropCopy,
  originalOf,
  pictureKey,
  rereadCopies,
} from "../store/copies";
import type { Copy } from "../store/database";
import { shift, shiftsOf } from "./film_times";
import { formOf, songUrl, type Job } from "./forms";

const partBytes = 2 * 2 ** 20;
const pictureSide = 800;
/** A conversion that gives way may be silent for long, and a connection that is dead for ever. */
const silenceMs = 60_000;

const emptyCopy = (key: string): Copy => ({
  key,
  form: "",
  original: "",
  version: "",
  type: "",
  size: 0,
  parts: 0,
  share: 0,
});

/** Transfer ends with an error as soon as `stop` is called, or a connection falls silent. */
export class Transfer {
  private readonly abort = new AbortController();
  private timer: number | undefined;

  stop(): void {
    clearTimeout(this.timer);
    this.abort.abort();
  }

  /** What belongs to the item comes first, so a whole song or film has all of it. */
  async run({ item, quality }: Job): Promise<void> {
    const size = pictureSide;
    await Promise.all([
      this.extra(pictureKey(item), urlOf(item, "thumbnail", { size }) ?? urlOf(item, "art")),
      urlOf(item, "poster") && this.extra(`${item.id} poster`, urlOf(item, "poster", { size })),
      urlOf(item, "lyrics") && this.extra(`${item.id} lyrics`, urlOf(item, "lyrics")),
    ]);
    if (item.kind === "container") return;
    await rereadCopies(item.id);
    const start = {
      ...emptyCopy(item.id),
      form: formOf(item, quality),
      original: originalOf(item),
    };
    const known = copies.peek().get(item.id);
    const isSame = known?.form === start.form && known.original === start.original;
    if (isSame && known.share === 1) return;
    if (item.kind === "video") await this.film(item, start, isSame ? known : undefined);
    else await this.file(songUrl(item, quality), start, isSame ? known : undefined);
  }

  private heard(): void {
    clearTimeout(this.timer);
    this.timer = window.setTimeout(() => this.stop(), silenceMs);
  }

  private async open(url: string, headers?: HeadersInit): Promise<Response> {
    this.heard();
    const options = { headers, cache: "no-store", signal: this.abort.signal } as const;
    const response = await fetchMedia(url, options);
    if (!response.ok) throw await problemOf(response);
    return response;
  }

  private async *chunks({ body }: Response): AsyncGenerator<Uint8Array<ArrayBuffer>> {
    const reader = body?.getReader();
    for (let read = await reader?.read(); read?.value; read = await reader?.read()) {
      this.heard();
      yield read.value;
    }
  }

  private async whole(url: string): Promise<Blob> {
    const response = await this.open(url);
    const chunks = [];
    for await (const chunk of this.chunks(response)) chunks.push(chunk);
    return new Blob(chunks, { type: response.headers.get("Content-Type") ?? "" });
  }

  /** A picture or a text that the home cannot make is stored as an empty file. */
  private async extra(key: string, url: string | undefined): Promise<void> {
    if (copies.peek().has(key)) return;
    const orEmpty = (error: unknown) => {
      if (error instanceof ApiError && [404, 422, 501].includes(error.status)) return new Blob();
      throw error;
    };
    const blob = url ? await this.whole(url).catch(orEmpty) : new Blob();
    await appendPart({ ...emptyCopy(key), type: blob.type }, blob, 1);
  }

  /** A range with an end makes the home tell the size and the version of a conversion too. */
  private async file(url: string, start: Copy, known?: Copy): Promise<void> {
    const from = known?.version ? known.size : 0;
    const response = await this.open(url.includes("?") ? withQuery(url, { background: 1 }) : url, {
      Range: `bytes=${from}-${Number.MAX_SAFE_INTEGER}`,
    }).catch((error: ApiError) =>
      error.status === 416 && from ? undefined : Promise.reject(error),
    );
    const header = (name: string) => response?.headers.get(name) ?? "";
    const version = header("ETag");
    if (!response || (from > 0 && (response.status !== 206 || version !== known?.version))) {
      await Promise.all([response?.body?.cancel(), dropCopy(start.key)]);
      return this.file(url, start);
    }
    const total = from + (Number(header("Content-Length")) || Infinity);
    let copy = (from > 0 && known) || { ...start, version, type: header("Content-Type") };
    let chunks: Uint8Array<ArrayBuffer>[] = [];
    let received = from;
    const save = async (share = received / total) => {
      const part = new Blob(chunks);
      chunks = [];
      copy = await appendPart(copy, part, share);
    };
    try {
      for await (const chunk of this.chunks(response)) {
        chunks.push(chunk);
        received += chunk.length;
        if (received - copy.size >= partBytes || received === total) await save();
      }
    } finally {
      if (chunks.length > 0) await save();
    }
    if (total === Infinity && received > 0) await save(1);
    else if (received !== total) throw unreachable();
  }

  /** A film that the browser cannot play as it is becomes one MP4, made of its HLS fragments. */
  private async film(item: Item, start: Copy, known?: Copy): Promise<void> {
    const version = known?.plan?.version ?? chosenVersions.peek()[item.id];
    const { path, request } = planQuestion(item, { quality: start.form, version });
    const plan = await askPlan({ path, request: { ...request, forReceiver: undefined } });
    for (const [track, { url }] of (asVersion(item, plan.version).subtitles ?? []).entries()) {
      const key = `${item.id} subtitles ${track}`;
      if (!known && copies.peek().has(key)) await dropCopy(key);
      await this.extra(key, url);
    }
    if (!plan.hls) return this.file(filmUrl(plan), { ...start, plan }, known);
    const list = new URL(filmUrl(plan).replace("/master.m3u8", "/index.m3u8"));
    list.searchParams.set("container", "mp4");
    list.searchParams.set("background", "1");
    const text = await (await this.whole(list.href)).text();
    const [headerName = "", ...names] = text.match(/(header\.mp4|segment\.m4s)\?[^"\n]*/g) ?? [];
    const bytesOf = async (name: string) =>
      new Uint8Array(await (await this.whole(new URL(name, list).href)).arrayBuffer());
    const cut = `${names.length} ${names[names.length - 1]}`;
    let copy = known?.version === cut ? known : { ...start, plan, version: cut, type: "video/mp4" };
    for (const name of names.slice(copy.parts)) {
      const header = copy.parts === 0 ? await bytesOf(headerName) : zeros(0);
      const fragment = await bytesOf(name);
      if (copy.parts === 0) copy = { ...copy, shifts: shiftsOf(header, fragment) };
      shift(fragment, copy.shifts ?? []);
      copy = await appendPart(copy, new Blob([header, fragment]), (copy.parts + 1) / names.length);
    }
  }
}
