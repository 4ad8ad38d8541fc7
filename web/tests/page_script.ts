import { buildSync } from "esbuild";

/** Bundles tests/NAME_page.ts. The script gives a page that file's exports as `window[name]`. */
export const pageScript = (name: string): string =>
  buildSync({
    entryPoints: [`tests/${name}_page.ts`],
    bundle: true,
    write: false,
    globalName: name,
    footer: { js: `window.${name} = ${name};` },
  }).outputFiles[0]?.text ?? "";
