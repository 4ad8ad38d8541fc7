// The gateway's page in headless Chromium: locked without the link, then browse, search, play a
// track, seek, play a video, look at a picture; then let a device in, rename it, share a folder,
// take both back; no policy violation, no script error.
//
//   node page_test.mjs READY_FILE LINK [CHROMIUM]
//
// LINK is that of a device called "phone", which waits to be paired; a line on stdin says that it
// has heard that it is in. The library must hold at least one folder, track, video and picture, and
// there must be an account "ben". Speaks the DevTools protocol over a pipe, so that nothing but node
// and Chromium is needed.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const patience_ms = 30_000;

class Browser {
  constructor(program) {
    this.profile = mkdtempSync(join(tmpdir(), "hearth-page-"));
    const flags = [
      "--headless=new", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--mute-audio",
      "--no-first-run", "--disable-background-networking", "--disable-component-update",
      "--disable-sync", "--autoplay-policy=no-user-gesture-required", "--remote-debugging-pipe",
      `--user-data-dir=${this.profile}`, "about:blank",
    ];
    const stdio = ["ignore", "ignore", "ignore", "pipe", "pipe"];
    this.process = spawn(program, flags, { stdio, env: { ...process.env, HOME: this.profile } });
    this.waiting = new Map();
    this.listeners = [];
    this.number = 0;
    this.read(this.process.stdio[4]);
  }

  read(pipe) {
    let text = "";
    pipe.setEncoding("utf8");
    pipe.on("data", (chunk) => {
      const messages = (text + chunk).split("\0");
      text = messages.pop();
      messages.forEach((message) => this.take(JSON.parse(message)));
    });
  }

  take(message) {
    const settle = this.waiting.get(message.id);
    if (settle) {
      this.waiting.delete(message.id);
      settle(message);
    } else {
      this.listeners.forEach((listener) => listener(message));
    }
  }

  async send(method, params = {}, sessionId = undefined) {
    const id = ++this.number;
    const answer = await new Promise((settle) => {
      this.waiting.set(id, settle);
      this.process.stdio[3].write(`${JSON.stringify({ id, method, params, sessionId })}\0`);
    });
    assert.ok(!answer.error, `${method}: ${answer.error?.message}`);
    return answer.result;
  }

  async close() {
    const gone = new Promise((settle) => this.process.once("exit", settle));
    await this.send("Browser.close");
    await gone;
    rmSync(this.profile, { recursive: true, force: true });
  }
}

class Page {
  static async open(browser) {
    const { targetId } = await browser.send("Target.createTarget", { url: "about:blank" });
    const attach = { targetId, flatten: true };
    const { sessionId } = await browser.send("Target.attachToTarget", attach);
    const page = new Page(browser, sessionId);
    await page.send("Page.enable");
    await page.send("Runtime.enable");
    const source = `window.violations = [];
      addEventListener("securitypolicyviolation", (event) => violations.push(event.violatedDirective));`;
    await page.send("Page.addScriptToEvaluateOnNewDocument", { source });
    return page;
  }

  constructor(browser, sessionId) {
    this.browser = browser;
    this.session = sessionId;
    this.errors = [];
    browser.listeners.push(({ method, params }) => {
      if (method === "Runtime.exceptionThrown") {
        this.errors.push(params.exceptionDetails.exception?.description);
      }
    });
  }

  send(method, params) {
    return this.browser.send(method, params, this.session);
  }

  go(url) {
    return this.send("Page.navigate", { url });
  }

  async run(expression) {
    const params = { expression, awaitPromise: true, returnByValue: true, userGesture: true };
    const { result, exceptionDetails } = await this.send("Runtime.evaluate", params);
    assert.ok(!exceptionDetails, `${expression}: ${exceptionDetails?.exception?.description}`);
    return result.value;
  }

