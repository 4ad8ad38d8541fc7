// Choosing the home's media folders.

import { mdiArrowUp, mdiFolder, mdiFolderPlusOutline } from "@mdi/js";
import { Fragment } from "preact";
import { useState } from "preact/hooks";
import { get, send, withQuery } from "../requests/client";
import type { FolderListing, Setup } from "../api/types";
import { useLoad } from "../ui/use_load";
import { Button, Check, Field, Form, verbatim } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";
import { Loaded } from "../ui/states";
import { withTicks } from "../household/ticks";
import { MissingMark, OtherMissing, type Missing } from "./missing_folders";
import { t } from "../words/words";

function Browser({ route, onChosen }: { route: string; onChosen: (path: string) => void }) {
  const [path, setPath] = useState("");
  const directory = useLoad(() => get<FolderListing>(withQuery(route, { path })), path);
  const content = ({ path, parent, folders, disks, truncated }: FolderListing) => (
    <>
      <p role="status">{path ? <code>{path}</code> : t("Where is the folder?")}</p>
      {path && (
        <Button class="primary" onClick={() => onChosen(path)}>
          {t("Use this folder")}
        </Button>
      )}
      <div class="menu">
        {disks?.map((disk) => (
          <Button key={disk} icon={mdiFolder} onClick={() => setPath(disk)}>
            <bdi>{disk}</bdi>
          </Button>
        ))}
        {parent !== undefined && (
          <Button icon={mdiArrowUp} onClick={() => setPath(parent)}>
            {t("The folder above")}
          </Button>
        )}
        {folders.map((folder) => (
          <Button key={folder.path} icon={mdiFolder} onClick={() => setPath(folder.path)}>
            {folder.name}
          </Button>
        ))}
      </div>
      {truncated && <p>{t("There are more folders than are shown. Type the path instead.")}</p>}
    </>
  );
  return (
    <Dialog title={t("Choose a folder")}>
      <Loaded of={directory}>{content}</Loaded>
      {directory.error !== undefined && (
        <Button onClick={() => setPath("")}>{t("Back to the start")}</Button>
      )}
    </Dialog>
  );
}

/** Lets the person choose among the folders that `route` lists. Gives nothing if they cancel. */
export async function pickFolder(route: string): Promise<string | undefined> {
  let picked: string | undefined;
  await openDialog((close) => (
    <Browser
      route={route}
      onChosen={(path) => {
        picked = path;
        close();
      }}
    />
  ));
  return picked;
}

interface RootChoiceProps {
  setup: Setup;
  chosen: string[];
  onChange: (chosen: string[]) => void;
}

export function RootChoice({ setup, chosen, onChange }: RootChoiceProps) {
  const offered = new Set([...(setup.rootSuggestions ?? []), ...(setup.roots ?? [])]);
  const tick = (root: string, isOn: boolean) =>
    onChange([...chosen.filter((other) => other !== root), ...(isOn ? [root] : [])]);
  return (
    <>
      {[...offered].map((root) => (
        <Check
          key={root}
          label={t("Let my phone add folders in {root}", { root })}
          checked={chosen.includes(root)}
          onChange={(isOn) => tick(root, isOn)}
        />
      ))}
      <p class="about">
        {t("Whoever has one of your signed-in phones could play all that is there.")}
      </p>
    </>
  );
}

interface FoldersProps {
  setup: Setup;
  missing?: Missing;
  submit: string;
  onSaved: () => void;
}

export function Folders({ setup, missing = [], submit, onSaved }: FoldersProps) {
  const [offered, setOffered] = useState([
    ...new Set([...setup.folders, ...setup.suggestions, ...(setup.disks ?? [])]),
  ]);
  const [chosen, setChosen] = useState(setup.folders.length ? setup.folders : setup.suggestions);
  const [shown, setShown] = useState(setup.folders);
  // The first run offers the usual places for disks. They may hold anything, so none is ticked.
  const asksForRoots = setup.firstRun && !setup.rootsFixedBy;
  const [roots, setRoots] = useState<string[]>();
  const chosenRoots = roots ?? setup.roots ?? [];
  const fixed = setup.fixedFolders ?? [];
  const tick = (path: string, isOn: boolean) => {
    setOffered((all) => [...new Set([...all, path])]);
    setChosen((all) => [...all.filter((other) => other !== path), ...(isOn ? [path] : [])]);
  };
  const browse = async () => {
    const path = await pickFolder("/setup/browse");
    if (path) tick(path, true);
  };
  const save = async (typed: string, form: HTMLFormElement) => {
    const wanted = typed ? [...chosen, typed] : chosen;
    if (wanted.length === 0) throw new Error(t("Choose at least one folder."));
    if (asksForRoots) await send("PUT", "/setup/roots", { folders: chosenRoots });
    // No other device is signed in during the first run.
    const now = setup.firstRun ? shown : (await get<Setup>("/setup")).folders;
    const wish = { folders: withTicks(shown, wanted, now) };
    const { folders } = await send<Setup>("PUT", "/setup/folders", wish);
    setOffered((all) => [...new Set([...all, ...folders])]);
    setChosen(folders);
    setShown(folders);
    (form.elements.namedItem("path") as HTMLInputElement).value = "";
    onSaved();
  };
  return (
    <Form submit={submit} onSubmit={(read, form) => save(read("path"), form)}>
      {fixed.map((path) => (
        <p key={path} class="path">
          <bdi>{path}</bdi>{" "}
          <span class="about">{t("(set by {setting})", { setting: setup.foldersFixedBy })}</span>
          <MissingMark missing={missing} path={path} />
        </p>
      ))}
      <div class="folder-choices">
        {offered
          .filter((path) => !fixed.includes(path))
          .map((path) => (
            <Fragment key={path}>
              <Check
                label={path}
                checked={chosen.includes(path)}
                onChange={(isOn) => tick(path, isOn)}
              />
              <MissingMark missing={missing} path={path} />
            </Fragment>
          ))}
      </div>
      <OtherMissing missing={missing} rows={[...fixed, ...offered]} />
      <Button icon={mdiFolderPlusOutline} onClick={browse}>
        {t("Add a folder …")}
      </Button>
      <Field
        label={t("Or type a folder's path")}
        name="path"
        placeholder="/mnt/music"
        {...verbatim}
      />
      {asksForRoots && <RootChoice setup={setup} chosen={chosenRoots} onChange={setRoots} />}
    </Form>
  );
}
