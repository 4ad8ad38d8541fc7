"""Reads how a build compiles each source, and which headers of the project a file includes."""

import json
import re
import shlex
from pathlib import Path

INCLUDE = re.compile(r'^\s*#\s*include\s*["<]([^">]+)[">]', re.MULTILINE)
READING_OPTIONS = ("-I", "-D", "-std=", "-isystem", "-idirafter", "--sysroot=")


def compiler_flags(command: str) -> list[str]:
    """Returns the options of a command that say how to read the source, whatever its compiler."""
    words = shlex.split(command)
    return [word for before, word in zip(words, words[1:], strict=False)
            if word.startswith(READING_OPTIONS) or before in ("-isystem", "-idirafter")]


class Database:
    """The compilation database in `build`, for the checkout `root`.

    A source of a unity build has the command of its unit, and `unity_files` names that unit.
    """

    def __init__(self, root: Path, build: Path) -> None:
        self.root, self.build = root, build
        self.commands: dict[Path, str] = {}
        self.unity_files: dict[Path, Path] = {}
        for entry in json.loads((build / "compile_commands.json").read_text()):
            file = Path(entry["file"])
            self.commands[file] = entry["command"]
            if file.parent.name == "Unity":
                for source in map(Path, INCLUDE.findall(file.read_text())):
                    self.commands[source], self.unity_files[source] = entry["command"], file
        self.includes: dict[Path, set[Path]] = {}

    def inputs(self, unit: Path) -> set[Path]:
        """Returns `unit` and the project headers that it includes, directly or not."""
        found, pending = {unit}, [unit]
        while pending:
            headers = self.direct_includes(pending.pop()) - found
            found |= headers
            pending += headers
        return found

    def direct_includes(self, file: Path) -> set[Path]:
        if file not in self.includes:
            names = INCLUDE.findall(file.read_text()) if file.exists() else []
            folders = (file.parent, self.root, self.build / "generated")
            paths = (folder / name for name in names for folder in folders)
            self.includes[file] = {path.resolve() for path in paths if path.is_file()}
        return self.includes[file]
