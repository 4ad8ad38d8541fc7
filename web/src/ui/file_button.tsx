import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import { complain } from "../state/notices";
import { Button } from "./controls";

interface FileButtonProps {
  /** The kinds of file to offer. */
  accept: string;
  /** The button is busy until this settles, and shows its failure. */
  onChosen: (file: File) => Promise<void>;
  icon?: string;
  children: ComponentChildren;
}

/** A button that asks for a file. */
export function FileButton({ accept, onChosen, icon, children }: FileButtonProps) {
  const chooser = useRef<HTMLInputElement>(null);
  const [isBusy, setBusy] = useState(false);
  const take = (input: HTMLInputElement) => {
    const file = input.files?.[0];
    input.value = "";
    if (!file) return;
    setBusy(true);
    onChosen(file)
      .catch(complain)
      .finally(() => setBusy(false));
  };
  return (
    <>
      <input
        ref={chooser}
        type="file"
        accept={accept}
        hidden
        onChange={(event) => take(event.currentTarget)}
      />
      <Button icon={icon} disabled={isBusy} onClick={() => chooser.current?.click()}>
        {children}
      </Button>
    </>
  );
}
