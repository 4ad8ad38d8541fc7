// @ts-check
// The cluster's page: it asks its server again and again, and shows the picture and the findings.

export {}; // It is a module.

/** The server answers from a directory's memory, so asking often costs the cluster little. */
const pauseMs = 250;

// The token leaves the address bar, and stays with this tab.
function takeToken() {
  if (!/^#\w+$/.test(location.hash)) return;
  sessionStorage.setItem("token", location.hash.slice(1));
  history.replaceState(null, "", "/");
}

/** @type {PageTools["part"]} */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * @template Answer
 * @param {string} path
 * @returns {Promise<Answer>}
 */
async function ask(path, method = "GET") {
  const headers = { Authorization: `Bearer ${sessionStorage.getItem("token")}` };
  const answer = await fetch(`/api/${path}`, { method, headers }).catch(() => {
    throw new Error(
      "The command that serves this page has ended. Run it again, and open its link.",
    );
  });
  const body = /** @type {unknown} */ (await answer.json());
  if (!answer.ok) throw new Error(/** @type {{ detail: string }} */ (body).detail);
  return /** @type {Answer} */ (body);
}

/** @type {PageTools["write"]} */
function write(element, text) {
  if (element.dataset.text === text) return element;
  const pieces = text.split("`").map((piece, at) => (at % 2 === 0 ? piece : make("code", piece)));
  element.dataset.text = text;
  element.replaceChildren(...pieces);
  element.hidden = text === "";
  return element;
}

/** @type {(tag: string, ...content: (Node | string)[]) => HTMLElement} */
function make(tag, ...content) {
  const made = document.createElement(tag);
  made.append(...content);
  return made;
}

/** @type {(answer: ClusterAnswer) => DrawnServer[]} */
function serversOf({ servers = [], findings = [], demo: isDemo }) {
  // A finding is about the first server that it names.
  const troubled = new Set(findings.map(({ text }) => /\b[0-9a-f]{8}/.exec(text)?.[0]));
  /** @type {Map<string, number>} */
  const counts = new Map();
  return servers.map((server) => {
    // An edge that is down has no region if the signer of its permit has left.
    const region = server.region || "Region unknown";
    const kind = `${region}/${server.role}`;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    const name = `${kind}/${counts.get(kind)}`;
    const state = troubled.has(server.id) || server.drained ? "troubled" : "up";
    const number = counts.get(kind) === 1 ? "" : ` ${counts.get(kind)}`;
    // A visitor of the demo cannot tell servers apart by their ids.
    const label = isDemo ? `${region} ${server.role}${number}` : server.id;
    return { ...server, region, name, label, state: server.up ? state : "down" };
  });
}

let findingsShown = "";

/** @type {(answer: ClusterAnswer, servers: DrawnServer[]) => void} */
function showFindings({ findings, warnings = [], demo: isDemo }, servers) {
  // The picture is some seconds ahead of the findings, which must not contradict it meanwhile.
  // No finding need follow for an edge, because no node list has it.
  const missing = servers.filter(({ state }) => state === "down");
  // The three roles of one server have the same host, and count once.
  const down = new Set(missing.map(({ host, name }) => (host?.length ? host : name))).size;
  const isKnown = findings && (findings.length > 0 || missing.every(({ role }) => role === "edge"));
  const count = findings?.length ?? 0;
  const verdict = count > 0 ? `${count} finding${count === 1 ? "" : "s"}` : "Healthy";
  write(part("verdict"), down > 0 ? `${down} down` : findings ? verdict : "");
  part("verdict").classList.toggle("bad", down + count > 0);

  // Rebuilding the list would close the runbook that somebody reads.
  const wanted = JSON.stringify([findings, warnings, isKnown]);
  if (wanted === findingsShown) return;
  findingsShown = wanted;
  /** @type {(className: string, text: string) => HTMLElement} */
  const item = (className, text) => Object.assign(write(make("li"), text), { className });
  const items = (findings ?? []).map(({ text, alert, runbook }) => {
    // The numbers of Raft groups tell a visitor nothing.
    const shown = item("", isDemo ? text.replace(/^group [\d, ]+:/, "For some accounts:") : text);
    const title = make("summary", `Runbook: ${alert}`);
    if (runbook) shown.append(make("details", title, write(make("p"), runbook)));
    return shown;
  });
  if (!isKnown)
    items.push(item("note", "The findings of `hearth cluster check` are not known yet."));
  else if (count === 0) items.push(item("good", "`hearth cluster check` finds nothing wrong."));
  items.push(...warnings.map((text) => item("note", `Warning: ${text}`)));
  part("findings").replaceChildren(...items);
}

/** @type {Demo | undefined} */
let demo;
/** @type {DrawnServer[]} It outlasts an error, so that the demo's buttons stay. */
let servers = [];

async function look() {
  /** @type {ClusterAnswer} */
  const answer = await ask("cluster");
  if (answer.demo && !demo) {
    demo = (await import("./demo.js")).startDemo({ ask, part, write }, answer.demo.hasSampleHome);
  }
  const unknown = { state: /** @type {const} */ ("unknown"), leads: 0, homes: 0, streams: 0 };
  servers = answer.error ? servers.map((each) => ({ ...each, ...unknown })) : serversOf(answer);
  servers = (await demo?.follow(servers)) ?? servers;
  part("cluster").hidden = false;
  part("cluster").classList.remove("stale");
  if (answer.name && !answer.demo) {
    const name = answer.domain ? `${answer.domain} (${answer.name})` : answer.name;
    write(part("name"), name);
    document.title = `${name} · Hearth cluster`;
  }
  window.drawCluster(part("picture"), { regions: [], servers }, demo?.buttonFor);
  showFindings(answer, servers);
  if (answer.error && demo) return "No directory is running, so nobody can find a home.";
  return answer.error ?? "";
}

/** @type {(error: Error) => string} Without its server, the page knows nothing about the present. */
function showEnd({ message }) {
  part("cluster").classList.add("stale");
  for (const id of ["verdict", "film-about", "lose"]) write(part(id), "");
  return message;
}

takeToken();
addEventListener("hashchange", takeToken);
for (;;) {
  if (!document.hidden) {
    const error = await look().catch(showEnd);
    write(part("error"), error);
  }
  await new Promise((settle) => setTimeout(settle, pauseMs));
}
