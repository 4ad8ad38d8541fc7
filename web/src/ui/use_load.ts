import { useEffect, useState } from "preact/hooks";

export interface Load<T> {
  value?: T;
  error?: unknown;
  reload: () => void;
  /** Shows a value that another request has brought, and drops a load that is under way. */
  set: (value: T) => void;
  /** As `set`, but loads nothing. */
  replace: (value: T) => void;
}

/**
 * Runs `load` whenever `key` changes, and again every `everyMs` while the page is visible.
 * A reload keeps the last value on the screen.
 */
export function useLoad<T>(load: () => Promise<T>, key = "", everyMs = 0): Load<T> {
  const [state, setState] = useState<{ key: string; value?: T; error?: unknown }>({ key });
  const [round, setRound] = useState(0);
  useEffect(() => {
    let isCurrent = true;
    let timer: number | undefined;
    const later = () => {
      if (!isCurrent || !everyMs) return;
      timer = window.setTimeout(document.hidden ? later : run, everyMs);
    };
    const fail = (error: unknown) =>
      setState((last) => ({ key, error, value: last.key === key ? last.value : undefined }));
    function run() {
      void load()
        .then(
          (value) => isCurrent && setState({ key, value }),
          (error) => isCurrent && fail(error),
        )
        .finally(later);
    }
    run();
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [key, round, everyMs]);
  const reload = () => setRound((last) => last + 1);
  const replace = (value: T) => setState({ key, value });
  const set = (value: T) => {
    replace(value);
    reload();
  };
  return { ...(state.key === key && state), reload, set, replace };
}
