// Marks the folders whose files cannot be played for now.

import type { Scan } from "../api/types";
import { count } from "../text/format";

export type Missing = NonNullable<Scan["missing"]>;

const remedies: Record<string, string> = {
  not_responding: "Its drive does not respond.",
  unreadable: "Connect its drive, or check its name and permissions.",
};

function noteOf({ reason, items }: Missing[number]): string {
  const back = items > 0 ? ` Its ${count(items, "item")} will play again when it is back.` : "";
  return `${remedies[reason] ?? "Connect its drive."}${back}`;
}

/** For the row of the media folder at `path`. */
export function MissingMark({ missing, path }: { missing: Missing; path: string }) {
  const place = missing.find((one) => one.path === path);
  return place ? <span class="missing-mark">Missing. {noteOf(place)}</span> : null;
}

/** Lists the places that have none of the `rows`, such as a drive inside a media folder. */
export function OtherMissing({ missing, rows = [] }: { missing: Missing; rows?: string[] }) {
  const others = missing.filter(({ path }) => !rows.includes(path));
  return (
    <>
      {others.map((place) => (
        <p key={place.path} class="problem">
          {place.path} is missing. {noteOf(place)}
        </p>
      ))}
    </>
  );
}
