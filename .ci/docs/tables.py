"""Renews the manual's tables of formats, tags and smart playlist fields from the C++ tables.

They are written into the pages in docs/, so that a checkout shows them too.
"""

import re
import sys
from collections.abc import Iterable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
GENERATED = re.compile(r"(<!-- generated: (.+) -->\n)(?s:.*?)(<!-- end -->)")


def array(folder: str, file: str, name: str) -> str:
    """Returns the source of a C++ array's elements."""
    source = next((ROOT / folder).rglob(file)).read_text("utf-8")
    found = re.search(rf" {name}(?:\[\] = )?{{\n(.*?)\n}};", source, re.DOTALL)
    if not found:
        sys.exit(f"{file} has no array {name}: adapt {__file__}")
    return found[1]


def code_list(names: Iterable[str]) -> str:
    listed = ", ".join(f"`{name}`" for name in sorted(names))
    if not listed:
        sys.exit(f"a row of a generated table is empty: adapt {__file__} to the C++ table")
    return listed


def formats() -> list[list[str]]:
    source = array("nodes", "media_type.cpp", "media_types")
    kinds = {
        "music and audiobooks": r'sound_type\("(.+?)"',
        "videos": r'film_type\("(.+?)"',
        "photos": r'photo_type\("(.+?)"',
        "camera RAW": r'raw_type\("(.+?)"',
        "playlists": r'"(.+?)", Prober::playlist',
        "subtitles": r'"(.+?)", Prober::subtitle',
    }
    return [["kind", "extensions"],
            *([kind, code_list(re.findall(row, source))] for kind, row in kinds.items())]


def tags() -> list[list[str]]:
    rows = re.findall(r'{"(\w+)",\s+"(.+?)"', array("actors", "text_tags.hpp", "text_tags"))
    return [["tag", "its names in a file"],
            *([f"`{name}`", code_list(keys.split())] for name, keys in rows)]


def smart_fields() -> list[list[str]]:
    rows = re.findall(r'{"(\w+)",(?:[^}]*SmartType::(\w+))?',
                      array("actors", "smart_fields.cpp", "smart_fields"))
    return [["type", "fields"],
            *([wanted, code_list(name for name, kind in rows if (kind or "text") == wanted)]
              for wanted in ("text", "number", "date"))]


def render(marked: re.Match[str]) -> str:
    head, *rows = {"formats": formats, "tags": tags, "smart fields": smart_fields}[marked[2]]()
    table = "".join(f"| {' | '.join(row)} |\n" for row in [head, ["---"] * len(head), *rows])
    return f"{marked[1]}\n{table}\n{marked[3]}"


def main() -> None:
    for page in ROOT.glob("docs/*.md"):
        text = page.read_text("utf-8")
        if (renewed := GENERATED.sub(render, text)) != text:
            page.write_text(renewed, "utf-8")
            print(f"renewed a table in {page.relative_to(ROOT)}: commit it", file=sys.stderr)


if __name__ == "__main__":
    main()
