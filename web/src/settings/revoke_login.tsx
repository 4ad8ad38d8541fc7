// Revokes a login, and on request what it has created.

import { get, send, withQuery } from "../requests/client";
import { homePath } from "../requests/library";
import type { AppPasswords, Links, Login, Logins, Screens } from "../api/types";
import { facts } from "../text/format";
import { personNote } from "../text/reach";
import { tell } from "../state/notices";
import { can, homeId } from "../state/session";
import { confirm } from "../ui/dialog";
import { Entry } from "../ui/entry";
import { t } from "../words/words";

/** The logins, links, app passwords and TVs that descend from the login with this id. */
async function createdBy(path: string, id: string) {
  const [{ logins }, { links }, { appPasswords }, { screens }] = await Promise.all([
    get<Logins>(`${path}/logins`),
    can("links") ? get<Links>(`${path}/links`) : { links: [] },
    get<AppPasswords>(`${path}/app-passwords`),
    can("screens") ? get<Screens>("/screens") : { screens: [] },
  ]);
  return [
    ...logins.map((login) => ({
      ...login,
      about: facts(login.isCurrent ? t("This browser") : t("Login"), personNote(login)),
    })),
    ...links.map((link) => ({ ...link, name: link.title, about: t("Share link") })),
    ...appPasswords.map((app) => ({ ...app, about: facts(t("App password"), personNote(app)) })),
    ...screens.map((tv) => ({ ...tv, about: t("The household's TV") })),
  ].filter((grant) => grant.createdBy?.includes(id));
}

/** Asks first, and says whether the login was revoked. */
export async function revokeLogin({ id, name, isCurrent }: Login): Promise<boolean> {
  const path = homePath(homeId.value);
  const created = await createdBy(path, id);
  let withCreated = false;
  const offer = created.length > 0 && (
    <>
      <p>{t("It has created these, which otherwise keep working:")}</p>
      <ul class="entries">
        {created.map((grant) => (
          <Entry key={grant.id} title={grant.name} about={grant.about} />
        ))}
      </ul>
      <label class="check">
        <input type="checkbox" onChange={(event) => (withCreated = event.currentTarget.checked)} />
        <span>{t("Revoke these too, as for a lost phone")}</span>
      </label>
    </>
  );
  const text = isCurrent
    ? t("This browser is signed out, and what it plays stops.")
    : t("It is signed out, and what it plays stops.");
  if (!(await confirm(t("Revoke {name}?", { name }), text, t("Revoke"), offer))) return false;
  const query = { withCreated: withCreated ? "true" : undefined };
  await send("DELETE", withQuery(`${path}/logins/${id}`, query));
  tell(
    withCreated
      ? t("{name} and all that it created are revoked.", { name })
      : t("{name} is revoked.", { name }),
  );
  return true;
}
