// An ESLint rule that refuses a text which bypasses the catalogue. In JSX that is any word. Other
// strings count if they look like prose, so a single word in lower case is left to the browser
// test of the pseudo-language.

/** For each function of src/words/words.ts, the arguments that the catalogue must know. */
const literalArguments = { t: [0], rich: [0], tAs: [0, 1], plural: [1, 2] };

const shownAttributes = /^(alt|aria-label|aria-valuetext|hint|label|legend|submit|text|title)$/;
const codeNames = /^(class|className|style|d|key|transform|viewBox)$/;
const codeCalls =
  /^(closest|get|has|includes|matches|matchMedia|querySelector(All)?|replace|startsWith|isTypeSupported|canPlayType)$/;
/** Names and units that are the same in every language. */
const names = /\b(Hearth|DLNA|TMDB|HDR|BPM|Esc|Opus|Dolby Vision)\b/g;
const prose =
  /(^|[\s“(])[A-Z][a-z]+(?!\w|-[A-Z])|(^|\s)([a-z]{2,}|\{\}) [a-z]{2,}\b|\b[a-z]{2,} \{\}/;

const nameOf = (node) => node?.name ?? node?.property?.name ?? "";

/** The node that uses the value of `node`, beyond any `?:`, `&&`, `+` and template. */
function userOf(node) {
  const { parent } = node;
  const passes = /^(Conditional|Logical)Expression$|^TemplateLiteral$|^JSXExpressionContainer$/;
  return passes.test(parent.type) || parent.operator === "+" ? userOf(parent) : [parent, node];
}

export function isText(node) {
  const whole = node.quasis?.map(({ value }) => value.cooked).join("{}") ?? node.value;
  // A template that begins with an id is the key of something.
  const [first] = node.expressions ?? [];
  const isKey = nameOf(first?.right ?? first) === "id";
  if (typeof whole !== "string" || isKey) return false;
  const text = whole.replace(names, "");
  const hasWord = /\p{L}{2}/u.test(text);
  const [user, value] = userOf(node);
  switch (user.type) {
    case "JSXElement":
    case "JSXFragment":
      return hasWord && nameOf(user.openingElement?.name) !== "code";
    case "JSXAttribute":
      if (shownAttributes.test(nameOf(user.name))) return hasWord;
      return !codeNames.test(nameOf(user.name)) && prose.test(text);
    case "Property":
      return value !== user.key && !codeNames.test(nameOf(user.key)) && prose.test(text);
    case "CallExpression": {
      const name = nameOf(user.callee);
      const isKnown = literalArguments[name]?.includes(user.arguments.indexOf(value));
      return !isKnown && !codeCalls.test(name) && prose.test(text);
    }
    case "VariableDeclarator":
      return !codeNames.test(nameOf(user.id)) && prose.test(text);
    default:
      return !/^(Binary|Member)Expression$|^SwitchCase$|^TS/.test(user.type) && prose.test(text);
  }
}

export const textsRule = {
  create: (context) => ({
    "JSXText, Literal, TemplateLiteral"(node) {
      if (isText(node))
        context.report({ node, message: "Pass this text through src/words/words.ts." });
    },
    "CallExpression[callee.name=/^(t|rich|tAs|plural)$/]"(node) {
      if (literalArguments[node.callee.name].some((at) => node.arguments[at]?.type !== "Literal"))
        context.report({ node, message: "Only a plain literal can be found for the catalogue." });
    },
  }),
};
