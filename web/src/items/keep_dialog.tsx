import type { Item } from "../api/types";
import { Survey, type Description } from "../keeping/descriptions";
import { holdReason, screenAdvice } from "../keeping/downloads";
import { bytesOf } from "../keeping/forms";
import { keep } from "../keeping/main";
import { idOf, type Listing } from "../requests/library";
import { tell } from "../state/notices";
import { keptQuality, limitNamed, qualityNames } from "../state/preferences";
import { isKeptFile, itemsOf } from "../store/keeps";
import { bytes, facts } from "../text/format";
import { Form, Select } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";
import { Loaded } from "../ui/states";
import { useLoad } from "../ui/use_load";
import { t } from "../words/words";

export { remove } from "../keeping/main";

function KeepForm({ description, close }: { description: Description; close: () => void }) {
  const files = [
    ...new Map(
      itemsOf(description)
        .filter(isKeptFile)
        .map((file) => [file.id, file]),
    ).values(),
  ];
  const hasFilms = files.some(({ kind }) => kind === "video");
  const options = Object.entries(qualityNames).map(([quality, name]): [string, string] => {
    const height = hasFilms && limitNamed(quality)?.height;
    const size = bytes(
      Math.round(files.reduce((sum, item) => sum + bytesOf({ item, quality }), 0)),
    );
    return [quality, facts(name, height && `${height}p`, t("about {size}", { size }))];
  });
  const submit = async () => {
    const { title } = description.item;
    await keep(description, keptQuality.value);
    close();
    tell(
      holdReason.peek() ??
        t("“{title}” is being fetched. Leave the app open until it is done.", { title }),
    );
  };
  return (
    <Form submit={t("Keep")} onSubmit={submit}>
      <Select
        label={t("Quality")}
        options={options}
        value={keptQuality.value}
        onChange={(name) => (keptQuality.value = name)}
      />
      {hasFilms && keptQuality.value === "original" && (
        <p class="about">
          {t("A picture or a sound that this browser cannot play is converted, with some loss.")}
        </p>
      )}
      {screenAdvice.value && <p class="about">{screenAdvice.value}</p>}
    </Form>
  );
}

function KeepDialog({ item, close }: { item: Item; close: () => void }) {
  const load = useLoad(async () => {
    const description = await new Survey(item.home).describe({ item, lists: {} });
    return description ?? Promise.reject(new Error(t("This has been removed from the library.")));
  });
  return (
    <Dialog title={t("Keep “{title}”", { title: item.title })}>
      <Loaded of={load}>
        {(description) => <KeepForm description={description} close={close} />}
      </Loaded>
    </Dialog>
  );
}

export function askToKeep(item: Item): void {
  void openDialog((close) => <KeepDialog item={item} close={close} />);
}

export async function askToKeepView(listing: Listing, title: string): Promise<void> {
  const id = (await idOf(listing)) ?? "";
  askToKeep({ home: listing.home, id, title, kind: "container", collection: "view" });
}
