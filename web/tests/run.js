// node tests/run.js NAME: runs tests/NAME.test.ts. It is bundled, because the app has JSX.

import { buildSync } from "esbuild";

const name = process.argv[2];
const outfile = `node_modules/.cache/tests/${name}.mjs`;
const options = { bundle: true, platform: "node", format: "esm", packages: "external" };
buildSync({ ...options, entryPoints: [`tests/${name}.test.ts`], outfile, sourcemap: "inline" });
process.setSourceMapsEnabled(true);
await import(`../${outfile}`);
