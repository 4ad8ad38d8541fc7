"""Runs clang-tidy, and caches clean results by content so that checkouts share them."""

import hashlib
import json
import os
import re
import subprocess
import tempfile
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from database import INCLUDE, Database, compiler_flags

PROGRAM = "clang-tidy-22"
# Compiler warnings are left to the build. The analyzer's deep mode takes several times as long.
EXTRA_FLAGS = ["-w", "-Xclang", "-analyzer-config", "-Xclang", "mode=shallow"]


def joined(sources: list[Path]) -> str:
    """The text of all, without the includes that an earlier one has."""
    text, seen = "", set[str]()
    for source in sources:
        lines = source.read_text().splitlines()
        text += "".join(f"{line}\n" for line in lines if line not in seen)
        seen |= {line for line in lines if INCLUDE.match(line)}
    return text


class ClangTidy(Database):
    """Lints files of the checkout `root` with the compilation database in `build`.

    The static analyzer costs more than all other checks together, so only the files that `analyzed`
    names get it.
    """

    def __init__(self, root: Path, build: Path, cache: Path, analyzed: list[str]) -> None:
        super().__init__(root, build)
        self.cache = cache
        self.analyzed = {root / name for name in analyzed}
        self.version = subprocess.check_output([PROGRAM, "--version"], text=True)
        # By itself, clang would take the headers of Debian's older GCC.
        libgcc = subprocess.check_output(["g++", "-print-libgcc-file-name"], text=True)
        self.standard_library = f"--gcc-install-dir={Path(libgcc).parent.resolve()}"

    def run(self, names: list[str]) -> bool:
        """Prints the findings in the named sources and headers. Returns whether all are clean."""
        files = {self.root / name for name in names}
        sources = {file for file in files if file.suffix in (".cpp", ".c")}
        # A header is linted with the sources that include it, or alone if none of them does.
        covered = {file for source in sources for file in self.inputs(source)}
        units = sorted(sources | (files - covered))
        self.cache.mkdir(parents=True, exist_ok=True)
        # Sources that the build compiles together are linted as one text, in the build's order.
        order = {file: place for place, file in enumerate(self.commands)}
        alike = defaultdict(list)
        for unit in sorted(units, key=lambda unit: order.get(unit, 0)):
            if not self.stamp(unit, files).exists():
                kind = (unit in self.analyzed, self.unity_files.get(unit), *self.flags(unit))
                alike[kind if unit.suffix == ".cpp" else (unit,)].append(unit)
        batches = sorted(alike.values(), key=len, reverse=True)
        with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
            results = list(pool.map(lambda batch: self.check(batch, files), batches))
        return all(results)

    def check(self, units: list[Path], reported: set[Path]) -> bool:
        """A batch that is not clean is halved, until findings have their own file's name."""
        stamps = [self.stamp(unit, reported) for unit in units]
        with tempfile.NamedTemporaryFile("w", dir=self.build, suffix=".cpp") as batch:
            print(joined(units), file=batch, flush=True)
            command = self.command(units, units[0] if len(units) == 1 else batch.name, reported)
            done = subprocess.run(command, cwd=self.build, capture_output=True, text=True,
                                  check=False)
        clean = done.returncode == 0
        if not clean and len(units) > 1:
            halves = units[:len(units) // 2], units[len(units) // 2:]
            return all([self.check(half, reported) for half in halves])
        findings = "" if clean else done.stdout or done.stderr
        for unit, stamp in zip(units, stamps, strict=True):
            print(f"clang-tidy {unit.relative_to(self.root)}\n{findings}", end="", flush=True)
            if clean and stamp == self.stamp(unit, reported):  # Nothing was edited meanwhile.
                stamp.touch()
        return clean

    def command(self, units: list[Path], main: Path | str, reported: set[Path]) -> list[str]:
        inputs = {file for unit in units for file in self.inputs(unit)}
        names = sorted(re.escape(str(file.relative_to(self.root))) for file in inputs & reported)
        without = [] if units[0] in self.analyzed else ["--checks=-clang-analyzer-*"]
        return [PROGRAM, "--quiet", *without, f"--header-filter=/({'|'.join(names)})$", str(main),
                "--", *self.flags(units[0]), *EXTRA_FLAGS, self.standard_library]

    def stamp(self, unit: Path, reported: set[Path]) -> Path:
        return self.cache / self.key(self.command([unit], unit, reported), self.inputs(unit))

    def key(self, command: list[str], inputs: set[Path]) -> str:
        # The headers themselves are hashed, so a new include directory invalidates nothing.
        words = [word.replace(str(self.root), "") for word in command if not word.startswith("-I")]
        configs = {folder / ".clang-tidy" for file in inputs for folder in file.parents
                   if folder.is_relative_to(self.root)}
        digest = hashlib.sha256(json.dumps([self.version, words]).encode())
        for file in sorted(inputs | {config for config in configs if config.exists()}):
            digest.update(hashlib.sha256(file.read_bytes()).digest())
        return digest.hexdigest()

    def flags(self, unit: Path) -> list[str]:
        """A file without a command borrows that of the nearest source, preferably an includer."""
        if unit.suffix == ".c":  # Tests compile some of these themselves.
            return compiler_flags(self.commands[unit]) if unit in self.commands else []
        source = unit if unit in self.commands else max(self.commands, key=lambda other: (
            unit in self.inputs(other), len(os.path.commonpath([unit, other]))))
        return ["-xc++", *compiler_flags(self.commands[source])]
