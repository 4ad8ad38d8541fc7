// The dialog "Play on". It is fetched when it is first opened.

import { mdiCast, mdiCastOff, mdiCastVariant, mdiCellphone, mdiPlus, mdiRefresh } from "@mdi/js";
import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { get } from "../requests/client";
import type { Renderer, Renderers } from "../api/types";
import { useLoad } from "../ui/use_load";
import { AddScreen } from "../household/add_screen";
import { complain } from "../state/notices";
import { can, signedIn } from "../state/session";
import { Button } from "../ui/controls";
import { Dialog, openDialog } from "../ui/dialog";
import { Failure, Loading } from "../ui/states";
import { castMusic } from "./cast";
import { disconnect, playHere, playOn as choose } from "./choice";
import { current, remote } from "./output";
import type { Target } from "./remote";
import { t } from "../words/words";

const list = async (query = ""): Promise<Renderer[]> =>
  (await get<Renderers>(`/renderers${query}`)).renderers;

interface ChooserProps {
  play?: () => unknown;
  close: () => void;
  /** Replaces the entry of this device. */
  children?: ComponentChildren;
}

function CastChoice({ close }: ChooserProps) {
  if (!current.value || !signedIn()?.login || !("remote" in HTMLMediaElement.prototype))
    return null;
  return (
    <Button icon={mdiCastVariant} onClick={() => (close(), castMusic())}>
      {t("Chromecast or AirPlay")}
    </Button>
  );
}

function Chooser({ play, close, children }: ChooserProps): JSX.Element {
  // A search takes seconds, during which the outputs that the home knows already are shown.
  const known = useLoad(() => list("?search=false"));
  const found = useLoad(list);
  const [isAdding, setAdding] = useState(false);
  const chosen = remote.value?.target;
  const targets: Target[] = [...(found.value ?? known.value ?? [])];
  if (chosen && !targets.some(({ id }) => id === chosen.id)) targets.unshift(chosen);
  const pick = (target?: Target): void => {
    close();
    (target ? choose(target, play) : playHere(play)).catch(complain);
  };
  if (isAdding) {
    return (
      <Dialog title={t("Play on")}>
        <AddScreen onAdded={({ id, name }) => pick({ id, name, kind: "screen" })} />
      </Dialog>
    );
  }
  return (
    <Dialog title={t("Play on")}>
      <div class="menu outputs">
        {children ?? (
          <Button icon={mdiCellphone} pressed={!chosen} onClick={() => pick()}>
            {t("This device")}
          </Button>
        )}
        {!play && !chosen && <CastChoice close={close} />}
        {targets.map((one) => (
          <Button
            key={one.id}
            icon={mdiCast}
            pressed={one.id === chosen?.id}
            onClick={() => pick(one)}
          >
            {one.name}
          </Button>
        ))}
      </div>
      {found.error !== undefined && <Failure error={found.error} />}
      {!found.value && found.error === undefined && <Loading />}
      {found.value?.length === 0 && can("renderers") && (
        <p>{t("No TV or speaker answered. It must be on, and in the same network as Hearth.")}</p>
      )}
      <div class="menu">
        {can("renderers") && (
          <Button icon={mdiRefresh} onClick={found.reload}>
            {t("Search again")}
          </Button>
        )}
        {can("screens") && (
          <Button icon={mdiPlus} onClick={() => setAdding(true)}>
            {t("Add a screen")}
          </Button>
        )}
        {chosen && current.value && (
          <Button icon={mdiCastOff} onClick={() => (disconnect(), close())}>
            {t("Disconnect, and let it play on")}
          </Button>
        )}
      </div>
    </Dialog>
  );
}

/**
 * Lets the person choose an output, and then calls `play`. Without it, playback moves.
 * `here` makes what is offered in place of this device.
 */
export function playOn(
  play?: () => unknown,
  here?: (close: () => void) => ComponentChildren,
): void {
  void openDialog((close) => (
    <Chooser play={play} close={close}>
      {here?.(close)}
    </Chooser>
  ));
}
