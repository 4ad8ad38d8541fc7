// A Vite plugin that builds src/tv into classic scripts for the browsers of TVs from 2018.
// esbuild rewrites newer syntax or fails, and tests/old_browsers.test.ts checks the APIs.

import { buildSync } from "esbuild";
import { readFileSync } from "node:fs";
import type { Plugin } from "vite";

export const oldestChromium = 56;

/** Every screen loads the first part, and the household's TV both, which is at most 60 kB. */
const parts = [
  { entry: "main", script: "tv.js", others: ["tv.html", "tv.css", "icon.svg"], bytesMax: 30_000 },
  { entry: "browse", script: "tv-library.js", others: ["tv-library.css"], bytesMax: 30_000 },
];

export function tvPage(): Plugin {
  return {
    name: "hearth-tv",
    generateBundle() {
      for (const { entry, script, others, bytesMax } of parts) {
        const { outputFiles } = buildSync({
          entryPoints: [`src/tv/${entry}.ts`],
          target: `chrome${oldestChromium}`,
          bundle: true,
          minify: true,
          write: false,
        });
        const source = outputFiles[0]?.contents ?? new Uint8Array();
        const files = [source, ...others.map((name) => readFileSync(`public/${name}`))];
        const bytes = Buffer.concat(files).length;
        if (bytes > bytesMax) this.error(`${script} loads ${bytes} bytes of at most ${bytesMax}`);
        this.emitFile({ type: "asset", fileName: script, source });
      }
    },
  };
}
