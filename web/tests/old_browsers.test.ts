// Checks every built-in that the screen's page uses against MDN's browser data.

import type { CompatData } from "@mdn/browser-compat-data";
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { test } from "node:test";
import ts from "typescript";
import { oldestChromium } from "../tools/tv";
import { longTest } from "./suite";

const { api, javascript } = createRequire(import.meta.url)(
  "@mdn/browser-compat-data",
) as CompatData;

/** The first Chromium that has it without a prefix or a flag. Undefined if it is not described. */
function since(owner: string, member?: string): number | undefined {
  const name = owner.replace(/Constructor$|^Readonly/, "");
  const type = api[name] ?? javascript.builtins?.[name] ?? api.Window?.[name];
  const found = member ? (type?.[member] ?? type?.[`${member}_static`]) : type;
  const first = [found?.__compat?.support.chrome ?? []]
    .flat()
    .filter((one) => !one.prefix && !one.flags && !one.alternative_name)
    .map((one) => Number(String(one.version_added).replace("≤", "")) || Infinity);
  return found && Math.min(...first);
}

/** Each built-in in `files` and in what they use of others, with the Chromium that brought it. */
function builtInsOf(files: string[]): Map<string, number> {
  const options = { allowJs: true, target: ts.ScriptTarget.ES2022, types: [], noEmit: true };
  const program = ts.createProgram(files, options);
  const checker = program.getTypeChecker();
  const used = new Map<string, number>();
  const visited = new Set<ts.Node>();
  const visit = (node: ts.Node): void => {
    if (visited.has(node)) return;
    visited.add(node);
    const named = ts.isIdentifier(node) ? checker.getSymbolAtLocation(node) : undefined;
    const isImport = named && named.flags & ts.SymbolFlags.Alias;
    const symbol = isImport ? checker.getAliasedSymbol(named) : named;
    const home = symbol?.declarations?.[0];
    if (home && !home.getSourceFile().isDeclarationFile) visit(home);
    if (symbol && home && program.isSourceFileDefaultLibrary(home.getSourceFile())) {
      const { parent } = node;
      // A member of a mixin is listed under the types that have it.
      const owners = ts.isPropertyAccessExpression(parent) &&
        parent.name === node && [
          checker.getApparentType(checker.getTypeAtLocation(parent.expression)).symbol?.name,
          (home.parent as ts.InterfaceDeclaration).name?.text,
          parent.expression.getText(),
          "Element",
        ];
      const versions = owners ? owners.map((one) => since(one ?? "", symbol.name)) : [];
      const version = owners ? versions.find((one) => one !== undefined) : since(symbol.name);
      if (version) used.set(owners ? `${owners[1]}.${symbol.name}` : symbol.name, version);
    }
    if (!ts.isTypeNode(node)) ts.forEachChild(node, visit);
  };
  for (const file of files) visit(program.getSourceFile(file) as ts.Node);
  return used;
}

const tooNew = (used: Map<string, number>) =>
  [...used].filter(([, version]) => version > oldestChromium).map(([name]) => name);

// This tests the check below, which also asserts that it has seen some built-ins.
longTest("the check finds what Chromium 56 lacks in the app", () => {
  const found = tooNew(builtInsOf(["src/requests/client.ts", "src/state/route.ts"]));
  for (const name of ["AbortController", "Array.flatMap", "ObjectConstructor.fromEntries"]) {
    assert.ok(found.includes(name), `${name} is not among ${found.join()}`);
  }
});

test("the screen's page uses nothing that Chromium 56 lacks", () => {
  const page = readdirSync("src/tv").map((name) => `src/tv/${name}`);
  const words = ["src/words/choose.ts", "src/words/catalogue.ts"];
  const used = builtInsOf([...page, ...words]);
  assert.ok(used.has("Date.toLocaleDateString"), "what it uses of the app is checked too");
  assert.ok(used.has("SourceBuffer.appendBuffer") && used.has("EventSource"));
  assert.deepEqual(tooNew(used), []);
});
