// Plays a film that is kept on this device, in place of asking the home for a plan.

import type { Item, PlaybackPlan, PlaybackRequest } from "../api/types";
import { isOffline, subtitlesUrl } from "../requests/client";
import { copyOf, copyUrl } from "../store/copies";
import { asVersion } from "./film_versions";
import { t } from "../words/words";

/** The copy has one quality and one sound track. For others the home is asked, if it can be. */
export function keptPlan(
  item: Item,
  choices: PlaybackRequest & { quality: string },
): PlaybackPlan | undefined {
  const { plan, url } = copyOf(item) ?? {};
  if (!plan || !url) return undefined;
  const texts = asVersion(item, plan.version).subtitles ?? [];
  const planned = plan.subtitles?.track ?? -1;
  const isBurnt = planned >= 0 && !subtitlesUrl(plan);
  const forced = texts[planned]?.forced ? planned : texts.findIndex((one) => one.forced);
  const track = choices.subtitle ?? (choices.forcedOnly ? forced : planned);
  const { sound = plan.sound?.track, version = plan.version } = choices;
  const isOther =
    choices.quality !== "auto" ||
    sound !== plan.sound?.track ||
    version !== plan.version ||
    (track !== planned && (isBurnt || track >= texts.length));
  if (isOther && !isOffline.peek()) return undefined;
  const textUrl = copyUrl(`${item.id} subtitles ${track}`);
  const text = {
    action: "keep",
    reason: t("They are on this device."),
    track,
    url: textUrl,
  } as const;
  const burnt = isBurnt ? plan.subtitles : undefined;
  return { ...plan, url, hls: false, subtitles: textUrl ? text : burnt };
}
