/** A tab that runs answers at once, even in the background, where only its timers are slowed. */
const answerMs = 2000;

/**
 * Runs `work` while no other tab runs work of this name. Plain HTTP addresses have no locks.
 * A tab that a phone has suspended keeps its locks, so a visible tab takes over from one that does
 * not answer. That one may finish its step when it wakes, and `work` must bear that.
 */
export async function inOneTab(
  name: string,
  work: () => Promise<void>,
  signal?: AbortSignal,
): Promise<void> {
  const { locks } = navigator;
  if (!locks || !("BroadcastChannel" in window)) return work();
  const [channel, waiting] = [new BroadcastChannel(`lock-${name}`), new AbortController()];
  let running: Promise<void> | undefined;
  let isAnswered = true;
  channel.onmessage = ({ data }) => {
    if (data === "answer") isAnswered = true;
    else if (running) channel.postMessage("answer");
  };
  const timer = setInterval(() => {
    if (running || document.hidden) return;
    if (!isAnswered) waiting.abort();
    isAnswered = false;
    channel.postMessage("question");
  }, answerMs);
  const stop = () => waiting.abort();
  const begin = () => (running = work());
  signal?.addEventListener("abort", stop);
  try {
    // A request also fails if its lock is taken over, or if the browser forbids site data.
    if (!signal?.aborted)
      await locks.request(name, { signal: waiting.signal }, begin).catch(() => {});
    if (!running && signal?.aborted) throw new DOMException(name, "AbortError");
    if (!running) await locks.request(name, { steal: true }, begin).catch(() => {});
    await (running ?? work());
  } finally {
    signal?.removeEventListener("abort", stop);
    clearInterval(timer);
    channel.close();
  }
}
