// What the scripts of this folder share. nodes/cli/page serves them as they are, without a build.

type ServerRole = "directory" | "super-peer" | "edge";

interface DrawnServer {
  /** Unique, such as "eu/super-peer/1". A tile shows its last part. */
  name: string;
  role: ServerRole;
  region: string;
  /** "unknown": no directory answers that could tell. */
  state: "up" | "troubled" | "down" | "unknown";
  /** The groups that a directory leads. */
  leads: number;
  /** The homes that are attached to a super-peer. */
  homes: number;
  /** The streams through a super-peer or an edge. */
  streams: number;
  /** The first digits of its id, by which findings name it. */
  id?: string;
  /** What its tile is called, if not by its id. */
  label?: string;
  /** The page of a running cluster has these, unless it has hundreds of servers. */
  host?: string;
  release?: string;
  drained?: boolean;
}

interface ClusterSnapshot {
  regions: string[];
  servers: DrawnServer[];
}

/** What a drill's report holds for its slider: each change of a server, in the order of time. */
interface DrillRun {
  regions: string[];
  samples: (Omit<DrawnServer, "role" | "region"> & { atMs: number })[];
}

/** Returns the button for one server or for a whole region, if it has one. */
type ButtonFor = (servers: DrawnServer[], region?: string) => HTMLButtonElement | undefined;

interface Window {
  /** Replaces the content of `element`. picture.js defines it. */
  drawCluster(element: Element, snapshot: ClusterSnapshot, buttonFor?: ButtonFor): void;
}

/** The answer to GET /api/cluster. */
interface ClusterAnswer {
  error?: string;
  /** As `hearth status` names the cluster. */
  name?: string;
  /** Of the service. Empty if it has no edge. */
  domain?: string;
  servers?: (Omit<DrawnServer, "name" | "state"> & { id: string; up: boolean })[];
  findings?: { text: string; alert: string; runbook: string }[];
  warnings?: string[];
  demo?: { hasSampleHome: boolean };
}

/** One of GET /api/demo/servers, as the supervisor of `hearth up` sees it. */
interface DemoServer {
  name: string;
  id: string;
  role: ServerRole;
  region: string;
  state: "starting" | "serving" | "paused" | "down";
}

/** What page.js lends to demo.js. */
interface PageTools {
  ask: <Answer>(path: string, method?: string) => Promise<Answer>;
  part: (id: string) => HTMLElement;
  /** Sets an element's text, in which backticks mark code. */
  write: (element: HTMLElement, text: string) => HTMLElement;
}

interface DemoFilm {
  /** For how long it has waited for data so far. */
  stalledMs: () => number;
  /** Whether the visitor has paused it, or the browser has because it is out of view. */
  isPaused: () => boolean;
}

interface Demo {
  buttonFor: ButtonFor;
  /** Call it with each new snapshot, and draw what it returns. It knows which servers it has killed. */
  follow: (servers: DrawnServer[]) => Promise<DrawnServer[]>;
}
