// Narrows the list of films or of series. The address holds the choice, so Back returns to it.

import { withQuery } from "../requests/client";
import { fetchItem, idOf } from "../requests/library";
import type { Item } from "../api/types";
import { useLoad } from "../ui/use_load";
import { replace, route } from "../state/router";
import { homeId } from "../state/session";
import { Button, Select } from "../ui/controls";
import { t } from "../words/words";
import "../styles/evening.css";

const choose = (name: string, value: string) =>
  replace(
    withQuery(`#/${route.value.parts[0]}`, { ...route.value.query, [name]: value || undefined }),
  );

interface FacetProps {
  name: "genre" | "collection";
  label: string;
  facets: NonNullable<Item["filters"]>["genres"];
}

function Facet({ name, label, facets }: FacetProps) {
  const chosen = route.value.query[name] ?? "";
  // The chosen name stays, even if its last film has gone or spells it in another case.
  const names = new Set([...facets.map((facet) => facet.name), chosen].filter(Boolean));
  if (names.size === 0) return null;
  return (
    <Select
      label={label}
      options={[
        ["", name === "genre" ? t("All genres") : t("All collections")],
        ...[...names].map((one): [string, string] => [one, one]),
      ]}
      value={chosen}
      onChange={(value) => choose(name, value)}
      isCompact
    />
  );
}

export function FilmFilters({ view }: { view: string }) {
  const home = homeId.value;
  const { value: filters } = useLoad(async () => {
    const { filters, childCount } = await fetchItem(home, (await idOf({ home, view })) ?? "");
    return childCount ? filters : undefined;
  }, home + view);
  const isUnwatched = !!route.value.query.unwatched;
  if (!filters) return null;
  return (
    <>
      <Button pressed={isUnwatched} onClick={() => choose("unwatched", isUnwatched ? "" : "true")}>
        {t("Unwatched")}
      </Button>
      <Facet name="genre" label={t("Genre")} facets={filters.genres} />
      <Facet name="collection" label={t("Collection")} facets={filters.collections} />
    </>
  );
}
