"""Applies the edits in table/*.toml to copies of the product's sources. See README.md.

apply.py                   checks that every edit applies, and writes nothing
apply.py FOLDER UNIT...    writes the copies below FOLDER, and the units that include them
"""

import hashlib
import sys
import tomllib
from pathlib import Path

TABLE = Path(__file__).resolve().parent / "table"
ROOT = TABLE.parents[2]


def edits():
    """Yields (table, name of the mutant, edit). A mutant's own keys are its first edit."""
    for table in sorted(TABLE.glob("*.toml")):
        for name, mutant in tomllib.loads(table.read_text()).items():
            for edit in [mutant, *mutant.get("also", [])]:
                yield table.relative_to(ROOT), name, edit


def objection_to(edit, copies):
    """Says why the edit cannot be applied to the copies, or returns None."""
    file, find = edit["file"], edit["find"]
    for path in [file, *edit.get("recompile", [])]:
        if not (ROOT / path).is_file():
            return f"{path} does not exist"
    if (count := (ROOT / file).read_text().count(find)) != 1:
        return f"{file} must contain this text once, and has it {count} times: {find}"
    if file in copies and copies[file].count(find) != 1:
        return f"another mutant's edit of {file} changes or repeats this text: {find}"
    if "MUTANT" not in edit["replace"]:
        return f"its replacement in {file} does not depend on MUTANT"
    if not file.endswith(".cpp") and not edit.get("recompile"):
        return f"{file} is a header, so `recompile` must list sources that use the edited code"
    return None


def mutated_copies():
    """Returns the text of each copy by its path. Exits if an edit does not apply."""
    copies, failures = {}, []
    for table, name, edit in edits():
        if objection := objection_to(edit, copies):
            failures.append(
                f"The mutant {name} does not apply: {objection}\n"
                f"  Update [{name}] in {table}, so that it makes the same mistake in today's code."
            )
            continue
        for path in [edit["file"], *edit.get("recompile", [])]:
            copies.setdefault(path, (ROOT / path).read_text())
        replacement = edit["replace"].replace("MUTANT", f'(::hearth::mutants::chosen == "{name}")')
        copies[edit["file"]] = copies[edit["file"]].replace(edit["find"], replacement)
    if failures:
        sys.exit("\n".join(failures))
    return copies


def write_if_changed(path, text):
    if not path.exists() or path.read_text() != text:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)


def write(copies, folder, units):
    # The copy of a header that is no longer edited would hide the header itself.
    for stale in folder.rglob("*.hpp"):
        if str(stale.relative_to(folder)) not in copies:
            stale.unlink()
    for path, text in copies.items():
        write_if_changed(folder / path, '#include "tests/mutants/mutants.hpp"\n' + text)
    sources = sorted(path for path in copies if path.endswith(".cpp"))
    headers = sorted(copies.keys() - sources)
    for index, unit in enumerate(units):
        own = sources[len(sources) * index // len(units) : len(sources) * (index + 1) // len(units)]
        # The build knows only the units as outputs, so a unit must change when its copies do.
        digest = hashlib.sha256("".join(copies[path] for path in own + headers).encode())
        includes = "".join(f'#include "{path}"\n' for path in own)
        write_if_changed(unit, f"// {digest.hexdigest()}\n{includes}")


if __name__ == "__main__":
    if len(sys.argv) == 2:
        sys.exit(__doc__)
    mutated = mutated_copies()
    if len(sys.argv) > 1:
        write(mutated, Path(sys.argv[1]), [Path(unit) for unit in sys.argv[2:]])
