// The account: its devices, what it shares, who wants to come in, what happened. #/account, and
// #/pair/CODE/KEYS, which is the link of a device that waits. What a person did is said in the
// status line, where the focus goes, too: the button that was pressed may be gone.

import { ask, at, call, make } from "./parts.js";

const events_shown = 20;
const hearing_tries = 10; // a second each; a home that is there hears within five

let is_here = () => false; // until the person goes elsewhere
let device_names = new Map(); // by id
let waiting = null; // the device that was looked up

const when = (time) => new Date(time).toLocaleString();
const device_name = (id) => device_names.get(id) || (id ? id.slice(0, 8) : "");

function tell(words) {
  if (is_here()) {
    at("status").textContent = words;
    at("content").focus();
  }
}

/// Runs what a person wants, and says what went wrong.
async function attempt(wish) {
  try {
    await wish();
  } catch (error) {
    tell(error.message);
  }
}

/// What the person typed, or "" where there was nothing to type; undefined: no.
function question(words, yes, text) {
  at("question-words").textContent = words;
  at("question-yes").textContent = yes;
  at("question-name").hidden = text === undefined;
  at("question-text").value = text ?? "";
  at("question").returnValue = "";
  at("question").showModal();
  at(text === undefined ? "question-no" : "question-text").focus();
  return new Promise((settle) => {
    const closed = () =>
      settle(at("question").returnValue === "yes" ? at("question-text").value : undefined);
    at("question").addEventListener("close", closed, { once: true });
  });
}

function row(title, about, ...buttons) {
  const words = make(
    "span",
    { className: "words" },
    make("span", { className: "title", textContent: title }),
    make("span", { className: "about", textContent: about }),
  );
  return make("li", {}, words, ...buttons);
}

/// Its label says for whom it is: "Revoke" alone would be there many times.
function button(text, what, wish) {
  const element = make("button", { type: "button", textContent: text });
  element.setAttribute("aria-label", `${text} ${what}`);
  element.addEventListener("click", () => attempt(wish));
  return element;
}

// ---- who has heard it ----

function hearing_words(homes, number) {
  const knows = (home) => home.accountEvents >= number;
  const names = (list) => list.map((home) => home.name || "a home").join(", ");
  const heard = homes.filter((home) => home.online && knows(home));
  const not_yet = homes.filter((home) => home.online && !knows(home));
  const away = homes.filter((home) => !home.online);
  return [
    heard.length && `Confirmed by ${names(heard)}.`,
    not_yet.length && `Not confirmed yet by ${names(not_yet)}.`,
    away.length && `Offline: ${names(away)}, which will hear of it within 5 s of being back.`,
  ]
    .filter(Boolean)
    .join(" ");
}

/// `done`, and which homes know of the event that did it.
async function tell_with_homes(done, number) {
  const is_behind = (home) => home.online && !(home.accountEvents >= number);
  for (let tries = 1; is_here(); tries += 1) {
    const homes = (await ask("/homes")).homes.filter((home) => !home.owner);
    tell(`${done} ${hearing_words(homes, number)}`);
    if (tries === hearing_tries || !homes.some(is_behind)) {
      return;
    }
    await new Promise((settle) => setTimeout(settle, 1000));
  }
}

// ---- devices ----

/// All pages of a list.
async function all(path, name) {
  const found = [];
  for (let cursor = ""; cursor !== undefined; ) {
    const page = await ask(`${path}?limit=500${cursor && `&cursor=${cursor}`}`);
    found.push(...page[name]);
    cursor = page.next;
  }
  return found;
}

async function rename(device) {
  const name = await question(`Another name for ${device.name}`, "Rename", device.name);
  if (name && name !== device.name) {
    await ask(`/devices/${device.id}`, { method: "PATCH", body: { name } });
    await refresh();
    tell(`${device.name} is now called ${name}.`);
  }
}

async function revoke(device) {
  const words = `Revoke ${device.name}? It is let in no more, and its keys never come back.`;
  if ((await question(words, "Revoke")) !== undefined) {
    const { event } = await ask(`/devices/${device.id}`, { method: "DELETE" });
    await refresh();
    await tell_with_homes(`${device.name} is revoked.`, event);
  }
}

function device_row(device, manages) {
  const about = device.self ? `${device.kind}, this one` : device.kind;
  const buttons = [
    button("Rename", device.name, () => rename(device)),
    button("Revoke", device.name, () => revoke(device)),
  ];
  return row(device.name, about, ...(manages ? buttons : []));
}

// ---- a device that wants to come in ----

