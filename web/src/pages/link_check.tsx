// Shows the owner what a link withholds, and lets them allow it.

import { useState } from "preact/hooks";
import type { Link } from "../api/types";
import { send, urlOf, type ApiError } from "../requests/client";
import { ancestorsOf, fetchItem, homePath } from "../requests/library";
import { tell } from "../state/notices";
import { checkedLinks, doubtsOf } from "../state/preferences";
import { homeId, hrefOf } from "../state/session";
import { bytes, facts, length } from "../text/format";
import { Button } from "../ui/controls";
import { Entry, Panel } from "../ui/entry";
import { Loaded } from "../ui/states";
import { useLoad } from "../ui/use_load";
import { t } from "../words/words";

const shownAtFirst = 4;

async function describe(id: string) {
  const file = await fetchItem(homeId.value, id, true);
  const folders = (await ancestorsOf(file)).map(({ title }) => title);
  return { file, path: [...folders, file.fileName].join("/"), seenAt: Date.now() };
}

type Withheld = Awaited<ReturnType<typeof describe>>;

function WithheldFile({ file, path, seenAt }: Withheld) {
  // An overwritten file keeps its URL, under which the browser may have the former picture.
  const url = urlOf(file, "thumbnail", { size: 320, seenAt });
  return (
    <Entry
      title={path}
      about={facts(length(file.durationMs), bytes(file.size ?? 0))}
      picture={url && <img class="withheld" src={url} alt="" />}
    />
  );
}

interface CheckProps {
  link: Link;
  /** Called when the list of links is out of date. */
  onChange: () => void;
}

export function LinkCheck({ link, onChange }: CheckProps) {
  const { id, title, item, check, withheld = [], withheldCount = 0 } = link;
  const home = homeId.value;
  const [most, setMost] = useState(shownAtFirst);
  const files = useLoad(
    () => Promise.all(withheld.slice(0, most).map(describe)),
    `${most} ${doubtsOf(link)}`,
  );
  // The page may have been open for hours. With `check`, a tap allows only what it has shown.
  const allow = async () => {
    try {
      await send("POST", `${homePath(home)}/links/${id}/confirm`, check && { check });
    } catch (error) {
      if ((error as ApiError).code !== "item_changed") throw error;
      onChange();
      return tell(t("The files have changed again. Look at them once more."));
    }
    tell(t("The link now gives all of “{title}”.", { title }));
    onChange();
  };
  const decline = () => {
    checkedLinks.value = checkedLinks.value.replace(doubtsOf(link), "") + doubtsOf(link);
    onChange();
  };
  return (
    <>
      <p>
        {withheldCount
          ? t("The link leaves out these files, because they are new or have changed.")
          : t(
              "An earlier version of Hearth may have added files that only resemble what you shared. Look through them, and revoke the link if one is private.",
            )}
      </p>
      <Loaded of={files}>
        {(shown) => (
          <>
            {shown.length > 0 && (
              <ul class="entries">
                {shown.map((one) => (
                  <WithheldFile key={one.file.id} {...one} />
                ))}
              </ul>
            )}
            {withheldCount > shown.length && (
              <p>{t("Files in all: {count}", { count: withheldCount })}</p>
            )}
            <p>
              <a href={hrefOf((link.lost && shown[0]?.file) || { home, id: item })}>
                {t("See all that it would share")}
              </a>
            </p>
            <div class="buttons">
              <Button class="primary" onClick={allow}>
                {t("Share all of it")}
              </Button>
              {withheld.length > most && (
                <Button onClick={() => setMost(Infinity)}>{t("Show all")}</Button>
              )}
              <Button onClick={decline}>{t("Leave it as it is")}</Button>
            </div>
          </>
        )}
      </Loaded>
    </>
  );
}

export const LinkAlert = (props: CheckProps) => (
  <Panel title={t("Check the link to “{title}”", { title: props.link.title })}>
    <LinkCheck {...props} />
  </Panel>
);