  /// Until `expression` is true in the page, whichever document that is by then.
  async until(expression) {
    const end = Date.now() + patience_ms;
    for (;;) {
      // A navigation under way may take the document away from an evaluation.
      const value = await this.run(expression).catch(() => false);
      if (value) {
        return value;
      }
      if (Date.now() > end) {
        const state = await this.run("document.body?.innerText.slice(0, 500)");
        assert.fail(`never: ${expression}\non the page: ${state}`);
      }
      await new Promise((settle) => setTimeout(settle, 50));
    }
  }
}

/// The first item of every kind, with its title; found through the API, as the page does.
const find_items = `(async () => {
  const { ask } = await import("/parts.js");
  const home = (await ask("/homes")).homes.find((one) => one.online).id;
  const found = {};
  const folders = [undefined];
  while (folders.length) {
    const parent = folders.shift();
    const { items } = await ask("/homes/" + home + "/items?limit=500" + (parent ? "&parent=" + parent : ""));
    for (const item of items) {
      found[item.kind] ??= item;
      if (item.kind === "container") {
        folders.push(item.id);
      }
    }
  }
  return found;
})()`;

const playing = (media, from) =>
  `!${media}.paused && !${media}.error && ${media}.readyState >= 2 && ${media}.currentTime > ${from}`;

async function search_and_click(page, item) {
  await page.run(`document.getElementById("words").value = ${JSON.stringify(item.title)};
    document.getElementById("search").requestSubmit()`);
  const card = `[...document.querySelectorAll('button.item[data-kind="${item.kind}"]')].find(
    (one) => one.querySelector(".title").textContent === ${JSON.stringify(item.title)})`;
  await page.until(`!!${card}`);
  await page.run(`${card}.click()`);
}

async function plays_and_seeks(page, item) {
  await search_and_click(page, item);
  const media = `document.getElementById("${item.kind}")`;
  await page.until(playing(media, 0.2));
  const duration = await page.run(`${media}.duration`);
  assert.ok(duration > 1, `duration of ${item.title}: ${duration}`);
  const place = duration * 0.6;
  await page.run(`${media}.currentTime = ${place}`);
  await page.until(playing(media, place + 0.2));
  await page.run(`${media}.currentTime = 0.1; ${media}.play()`);
  await page.until(`${playing(media, 0.2)} && ${media}.currentTime < ${place}`);
}

// ---- the account ----

const says = (words) =>
  `document.getElementById("status").textContent.includes(${JSON.stringify(words)})`;

/// Presses what is labelled so, and answers yes to the question that follows.
async function press_and_confirm(page, label, text) {
  const button = `document.querySelector(${JSON.stringify(`button[aria-label="${label}"]`)})`;
  await page.until(`!!${button}`);
  await page.run(`${button}.click()`);
  await confirm(page, text);
}

async function confirm(page, text) {
  await page.until(`document.getElementById("question").open`);
  if (text !== undefined) {
    await page.run(`document.getElementById("question-text").value = ${JSON.stringify(text)}`);
  }
  await page.run(`document.getElementById("question-yes").click()`);
}

