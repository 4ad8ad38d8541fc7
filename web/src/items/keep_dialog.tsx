import type { Item } from "../api/types";
import { keep } from "../keeping/main";
import { tell } from "../state/notices";
import { keptQuality, limitNamed, qualityNames } from "../state/preferences";
import { Form, Select } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";
import { t } from "../words/words";

export { remove } from "../keeping/main";

function describe(item: Item, [name, text]: [string, string]): [string, string] {
  const limit = limitNamed(name);
  const isFilm = item.kind === "video" || !!item.episodeCount;
  if (!limit) return [name, text];
  const hourMB = Math.round((isFilm ? limit.videoKbps : limit.audioKbps) * 0.45);
  const size = t("up to {number} MB an hour", { number: `${hourMB}` });
  return [name, `${text}: ${isFilm ? `${limit.height}p, ` : ""}${size}`];
}

export function askToKeep(item: Item): void {
  const submit = async (close: () => void) => {
    await keep(item, keptQuality.value);
    close();
    tell(
      t("“{title}” is being fetched. Leave the app open until it is done.", { title: item.title }),
    );
  };
  void openDialog((close) => (
    <Dialog title={t("Keep “{title}”", { title: item.title })}>
      <Form submit={t("Keep")} onSubmit={() => submit(close)}>
        <Select
          label={t("Quality")}
          options={Object.entries(qualityNames).map((each) => describe(item, each))}
          value={keptQuality.peek()}
          onChange={(name) => (keptQuality.value = name)}
        />
      </Form>
    </Dialog>
  ));
}
