import { mdiMagnify } from "@mdi/js";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { isOffline, withQuery } from "../requests/client";
import { childrenOf, fetchAll, type Listing } from "../requests/library";
import type { Item } from "../api/types";
import { namesMonth } from "../text/format";
import { useLoad } from "../ui/use_load";
import { FirstRows, firstRowsMax, Items, Shelf, shelfLength, type Layout } from "../items/items";
import { useList, type PagedList } from "../library/paged_list";
import { replace, route } from "../state/router";
import { homeId, hrefOf } from "../state/session";
import { keeps } from "../store/keeps";
import { connectSearch } from "../store/kept_library";
import { search } from "../text/search";
import { Icon, verbatim } from "../ui/controls";
import { Empty, Failure, Heading, Loading } from "../ui/states";
import { locale, t } from "../words/words";

connectSearch(search);

const pauseInTypingMs = 200;
/** By then the lists show what is kept, which need not wait for the verdict on a dead line. */
const keptAfterMs = 700;

const nothingFor = (words: string) =>
  isOffline.value
    ? t("Nothing that is kept on this device matches “{words}”.", { words })
    : t("Nothing was found for “{words}”. Check the spelling, or use fewer words.", { words });

interface Group {
  /** The view that is searched, or "files" for all files and folders. */
  name: string;
  title: string;
  layout: Layout;
  only?: (item: Item) => boolean;
}

const files: Group = {
  name: "files",
  title: t("Folders and extras"),
  layout: "rows",
  only: ({ kind, collection, role }) => (kind === "container" && !collection) || role === "extra",
};

const groups: Group[] = [
  { name: "artists", title: t("Artists"), layout: "cards" },
  { name: "albums", title: t("Albums"), layout: "cards" },
  { name: "series", title: t("Series"), layout: "posters" },
  { name: "films", title: t("Films"), layout: "posters" },
  { name: "tracks", title: t("Tracks"), layout: "rows" },
  { name: "episodes", title: t("Episodes"), layout: "rows" },
  { name: "playlists", title: t("Playlists"), layout: "rows" },
  { name: "photos", title: t("Photos"), layout: "tiles" },
  { name: "clips", title: t("Clips"), layout: "cards" },
  files,
];

function searchIn(group: Group, words: string): Listing {
  return { home: homeId.value, words, view: group === files ? undefined : group.name };
}

/** One row more than is shown tells whether there are more. */
function useFirstFound(group: Group, words: string): PagedList {
  const length = group.layout === "rows" ? firstRowsMax + 1 : shelfLength;
  const filter = group === files ? { foldersAndExtras: "true" } : undefined;
  return useList({ ...searchIn(group, words), filter }, filter ? undefined : length);
}

const monthsMax = 12;

/** The months of the timeline that `words` name. Their names exist only in the app. */
function useMonths(words: string): Item[] | undefined {
  const home = homeId.value;
  const { value, error } = useLoad(() => fetchAll({ home, view: "months" }), home);
  const all = error ? [] : value;
  return all?.filter(({ month = "" }) => namesMonth(words, month)).slice(0, monthsMax);
}

function MonthShelf({ month }: { month: Item }) {
  const list = useList(childrenOf(month), shelfLength);
  return <Shelf title={month.title} list={list} more={hrefOf(month)} />;
}

const collator = new Intl.Collator(locale, { sensitivity: "base", ignorePunctuation: true });

/** The home ranks each group. Groups with an exact title come first. */
function Results({ words }: { words: string }) {
  const found = groups.map((group) => {
    const list = useFirstFound(group, words);
    const best = list.firstPage().find(group.only ?? (() => true));
    const isExact = group !== files && !!best && collator.compare(best.title, words) === 0;
    return { ...group, list, best, isExact };
  });
  const months = useMonths(words);
  const failed = found.find(({ list }) => list.error)?.list;
  const retry = () => found.forEach(({ list }) => list.refresh());
  const isLate = useLoad(() => new Promise((go) => setTimeout(go, keptAfterMs, true)), words).value;
  const isWaiting = !months || found.some(({ list }) => list.total === undefined && !list.error);
  // Groups that came one by one would move under the finger.
  if (isWaiting && !(isLate && keeps.value[0])) return <Loading />;
  const shown = found.filter(({ best }) => best).sort((a, b) => +b.isExact - +a.isExact);
  return (
    <div class="found">
      {failed && <Failure error={failed.error} retry={retry} />}
      {!failed && !isWaiting && shown.length + months.length === 0 && (
        <Empty icon={mdiMagnify}>{nothingFor(words)}</Empty>
      )}
      {shown.map(({ name, title, layout, list, only }) => {
        const more = withQuery(`#/search/${name}`, { q: words });
        return layout === "rows" ? (
          <FirstRows key={name} title={title} list={list} more={more} only={only} />
        ) : (
          <Shelf key={name} title={title} list={list} more={more} />
        );
      })}
      {months?.map((month) => (
        <MonthShelf key={month.id} month={month} />
      ))}
      {isWaiting && <Loading />}
    </div>
  );
}

export function FoundScreen({ view }: { view: string }) {
  const words = route.value.query.q ?? "";
  const group = groups.find(({ name }) => name === view) ?? files;
  const list = useList(searchIn(group, words));
  const title = group === files ? t("Files and folders") : group.title;
  return (
    <>
      <Heading title={t("{kind} for “{words}”", { kind: title, words })} />
      <Items
        list={list}
        layout={group.layout}
        emptyIcon={mdiMagnify}
        emptyText={nothingFor(words)}
      />
    </>
  );
}

export function SearchScreen() {
  const words = route.value.query.q ?? "";
  const [typed, setTyped] = useState(words);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => void (words || input.current?.focus()), []);
  useLayoutEffect(() => setTyped((last) => (last.trim() === words ? last : words)), [words]);
  useEffect(() => {
    if (typed.trim() === words) return;
    const show = () => replace(withQuery("#/search", { q: typed.trim() || undefined }));
    const timer = setTimeout(
      () => route.peek().parts.join() === "search" && show(),
      pauseInTypingMs,
    );
    return () => clearTimeout(timer);
  }, [typed]);
  // On a phone, Enter puts the keyboard away.
  const onSubmit = (event: Event) => {
    event.preventDefault();
    document.querySelector("main")?.focus({ preventScroll: true });
  };
  return (
    <>
      <Heading title={t("Search")} isTop />
      <form class="search" role="search" onSubmit={onSubmit}>
        <Icon path={mdiMagnify} />
        <input
          ref={input}
          type="search"
          aria-label={t("Search")}
          placeholder={t("Music, films and photos")}
          maxLength={200}
          value={typed}
          onInput={(event) => setTyped(event.currentTarget.value)}
          {...verbatim}
        />
      </form>
      {words.trim() ? (
        <Results words={words} />
      ) : (
        <Empty icon={mdiMagnify}>{t("Type any words, in any order. Accents do not matter.")}</Empty>
      )}
    </>
  );
}
