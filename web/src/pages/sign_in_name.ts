// A login belongs to its origin, so a new phone signs in at the computer's name if it can reach
// that. The router may change the address, but not the name.

import { fetchMedia, withQuery } from "../requests/client";

/** A phone that resolves multicast DNS has an answer within a second. */
const patienceMs = 2500;

async function ask(origin: string): Promise<{ id: string; nameUrl?: string }> {
  const abort = new AbortController();
  setTimeout(() => abort.abort(), patienceMs);
  const answer = await fetchMedia(`${origin}/lan-address`, { signal: abort.signal });
  return (await answer.json()) as { id: string; nameUrl?: string };
}

/** Returns false if the name does not lead this browser to the same home. */
export async function continueAtName(secret: string, name: string): Promise<boolean> {
  try {
    const { id, nameUrl } = await ask("");
    if (!nameUrl || (await ask(nameUrl)).id !== id) return false;
    location.replace(withQuery(`${nameUrl}/#/signin/${secret}`, { continues: 1, name }));
    return true;
  } catch {
    return false;
  }
}
