// The player's menus: sound and subtitles, and the quality with the reasons for the home's plan.

import { mdiMinus, mdiPlus } from "@mdi/js";
import { Fragment, type ComponentChildren } from "preact";
import { useEffect, useId, useState } from "preact/hooks";
import { isOffline } from "../requests/client";
import { linkSecret } from "../requests/library";
import type { Item, SubtitleStyle } from "../api/types";
import { soundName, subtitleName, subtitlesOf, type TrackName } from "../text/film_format";
import { record } from "../library/outbox";
import type { Tracks } from "../play_rules/playing";
import { complain } from "../state/notices";
import { limitNamed, qualityNames, subtitleSize } from "../state/preferences";
import { Button, Select } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";
import { delayName, delayStepMs, subtitleSizes } from "../play_rules/evening";
import type { Film } from "../player/film";
import { video } from "../player/film_element";
import { chooseVersion, versionName } from "../player/film_versions";
import { current, remote } from "../player/output";
import { subtitleDelayMs } from "../player/subtitle_style";
import { homeWords, locale, t } from "../words/words";
import "../styles/evening.css";

interface OptionsProps {
  legend: string;
  names: TrackName[];
  chosen: number | undefined;
  onChoose: (at: number) => void;
  /** Whether only the home has this option, and cannot give it now. */
  isAbsent?: (at: number) => boolean;
}

/** A kept film has one version, one quality and one sound track, and its subtitles as text. */
const isCutOff = ({ playing }: Film) => isOffline.value || playing.available === false;

function Options({ legend, names, chosen, onChoose, isAbsent }: OptionsProps) {
  const group = useId();
  const isOff = (at: number) => at !== chosen && isAbsent?.(at);
  return (
    <fieldset class="options">
      <legend>{legend}</legend>
      {names.map(([name, detail], at) => (
        <label key={at} class="check">
          <input
            type="radio"
            name={group}
            checked={at === chosen}
            disabled={isOff(at)}
            onChange={() => onChoose(at)}
          />
          <span class="words">
            <span>{name}</span>
            {(detail || isOff(at)) && (
              <span class="about">{isOff(at) ? t("Not on this device") : detail}</span>
            )}
          </span>
        </label>
      ))}
    </fieldset>
  );
}

interface StyleProps extends SubtitleStyle {
  onChange: (style: SubtitleStyle) => void;
}

function Style({ sizePercent = 100, delayMs = 0, onChange }: StyleProps) {
  const move = (by: number) => () => onChange({ sizePercent, delayMs: delayMs + by });
  return (
    <>
      <Select
        label={t("Subtitle size")}
        options={subtitleSizes.map(([percent, name]) => [`${percent}`, name])}
        value={`${sizePercent}`}
        onChange={(percent) => onChange({ sizePercent: Number(percent), delayMs })}
      />
      <div class="stepper" role="group" aria-label={t("Subtitle delay")}>
        <span>{t("Delay")}</span>
        <Button icon={mdiMinus} label={t("Show subtitles earlier")} onClick={move(-delayStepMs)} />
        <output>{delayName(delayMs)}</output>
        <Button icon={mdiPlus} label={t("Show subtitles later")} onClick={move(delayStepMs)} />
      </div>
    </>
  );
}

/** The menu covers the film's own lines, by which the delay is set. */
function CurrentLines() {
  const [lines, setLines] = useState("");
  // A line that the delay moves away ends without an event.
  const delayMs = subtitleDelayMs.value;
  useEffect(() => {
    const show = () => {
      const cues = Array.from(video.querySelector("track")?.track.activeCues ?? []) as VTTCue[];
      setLines(cues.map((cue) => cue.getCueAsHTML().textContent).join(" "));
    };
    show();
    video.addEventListener("cuechange", show, { capture: true });
    return () => video.removeEventListener("cuechange", show, { capture: true });
  }, [delayMs]);
  return (
    <p class="current-lines" dir="auto">
      {lines}
    </p>
  );
}

