// Compares the places and sizes of a screen's controls with those in tests/layouts/.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import type { Page } from "playwright-core";

const isRenewed = process.env.HEARTH_RENEW_LAYOUTS === "1";
/** Versions of Chromium round differently. */
const tolerancePx = 2;

/**
 * A line for each control that begins on the screen: x, y, width, height and label. Glyphs get no
 * size and every letter the same spacing, so the machine's fonts have no say.
 */
function measure(family: string): string[] {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`* { font-family: ${family} !important; font-size-adjust: 0 !important;
    letter-spacing: 0.5em !important; transition: none !important }`);
  document.adoptedStyleSheets.push(sheet);
  const scope = [...document.querySelectorAll("dialog[open]")].pop() ?? document;
  const lines = [...scope.querySelectorAll("a, button, input, select")].flatMap((control) => {
    const { x, y, width, height } = control.getBoundingClientRect();
    const isShown = width > 0 && y >= 0 && y < innerHeight && x < innerWidth;
    const label = (control.ariaLabel ?? control.textContent).slice(0, 30).trim();
    return isShown && !control.closest(".notice")
      ? `${[x, y, width, height].map(Math.round).join(" ")} ${label}`.trim()
      : [];
  });
  document.adoptedStyleSheets.pop();
  return lines;
}

/** Labels only help the reader, so that another wording of the same length passes. */
function differences(recorded: string[], found: string[]): string[] {
  const boxOf = (line = "") => line.split(" ", 4).map(parseFloat);
  return (found.length > recorded.length ? found : recorded).flatMap((_, at) => {
    const [was, is] = [boxOf(recorded[at]), boxOf(found[at])];
    const isSame = was.every((value, side) => Math.abs(value - (is[side] ?? NaN)) <= tolerancePx);
    return isSame ? [] : `${recorded[at] ?? "nothing"} is now ${found[at] ?? "gone"}`;
  });
}

const fileOf = (page: Page, name: string) =>
  `tests/layouts/${name}-${page.viewportSize()?.width}.txt`;

export async function layoutChanges(page: Page, name: string): Promise<string[]> {
  const recorded = readFileSync(fileOf(page, name), "utf8").trim().split("\n");
  return differences(recorded, await page.evaluate(measure, "serif"));
}

/** The record is made with one font, and checked with another. */
export async function checkLayout(page: Page, name: string): Promise<void> {
  const file = fileOf(page, name);
  if (isRenewed)
    writeFileSync(file, `${(await page.evaluate(measure, "sans-serif")).join("\n")}\n`);
  const changes = await layoutChanges(page, name);
  assert.ok(
    changes.length === 0,
    `${file} differs. web/README.md says how to renew it.\n${changes.join("\n")}`,
  );
}
