// Edits the rules of a smart playlist as the JSON that they are, so that what it has no control for
// stays as it came.

import { mdiClose, mdiPlus } from "@mdi/js";
import type { SmartRules } from "../api/types";
import { fetchAll } from "../requests/library";
import { homeId } from "../state/session";
import { useLoad } from "../ui/use_load";
import { Button, Field, Select } from "../ui/controls";
import { latinDigits } from "../text/typed";
import { t } from "../words/words";

type Kind = "text" | "number" | "date" | "flag" | "playlist";
type Rule = Record<string, unknown>;
type Options = [string, string][];

const fields: [string, string, Kind][] = [
  ["genre", t("Genre"), "text"],
  ["artist", t("Artist"), "text"],
  ["albumartist", t("Album artist"), "text"],
  ["album", t("Album"), "text"],
  ["title", t("Title"), "text"],
  ["year", t("Year"), "number"],
  ["rating", t("Rating"), "number"],
  ["loved", t("Favourite"), "flag"],
  ["albumloved", t("Favourite album"), "flag"],
  ["artistloved", t("Favourite artist"), "flag"],
  ["playcount", t("Plays"), "number"],
  ["lastplayed", t("Last played"), "date"],
  ["dateadded", t("Date added"), "date"],
  ["dateloved", t("Favourite since"), "date"],
  ["composer", t("Composer"), "text"],
  ["label", t("Label"), "text"],
  ["mood", t("Mood"), "text"],
  ["grouping", t("Grouping"), "text"],
  ["comment", t("Comment"), "text"],
  ["releasetype", t("Release type"), "text"],
  ["compilation", t("Compilation"), "flag"],
  ["audiobook", t("Audiobook"), "flag"],
  ["bpm", "BPM", "number"],
  ["duration", t("Length in seconds"), "number"],
  ["bitrate", t("Bit rate in kbit/s"), "number"],
  ["filetype", t("File type"), "text"],
  ["filepath", t("File path"), "text"],
  ["name", t("Playlist"), "playlist"],
];

const equals = { is: t("is"), isNot: t("is not") };
const operators: Record<Kind, Record<string, string>> = {
  text: {
    ...equals,
    contains: t("contains"),
    notContains: t("does not contain"),
    startsWith: t("starts with"),
    endsWith: t("ends with"),
  },
  number: { ...equals, gt: t("is more than"), lt: t("is less than"), inTheRange: t("is between") },
  date: {
    inTheLast: t("in the last"),
    notInTheLast: t("not in the last"),
    after: t("after"),
    before: t("before"),
    inTheRange: t("between"),
  },
  flag: { is: t("is") },
  playlist: { inPlaylist: t("is"), notInPlaylist: t("is not") },
};

const titles: Options = fields.map(([name, title]) => [name, title]);
const kindOf = (field: string) => fields.find(([name]) => name === field)?.[2] ?? "text";
const firstOf = (value: unknown) => Object.entries((value ?? {}) as Rule)[0] ?? ["", ""];
const groupKey = (rule: Rule) => Object.keys(rule).find((key) => /^(all|any)$/i.test(key));

/** A file may name a field or an operator that is not offered here. */
const including = (options: Options, value: string): Options =>
  options.some(([key]) => key === value) ? options : [...options, [value, value]];

function inputType(operator: string, field: string): string {
  if (/inTheLast/i.test(operator) || kindOf(field) === "number") return "number";
  return kindOf(field) === "date" ? "date" : "text";
}

/** A value that is yet to be typed is null, because stored rules may ask for an empty text. */
function newCondition(field = "genre", operator = firstOf(operators[kindOf(field)])[0]): Rule {
  const value = kindOf(field) === "flag" ? true : operator === "inTheRange" ? [null, null] : null;
  return { [operator]: { [field]: value } };
}

export const newRules: SmartRules = { all: [newCondition()] };

interface EditorProps<Value> {
  rule: Value;
  onChange: (rule: Value) => void;
}

/** A field for numbers silently drops the digits of other scripts. */
function typeLatinDigits(event: InputEvent): void {
  const typed = event.data ?? "";
  const latin = latinDigits(typed).replace("\u066b", ".");
  if (latin === typed) return;
  event.preventDefault();
  document.execCommand("insertText", false, latin);
}

/** Offers the playlists that exist, because a rule that names another one matches nothing. */
function PlaylistName({ rule: name, onChange }: EditorProps<string>) {
  const lists = useLoad(() => fetchAll({ home: homeId.value, view: "playlists" })).value ?? [];
  const names = new Set([name, ...lists.map(({ title }) => title)]);
  return (
    <span class="field compact">
      <select
        aria-label={t("Value")}
        value={name}
        required
        onChange={(event) => onChange(event.currentTarget.value)}
      >
        {[...names].map((one) => (
          <option key={one} value={one}>
            {one || t("Choose …")}
          </option>
        ))}
      </select>
    </span>
  );
}

