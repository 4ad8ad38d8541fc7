// Edits the rules of a smart playlist as the JSON that they are, so that what it has no control for
// stays as it came.

import { mdiClose, mdiPlus } from "@mdi/js";
import type { SmartRules } from "../api/types";
import { Button, Field, Select } from "../ui/controls";

type Kind = "text" | "number" | "date" | "flag" | "playlist";
type Rule = Record<string, unknown>;
type Options = [string, string][];

const fields: [string, string, Kind][] = [
  ["genre", "Genre", "text"],
  ["artist", "Artist", "text"],
  ["albumartist", "Album artist", "text"],
  ["album", "Album", "text"],
  ["title", "Title", "text"],
  ["year", "Year", "number"],
  ["rating", "Rating", "number"],
  ["loved", "Favourite", "flag"],
  ["playcount", "Plays", "number"],
  ["lastplayed", "Last played", "date"],
  ["dateadded", "Date added", "date"],
  ["dateloved", "Favourite since", "date"],
  ["composer", "Composer", "text"],
  ["label", "Label", "text"],
  ["mood", "Mood", "text"],
  ["grouping", "Grouping", "text"],
  ["comment", "Comment", "text"],
  ["releasetype", "Release type", "text"],
  ["compilation", "Compilation", "flag"],
  ["bpm", "BPM", "number"],
  ["duration", "Length in seconds", "number"],
  ["bitrate", "Bit rate in kbit/s", "number"],
  ["filetype", "File type", "text"],
  ["filepath", "File path", "text"],
  ["name", "Playlist", "playlist"],
];

const equals = { is: "is", isNot: "is not" };
const operators: Record<Kind, Record<string, string>> = {
  text: {
    ...equals,
    contains: "contains",
    notContains: "does not contain",
    startsWith: "starts with",
    endsWith: "ends with",
  },
  number: { ...equals, gt: "is more than", lt: "is less than", inTheRange: "is between" },
  date: {
    inTheLast: "in the last",
    notInTheLast: "not in the last",
    after: "after",
    before: "before",
    inTheRange: "between",
  },
  flag: { is: "is" },
  playlist: { inPlaylist: "is", notInPlaylist: "is not" },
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
    ["true", "Yes"],
    ["false", "No"],
  ];
  return (
    <>
      <Select
        label="Field"
        options={including(titles, field)}
        value={field}
        onChange={(chosen) => onChange(newCondition(chosen))}
        isCompact
      />
      <Select label="Test" options={tests} value={operator} onChange={setOperator} isCompact />
      {typeof value === "boolean" ? (
        <Select
          label="Value"
          options={answers}
          value={`${value}`}
          onChange={(chosen) => setValue(chosen === "true")}
          isCompact
        />
      ) : (
        values.map((one, at) => (
          <span key={at} class="field compact">
            <input
              aria-label={at === 0 ? "Value" : "Upper value"}
              type={type}
              step="any"
              value={String((one as string | number | null) ?? "")}
              required={one !== ""}
              onInput={(event) => take(event.currentTarget.value, at)}
            />
          </span>
        ))
      )}
      {/inTheLast/i.test(operator) && <span>days</span>}
    </>
  );
}

function Group({ rule, onChange, depth = 0 }: EditorProps<Rule> & { depth?: number }) {
  const key = groupKey(rule) ?? "all";
  const { [key]: stated, ...rest } = rule;
  const parts = (stated ?? []) as Rule[];
  const setParts = (changed: Rule[]) => onChange({ ...rest, [key]: changed });
  const modes: Options = [
    ["all", "All of these"],
    ["any", "Any of these"],
  ];
  return (
    <div class={depth > 0 ? "form rules inner" : "form rules"}>
      <Select
        label="Songs match"
        options={modes}
        value={key.toLowerCase()}
        onChange={(mode) => onChange({ ...rest, [mode]: parts })}
      />
      {parts.map((part, at) => {
        const change = (changed: Rule) =>
          setParts(parts.map((one, index) => (index === at ? changed : one)));
        const remove = () => setParts(parts.filter((_, index) => index !== at));
        return (
          <div key={at} class="buttons" role="group" aria-label={`Rule ${at + 1}`}>
            {groupKey(part) ? (
              <Group rule={part} onChange={change} depth={depth + 1} />
            ) : (
              <Condition rule={part} onChange={change} />
            )}
            <Button icon={mdiClose} label="Remove the rule" onClick={remove} />
          </div>
        );
      })}
      <div class="buttons">
        <Button icon={mdiPlus} onClick={() => setParts([...parts, newCondition()])}>
          Add a rule
        </Button>
        {depth === 0 && (
          <Button onClick={() => setParts([...parts, { any: [newCondition()] }])}>
            Add a group
          </Button>
        )}
      </div>
    </div>
  );
}

export function RuleEditor({ rule, onChange }: EditorProps<SmartRules>) {
  const sort = rule.sort?.toLowerCase() ?? "";
  const sorts: Options = [["", "Folder"], ["random", "Random"], ...titles.slice(0, -1)];
  const orders: Options = [
    ["asc", "Ascending"],
    ["desc", "Descending"],
  ];
  return (
    <>
      <Group rule={rule} onChange={onChange} />
      <Select
        label="Sort by"
        options={including(sorts, sort)}
        value={sort}
        onChange={(chosen) => onChange({ ...rule, sort: chosen || undefined })}
      />
      {sort !== "" && sort !== "random" && (
        <Select
          label="Order"
          options={orders}
          value={rule.order?.toLowerCase() ?? "asc"}
          onChange={(order) => onChange({ ...rule, order })}
        />
      )}
      <Field
        label="At most so many songs"
        type="number"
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
