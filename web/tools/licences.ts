// A Vite plugin that adds licences.txt, with the licence of every package in the bundle.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "vite";

function licenceOf(folder: string): string {
  const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name));
  if (!file) throw new Error(`${folder} has no licence file, so it cannot be bundled`);
  const name = folder.slice(folder.lastIndexOf("node_modules/") + "node_modules/".length);
  return `== ${name} ==\n\n${readFileSync(join(folder, file), "utf8").trim()}\n`;
}

export function licences(): Plugin {
  return {
    name: "hearth-licences",
    generateBundle() {
      const packageFolder = /^\/.*\/node_modules\/(@[^/]+\/)?[^/]+/;
      const folders = [...this.getModuleIds()].flatMap((id) => packageFolder.exec(id)?.[0] ?? []);
      const source = [...new Set(folders)].sort().map(licenceOf).join("\n");
      this.emitFile({ type: "asset", fileName: "licences.txt", source });
    },
  };
}
