// The last step of adding a person: the QR code that signs their phone in.

import { useEffect } from "preact/hooks";
import type { Logins } from "../api/types";
import { Panel } from "../ui/entry";
import { Loaded } from "../ui/states";
import { Invitation, useLogins } from "./phone";
import { rich, t } from "../words/words";

/** A login that holds only at the LAN address can let others in only there. */
const isForLan = ({ publicUrl, logins }: Logins) =>
  !publicUrl || logins.some(({ isCurrent, lanOnly }) => isCurrent && lanOnly);

export function PersonInvitation({ person }: { person: string }) {
  const logins = useLogins();
  useEffect(() => scrollTo(0, 0), []);
  const content = (value: Logins) =>
    (value.publicUrl ?? value.lanUrl) ? (
      <Invitation
        logins={value.logins}
        holder={{ person }}
        isForLan={isForLan(value)}
        isShownAtOnce
      />
    ) : (
      <p>
        {rich(
          "This home has no address for phones yet. Turn one on under {link}, and show the QR code there.",
          { link: <a href="#/settings/phone">{t("Phones and browsers")}</a> },
        )}
      </p>
    );
  return (
    <Panel title={t("Sign in {person}'s phone", { person })}>
      <Loaded of={logins}>{content}</Loaded>
    </Panel>
  );
}
