import { eraseStore, isStoreLocked } from "../state/session";
import { eraseLocked, lockedStores } from "../store/database";
import { Button } from "./controls";
import { confirm } from "./dialog";
import { t } from "../words/words";

/** Says that the browser holds the store of somebody who is not signed in, but not what is in it. */
export function LockedStore() {
  const users = Object.keys(lockedStores.value);
  if (!isStoreLocked.value && users.length === 0) return null;
  const free = async () => {
    const loss = t("Their downloads are erased, and so are the changes that the home lacks.");
    if (!(await confirm(t("Free the room"), loss, t("Free the room")))) return;
    await Promise.all([isStoreLocked.peek() && eraseStore(), ...users.map(eraseLocked)]);
  };
  return (
    <>
      <p class="about">
        {t("What an earlier login kept here is locked. It returns when the same person signs in.")}
      </p>
      <Button onClick={free}>{t("Free the room")}</Button>
    </>
  );
}
