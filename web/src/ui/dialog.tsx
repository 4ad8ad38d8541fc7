// Modal dialogs, on the browser's <dialog>, which keeps the focus inside and closes on Escape.
// The browser's Back closes the topmost one.

import { mdiClose } from "@mdi/js";
import { signal } from "@preact/signals";
import { createContext, type ComponentChildren } from "preact";
import { useContext, useLayoutEffect, useRef } from "preact/hooks";
import { notice } from "../state/notices";
import { closeDialogsOnBack, enterDialogs, route } from "../state/router";
import { Button } from "./controls";
import { t } from "../words/words";

interface Layer {
  key: number;
  content: ComponentChildren;
  close: () => void;
}

const layers = signal<Layer[]>([]);
const LayerContext = createContext<Layer | undefined>(undefined);
let keys = 0;

/** Shows what `render` gives, which contains a Dialog. Settles when that is closed. */
export function openDialog(render: (close: () => void) => ComponentChildren): Promise<void> {
  return new Promise((settle) => {
    const key = (keys += 1);
    const close = () => {
      layers.value = layers.peek().filter((layer) => layer.key !== key);
      settle();
    };
    layers.value = [...layers.peek(), { key, close, content: render(close) }];
    enterDialogs(layers.peek().length);
  });
}

/** As `openDialog`, but settles with whether `done` was called, and so the person did not cancel. */
export async function openTask(
  render: (done: () => void, close: () => void) => ComponentChildren,
): Promise<boolean> {
  let isDone = false;
  await openDialog((close) => render(() => void (isDone = true), close));
  return isDone;
}

export function closeDialogs(): void {
  layers.peek().forEach((layer) => layer.close());
}

route.subscribe(closeDialogs);
closeDialogsOnBack(
  () => layers.peek().length,
  (count) => layers.peek().forEach((layer, at) => at >= count && layer.close()),
);

function Notices() {
  const shown = notice.value;
  return (
    <div class="notices" role="status">
      {shown && (
        <div class={shown.isFailure ? "notice failed" : "notice"}>
          <p>{shown.text}</p>
          {shown.undo && <Button onClick={shown.undo}>{t("Undo")}</Button>}
          <Button icon={mdiClose} label={t("Dismiss")} onClick={() => (notice.value = undefined)} />
        </div>
      )}
    </div>
  );
}

export function Overlays() {
  return (
    <>
      {layers.value.map((layer) => (
        <LayerContext.Provider key={layer.key} value={layer}>
          {layer.content}
        </LayerContext.Provider>
      ))}
      {layers.value.length === 0 && <Notices />}
    </>
  );
}

/** Whether no other dialog lies above that of the calling component. */
export function useIsTopmost(): boolean {
  return useContext(LayerContext) === layers.value[layers.value.length - 1];
}

interface DialogProps {
  title: string;
  /** A dialog with a class of its own fills the screen, and brings its own heading. */
  class?: string;
  onKeyDown?: (event: KeyboardEvent) => void;
  children: ComponentChildren;
}

export function Dialog({ title, onKeyDown, children, ...rest }: DialogProps) {
  const layer = useContext(LayerContext);
  const element = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = element.current;
    const opener = document.activeElement as HTMLElement | null;
    dialog?.showModal();
    return () => {
      dialog?.close();
      if (!opener?.isConnected) document.querySelector("main")?.focus({ preventScroll: true });
    };
  }, []);
  // Everything outside the topmost dialog is inert, so notices are shown in it.
  const isTopmost = useIsTopmost();
  // When the control that has the focus is removed, keys go to the body.
  useLayoutEffect(() => {
    if (!onKeyDown || !isTopmost) return;
    const takeStray = (event: KeyboardEvent) => event.target === document.body && onKeyDown(event);
    document.body.addEventListener("keydown", takeStray);
    return () => document.body.removeEventListener("keydown", takeStray);
  });
  return (
    <dialog
      ref={element}
      class={rest.class ? `whole ${rest.class}` : "sheet"}
      aria-label={title}
      onClose={layer?.close}
      onKeyDown={onKeyDown}
      onMouseDown={({ target }) => !rest.class && target === element.current && layer?.close()}
    >
      {rest.class ? (
        children
      ) : (
        <div class="sheet-body">
          <h2>
            <bdi>{title}</bdi>
          </h2>
          {children}
          <Button icon={mdiClose} label={t("Close")} class="sheet-close" onClick={layer?.close} />
        </div>
      )}
      {isTopmost && <Notices />}
    </dialog>
  );
}

/** `more` is shown between the text and the buttons. */
export function confirm(
  title: string,
  text: string,
  yes: string,
  more?: ComponentChildren,
): Promise<boolean> {
  return openTask((done, close) => (
    <Dialog title={title}>
      <p>{text}</p>
      {more}
      <div class="buttons end">
        <Button onClick={close}>{t("Cancel")}</Button>
        <Button
          class="primary"
          onClick={() => {
            done();
            close();
          }}
        >
          {yes}
        </Button>
      </div>
    </Dialog>
  ));
}

export interface Choice {
  text: string;
  icon: string;
  run: () => unknown;
}

export function openMenu(title: string, choices: (Choice | false | undefined | "")[]): void {
  const choose = (choice: Choice, close: () => void) => {
    close();
    return choice.run();
  };
  void openDialog((close) => (
    <Dialog title={title}>
      <div class="menu">
        {choices.map(
          (choice, at) =>
            choice && (
              <Button key={at} icon={choice.icon} onClick={() => choose(choice, close)}>
                {choice.text}
              </Button>
            ),
        )}
      </div>
    </Dialog>
  ));
}
