// What a film or a series is matched to at TMDB, and the owner's way to pick or undo that.

import { useState } from "preact/hooks";
import { get, send, urlOf, withQuery } from "../requests/client";
import { fetchItem, homePath, linkSecret } from "../requests/library";
import type { Item, Match, TmdbTitle } from "../api/types";
import { facts } from "../text/format";
import { useLoad } from "../ui/use_load";
import { tell } from "../state/notices";
import { replace, route } from "../state/router";
import { can, hrefOf, revision } from "../state/session";
import { Button, Field, Form } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";
import { Entry } from "../ui/entry";
import { Loaded } from "../ui/states";
import { latinDigits } from "../text/typed";
import { isolated, t } from "../words/words";

const matchPath = (home: string, id: string) => `${homePath(home)}/items/${id}/match`;
const named = ({ title, year }: { title: string; year?: number }) =>
  year ? `${isolated(title)} (${year})` : title;
const looks = (item: Item) => {
  const { title, year, plot, series, seriesId } = item;
  const poster = urlOf(item, "poster")?.split("/").slice(-2);
  return JSON.stringify([title, year, plot, series, seriesId, poster]);
};

/** Waits until the library shows the change, and opens the series again if it has a new id. */
async function follow(item: Item, before: Item): Promise<void> {
  let video = before;
  let isWaiting = true;
  for (let round = 0; round < 40 && (isWaiting || looks(video) === looks(before)); round++) {
    await new Promise((resume) => setTimeout(resume, 500));
    isWaiting = (await get<Match>(matchPath(item.home, before.id))).state === "waiting";
    video = await fetchItem(item.home, before.id);
  }
  if (isWaiting) tell(t("TMDB does not answer now. The home will try again by itself."));
  const id = item.kind === "container" ? video.seriesId : item.id;
  if (id && id !== item.id && route.value.parts[1] === item.id) replace(hrefOf({ ...item, id }));
  revision.value += 1;
}

interface PickerProps {
  home: string;
  match: Match;
  change: (method: string, body?: unknown) => Promise<void>;
}

function Picker({ home, match, change }: PickerProps) {
  const [words, setWords] = useState(match.name?.title ?? "");
  const url = withQuery(`${matchPath(home, match.videoId)}/candidates`, { q: words });
  const found = useLoad(async () => (await get<{ candidates: TmdbTitle[] }>(url)).candidates, url);
  const list = (candidates: TmdbTitle[]) => (
    <ul class="entries" aria-label={t("Found at TMDB")}>
      {candidates.length === 0 && <li>{t("TMDB has found nothing. Try other words.")}</li>}
      {candidates.map(({ tmdbId, originalTitle, plot = "", ...name }) => (
        <Entry
          key={tmdbId}
          title={named(name)}
          about={facts(originalTitle, plot.length > 160 ? `${plot.slice(0, 160)} …` : plot)}
        >
          <Button
            label={t("Pick {name}", { name: named(name) })}
            disabled={tmdbId === match.match?.tmdbId}
            onClick={() => change("PUT", { tmdbId })}
          >
            {t("Pick")}
          </Button>
        </Entry>
      ))}
    </ul>
  );
  return (
    <Dialog title={t("Pick a match")}>
      <Form submit={t("Search")} onSubmit={(read) => setWords(latinDigits(read("words")))}>
        <Field
          label={t("Title")}
          hint={t("An IMDb id or the address of a page at TMDB works too.")}
          name="words"
          defaultValue={words}
        />
      </Form>
      <Loaded of={found}>{list}</Loaded>
      <div class="buttons end">
        {(match.picked || match.state === "undone") && (
          <Button onClick={() => change("PUT", {})}>{t("Let Hearth choose")}</Button>
        )}
        {match.match && <Button onClick={() => change("DELETE")}>{t("Undo the match")}</Button>}
      </div>
    </Dialog>
  );
}

const states: Partial<Record<Match["state"], string>> = {
  waiting: t("Waiting for TMDB."),
  unmatched: t("TMDB has no sure match."),
  undone: t("You have undone the match at TMDB."),
};

function OwnersMatch({ item }: { item: Item }) {
  const [isFollowing, setFollowing] = useState(false);
  const key = `${item.id} ${item.title} ${isFollowing}`;
  const match = useLoad(() => get<Match>(matchPath(item.home, item.id)), key).value;
  const text = match?.match
    ? t("From TMDB: {name}.", { name: named(match.match) })
    : match && states[match.state];
  if (isFollowing) return <p class="match about">{t("Changing the match …")}</p>;
  // An embedded home asks no outside service, neither for scrobbling nor for posters.
  if (match?.state === "off" && !urlOf(item, "poster") && can("scrobbling"))
    return (
      <p class="match about">
        <a href="#/settings/posters">{t("Get posters and plots")}</a>
      </p>
    );
  if (!match || !text) return null;
  const open = () =>
    void openDialog((close) => {
      const change = async (method: string, body?: unknown) => {
        const before = await fetchItem(item.home, match.videoId);
        await send(method, matchPath(item.home, match.videoId), body);
        close();
        setFollowing(true);
        await follow(item, before).finally(() => setFollowing(false));
      };
      return <Picker home={item.home} match={match} change={change} />;
    });
  return (
    <p class="match about">
      {text}
      <Button onClick={open}>{match.match ? t("Change the match") : t("Pick a match")}</Button>
    </p>
  );
}

export function FilmMatch({ item }: { item: Item }) {
  const hasMatch = item.role === "film" || item.kind === "container";
  return hasMatch && !linkSecret && can("manage") ? <OwnersMatch item={item} /> : null;
}
