/** WebKit grants a page's first lock only just after a tap. */
export type ScreenLock = "held" | "awaitsTap" | "refused";

/** Keeps the screen on until the returned function is called. `told` learns whether that works. */
export function keepScreenOn(told?: (state: ScreenLock) => void): () => void {
  const listeners = new AbortController();
  const { signal } = listeners;
  let lock: Promise<WakeLockSentinel | undefined> | undefined;
  // The LAN address is no secure context, and has no such lock. A hidden page loses its lock.
  const request = ({ type }: Partial<Event> = {}) => {
    if (document.hidden) return;
    lock = Promise.resolve(navigator.wakeLock?.request()).catch(() => undefined);
    void lock.then((held) => {
      if (held) return told?.("held");
      addEventListener("click", request, { once: true, capture: true, signal });
      told?.(navigator.wakeLock && type !== "click" ? "awaitsTap" : "refused");
    });
  };
  request();
  document.addEventListener("visibilitychange", request, { signal });
  return () => {
    listeners.abort();
    void lock?.then((held) => held?.release());
  };
}
