// What a player offers during a film: to skip a chapter, and to go on with the next episode.

import { mdiPlay, mdiSkipForward } from "@mdi/js";
import { useEffect, useState } from "preact/hooks";
import type { Item } from "../api/types";
import { about } from "../text/format";
import { Cover } from "../items/cover";
import { Words } from "../items/items";
import { Button } from "../ui/controls";
import { countdownS, skipAt, type Skip } from "../play_rules/evening";
import type { Halt } from "../player/film_bedtime";
import * as player from "../player/output";
import { isPlayable } from "../library/contents";
import { t } from "../words/words";
import "../styles/evening.css";

export function SkipButton({ skip, onSkip }: { skip?: Skip; onSkip: (skip: Skip) => void }) {
  if (!skip) return null;
  return (
    <Button icon={mdiSkipForward} class="skip-chapter" onClick={() => onSkip(skip)}>
      {skip.label}
    </Button>
  );
}

function Countdown({ seconds, onCancel }: { seconds: number; onCancel: () => void }) {
  return (
    <div class="countdown">
      <span role="timer">{t("Next episode in {seconds} s", { seconds })}</span>
      <Button onClick={onCancel}>{t("Cancel")}</Button>
    </div>
  );
}

interface UpNextProps {
  next: Item;
  /** The countdown runs once the film has ended. */
  hasEnded: boolean;
  halt: Halt;
  onPlay: () => void;
}

export function UpNext({ next, hasEnded, halt, onPlay }: UpNextProps) {
  const [left, setLeft] = useState(countdownS);
  const [isCancelled, setCancelled] = useState(next.role !== "episode" || !isPlayable(next));
  const isCounting = hasEnded && !isCancelled && !halt;
  useEffect(() => {
    if (!isCounting) return setLeft(countdownS);
    const timer = setTimeout(() => (left > 1 ? setLeft(left - 1) : onPlay()), 1000);
    return () => clearTimeout(timer);
  }, [isCounting, left]);
  return (
    <section class="up-next" aria-label={t("Up next")}>
      <Cover item={next} size={320} />
      <Words title={next.title} about={about(next)} />
      <Button icon={mdiPlay} class="primary" onClick={onPlay}>
        {next.role === "episode" ? t("Next episode") : t("Next part")}
      </Button>
      {halt === "untouched" && (
        <p class="countdown" role="alert">
          {t("Are you still watching?")}
        </p>
      )}
      {isCounting && <Countdown seconds={left} onCancel={() => setCancelled(true)} />}
    </section>
  );
}

/** On another output the home goes on by itself, so the countdown is the episode's last seconds. */
export function RemoteOffers({ item }: { item: Item }) {
  const { sleep } = player.output.value;
  const left = Math.ceil(player.duration.value - player.position.value);
  const continues =
    item.role === "episode" && player.hasNext.value && typeof sleep.value !== "string";
  if (continues && player.duration.value > 0 && left <= countdownS) {
    return <Countdown seconds={left} onCancel={() => player.output.value.setSleep("track")} />;
  }
  const skip = skipAt(item, player.position.value);
  return <SkipButton skip={skip} onSkip={({ toMs }) => player.seek(toMs / 1000)} />;
}
