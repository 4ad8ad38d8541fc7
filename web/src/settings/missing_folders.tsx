// Marks the folders whose files cannot be played for now.

import type { Scan } from "../api/types";
import { plural, t } from "../words/words";

export type Missing = NonNullable<Scan["missing"]>;

const remedies: Record<string, string> = {
  not_allowed: t("It has become a link that leads out of the allowed places."),
  not_responding: t("Its drive does not respond."),
  unreadable: t("Connect its drive, or check its name and permissions."),
};

function noteOf({ reason, items }: Missing[number]): string {
  const back =
    items > 0
      ? ` ${plural(items, "Its {n} item will play again when it is back.", "Its {n} items will play again when it is back.")}`
      : "";
  return `${remedies[reason] ?? t("Connect its drive.")}${back}`;
}

/** For the row of the media folder at `path`. */
export function MissingMark({ missing, path }: { missing: Missing; path: string }) {
  const place = missing.find((one) => one.path === path);
  return place ? (
    <span class="missing-mark">{t("Missing. {remedy}", { remedy: noteOf(place) })}</span>
  ) : null;
}

/** Lists the places that have none of the `rows`, such as a drive inside a media folder. */
export function OtherMissing({ missing, rows = [] }: { missing: Missing; rows?: string[] }) {
  const others = missing.filter(({ path }) => !rows.includes(path));
  return (
    <>
      {others.map((place) => (
        <p key={place.path} class="problem">
          {t("{path} is missing. {remedy}", { path: place.path, remedy: noteOf(place) })}
        </p>
      ))}
    </>
  );
}
