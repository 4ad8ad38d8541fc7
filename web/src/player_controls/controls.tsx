// The player as people see it: a bar on every screen, which opens the full player with the queue.

import { mdiPlaylistPlay } from "@mdi/js";
import { useEffect } from "preact/hooks";
import { Cover } from "../items/cover";
import { Words } from "../items/items";
import { FavouriteButton, notFetched } from "../items/menu";
import { attempt } from "../state/notices";
import { Button } from "../ui/controls";
import { film } from "../player/media_session";
import * as player from "../player/output";
import { OutputMark, PlayOnButton, TracksButton, Volume } from "./output_controls";
import { Position, statusOf, Transport } from "./transport";
import { t } from "../words/words";

function Progress() {
  const share = player.position.value / (player.duration.value || Infinity);
  return <div class="bar-progress" style={{ transform: `scaleX(${Math.min(share, 1)})` }} />;
}

const fullPlayer = () => import("./full_player").catch(notFetched);
const open = attempt(async () => (await fullPlayer()).openFullPlayer());

export function PlayerBar() {
  const item = player.current.value;
  // A tunnel may come before the first tap.
  useEffect(() => void (item && fullPlayer().catch(() => {})), [!item]);
  if (film.value && !player.isPlaying.value) return null;
  if (!item) return <OutputMark />;
  return (
    <section class="player-bar" aria-label={t("Player")}>
      <Progress />
      <OutputMark />
      <button type="button" class="row-main" onClick={open}>
        <span class="unseen">{t("Open the player:")} </span>
        <Cover item={item} size={128} />
        <Words title={item.title} about={statusOf(item)} />
      </button>
      <div class="bar-middle">
        <Transport />
        <Position />
      </div>
      <div class="bar-end">
        <FavouriteButton item={item} isAlone />
        <TracksButton />
        <PlayOnButton />
        <Button icon={mdiPlaylistPlay} label={t("Show the queue")} onClick={open} />
        <Volume />
      </div>
    </section>
  );
}
