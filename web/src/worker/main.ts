// The service worker. It only keeps a copy of the app, so that the app opens without a network.
// Requests for the API and for media are none of its business.

import { isFromHome, uncachedApp } from "../api/sender";

/** Set by tools/worker.ts. Each build has a version of its own, so the browser notices it. */
declare const BUILD: { version: string; paths: string[]; catalogues: string[] };

// TypeScript cannot have the types of a worker beside those of a page.
interface WorkerEvent {
  request: Request;
  waitUntil(work: Promise<unknown>): void;
  respondWith(response: Promise<Response>): void;
  addRoutes?(routes: object[]): Promise<void>;
}

const worker = self as unknown as {
  addEventListener(name: string, handle: (event: WorkerEvent) => void): void;
  skipWaiting(): Promise<void>;
  clients: { claim(): Promise<void> };
};

/** A proxy's page must not become a part of the app. */
async function fetchFile(path: string): Promise<[string, Response]> {
  for (const cache of ["default", "reload"] as const) {
    const response = await fetch(path, { cache });
    if (response.ok && isFromHome(response))
      return [path, new Response(await response.blob(), response)];
  }
  throw new TypeError(path);
}

async function copyApp(): Promise<void> {
  const cache = await caches.open(BUILD.version);
  const language = new URLSearchParams(location.search).get("language");
  const catalogue = BUILD.catalogues.filter((path) => path.endsWith(`-${language}.js`));
  const copy = async () => {
    const files = await Promise.all([...BUILD.paths, ...catalogue].map(fetchFile));
    await Promise.all(files.map(([path, response]) => cache.put(path, response)));
  };
  await copy().catch(async (error: unknown) => {
    if ((await cache.keys()).length === 0) await caches.delete(BUILD.version);
    throw error;
  });
  await worker.skipWaiting();
}

/** The last copy stays, because a page that plays on still loads its parts from there. */
async function dropOldCopies(): Promise<void> {
  const old = (await caches.keys()).filter((name) => name !== BUILD.version).slice(0, -1);
  await Promise.all(old.map((name) => caches.delete(name)));
  await worker.clients.claim();
}

async function answer(request: Request, path: string): Promise<Response> {
  const cacheName = path.startsWith("/assets/") ? undefined : BUILD.version;
  const copy = await caches.match(path, { cacheName, ignoreVary: true }).catch(() => undefined);
  return copy ?? fetch(request);
}

worker.addEventListener("install", (event) => {
  // Where the browser knows this, those requests do not even wake the worker.
  const bypass = (folder: string) => ({
    condition: { urlPattern: `/${folder}/*` },
    source: "network",
  });
  event.addRoutes?.(["api", "media", "art"].map(bypass)).catch(() => {});
  event.waitUntil(copyApp());
});

worker.addEventListener("activate", (event) => event.waitUntil(dropOldCopies()));

worker.addEventListener("fetch", (event) => {
  const { origin, pathname, search } = new URL(event.request.url);
  if (pathname + search === uncachedApp) return;
  const isOfApp = BUILD.paths.includes(pathname) || pathname.startsWith("/assets/");
  if (event.request.method !== "GET" || origin !== location.origin || !isOfApp) return;
  event.respondWith(answer(event.request, pathname));
});
