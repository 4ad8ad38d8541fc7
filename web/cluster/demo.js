// @ts-check
// What only the page of `hearth up` has: windows on its home, a film, and buttons to kill servers.

/** The drill that rehearses the loss of each. */
const drills = {
  region: "region-loss-hard",
  regions: "two-region-loss",
  directory: "directory-leader-crash",
  "super-peer": "superpeer-crash-midstream",
  edge: "edge-crash",
};

/** A seek takes up to this long while all servers are up, so only a longer one is a pause. */
const usualSeekMs = 1000;

/**
 * Says what a loss has caused. Once that `isOver`, later changes are no longer its effects.
 * @typedef {(servers: DrawnServer[], isOver: boolean) => string[]} Measurement
 */

/** @type {(ms: number) => string} */
const seconds = (ms) => `${(ms / 1000).toFixed(1)} s`;
/** @type {(servers: DrawnServer[], what: "leads" | "streams") => number} */
const total = (servers, what) => servers.reduce((sum, server) => sum + server[what], 0);

/** @type {(tools: PageTools, id: string, work: Promise<unknown>) => void} */
function reportTo({ part, write }, id, work) {
  write(part(id), "");
  work.catch((/** @type {Error} */ error) => write(part(id), error.message));
}

/** @type {(tools: PageTools) => void} */
function offerWindows(tools) {
  const { ask, part, write } = tools;
  const sizes = { player: "", phone: "width=390,height=800", tv: "width=960,height=540" };
  for (const [kind, size] of Object.entries(sizes)) {
    const show = async () => {
      /** @type {{ url: string }} */
      const { url } = await ask(`demo/windows/${kind}`, "POST");
      open(url, "_blank", `noopener,${size}`);
      if (kind === "tv") part("tv-form").hidden = false;
    };
    part(kind).onclick = () => reportTo(tools, "home-error", show());
  }
  const form = /** @type {HTMLFormElement} */ (part("tv-form"));
  const approve = async () => {
    const code = /** @type {string} */ (new FormData(form).get("code"));
    await ask(`demo/tvs/${encodeURIComponent(code)}`, "POST");
    form.reset();
    form.hidden = true;
    part("tv").focus();
    write(part("tv-about"), "The TV is approved. Use the arrow keys and Enter there.");
  };
  form.onsubmit = (event) => {
    event.preventDefault();
    reportTo(tools, "home-error", approve());
  };
  part("home").hidden = false;
}

/** @type {(tools: PageTools) => DemoFilm} */
function playFilm({ ask, part, write }) {
  const video = /** @type {HTMLVideoElement} */ (part("film"));
  let pausedMs = 0;
  let since = 0;
  let place = 0;
  let graceMs = 0;
  const stall = () => {
    if (!since) [since, graceMs] = [performance.now(), video.seeking ? usualSeekMs : 0];
  };
  const stalledMs = () => {
    const waitedMs = since && performance.now() - since;
    return pausedMs + (waitedMs > graceMs ? waitedMs : 0);
  };
  video.onwaiting = stall;
  const endStall = () => ([pausedMs, since] = [stalledMs(), 0]);
  video.onplaying = endStall;
  video.onpause = () => video.error ?? endStall();
  const isPaused = () => video.paused && video.played.length > 0 && !video.ended && !video.error;
  /** @type {(why: string) => void} */
  const retry = (why) => {
    write(part("film-error"), why);
    stall();
    setTimeout(start, 1000);
  };
  const load = async () => {
    /** @type {{ title: string, url: string }} */
    const { title, url } = await ask("demo/film");
    video.ariaLabel = title;
    // Each query makes another URL, which the browser cannot play from its cache without a stream.
    video.src = `${url}?start=${Date.now()}#t=${place}`;
  };
  const start = () => void load().catch((/** @type {Error} */ { message }) => retry(message));
  video.onloadeddata = () => write(part("film-error"), "");
  video.onended = () => {
    place = 0;
    start();
  };
  // The gateway gives up when no super-peer is left, so the film is loaded again at its place.
  video.onerror = () => {
    place = video.currentTime || place;
    const text = `${video.ariaLabel} does not play. It needs a super-peer, and a format of this browser.`;
    retry(place === 0 ? text : "");
  };
  start();
  return { stalledMs, isPaused };
}

/**
 * Begins to measure the loss of `lost`, by the snapshots that follow.
 * @param {DrawnServer[]} lost
 * @param {DrawnServer[]} before
 * @param {DemoFilm} film
 * @returns {Measurement}
 */
