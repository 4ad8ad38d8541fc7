/** Has the browser download `url` under this name. */
export function saveUrl(name: string, url: string | undefined): void {
  Object.assign(document.createElement("a"), { href: url, download: name }).click();
}

export function saveText(name: string, type: string, text: string | Blob): void {
  const url = URL.createObjectURL(new Blob([text], { type }));
  saveUrl(name, url);
  // Some browsers read it only after they have asked where to save it.
  setTimeout(() => URL.revokeObjectURL(url), 600_000);
}
