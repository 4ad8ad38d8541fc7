// Plays a film that is kept on this device, in place of asking the home for a plan.

import type { Item, PlaybackPlan, PlaybackRequest } from "../api/types";
import { stored } from "../browser/storage";
import { isOffline, subtitlesUrl } from "../requests/client";
import { copyOf, openCopy, wholeCopy } from "../store/copies";
import { withIndex } from "./film_index";
import { asVersion } from "./film_versions";
import { t } from "../words/words";

const chosenKey = "kept-subtitles";

/** A name for each of a film's text subtitles. Unlike its number, it stays when others are added. */
export function subtitleNames(item: Item, version: string | undefined): string[] {
  const kinds = (asVersion(item, version).subtitles ?? []).map((one) =>
    encodeURIComponent([one.languageTag, one.title, one.forced, one.forDeaf, one.external].join()),
  );
  return kinds.map(
    (kind, at) => `${kind}-${kinds.slice(0, at).filter((one) => one === kind).length}`,
  );
}

/** The copy has one quality and one sound track. For others the home is asked, if it can be. */
export async function keptPlan(
  item: Item,
  choices: PlaybackRequest & { quality: string },
): Promise<PlaybackPlan | undefined> {
  const copy = copyOf(item);
  const plan = copy?.plan;
  if (!plan) return undefined;
  const texts = asVersion(item, plan.version).subtitles ?? [];
  const names = subtitleNames(item, plan.version);
  const namesThen = copy.texts ?? names;
  const plannedThen = plan.subtitles?.track ?? -1;
  const isBurnt = plannedThen >= 0 && !subtitlesUrl(plan);
  const planned = isBurnt
    ? plannedThen + names.length - namesThen.length
    : names.indexOf(namesThen[plannedThen] ?? "");
  const forced = texts[planned]?.forced ? planned : texts.findIndex((one) => one.forced);
  // The home is not asked for a copy's plan, so this device remembers which subtitles were chosen.
  const chosen = choices.subtitle ?? (choices.forcedOnly ? forced : undefined);
  if (chosen !== undefined && chosen < names.length && !isBurnt)
    stored.setEntry(chosenKey, item.id, names[chosen] ?? "");
  const last = stored.table<string>(chosenKey)[item.id];
  const track = chosen ?? (last === undefined || isBurnt ? planned : names.indexOf(last));
  const { sound = plan.sound?.track, version = plan.version } = choices;
  const isOther =
    choices.quality !== "auto" ||
    sound !== plan.sound?.track ||
    version !== plan.version ||
    (track !== planned && (isBurnt || track >= texts.length));
  const mayAskHome = !isOffline.peek() && item.available !== false;
  const url = !(isOther && mayAskHome) && (await openCopy(await withIndex(copy)));
  if (!url) return undefined;
  // Release 0.5 stored subtitles under their numbers.
  const textCopy =
    wholeCopy(`${item.id} subtitles ${names[track]}`) ??
    wholeCopy(`${item.id} subtitles ${namesThen.indexOf(names[track] ?? "")}`);
  const textUrl = textCopy?.size
    ? await openCopy(textCopy)
    : mayAskHome
      ? texts[track]?.url
      : undefined;
  const text = {
    action: "keep",
    reason: t("They are on this device."),
    track,
    url: textUrl,
  } as const;
  const burnt = isBurnt && plan.subtitles ? { ...plan.subtitles, track: planned } : undefined;
  return { ...plan, url, hls: false, subtitles: textUrl ? text : burnt };
}
