// Sending one's plays to ListenBrainz.

import { get, send } from "../requests/client";
import type { Scrobbling } from "../api/types";
import { useLoad } from "../ui/use_load";
import { can } from "../state/session";
import { Button, Field, Form, verbatim } from "../ui/controls";
import { confirm } from "../ui/dialog";
import { Panel } from "../ui/entry";
import { Failure, Loaded } from "../ui/states";
import { homeWords, rich, t } from "../words/words";

export function ScrobblingPage() {
  const scrobbling = useLoad(() => get<Scrobbling>("/scrobbling"), "", 3000);
  const change = async (method: string, path: string, body?: unknown) =>
    scrobbling.set(await send<Scrobbling>(method, path, body));
  const giveToken = async (read: (name: string) => string, form: HTMLFormElement) => {
    await change("PUT", "/scrobbling", { token: read("token") });
    form.reset();
  };
  const turnOff = async () => {
    const text = t("The home deletes your token, and the plays that it has not sent yet.");
    if (await confirm(t("Stop scrobbling?"), text, t("Turn off")))
      await change("DELETE", "/scrobbling");
  };
  const content = ({ enabled, server, user, waiting, problem }: Scrobbling) => (
    <>
      <Panel title={t("Your plays")}>
        <p>
          {rich(
            "With your token, the home sends the title, artist, album, track number, length and MusicBrainz ids of each song that you play, and the time, to {server}, which also sees the home's IP address. Listens are public at ListenBrainz. The home stores the token, so its owner could read it.",
            { server: <strong>{server.replace(/^https:\/\//, "")}</strong> },
          )}
        </p>
        {enabled && (
          <>
            <p role="status">
              {user ? t("Scrobbling is on, as {user}.", { user }) : t("Scrobbling is on.")}
              {waiting > 0 && ` ${t("Waiting: {waiting}.", { waiting })}`}
            </p>
            {problem && <Failure error={homeWords(problem)} />}
            <Button onClick={turnOff}>{t("Turn off")}</Button>
          </>
        )}
        <Form submit={enabled ? t("Save") : t("Turn on")} onSubmit={giveToken}>
          <Field
            label={enabled ? t("Another token") : t("User token")}
            hint={t("It is in your settings at listenbrainz.org, or at the other server.")}
            name="token"
            type="password"
            required
          />
        </Form>
      </Panel>
      {can("manage") && (
        <Panel title={t("The household's server")}>
          <p>
            {t(
              "Any server with the API of ListenBrainz will do. After a change, everybody's plays wait until they give a token for the new server.",
            )}
          </p>
          <Form
            submit={t("Change the server")}
            onSubmit={(read) => change("PUT", "/manage/scrobbling", { server: read("server") })}
          >
            <Field
              label={t("Address")}
              hint={t("Leave it empty for ListenBrainz.")}
              name="server"
              defaultValue={server}
              {...verbatim}
            />
          </Form>
        </Panel>
      )}
    </>
  );
  return <Loaded of={scrobbling}>{content}</Loaded>;
}
