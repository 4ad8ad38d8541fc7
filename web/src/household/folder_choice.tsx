// Chooses folders of a home's library, at any depth.

import { mdiArrowLeft, mdiChevronRight } from "@mdi/js";
import { useState } from "preact/hooks";
import { ApiError } from "../requests/client";
import { ancestorsOf, fetchItem, fetchPage } from "../requests/library";
import type { Item } from "../api/types";
import { useLoad } from "../ui/use_load";
import { Button, Check } from "../ui/controls";
import { Loaded } from "../ui/states";
import { t } from "../words/words";

const pathOf = (folders: Item[]) => folders.map(({ title }) => title).join("/");

/** The path of the folder with this item id. */
export async function folderPath(home: string, id: string): Promise<string> {
  try {
    const folder = await fetchItem(home, id);
    return pathOf([...(await ancestorsOf(folder)), folder]);
  } catch (error) {
    if (!(error instanceof ApiError && [404, 410].includes(error.status))) throw error;
    return t("A folder that is gone");
  }
}

/** Containers sort first, so the files of a large folder are not fetched. */
async function foldersIn(home: string, parent?: string, cursor?: string): Promise<Item[]> {
  const { items, next } = await fetchPage({ home, parent, sort: "kind,title" }, { cursor });
  const goesOn = next && items.every(({ kind }) => kind === "container");
  const folders = items.filter(({ kind, collection }) => kind === "container" && !collection);
  return goesOn ? [...folders, ...(await foldersIn(home, parent, next))] : folders;
}

function Elsewhere({ home, id, onDropped }: { home: string; id: string; onDropped: () => void }) {
  const path = useLoad(() => folderPath(home, id));
  return <Check label={path.value ?? "…"} checked onChange={onDropped} />;
}

interface FolderChoiceProps {
  home: string;
  legend: string;
  /** Item ids. */
  chosen: string[];
  onChange: (chosen: string[]) => void;
}

/** Shows the folders of one level, below those that are chosen on other levels. */
export function FolderChoice({ home, legend, chosen, onChange }: FolderChoiceProps) {
  const [trail, setTrail] = useState<Item[]>([]);
  const here = trail[trail.length - 1];
  const level = useLoad(() => foldersIn(home, here?.id), `${home} ${here?.id}`);
  const tick = (id: string, isOn: boolean) =>
    onChange([...chosen.filter((other) => other !== id), ...(isOn ? [id] : [])]);
  const content = (folders: Item[]) => (
    <>
      {chosen
        .filter((id) => !folders.some((folder) => folder.id === id))
        .map((id) => (
          <Elsewhere key={id} home={home} id={id} onDropped={() => tick(id, false)} />
        ))}
      {here && (
        <Button
          icon={mdiArrowLeft}
          label={t("Leave {name}", { name: pathOf(trail) })}
          onClick={() => setTrail(trail.slice(0, -1))}
        >
          {pathOf(trail)}
        </Button>
      )}
      {folders.length === 0 && <p class="about">{t("There are no folders in here.")}</p>}
      {folders.map((folder) => (
        <div key={folder.id} class="folder">
          <Check
            label={folder.title}
            checked={chosen.includes(folder.id)}
            onChange={(isOn) => tick(folder.id, isOn)}
          />
          <Button
            icon={mdiChevronRight}
            label={t("Open {title}", { title: folder.title })}
            onClick={() => setTrail([...trail, folder])}
          />
        </div>
      ))}
    </>
  );
  return (
    <fieldset class="folder-choice">
      <legend>{legend}</legend>
      <Loaded of={level}>{content}</Loaded>
    </fieldset>
  );
}
