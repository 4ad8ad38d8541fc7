// The photo viewer is this device's output for slide shows. Its menus give commands to the player,
// so the player cannot import it, and main.tsx hands it over.

import { signal } from "@preact/signals";
import type { Item } from "../api/types";
import type { Sequence } from "../library/paged_list";

type OpenViewer = (list: Sequence, first: number, isShow: boolean) => void;

/** Opens the viewer at the entry `first`. With `isShow`, it turns its pages by itself. */
export let openViewer: OpenViewer;

/** What the viewer shows while it is open. */
export const slide = signal<Item | undefined>(undefined);

export function connectViewer(open: OpenViewer): void {
  openViewer = open;
}
