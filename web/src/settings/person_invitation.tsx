// The last step of adding a person: the QR code that signs their phone in.

import { useEffect } from "preact/hooks";
import type { Logins } from "../api/types";
import { Panel } from "../ui/entry";
import { Loaded } from "../ui/states";
import { Invitation, useLogins } from "./phone";

/** A login that holds only at the LAN address can let others in only there. */
const isForLan = ({ publicUrl, logins }: Logins) =>
  !publicUrl || logins.some(({ isCurrent, lanOnly }) => isCurrent && lanOnly);

export function PersonInvitation({ person }: { person: string }) {
  const logins = useLogins();
  useEffect(() => scrollTo(0, 0), []);
  const content = (value: Logins) =>
    (value.publicUrl ?? value.lanUrl) ? (
      <Invitation logins={value.logins} person={person} isForLan={isForLan(value)} isShownAtOnce />
    ) : (
      <p>
        This home has no address for phones yet. Turn one on under{" "}
        <a href="#/settings/phone">Phones and browsers</a>, and show the QR code there.
      </p>
    );
  return (
    <Panel title={`Sign in ${person}'s phone`}>
      <Loaded of={logins}>{content}</Loaded>
    </Panel>
  );
}
