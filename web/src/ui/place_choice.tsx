// The choice that links and shares have in common.

import { Check } from "./controls";
import { t } from "../words/words";

interface PlaceChoiceProps {
  hides: boolean;
  onChange: (hides: boolean) => void;
}

export function PlaceChoice({ hides, onChange }: PlaceChoiceProps) {
  return (
    <>
      <Check label={t("Hide where photos were taken")} checked={hides} onChange={onChange} />
      <p class="about">
        {hides
          ? t(
              "Photos go out as JPEG pictures without the place where they were taken, which originals can carry. Your own clips play, but cannot be downloaded.",
            )
          : t("Original photos and videos can carry the place where they were taken.")}
      </p>
    </>
  );
}
