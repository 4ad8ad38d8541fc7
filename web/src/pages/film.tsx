// The pages of a film or an episode, and of a series with its seasons.

import { mdiCheckCircle, mdiCheckCircleOutline, mdiPlay, mdiReplay } from "@mdi/js";
import { Fragment, type ComponentChildren } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { isOffline, urlOf, withQuery } from "../requests/client";
import { childrenOf, fetchAll, fetchItem, linkSecret } from "../requests/library";
import type { Item, Version } from "../api/types";
import { codecName, resolutionOf, soundName, subtitleName, subtitlesOf } from "../text/film_format";
import { bytes, clock, count, episodeNumber, facts, length, timeLeft } from "../text/format";
import { useFresh } from "../library/use_fresh";
import { playOne } from "../player/commands";
import { isWatched } from "../library/changes";
import { setWatched } from "../library/progress";
import { Cover } from "../items/cover";
import { CardRow } from "../items/items";
import { FavouriteButton, MoreButton } from "../items/menu";
import { obstacleOf } from "../library/contents";
import { useList } from "../library/paged_list";
import { needsHlsLibrary } from "../player/abilities";
import { fetchHlsLibrary, prepareFilm } from "../player/film";
import { freshMs } from "../player/film_lookahead";
import { Chapters } from "../player_controls/film_chapters";
import { unlockVideo } from "../player/film_element";
import { asVersion, chosenVersions, VersionChoice } from "../player/film_versions";
import { isRemote } from "../player/output";
import "../player/way_back";
import { go, replace, route, useKeptScroll } from "../state/router";
import { hrefOf, tapped } from "../state/session";
import { Button, Icon } from "../ui/controls";
import { Loaded, useTitle } from "../ui/states";
import { Credits } from "./film_credits";
import { FilmMatch } from "./film_match";
import { plural, t } from "../words/words";
import "../styles/film_page.css";

function WatchedButton({ item, label = t("Watched") }: { item: Item; label?: string }) {
  if (linkSecret) return null;
  const isOn = isWatched(item);
  const icon = isOn ? mdiCheckCircle : mdiCheckCircleOutline;
  return (
    <Button icon={icon} label={label} pressed={isOn} onClick={() => setWatched(item, !isOn)} />
  );
}

interface PlayProps {
  item: Item;
  onClick?: () => void;
  children: ComponentChildren;
}

function PlayLink({ item, onClick, children }: PlayProps) {
  return (
    <a class="button primary" href={hrefOf(item, "watch")} onClick={onClick}>
      <Icon path={mdiPlay} />
      {children}
    </a>
  );
}

interface FeatureProps {
  item: Item;
  details: string;
  badges?: (string | undefined)[];
  /** The buttons that play. */
  children: ComponentChildren;
}

/** The top of a page: the poster and the title, on the fan art or else the blurred poster. */
function Feature({ item, details, badges = [], children }: FeatureProps) {
  const { home, seriesId } = item;
  const backdropUrl = urlOf(item, "backdrop");
  const art = backdropUrl ?? urlOf(item, "poster") ?? urlOf(item, "thumbnail");
  useTitle(item.title);
  // The tap on Play then has less to wait for.
  useEffect(() => {
    import("./watch").catch(() => {});
    if (needsHlsLibrary()) void fetchHlsLibrary();
  }, []);
  return (
    <div class="feature">
      <div class={backdropUrl ? "backdrop" : "backdrop blurred"}>
        {art && !isOffline.value && (
          <img src={withQuery(art, { size: backdropUrl ? 1600 : 128 })} alt="" />
        )}
      </div>
      <Cover item={item} size={800} isPoster />
      <div class="feature-words">
        {seriesId && (
          <p class="by" dir="auto">
            {linkSecret ? item.series : <a href={hrefOf({ home, id: seriesId })}>{item.series}</a>}
          </p>
        )}
        <h1 dir="auto">{item.title}</h1>
        <p>{obstacleOf(item) ?? details}</p>
        <p class="badges">
          {[item.ageRating, ...badges].map((text) => text && <span key={text}>{text}</span>)}
        </p>
      </div>
      <div class="buttons">
        {children}
        <span class="tools">
          <WatchedButton item={item} />
          <FavouriteButton item={item} />
          <MoreButton item={item} />
        </span>
      </div>
      {item.plot && (
        <p class="plot" dir="auto">
          {item.plot}
        </p>
      )}
      <Credits item={item} />
      <FilmMatch item={item} />
    </div>
  );
}

