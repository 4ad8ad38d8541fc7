import { ApiError, fetchMedia, problemOf, unreachable } from "../requests/client";
import { concat, zeros, type Bytes } from "./bytes";

/** Reading through this many bytes costs about as much as a new request. */
const skipMax = 256 * 1024;

/** The songs ahead are fetched as soon as a few seconds have been buffered, if at all. */
const offerMs = 120_000;
/** What one reader of a shared body has read waits in memory for the other. */
const sharedBytesMax = 200_000_000;
const offers = new Map<string, Response>();

/** Lets one other reader have the whole answer too, so that a song crosses the network once. */
function share(url: string, response: Response, signal: AbortSignal): ReadableStream<Bytes> {
  const [own, other] = response.body!.tee();
  const offer = new Response(other, response);
  const withdraw = () => {
    if (offers.get(url) === offer) offers.delete(url);
    if (!other.locked) other.cancel().catch(() => {});
  };
  offers.set(url, offer);
  setTimeout(withdraw, offerMs);
  signal.addEventListener("abort", withdraw);
  return own;
}

/** The answer that a Reader is getting for `url`, from its first byte. `signal` ends only this copy. */
export function takeShared(url: string, signal: AbortSignal): Response | undefined {
  const offer = offers.get(url);
  offers.delete(url);
  return offer && new Response(offer.body?.pipeThrough(new TransformStream(), { signal }), offer);
}

/** Reads a URL from any offset as it arrives, and continues where a connection broke. */
export class Reader {
  offset = 0;
  /** Known after the first read, except of a conversion that is still running. */
  size: number | undefined;

  /** What has arrived from `offset` on. */
  private bytes = zeros(0);
  private body: ReadableStreamDefaultReader<Bytes> | undefined;
  private bodyOffset = 0;
  private bodyUrl = "";

  /**
   * `url` may come to name another place with the same bytes. `pause` is called after each lost
   * connection, and the next try begins when it settles.
   */
  constructor(
    private readonly url: () => string,
    private readonly signal: AbortSignal,
    private readonly pause: (tries: number) => Promise<void>,
    /** Turns `url` into one that can be fetched. */
    private readonly open = (url: string) => Promise.resolve(url),
  ) {}

  /** At least `count` bytes from the offset on, or fewer at the end. The offset stays. */
  async peek(count: number): Promise<Bytes> {
    let tries = 0;
    while (this.bytes.length < count && this.end < (this.size ?? Infinity)) {
      try {
        await this.receive();
        tries = 0;
      } catch (error) {
        if (this.signal.aborted || (error instanceof ApiError && !error.isPassing)) throw error;
        this.body = undefined;
        await this.pause(tries++);
      }
    }
    return this.bytes;
  }

  async take(count: number): Promise<Bytes> {
    const taken = (await this.peek(count)).subarray(0, count);
    this.moveTo(this.offset + taken.length);
    return taken;
  }

  moveTo(offset: number): void {
    const isBehind = offset < this.offset;
    if (isBehind || offset > this.end + skipMax) this.disconnect();
    this.bytes = isBehind ? zeros(0) : this.bytes.subarray(offset - this.offset);
    this.offset = offset;
  }

  private get end(): number {
    return this.offset + this.bytes.length;
  }

  private disconnect(): void {
    this.body?.cancel().catch(() => {});
    this.body = undefined;
  }

  private async receive(): Promise<void> {
    if (this.bodyUrl !== this.url()) this.disconnect();
    this.body ??= await this.connect();
    const { value } = await this.body.read();
    if (!value) {
      this.size = this.bodyOffset;
      return;
    }
    this.bytes = concat([this.bytes, value.subarray(this.end - this.bodyOffset)]);
    this.bodyOffset += value.length;
  }

  private async connect(): Promise<ReadableStreamDefaultReader<Bytes>> {
    const { signal, end } = this;
    const url = (this.bodyUrl = this.url());
    const headers = end > 0 ? { Range: `bytes=${end}-` } : undefined;
    const response = await fetchMedia(await this.open(url), { headers, signal });
    if (!response.ok) throw await problemOf(response);
    if (!response.body) throw unreachable();
    this.bodyOffset = response.status === 206 ? end : 0;
    const length = response.headers.get("Content-Length");
    if (length) this.size = this.bodyOffset + Number(length);
    const mayShare = end === 0 && /^http/.test(url) && Number(length) <= sharedBytesMax;
    return (mayShare ? share(url, response, signal) : response.body).getReader();
  }
}
