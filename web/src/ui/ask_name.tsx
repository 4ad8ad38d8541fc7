import { Field, Form } from "./controls";
import { Dialog, openDialog } from "./dialog";
import { t } from "../words/words";

/** Asks for another name, and stays open until `use` has accepted it. The same one is not used. */
export function askName(
  title: string,
  yes: string,
  name: string,
  use: (name: string) => Promise<void>,
): void {
  const rename = async (typed: string) => typed !== name && use(typed);
  void openDialog((close) => (
    <Dialog title={title}>
      <Form submit={yes} onSubmit={(read) => rename(read("name")).then(close)}>
        <Field label={t("Name")} name="name" defaultValue={name} required maxLength={256} />
      </Form>
    </Dialog>
  ));
}
