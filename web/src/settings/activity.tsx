// Who is playing from this home.

import { get } from "../requests/client";
import { homePath } from "../requests/library";
import type { Activity } from "../api/types";
import { homeId } from "../state/session";
import { facts } from "../text/format";
import { Entry } from "../ui/entry";
import { Loaded } from "../ui/states";
import { useLoad } from "../ui/use_load";
import { t } from "../words/words";

const refreshMs = 3000;

function who({ kind, person }: Activity["plays"][number]): string {
  const names = {
    local: t("This computer or a DLNA device"),
    owner: t("You"),
    person: person ?? "",
    friend: t("A friend"),
    link: t("A guest with a link"),
  };
  return names[kind];
}

export function ActivityPage() {
  const url = `${homePath(homeId.value)}/activity`;
  const activity = useLoad(() => get<Activity>(url), url, refreshMs);
  return (
    <>
      <Loaded of={activity}>
        {({ plays }) =>
          plays.length === 0 ? (
            <p>{t("Nobody is playing.")}</p>
          ) : (
            <ul class="entries">
              {plays.map((play, index) => (
                <Entry
                  key={index}
                  title={who(play)}
                  about={facts(play.item?.title, play.device, play.share)}
                />
              ))}
            </ul>
          )
        }
      </Loaded>
      <p class="about">{t("You see titles only for your own plays. Nothing of this is saved.")}</p>
    </>
  );
}
