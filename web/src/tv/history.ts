// What the viewer has done on the household's TV: a third script of /tv, which is loaded when its tab
// is opened. Its words are in the app's catalogue.

import type { History, HistoryEntry } from "../api/types";
import { aboutSitting, sittingsOf, waysBack, type Sitting, type WayBack } from "../text/history";
import { t, tAs } from "../words/words";
import { queueId, type Actions, type Page } from "./pages";
import { make, onFocus, pill, type Cell } from "./rows";
import { sized, tile } from "./tiles";

/** A place is played from, because a player that goes on elsewhere would overwrite it again. */
async function goBack(actions: Actions, { entry, undoes }: WayBack): Promise<void> {
  const { id, kind, item, file, positionMs = 0 } = entry;
  if (file && (kind === "jump" || !undoes)) await actions.play({ item: file.id, positionMs });
  if (undoes) await actions.post("undo", { item: item.id, change: id });
  if (file && kind === "queue") await actions.play({ item: queueId, resume: true });
  actions.reload();
}

/** The work with its picture, and beside it each way back. */
function cellsOf(actions: Actions, sitting: Sitting): Cell[] {
  const { work, title, entries } = sitting;
  const { item } = entries[0];
  const about = aboutSitting(sitting);
  const backdrop = sized(item.backdropUrl ?? item.thumbnailUrl, 800);
  const say = (text = "") => actions.say([title, about, text], backdrop);
  const { element, onNear } = tile(
    Object.assign({}, item, { home: "", title, episode: 0 }),
    "wide",
    false,
  );
  element.classList.add("sitting");
  make("span", "when", about, element);
  const ways = waysBack(sitting).map((way) =>
    pill(way.text, () => void goBack(actions, way).catch(({ message }: Error) => say(message))),
  );
  return [
    {
      element,
      onNear,
      run: () => actions.play({ item: work, resume: true }),
      onFocus: () => say(t("OK: {action}", { action: tAs("playback", "Continue") })),
    },
    ...onFocus(ways, () => say()),
  ];
}

async function fetchHistory(actions: Actions, from = ""): Promise<HistoryEntry[]> {
  const { entries, next } = await actions.get<History>(`history?limit=200${from}`);
  return next ? entries.concat(await fetchHistory(actions, `&cursor=${next}`)) : entries;
}

// The first load has no room for these styles.
const style = Object.assign(document.createElement("link"), { rel: "stylesheet" });
const styled = new Promise((go) => (style.onload = style.onerror = go));
document.head.appendChild(style).href = "/tv-history.css";

window.historyPage =
  (actions): Page =>
  async (rows) => {
    let lastDay = "";
    await styled;
    for (const sitting of sittingsOf(await fetchHistory(actions))) {
      rows.add(cellsOf(actions, sitting), { title: sitting.day === lastDay ? "" : sitting.day });
      lastDay = sitting.day;
    }
    if (!lastDay) rows.add([pill(t("What you play on this TV will appear here."), actions.reload)]);
  };
