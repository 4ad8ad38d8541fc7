// What the viewer has done on the household's TV: a third script of /tv, which is loaded when its tab
// is opened. Its words are in the app's catalogue.

import type { History, HistoryEntry } from "../api/types";
import { facts } from "../text/format";
import { aboutSitting, sittingsOf, waysBack, type Sitting, type WayBack } from "../text/history";
import { t } from "../words/words";
import { queueId, type Actions, type Page } from "./pages";
import { make, onFocus, pill, type Cell } from "./rows";

/** A place is played from, because a player that goes on elsewhere would overwrite it again. */
async function goBack(actions: Actions, { entry, undoes }: WayBack): Promise<void> {
  const { id, kind, item, file, positionMs = 0 } = entry;
  if (file && (kind === "jump" || !undoes)) await actions.play({ item: file.id, positionMs });
  if (undoes) await actions.post("undo", { item: item.id, change: id });
  if (file && kind === "queue") await actions.play({ item: queueId, resume: true });
  actions.reload();
}

/** The work, and beside it each way back. */
function cellsOf(actions: Actions, sitting: Sitting): Cell[] {
  const { work, title } = sitting;
  const about = aboutSitting(sitting);
  const element = make("button", "song");
  element.classList.add("sitting");
  // The first load has no room for these in its style sheet.
  Object.assign(element.style, { width: "45vw", marginLeft: "0.75vw", marginRight: "0.75vw" });
  make("span", "name", facts(title, about), element);
  const fail = ({ message }: Error) => actions.say([title, about, message]);
  const ways = waysBack(sitting).map((way) =>
    pill(way.text, () => void goBack(actions, way).catch(fail)),
  );
  return [
    {
      element,
      run: () => actions.play({ item: work, resume: true }),
      onFocus: () => actions.say([title, about, t("OK: {action}", { action: t("Play") })]),
    },
    ...onFocus(ways, () => actions.say([title, about])),
  ];
}

async function fetchHistory(actions: Actions, from = ""): Promise<HistoryEntry[]> {
  const { entries, next } = await actions.get<History>(`history?limit=200${from}`);
  return next ? entries.concat(await fetchHistory(actions, `&cursor=${next}`)) : entries;
}

window.historyPage =
  (actions): Page =>
  async (rows) => {
    let lastDay = "";
    for (const sitting of sittingsOf(await fetchHistory(actions))) {
      rows.add(cellsOf(actions, sitting), { title: sitting.day === lastDay ? "" : sitting.day });
      lastDay = sitting.day;
    }
    if (!lastDay) rows.add([pill(t("What you play on this TV will appear here."), actions.reload)]);
  };
