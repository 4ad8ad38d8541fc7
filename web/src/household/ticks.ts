// The home replaces a list of folders as a whole, and another device may have changed it since a
// form was opened. So a form reads it again, and applies only the person's own ticks.

/** `now`, with what the person has added to `shown` and removed from it to get `chosen`. */
export function withTicks(shown: string[], chosen: string[], now: string[]): string[] {
  const added = chosen.filter((one) => !shown.includes(one));
  const staying = now.filter((one) => chosen.includes(one) || !shown.includes(one));
  return [...new Set([...staying, ...added])];
}

interface Sight {
  everything?: boolean;
  folders?: string[];
}

export const sightOf = ({ everything = false, folders = [] }: Sight = {}): Required<Sight> => ({
  everything,
  folders,
});

/** As `withTicks`, for the choice between everything and some folders. */
export function changedSight(shown: Sight, chosen: Required<Sight>, now: Sight): Required<Sight> {
  const [before, current] = [sightOf(shown), sightOf(now)];
  if (JSON.stringify(before) === JSON.stringify(sightOf(chosen))) return current;
  if (before.everything || chosen.everything || current.everything) return chosen;
  return { everything: false, folders: withTicks(before.folders, chosen.folders, current.folders) };
}