function Extras({ item }: { item: Item }) {
  const list = useList({ home: item.home, view: "extras", like: item.id });
  if (!list.total) return null;
  return (
    <section class="shelf">
      <h2 class="list-title">{t("Extras")}</h2>
      <CardRow list={list} length={list.total} />
    </section>
  );
}

function ChapterSection({ item }: { item: Item }) {
  if (!item.chapters) return null;
  const play = (from: number) => {
    unlockVideo();
    go(withQuery(hrefOf(item, "watch"), { from }));
  };
  return (
    <details class="chapter-section">
      <summary>{plural(item.chapters.length, "{n} chapter", "{n} chapters")}</summary>
      <Chapters item={item} onChoose={play} />
    </details>
  );
}

function Streams({ item }: { item: Item }) {
  const listed = (names: string[]) => [...new Set(names)].join(", ");
  const rows = Object.entries({
    [t("Picture")]: facts(
      item.width && `${item.width} × ${item.height}`,
      codecName(item.videoCodec),
    ),
    [t("Sound")]: listed((item.sounds ?? []).map((sound, at) => soundName(sound, at)[0])),
    [t("Subtitles")]: listed(subtitlesOf(item).map((track, at) => subtitleName(track, at)[0])),
    [t("File")]: facts(
      item.fileName,
      item.parts ? plural(item.parts.length, "{n} part", "{n} parts") : bytes(item.size ?? 0),
    ),
  }).filter(([, text]) => text);
  return (
    <dl class="streams">
      {rows.map(([name, text]) => (
        <Fragment key={name}>
          <dt>{name}</dt>
          <dd>{text}</dd>
        </Fragment>
      ))}
    </dl>
  );
}

export function FilmScreen({ item }: { item: Item }) {
  const version = asVersion(item, chosenVersions.value[item.id]);
  // Whoever has played the film elsewhere meanwhile may have chosen other tracks.
  const prepare = () => (isRemote.value ? undefined : prepareFilm(item));
  useEffect(prepare, [item.id, version.id, item.playedAt, isRemote.value]);
  const fetchedAt = useMemo(Date.now, [item]);
  const handOver = () => (tapped.item = Date.now() - fetchedAt < freshMs ? item : undefined);
  const { positionMs, durationMs, channels = 0 } = version;
  const pictures = (version === item && !item.cardId && item.versions) || [version];
  const details = facts(episodeNumber(item), item.year, length(durationMs), item.genre);
  const surround = channels > 5 ? `${channels - 1}.1` : "";
  const rangeOf = (each: Version) =>
    each.needsDolbyVision ? t("Needs Dolby Vision") : each.hdr && "HDR";
  return (
    <>
      <Feature
        item={item}
        details={details}
        badges={[
          ...new Set([
            pictures.length === 1 ? version.edition : "",
            ...pictures.flatMap((each) => [resolutionOf(each), rangeOf(each)]),
            surround,
          ]),
        ]}
      >
        <PlayLink item={item} onClick={handOver}>
          {positionMs ? t("Resume at {time}", { time: clock(positionMs / 1000) }) : t("Play")}
        </PlayLink>
        {!!positionMs && (
          <a
            class="icon-button"
            href={withQuery(hrefOf(item, "watch"), { from: 0 })}
            aria-label={t("Start over")}
            title={t("Start over")}
          >
            <Icon path={mdiReplay} />
          </a>
        )}
      </Feature>
      <VersionChoice item={item} />
      {item.role === "film" && !linkSecret && <Extras item={item} />}
      <ChapterSection item={version} />
      <Streams item={version} />
    </>
  );
}

