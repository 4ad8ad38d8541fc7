// The person's last starts, jumps and changes of marks on all devices, each with its undo.

import { mdiHistory } from "@mdi/js";
import type { JSX } from "preact";
import type { History, HistoryEntry, Item } from "../api/types";
import { Cover } from "../items/cover";
import { rereadMarks } from "../library/changes";
import { undoAtHome } from "../library/progress";
import { useFresh } from "../library/use_fresh";
import { queueOf } from "../play_rules/queue";
import { isPlaying, output } from "../player/output";
import { saveQueue } from "../player/saved_queue";
import { movePlayerTo } from "../player/way_back";
import { get, withQuery } from "../requests/client";
import { fetchAll, homePath, itemOf } from "../requests/library";
import { tell } from "../state/notices";
import { hrefOf } from "../state/session";
import { linesOfEntry, titleOfEntry } from "../text/history";
import { Button } from "../ui/controls";
import { Empty, Heading, Loaded } from "../ui/states";
import { t } from "../words/words";
import "../styles/history.css";

async function fetchHistory(home: string, cursor?: string): Promise<HistoryEntry[]> {
  const path = withQuery(`${homePath(home)}/history`, { cursor, limit: 200 });
  const { entries, next } = await get<History>(path);
  return next ? entries.concat(await fetchHistory(home, next)) : entries;
}

/** Gives the chosen output the queue that the home has now. */
async function takeSavedQueue(home: string): Promise<void> {
  const [{ index, positionMs = 0 }, items] = await Promise.all([
    get<Item>(`${homePath(home)}/queue`),
    fetchAll({ home, view: "queue", isFresh: true }),
  ]);
  const verb = isPlaying.peek() && items[0] ? "start" : "load";
  await output.peek()[verb](queueOf(items, index), positionMs / 1000);
}

async function undo(home: string, entry: HistoryEntry): Promise<void> {
  const { id, kind, item, file, positionMs = 0 } = entry;
  const place = file && { item: itemOf(home, file), seconds: positionMs / 1000 };
  // Whatever the player saves of the present must arrive before the undo.
  if (kind === "queue") await saveQueue();
  else if (place) await movePlayerTo(place);
  await undoAtHome(itemOf(home, item), id);
  if (kind === "queue") await takeSavedQueue(home);
  rereadMarks();
  tell(t("That is undone."));
}

function Entry({ home, entry }: { home: string; entry: HistoryEntry }): JSX.Element {
  const item = itemOf(home, (entry.kind === "queue" && entry.list) || entry.item);
  const [title, [deed, place]] = [titleOfEntry(entry), linesOfEntry(entry)];
  return (
    <li>
      <a class="row-main" href={hrefOf(item)}>
        <Cover item={item} size={128} />
        <span class="words">
          <span class="title" dir="auto">
            {title}
          </span>
          <span class="about">{deed}</span>
          {place && <span class="about">{place}</span>}
        </span>
      </a>
      <Button label={`${t("Undo")}: ${title}, ${deed}`} onClick={() => undo(home, entry)}>
        {t("Undo")}
      </Button>
    </li>
  );
}

export function HistoryScreen({ home }: { home: string }): JSX.Element {
  const history = useFresh(() => fetchHistory(home), home);
  return (
    <>
      <Heading title={t("History")} />
      <Loaded of={history}>
        {(entries) =>
          entries.length > 0 ? (
            <ul class="history">
              {entries.map((entry) => (
                <Entry key={entry.id} home={home} entry={entry} />
              ))}
            </ul>
          ) : (
            <Empty icon={mdiHistory}>
              {t("What you start, skip or mark will appear here, and can be undone.")}
            </Empty>
          )
        }
      </Loaded>
    </>
  );
}
