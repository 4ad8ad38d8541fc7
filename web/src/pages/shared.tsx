// The page of a share link, for people without an account.

import { useEffect } from "preact/hooks";
import { ApiError, get } from "../requests/client";
import { homePath, itemOf } from "../requests/library";
import type { Shared } from "../api/types";
import { when } from "../text/format";
import { useLoad } from "../ui/use_load";
import { PlayerBar } from "../player_controls/controls";
import { endMedia, whilePlaying } from "../player/access_watch";
import { route } from "../state/router";
import { LanguageChoice } from "../ui/language_choice";
import { Failure, Loading, Solo } from "../ui/states";
import { ItemScreen } from "./item";
import { t } from "../words/words";

const checkMs = 30_000;

const isRefusal = (error: unknown) =>
  error instanceof ApiError && [401, 403, 404, 410].includes(error.status);

export function SharedPage() {
  const { value, error, reload } = useLoad(() => get<Shared>(homePath("")), "", checkMs);
  const isOver = isRefusal(error);
  const onFailure = (failure: unknown) =>
    isRefusal(failure) ? reload() : Promise.reject(failure as Error);
  useEffect(() => whilePlaying((wait) => wait(homePath("")).catch(onFailure)), []);
  useEffect(() => void (isOver && endMedia()), [isOver]);
  if (isOver) {
    return (
      <Solo title={t("This link does not work")}>
        <p>
          {t(
            "It has expired, was revoked or is incomplete, or what it showed is gone. Ask the person who sent it for a new one.",
          )}
        </p>
      </Solo>
    );
  }
  if (!value)
    return (
      <Solo title="Hearth">{error ? <Failure error={error} retry={reload} /> : <Loading />}</Solo>
    );
  const id = route.value.parts[1] ?? value.item.id;
  return (
    <div class="shared">
      <header>
        <span class="brand">
          <img src="/icon.svg" alt="" width="28" height="28" />
          Hearth
        </span>
        <span class="about">
          {value.expiresAt
            ? t("Shared with you until {time}", { time: when(value.expiresAt) })
            : t("Shared with you")}
        </span>
      </header>
      <main tabIndex={-1}>
        <ItemScreen
          key={id}
          home=""
          id={id}
          known={id === value.item.id ? itemOf("", value.item) : undefined}
        />
        <LanguageChoice isCompact />
      </main>
      <div class="dock">
        <PlayerBar />
      </div>
    </div>
  );
}
