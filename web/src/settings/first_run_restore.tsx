// "I have a backup": the first run puts a saved home in the place of the new one.

import { mdiFolderOutline } from "@mdi/js";
import { useState } from "preact/hooks";
import type { Restore, Setup } from "../api/types";
import { get, type ApiError } from "../requests/client";
import { lastPage } from "../state/session";
import { Button, Field, Form, verbatim } from "../ui/controls";
import { Solo } from "../ui/states";
import { Outcome, startRestore } from "./backups";
import { pickFolder } from "./folders";
import { t } from "../words/words";

const title = t("Restore your home");
const pauseMs = 500;

/** The home is silent while it restarts. With its old keys back, it refuses this browser's cookie. */
async function outcome(): Promise<Restore> {
  for (;;) {
    await new Promise((go) => setTimeout(go, pauseMs));
    const shown = await get<Restore>("/manage/restore").catch(({ status }: ApiError): Restore => ({
      state: status === 401 ? "done" : "working",
    }));
    if (shown.state !== "working") return shown;
  }
}

/** It replaces the app, which would otherwise show the lock between the two homes. */
function show(restore: Restore): void {
  lastPage.value = (
    <Solo title={title}>
      <Outcome {...restore} />
      {restore.state === "failed" && (
        <Button onClick={() => (lastPage.value = undefined)}>{t("Back")}</Button>
      )}
    </Solo>
  );
}

async function restoreFrom(path: string): Promise<void> {
  const { loginUrl = "/?restored" } = await startRestore(path);
  show({ state: "working" });
  const shown = await outcome();
  if (shown.state === "failed") show(shown);
  else location.replace(`${loginUrl}#/settings/backups`);
}

export function RestoreStep({ setup, onBack }: { setup: Setup; onBack: () => void }) {
  const [path, setPath] = useState("");
  const browse = async () => setPath((await pickFolder("/setup/browse")) ?? path);
  return (
    <Solo title={title}>
      {setup.restoreCommand ? (
        <>
          <p>
            {t(
              "A backup holds the home's keys, and this link is not encrypted. So stop Hearth on the home's computer, and run this there with your backup or its folder as FILE. Then start Hearth again.",
            )}
          </p>
          <p class="path" dir="ltr">
            <code>{setup.restoreCommand}</code>
          </p>
        </>
      ) : (
        <Form submit={t("Restore")} onSubmit={(read) => restoreFrom(read("path"))}>
          <p>
            {t(
              "Your playlists, favourites, history, family and settings come back. Phones have to sign in again. Of a folder, Hearth takes the newest good backup.",
            )}
          </p>
          <Button icon={mdiFolderOutline} onClick={browse}>
            {t("Choose a folder …")}
          </Button>
          <Field
            label={t("Path of the backup or its folder")}
            name="path"
            placeholder="/mnt/usb/hearth"
            value={path}
            onInput={({ currentTarget }) => setPath(currentTarget.value)}
            required
            {...verbatim}
          />
        </Form>
      )}
      <Button onClick={onBack}>{t("Back")}</Button>
    </Solo>
  );
}
