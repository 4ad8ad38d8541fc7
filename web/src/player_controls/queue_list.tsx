// The queue in the full player.

import {
  mdiArrowDown,
  mdiArrowUp,
  mdiDotsVertical,
  mdiInfinity,
  mdiPlaylistPlay,
  mdiPlaylistPlus,
  mdiPlaylistRemove,
  mdiUndo,
} from "@mdi/js";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Item } from "../api/types";
import { about } from "../text/format";
import { Cover } from "../items/cover";
import { mayAskHome, obstacleOf } from "../library/contents";
import { Words } from "../items/items";
import { dialogs } from "../items/menu";
import { tellRemoved } from "../state/notices";
import { Button } from "../ui/controls";
import { openMenu } from "../ui/dialog";
import { EditableRow, RowEditor, type RowAction } from "../ui/row_editor";
import { rows, Virtual } from "../ui/virtual";
import * as player from "../player/output";
import { bringBack, canBringBack, undoably } from "../player/undo";
import { moveBeside, moveNext, putBack, queueOf, removeAll, type Entry } from "../play_rules/queue";
import { plural, t, tAs } from "../words/words";

type Entries = Entry<Item>[];

const playNext = (some: Entries): Promise<void> => player.edit((queue) => moveNext(queue, some));
const clear = (): Promise<void> => undoably(() => player.switchTo(queueOf([])));

async function remove(some: Entries): Promise<void> {
  const [on, before] = [player.output.value, player.queue.value];
  const edit = () => on.edit((queue) => removeAll(queue, some));
  const endsTrack = some.some((entry) => entry === before.entries[before.index]);
  await (endsTrack ? undoably(edit, on) : edit());
  // An entry beyond the person's folders has no id by which it could return.
  if (some.length < before.entries.length && some.every(({ item }) => item.id))
    tellRemoved(
      t("Queue"),
      endsTrack ? bringBack : () => on.edit((now) => putBack(now, before, some)),
    );
}

async function move(entries: Entries, from: number, to: number): Promise<void> {
  const [entry, other] = [entries[from], entries[to]];
  const side = to < from ? "before" : "after";
  if (entry && other) await player.edit((queue) => moveBeside(queue, entry, side, other));
}

async function addToPlaylist(some: Entries): Promise<boolean> {
  const [head, ...rest] = some.flatMap(({ item }) => (item.id ? item : []));
  return !!head && (await dialogs()).addToPlaylist(head, rest);
}

function openEntryMenu(entry: Entry<Item>, at: number): void {
  const { entries, index } = player.queue.value;
  const moveTo = (to: number) => () => move(entries, at, to);
  openMenu(entry.item.title, [
    at !== index && { text: t("Play next"), icon: mdiPlaylistPlay, run: () => playNext([entry]) },
    at > 0 && { text: t("Move up"), icon: mdiArrowUp, run: moveTo(at - 1) },
    at + 1 < entries.length && { text: t("Move down"), icon: mdiArrowDown, run: moveTo(at + 1) },
    { text: t("Remove from queue"), icon: mdiPlaylistRemove, run: () => remove([entry]) },
  ]);
}

function EndlessButton(): JSX.Element {
  const isEndless = !!player.queue.value.isEndless;
  const turn = (): Promise<void> => player.edit((queue) => ({ ...queue, isEndless: !isEndless }));
  return (
    <Button
      icon={mdiInfinity}
      label={t("Go on with similar songs")}
      pressed={isEndless}
      onClick={turn}
    />
  );
}

/** `listed` are the entries that the selection's indices count. */
function actionsOn(listed: Entries): RowAction[] {
  const on = (run: (some: Entries) => unknown) => (_: unknown, indices: number[]) =>
    run(indices.flatMap((index) => listed[index] ?? []));
  const save = { text: t("Add to playlist"), icon: mdiPlaylistPlus, run: on(addToPlaylist) };
  return [
    { text: t("Play next"), icon: mdiPlaylistPlay, run: on(playNext) },
    ...(mayAskHome() ? [save] : []),
    { text: t("Remove from queue"), icon: mdiPlaylistRemove, run: on(remove) },
  ];
}

function placeIn({ length }: Entries, index: number): string {
  const number = index + 1;
  return player.current.value?.kind === "audio"
    ? plural(length, "{number} of {n} track", "{number} of {n} tracks", { number })
    : plural(length, "{number} of {n} item", "{number} of {n} items", { number });
}

function showEarlier(count: number): string {
  return player.current.value?.kind === "audio"
    ? plural(count, "Show {n} earlier track", "Show {n} earlier tracks")
    : plural(count, "Show {n} earlier item", "Show {n} earlier items");
}

function QueueHead(): JSX.Element {
  const { entries, index } = player.queue.value;
  const isMusic = mayAskHome() && player.current.value?.kind === "audio";
  return (
    <div class="queue-head">
      <div class="words">
        <h2>{t("Queue")}</h2>
        <span class="about">{placeIn(entries, index)}</span>
      </div>
      {isMusic && <EndlessButton />}
      {isMusic && (
        <Button
          icon={mdiPlaylistPlus}
          label={t("Save as a playlist")}
          onClick={() => addToPlaylist(entries)}
        />
      )}
      {canBringBack.value && (
        <Button icon={mdiUndo} label={t("Bring back the last queue")} onClick={bringBack} />
      )}
      <Button onClick={clear}>{tAs("verb", "Clear")}</Button>
    </div>
  );
}

export function QueueList(): JSX.Element {
  const { entries, index } = player.queue.value;
  // Of a long queue, what has been played would push what comes next out of sight.
  const [skipped, setSkipped] = useState(Math.max(0, index - 3));
  const first = Math.min(skipped, index);
  const listed = entries.slice(first);
  const cell = (offset: number): JSX.Element | undefined => {
    const [entry, at] = [listed[offset], first + offset];
    return (
      entry && (
        <EditableRow index={offset} isCurrent={at === index}>
          <button type="button" class="row-main" onClick={() => player.jump(at)}>
            <Cover item={entry.item} size={128} />
            <Words title={entry.item.title} about={obstacleOf(entry.item) ?? about(entry.item)} />
          </button>
          <Button
            icon={mdiDotsVertical}
            label={t("Move or remove {title}", { title: entry.item.title })}
            onClick={() => openEntryMenu(entry, at)}
          />
        </EditableRow>
      )
    );
  };
  const itemAt = (offset: number): { id: string; title: string } | undefined =>
    listed[offset] && { id: `${listed[offset].key}`, title: listed[offset].item.title };
  return (
    <section class="queue">
      <QueueHead />
      {first > 0 && <Button onClick={() => setSkipped(0)}>{showEarlier(first)}</Button>}
      <RowEditor
        total={listed.length}
        itemAt={itemAt}
        actions={actionsOn(listed)}
        onMove={(from, to) => move(listed, from, to)}
      >
        <Virtual counts={[listed.length]} shape={rows} cell={cell} />
      </RowEditor>
    </section>
  );
}
