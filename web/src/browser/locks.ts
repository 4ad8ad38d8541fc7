/** Runs `work` while no other tab runs work of this name. Plain HTTP addresses have no locks. */
export async function inOneTab(
  name: string,
  work: () => Promise<void>,
  signal?: AbortSignal,
): Promise<void> {
  let hasBegun = false;
  const begin = () => {
    hasBegun = true;
    return work();
  };
  await navigator.locks?.request(name, { signal }, begin).catch((error: unknown) => {
    // A browser that forbids site data refuses locks too.
    if (hasBegun || signal?.aborted) throw error;
  });
  if (!hasBegun) await work();
}
