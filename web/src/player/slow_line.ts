// A film also stalls while a disk spins up, so the line is measured before the quality is lowered.

import { fetchMedia } from "../requests/client";

const sampleMs = 2000;

/** The kbit/s at which `url` arrives, or Infinity if that is at least `enoughKbps`. */
export async function measureLine(url: string, enoughKbps: number): Promise<number> {
  const abort = new AbortController();
  let timer = setTimeout(() => abort.abort(), 15_000);
  let [bits, hasAnswer] = [0, false];
  try {
    const response = await fetchMedia(url, { cache: "no-store", signal: abort.signal });
    const reader = response.ok ? response.body?.getReader() : undefined;
    hasAnswer = !!reader;
    clearTimeout(timer);
    timer = setTimeout(() => abort.abort(), sampleMs);
    while (reader && bits / sampleMs < enoughKbps) {
      const { value } = await reader.read();
      if (!value) break;
      bits += value.length * 8;
    }
    return Infinity;
  } catch {
    // A line that is down is not slow: the player waits for it in the same quality.
    return hasAnswer && abort.signal.aborted && bits > 0 ? bits / sampleMs : Infinity;
  } finally {
    clearTimeout(timer);
    abort.abort();
  }
}
