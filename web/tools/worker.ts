// A Vite plugin that builds src/worker into worker.js, with the list of the app's files.

import { buildSync } from "esbuild";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import type { Plugin } from "vite";

const publicFiles = ["icon.svg", "icon-192.png", "icon-512.png", "manifest.webmanifest"];

export function serviceWorker(): Plugin {
  return {
    name: "hearth-worker",
    enforce: "post",
    generateBundle(_, bundle) {
      const files = Object.keys(bundle).filter((name) => name.startsWith("assets/"));
      const assets = files.filter((name) => !/^assets\/words-\w+\/(app|tv)-/.test(name));
      const catalogues = files
        .filter((name) => /\/app-\w+\.js$/.test(name) && !assets.includes(name))
        .map((name) => `/${name}`);
      const paths = ["", ...publicFiles, ...assets.sort()].map((name) => `/${name}`);
      // The names of assets change with their content.
      const hash = createHash("sha256").update(paths.join()).update(readFileSync("index.html"));
      for (const name of publicFiles) hash.update(readFileSync(`public/${name}`));
      const version = hash.digest("hex").slice(0, 20);
      const { outputFiles } = buildSync({
        entryPoints: ["src/worker/main.ts"],
        define: { BUILD: JSON.stringify({ version, paths, catalogues }) },
        target: ["es2020", "safari15"],
        bundle: true,
        minify: true,
        write: false,
      });
      this.emitFile({ type: "asset", fileName: "worker.js", source: outputFiles[0]?.text ?? "" });
    },
  };
}
