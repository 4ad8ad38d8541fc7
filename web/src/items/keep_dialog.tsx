import type { Item } from "../api/types";
import { keep } from "../keeping/main";
import { tell } from "../state/notices";
import { keptQuality, limitNamed, qualityNames } from "../state/preferences";
import { Form, Select } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";

export { remove } from "../keeping/main";

function describe(item: Item, [name, text]: [string, string]): [string, string] {
  const limit = limitNamed(name);
  const isFilm = item.kind === "video" || !!item.episodeCount;
  if (!limit) return [name, text];
  const hourMB = Math.round((isFilm ? limit.videoKbps : limit.audioKbps) * 0.45);
  return [name, `${text}: ${isFilm ? `${limit.height}p, ` : ""}up to ${hourMB} MB an hour`];
}

export function askToKeep(item: Item): void {
  const submit = async (close: () => void) => {
    await keep(item, keptQuality.value);
    close();
    tell(`“${item.title}” is being fetched. Leave the app open until it is done.`);
  };
  void openDialog((close) => (
    <Dialog title={`Keep “${item.title}”`}>
      <Form submit="Keep" onSubmit={() => submit(close)}>
        <Select
          label="Quality"
          options={Object.entries(qualityNames).map((each) => describe(item, each))}
          value={keptQuality.peek()}
          onChange={(name) => (keptQuality.value = name)}
        />
      </Form>
    </Dialog>
  ));
}
