// Changes the order and the cover of a photo album.

import type { Item } from "../api/types";
import { byTime, withCover, withMoved } from "../library/album_order";
import { useList } from "../library/paged_list";
import { childrenOf } from "../requests/library";
import { attempt, offerUndo, tell } from "../state/notices";
import { Button } from "../ui/controls";
import { closeDialogs, Dialog, openTask } from "../ui/dialog";
import { tiles, Virtual } from "../ui/virtual";
import { Cover } from "./cover";
import { rearrange } from "./playlist_actions";
import { t } from "../words/words";

async function arrange(album: Item, order: (photos: Item[]) => Item[], told: string) {
  const undo = await rearrange(album, order);
  tell(told);
  offerUndo(undo);
}

export const sortAlbum = (album: Item): Promise<void> =>
  arrange(album, byTime, t("The album is in order of time."));

export function chooseCover(album: Item, photo: Item): Promise<void> {
  // The viewer would show the photo that takes this one's index.
  closeDialogs();
  const told = t("“{title}” is now the cover.", { title: photo.title });
  return arrange(album, (all) => withCover(all, photo), told);
}

const shape = tiles(6, 1, 0);

function Places({ album, choose }: { album: Item; choose: (next?: Item) => Promise<void> }) {
  const list = useList(childrenOf(album));
  const cell = (index: number) => {
    const item = list.at(index);
    return (
      item && (
        <button
          type="button"
          class="tile"
          aria-label={t("Before {title}", { title: item.title })}
          onClick={attempt(() => choose(item))}
        >
          <Cover item={item} size={320} />
        </button>
      )
    );
  };
  return (
    <Dialog title={t("Move")}>
      <p>{t("Tap the photo that should follow the selected ones.")}</p>
      <Button onClick={() => choose()}>{t("To the end")}</Button>
      <Virtual
        class="tiles"
        counts={[list.total ?? 0]}
        shape={shape}
        cell={cell}
        onRange={(first, last) => list.want(first, last)}
      />
    </Dialog>
  );
}

export function movePhotos(album: Item, photos: Item[]): Promise<boolean> {
  return openTask((done, close) => {
    const choose = (next?: Item) => {
      done();
      close();
      return arrange(album, (all) => withMoved(all, photos, next), t("The order is changed."));
    };
    return <Places album={album} choose={choose} />;
  });
}
