// node tests/run.js NAME: runs tests/NAME.test.ts. Node 18 and 20 cannot read TypeScript.

import { buildSync } from "esbuild";

const name = process.argv[2];
const outfile = `node_modules/.cache/tests/${name}.mjs`;
const options = { bundle: true, platform: "node", format: "esm", packages: "external" };
buildSync({ ...options, entryPoints: [`tests/${name}.test.ts`], outfile, sourcemap: "inline" });
process.setSourceMapsEnabled(true);
await import(`../${outfile}`);
