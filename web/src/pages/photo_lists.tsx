// What the Photos tab has beside its timeline: albums, folders and favourites.

import { mdiHeart, mdiImage } from "@mdi/js";
import { useMemo } from "preact/hooks";
import type { Item } from "../api/types";
import { Cover } from "../items/cover";
import { EmptyList, Items, layouts, Tile, Words } from "../items/items";
import { PhotoEditor } from "../items/photo_editor";
import { byTime } from "../library/album_order";
import { useLinked } from "../library/links";
import { sequenceOf, useList } from "../library/paged_list";
import { useFresh } from "../library/use_fresh";
import { fetchAll, fetchPhotoAlbums } from "../requests/library";
import { homeId, hrefOf } from "../state/session";
import { about, facts } from "../text/format";
import { Loaded } from "../ui/states";
import { Virtual } from "../ui/virtual";
import { t } from "../words/words";

function Cards({ items }: { items: Item[] }) {
  const linked = useLinked(homeId.value);
  const card = (item?: Item) =>
    item && (
      <a class="card" href={item.isWaiting ? undefined : hrefOf(item)}>
        <Cover item={item} size={320} />
        <Words
          title={item.title}
          about={
            item.isWaiting
              ? t("Waiting")
              : facts(linked?.has(item.id) && t("Shared by a link"), about(item))
          }
        />
      </a>
    );
  return (
    <Virtual
      class="cards"
      counts={[items.length]}
      shape={layouts.cards.shape}
      cell={(at) => card(items[at])}
    />
  );
}

function Albums() {
  const albums = useFresh((isFresh) => fetchPhotoAlbums(homeId.value, isFresh), homeId.value);
  const none = (
    <EmptyList icon={mdiImage}>
      {t("There is no album yet. Select some photos, and choose “Add to album”.")}
    </EmptyList>
  );
  return <Loaded of={albums}>{(all) => (all[0] ? <Cards items={all} /> : none)}</Loaded>;
}

function Folders() {
  const list = useList({ home: homeId.value, view: "photos", filter: { folders: "true" } });
  // Photos at the library's top have no folder.
  return list.total === 0 ? (
    <EmptyList icon={mdiImage}>
      <a href="#/folders">{t("All folders")}</a>
    </EmptyList>
  ) : (
    <Items list={list} layout="cards" emptyIcon={mdiImage} emptyText="" />
  );
}

function Tiles({ items }: { items: Item[] }) {
  const list = useMemo(() => sequenceOf(items), [items]);
  const cell = (index: number) => {
    const item = list.at(index);
    return item && <Tile key={item.id} item={item} list={list} index={index} />;
  };
  if (!list.total)
    return (
      <EmptyList icon={mdiHeart}>
        {t("Mark a photo with the heart, and it will appear here.")}
      </EmptyList>
    );
  return (
    <PhotoEditor list={list}>
      <Virtual class="tiles" counts={[list.total]} shape={layouts.tiles.shape} cell={cell} />
    </PhotoEditor>
  );
}

/** A Live Photo's video with a heart of its own is a clip here, unless its photo is here too. */
function photosAmong(marked: Item[]): Item[] {
  const motions = new Set(marked.map(({ motionId }) => motionId));
  return byTime(
    marked
      .map((item): Item => (item.role === "motion" ? { ...item, role: "clip" } : item))
      .filter(({ id, missing }) => !missing && !motions.has(id))
      .filter(({ kind, role }) => kind === "image" || role === "clip"),
  );
}

function Favourites() {
  const home = homeId.value;
  const marked = useFresh(
    async (isFresh) => photosAmong(await fetchAll({ home, view: "favourites", isFresh })),
    home,
  );
  return <Loaded of={marked}>{(items) => <Tiles items={items} />}</Loaded>;
}

export const photoLists = [
  { name: "albums", title: t("Albums"), List: Albums },
  { name: "folders", title: t("Folders"), List: Folders },
  { name: "favourites", title: t("Favourites"), List: Favourites },
];

export function PhotoPlaces({ shown = "" }: { shown?: string }) {
  return (
    <nav class="chips photo-places" aria-label={t("Photos")}>
      {[{ name: "", title: t("Timeline") }, ...photoLists].map(({ name, title }) => (
        <a
          key={name}
          class="button"
          href={`#/photos${name && `/${name}`}`}
          aria-current={name === shown && "page"}
        >
          {title}
        </a>
      ))}
    </nav>
  );
}
