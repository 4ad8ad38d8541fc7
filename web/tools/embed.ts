// A Vite plugin that writes the built app as C++, for nodes/home/api/page.

import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import type { Plugin } from "vite";

/** Smaller blocks than the default's follow the changing statistics of a bundle better. */
const tightest = { level: 9, memLevel: 6 };

const types: Record<string, string> = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".webmanifest": "application/manifest+json",
};

function pathsBelow(root: string, folder = ""): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    return entry.isDirectory() ? pathsBelow(root, path) : [path];
  });
}

/** A string_view's initialiser. Compilers read string literals far faster than lists of bytes. */
function literal(bytes: Buffer): string {
  const octal = (char: string) => `\\${char.charCodeAt(0).toString(8).padStart(3, "0")}`;
  const lines = bytes.toString("latin1").match(/[^]{1,2000}/g) ?? [""];
  const quoted = lines.map((line) => `"${line.replace(/[^ -~]|["?\\]/g, octal)}"`);
  return `{${quoted.join("\n")}, ${bytes.length}}`;
}

function entry(root: string, path: string): string {
  const type = types[extname(path)];
  if (!type) throw new Error(`${path} has no media type: add its extension to tools/embed.ts`);
  const bytes = readFileSync(join(root, path));
  const digest = createHash("sha256").update(bytes).digest("hex").slice(0, 20);
  const gzip = type === "image/png" ? Buffer.alloc(0) : gzipSync(bytes, tightest);
  return `File{"${path}", "${type}", "${digest}",\n${literal(bytes)},\n${literal(gzip)}},\n`;
}

function source(root: string): string {
  const entries = pathsBelow(root)
    .sort()
    .map((path) => entry(root, path));
  return `// Written by web/tools/embed.ts.
#include "nodes/home/api/page/built_files.hpp"

namespace hearth::page {

std::span<const File> built_files() {
  static constexpr File files[] = {\n${entries.join("")}};
  return files;
}

}  // namespace hearth::page
`;
}

/** Writes the C++ file `output`, if one is named. */
export function embed(output: string | undefined): Plugin {
  return {
    name: "hearth-embed",
    generateBundle(_, bundle) {
      // The entry module also has a name that does not change with its content.
      const main = Object.values(bundle).find((file) => file.type === "chunk" && file.isEntry);
      this.emitFile({
        type: "asset",
        fileName: "page.js",
        source: `import "/${main?.fileName}";\n`,
      });
    },
    writeBundle: {
      order: "post",
      handler({ dir }) {
        if (output && dir) writeFileSync(output, source(dir));
      },
    },
  };
}
