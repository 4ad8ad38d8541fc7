import { mdiMagnify } from "@mdi/js";
import { useEffect, useRef, useState } from "preact/hooks";
import { withQuery } from "../api/client";
import { Items, Shelf } from "../library/items";
import { useList } from "../library/paged_list";
import { replace, route } from "../state/router";
import { homeId } from "../state/session";
import { Icon, verbatim } from "../ui/controls";
import { Empty, Heading } from "../ui/states";

const pauseInTypingMs = 200;

const nothingFor = (words: string) =>
  `Nothing was found for “${words}”. Check the spelling, or use fewer words.`;

function Results({ words }: { words: string }) {
  const home = homeId.value;
  const artists = useList({ home, words, view: "artists" });
  const albums = useList({ home, words, view: "albums" });
  const files = useList({ home, words });
  const more = (view: string) => withQuery(`#/search/${view}`, { q: words });
  return (
    <div class="found">
      <Shelf title="Artists" list={artists} more={more("artists")} />
      <Shelf title="Albums" list={albums} more={more("albums")} />
      {!!files.total && <h2 class="list-title">Files and folders</h2>}
      {(files.total !== 0 || !(artists.total || albums.total)) && (
        <Items list={files} layout="rows" emptyIcon={mdiMagnify} emptyText={nothingFor(words)} />
      )}{" "}
    </div>
  );
}

export function FoundScreen({ view }: { view: string }) {
  const words = route.value.query.q ?? "";
  const list = useList({ home: homeId.value, words, view });
  return (
    <>
      <Heading title={`${view === "artists" ? "Artists" : "Albums"} for “${words}”`} />
      <Items list={list} layout="cards" emptyIcon={mdiMagnify} emptyText={nothingFor(words)} />
    </>
  );
}

export function SearchScreen() {
  const words = route.value.query.q ?? "";
  const [typed, setTyped] = useState(words);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => void (words || input.current?.focus()), []);
  useEffect(() => setTyped((last) => (last.trim() === words ? last : words)), [words]);
  useEffect(() => {
    if (typed.trim() === words) return;
    const search = () => replace(withQuery("#/search", { q: typed.trim() || undefined }));
    const timer = setTimeout(
      () => route.peek().parts.join() === "search" && search(),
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
      <Heading title="Search" isTop />
      <form class="search" role="search" onSubmit={onSubmit}>
        <Icon path={mdiMagnify} />
        <input
          ref={input}
          type="search"
          aria-label="Search"
          placeholder="Titles, artists, albums"
          maxLength={200}
          value={typed}
          onInput={(event) => setTyped(event.currentTarget.value)}
          {...verbatim}
        />
      </form>
      {words.trim() ? (
        <Results words={words} />
      ) : (
        <Empty icon={mdiMagnify}>Type any words, in any order. Accents do not matter.</Empty>
      )}
    </>
  );
}
