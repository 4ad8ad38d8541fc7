// @ts-check
// Draws a cluster: drawCluster(element, snapshot). The cluster's page and a drill's report both use
// it. A report embeds this file, so it has no imports and carries its own styles.

"use strict";

{
  const styles = `
.hcp { --hcp-card: #fff; --hcp-tile: #f5f1ec; --hcp-line: #d9d1c8; --hcp-text: #211c18;
  --hcp-muted: #655c54; --hcp-flow: #0a6482; --hcp-flow-fill: #def1f7; --hcp-up: #1f7a45;
  --hcp-lead: #2f5fb3; --hcp-warn: #855d00; --hcp-warn-fill: #fdf2cd; --hcp-down: #9f1d1d;
  --hcp-down-fill: #fbe9e7;
  display: grid; grid-template-columns: repeat(auto-fit, minmax(min(12.5rem, 100%), 1fr));
  gap: 1.5rem .75rem; color: var(--hcp-text); font: .875rem/1.35 system-ui, sans-serif;
  font-variant-numeric: tabular-nums; overflow-wrap: anywhere; }
@media (prefers-color-scheme: dark) {
  .hcp { --hcp-card: #211d1a; --hcp-tile: #2e2925; --hcp-line: #48413a; --hcp-text: #f3eee9;
    --hcp-muted: #b9afa5; --hcp-flow: #6fcbe8; --hcp-flow-fill: #15323d; --hcp-up: #62c98d;
    --hcp-lead: #8db4f7; --hcp-warn: #f0c64f; --hcp-warn-fill: #3d3212; --hcp-down: #ffb4ab;
    --hcp-down-fill: #431a17; } }
.hcp-column { display: flex; flex-direction: column; align-items: center; min-width: 0; }
.hcp-end { padding: .2rem .75rem; border: 1px solid var(--hcp-line); border-radius: 1rem;
  color: var(--hcp-muted); background: var(--hcp-card); }
.hcp-wire { width: 2px; height: 1.4rem; background: var(--hcp-line); }
.hcp-flowing > .hcp-end { border-color: var(--hcp-flow); color: var(--hcp-flow);
  background: var(--hcp-flow-fill); font-weight: 600; }
.hcp-flowing > .hcp-wire { width: 5px; animation: hcp-flow .5s linear infinite;
  background: linear-gradient(var(--hcp-flow) 60%, transparent 60%) 0 0 / 100% 10px; }
@keyframes hcp-flow { to { background-position-y: -10px; } }
@media (prefers-reduced-motion: reduce) { .hcp-flowing > .hcp-wire { animation: none; } }
.hcp-region { flex: 1; align-self: stretch; padding: .75rem; border-radius: .75rem;
  border: 1px solid var(--hcp-line); background: var(--hcp-card); }
.hcp-flowing > .hcp-region { border-color: var(--hcp-flow); }
.hcp-lost > .hcp-region { border: 1px dashed var(--hcp-down); background: none; }
.hcp-lost > .hcp-wire { background: none; }
.hcp-lost > .hcp-end { border-style: dashed; background: none; }
.hcp-lost .hcp-name { color: var(--hcp-down); }
.hcp-head { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between;
  gap: .25rem .5rem; }
.hcp-name { font-size: 1.15rem; font-weight: 700; }
.hcp-lane { margin: .7rem 0 .25rem; color: var(--hcp-muted); font-size: .75rem; }
.hcp-tiles { display: grid; gap: .3rem; }
.hcp-tile { padding: .45rem .6rem; border-radius: .45rem; background: var(--hcp-tile);
  border-left: 4px solid var(--hcp-up); }
.hcp-label { font-weight: 600; }
.hcp-facts { color: var(--hcp-muted); }
.hcp-machine { color: var(--hcp-muted); font-size: .75rem; }
.hcp:not(.hcp-dense) .hcp-carries { background: var(--hcp-flow-fill); }
.hcp:not(.hcp-dense) .hcp-carries .hcp-facts { color: var(--hcp-flow); }
.hcp-troubled { background: var(--hcp-warn-fill); border-color: var(--hcp-warn); }
.hcp-troubled .hcp-facts { color: var(--hcp-warn); }
.hcp-down { background: var(--hcp-down-fill); border-color: var(--hcp-down); }
.hcp-down .hcp-facts { color: var(--hcp-down); }
.hcp-unknown { border-color: var(--hcp-muted); }
.hcp-leads { display: flex; flex-wrap: wrap; gap: 2px; min-height: 7px; margin-top: .25rem; }
.hcp-lead { width: 7px; height: 7px; border-radius: 50%; background: var(--hcp-lead); }
.hcp-dense { grid-template-columns: repeat(auto-fit, minmax(min(14.5rem, 100%), 1fr)); }
.hcp-dense .hcp-tiles { grid-template-columns: repeat(auto-fill, minmax(6.4rem, 1fr)); }
.hcp-dense .hcp-region { padding: .5rem; }
.hcp-dense .hcp-tile { padding: .2rem .3rem; font-size: .75rem; }
.hcp-dense .hcp-fact { display: block; }
.hcp:not(.hcp-dense) .hcp-fact + .hcp-fact::before { content: " · "; }`;

  /** With more servers than this in one region, tiles are small, and only trouble has a colour. */
  const roomyMax = 6;

  /** @type {[ServerRole, string][]} From the phones down to the homes, as a stream passes them. */
  const lanes = [
    ["edge", "Edges"],
    ["super-peer", "Super-peers"],
    ["directory", "Directories"],
  ];

  /** @type {(classes: string, ...content: (Node | string | undefined)[]) => HTMLElement} */
  const box = (classes, ...content) => {
    const made = document.createElement("div");
    made.className = classes.trim().replace(/\S+/g, "hcp-$&");
    made.append(...content.filter((part) => part !== undefined));
    return made;
  };

  /** @type {(number: number, noun: string) => string} */
  const counted = (number, noun) =>
    `${number.toLocaleString("en")} ${noun}${number === 1 ? "" : "s"}`;

  /** @type {(server: DrawnServer) => string[]} */
  const factsOf = ({ role, state, leads, homes, streams, drained }) => {
    if (state === "down" || state === "unknown") return [state];
    const facts = {
      directory: [leads > 0 ? `leads ${counted(leads, "group")}` : "follows"],
      "super-peer": [counted(homes, "home"), counted(streams, "stream")],
      edge: [counted(streams, "stream")],
    }[role];
    if (drained) return ["drained", ...facts];
    return state === "troubled" ? ["troubled", ...facts] : facts;
  };

  /** @type {(server: DrawnServer, buttonFor?: ButtonFor) => HTMLElement} */
  const tileOf = (server, buttonFor) => {
    const { name, role, state, id, host, release } = server;
    const numbered = `${role} ${name.slice(name.lastIndexOf("/") + 1)}`;
    const label = box("label", server.label ?? id ?? numbered);
    const facts = factsOf(server).map((fact) =>
      Object.assign(document.createElement("span"), { className: "hcp-fact", textContent: fact }),
    );
    const tile = box(
      `tile ${state} ${state === "up" && server.streams > 0 ? "carries" : ""}`,
      box("head", label, buttonFor?.([server])),
      box("facts", ...facts),
    );
    const machine = [host, release].filter(Boolean).join(" · ");
    if (machine) tile.append(box("machine", machine));
    if (role === "directory") {
      const length = state === "down" ? 0 : server.leads;
      tile.append(box("leads", ...Array.from({ length }, () => box("lead"))));
    }
    tile.title = name;
    return tile;
  };

  /** @type {(region: string, servers: DrawnServer[], buttonFor?: ButtonFor) => HTMLElement} */
  const columnOf = (region, servers, buttonFor) => {
    const running = servers.filter(({ state }) => state !== "down");
    /** @type {(role: ServerRole, what: "homes" | "streams") => number} */
    const total = (role, what) =>
      running.reduce((sum, server) => sum + (server.role === role ? server[what] : 0), 0);
    // A stream through an edge passes a super-peer too, so the two counts must not be added.
    const streams = Math.max(total("super-peer", "streams"), total("edge", "streams"));
    const isLost = servers.length > 0 && running.length === 0;
    const hasOwnServers = servers.some(({ role }) => role !== "edge");
    const name = box("name", isLost && hasOwnServers ? `${region} is down` : region);
    const card = box("region", box("head", name, buttonFor?.(servers, region)));
    for (const [role, title] of lanes) {
      const own = servers.filter((server) => server.role === role);
      const tiles = own.map((server) => tileOf(server, buttonFor));
      if (own.length > 0) card.append(box("lane", title), box("tiles", ...tiles));
    }
    const isKnown = running.every(({ state }) => state !== "unknown");
    const homes = total("super-peer", "homes");
    const column = box(
      `column ${isLost ? "lost" : ""} ${streams > 0 ? "flowing" : ""}`,
      box("end", isKnown ? `${counted(streams, "stream")} to players` : "streams unknown"),
      box("wire"),
      card,
      box("wire"),
      box("end", isKnown ? `${counted(homes, "home")} attached` : "homes unknown"),
    );
    column.setAttribute("role", "group");
    column.setAttribute("aria-label", `Region ${region}`);
    return column;
  };

  window.drawCluster = (element, { regions, servers }, buttonFor) => {
    if (!document.getElementById("hcp-styles")) {
      const style = document.createElement("style");
      document.head.append(Object.assign(style, { id: "hcp-styles", textContent: styles }));
    }
    const picture = document.createElement("div");
    picture.className = "hcp";
    for (const region of new Set([...regions, ...servers.map((server) => server.region)])) {
      const own = servers.filter((server) => server.region === region);
      if (own.length > roomyMax) picture.classList.add("hcp-dense");
      picture.append(columnOf(region, own, buttonFor));
    }
    // An unchanged picture stays, and with it the selection, the focus and the animation.
    if (element.firstChild?.isEqualNode(picture)) return;
    // Otherwise the focus goes to the button in the same place, whose label may have changed.
    const focused = [...element.querySelectorAll("button")].findIndex((each) =>
      each.matches(":focus"),
    );
    element.replaceChildren(picture);
    picture.querySelectorAll("button")[focused]?.focus({ preventScroll: true });
  };
}
