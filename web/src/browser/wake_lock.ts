/** Keeps the screen on until the returned function is called. `told` learns whether that works. */
export function keepScreenOn(told?: (isHeld: boolean) => void): () => void {
  let lock: Promise<WakeLockSentinel | undefined> | undefined;
  // The LAN address is no secure context, and has no such lock. A hidden page loses its lock.
  const request = () => {
    if (document.hidden) return;
    lock = Promise.resolve(navigator.wakeLock?.request()).catch(() => undefined);
    void lock.then((held) => told?.(!!held));
  };
  request();
  document.addEventListener("visibilitychange", request);
  return () => {
    document.removeEventListener("visibilitychange", request);
    void lock?.then((held) => held?.release());
  };
}
