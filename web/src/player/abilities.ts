// What this browser plays, in the terms of the home's playback plan.

import type { CodecAbility, PlaybackRequest } from "../api/types";
import { video } from "./film_element";

export const isSafari = (): boolean => "webkitSetPresentationMode" in video;
export const isChromium = navigator.userAgent.includes("Chrome/");

/** Safari plays HLS by itself, and iPhones have no Media Source Extensions for hls.js. */
export const needsHlsLibrary = (): boolean => !isSafari() && "MediaSource" in window;

const mp4 = (codec: string) => `video/mp4; codecs="${codec}"`;
const plays = (type: string) => video.canPlayType(type) !== "";

/** FFmpeg's name of a codec, a type to ask about, and for a picture one of ten bits. */
const codecs: [string, string, string?][] = [
  ["h264", mp4("avc1.640028")], // Browsers claim High 10, which most decoders then garble.
  ["hevc", mp4("hvc1.1.6.L120.90"), mp4("hvc1.2.4.L120.90")],
  ["av1", mp4("av01.0.08M.08"), mp4("av01.0.08M.10")],
  ["vp9", 'video/webm; codecs="vp9"', 'video/webm; codecs="vp09.02.10.10"'],
  ["vp8", 'video/webm; codecs="vp8"'],
  ["aac", mp4("mp4a.40.2")],
  ["ac3", mp4("ac-3")],
  ["eac3", mp4("ec-3")],
  ["flac", "audio/flac"],
  ["mp3", "audio/mpeg"],
  ["opus", 'audio/webm; codecs="opus"'],
  ["vorbis", 'audio/webm; codecs="vorbis"'],
];

let outputChannels: number | undefined;

/** Only Web Audio tells how many speakers there are. Nothing is played through it. */
function hasSurround(): boolean {
  if (outputChannels === undefined) {
    const context = new AudioContext();
    outputChannels = context.destination.maxChannelCount;
    void context.close();
  }
  return outputChannels >= 6;
}

function limitsOf(codec: string, tenBits: string | undefined, channels: number): CodecAbility {
  const bitDepthMax = tenBits && plays(tenBits) ? 10 : 8;
  switch (codec) {
    case "h264":
      // eslint-disable-next-line hearth/texts
      return { codec, bitDepthMax, profiles: ["constrained baseline", "baseline", "main", "high"] };
    case "hevc": {
      // Safari may claim hev1, and then plays its sound without a picture.
      const playsHev1 = !isSafari() && plays(mp4("hev1.1.6.L120.90"));
      const dolbyVision = plays(mp4("dvh1.05.06")) ? ["dvh1"] : [];
      const tags = playsHev1 ? undefined : ["hvc1", ...dolbyVision];
      return { codec, bitDepthMax, profiles: ["main", "main 10"], tags };
    }
    case "av1":
    case "vp9":
      return { codec, bitDepthMax };
    case "aac":
      return { codec, channelsMax: channels > 2 && hasSurround() ? 8 : undefined };
    default:
      return { codec };
  }
}

/** What every Chromecast plays. Source: "Supported Media for Google Cast". */
export const receiverAbilities: PlaybackRequest = {
  mimes: ["video/mp4"],
  codecs: [
    { codec: "h264", bitDepthMax: 8, levelMax: 41, widthMax: 1920, heightMax: 1080 },
    { codec: "aac", channelsMax: 2 },
  ],
  hlsCodecs: [],
  hdr: false,
  hlsSubtitles: true,
};

/** `channels` is the most that any sound track of the film has. */
export function abilities(channels: number): PlaybackRequest {
  const known = codecs.filter(([, type]) => plays(type));
  // Live Photos have PCM. No browser tells whether it plays that in a film, and Firefox does not.
  const pcm = isSafari() || isChromium ? [{ codec: "pcm_s16le" }, { codec: "pcm_s16be" }] : [];
  const streams = (type: string) =>
    type.startsWith("video/mp4") && (!needsHlsLibrary() || MediaSource.isTypeSupported(type));
  return {
    // Every browser opens a phone's QuickTime file as MP4, though only Safari says so.
    mimes: ["video/mp4", "video/quicktime", ...["video/webm", "video/x-matroska"].filter(plays)],
    codecs: [...known.map(([codec, , tenBits]) => limitsOf(codec, tenBits, channels)), ...pcm],
    hlsCodecs: known.filter(([, type]) => streams(type)).map(([codec]) => codec),
    // Safari and Chromium tone-map HDR for an ordinary screen. Others show it grey.
    hdr: isSafari() || "chrome" in window || matchMedia("(video-dynamic-range: high)").matches,
  };
}
