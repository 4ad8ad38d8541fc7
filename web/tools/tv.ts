// A Vite plugin that builds src/tv into classic scripts for the browsers of TVs from 2018.
// A spread in an object would add 500 bytes of helpers to a script, so they use `Object.assign`.
// esbuild rewrites newer syntax or fails, and tests/old_browsers.test.ts checks the APIs.

import { buildSync, transformSync } from "esbuild";
import { readFileSync } from "node:fs";
import type { Plugin } from "vite";

export const oldestChromium = 56;

/** Every screen loads the first part, and the household's TV both. */
const parts = [
  { entry: "main", script: "tv.js", others: ["tv.html", "icon.svg"], bytesMax: 30_000 },
  { entry: "browse", script: "tv-library.js", others: [], bytesMax: 30_000 },
];
/** Both parts, with the largest catalogue and the script that loads it. */
const allBytesMax = 60_000;

/** Of the scripts' classes. No other script or JSON has these names, so they can be shortened. */
const privateMembers =
  /^(actions|isOnTabs|placeAt|pageBox|menuBox|isStarting|tabCells|nowPlaying|showMenu|setOpen|openPlace|addGrid|addButtons|playButtons|playText|whole|container|lettered|shelves|describe|addViewers|addRow|onHistoryBack|hero|stack|tabs|places|root|menu|isCueing|isPaused|setPaused|usesSpare|failures|failedRound|finishedUrl|onChange|isSent|hasFallback)$/;

export function classicScript(entry: string, define?: Record<string, string>): string {
  const { outputFiles } = buildSync({
    entryPoints: [entry],
    define,
    target: `chrome${oldestChromium}`,
    // These save a kilobyte. Chromium has had untagged templates since version 41.
    supported: { "template-literal": true },
    tsconfigRaw: { compilerOptions: { strict: true, useDefineForClassFields: false } },
    charset: "utf8",
    bundle: true,
    minify: true,
    mangleProps: privateMembers,
    write: false,
  });
  return outputFiles[0]?.text ?? "";
}

function styleOf(sheet: string): string {
  const options = { loader: "css", target: `chrome${oldestChromium}`, minify: true } as const;
  return transformSync(readFileSync(`src/styles/${sheet}`), options).code;
}

export const tvSources = () => parts.map(({ entry }) => classicScript(`src/tv/${entry}.ts`));

export function tvPage(): Plugin {
  return {
    name: "hearth-tv",
    generateBundle(_, bundle) {
      const sizes = (name: RegExp) =>
        Object.values(bundle).map((file) =>
          file.type === "asset" && name.test(file.fileName) ? Buffer.byteLength(file.source) : 0,
        );
      let all = Math.max(...sizes(/^language\.js$/)) + Math.max(...sizes(/\/tv-\w+\.js$/));
      const sources = tvSources();
      for (const [at, { script, others, bytesMax }] of parts.entries()) {
        const source = sources[at] ?? "";
        const files = others.map((name) => readFileSync(`public/${name}`, "utf8"));
        const sheet = script.replace(".js", ".css");
        const style = styleOf(sheet);
        this.emitFile({ type: "asset", fileName: sheet, source: style });
        const bytes = Buffer.byteLength(source + style + files.join(""));
        if (bytes > bytesMax) this.error(`${script} loads ${bytes} bytes of at most ${bytesMax}`);
        this.emitFile({ type: "asset", fileName: script, source });
        all += bytes;
      }
      const history = classicScript("src/tv/history.ts"); // It is loaded on demand.
      this.emitFile({ type: "asset", fileName: "tv-history.js", source: history });
      this.emitFile({
        type: "asset",
        fileName: "tv-history.css",
        source: styleOf("tv-history.css"),
      });
      if (all > allBytesMax) this.error(`the TV loads ${all} bytes of at most ${allBytesMax}`);
      this.info(`the TV loads ${all} bytes`);
    },
  };
}
