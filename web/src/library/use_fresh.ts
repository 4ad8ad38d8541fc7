import { useEffect } from "preact/hooks";
import { isGone } from "../requests/client";
import { revision } from "../state/session";
import { useLoad, type Load } from "../ui/use_load";
import { differs, useFollowing } from "./following";

/**
 * As `useLoad`, and again after a change on this device. If it `isFollowed`, it also shows those of
 * other devices, for which `load` has to ask the home and not what is kept.
 */
export function useFresh<T>(
  load: (isFresh: boolean) => Promise<T>,
  key: string,
  isFollowed = true,
): Load<T> {
  const loaded = useLoad(() => load(false), key);
  useEffect(() => {
    const opened = revision.peek();
    return revision.subscribe((now) => now !== opened && loaded.reload());
  }, []);
  const check = async () => {
    if (!isFollowed || isGone(loaded.error)) return false;
    const fresh = await load(true);
    return (!!loaded.error || differs(fresh, loaded.value)) && (() => loaded.replace(fresh));
  };
  useFollowing(key, check, loaded.reload);
  return loaded;
}