interface TracksProps {
  item: Item;
  /** Tracks count from 0. Subtitles that are off are -1. */
  sound: number | undefined;
  subtitle: number;
  onChoose: (tracks: Tracks) => void;
  /** Set if the home cannot be asked: the tracks that this device has, beside text subtitles. */
  here?: { sound?: number; subtitle: number };
  /** The style of subtitles that are text, where it can be changed. */
  children?: ComponentChildren;
}

function TrackOptions({ item, sound, subtitle, onChoose, here, children }: TracksProps) {
  const [sounds, subtitles] = [item.sounds ?? [], subtitlesOf(item)];
  const off: TrackName = [
    t("Off"),
    subtitles.some((one) => one.forced) ? t("Forced lines appear") : "",
  ];
  return (
    <Dialog title={t("Sound and subtitles")}>
      {sounds.length > 0 && (
        <Options
          legend={t("Sound")}
          names={sounds.map(soundName)}
          chosen={sound}
          onChoose={(at) => onChoose({ sound: at })}
          isAbsent={(at) => !!here && at !== here.sound}
        />
      )}
      {subtitles.length > 0 ? (
        <Options
          legend={t("Subtitles")}
          names={[off, ...subtitles.map(subtitleName)]}
          chosen={subtitle + 1}
          onChoose={(at) => onChoose({ subtitle: at ? at - 1 : undefined, forcedOnly: !at })}
          isAbsent={(at) =>
            !!here && at > (item.subtitles?.length ?? 0) && at - 1 !== here.subtitle
          }
        />
      ) : (
        <p class="about">{t("This film has no subtitles.")}</p>
      )}
      {!!item.subtitles?.length && subtitle < item.subtitles.length && children}
    </Dialog>
  );
}

export function TrackMenu({ film, item }: { film: Film; item: Item }) {
  const [{ plan }, choices] = [film.status.value, film.choices.value];
  const planned = plan?.subtitles?.track ?? -1;
  const isOff = choices.forcedOnly || subtitlesOf(item)[planned]?.forced;
  const choose = (tracks: Tracks) => {
    if (!linkSecret) record(item, ["PUT", "tracks"], tracks).catch(complain);
    film.play(tracks);
  };
  return (
    <TrackOptions
      item={item}
      here={isCutOff(film) ? { sound: plan?.sound?.track, subtitle: planned } : undefined}
      sound={(isCutOff(film) ? undefined : choices.sound) ?? plan?.sound?.track}
      subtitle={choices.subtitle ?? (isOff ? -1 : planned)}
      onChoose={choose}
    >
      <Style
        sizePercent={Number(subtitleSize.value)}
        delayMs={subtitleDelayMs.value}
        onChange={({ sizePercent, delayMs = 0 }) => {
          subtitleSize.value = `${sizePercent}`;
          subtitleDelayMs.value = delayMs;
        }}
      />
      <CurrentLines />
    </TrackOptions>
  );
}

/** Quick taps add up, although the home has not yet answered the first. */
function RemoteStyle({ style }: { style: SubtitleStyle }) {
  const [wish, setWish] = useState<SubtitleStyle>();
  const change = (wanted: SubtitleStyle) => {
    setWish(wanted);
    void remote.value
      ?.setSubtitleStyle(wanted)
      .catch(complain)
      .then(() => setWish((last) => (last === wanted ? undefined : last)));
  };
  return <Style {...(wish ?? style)} onChange={change} />;
}

