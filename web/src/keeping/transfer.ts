// Fetches one item into the store, from where an earlier try has stopped.

import type { Item, SegmentList } from "../api/types";
import { inOneTab } from "../browser/locks";
import { takeShared } from "../gapless/reader";
import { planQuestion } from "../player/film";
import { subtitleNames } from "../player/film_copy";
import { withIndex } from "../player/film_index";
import { askPlan } from "../player/film_lookahead";
import { chosenVersions } from "../player/film_versions";
import {
  ApiError,
  fetchMedia,
  filmUrl,
  problemOf,
  unreachable,
  withQuery,
} from "../requests/client";
import {
  amendCopy,
  appendPart,
  copyOf,
  nameOf,
  nextKey,
  originalOf,
  partialCopy,
  rereadCopies,
  startOfRest,
  wholeCopy,
} from "../store/copies";
import type { Copy } from "../store/database";
import { extrasOf, formOf, hasExtra, hasFile, songUrl, type Extra, type Job } from "./forms";

const partBytes = 2 * 2 ** 20;
/** A conversion that gives way may be silent for long, and a connection that is dead for ever. */
const silenceMs = 60_000;

const emptyCopy = (name: string): Copy => ({
  key: nextKey(name),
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
  /** Whether it reads the player's own connection, and so takes nothing from the player. */
  isShared = false;
  private readonly abort = new AbortController();
  private timer: number | undefined;

  stop(): void {
    clearTimeout(this.timer);
    this.abort.abort();
  }

  /** If another tab is fetching the item, this waits for it. */
  run(job: Job): Promise<void> {
    return inOneTab(job.item.id, () => this.fetchAll(job), this.abort.signal);
  }

  /** Fetches a picture or a text, unless the stored one is still the home's. */
  async extra({ name, url, original }: Extra): Promise<void> {
    await rereadCopies(name);
    const known = wholeCopy(name);
    const isOwn = known && nameOf(known) === name;
    const response = await this.open(
      url,
      isOwn && known.version ? { "If-None-Match": known.version } : {},
    ).catch((error: unknown) => {
      if (!(error instanceof ApiError && [404, 422, 501].includes(error.status))) throw error;
    });
    if (isOwn && (!response || response.status === 304)) {
      if (known.original !== original) await amendCopy(known, { original });
      return;
    }
    // What the home cannot make is stored as an empty file.
    const blob = response ? await this.body(response) : new Blob();
    const version = response?.headers.get("ETag") ?? "";
    await appendPart({ ...emptyCopy(name), original, version, type: blob.type }, blob, 1);
  }

  private async extras(extras: Extra[]): Promise<void> {
    for (const extra of extras) if (!hasExtra(extra)) await this.extra(extra);
  }

  /** What belongs to the item comes first, so a whole song or film has all of it. */
  private async fetchAll(wanted: Job): Promise<void> {
    const { item } = wanted;
    const name = wanted.from ? `${item.id} rest` : item.id;
    await rereadCopies(name);
    if (item.kind !== "video" || hasFile(wanted)) await this.extras(extrasOf(item));
    if (hasFile(wanted)) return;
    const known = partialCopy(name);
    const job =
      known && wanted.from
        ? { ...wanted, from: Math.min(wanted.from, startOfRest(known)) }
        : wanted;
    const start = { ...emptyCopy(name), form: formOf(job), original: originalOf(item) };
    const isSame = known?.form === start.form && known.original === start.original;
    if (item.kind === "video") await this.film(item, start, isSame ? known : undefined);
    else await this.file(songUrl(job), start, isSame ? known : undefined);
  }

  private heard(): void {
    clearTimeout(this.timer);
    this.timer = window.setTimeout(() => this.stop(), silenceMs);
  }

  private async open(url: string, headers?: HeadersInit): Promise<Response> {
    this.heard();
    const options = { headers, cache: "no-store", signal: this.abort.signal } as const;
    const response = await fetchMedia(url, options);
    if (!response.ok && response.status !== 304) throw await problemOf(response);
    return response;
  }

  private async *chunks({ body }: Response): AsyncGenerator<Uint8Array<ArrayBuffer>> {
    const reader = body?.getReader();
    for (let read = await reader?.read(); read?.value; read = await reader?.read()) {
      this.heard();
      yield read.value;
    }
  }

  private async body(response: Response): Promise<Blob> {
    const chunks = [];
    for await (const chunk of this.chunks(response)) chunks.push(chunk);
    return new Blob(chunks, { type: response.headers.get("Content-Type") ?? "" });
  }

  /** A range with an end makes the home tell the size and the version of a conversion too. */
  private async file(url: string, start: Copy, known?: Copy): Promise<void> {
    const shared = takeShared(url, this.abort.signal);
    this.isShared = !!shared;
    this.heard();
    const from = known?.version && !shared ? known.size : 0;
    const response =
      shared ??
      (await this.open(url.includes("?") ? withQuery(url, { background: 1 }) : url, {
        Range: `bytes=${from}-${Number.MAX_SAFE_INTEGER}`,
      }).catch((error: ApiError) =>
        error.status === 416 && from ? undefined : Promise.reject(error),
      ));
    const header = (name: string) => response?.headers.get(name) ?? "";
    const version = header("ETag");
    if (!response || (from > 0 && (response.status !== 206 || version !== known?.version))) {
      await response?.body?.cancel();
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
    const wished = (known ?? copyOf(item))?.plan?.version ?? chosenVersions.peek()[item.id];
    const version = item.versions?.find(({ id }) => id === wished)?.id;
    const { path, request } = planQuestion(item, { quality: start.form, version });
    const plan = await askPlan({ path, request: { ...request, forReceiver: undefined } });
    await this.extras(extrasOf(item, plan.version));
    const film = { ...start, plan, texts: subtitleNames(item, plan.version) };
    const { segmentsUrl } = plan;
    if (!segmentsUrl) return this.file(filmUrl(plan), film, known);
    const whole = async (name: string) =>
      this.body(await this.open(new URL(name, segmentsUrl).href));
    const { header, segments, timelineStartMs } = JSON.parse(
      await (await whole("")).text(),
    ) as SegmentList;
    const cut = `${segments.length} ${segments[segments.length - 1]}`;
    let copy: Copy = { ...film, version: cut, type: "video/mp4", timelineStartMs };
    if (known?.version === cut)
      copy = known.shifts ? { shiftedParts: known.parts, ...known } : known;
    for (const name of segments.slice(copy.parts)) {
      const part = new Blob([copy.parts === 0 ? await whole(header) : "", await whole(name)]);
      copy = await appendPart(copy, part, (copy.parts + 1) / segments.length);
    }
    await withIndex(copy);
  }
}
