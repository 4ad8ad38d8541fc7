"""Checks an answer against the declarations of npm's @jellyfin/sdk, as a strict decoder would."""

import functools
import pathlib
import re

SDK = pathlib.Path(__file__).with_name("node_modules") / "@jellyfin/sdk/lib/generated-client"
PLAIN = {"string": (str,), "boolean": (bool,), "number": (int, float)}
# TypeScript does not tell which members of a named type may be null. These may not.
REQUIRED = {"Type", "MediaType", "Protocol", "TranscodingSubProtocol", "SyncPlayAccess",
            "SubtitleMode", "ScrollDirection", "SortOrder", "ImageType", "CustomPrefs"}
FRACTIONS = re.compile("Rating|Ratio|FrameRate|Percentage")
UUIDS = {"ItemId", "SeriesId", "SeasonId", "AlbumId", "ParentId", "ParentBackdropItemId"}


@functools.cache
def models():
    """The members of each interface, and the values of each enumeration."""
    found = {}
    for file in (SDK / "models").glob("*.d.ts"):
        text = file.read_text()
        if name := re.search(r"export interface (\w+)", text):
            found[name[1]] = dict(re.findall(r"^    '(\w+)'\??: (.*?);?$", text, re.MULTILINE))
        elif name := re.search(r"export declare const (\w+)", text):
            found[name[1]] = set(re.findall(r'readonly \w+: "(.*)"', text))
    return found


@functools.cache
def operations():
    """The pattern and the result of each operation, those without a variable first."""
    found = []
    for file in (SDK / "api").glob("*.js"):
        declared = file.with_suffix(".d.ts").read_text()
        results = dict(re.findall(r"(\w+)\(.*\): AxiosPromise<(.*)>;", declared))
        for name, path, method in re.findall(
                r"(\w+): async .*?localVarPath = `(.*?)`.*?method: '(\w+)'", file.read_text(),
                re.DOTALL):
            pattern = re.sub(r"\{\w+\}", "[^/]+", f"{method} {path}/?")
            found.append((path.count("{"), re.compile(pattern, re.IGNORECASE), results[name]))
    assert found, f"run `npm ci` in {SDK.parents[4]}"
    return [each[1:] for each in sorted(found, key=lambda each: each[0])]


def check_value(value, declared, where):
    kind, name = declared.removesuffix(" | null"), where.rsplit(".", 1)[-1]
    if kind in PLAIN:
        assert type(value) in PLAIN[kind], (where, value)
        assert not isinstance(value, float) or FRACTIONS.search(name), (where, value)
        if "Date" in name:
            assert re.fullmatch(r"[-\d]{10}T[:\d]{8}\.\d+Z", value), (where, value)
        if name in UUIDS or (name, declared) == ("Id", "string"):
            assert re.fullmatch(r"[0-9a-f]{32}", value), (where, value)
    elif kind.startswith("Array<"):
        assert isinstance(value, list), (where, value)
        for each in value:
            check_value(each, kind[6:-1], where)
    elif kind in ("{", "File"):
        assert isinstance(value, dict), (where, value)
    elif isinstance(model := models()[kind], set):
        assert value in model, (where, value)
    else:
        needed = {member for member, its in model.items() if not its.endswith("null")
                  and (its in PLAIN or its.startswith("Array") or member in REQUIRED)}
        assert needed <= set(value), (where, "lacks", needed - set(value))
        assert set(value) <= set(model), (where, "invents", set(value) - set(model))
        for member, each in value.items():
            check_value(each, model[member], f"{where}.{member}")


def check_answer(method, path, value):
    result = next(result for pattern, result in operations()
                  if pattern.fullmatch(f"{method} {path}"))
    check_value(value, result, path)
