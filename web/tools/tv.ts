// A Vite plugin that builds src/tv into one classic script for the browsers of TVs from 2018.
// esbuild rewrites newer syntax or fails, and tests/old_browsers.test.ts checks the APIs.

import { buildSync } from "esbuild";
import { readFileSync } from "node:fs";
import type { Plugin } from "vite";

export const oldestChromium = 56;
const pageBytesMax = 30_000;

export function tvPage(): Plugin {
  return {
    name: "hearth-tv",
    generateBundle() {
      const { outputFiles } = buildSync({
        entryPoints: ["src/tv/main.ts"],
        target: `chrome${oldestChromium}`,
        bundle: true,
        minify: true,
        write: false,
      });
      const source = outputFiles[0]?.contents ?? new Uint8Array();
      const others = ["tv.html", "tv.css", "icon.svg"].map((name) =>
        readFileSync(`public/${name}`),
      );
      const bytes = Buffer.concat([source, ...others]).length;
      if (bytes > pageBytesMax) this.error(`/tv has ${bytes} bytes, and may have ${pageBytesMax}`);
      this.emitFile({ type: "asset", fileName: "tv.js", source });
    },
  };
}
