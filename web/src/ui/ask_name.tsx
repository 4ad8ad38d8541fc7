import { Field, Form } from "./controls";
import { Dialog, openDialog } from "./dialog";
import { t } from "../words/words";

/** Asks for a name, and stays open until `use` has accepted one. */
export function askName(
  title: string,
  yes: string,
  name: string,
  use: (name: string) => Promise<void>,
): void {
  void openDialog((close) => (
    <Dialog title={title}>
      <Form submit={yes} onSubmit={(read) => use(read("name")).then(close)}>
        <Field label={t("Name")} name="name" defaultValue={name} required maxLength={256} />
      </Form>
    </Dialog>
  ));
}