function Condition({ rule, onChange }: EditorProps<Rule>) {
  const [operator, operand] = firstOf(rule);
  const [stated, value] = firstOf(operand);
  const field = stated.toLowerCase();
  const type = inputType(operator, field);
  const setValue = (typed: unknown) => onChange({ [operator]: { [field]: typed } });
  const setOperator = (chosen: string) => {
    const fits =
      inputType(chosen, field) === type && (chosen === "inTheRange") === Array.isArray(value);
    onChange(fits ? { [chosen]: operand } : newCondition(field, chosen));
  };
  const values: unknown[] = Array.isArray(value) ? value : [value];
  const take = (typed: string, at: number) => {
    const read = typed === "" ? null : type === "number" ? Number(typed) : typed;
    setValue(Array.isArray(value) ? values.map((one, index) => (index === at ? read : one)) : read);
  };
  const tests = including(Object.entries(operators[kindOf(field)]), operator);
  const answers: Options = [
    ["true", t("Yes")],
    ["false", t("No")],
  ];
  return (
    <>
      <Select
        label={t("Field")}
        options={including(titles, field)}
        value={field}
        onChange={(chosen) => onChange(newCondition(chosen))}
        isCompact
      />
      <Select label={t("Test")} options={tests} value={operator} onChange={setOperator} isCompact />
      {kindOf(field) === "playlist" ? (
        <PlaylistName rule={(value as string | null) ?? ""} onChange={setValue} />
      ) : typeof value === "boolean" ? (
        <Select
          label={t("Value")}
          options={answers}
          value={`${value}`}
          onChange={(chosen) => setValue(chosen === "true")}
          isCompact
        />
      ) : (
        values.map((one, at) => (
          <span key={at} class="field compact">
            <input
              aria-label={at === 0 ? t("Value") : t("Upper value")}
              type={type as "text"} // Preact types each kind of input by itself.
              step="any"
              onBeforeInput={type === "number" ? typeLatinDigits : undefined}
              value={String((one as string | number | null) ?? "")}
              required={one !== ""}
              onInput={(event) => take(event.currentTarget.value, at)}
            />
          </span>
        ))
      )}
      {/inTheLast/i.test(operator) && <span>{t("days")}</span>}
    </>
  );
}

function Group({ rule, onChange, depth = 0 }: EditorProps<Rule> & { depth?: number }) {
  const key = groupKey(rule) ?? "all";
  const { [key]: stated, ...rest } = rule;
  const parts = (stated ?? []) as Rule[];
  const setParts = (changed: Rule[]) => onChange({ ...rest, [key]: changed });
  const modes: Options = [
    ["all", t("All of these")],
    ["any", t("Any of these")],
  ];
  return (
    <div class={depth > 0 ? "form rules inner" : "form rules"}>
      <Select
        label={t("Songs match")}
        options={modes}
        value={key.toLowerCase()}
        onChange={(mode) => onChange({ ...rest, [mode]: parts })}
      />
      {parts.map((part, at) => {
        const change = (changed: Rule) =>
          setParts(parts.map((one, index) => (index === at ? changed : one)));
        const remove = () => setParts(parts.filter((_, index) => index !== at));
        return (
          <div
            key={at}
            class="buttons"
            role="group"
            aria-label={t("Rule {number}", { number: at + 1 })}
          >
            {groupKey(part) ? (
              <Group rule={part} onChange={change} depth={depth + 1} />
            ) : (
              <Condition rule={part} onChange={change} />
            )}
            <Button icon={mdiClose} label={t("Remove the rule")} onClick={remove} />
          </div>
        );
      })}
      <div class="buttons">
        <Button icon={mdiPlus} onClick={() => setParts([...parts, newCondition()])}>
          {t("Add a rule")}
        </Button>
        {depth === 0 && (
          <Button onClick={() => setParts([...parts, { any: [newCondition()] }])}>
            {t("Add a group")}
          </Button>
        )}
      </div>
    </div>
  );
}

export function RuleEditor({ rule, onChange }: EditorProps<SmartRules>) {
  const sort = rule.sort?.toLowerCase() ?? "";
  const unsorted = rule.defaults === "navidrome" ? t("Default") : t("Folder");
  const sorts: Options = [["", unsorted], ["random", t("Random")], ...titles.slice(0, -1)];
  const orders: Options = [
    ["asc", t("Ascending")],
    ["desc", t("Descending")],
  ];
  return (
    <>
      <Group rule={rule} onChange={onChange} />
      <Select
        label={t("Sort by")}
        options={including(sorts, sort)}
        value={sort}
        onChange={(chosen) => onChange({ ...rule, sort: chosen || undefined })}
      />
      {sort !== "" && sort !== "random" && (
        <Select
          label={t("Order")}
          options={orders}
          value={rule.order?.toLowerCase() ?? "asc"}
          onChange={(order) => onChange({ ...rule, order })}
        />
      )}
      <Field
        label={t("At most so many songs")}
        type="number"
        onBeforeInput={typeLatinDigits}
        min={1}
        max={10_000}
        value={rule.limit ?? ""}
        onInput={({ currentTarget }) =>
          onChange({ ...rule, limit: currentTarget.valueAsNumber || undefined })
        }
      />
    </>
  );
}
