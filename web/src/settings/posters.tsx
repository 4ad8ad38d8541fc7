// The lookup of films and series at TMDB.

import { get, send, sentence } from "../requests/client";
import type { TmdbStatus } from "../api/types";
import { useLoad, type Load } from "../ui/use_load";
import { revision } from "../state/session";
import { Button, Field, Form, verbatim } from "../ui/controls";
import { confirm } from "../ui/dialog";
import { Entry, Panel } from "../ui/entry";
import { Failure, Loaded } from "../ui/states";
import { plural, rich, t } from "../words/words";

const path = "/manage/tmdb";

function Access({ tmdb, status }: { tmdb: Load<TmdbStatus>; status: TmdbStatus }) {
  const save = async (read: (name: string) => string, form: HTMLFormElement) => {
    const language = read("language") === status.language ? undefined : read("language");
    const wanted = { key: read("key") || undefined, language };
    tmdb.set(await send<TmdbStatus>("PUT", path, wanted));
    form.reset();
  };
  const spoken = /^[a-z]{2}(-[A-Z]{2})?\b/.exec(navigator.language)?.[0];
  return (
    <Form submit={status.enabled ? t("Save") : t("Turn on")} onSubmit={save}>
      <Field
        label={status.enabled ? t("Another key") : t("TMDB key")}
        hint={t("The API key or the read access token, from Settings, API at themoviedb.org.")}
        name="key"
        type="password"
        required={!status.enabled}
      />
      <Field
        label={t("Language")}
        hint={t("Of titles and plots, such as en, de or pt-BR.")}
        name="language"
        defaultValue={(!status.enabled && spoken) || status.language}
        required
        {...verbatim}
      />
    </Form>
  );
}

function Progress({ tmdb, status }: { tmdb: Load<TmdbStatus>; status: TmdbStatus }) {
  const turnOff = async () => {
    const text = t(
      "Your key and all posters and plots from TMDB are deleted. Your picks are kept.",
    );
    if (!(await confirm(t("Turn the lookup off?"), text, t("Turn off")))) return;
    tmdb.set(await send<TmdbStatus>("DELETE", path));
    revision.value += 1;
  };
  return (
    <>
      <p role="status">
        {plural(
          status.matched,
          "The lookup is on. It has found {n} title.",
          "The lookup is on. It has found {n} titles.",
        )}
        {status.waiting > 0 && ` ${t("Waiting: {waiting}.", { waiting: status.waiting })}`}
      </p>
      {status.problem && <Failure error={sentence(status.problem)} />}
      <Button onClick={turnOff}>{t("Turn off")}</Button>
    </>
  );
}

function Unmatched({ names }: { names: TmdbStatus["unmatchedNames"] }) {
  if (names.length === 0) return null;
  return (
    <Panel title={t("Without a sure match")}>
      <p>{t("Open each of these, and choose “Pick a match” on its page.")}</p>
      <ul class="entries">
        {names.map(({ kind, title, year }) => (
          <Entry key={`${kind} ${title} ${year}`} title={year ? `${title} (${year})` : title}>
            <a
              class="button"
              href={`#/search?q=${encodeURIComponent(title)}`}
              aria-label={t("Find {title}", { title })}
            >
              {t("Find")}
            </a>
          </Entry>
        ))}
      </ul>
    </Panel>
  );
}

export function PostersPage() {
  const tmdb = useLoad(() => get<TmdbStatus>(path), "", 2000);
  return (
    <>
      <Panel title={t("Look up films and series")}>
        <p>
          {rich(
            "Films and series without an NFO file get their titles, plots, genres, cast and pictures from {link}. Your media folders are not changed.",
            { link: <a href="https://www.themoviedb.org">TMDB</a> },
          )}
        </p>
        <p>
          {rich(
            "{whatIsSent}, or the id in their names, with your key and language and from your IP address. TMDB does not learn who watches what.",
            {
              whatIsSent: (
                <strong>
                  {t(
                    "While this is on, the home sends their titles, years and season numbers to TMDB",
                  )}
                </strong>
              ),
            },
          )}
        </p>
        <p>
          {rich(
            "Your own videos count as films if nothing marks them as clips, and their names are then sent too. So check {link} first.",
            { link: <a href="#/films">{t("the list of films")}</a> },
          )}
        </p>
        <Loaded of={tmdb}>
          {(status) => (
            <>
              {status.enabled && <Progress tmdb={tmdb} status={status} />}
              <Access key={status.enabled} tmdb={tmdb} status={status} />
            </>
          )}
        </Loaded>
        <p class="about">
          {t(
            "This product uses TMDB and the TMDB APIs but is not endorsed, certified, or otherwise approved by TMDB.",
          )}
        </p>
      </Panel>
      <Unmatched names={tmdb.value?.unmatchedNames ?? []} />
    </>
  );
}
