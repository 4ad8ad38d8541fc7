"""Finds what one `openapi.json` no longer promises to a program that was written against another.

Schemas are compared where the routes use them, so a schema may be renamed or split. A request
must be taken as before, and an answer must have all that it had.
"""

UPPER_BOUNDS = ("maximum", "maxItems", "maxLength", "maxProperties")
LOWER_BOUNDS = ("minimum", "minItems", "minLength", "minProperties")
METHODS = ("get", "head", "put", "post", "patch", "delete")


def resolved(document, node):
    """Returns `node` with its reference followed and the parts of its `allOf` merged."""
    parts = list(node.get("allOf", []))
    if "$ref" in node:
        target = document
        for step in node["$ref"].split("/")[1:]:
            target = target[step]
        parts.append(target)
    merged = {key: value for key, value in node.items() if key not in ("$ref", "allOf")}
    for part in parts:
        for key, value in resolved(document, part).items():
            both = key in merged and key in ("required", "properties")
            if both:
                merged[key] = merged[key] + value if key == "required" else value | merged[key]
            else:
                merged.setdefault(key, value)
    return merged


class Comparison:
    """Walks two documents side by side. Each method yields the broken promises as sentences."""

    def __init__(self, old, new):
        self.old, self.new = old, new
        self.compared = set()

    def routes(self):
        for path, old in self.old["paths"].items():
            new = self.new["paths"].get(path, {})
            for method in old.keys() & METHODS:
                where = f"{method.upper()} {path}"
                if method in new:
                    yield from self.parameters(where, (old, old[method]), (new, new[method]))
                    yield from self.operation(where, old[method], new[method])
                else:
                    yield f"{where} is gone"

    def parameters(self, where, old_owners, new_owners):
        old, new = (
            {each["name"]: each for owner in owners for given in owner.get("parameters", [])
             for each in [resolved(document, given)]}
            for document, owners in ((self.old, old_owners), (self.new, new_owners)))
        yield from self.schema(f"{where} parameters", as_object(old), as_object(new), False)

    def operation(self, where, old, new):
        yield from self.content(f"{where} body", old.get("requestBody", {}),
                                new.get("requestBody", {}), False)
        for status, answer in old["responses"].items():
            if status in new["responses"] or status.startswith("2"):
                yield from self.content(f"{where} {status}", answer,
                                        new["responses"].get(status, {}), True)

    def content(self, where, old, new, is_answer):
        types = resolved(self.new, new).get("content", {})
        for name, media in resolved(self.old, old).get("content", {}).items():
            if name in types:
                yield from self.schema(where, media.get("schema", {}),
                                       types[name].get("schema", {}), is_answer)
            else:
                yield f"{where} is no longer {name}"

    def schema(self, where, old, new, is_answer):
        # An item holds items, and most routes share it.
        pair = (old.get("$ref"), new.get("$ref"), is_answer)
        if "$ref" in old and pair in self.compared and old.keys() == new.keys():
            return
        self.compared.add(pair)
        old, new = resolved(self.old, old), resolved(self.new, new)
        check = weaker_answer if is_answer else narrower_request
        yield from (f"{where}: {fault}" for fault in check(old, new))
        members = new.get("properties", {})
        for name, member in old.get("properties", {}).items():
            if name in members:
                yield from self.schema(f"{where} {name}", member, members[name], is_answer)
            else:
                yield f"{where}: {name} is gone"
        if "items" in old:
            yield from self.schema(f"{where}[]", old["items"], new.get("items", {}), is_answer)
        for key in ("oneOf", "anyOf"):
            for first, second in zip(old.get(key, []), new.get(key, []), strict=False):
                yield from self.schema(where, first, second, is_answer)


def as_object(parameters):
    return {"properties": {name: each.get("schema", {}) for name, each in parameters.items()},
            "required": [name for name, each in parameters.items() if each.get("required")]}


def weaker_answer(old, new):
    for name in sorted(set(old.get("required", [])) - set(new.get("required", []))):
        yield f"{name} is no longer required"


def narrower_request(old, new):
    old = {"minProperties": len(old.get("required", []))} | old
    for key in UPPER_BOUNDS:
        if key in new and new[key] < old.get(key, float("inf")):
            yield f"{key} fell from {old.get(key)} to {new[key]}"
    for key in LOWER_BOUNDS:
        if key in new and new[key] > old.get(key, float("-inf")):
            yield f"{key} rose from {old.get(key)} to {new[key]}"
    for value in old.get("enum", []):
        if value not in new.get("enum", [value]):
            yield f"{value} is no longer taken"
    for name in sorted(set(new.get("required", [])) - set(old.get("required", []))):
        yield f"{name} has become required"


def broken_promises(old, new):
    """Returns a sentence for each promise of the document `old` that `new` does not keep."""
    return sorted(Comparison(old, new).routes())
