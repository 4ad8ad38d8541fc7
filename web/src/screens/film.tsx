import { useEffect, useRef, useState } from "preact/hooks";
import type { Item, Subtitle } from "../api/types";
import { bytes, clock, facts, length } from "../lib/format";
import { FavouriteButton, MoreButton } from "../library/menu";
import { Film, type FilmStatus } from "../player/film";
import { film as filmOnScreen } from "../player/media_session";
import * as player from "../player/player";
import { limitNamed, qualityNames, qualityNow, subtitleLanguage } from "../state/preferences";
import { isRevisited } from "../state/router";
import { Button, Select } from "../ui/controls";
import { Failure, Heading, Loading } from "../ui/states";

function nameOf({ language, title }: Subtitle, at: number): string {
  try {
    const names = new Intl.DisplayNames(undefined, { type: "language" });
    return facts(language && names.of(language), title) || `Subtitles ${at + 1}`;
  } catch {
    return facts(language, title); // The file's language tag is malformed.
  }
}

/** The chosen language is remembered for the next film. The video's own menu works as well. */
function Subtitles({ video, subtitles }: { video: HTMLVideoElement; subtitles: Subtitle[] }) {
  const [chosen, setChosen] = useState(-1);
  const show = (wanted: number) =>
    [...video.textTracks].forEach(
      (track, at) => (track.mode = at === wanted ? "showing" : "disabled"),
    );
  useEffect(() => {
    const follow = () =>
      setChosen([...video.textTracks].findIndex(({ mode }) => mode === "showing"));
    video.textTracks.addEventListener("change", follow);
    show(subtitles.findIndex(({ language }) => (language ?? "und") === subtitleLanguage.value));
    return () => video.textTracks.removeEventListener("change", follow);
  }, []);
  const choose = (value: string) => {
    const subtitle = subtitles[Number(value)];
    subtitleLanguage.value = subtitle ? (subtitle.language ?? "und") : "";
    setChosen(Number(value));
    show(Number(value));
  };
  const options = subtitles.map((subtitle, at): [string, string] => [
    `${at}`,
    nameOf(subtitle, at),
  ]);
  return (
    <Select
      label="Subtitles"
      options={[["-1", "Off"], ...options]}
      value={`${chosen}`}
      onChange={choose}
    />
  );
}

/** Plays `item` in the video element for as long as that is on the screen. */
function useFilm(video: HTMLVideoElement | null, item: Item, quality: string) {
  const [status, setStatus] = useState<FilmStatus>({ isConverted: false });
  const film = useRef<Film>();
  const play = () => film.current?.play(limitNamed(quality));
  useEffect(() => {
    if (!video) return;
    film.current = new Film(video, item, (item.positionMs ?? 0) / 1000, setStatus);
    filmOnScreen.value = item;
    film.current.shouldPlay = !isRevisited();
    if (film.current.shouldPlay) player.pause();
    const unsubscribe = player.isPlaying.subscribe((isOn) => isOn && video.pause());
    return () => {
      unsubscribe();
      film.current?.close();
      filmOnScreen.value = undefined;
    };
  }, [video]);
  useEffect(play, [video, quality]);
  return { status, play };
}

export function FilmScreen(props: { item: Item }) {
  // The item as it was at the start: a fresher one must not restart the film.
  const [item] = useState(props.item);
  const start = (item.positionMs ?? 0) / 1000;
  const [video, setVideo] = useState<HTMLVideoElement | null>(null);
  const [subtitleError, setSubtitleError] = useState("");
  const [quality, setQuality] = useState(qualityNow);
  const { status, play } = useFilm(video, item, quality);
  const size = item.width && `${item.width} × ${item.height}`;
  const isOriginalLost = status.isConverted && quality === "original";
  const qualities = { ...qualityNames, ...(isOriginalLost && { original: "Highest" }) };
  const onTrackError = () =>
    setSubtitleError("These subtitles could not be read. Choose others, or load the page again.");
  return (
    <div class="film">
      <video ref={setVideo} controls playsInline aria-label={item.title} onPlay={player.pause}>
        {item.subtitles?.map((subtitle, at) => (
          <track
            key={at}
            kind="subtitles"
            src={subtitle.url}
            srclang={subtitle.language}
            label={nameOf(subtitle, at)}
            onError={onTrackError}
          />
        ))}
      </video>
      {status.delay && <Loading text={`${status.delay.message} Trying again …`} />}
      {status.error && <Failure error={status.error} retry={play} />}
      {subtitleError && <Failure error={subtitleError} />}
      <Heading title={item.title} isTop>
        <FavouriteButton item={item} />
        <MoreButton item={item} />
      </Heading>
      <p class="about">
        {facts(
          item.year,
          length(item.durationMs),
          size,
          bytes(item.size ?? 0),
          status.isConverted && "Converted by the home",
        )}
      </p>
      <div class="film-choices">
        {item.hlsUrl && (
          <Select
            label="Quality"
            options={Object.entries(qualities)}
            value={quality}
            onChange={setQuality}
          />
        )}
        {video && item.subtitles && <Subtitles video={video} subtitles={item.subtitles} />}
        {video && start > 0 && (
          <Button onClick={() => (video.currentTime = 0)}>
            Resumed at {clock(start)}. Start over
          </Button>
        )}
      </div>
    </div>
  );
}
