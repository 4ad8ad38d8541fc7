// What the NFO file of a film, an episode or a series says about who made it and how good it is.

import { Fragment } from "preact";
import { useState } from "preact/hooks";
import { withQuery } from "../requests/client";
import { linkSecret } from "../requests/library";
import type { Item } from "../api/types";
import { homeId } from "../state/session";
import { Button } from "../ui/controls";
import { locale, t } from "../words/words";
import "../styles/evening.css";

const firstCast = 6;
/* eslint-disable hearth/texts -- The names of sites. */
const sources: Record<string, string> = {
  imdb: "IMDb",
  tmdb: "TMDB",
  tvdb: "TheTVDB",
  trakt: "Trakt",
  metacritic: "Metacritic",
  critics: t("Critics"),
  rottentomatoes: "Rotten Tomatoes",
  tomatometerallcritics: "Rotten Tomatoes",
  tomatometerallaudience: t("Rotten Tomatoes audience"),
};
/* eslint-enable hearth/texts */

function ratingsOf({ ratings = [] }: Item): string {
  const number = (value = 0) => value.toLocaleString(locale);
  return ratings
    .map(({ source = "", value, max }) =>
      `${sources[source] ?? source} ${number(value)}/${number(max)}`.trim(),
    )
    .join(", ");
}

function Cast({ cast = [] }: Pick<Item, "cast">) {
  const [showsAll, setShowsAll] = useState(cast.length <= firstCast + 1);
  return (
    <ul>
      {cast.slice(0, showsAll ? undefined : firstCast).map(({ name, role }, at) => (
        <li key={at}>
          <bdi>{name}</bdi> {role && <span class="about">{t("as {role}", { role })}</span>}
        </li>
      ))}
      {!showsAll && (
        <li>
          <Button onClick={() => setShowsAll(true)}>
            {t("Show all {total}", { total: cast.length })}
          </Button>
        </li>
      )}
    </ul>
  );
}

function Collection({ item: { home, role, filmCollection } }: { item: Item }) {
  if (linkSecret || home !== homeId.value || role === "episode") return <>{filmCollection}</>;
  const href = withQuery(role ? "#/films" : "#/series", { collection: filmCollection });
  return <a href={href}>{filmCollection}</a>;
}

export function Credits({ item }: { item: Item }) {
  const { directors = [], ratings = [], cast, filmCollection } = item;
  const rows = Object.entries({
    [ratings.length > 1 ? t("Ratings") : t("Rating")]: ratingsOf(item),
    [directors.length > 1 ? t("Directors") : t("Director")]: directors.join(", "),
    [t("Cast")]: cast && <Cast key={item.id} cast={cast} />,
    [t("Collection")]: filmCollection && <Collection item={item} />,
  }).filter(([, value]) => value);
  if (rows.length === 0) return null;
  return (
    <dl class="film-credits">
      {rows.map(([name, value]) => (
        <Fragment key={name}>
          <dt>{name}</dt>
          <dd dir="auto">{value}</dd>
        </Fragment>
      ))}
    </dl>
  );
}
