import { signal } from "@preact/signals";

const probe = Object.assign(document.createElement("video"), { volume: 0.5 });

function isLocked(): boolean {
  try {
    return probe.volume !== 0.5 || probe.matches(":volume-locked");
  } catch {
    return false; // This browser does not know the selector.
  }
}

/** On iOS, only the buttons of the device set the volume. */
export const hasVolume = signal(!isLocked());

// iOS accepts a volume, and takes it back a moment later.
for (const ms of [0, 1000]) setTimeout(() => (hasVolume.value = !isLocked()), ms);