function Episode({ item, isNext }: { item: Item; isNext: boolean }) {
  const time = timeLeft(item) || length(item.durationMs);
  return (
    <li class="episode" aria-current={isNext || undefined}>
      <a href={hrefOf(item, "watch")}>
        <Cover item={item} size={320} hasMarks />
        <span class="words">
          <span class="title" dir="auto">
            {item.title}
          </span>
          <span class="about" dir="auto">
            {facts(episodeNumber(item), obstacleOf(item) ?? time)}
          </span>
        </span>
        {item.plot && (
          <span class="about summary" dir="auto">
            {item.plot}
          </span>
        )}
      </a>
      <WatchedButton item={item} label={t("Watched: {title}", { title: item.title })} />
      <MoreButton item={item} />
    </li>
  );
}

function Season({ season, nextId }: { season: Item; nextId?: string }) {
  const episodes = useFresh((isFresh) => fetchAll({ ...childrenOf(season), isFresh }), season.id);
  return (
    <Loaded of={episodes}>
      {(all) => (
        <ul class="episodes" aria-label={t("Episodes of {title}", { title: season.title })}>
          {all.map((item) => (
            <Episode key={item.id} item={item} isNext={item.id === nextId} />
          ))}
        </ul>
      )}
    </Loaded>
  );
}

function SeasonChips({ children }: { children: ComponentChildren }) {
  return (
    <div
      class="chips"
      role="group"
      aria-label={t("Seasons")}
      ref={useKeptScroll<HTMLDivElement>("seasons")}
    >
      {children}
    </div>
  );
}

/** `item` is a series, or one of its seasons. */
export function SeriesScreen({ item }: { item: Item }) {
  const { home, nextId, episodeCount = 0, unwatchedCount } = item;
  const isSeries = item.collection === "series";
  const loaded = useFresh(async (isFresh) => {
    const [seasons, next] = await Promise.all([
      isSeries ? fetchAll({ ...childrenOf(item), isFresh }) : [item],
      nextId ? fetchItem(home, nextId, isFresh) : undefined,
    ]);
    return { seasons, next };
  }, item.id);
  useEffect(() => void (loaded.value && loaded.reload()), [nextId]);
  const { seasons = [], next } = loaded.value ?? {};
  const wanted = route.value.query.season ?? next?.seasonId;
  const shown = seasons.find(({ id }) => id === wanted) ?? seasons[0];
  const details = facts(
    item.year,
    seasons.length > 1 && plural(seasons.length, "{n} season", "{n} seasons"),
    count(episodeCount, "episode"),
    item.genre,
  );
  const isBegun = !!unwatchedCount && unwatchedCount < episodeCount;
  return (
    <>
      <Feature
        item={item}
        details={details}
        badges={[isBegun ? plural(unwatchedCount, "{n} unwatched", "{n} unwatched") : ""]}
      >
        {loaded.value && !next && episodeCount > 0 && (
          <Button icon={mdiPlay} class="primary" onClick={() => playOne(item)}>
            {t("Play again")}
          </Button>
        )}
        {next && (
          <PlayLink item={next}>
            {next.positionMs
              ? t("Resume {episode}", { episode: episodeNumber(next) })
              : t("Play {episode}", { episode: episodeNumber(next) })}
          </PlayLink>
        )}
      </Feature>
      <Loaded of={loaded}>
        {() =>
          shown && (
            <>
              <SeasonChips>
                {seasons.map(({ id, title }) => (
                  <Button
                    key={id}
                    pressed={id === shown.id}
                    onClick={() => replace(withQuery(hrefOf(item), { season: id }))}
                  >
                    {title}
                  </Button>
                ))}
                {isSeries && <MoreButton item={shown} />}
              </SeasonChips>
              <Season season={shown} nextId={nextId} />
            </>
          )
        }
      </Loaded>
      {!linkSecret && <Extras item={item} />}
    </>
  );
}
