// The first run of a home, in three screens: folders, invitation and account, the phone's QR code.

import { useEffect, useState } from "preact/hooks";
import { send } from "../api/client";
import type { Setup } from "../api/types";
import { home } from "../state/session";
import { Button } from "../ui/controls";
import { Failure, Loading, Solo } from "../ui/states";
import { Folders } from "./folders";
import { Join, RecoveryKey, useSetup } from "./join";
import { HttpsStatus, Invitation, useHttps, useLogins } from "./phone";

function Phone() {
  const https = useHttps();
  const logins = useLogins().value?.logins;
  const isReady = https.value?.state === "ready" && logins;
  return isReady ? <Invitation logins={logins} isShownAtOnce /> : <HttpsStatus https={https} />;
}

function stepOf({ folders, joined, join }: Setup, editsFolders: boolean): number {
  if (folders.length === 0 || editsFolders) return 1;
  return joined && !join.recoveryKey ? 3 : 2;
}

const titles = ["Where is your media?", "Reach it from anywhere", "Open it on your phone"];

export function FirstRun({ onDone }: { onDone: () => void }) {
  const { value: setup, error, reload } = useSetup();
  const [editsFolders, setEditsFolders] = useState(false);
  const step = setup && stepOf(setup, editsFolders);
  useEffect(() => document.querySelector("main")?.focus(), [step]);
  if (!setup || !step)
    return <Solo title="Hearth">{error ? <Failure error={error} /> : <Loading />}</Solo>;
  const { recoveryKey, state } = setup.join;
  const finish = () => send("POST", "/setup/finish").then(onDone);
  const saved = () => {
    setEditsFolders(false);
    reload();
  };
  const scan = home.value?.scan;
  return (
    <Solo title={step === 2 && recoveryKey ? "Save your recovery key" : (titles[step - 1] ?? "")}>
      <p class="about">
        Step {step} of 3
        {scan?.state === "scanning" && ` · Scanning: ${scan.done.toLocaleString()} files`}
      </p>
      {error !== undefined && state !== "working" && state !== "pairing" && (
        <Failure error={error} />
      )}
      {step === 1 && (
        <p>Hearth reads the music, films and photos in these folders, and never changes them.</p>
      )}
      {step === 1 && <Folders setup={setup} submit="Continue" onSaved={saved} />}
      {step === 2 && recoveryKey && <RecoveryKey text={recoveryKey} onSaved={reload} />}
      {step === 2 && !recoveryKey && (
        <>
          <p>
            A Hearth server passes on the encrypted traffic between your phone and this computer.
          </p>
          <Join setup={setup} reload={reload} />
          <div class="buttons">
            <Button onClick={() => setEditsFolders(true)}>Back</Button>
            <Button onClick={finish}>Skip for now</Button>
          </div>
        </>
      )}
      {step === 3 && <Phone />}
      {step === 3 && <Button onClick={finish}>Open the library</Button>}
    </Solo>
  );
}
