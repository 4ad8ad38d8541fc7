// Text that a person takes to another device: by copying it, or as a QR code.

import { mdiContentCopy } from "@mdi/js";
import { encode } from "uqr";
import { tell } from "../state/notices";
import { Button, Field } from "./controls";
import { t } from "../words/words";

/** The Clipboard API is missing at the LAN address, which is not a secure context. */
function copyBySelection(text: string): void {
  const focused = document.activeElement as HTMLElement | null;
  const area = Object.assign(document.createElement("textarea"), {
    value: text,
    readOnly: true,
    className: "unseen",
  });
  // Everything outside the topmost dialog is inert, and cannot be selected.
  ([...document.querySelectorAll("dialog[open]")].pop() ?? document.body).append(area);
  area.focus({ preventScroll: true });
  area.setSelectionRange(0, text.length);
  const isCopied = document.execCommand("copy");
  area.remove();
  focused?.focus({ preventScroll: true });
  if (!isCopied) throw new Error();
}

/** The label of each thing that can be copied, that of its button, and what is said afterwards. */
const labels = {
  link: [t("Link"), t("Copy link"), t("Link copied.")],
  signIn: [t("Sign-in link"), t("Copy sign-in link"), t("Sign-in link copied.")],
  address: [t("Address"), t("Copy address"), t("Address copied.")],
  wifi: [
    t("Address on this wifi"),
    t("Copy address on this wifi"),
    t("Address on this wifi copied."),
  ],
  vpn: [t("Address in the VPN"), t("Copy address in the vpn"), t("Address in the VPN copied.")],
  server: [t("Server"), t("Copy server"), t("Server copied.")],
  user: [t("User"), t("Copy user"), t("User copied.")],
  password: [t("Password"), t("Copy password"), t("Password copied.")],
} satisfies Record<string, [string, string, string]>;

export async function copy(text: string, done: string): Promise<void> {
  try {
    if (navigator.clipboard) await navigator.clipboard.writeText(text);
    else copyBySelection(text);
  } catch {
    throw new Error(t("This browser does not let the page copy. Select the text and copy it."));
  }
  tell(done);
}

export function Copyable({ what, text }: { what: keyof typeof labels; text: string }) {
  const [label, action, done] = labels[what];
  return (
    <div class="copyable">
      <Field
        label={label}
        value={text}
        readOnly
        onFocus={(event) => event.currentTarget.select()}
      />
      <Button icon={mdiContentCopy} label={action} onClick={() => copy(text, done)} />
    </div>
  );
}

export function QrCode({ label, text }: { label: string; text: string }) {
  const { data, size } = encode(text, { ecc: "M", border: 4 });
  const modules = data.flatMap((row, y) =>
    row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : "")),
  );
  return (
    <svg class="qr" role="img" aria-label={label} viewBox={`0 0 ${size} ${size}`}>
      <path d={modules.join("")} />
    </svg>
  );
}
