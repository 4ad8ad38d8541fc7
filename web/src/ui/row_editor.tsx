// Selects several rows of a list, and reorders them by dragging or with the arrow keys.
// The rows may be anywhere below the RowEditor, and only some of them need to be rendered.

import {
  mdiCheckboxBlankOutline,
  mdiCheckboxMarked,
  mdiClose,
  mdiDragHorizontalVariant,
} from "@mdi/js";
import { createContext, type ComponentChildren } from "preact";
import { useContext, useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { complain } from "../state/notices";
import { Button, Icon } from "./controls";
import { dragRow, type Drag } from "./row_drag";
import { followed, type Picked, type Row, type Rows } from "./selection";
import { plural, t } from "../words/words";

export interface RowAction<T extends Row = Row> {
  text: string;
  icon: string;
  /** Gets the selected rows in the list's order. The selection ends unless it fails or gives false. */
  run(items: T[], indices: number[]): unknown;
}

export interface RowEditorProps<T extends Row = Row> extends Rows<T> {
  /** Fetches the rows at `indices`, which ascend. Without it, `itemAt` has all rows. */
  pick?: (indices: number[]) => Promise<T[]>;
  /** Without any, rows cannot be selected. */
  actions: RowAction<T>[];
  /** A button that adds related rows to the selected ones. */
  widen?: { text: string; run: (indices: number[]) => Promise<number[]> };
  /** Gives the row at `from` the index `to`. Without it, rows cannot be moved. */
  onMove?: (from: number, to: number) => unknown;
  children: ComponentChildren;
}

/** The most rows that a selection holds. */
const selectedMax = 2000;

/** It holds the items themselves, so no action hits another one that has taken a row's place. */
function useSelection(rows: RowEditorProps) {
  const { total, itemAt, pick } = rows;
  const [held, setHeld] = useState<Picked<Row>[]>();
  const anchor = useRef<number>(undefined);
  const picks = followed(held ?? [], rows);
  const isShown = ({ item, index }: Picked<Row>) => itemAt(index)?.id === item.id;
  const selected = held && new Set(picks.filter(isShown).map(({ index }) => index));
  const setEach = async (indices: number[], isOn: boolean) => {
    const touched = new Set(indices);
    // The index of a row that has not been found again may by now be another row's.
    const others = picks.filter((one) => !touched.has(one.index) || !isShown(one));
    const wanted = isOn ? indices : [];
    const tooMany = t("At most {number} rows can be selected at once.", { number: selectedMax });
    if (wanted.length > selectedMax) return complain(tooMany);
    const items = pick && !wanted.every(itemAt) ? await pick(wanted) : wanted.map(itemAt);
    const added = items.flatMap((item, at) => (item ? { item, index: wanted[at]!, total } : []));
    const ids = new Set(added.map(({ item }) => item.id));
    const rest = others.filter((one) => isShown(one) || !ids.has(one.item.id));
    if (rest.length + added.length > selectedMax) return complain(tooMany);
    setHeld([...rest, ...added].sort((one, other) => one.index - other.index));
  };
  const set = (first: number, last: number, isOn: boolean) =>
    setEach(
      Array.from({ length: last - first + 1 }, (_, at) => first + at),
      isOn,
    );
  const toggle = (index: number, isRange: boolean) => {
    const other = (isRange ? anchor.current : undefined) ?? index;
    anchor.current = index;
    set(Math.min(index, other), Math.max(index, other), !selected?.has(index)).catch(complain);
  };
  const turn = (isOn: boolean) => {
    anchor.current = undefined;
    setHeld(isOn ? [] : undefined);
  };
  return { picks, selected, set, setEach, toggle, turn };
}

type Selection = ReturnType<typeof useSelection>;

/** What takes the focus when it is next rendered: a part of the row that has this index and id. */
interface Focus {
  index: number;
  id?: string;
  selector: string;
}

interface Editor extends RowEditorProps {
  selection: Selection;
  drag?: Drag;
  hintId: string;
  focus: { current?: Focus };
  move: (from: number, to: number) => void;
  grab: (event: PointerEvent, from: number) => void;
}

const EditorContext = createContext<Editor | undefined>(undefined);

function SelectionBar({ editor, end }: { editor: Editor; end: () => void }) {
  const { selection, total, actions, widen } = editor;
  const indices = selection.picks.map(({ index }) => index);
  const isAll = indices.length === total;
  const run = (action: RowAction) => async () => {
    const result = await action.run(
      selection.picks.map(({ item }) => item),
      indices,
    );
    if (result !== false) end();
  };
  return (
    <div class="selection-bar" role="group" aria-label={t("Selection")}>
      <Button icon={mdiClose} label={t("End the selection")} onClick={end} />
      <span class="words title" role="status">
        {plural(indices.length, "{n} selected", "{n} selected")}
      </span>
      {widen && (
        <Button
          disabled={indices.length === 0}
          onClick={async () => selection.setEach(await widen.run(indices), true)}
        >
          {widen.text}
        </Button>
      )}
      {!widen && total <= selectedMax && (
        <Button onClick={() => (isAll ? selection.turn(true) : selection.set(0, total - 1, true))}>
          {isAll ? t("Select none") : t("Select all")}
        </Button>
      )}
      <div class="selection-actions">
        {actions.map((action) => (
          <Button
            key={action.text}
            icon={action.icon}
            disabled={indices.length === 0}
            onClick={run(action)}
          >
            {action.text}
          </Button>
        ))}
      </div>
    </div>
  );
}

export function RowEditor<T extends Row>(props: RowEditorProps<T>) {
  const { total, itemAt, actions, onMove, children } = props;
  const element = useRef<HTMLDivElement>(null);
  const focus = useRef<Focus>(undefined);
  const hintId = useId();
  const selection = useSelection(props);
  const [drag, setDrag] = useState<Drag>();
  const [announced, announce] = useState("");
  const move = (from: number, to: number) => {
    const item = itemAt(from);
    if (!item || to === from || to < 0 || to >= total) return;
    focus.current = { index: to, id: item.id, selector: ".handle" };
    announce(
      t("{title} is now number {number} of {total}.", { title: item.title, number: to + 1, total }),
    );
    Promise.resolve(onMove?.(from, to)).catch(complain);
  };
  // A drag outlasts many renderings, and the list may have been edited elsewhere meanwhile.
  const latest = useRef({ move, itemAt });
  latest.current = { move, itemAt };
  const grab = (event: PointerEvent, from: number) => {
    if (!element.current || event.button !== 0 || drag) return;
    const id = itemAt(from)?.id;
    void dragRow(element.current, event, from, setDrag).then((to) => {
      if (latest.current.itemAt(from)?.id === id) latest.current.move(from, to);
      else complain(t("The list has changed meanwhile. Move the row again."));
    });
  };
  const end = () => {
    selection.turn(false);
    element.current?.querySelector("button")?.focus({ preventScroll: true });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "Escape" || !selection.selected) return;
    event.preventDefault();
    end();
  };
  const editor = { ...props, selection, drag, hintId, focus, move, grab };
  const isSelecting = !!selection.selected;
  return (
    <div class="row-editor" ref={element} onKeyDown={onKeyDown}>
      {actions.length > 0 && total > 1 && (
        <Button class="select" pressed={isSelecting} onClick={() => selection.turn(!isSelecting)}>
          {t("Select")}
        </Button>
      )}
      {isSelecting && <SelectionBar editor={editor} end={end} />}
      <EditorContext.Provider value={editor}>{children}</EditorContext.Provider>
      {drag && (
        <div class="dragged" style={{ top: `${drag.y}px` }} aria-hidden="true">
          {itemAt(drag.from)?.title}
        </div>
      )}
      <span id={hintId} hidden>
        {t("Drag it, or press the up and down arrow keys.")}
      </span>
      <span class="unseen" aria-live="polite">
        {announced}
      </span>
    </div>
  );
}

