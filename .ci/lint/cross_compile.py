"""Checks that sources still compile for another architecture, whose compiler is older."""

import os
import shlex
import subprocess
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from database import Database, compiler_flags


def cross_compiles(database: Database, changed: list[str]) -> bool:
    """Parses each source of the build that is in `changed`, or includes a file that is."""
    files = {database.root / name for name in changed}
    units = defaultdict(list)
    for source in database.commands:
        if not source.is_relative_to(database.build) and database.inputs(source) & files:
            units[database.unity_files.get(source, source)].append(source)

    def compiles(sources: list[Path]) -> bool:
        command = database.commands[sources[0]]
        compiler = next(word for word in shlex.split(command) if word.endswith(("gcc", "g++")))
        language = "c" if sources[0].suffix == ".c" else "c++"
        done = subprocess.run(
            [compiler, "-fsyntax-only", "-w", *compiler_flags(command), "-x", language, "-"],
            input="".join(f'#include "{source}"\n' for source in sources), cwd=database.build,
            capture_output=True, text=True, check=False)
        print(done.stderr, end="", flush=True)
        return done.returncode == 0

    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        return all(list(pool.map(compiles, sorted(units.values(), key=len, reverse=True))))
