// node tests/run.js NAME: runs tests/NAME.test.ts. It is bundled, because the app has JSX.
// With NAME,NAME the files share one process and one site, and run their tests in that order.

import { buildSync } from "esbuild";

const names = process.argv[2];
const outfile = `node_modules/.cache/tests/${names}.mjs`;
const imports = names.split(",").map((name) => `import "./${name}.test.ts";`);
const stdin = { contents: imports.join("\n"), resolveDir: "tests" };
const options = { bundle: true, platform: "node", format: "esm", packages: "external" };
buildSync({ ...options, stdin, outfile, sourcemap: "inline" });
process.setSourceMapsEnabled(true);
await import(`../${outfile}`);