/// A code, or a link that has one and the fingerprint of the keys.
function read_offer(text) {
  const [, code, keys] = text.match(/#\/pair\/([^/]+)\/([0-9a-f]{32})$/i) || [];
  return code ? { code, keys: keys.toLowerCase() } : { code: text.trim() };
}

function facts(entries) {
  return entries.flatMap(([name, value]) => [
    make("dt", { textContent: name }),
    make("dd", { textContent: value }),
  ]);
}

async function look_up(text) {
  at("waiting").hidden = true;
  const { code, keys } = read_offer(text);
  const { answer, etag } = await call(`/pairings/${encodeURIComponent(code)}`);
  waiting = { code: answer.code, name: answer.device.name, etag };
  const is_compared = keys === answer.keys;
  at("waiting-facts").replaceChildren(
    ...facts([
      ["Device", `${answer.device.name} (${answer.device.kind})`],
      ["Place", answer.place || "unknown"],
      ["Words", answer.device.words],
    ]),
  );
  at("waiting-keys").textContent = is_compared
    ? "Its keys are those of the link. Let it in only if the device itself showed it."
    : keys
      ? "Somebody has put in other keys than the link has. Say no."
      : "Does the device show the same words? Where they differ, somebody has put in other keys.";
  at("approve").hidden = Boolean(keys) && !is_compared;
  at("waiting").hidden = false;
  at("waiting").focus();
}

async function approve() {
  await ask(`/pairings/${waiting.code}/approve`, {
    method: "POST",
    headers: { "If-Match": waiting.etag },
  });
  await refresh();
  tell(`${waiting.name} is in.`);
}

async function refuse() {
  await ask(`/pairings/${waiting.code}`, { method: "DELETE" });
  await refresh();
  tell(`${waiting.name} has been told no.`);
}

// ---- shares ----

async function folder_of(share) {
  if (!share.folder) {
    return "all";
  }
  try {
    return (await ask(`/homes/${share.home}/folder?id=${share.folder}`)).path;
  } catch {
    return "a folder that is not there now";
  }
}

async function unshare(share, what) {
  if ((await question(`Share ${what} no more?`, "Revoke")) !== undefined) {
    const { event } = await ask(`/shares/${share.number}`, { method: "DELETE" });
    await refresh();
    await tell_with_homes("It is shared no more.", event);
  }
}

async function share_row(share, manages) {
  const grantee = share.account.name || share.account.words;
  const what = `${device_name(share.home)}: ${await folder_of(share)}`;
  const end = share.expiresAt ? `until ${when(share.expiresAt)}` : "for good";
  const revoke_it = button("Revoke", `${what} for ${grantee}`, () => unshare(share, what));
  return row(what, `${grantee}, ${end}`, ...(manages ? [revoke_it] : []));
}

async function share() {
  const [home, path, name] = ["home", "folder", "with"].map((id) => at(`share-${id}`).value.trim());
  const account = await ask(`/accounts/${encodeURIComponent(name)}`);
  const found = path && (await ask(`/homes/${home}/folder?path=${encodeURIComponent(path)}`));
  const end = at("share-end").value;
  const words =
    `Share ${path || "all"} of ${device_name(home)} with ${account.name}? ` +
    `Its own devices show these words for the account: ${account.words}.`;
  if ((await question(words, "Share")) !== undefined) {
    const body = { home, account: account.id };
    if (found) {
      body.folder = found.id;
    }
    if (end) {
      body.expiresAt = new Date(`${end}T23:59:59`).toISOString().replace(/\.\d+Z$/, "Z");
    }
    await ask("/shares", { method: "POST", body });
    at("share").reset();
    await refresh();
    tell(`${account.name} sees it now.`);
  }
}

// ---- what happened ----

function event_row(event) {
  const what = event.share
    ? `share ${event.share}`
    : [event.name || device_name(event.device), event.kind].filter(Boolean).join(", ");
  const by = event.by ? device_name(event.by) : "the recovery key";
  return row(`${event.what}: ${what}`, `${when(event.at)}, by ${by}`);
}

async function show_events(cursor) {
  const { events, next } = await ask(`/account/events?limit=${events_shown}${cursor}`);
  at("events").append(...events.map(event_row));
  at("more-events").hidden = !next;
  at("more-events").onclick = () => attempt(() => show_events(`&cursor=${next}`));
}

// ---- all of it ----

async function refresh() {
  const [account, devices, shares] = await Promise.all([
    ask("/account"),
    all("/devices", "devices"),
    all("/shares", "shares"),
  ]);
  const { manages } = account;
  device_names = new Map(devices.map((device) => [device.id, device.name]));
  devices.sort((one, other) => one.name.localeCompare(other.name));
  const share_rows = await Promise.all(shares.map((each) => share_row(each, manages)));
  if (!is_here()) {
    return;
  }
  at("heading").textContent = `Account ${account.name}`;
  at("account-words").textContent = account.words;
  for (const element of document.querySelectorAll(".managing")) {
    element.hidden = !manages;
  }
  at("looking").hidden = manages;
  at("waiting").hidden = true;
  at("offer").value = "";
  at("devices").replaceChildren(...devices.map((device) => device_row(device, manages)));
  at("shares").replaceChildren(...share_rows);
  at("unshared").hidden = shares.length > 0;
  const homes = devices.filter((device) => device.kind === "home");
  at("share-home").replaceChildren(
    ...homes.map((home) => make("option", { value: home.id, textContent: home.name })),
  );
  at("events").replaceChildren();
  await show_events("");
  at("status").textContent = "";
  at("account").hidden = false;
}

/// `link` is that of a device that wants to come in, if any; `here` tells whether the person stays.
export async function show_account(link, here) {
  is_here = here;
  await refresh();
  if (link && is_here()) {
    at("offer").value = link;
    await attempt(() => look_up(link));
  }
}

function on_submit(form, wish) {
  at(form).addEventListener("submit", (event) => {
    event.preventDefault();
    attempt(wish);
  });
}

on_submit("look-up", () => look_up(at("offer").value));
on_submit("share", share);
at("approve").addEventListener("click", () => attempt(approve));
at("refuse").addEventListener("click", () => attempt(refuse));
