import { useEffect } from "preact/hooks";
import { revision } from "../state/session";
import { useLoad, type Load } from "../ui/use_load";

/** As `useLoad`, and again whenever marks may have changed. */
export function useFresh<T>(load: () => Promise<T>, key: string): Load<T> {
  const loaded = useLoad(load, key);
  useEffect(() => {
    const opened = revision.peek();
    return revision.subscribe((now) => now !== opened && loaded.reload());
  }, []);
  return loaded;
}