function Handle({ editor, index }: { editor: Editor; index: number }) {
  const onKeyDown = (event: KeyboardEvent) => {
    const by = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (!by) return;
    event.preventDefault();
    event.stopPropagation();
    editor.move(index, index + by);
  };
  return (
    <button
      type="button"
      class="icon-button handle"
      aria-label={t("Move {title}", { title: editor.itemAt(index)?.title })}
      aria-describedby={editor.hintId}
      onKeyDown={onKeyDown}
      onPointerDown={(event) => editor.grab(event, index)}
    >
      <Icon path={mdiDragHorizontalVariant} />
    </button>
  );
}

function dragClass(index: number, drag?: Drag): string {
  if (index === drag?.from) return "lifted";
  if (index !== drag?.to) return "";
  return drag.to < drag.from ? "drop-above" : "drop-below";
}

interface EditableRowProps {
  index: number;
  isCurrent?: boolean;
  children: ComponentChildren;
}

/** Outside a RowEditor, it is a plain row. */
export function EditableRow({ index, isCurrent, children }: EditableRowProps) {
  const editor = useContext(EditorContext);
  const element = useRef<HTMLDivElement>(null);
  const item = editor?.itemAt(index);
  const selected = editor?.selection.selected;
  useLayoutEffect(() => {
    const wanted = editor?.focus.current;
    if (!editor || wanted?.index !== index || wanted.id !== item?.id) return;
    editor.focus.current = undefined;
    element.current?.querySelector<HTMLElement>(wanted.selector)?.focus();
  });
  const onClick = (event: MouseEvent) => {
    const { ctrlKey, metaKey, shiftKey, target } = event;
    // With these keys, a link opens in another tab or window.
    const starts = (ctrlKey || metaKey || shiftKey) && !(target as Element).closest("a");
    if (!editor?.actions.length || !(selected || starts)) return;
    event.stopPropagation();
    editor.focus.current = { index, id: item?.id, selector: ".pick" };
    editor.selection.toggle(index, shiftKey);
  };
  return (
    <div
      ref={element}
      class={`row ${dragClass(index, editor?.drag)}`}
      data-row={index}
      aria-current={isCurrent || undefined}
      onClickCapture={onClick}
    >
      {selected && (
        <button
          type="button"
          class="pick"
          role="checkbox"
          aria-checked={selected.has(index)}
          aria-label={item?.title}
        >
          <Icon path={selected.has(index) ? mdiCheckboxMarked : mdiCheckboxBlankOutline} />
        </button>
      )}
      <div class="row-content" inert={!!selected}>
        {children}
        {editor?.onMove && editor.total > 1 && <Handle editor={editor} index={index} />}
      </div>
    </div>
  );
}
