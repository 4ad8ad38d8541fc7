// Changing the media folders after the first run: any at the home's computer, and those below the
// roots from an owner's phone.

import { mdiFolderPlusOutline } from "@mdi/js";
import { useState } from "preact/hooks";
import { get, send, withQuery } from "../requests/client";
import { homePath } from "../requests/library";
import type { DlnaStatus, MediaFolders, Persons, Setup } from "../api/types";
import { useLoad } from "../ui/use_load";
import { tell } from "../state/notices";
import { can, homeId, loadHomes, revision } from "../state/session";
import { Button, Field, Form, verbatim } from "../ui/controls";
import { confirm } from "../ui/dialog";
import { Entry, Panel } from "../ui/entry";
import { Loaded } from "../ui/states";
import { withTicks } from "../household/ticks";
import { Folders, pickFolder, RootChoice } from "./folders";
import { MissingMark, OtherMissing, type Missing } from "./missing_folders";
import { isolated, t } from "../words/words";

function changed(text: string): void {
  tell(text);
  revision.value += 1;
  void loadHomes();
}

async function whoSeesNewFolders(): Promise<string> {
  const [{ persons }, dlna] = await Promise.all([
    get<Persons>(`${homePath(homeId.value)}/persons`),
    get<DlnaStatus>("/manage/dlna"),
  ]);
  const names = persons.filter(({ everything }) => everything).map(({ name }) => name);
  const isOnDlna = dlna.enabled && (dlna.everything ?? persons.length === 0);
  return (
    (names.length > 0
      ? t(
          "A new folder is seen by you, {names} and any friend with whom you share the whole home.",
          { names: names.join(", ") },
        )
      : t("A new folder is seen by you and any friend with whom you share the whole home.")) +
    (isOnDlna ? ` ${t("DLNA is on, so every device in the home's network sees it too.")}` : "")
  );
}

function Roots({ setup, set }: { setup: Setup; set: (setup: Setup) => void }) {
  const [chosen, setChosen] = useState(setup.roots ?? []);
  const save = async (typed: string, form: HTMLFormElement) => {
    const { roots = [] } = await get<Setup>("/setup");
    const folders = withTicks(setup.roots ?? [], typed ? [...chosen, typed] : chosen, roots);
    const saved = await send<Setup>("PUT", "/setup/roots", { folders });
    (form.elements.namedItem("root") as HTMLInputElement).value = "";
    setChosen(saved.roots ?? []);
    set(saved);
    tell(t("The places are saved."));
  };
  if (setup.rootsFixedBy) {
    return (
      <p>
        {t("{names}, as set by {setting}. Change them there.", {
          names: setup.roots?.join(", ") || t("None"),
          setting: setup.rootsFixedBy,
        })}
      </p>
    );
  }
  return (
    <Form submit={t("Allow these places")} onSubmit={(read, form) => save(read("root"), form)}>
      <RootChoice setup={setup} chosen={chosen} onChange={setChosen} />
      <Field label={t("Another place")} name="root" placeholder="/srv/media" {...verbatim} />
    </Form>
  );
}

function AtTheComputer({ missing }: { missing: Missing }) {
  const setup = useLoad(() => get<Setup>("/setup"));
  const audience = useLoad(whoSeesNewFolders);
  const saved = () => changed(t("The folders are saved, and are being scanned."));
  return (
    <>
      <Panel title={t("Media folders")}>
        <p class="about">{audience.value}</p>
        <Loaded of={setup}>
          {(value) => (
            <Folders setup={value} missing={missing} submit={t("Save")} onSaved={saved} />
          )}
        </Loaded>
      </Panel>
      {setup.value && (
        <Panel title={t("Places that phones may use")}>
          <Roots setup={setup.value} set={setup.set} />
        </Panel>
      )}
    </>
  );
}

function AtAPhone({ missing }: { missing: Missing }) {
  const listed = useLoad(() => get<MediaFolders>("/manage/folders"));
  const add = async (path?: string) => {
    if (!path || !(await confirm(t("Add {path}?", { path }), await whoSeesNewFolders(), t("Add"))))
      return;
    await send("POST", "/manage/folders", { path });
    changed(t("The folder is added, and is being scanned."));
    listed.reload();
  };
  const remove = async (path: string) => {
    const effect = t(
      "Its files stay on the disk, but leave the library. Links to them stop working, and persons who are limited to it lose it.",
    );
    if (!(await confirm(t("Remove {path}?", { path }), effect, t("Remove")))) return;
    await send("DELETE", withQuery("/manage/folders", { path }));
    changed(t("The folder is removed from the library."));
    listed.reload();
  };
  const content = ({ folders, roots }: MediaFolders) => (
    <>
      <ul class="entries">
        {folders.map(({ path, removable }) => (
          <Entry key={path} title={path} about={<MissingMark missing={missing} path={path} />}>
            {removable && (
              <Button label={t("Remove {path}", { path })} onClick={() => remove(path)}>
                {t("Remove")}
              </Button>
            )}
          </Entry>
        ))}
      </ul>
      <OtherMissing missing={missing} rows={folders.map(({ path }) => path)} />
      {roots.length > 0 && (
        <Form submit={t("Add that path")} onSubmit={(read) => add(read("path"))}>
          <Button
            icon={mdiFolderPlusOutline}
            onClick={() => pickFolder("/manage/browse").then(add)}
          >
            {t("Add a folder …")}
          </Button>
          <Field label={t("Or type a folder's path")} name="path" required {...verbatim} />
        </Form>
      )}
      <p class="about">
        {roots.length > 0
          ? t(
              "Here you can add and remove folders in {places}. To allow other places, open this page on the home's computer.",
              { places: roots.map(isolated).join(` ${t("and")} `) },
            )
          : t(
              "To add folders from here, allow a place first: open this page on the home's computer.",
            )}
      </p>
    </>
  );
  return (
    <Panel title={t("Media folders")}>
      <Loaded of={listed}>{content}</Loaded>
    </Panel>
  );
}

export function MediaFoldersPanels({ missing }: { missing: Missing }) {
  if (can("setup")) return <AtTheComputer missing={missing} />;
  if (can("manage")) return <AtAPhone missing={missing} />;
  return (
    <Panel title={t("Media folders")}>
      <OtherMissing missing={missing} />
      <p>{t("To change the folders, open the home's own address, or Hearth on its computer.")}</p>
    </Panel>
  );
}
