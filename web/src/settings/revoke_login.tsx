// Revokes a login, and then asks about what it has created.

import { ApiError, get, send } from "../requests/client";
import { homePath } from "../requests/library";
import type { AppPasswords, Links, Login, Logins, Screens } from "../api/types";
import { facts } from "../text/format";
import { personNote } from "../text/reach";
import { tell } from "../state/notices";
import { can, homeId } from "../state/session";
import { confirm } from "../ui/dialog";
import { askEither } from "../ui/either";
import { Entry } from "../ui/entry";
import { t } from "../words/words";

/** The logins, links, app passwords and TVs that descend from the grant with this id. */
async function createdBy(path: string, id: string) {
  const [{ logins }, { links, unlistedItems }, { appPasswords }, { screens }] = await Promise.all([
    get<Logins>(`${path}/logins`),
    can("links") ? get<Links>(`${path}/links`) : { links: [], unlistedItems: undefined },
    get<AppPasswords>(`${path}/app-passwords`),
    can("screens") ? get<Screens>("/screens") : { screens: [] },
  ]);
  const created = [
    ...logins.map((login) => ({
      ...login,
      about: facts(login.isCurrent ? t("This browser") : t("Login"), personNote(login)),
    })),
    ...links.map((link) => ({ ...link, name: link.title, about: t("Share link") })),
    ...appPasswords.map((app) => ({ ...app, about: facts(t("App password"), personNote(app)) })),
    ...screens.map((tv) => ({ ...tv, about: t("The household's TV") })),
  ].filter((grant) => grant.createdBy?.includes(id));
  return { created, hasUnlisted: !!unlistedItems };
}

/** Asks whether to end what a login or an app password, which is revoked already, has created. */
export async function askAboutCreated(
  kind: "logins" | "app-passwords",
  { id, name, lanOnly, person }: Pick<Login, "id" | "name" | "lanOnly" | "person">,
): Promise<void> {
  const path = homePath(homeId.value);
  const { created, hasUnlisted } = await createdBy(path, id);
  // The wifi address does not list the links that work from anywhere, so it may have made some.
  const mayHaveMore = hasUnlisted && !lanOnly && !person;
  if (created.length === 0 && !mayHaveMore) return;
  const question = (
    <>
      {created.length > 0 && <p>{t("It has created these, which otherwise keep working:")}</p>}
      <ul class="entries">
        {created.map((grant) => (
          <Entry key={grant.id} title={grant.name} about={grant.about} />
        ))}
      </ul>
      {mayHaveMore && <p>{t("It may have made links that are not listed at this address.")}</p>}
    </>
  );
  const answer = await askEither(t("{name} is revoked.", { name }), question, {
    keep: t("Keep them"),
    revoke: t("Revoke these too, as for a lost phone"),
  });
  if (answer !== "revoke") return;
  await send("DELETE", `${path}/${kind}/${id}?withCreated=true`).catch((error: unknown) => {
    if (!(error instanceof ApiError && error.code === "not_found")) throw error; // None is left.
  });
  tell(t("{name} and all that it created are revoked.", { name }));
}

/** Says whether the login was revoked. `onRevoked` runs before the question about the rest. */
export async function revokeLogin(login: Login, onRevoked: () => void): Promise<boolean> {
  const { id, name, isCurrent } = login;
  const text = isCurrent
    ? t("This browser is signed out, and what it plays stops.")
    : t("It is signed out, and what it plays stops.");
  if (!(await confirm(t("Revoke {name}?", { name }), text, t("Revoke")))) return false;
  await send("DELETE", `${homePath(homeId.value)}/logins/${id}`);
  tell(t("{name} is revoked.", { name }));
  if (isCurrent) return true; // This browser can ask the home nothing more.
  onRevoked();
  await askAboutCreated("logins", login);
  return true;
}
