// Signing in with a short code, which a device that is signed in approves.

import { useEffect, useState } from "preact/hooks";
import { ApiError, request, send } from "../requests/client";
import type { LoginRequest } from "../api/types";
import { Form } from "../ui/controls";
import { Failure, Loading } from "../ui/states";
import { enter, NameField } from "./sign_in_steps";
import { rich, t } from "../words/words";

const pollMs = 2000;

function Code({ waiting, onOver }: { waiting: LoginRequest; onOver: (error: unknown) => void }) {
  useEffect(() => {
    let isOver = false;
    const poll = async () => {
      try {
        const { status } = await request("/session", {
          method: "POST",
          body: { request: waiting.request },
        });
        if (status === 200) return enter();
      } catch (error) {
        const mayPass = error instanceof ApiError && (error.isPassing || error.status === 429);
        if (!mayPass) return onOver(error);
      }
      if (!isOver) timer = window.setTimeout(() => void poll(), pollMs);
    };
    let timer = window.setTimeout(() => void poll(), pollMs);
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  }, [waiting]);
  return (
    <>
      <p class="code" data-testid="code" role="status">
        {waiting.code}
      </p>
      <p>
        {rich(
          "On a device that is signed in, open Settings, then “Phones and browsers”, and enter this code. Or run {command}.",
          { command: <code>hearth login approve {waiting.code}</code> },
        )}
      </p>
      <Loading text={t("Waiting for approval …")} />
    </>
  );
}

export function Request() {
  const [state, setState] = useState<{ waiting?: LoginRequest; error?: unknown }>({});
  const ask = async (name: string) =>
    setState({ waiting: await send<LoginRequest>("POST", "/session/requests", { name }) });
  if (state.waiting)
    return <Code waiting={state.waiting} onOver={(error) => setState({ error })} />;
  return (
    <>
      {state.error !== undefined && <Failure error={state.error} />}
      <p>
        {t(
          "Scan the QR code that Hearth shows under Settings, or have a device that is signed in approve this one.",
        )}
      </p>
      <Form submit={t("Show a code")} onSubmit={(read) => ask(read("name"))}>
        <NameField />
      </Form>
    </>
  );
}
