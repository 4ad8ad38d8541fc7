// The full player with the queue. It is fetched when the player's bar first shows.

import { mdiChevronDown, mdiTextLong } from "@mdi/js";
import { useEffect } from "preact/hooks";
import { Cover } from "../items/cover";
import { Words } from "../items/items";
import { FavouriteButton, MoreButton } from "../items/menu";
import { Stars } from "../items/rating";
import * as player from "../player/output";
import { urlOf } from "../requests/client";
import { showsLyrics } from "../state/preferences";
import { Button } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";
import { lazy } from "../ui/states";
import { ChapterList, Speed } from "./book_controls";
import { Position, statusOf, Transport } from "./transport";
import { LyricsPanel } from "./lyrics";
import { OutputMark, PlayOnButton, SleepButton, TracksButton, Volume } from "./output_controls";
import { QueueList } from "./queue_list";
import { t } from "../words/words";

const RemoteOffers = lazy(async () => (await import("./film_offers")).RemoteOffers);

function FullPlayer({ close }: { close: () => void }) {
  const item = player.current.value;
  useEffect(() => void (item ?? close()), [item]);
  useEffect(() => player.remote.value?.readVolume(), []);
  const isReading = showsLyrics.value === "yes";
  const turnLyrics = () => (showsLyrics.value = isReading ? "no" : "yes");
  return (
    <Dialog title={t("Now playing")} class="full-player">
      {item && (
        <div class="full-layout">
          <div class="now">
            <div class="now-bar">
              <Button icon={mdiChevronDown} label={t("Close the player")} onClick={close} />
              <span class="about">
                {player.output.value.isConverted.value && t("Converted by the home")}
              </span>
              <TracksButton />
              {urlOf(item, "lyrics") && (
                <Button
                  icon={mdiTextLong}
                  label={t("Lyrics")}
                  pressed={isReading}
                  onClick={turnLyrics}
                />
              )}
              <SleepButton on={player.output.value} item={item} />
              <PlayOnButton />
              <MoreButton item={item} play={false} />
            </div>
            {urlOf(item, "lyrics") && isReading ? (
              <LyricsPanel key={item.id} item={item} />
            ) : (
              <Cover item={item} size={800} />
            )}
            <div class="now-title">
              <Words title={item.title} about={statusOf(item)} />
              <FavouriteButton item={item} isAlone />
            </div>
            {item.audiobook ? <Speed /> : <Stars item={item} />}
            {item.kind === "video" && <RemoteOffers key={item.id} item={item} />}
            <Position />
            <Transport />
            {player.isRemote.value && <Volume />}
            <OutputMark />
          </div>
          <div class="queues">
            {!!item.chapters?.length && <ChapterList key={item.id} />}
            <QueueList />
          </div>
        </div>
      )}
    </Dialog>
  );
}

export function openFullPlayer(): void {
  void openDialog((close) => <FullPlayer close={close} />);
}
