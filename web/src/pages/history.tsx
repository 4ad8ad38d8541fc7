// What the person has played and marked on all devices, and the ways back from each.

import { mdiDeleteOutline, mdiDotsVertical, mdiHistory, mdiPlay, mdiUndo } from "@mdi/js";
import type { JSX } from "preact";
import type { History, HistoryEntry, Item } from "../api/types";
import { Cover } from "../items/cover";
import { Words } from "../items/items";
import { rereadMarks, rereadWhenSaved, savePosition } from "../library/changes";
import { submit } from "../library/outbox";
import { undoAtHome } from "../library/progress";
import { useFresh } from "../library/use_fresh";
import { queueOf } from "../play_rules/queue";
import { playOne } from "../player/commands";
import { switchTo } from "../player/output";
import { saveQueue } from "../player/saved_queue";
import { movePlayerTo } from "../player/way_back";
import { get, getAgain, withQuery } from "../requests/client";
import { fetchAll, fetchItem, homePath, itemOf } from "../requests/library";
import { attempt, tell } from "../state/notices";
import { revision } from "../state/session";
import { aboutSitting, sittingsOf, waysBack, type Sitting, type WayBack } from "../text/history";
import { Button, Icon } from "../ui/controls";
import { confirm, openMenu } from "../ui/dialog";
import { Empty, Heading, Loaded } from "../ui/states";
import { t } from "../words/words";
import "../styles/history.css";

async function fetchHistory(home: string, cursor?: string): Promise<HistoryEntry[]> {
  const path = withQuery(`${homePath(home)}/history`, { cursor, limit: 200 });
  const { entries, next } = await getAgain<History>(path);
  return next ? entries.concat(await fetchHistory(home, next)) : entries;
}

/** Gives the chosen output the queue that the home has now. */
async function takeSavedQueue(home: string): Promise<void> {
  const [{ index, positionMs = 0 }, items] = await Promise.all([
    get<Item>(`${homePath(home)}/queue`),
    fetchAll({ home, view: "queue", isFresh: true }),
  ]);
  await switchTo(queueOf(items, index), positionMs / 1000);
}

async function goBack(home: string, { entry, undoes }: WayBack): Promise<void> {
  const { id, kind, item, file, positionMs = 0 } = entry;
  const place = file && { item: itemOf(home, file), seconds: positionMs / 1000 };
  // Whatever the player saves of the present must arrive before the undo.
  if (kind === "queue") await saveQueue();
  else if (place) await movePlayerTo(place);
  if (undoes) await undoAtHome(itemOf(home, item), id);
  else if (place) savePosition(place.item, place.seconds);
  if (kind === "queue") await takeSavedQueue(home);
  rereadMarks();
  rereadWhenSaved();
  tell(place ? t("You are back at that place.") : t("That is undone."));
}

async function forget(home: string, { title, entries }: Sitting): Promise<void> {
  await submit({ home, title }, ["POST", "history/remove"], {
    changes: entries.map(({ id }) => id),
  });
  revision.value += 1;
}

async function clear(home: string): Promise<void> {
  const text = t(
    "This also empties “Recent music”, and cannot be undone. Your queue, your places in unfinished works, your watched marks and your play counts stay.",
  );
  if (!(await confirm(t("Clear history"), text, t("Clear history")))) return;
  await submit({ home, title: t("History") }, ["DELETE", "history"]);
  revision.value += 1;
}

function SittingRow({ home, sitting }: { home: string; sitting: Sitting }): JSX.Element {
  const { work, title, entries } = sitting;
  const play = attempt(async () => playOne(await fetchItem(home, work)));
  const showMenu = (): void =>
    openMenu(title, [
      ...waysBack(sitting).map((way) => ({
        text: way.text,
        icon: mdiUndo,
        run: () => goBack(home, way),
      })),
      { text: t("Remove from history"), icon: mdiDeleteOutline, run: () => forget(home, sitting) },
    ]);
  return (
    <li>
      <button type="button" class="row-main" onClick={play}>
        <Cover item={itemOf(home, entries[0].item)} size={128} />
        <Words title={title} about={aboutSitting(sitting)} />
        <Icon path={mdiPlay} />
      </button>
      <Button icon={mdiDotsVertical} label={t("More for {title}", { title })} onClick={showMenu} />
    </li>
  );
}

function Days({ home, sittings }: { home: string; sittings: Sitting[] }): JSX.Element {
  return (
    <div class="history">
      {[...new Set(sittings.map(({ day }) => day))].map((day) => (
        <section key={day}>
          <h2>{day}</h2>
          <ul>
            {sittings
              .filter((sitting) => sitting.day === day)
              .map((sitting) => (
                <SittingRow key={sitting.entries[0].id} home={home} sitting={sitting} />
              ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

export function HistoryScreen({ home }: { home: string }): JSX.Element {
  const history = useFresh(() => fetchHistory(home), home);
  return (
    <>
      <Heading title={t("History")}>
        {history.value?.[0] && <Button onClick={() => clear(home)}>{t("Clear history")}</Button>}
      </Heading>
      <Loaded of={history}>
        {(entries) =>
          entries.length > 0 ? (
            <Days home={home} sittings={sittingsOf(entries)} />
          ) : (
            <Empty icon={mdiHistory}>{t("What you play or mark will appear here.")}</Empty>
          )
        }
      </Loaded>
    </>
  );
}