const steps = {
  async "is locked without the link"(page, { gateway }) {
    await page.go(`${gateway}/`);
    await page.until(`document.body.innerText.includes("locked")`);
  },
  async "opens with the link, clicked on another site"(page, { gateway, token }) {
    const link = `${gateway}/login?token=${encodeURIComponent(token)}`;
    await page.go(`${gateway.replace("127.0.0.1", "localhost")}/`);
    await page.until(`location.hostname === "localhost"`);
    await page.run(`location.href = ${JSON.stringify(link)}`);
    await page.until(`location.pathname === "/" && !!document.querySelector("a.item")`);
  },
  async "gets nothing from the API for its cookie alone"(page) {
    assert.equal(await page.run(`fetch("/api/v1/devices").then((answer) => answer.status)`), 401);
  },
  async "browses into a folder and back"(page, { items }) {
    await page.run(`document.querySelector("a.item").click()`);
    const folder = `document.querySelector('a.item[href$="${items.container.id}"]')`;
    await page.until(`!!${folder}`);
    await page.run(`${folder}.click()`);
    const title = JSON.stringify(items.container.title);
    await page.until(`document.getElementById("heading").textContent === ${title}`);
    await page.until(`document.querySelectorAll("#crumbs a").length >= 3`);
    await page.run(`document.querySelectorAll("#crumbs a")[1].click()`);
    await page.until(`!!${folder}`);
  },
  async "searches for exactly what was typed"(page) {
    const heading = `document.getElementById("heading").textContent`;
    for (const words of ["100%", "%41", "why? a/b #1 & ü+"]) {
      await page.run(`document.getElementById("words").value = ${JSON.stringify(words)};
        document.getElementById("search").requestSubmit()`);
      await page.until(`${heading} === ${JSON.stringify(`“${words}”`)}`);
    }
    await page.run(`location.hash = location.hash.split("?")[0] + "?50%"`);
    await page.until(`${heading} === "“50%”"`);
  },
  async "plays a track and seeks"(page, { items }) {
    await plays_and_seeks(page, items.audio);
  },
  async "plays a video and seeks"(page, { items }) {
    await plays_and_seeks(page, items.video);
    assert.ok((await page.run(`document.getElementById("video").videoWidth`)) > 0);
  },
  async "shows a picture"(page, { items }) {
    await search_and_click(page, items.image);
    const picture = `document.getElementById("picture")`;
    await page.until(`${picture}.complete && ${picture}.naturalWidth > 0`);
    await page.run(`document.getElementById("viewer").close()`);
  },
  async "lets a device in by its link"(page, { link }) {
    await page.go(link);
    await page.until(`!document.getElementById("waiting").hidden`);
    const keys = await page.run(`document.getElementById("waiting-keys").textContent`);
    assert.ok(keys.startsWith("Its keys are those of the link."), keys);
    await page.run(`document.getElementById("approve").click()`);
    await page.until(says("phone is in."));
    await once(process.stdin, "data");
  },
  async "renames and revokes a device"(page) {
    await press_and_confirm(page, "Rename phone", "Ann's phone");
    await page.until(says("phone is now called Ann's phone."));
    await press_and_confirm(page, "Revoke Ann's phone");
    await page.until(says("Confirmed by"));
    assert.ok(!(await page.run(`document.getElementById("devices").innerText.includes("phone")`)));
  },
  async "shares a folder and takes it back"(page, { items }) {
    const { title } = items.container;
    await page.run(`document.getElementById("share-folder").value = ${JSON.stringify(title)};
      document.getElementById("share-with").value = "ben";
      document.getElementById("share").requestSubmit()`);
    await confirm(page);
    await page.until(says("ben sees it now."));
    const row = await page.run(`document.getElementById("shares").innerText`);
    assert.ok(row.includes(title) && row.includes("ben, for good"), row);
    await page.run(`document.querySelector("#shares button").click()`);
    await confirm(page);
    await page.until(says("Confirmed by"));
    assert.equal(await page.run(`document.getElementById("shares").children.length`), 0);
  },
  async "labels every control"(page) {
    const unnamed = `[...document.querySelectorAll("button, a, input, select")].filter((one) =>
      !(one.textContent.trim() || one.labels?.length || one.getAttribute("aria-label"))).length`;
    assert.equal(await page.run(unnamed), 0);
  },
  async "breaks neither policy nor script"(page) {
    assert.deepEqual(await page.run("violations"), []);
    assert.deepEqual(page.errors, []);
  },
};

const [ready_file, link, program = "chromium"] = process.argv.slice(2);
const { gateway, token } = JSON.parse(readFileSync(ready_file, "utf8"));
const browser = new Browser(program);
try {
  const page = await Page.open(browser);
  const context = { gateway, token, link };
  for (const [name, step] of Object.entries(steps)) {
    await step(page, context);
    context.items ??= name.startsWith("opens") ? await page.run(find_items) : undefined;
    console.log(`ok: the page ${name}`);
  }
} finally {
  await browser.close();
  process.stdin.destroy();
}
