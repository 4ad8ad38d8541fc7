import { mdiStar, mdiStarOutline } from "@mdi/js";
import type { JSX } from "preact";
import { linkSecret } from "../requests/library";
import type { Item } from "../api/types";
import { Button, Icon } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";
import { ratingOf, setRating } from "../library/changes";
import { plural, t } from "../words/words";

const starCount = (n: number) => plural(n, "{n} star", "{n} stars");

/** A tap on the present rating clears it. */
export function Stars({ item, onRated }: { item: Item; onRated?: () => void }): JSX.Element | null {
  const rating = ratingOf(item);
  if (linkSecret || item.missing) return null;
  return (
    <div class="stars" role="group" aria-label={t("Rating")}>
      {[1, 2, 3, 4, 5].map((stars) => (
        <Button
          key={stars}
          icon={stars <= rating ? mdiStar : mdiStarOutline}
          label={starCount(stars)}
          class={stars <= rating ? "is-filled" : ""}
          pressed={stars === rating}
          onClick={() => setRating(item, stars === rating ? 0 : stars).then(onRated)}
        />
      ))}
    </div>
  );
}

/** The rating in a row of a list. */
export function RatingMark({ item }: { item: Item }): JSX.Element | null {
  const rating = ratingOf(item);
  return rating ? (
    <span class="rating-mark" role="img" aria-label={starCount(rating)}>
      {rating}
      <Icon path={mdiStar} />
    </span>
  ) : null;
}

export function askRating(item: Item): void {
  void openDialog((close) => (
    <Dialog title={t("Rate “{title}”", { title: item.title })}>
      <Stars item={item} onRated={close} />
      {ratingOf(item) > 0 && <p class="about">{t("Choose the same stars again to clear them.")}</p>}
    </Dialog>
  ));
}
