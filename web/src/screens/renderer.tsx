// A remote control for the screen, TV or speaker that Hearth plays to.

import {
  mdiCast,
  mdiPause,
  mdiPlay,
  mdiSkipNext,
  mdiSkipPrevious,
  mdiStop,
  mdiVolumeMinus,
  mdiVolumePlus,
} from "@mdi/js";
import { ApiError, get, send } from "../api/client";
import type { Playback, Volume } from "../api/types";
import { facts } from "../lib/format";
import { useLoad } from "../lib/use_load";
import { Words } from "../library/items";
import { attempt } from "../state/notices";
import { Button, Select } from "../ui/controls";
import { SeekBar } from "../ui/seek_bar";
import { Empty, Failure, Heading, Loaded } from "../ui/states";

const states = {
  idle: "Hearth plays nothing here",
  starting: "Starting",
  playing: "Playing",
  paused: "Paused",
  stopped: "Stopped",
  finished: "Finished",
  taken_over: "Another app has taken over",
  failed: "Failed",
};

/** Shows nothing for a renderer whose volume cannot be read. */
function Volume({ path }: { path: string }) {
  const { value, reload } = useLoad(() => get<Volume>(path), path);
  if (!value) return null;
  const change = (by: number) => () =>
    send("PUT", path, { volume: Math.max(0, Math.min(100, value.volume + by)) }).then(reload);
  return (
    <div class="transport">
      <Button icon={mdiVolumeMinus} label="Quieter" onClick={change(-5)} />
      <span role="status">Volume {value.volume}</span>
      <Button icon={mdiVolumePlus} label="Louder" onClick={change(5)} />
    </div>
  );
}

/** The tracks count from 1, as the API takes them. */
function Tracks({ of, choose }: { of: Playback; choose: (wish: object) => void }) {
  const { soundTracks = [], subtitleTracks = [], soundNumber, subtitleNumber } = of;
  const numbered = (names: string[]) =>
    names.map((name, at): [string, string] => [`${at + 1}`, name]);
  return (
    <>
      {soundTracks.length > 1 && (
        <Select
          label="Sound"
          options={numbered(soundTracks)}
          value={`${soundNumber || 1}`}
          onChange={(sound) => choose({ sound })}
        />
      )}
      {subtitleTracks.length > 0 && (
        <Select
          label="Subtitles"
          options={[["off", "Off"], ...numbered(subtitleTracks)]}
          value={subtitleNumber ? `${subtitleNumber}` : "off"}
          onChange={(subtitles) => choose({ subtitles })}
        />
      )}
    </>
  );
}

export function RendererScreen({ id }: { id: string }) {
  const path = `/renderers/${encodeURIComponent(id)}`;
  const playback = useLoad(() => get<Playback>(path), path, 1000);
  const order = (verb: string, body?: unknown) => () =>
    send("POST", `${path}/${verb}`, body).then(playback.reload);
  const seek = (seconds: number) =>
    attempt(order("seek", { positionMs: Math.round(seconds * 1000) }))();
  const isUnused =
    id === "current" &&
    playback.error instanceof ApiError &&
    [400, 404].includes(playback.error.status);
  const remote = (now: Playback) => {
    const { state, item, index = 0, length, positionMs = 0, error } = now;
    // The last answer is out of date while the renderer is gone.
    if (playback.error !== undefined) return null;
    const isOn = state === "playing" || state === "starting";
    return (
      <div class="panel remote">
        <p class="about">{facts(states[state], item && `${index + 1} of ${length}`)}</p>
        {item && <Words title={item.title} about={item.artist} />}
        {error && <Failure error={error} />}
        <SeekBar
          position={positionMs / 1000}
          duration={(item?.durationMs ?? 0) / 1000}
          onSeek={seek}
        />
        <div class="transport">
          <Button icon={mdiSkipPrevious} label="Previous" onClick={order("previous")} />
          <Button
            icon={isOn ? mdiPause : mdiPlay}
            label={isOn ? "Pause" : "Resume"}
            class="toggle"
            onClick={order(isOn ? "pause" : "resume")}
          />
          <Button
            icon={mdiSkipNext}
            label="Next"
            disabled={index + 1 >= length}
            onClick={order("next")}
          />
          <Button icon={mdiStop} label="Stop" onClick={order("stop")} />
        </div>
        <Volume path={`${path}/volume`} />
        <Tracks of={now} choose={(wish) => attempt(order("tracks", wish))()} />
      </div>
    );
  };
  return (
    <>
      <Heading title={playback.value?.renderer.name ?? "Remote control"} />
      {isUnused ? (
        <Empty icon={mdiCast}>
          Choose “Play on …” in the menu of an album or film to play it on a TV or speaker.
        </Empty>
      ) : (
        <Loaded of={playback}>{remote}</Loaded>
      )}
    </>
  );
}
