// What a place in a film means for "Continue playing" and the watched mark. Times are in seconds.

/** The rest is taken for the credits. */
export const isWatchedAt = (position: number, duration: number): boolean =>
  duration > 0 && position >= duration * 0.92;

/** The place to continue from, or 0 for a film that is hardly begun or as good as over. */
export function resumePlace(position: number, duration: number): number {
  const least = Math.max(5, Math.min(60, duration * 0.05));
  return position < least || isWatchedAt(position, duration) ? 0 : position;
}