function measure(lost, before, { stalledMs, isPaused }) {
  const [began, stalledBefore] = [performance.now(), stalledMs()];
  const ids = new Set(lost.map(({ id }) => id));
  const led = total(lost, "leads");
  const carriers = lost.filter(({ role, streams }) => role === "super-peer" && streams > 0);
  let moved = "";
  let elected = "";
  let wasPaused = isPaused();
  return (servers, isOver) => {
    const pause = seconds(stalledMs() - stalledBefore);
    const isUnharmed = pause === seconds(0);
    wasPaused ||= isUnharmed && !isOver && isPaused();
    const played = isUnharmed ? "The film did not pause." : `The film paused for ${pause}.`;
    const paused = wasPaused ? "The film was not playing." : played;
    if (isOver) return [led > 0 ? elected : "", carriers.length > 0 ? moved : "", paused];
    const after = seconds(performance.now() - began);
    const others = servers.filter(({ id }) => !ids.has(id));
    const heir = others.find(
      ({ id, streams }) => streams > (before.find((each) => each.id === id)?.streams ?? 0),
    );
    if (heir) moved ||= `The stream moved to the region ${heir.region} within ${after}.`;
    if (total(others, "leads") >= total(before, "leads")) {
      elected ||= `Other directories took over the accounts within ${after}.`;
    }
    return [
      led > 0 ? elected || "Some accounts wait for another directory …" : "",
      carriers.length > 0 ? moved || "The film has lost its stream …" : "",
      paused,
    ];
  };
}

/** @type {(tools: PageTools, drill: keyof typeof drills) => void} */
function nameDrill({ part, write }, drill) {
  write(part("drill"), `hearth drill run ${drills[drill]} --seeds 20 --report out`);
}

/** @type {(tools: PageTools, processes: DemoServer[], verb: "kill" | "start") => void} */
function order(tools, processes, verb) {
  const orders = processes.map(({ name }) => tools.ask(`demo/servers/${name}/${verb}`, "POST"));
  reportTo(tools, "order-error", Promise.all(orders));
}

/**
 * While no directory answers, the supervisor still knows which servers there are, and which are down.
 * @type {(servers: DrawnServer[], processes: DemoServer[]) => DrawnServer[]}
 */
function withSupervisorsView(servers, processes) {
  /** @type {(process: DemoServer) => DrawnServer} */
  const drawn = ({ id, name, role, region }) => ({
    ...{ id: id.slice(0, 8), name, role, region, label: `${region} ${role}` },
    ...{ state: "unknown", leads: 0, homes: 0, streams: 0 },
  });
  return (servers.length > 0 ? servers : processes.map(drawn)).map((server) => {
    const process = processes.find(({ id }) => id.slice(0, 8) === server.id);
    return process?.state === "down" && server.state === "unknown"
      ? { ...server, state: "down" }
      : server;
  });
}

/** @type {(tools: PageTools, hasSampleHome: boolean) => Demo} */
export function startDemo(tools, hasSampleHome) {
  const { ask, part, write } = tools;
  if (hasSampleHome) offerWindows(tools);
  const film = playFilm(tools);
  /** @type {DemoServer[]} */
  let processes = [];
  /** @type {DrawnServer[]} */
  let all = [];
  /** @type {Measurement} */
  let measured = () => [];
  let isOver = false;
  /** @type {(servers: DrawnServer[]) => DemoServer[]} */
  const processesOf = (servers) =>
    processes.filter((each) => servers.some(({ id }) => each.id.slice(0, 8) === id));
  /** @type {(process: DemoServer) => boolean} */
  const isKilled = ({ state }) => state === "down";

  /** @type {(servers: DrawnServer[], region?: string) => void} */
  const kill = (servers, region) => {
    const lost = all.filter(({ id }) => servers.some((server) => server.id === id));
    [measured, isOver] = [measure(lost, all, film), false];
    const isSecond = processesOf(all.filter((each) => each.region !== region)).some(isKilled);
    nameDrill(tools, region ? (isSecond ? "regions" : "region") : (lost[0]?.role ?? "region"));
    order(tools, processesOf(lost), "kill");
  };
  /** @type {(killed: DemoServer[]) => void} */
  const start = (killed) => {
    isOver = true;
    order(tools, killed, "start");
  };

  nameDrill(tools, "region");
  part("disaster").hidden = part("drills").hidden = false;
  return {
    buttonFor(servers, region) {
      const own = processesOf(servers);
      const isDown = own.every(isKilled);
      const button = document.createElement("button");
      const [toKill, toStart] = region ? ["Lose", "Bring back"] : ["Kill", "Start"];
      button.textContent = isDown ? toStart : toKill;
      button.ariaLabel = `${button.textContent} ${region ?? servers[0]?.name}`;
      button.onclick = () => (isDown ? start(own) : kill(servers, region));
      return own.length > 0 ? button : undefined;
    },
    async follow(servers) {
      processes = await ask("demo/servers");
      all = withSupervisorsView(servers, processes);
      part("edges-about").hidden = !all.some(({ role }) => role === "edge");
      const carrier = all.find(({ role, streams }) => role === "super-peer" && streams > 0)?.region;
      const where = carrier && `The film streams through the region ${carrier}.`;
      const isKnown = all.every(({ state }) => state !== "unknown");
      write(part("film-about"), where ?? (isKnown ? "No stream passes the servers now." : ""));
      const killed = processes.filter(isKilled);
      // The button stays while no stream passes, or it would lose the focus.
      const target = carrier ?? all[0]?.region;
      const carrying = all.filter(({ region }) => region === target);
      const lose = carrier ? `Lose the region ${carrier}` : "Lose a region";
      write(part("lose"), killed.length > 0 ? "Bring everything back" : lose);
      part("lose").onclick = () => (killed.length > 0 ? start(killed) : kill(carrying, target));
      const lines = measured(all, isOver).map((line) => write(document.createElement("p"), line));
      part("measured").replaceChildren(...lines);
      return all;
    },
  };
}
