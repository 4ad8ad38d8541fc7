// The first run of a home, in four steps: folders, phones on this wifi, from anywhere, autostart.

import { useLayoutEffect, useState } from "preact/hooks";
import { stored } from "../browser/storage";
import { send } from "../requests/client";
import type { Setup } from "../api/types";
import type { Load } from "../ui/use_load";
import { linkedInvitation } from "../state/invitation";
import { replace } from "../state/router";
import { home } from "../state/session";
import { Button } from "../ui/controls";
import { LanguageChoice } from "../ui/language_choice";
import { Failure, Loading, Solo } from "../ui/states";
import { Autostart } from "./autostart";
import { finishRemotely } from "./first_run_end";
import { RestoreStep } from "./first_run_restore";
import { Folders } from "./folders";
import { isJoining, Join, NeedsServer, RecoveryKey, useSetup } from "./join";
import { LanSwitch, useLan } from "./lan";
import { HttpsStatus, Invitation, useHttps, useLogins } from "./phone";
import { plural, t } from "../words/words";

interface StepProps {
  setup: Setup;
  reload: () => void;
  set: (setup: Setup) => void;
  onBack: () => void;
  onNext: () => unknown;
}

function Buttons({ next, onBack, onNext }: StepProps & { next?: string }) {
  return (
    <div class="buttons step-buttons">
      <Button onClick={onBack}>{t("Back")}</Button>
      <Button class={next && "primary"} onClick={onNext}>
        {next ?? t("Skip for now")}
      </Button>
    </div>
  );
}

function FoldersStep({ setup, reload, onNext }: StepProps) {
  const saved = () => {
    reload();
    onNext();
  };
  return (
    <>
      <p>
        {t("Hearth reads the music, films and photos in these folders, and never changes them.")}
      </p>
      <Folders setup={setup} submit={t("Continue")} onSaved={saved} />
    </>
  );
}

function Code({ isForLan }: { isForLan?: boolean }) {
  const logins = useLogins().value?.logins;
  return logins ? (
    <Invitation logins={logins} holder={{}} isForLan={isForLan} isShownAtOnce />
  ) : (
    <Loading />
  );
}

function WifiStep(props: StepProps) {
  const lan = useLan();
  const isServed = lan.value?.enabled && lan.value.url;
  return (
    <>
      <p>{t("Phones and computers in your home network need no server and no account.")}</p>
      <LanSwitch lan={lan} />
      {isServed && <Code isForLan />}
      <Buttons {...props} next={isServed ? t("Continue") : undefined} />
    </>
  );
}

function PublicAddress(props: StepProps) {
  const https = useHttps();
  const isReady = https.value?.state === "ready";
  return (
    <>
      {isReady ? <Code /> : <HttpsStatus https={https} />}
      <Buttons {...props} next={isReady ? t("Continue") : undefined} />
    </>
  );
}

function AnywhereStep(props: StepProps) {
  const { setup, reload } = props;
  const [hasInvitation, setHasInvitation] = useState(
    !!linkedInvitation || setup.join.state !== "idle",
  );
  if (setup.join.recoveryKey) return <RecoveryKey text={setup.join.recoveryKey} onSaved={reload} />;
  if (setup.joined) return <PublicAddress {...props} />;
  return (
    <>
      {hasInvitation ? (
        <Join setup={setup} reload={reload} />
      ) : (
        <>
          <NeedsServer />
          <Button onClick={() => setHasInvitation(true)}>{t("I have an invitation")}</Button>
        </>
      )}
      {!isJoining(setup) && <Buttons {...props} />}
    </>
  );
}

function AutostartStep(props: StepProps) {
  return (
    <>
      <Autostart {...props} />
      {props.setup.remote && (
        <p>
          {t(
            "Finishing ends this setup link. After that, your phone looks after the home, but the account and these switches can be changed only on the home's computer.",
          )}
        </p>
      )}
      <Buttons {...props} next={props.setup.remote ? t("Finish") : t("Open the library")} />
    </>
  );
}

const wifi = { title: t("Phones on this wifi"), Step: WifiStep };
const anywhere = { title: t("From anywhere"), Step: AnywhereStep };
/** Whoever comes with an invitation wants to join first. */
const steps = [
  { title: t("Where is your media?"), Step: FoldersStep },
  linkedInvitation ? anywhere : wifi,
  linkedInvitation ? wifi : anywhere,
  { title: t("Keep it running"), Step: AutostartStep },
] as const;

type Place = 0 | 1 | 2 | 3;

const placeKey = "first-run-place";

/** Where a page that has just been loaded goes on. */
function firstPlace(setup: Setup): Place {
  if (setup.folders.length === 0) return 0;
  if (linkedInvitation) return 1;
  if (isJoining(setup) || setup.join.recoveryKey) return 2;
  return ([2, 3] as const).find((place) => `${place}` === stored.get(placeKey)) ?? 1;
}

function Steps({ setup, load, onDone }: { setup: Setup; load: Load<Setup>; onDone: () => void }) {
  const { error, reload, set } = load;
  const [place, setPlace] = useState(firstPlace(setup));
  const [isRestoring, setRestoring] = useState(false);
  const { title, Step } = steps[place];
  const shown =
    Step === AnywhereStep && setup.join.recoveryKey ? t("Save your recovery key") : title;
  useLayoutEffect(() => {
    document.querySelector("main")?.focus();
    scrollTo(0, 0);
  }, [shown, isRestoring]);
  // A reload forgets an invitation's link, and with it the other order of the steps.
  useLayoutEffect(
    () => stored.set(placeKey, linkedInvitation && place < 3 ? "" : `${place}`),
    [place],
  );
  if (isRestoring) return <RestoreStep setup={setup} onBack={() => setRestoring(false)} />;
  const finish = () => {
    stored.set(placeKey, "");
    return setup.remote ? finishRemotely() : send("POST", "/setup/finish").then(onDone);
  };
  const move = (by: number) => () => setPlace((place + by) as Place);
  const scan = home.value?.scan;
  return (
    <Solo title={shown}>
      <p class="about">
        {t("Step {number} of {total}", { number: place + 1, total: steps.length })}
        {scan?.state === "scanning" &&
          ` · ${plural(scan.done, "Scanning: {n} files", "Scanning: {n} files")}`}
      </p>
      {error !== undefined && !isJoining(setup) && <Failure error={error} />}
      <Step
        setup={setup}
        reload={reload}
        set={set}
        onBack={move(-1)}
        onNext={place === 3 ? finish : move(1)}
      />
      {place === 0 && <Button onClick={() => setRestoring(true)}>{t("I have a backup")}</Button>}
      {place === 0 && <LanguageChoice isCompact />}
    </Solo>
  );
}

export function FirstRun({ onDone }: { onDone: () => void }) {
  const load = useSetup();
  const { value: setup, error } = load;
  useLayoutEffect(() => void (linkedInvitation && replace("#/")), []);
  if (!setup) return <Solo title="Hearth">{error ? <Failure error={error} /> : <Loading />}</Solo>;
  return <Steps setup={setup} load={load} onDone={onDone} />;
}
