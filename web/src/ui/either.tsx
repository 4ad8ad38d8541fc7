import type { ComponentChildren } from "preact";
import { Button } from "./controls";
import { Dialog, openDialog } from "./dialog";

/**
 * Asks a question whose answers are equals: none is highlighted, and none has the focus. `answers`
 * has the text of each button. Gives nothing if the dialog is closed.
 */
export async function askEither<Answer extends string>(
  title: string,
  question: ComponentChildren,
  answers: Record<Answer, string>,
): Promise<Answer | undefined> {
  let given: Answer | undefined;
  await openDialog((close) => (
    <Dialog title={title}>
      <div tabIndex={-1} autofocus>
        {question}
      </div>
      <div class="buttons end">
        {(Object.keys(answers) as Answer[]).map((answer) => (
          <Button key={answer} onClick={() => ((given = answer), close())}>
            {answers[answer]}
          </Button>
        ))}
      </div>
    </Dialog>
  ));
  return given;
}
