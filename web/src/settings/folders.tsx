// Choosing the home's media folders.

import { mdiArrowUp, mdiFolder, mdiFolderPlusOutline } from "@mdi/js";
import { useState } from "preact/hooks";
import { get, send, withQuery } from "../api/client";
import type { FolderListing, Setup } from "../api/types";
import { useLoad } from "../lib/use_load";
import { Button, Check, Field, Form, verbatim } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";
import { Loaded } from "../ui/states";

function Browser({ onChosen }: { onChosen: (path: string) => void }) {
  const [path, setPath] = useState("");
  const directory = useLoad(() => get<FolderListing>(withQuery("/setup/browse", { path })), path);
  const content = ({ path, parent, folders, truncated }: FolderListing) => (
    <>
      <p role="status">
        <code>{path}</code>
      </p>
      <Button class="primary" onClick={() => onChosen(path)}>
        Use this folder
      </Button>
      <div class="menu">
        {parent && (
          <Button icon={mdiArrowUp} onClick={() => setPath(parent)}>
            The folder above
          </Button>
        )}
        {folders.map((folder) => (
          <Button key={folder.path} icon={mdiFolder} onClick={() => setPath(folder.path)}>
            {folder.name}
          </Button>
        ))}
      </div>
      {truncated && <p>There are more folders than are shown. Type the path instead.</p>}
    </>
  );
  return (
    <Dialog title="Choose a folder">
      <Loaded of={directory}>{content}</Loaded>
      {directory.error !== undefined && (
        <Button onClick={() => setPath("")}>Back to the start</Button>
      )}
    </Dialog>
  );
}

export function Folders({
  setup,
  submit,
  onSaved,
}: {
  setup: Setup;
  submit: string;
  onSaved: () => void;
}) {
  const [offered, setOffered] = useState([...new Set([...setup.folders, ...setup.suggestions])]);
  const [chosen, setChosen] = useState(setup.folders.length ? setup.folders : setup.suggestions);
  const tick = (path: string, isOn: boolean) => {
    setOffered((all) => [...new Set([...all, path])]);
    setChosen((all) => [...all.filter((other) => other !== path), ...(isOn ? [path] : [])]);
  };
  const browse = () =>
    void openDialog((close) => (
      <Browser
        onChosen={(path) => {
          tick(path, true);
          close();
        }}
      />
    ));
  const save = async (typed: string, form: HTMLFormElement) => {
    const wanted = typed ? [...chosen, typed] : chosen;
    if (wanted.length === 0) throw new Error("Choose at least one folder.");
    const { folders } = await send<Setup>("PUT", "/setup/folders", { folders: wanted });
    folders.forEach((path) => tick(path, true));
    (form.elements.namedItem("path") as HTMLInputElement).value = "";
    onSaved();
  };
  return (
    <Form submit={submit} onSubmit={(read, form) => save(read("path"), form)}>
      {offered.map((path) => (
        <Check
          key={path}
          label={path}
          checked={chosen.includes(path)}
          onChange={(isOn) => tick(path, isOn)}
        />
      ))}
      <Button icon={mdiFolderPlusOutline} onClick={browse}>
        Add a folder …
      </Button>
      <Field label="Or type a folder's path" name="path" placeholder="/mnt/music" {...verbatim} />
    </Form>
  );
}
