// Follows selected rows by their ids while rows come and go around them.

export interface Row {
  id: string;
  title: string;
}

export interface Rows<T extends Row> {
  total: number;
  /** Gives nothing for a row that has not been fetched. */
  itemAt: (index: number) => T | undefined;
}

/** A selected row, with its index in a list that had `total` rows. */
export interface Picked<T extends Row> {
  item: T;
  index: number;
  total: number;
}

/** A row is looked for so much further away than the list has grown or shrunk. */
const movedMax = 500;

/**
 * Gives each of `picks`, which ascend, its present index. One that has left the list is dropped.
 * One that may be among the rows that have not been fetched stays as it is.
 */
export function followed<T extends Row>(picks: Picked<T>[], { total, itemAt }: Rows<T>) {
  const isInPlace = ({ item, index }: Picked<T>) => itemAt(index)?.id === item.id;
  const growth = (pick: Picked<T>) => Math.abs(total - pick.total);
  // A playlist may have an id several times, and then each pick takes one of those rows.
  const taken = new Set(picks.filter(isInPlace).map(({ index }) => index));
  const free = new Map<string | undefined, number[]>();
  let at = 0;
  for (const pick of picks.filter((one) => !isInPlace(one))) {
    const reach = growth(pick) + movedMax;
    for (at = Math.max(at, pick.index - reach); at < Math.min(total, pick.index + reach); at += 1) {
      const id = !taken.has(at) && itemAt(at)?.id;
      if (id) free.set(id, [...(free.get(id) ?? []), at]);
    }
  }
  const takeLikeliest = (pick: Picked<T>) => {
    const offBy = (index: number) => Math.abs(index - pick.index - (total - pick.total));
    return free
      .get(pick.item.id)
      ?.sort((one, other) => offBy(one) - offBy(other))
      .shift();
  };
  const mayBeUnfetched = (pick: Picked<T>) => {
    const last = Math.min(total - 1, pick.index + growth(pick));
    for (let near = Math.max(0, pick.index - growth(pick)); near <= last; near += 1)
      if (!itemAt(near)) return true;
    return false;
  };
  return picks
    .flatMap((pick) => {
      const index = isInPlace(pick) ? pick.index : takeLikeliest(pick);
      if (index !== undefined) return { ...pick, index, total };
      return mayBeUnfetched(pick) ? pick : [];
    })
    .sort((one, other) => one.index - other.index);
}
