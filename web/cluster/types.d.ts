// What the scripts of this folder share. nodes/cli/page serves them as they are, without a build.

type ServerRole = "directory" | "super-peer" | "edge";

interface DrawnServer {
  /** Unique, such as "eu/super-peer/1". A tile shows its last part. */
  name: string;
  role: ServerRole;
  region: string;
  state: "up" | "troubled" | "down";
  /** The groups that a directory leads. */
  leads: number;
  /** The homes that are attached to a super-peer. */
  homes: number;
  /** The streams through a super-peer or an edge. */
  streams: number;
  /** The first digits of its id, by which findings name it. */
  id?: string;
}

interface ClusterSnapshot {
  regions: string[];
  servers: DrawnServer[];
}

/** Returns the button for one server or for a whole region, if it has one. */
type ButtonFor = (servers: DrawnServer[], region?: string) => HTMLButtonElement | undefined;

interface Window {
  /** Replaces the content of `element`. picture.js defines it. */
  drawCluster(element: Element, snapshot: ClusterSnapshot, buttonFor?: ButtonFor): void;
}
