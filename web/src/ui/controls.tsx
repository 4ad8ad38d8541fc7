import { mdiArrowLeft, mdiChevronLeft, mdiChevronRight } from "@mdi/js";
import type { ComponentChildren, InputHTMLAttributes } from "preact";
import { useId, useState } from "preact/hooks";
import { messageOf } from "../requests/client";
import { complain } from "../state/notices";
import { isRightToLeft } from "../words/words";

/** The step through a list that leads to the right. */
export const rightward = isRightToLeft ? -1 : 1;

/** Arrows point the other way in a mirrored layout. The signs of playback never do. */
const arrows = [mdiArrowLeft, mdiChevronLeft, mdiChevronRight];

export function Icon({ path }: { path: string }) {
  return (
    <svg
      class={arrows.includes(path) ? "icon arrow" : "icon"}
      viewBox="0 0 24 24"
      aria-hidden="true"
    >
      <path d={path} />
    </svg>
  );
}

interface ButtonProps {
  /** If it returns a promise, the button is busy until that settles, and shows its failure. */
  onClick?: () => unknown;
  icon?: string;
  /** The accessible name, where the text alone does not say enough. */
  label?: string;
  class?: string;
  pressed?: boolean;
  disabled?: boolean;
  children?: ComponentChildren;
}

export function Button({
  onClick,
  icon,
  label,
  pressed,
  disabled,
  children,
  ...rest
}: ButtonProps) {
  const [isBusy, setBusy] = useState(false);
  const click = () => {
    const result = isBusy || disabled ? undefined : onClick?.();
    if (!(result instanceof Promise)) return;
    setBusy(true);
    result.catch(complain).finally(() => setBusy(false));
  };
  return (
    <button
      type="button"
      class={`${children ? "button" : "icon-button"} ${rest.class ?? ""}`}
      aria-label={label}
      title={children ? undefined : label}
      aria-pressed={pressed}
      aria-disabled={isBusy || disabled || undefined}
      onClick={click}
    >
      {icon && <Icon path={icon} />}
      {children}
    </button>
  );
}

type FieldProps = InputHTMLAttributes & { label: string; hint?: string };

export function Field({ label, hint, ...input }: FieldProps) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <input
        id={id}
        dir="auto"
        autocomplete="off"
        aria-describedby={hint && `${id}-hint`}
        {...input}
      />
      {hint && <small id={`${id}-hint`}>{hint}</small>}
    </div>
  );
}

/** For codes and names that a phone's keyboard must not correct. */
export const verbatim = { autocapitalize: "off", autocorrect: "off", spellcheck: false } as const;

interface SelectProps {
  label: string;
  /** Pairs of value and text. */
  options: [string, string][];
  name?: string;
  value?: string;
  onChange?: (value: string) => void;
  isCompact?: boolean;
}

export function Select({ label, options, name, value, onChange, isCompact }: SelectProps) {
  const id = useId();
  return (
    <div class={isCompact ? "field compact" : "field"}>
      <label for={id} class={isCompact ? "unseen" : undefined}>
        {label}
      </label>
      <select
        id={id}
        name={name}
        value={value}
        onChange={(event) => onChange?.(event.currentTarget.value)}
      >
        {options.map(([key, text]) => (
          <option key={key} value={key}>
            {text}
          </option>
        ))}
      </select>
    </div>
  );
}

interface CheckProps {
  label: string;
  checked: boolean;
  onChange: (checked: boolean) => void;
}

export function Check({ label, checked, onChange }: CheckProps) {
  return (
    <label class="check">
      <input
        type="checkbox"
        checked={checked}
        onChange={(event) => onChange(event.currentTarget.checked)}
      />
      <span dir="auto">{label}</span>
    </label>
  );
}

interface FormProps {
  submit: string;
  /** `read` gives the value of the field with that name, without spaces around it. */
  onSubmit: (read: (name: string) => string, form: HTMLFormElement) => unknown;
  children?: ComponentChildren;
}

/** Shows a failure beside its button, and keeps what was typed. */
export function Form({ submit, onSubmit, children }: FormProps) {
  const [state, setState] = useState<{ isBusy?: boolean; error?: unknown }>({});
  const run = async (form: HTMLFormElement) => {
    const data = new FormData(form);
    setState({ isBusy: true });
    try {
      await onSubmit((name) => ((data.get(name) as string | null) ?? "").trim(), form);
      setState({});
    } catch (error) {
      setState({ error });
    }
  };
  return (
    <form
      class="form"
      onInput={() => state.error !== undefined && setState({})}
      onSubmit={(event) => {
        event.preventDefault();
        if (!state.isBusy) void run(event.currentTarget);
      }}
    >
      {children}
      {state.error !== undefined && (
        <p class="problem" role="alert">
          {messageOf(state.error)}
        </p>
      )}
      <button class="button primary" aria-disabled={state.isBusy}>
        {submit}
      </button>
    </form>
  );
}
