// The parts of the bar and the full player that are about the output.

import {
  mdiCast,
  mdiCastConnected,
  mdiCastOff,
  mdiCloseCircleOutline,
  mdiFlagCheckered,
  mdiFormatListNumbered,
  mdiPowerSleep,
  mdiSubtitlesOutline,
  mdiTimerOutline,
  mdiVolumeHigh,
} from "@mdi/js";
import type { JSX, TargetedEvent } from "preact";
import type { Item } from "../api/types";
import { hasVolume } from "../browser/volume";
import { isOffline, sentence } from "../requests/client";
import { dialogs } from "../items/menu";
import { tell } from "../state/notices";
import { canPlayOn } from "../state/session";
import { Button, Icon } from "../ui/controls";
import { openMenu } from "../ui/dialog";
import { playHere } from "../player/choice";
import { current, isPlaying, isRemote, output, remote, state } from "../player/output";
import type { Output, Sleep } from "../player/output_interface";
import { plural, t } from "../words/words";

const chooseOutput = async (): Promise<void> => (await dialogs()).playOn();

export function PlayOnButton(): JSX.Element | null {
  if (!canPlayOn() || (isOffline.value && !isRemote.value)) return null;
  const [icon, look] = isRemote.value ? [mdiCastConnected, "is-on"] : [mdiCast, ""];
  return <Button icon={icon} label={t("Play on …")} class={look} onClick={chooseOutput} />;
}

function stateOn(name: string, reported = ""): string {
  if (state.value === "gone") return t("{name} is gone", { name });
  if (isPlaying.value) return t("Playing on {name}", { name });
  const isHeld = current.value && !["stopped", "finished"].includes(reported);
  return isHeld ? t("Paused on {name}", { name }) : t("Connected to {name}", { name });
}

/** Says where it plays, unless that is here. If the output is gone, it offers this device. */
export function OutputMark(): JSX.Element | null {
  if (!remote.value) return null;
  const { target, playback } = remote.value;
  const {
    renderer: { name } = target,
    error,
    state: reported,
    asksIfWatching,
  } = playback.value ?? {};
  const isGone = state.value === "gone";
  const trouble =
    reported === "taken_over" ? t("Another app has taken it over.") : error && sentence(error);
  return (
    <div class={isGone ? "output-mark failed" : "output-mark"} role="status">
      <Button icon={isGone ? mdiCastOff : mdiCastConnected} onClick={chooseOutput}>
        {stateOn(name, reported)}
      </Button>
      {isGone && (
        <Button class="primary" onClick={() => playHere()}>
          {current.value ? t("Continue here") : t("Play here")}
        </Button>
      )}
      {asksIfWatching && !isGone && <p>{t("Are you still watching?")}</p>}
      {trouble && !isGone && <p>{trouble}</p>}
    </div>
  );
}

/** Another output gets the volume when the thumb is let go. */
export function Volume(): JSX.Element | null {
  const level = output.value.volume.value;
  if (level === undefined || !(isRemote.value || hasVolume.value)) return null;
  const set = (event: TargetedEvent<HTMLInputElement>): void =>
    output.value.setVolume(event.currentTarget.valueAsNumber);
  const drag = (event: TargetedEvent<HTMLInputElement>): void => {
    if (remote.value) remote.value.volume.value = event.currentTarget.valueAsNumber;
    else set(event);
  };
  return (
    <label class="volume">
      <Icon path={mdiVolumeHigh} />
      <input
        type="range"
        aria-label={t("Volume")}
        max={1}
        step={0.02}
        value={level}
        style={{ "--filled": `${level * 100}%` }}
        onInput={drag}
        onChange={set}
      />
    </label>
  );
}

/** The sound and subtitles of a film on a TV. */
export function TracksButton(): JSX.Element | null {
  if (current.value?.kind !== "video") return null;
  const open = async (): Promise<void> => (await import("./film_menus")).openRemoteTracks();
  return <Button icon={mdiSubtitlesOutline} label={t("Sound and subtitles")} onClick={open} />;
}

const sleepMinutes = [5, 15, 30, 45, 60, 90];

function describe(sleep: Sleep): string {
  if (!sleep) return t("The sleep timer is off.");
  if (sleep === "chapter") return t("It pauses when this chapter has ended.");
  if (sleep === "track") return t("It pauses when this has ended.");
  const minutes = Math.max(1, Math.round((sleep - Date.now()) / 60_000));
  return plural(minutes, "It pauses in {n} minute.", "It pauses in {n} minutes.");
}

function openSleepMenu(on: Output, item: Item): void {
  const now = on.sleep.value;
  const set = (sleep: Sleep): void => {
    on.setSleep(sleep);
    tell(describe(sleep));
  };
  openMenu(now ? `${t("Sleep timer")}. ${describe(now)}` : t("Sleep timer"), [
    ...sleepMinutes.map((minutes) => ({
      text: plural(minutes, "{n} minute", "{n} minutes"),
      icon: mdiTimerOutline,
      run: () => set(Date.now() + minutes * 60_000),
    })),
    (item.chapters?.length ?? 0) > 1 && {
      text: t("End of this chapter"),
      icon: mdiFormatListNumbered,
      run: () => set("chapter"),
    },
    {
      text:
        item.kind === "audio" && !item.audiobook
          ? t("End of this track")
          : t("When this has ended"),
      icon: mdiFlagCheckered,
      run: () => set("track"),
    },
    !!now && { text: t("Turn off"), icon: mdiCloseCircleOutline, run: () => set(undefined) },
  ]);
}

export function SleepButton({ on, item }: { on: Output; item: Item }): JSX.Element {
  const open = (): void => openSleepMenu(on, item);
  return (
    <Button
      icon={mdiPowerSleep}
      label={t("Sleep timer")}
      pressed={!!on.sleep.value}
      onClick={open}
    />
  );
}
