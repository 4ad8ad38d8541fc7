import js from "@eslint/js";
import { createNodeResolver, importX } from "eslint-plugin-import-x";
import { defineConfig } from "eslint/config";
import typescript from "typescript-eslint";
import { textsRule } from "./tools/texts_rule.js";

// The layers of src/, from the top. A file imports only from its own folder and from the rows
// below, and never from the TV's page, which is built by itself. README.md describes the folders.
const layers = [
  ["main.tsx"],
  ["shell.tsx"],
  ["settings"],
  ["pages"],
  ["player_controls"],
  ["items"],
  ["keeping"],
  ["player"],
  ["library", "household", "gapless"],
  ["ui"],
  ["state"],
  ["requests", "tv"],
  ["store", "worker"],
  ["text", "play_rules"],
  ["words"],
  ["api", "browser", "styles", "hls.d.ts"],
];

const zones = layers.flatMap((row, at) =>
  row.map((name) => ({
    target: `src/${name}`,
    from: "src",
    except: [
      name,
      ...layers
        .slice(at + 1)
        .flat()
        .filter((below) => below !== "tv"),
    ],
    message: "Import only from the layers below, which eslint.config.js lists.",
  })),
);

const markup = {
  selector: "[name=/^(dangerouslySetInnerHTML|innerHTML|outerHTML|insertAdjacentHTML)$/]",
  message: "Titles and names come from files and from other people. Render them as text.",
};

const literalSleep = {
  selector: "CallExpression[callee.property.name='waitForTimeout'] > Literal",
  message: "Wait for a condition, or name the wait.",
};

const client = "src/requests/client.ts";
const network = [
  "fetch",
  "fetchLater",
  "XMLHttpRequest",
  "EventSource",
  "WebSocket",
  "WebTransport",
];
const useClient = `Send requests through ${client}.`;

const urlField = "/^(media|transcode|hls|zip|lyrics|thumbnail|art|poster|backdrop)Url$/";
// `url` is too common a name to forbid, so a film's plan is known only by its usual name.
const planName = "/^(plan|subtitles)$/";
const mediaUrls = {
  selector: [
    `MemberExpression[property.name=${urlField}]`,
    `MemberExpression[property.value=${urlField}]`,
    `ObjectPattern > Property[key.name=${urlField}]`,
    `MemberExpression[property.name="url"][object.name=${planName}]`,
    `MemberExpression[property.name="url"][object.property.name=${planName}]`,
    `VariableDeclarator[init.name=${planName}] > ObjectPattern > Property[key.name="url"]`,
  ].join(", "),
  message: `Take URLs of media from ${client}.`,
};

export default defineConfig(
  { ignores: ["dist", "generated", "public", "eslint.config.js", "tests/run.js", "tools/*.js"] },
  js.configs.recommended,
  typescript.configs.recommendedTypeChecked,
  {
    languageOptions: {
      parserOptions: { projectService: true },
    },
    rules: {
      "@typescript-eslint/no-floating-promises": [
        "error",
        { allowForKnownSafeCalls: [{ from: "package", name: "test", package: "node:test" }] },
      ],
      eqeqeq: "error",
      "max-depth": ["error", 4],
      "max-lines": ["error", 500],
      "max-lines-per-function": ["error", 70],
      "max-params": ["error", 5],
      "no-restricted-syntax": ["error", markup, literalSleep],
    },
  },
  // tsc knows the browser's globals, and checks these scripts by their JSDoc types.
  { files: ["cluster/*.js"], rules: { "no-undef": "off" } },
  {
    files: ["src/**/*.{ts,tsx}"],
    plugins: { "import-x": importX, hearth: { rules: { texts: textsRule } } },
    settings: {
      "import-x/extensions": [".ts", ".tsx"],
      "import-x/resolver-next": [createNodeResolver({ extensions: [".ts", ".tsx"] })],
    },
    rules: {
      "hearth/texts": "error",
      // Both count dynamic imports. A circle through `import type` passes, as the build drops it.
      "import-x/no-cycle": ["error", { ignoreExternal: true }],
      // A type written as `import("…").Name` would escape the next rule.
      "@typescript-eslint/consistent-type-imports": "error",
      "import-x/no-restricted-paths": ["error", { basePath: import.meta.dirname, zones }],
    },
  },
  {
    files: ["src/**/*.{ts,tsx}"],
    ignores: [client, "src/tv/*", "src/worker/*"],
    rules: {
      "no-restricted-globals": ["error", ...network.map((name) => ({ name, message: useClient }))],
      "no-restricted-properties": [
        "error",
        { property: "sendBeacon", message: useClient },
        ...["window", "self", "globalThis"].flatMap((object) =>
          network.map((property) => ({ object, property, message: useClient })),
        ),
      ],
      "no-restricted-syntax": ["error", markup, mediaUrls],
    },
  },
  {
    files: ["src/**/*.{ts,tsx}"],
    ignores: zones.map(({ target }) => (target.includes(".") ? target : `${target}/*.*`)),
    rules: {
      "no-restricted-syntax": [
        "error",
        { selector: "Program", message: "This file is in none of the layers of eslint.config.js." },
      ],
    },
  },
);
