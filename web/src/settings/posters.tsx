// The lookup of films and series at TMDB.

import { get, send, sentence } from "../requests/client";
import type { TmdbStatus } from "../api/types";
import { count } from "../text/format";
import { useLoad, type Load } from "../ui/use_load";
import { revision } from "../state/session";
import { Button, Field, Form, verbatim } from "../ui/controls";
import { confirm } from "../ui/dialog";
import { Entry, Panel } from "../ui/entry";
import { Failure, Loaded } from "../ui/states";

const path = "/manage/tmdb";

function Access({ tmdb, status }: { tmdb: Load<TmdbStatus>; status: TmdbStatus }) {
  const save = async (read: (name: string) => string, form: HTMLFormElement) => {
    const wanted = { key: read("key") || undefined, language: read("language") };
    tmdb.set(await send<TmdbStatus>("PUT", path, wanted));
    form.reset();
  };
  const spoken = /^[a-z]{2}(-[A-Z]{2})?\b/.exec(navigator.language)?.[0];
  return (
    <Form submit={status.enabled ? "Save" : "Turn on"} onSubmit={save}>
      <Field
        label={status.enabled ? "Another key" : "TMDB key"}
        hint="The API key or the read access token, from Settings, API at themoviedb.org."
        name="key"
        type="password"
        required={!status.enabled}
      />
      <Field
        label="Language"
        hint="Of titles and plots, such as en, de or pt-BR."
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
    const text = "Your key and all posters and plots from TMDB are deleted. Your picks are kept.";
    if (!(await confirm("Turn the lookup off?", text, "Turn off"))) return;
    tmdb.set(await send<TmdbStatus>("DELETE", path));
    revision.value += 1;
  };
  return (
    <>
      <p role="status">
        The lookup is on. It has found {count(status.matched, "title")}.
        {status.waiting > 0 && ` Waiting: ${status.waiting}.`}
      </p>
      {status.problem && <Failure error={sentence(status.problem)} />}
      <Button onClick={turnOff}>Turn off</Button>
    </>
  );
}

function Unmatched({ names }: { names: TmdbStatus["unmatchedNames"] }) {
  if (names.length === 0) return null;
  return (
    <Panel title="Without a sure match">
      <p>Open each of these, and choose “Pick a match” on its page.</p>
      <ul class="entries">
        {names.map(({ kind, title, year }) => (
          <Entry key={`${kind} ${title} ${year}`} title={year ? `${title} (${year})` : title}>
            <a
              class="button"
              href={`#/search?q=${encodeURIComponent(title)}`}
              aria-label={`Find ${title}`}
            >
              Find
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
      <Panel title="Look up films and series">
        <p>
          Films and series without an NFO file get their titles, plots, genres, cast and pictures
          from <a href="https://www.themoviedb.org">TMDB</a>. Your media folders are not changed.
        </p>
        <p>
          <strong>
            While this is on, the home sends their titles, years and season numbers to TMDB
          </strong>
          , or the id in their names, with your key and language and from your IP address. TMDB does
          not learn who watches what.
        </p>
        <p>
          Your own videos count as films if nothing marks them as clips, and their names are then
          sent too. So check <a href="#/films">the list of films</a> first.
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
          This product uses TMDB and the TMDB APIs but is not endorsed, certified, or otherwise
          approved by TMDB.
        </p>
      </Panel>
      <Unmatched names={tmdb.value?.unmatchedNames ?? []} />
    </>
  );
}
