// What the API answers. nodes/home/api/openapi.json describes every field.

export interface Subtitle {
  url: string;
  language?: string;
  title?: string;
}

export interface Item {
  /** Added by the app: the home that listed the item. */
  home: string;
  id: string;
  kind: "container" | "audio" | "video" | "image";
  collection?: "view" | "artist" | "album" | "genre" | "month" | "playlistFile" | "playlist";
  title: string;
  parent?: string;
  artist?: string;
  artistId?: string;
  album?: string;
  albumId?: string;
  genre?: string;
  year?: number;
  disc?: number;
  track?: number;
  childCount?: number;
  durationMs?: number;
  width?: number;
  height?: number;
  takenAt?: string;
  takenOffsetMinutes?: number;
  size?: number;
  mime?: string;
  fileName?: string;
  audioCodec?: string;
  videoCodec?: string;
  bitrateKbps?: number;
  bitDepth?: number;
  available?: boolean;
  favouriteAt?: string;
  playedAt?: string;
  positionMs?: number;
  index?: number;
  mediaUrl?: string;
  artUrl?: string;
  thumbnailUrl?: string;
  transcodeUrl?: string;
  hlsUrl?: string;
  subtitles?: Subtitle[];
}

export interface Page {
  items: Item[];
  total?: number;
  next?: string;
}

export interface Progress {
  state: "idle" | "scanning";
  done: number;
  total: number;
}

export interface Home {
  id: string;
  name: string;
  online: boolean;
  scan: Progress;
  accountEvents?: number;
  owner?: { account: string; name: string };
}

export type Ability =
  "account" | "renderers" | "visits" | "setup" | "https" | "logins" | "links" | "scan";

export interface Session {
  signedIn: boolean;
  kind?: "local" | "owner" | "guest";
  role?: "home" | "gateway";
  login?: { id: string; name: string };
  can?: Partial<Record<Ability, boolean>>;
}

export interface Setup {
  firstRun: boolean;
  folders: string[];
  suggestions: string[];
  foldersFixedBy?: string;
  joined: boolean;
  account?: string;
  canCreateAccount: boolean;
  join: {
    state: "idle" | "working" | "pairing" | "done" | "failed";
    code?: string;
    words?: string;
    recoveryKey?: string;
    problem?: string;
  };
}
