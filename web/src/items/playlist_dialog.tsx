// Creates a playlist, or changes its name, comment, rules and who is shown it.

import { useState } from "preact/hooks";
import type { Item, SmartRules } from "../api/types";
import { homeId, homes } from "../state/session";
import { Check, Field, Form } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";
import { changePlaylist } from "../library/changes";
import { newRules, RuleEditor } from "./rule_editor";
import { t } from "../words/words";

const asInField = (text = "") => text.replace(/[\r\n]/g, "").trim();

function PlaylistDialog({ playlist, close }: { playlist?: Item; close: () => void }) {
  const [rules, setRules] = useState<SmartRules | undefined>(playlist?.rules);
  const [isShared, setShared] = useState(playlist?.shared ?? false);
  const home = playlist?.home ?? homeId.value;
  const isGuest = homes.value?.some(({ id, owner }) => id === home && owner);
  const save = async (name: string, comment: string) => {
    // What was left alone is not sent, because another device may have changed it meanwhile.
    const changed = {
      ...(name !== asInField(playlist?.title) && { name }),
      ...(comment !== asInField(playlist?.comment) && { comment }),
      ...(JSON.stringify(rules) !== JSON.stringify(playlist?.rules) && { rules }),
      ...(isShared !== !!playlist?.shared && { shared: isShared }),
    };
    if (!playlist) await changePlaylist({ home, title: name }, "POST", { name, ...changed });
    else if (Object.keys(changed).length > 0) await changePlaylist(playlist, "PATCH", changed);
    close();
  };
  return (
    <Dialog title={playlist ? t("Edit the playlist") : t("New playlist")}>
      <Form
        submit={playlist ? t("Save") : t("Create")}
        onSubmit={(read) => save(read("name"), read("comment"))}
      >
        <Field
          label={t("Name")}
          name="name"
          defaultValue={playlist?.title}
          required
          maxLength={256}
        />
        <Field
          label={t("Comment")}
          name="comment"
          defaultValue={playlist?.comment}
          maxLength={1000}
        />
        {!isGuest && (
          <Check label={t("Show it to the family")} checked={isShared} onChange={setShared} />
        )}
        {!playlist && (
          <Check
            label={t("Smart playlist: rules choose its songs")}
            checked={!!rules}
            onChange={(isOn) => setRules(isOn ? newRules : undefined)}
          />
        )}
        {rules && <RuleEditor rule={rules} onChange={setRules} />}
      </Form>
    </Dialog>
  );
}

/** Without `playlist`, it creates one. */
export function editPlaylist(playlist?: Item): void {
  void openDialog((close) => <PlaylistDialog playlist={playlist} close={close} />);
}