function RemoteTrackMenu() {
  const [item, output] = [current.value, remote.value];
  const playback = output?.playback.value;
  const { soundNumber = 0, subtitleNumber = 0 } = playback ?? {};
  // A TV needs seconds to change a track, and the choice shows meanwhile.
  const [wish, setWish] = useState<{ sound?: number; subtitle?: number }>({});
  useEffect(() => setWish({}), [item?.id, soundNumber, subtitleNumber, playback?.error]);
  if (!item) return <Dialog title={t("Sound and subtitles")}>{t("Nothing is playing.")}</Dialog>;
  const choose = (tracks: Tracks) => {
    const { sound, subtitle = -1 } = tracks;
    setWish({ ...wish, ...(sound === undefined ? { subtitle } : { sound }) });
    output?.chooseTracks(tracks);
  };
  const chosen = { sound: Math.max(0, soundNumber - 1), subtitle: subtitleNumber - 1, ...wish };
  return (
    <TrackOptions item={item} {...chosen} onChoose={choose}>
      {playback?.subtitleStyle && <RemoteStyle style={playback.subtitleStyle} />}
    </TrackOptions>
  );
}

export const openRemoteTracks = (): void => void openDialog(() => <RemoteTrackMenu />);

const actions = { keep: t("Original"), remux: t("Copied"), convert: t("Converted") };
const speeds = [0.5, 0.75, 1, 1.25, 1.5, 2].map((by): [string, string] => [
  `${by}`,
  `${by.toLocaleString(locale)} ×`,
]);

function describe(quality: string): string {
  const limit = limitNamed(quality);
  return limit
    ? t("{height}p, {rate} Mbit/s", { height: `${limit.height}`, rate: limit.videoKbps / 1000 })
    : t("No limit");
}

function Versions({ film }: { film: Film }) {
  const { versions, cardId } = film.playing;
  const chosen = film.choices.value.version ?? (cardId && film.playing.id);
  if (!versions) return null;
  const offered = cardId ? versions : [undefined, ...versions];
  const automatic: TrackName = [
    t("Automatic"),
    chosen ? "" : t("Now {version}", { version: versionName(film.playing)[0] }),
  ];
  const choose = (version?: string) => {
    chooseVersion(film.item, version);
    film.play({ version, sound: undefined, subtitle: undefined });
  };
  return (
    <Options
      legend={t("Version")}
      names={offered.map((each) => (each ? versionName(each) : automatic))}
      chosen={offered.findIndex((each) => each?.id === chosen)}
      onChoose={(at) => choose(offered[at]?.id)}
      isAbsent={() => isCutOff(film)}
    />
  );
}

export function QualityMenu({ film }: { film: Film }) {
  const { plan } = film.status.value;
  const [speed, setSpeed] = useState(`${video.playbackRate}`);
  const qualities = Object.entries({ auto: t("Automatic"), ...qualityNames });
  const streams = {
    [t("Picture")]: plan?.picture,
    [t("Sound")]: plan?.sound,
    [t("Subtitles")]: plan?.subtitles,
  };
  const now = t("{quality} now, and lower on a slow line", {
    quality: describe(film.automatic.value),
  });
  const changeSpeed = (by: string) => {
    video.playbackRate = video.defaultPlaybackRate = Number(by);
    setSpeed(by);
  };
  return (
    <Dialog title={t("Playback")}>
      <dl class="plan">
        {Object.entries(streams).map(
          ([name, stream]) =>
            stream && (
              <Fragment key={name}>
                <dt>{name}</dt>
                <dd>
                  <strong>{actions[stream.action]}.</strong>{" "}
                  {stream.reason?.replace(/\S.*?\.(?= |$)/g, homeWords)}
                </dd>
              </Fragment>
            ),
        )}
      </dl>
      <Versions film={film} />
      <Options
        legend={t("Quality")}
        names={qualities.map(([key, name]) => [name, key === "auto" ? now : describe(key)])}
        chosen={qualities.findIndex(([key]) => key === film.choices.value.quality)}
        onChoose={(at) => film.play({ quality: qualities[at]?.[0] })}
        isAbsent={() => isCutOff(film)}
      />
      <Select label={t("Speed")} options={speeds} value={speed} onChange={changeSpeed} />
    </Dialog>
  );
}
