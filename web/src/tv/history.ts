// The viewer's history on the household's TV: a third script of /tv, which is loaded when its tab
// is opened. Its words are in the app's catalogue.

import type { History, HistoryEntry } from "../api/types";
import { facts } from "../text/format";
import { linesOfEntry, titleOfEntry } from "../text/history";
import { t } from "../words/words";
import { queueId, type Actions, type Page } from "./pages";
import { make, type Cell } from "./rows";

/** A place is played from, because a player that goes on elsewhere would overwrite it again. */
async function undo(actions: Actions, entry: HistoryEntry): Promise<void> {
  const { id, kind, item, file, positionMs = 0 } = entry;
  const playsFirst = file && (kind === "start" || kind === "jump");
  if (playsFirst) await actions.play({ item: file.id, positionMs });
  await actions.post("undo", { item: item.id, change: id });
  if (file && kind === "queue") await actions.play({ item: queueId, resume: true });
  actions.reload();
}

function cellOf(actions: Actions, entry: HistoryEntry): Cell {
  const [title, [deed, place]] = [titleOfEntry(entry), linesOfEntry(entry)];
  const element = make("button", "song");
  make("span", "name", facts(title, deed), element);
  const help = t("OK: {action}", { action: t("Undo") });
  const fail = ({ message }: Error) => actions.say([title, deed, message]);
  return {
    element,
    run: () => void undo(actions, entry).catch(fail),
    onFocus: () => actions.say([title, deed, facts(place, help)]),
  };
}

window.historyPage =
  (actions): Page =>
  async (rows) => {
    const addPage = async (from: string) => {
      const { entries, next } = await actions.get<History>(`history?limit=50${from}`);
      for (const entry of entries) rows.add([cellOf(actions, entry)], { isOfGrid: true });
      rows.more = next ? () => addPage(`&cursor=${next}`) : undefined;
    };
    await addPage("");
  };
