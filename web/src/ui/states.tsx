// The frame of a screen, and what it shows while it loads, is empty or has failed.

import { mdiAlertCircleOutline, mdiArrowLeft } from "@mdi/js";
import type { ComponentChildren, FunctionComponent } from "preact";
import { useEffect } from "preact/hooks";
import { ApiError, messageOf } from "../requests/client";
import { onReturn } from "../requests/silence";
import { useLoad, type Load } from "./use_load";
import { back } from "../state/router";
import { Button, Icon } from "./controls";
import { t } from "../words/words";

export function useTitle(title: string): void {
  useEffect(() => void (document.title = `${title} – Hearth`), [title]);
}

export function BackButton() {
  return <Button icon={mdiArrowLeft} label={t("Back")} class="back" onClick={back} />;
}

interface HeadingProps {
  title: string;
  /** Screens that the navigation bar leads to have no Back button. */
  isTop?: boolean;
  children?: ComponentChildren;
}

export function Heading({ title, isTop, children }: HeadingProps) {
  useTitle(title);
  return (
    <div class="heading">
      {!isTop && <BackButton />}
      <h1 dir="auto">{title}</h1>
      {children && <div class="tools">{children}</div>}
    </div>
  );
}

/** A screen without navigation, such as those for signing in. */
export function Solo({ title, children }: { title: string; children?: ComponentChildren }) {
  useTitle(title);
  return (
    <main class="solo" tabIndex={-1}>
      <img src="/icon.svg" alt="" width="56" height="56" />
      <h1 dir="auto">{title}</h1>
      {children}
    </main>
  );
}

export function Loading({ text = t("Loading …") }: { text?: string }) {
  return (
    <p class="loading" role="status">
      <span class="spinner" />
      {text}
    </p>
  );
}

export function Empty({ icon, children }: { icon: string; children: ComponentChildren }) {
  return (
    <div class="empty" role="status">
      <Icon path={icon} />
      <p>{children}</p>
    </div>
  );
}

/** What has failed for want of an answer is tried again by itself when the home is back. */
export function Failure({ error, retry }: { error: unknown; retry?: () => unknown }) {
  const isPassing = error instanceof ApiError && error.isPassing;
  useEffect(() => (isPassing && retry ? onReturn(retry) : undefined), [isPassing, retry]);
  return (
    <div class="failure" role="alert">
      <Icon path={mdiAlertCircleOutline} />
      <p>{messageOf(error)}</p>
      {retry && <Button onClick={retry}>{t("Try again")}</Button>}
    </div>
  );
}

export function Loaded<T>({
  of,
  children,
}: {
  of: Load<T>;
  children: (value: T) => ComponentChildren;
}) {
  return (
    <>
      {of.error !== undefined && <Failure error={of.error} retry={of.reload} />}
      {of.value !== undefined ? children(of.value) : of.error === undefined && <Loading />}
    </>
  );
}

/** A component whose code is fetched when it is first shown. */
export function lazy<P extends object>(load: () => Promise<FunctionComponent<P>>) {
  // Browsers remember that an import has failed, so only a reload helps.
  const missing = t("This part of the app could not be fetched. Check your connection.");
  return function Lazy(props: P) {
    const { value, error } = useLoad(async () => ({ Component: await load() }));
    if (error) return <Failure error={missing} retry={() => location.reload()} />;
    return value ? <value.Component {...props} /> : <Loading />;
  };
}
