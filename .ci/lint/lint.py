"""Lints and type-checks the files that are new since a baseline commit. `./dev lint` runs it."""

import argparse
import json
import shutil
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable
from pathlib import Path

from clang_tidy import ClangTidy
from cross_compile import cross_compiles
from database import Database
from selection import (
    LANGUAGES,
    LintError,
    edited_files,
    exempt_files,
    git,
    is_test,
    language_of,
    new_files,
)

RUFF_VERSION = "0.16"
RULES = ".clang-tidy"
# The `tidy` test runs without the history, so it has a list of the old files that it spares.
OLD_FILES = Path("tests/tidy/old_files.txt")


def passes(*command: str | Path, cwd: Path | None = None) -> bool:
    return subprocess.run(command, cwd=cwd, check=False).returncode == 0


def find_ruff(cache: Path) -> str:
    """Debian 12 has no ruff, so one that is not on PATH is installed from conda-forge."""
    prefix = cache / "ruff"
    ruff = shutil.which("ruff") or str(prefix / "bin/ruff")
    if not Path(ruff).exists() and shutil.which("micromamba"):
        passes("micromamba", "create", "-q", "-y", "-p", prefix, "-c", "conda-forge",
               f"ruff={RUFF_VERSION}")
    if not Path(ruff).exists():
        raise LintError("ruff is missing: put it on PATH (`apt install pipx`, then `pipx install "
                        "ruff`), or install micromamba, with which this command fetches it")
    return ruff


def lint_python(names: list[str], cache: Path) -> bool:
    results = [passes(find_ruff(cache), "check", "-q", "--no-cache", *names)]
    # Scripts import their siblings, and two folders may hold modules of the same name.
    folders = defaultdict(list)
    for name in names:
        if not is_test(name):
            folders[Path(name).parent].append(name)
    results += [passes("mypy", "--strict", "--follow-imports=silent", "--allow-untyped-calls",
                       "--scripts-are-modules", "--no-error-summary", "--cache-dir=build/mypy",
                       *files) for files in folders.values()]
    return all(results)


def lint_typescript(names: list[str]) -> bool:
    packages = defaultdict(list)
    for name in names:
        package = next((up for up in Path(name).parents if (up / "package.json").exists()), None)
        if package is None or not (package / "tsconfig.json").exists():
            raise LintError(f"{name} needs a tsconfig.json, and a package.json that lists eslint "
                            "and typescript, in a folder above it")
        packages[package.resolve()].append(name)
    results = [lint_npm_package(package, files) for package, files in packages.items()]
    return all(results)


def lint_npm_package(package: Path, names: list[str]) -> bool:
    eslint, tsc = (package / "node_modules/.bin" / tool for tool in ("eslint", "tsc"))
    if not (eslint.exists() and tsc.exists()) and shutil.which("npm"):
        passes("npm", "ci", "--include=dev", "--ignore-scripts", cwd=package)
    if not (eslint.exists() and tsc.exists()):
        raise LintError(f"eslint or tsc is missing in {package}: list eslint and typescript in "
                        "its package.json, install npm, and run `npm install` there")
    if not passes("npm", "run", "--silent", "--if-present", "types", cwd=package):
        raise LintError(f"`npm run types` failed in {package}: run `npm ci` there, and check the "
                        "file from which it generates types")
    clean = passes(eslint, "--max-warnings=0", *(Path(name).resolve() for name in names),
                   cwd=package)
    sources = [str(Path(name).resolve()) for name in names if not is_test(name)]
    if not sources:
        return clean
    # tsc ignores tsconfig.json when files are named on its command line.
    with tempfile.NamedTemporaryFile("w", dir=package, suffix=".json") as config:
        json.dump({"extends": "./tsconfig.json", "files": sources, "include": ["**/*.d.ts"]},
                  config)
        config.flush()
        return passes(tsc, "--strict", "--noEmit", "--project", config.name) and clean


def are_old(names: list[str], exempt: set[str]) -> bool:
    for name in sorted(set(names) - exempt):
        print(f"{OLD_FILES}: {name} is no file of the baseline: remove it from this list")
    return exempt.issuperset(names)


def is_cpp(name: str) -> bool:
    return LANGUAGES.get(Path(name).suffix) == "c++"


def advance(root: Path, passed: Path) -> None:
    """Records HEAD as checked, unless what was checked is not what HEAD has."""
    uncommitted = git(root, "diff", "-z", "--name-only", "--no-renames", "HEAD", "--")
    if any(is_cpp(name) or name == RULES for name in uncommitted):
        print(f"lint: {passed} stays, because C++ files have changes that are not committed")
        return
    passed.write_text(git(root, "log", "-1", "-z", "--format=%H")[0] + "\n")
    print(f"lint: {passed} now names this commit. Commit it, so that CI checks only later changes.")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--baseline", required=True, help="commit whose files are exempt")
    parser.add_argument("--passed", required=True, type=Path,
                        help="names the last commit whose C++ files have passed")
    parser.add_argument("--all", action="store_true", help="also lint the unchanged C++ files")
    parser.add_argument("--build", required=True, type=Path, help="has compile_commands.json")
    parser.add_argument("--cross", required=True, type=Path, help="likewise, for arm64")
    parser.add_argument("--cache", required=True, type=Path, help="shared between checkouts")
    options = parser.parse_args()
    root = Path.cwd()
    edited = edited_files(root, options.passed.read_text().strip())
    edited_cpp = [name for name in edited if is_cpp(name)]
    files = defaultdict(list)
    for name in new_files(root, options.baseline):
        files[language_of(root / name)].append(name)
    if not options.all and RULES not in edited:
        files["c++"] = [name for name in files["c++"] if name in edited_cpp]
    files["arm64"] = edited_cpp  # The baseline's files must compile too.
    files["old files"] = OLD_FILES.read_text().split() if OLD_FILES.exists() else []
    checks: dict[str, Callable[[list[str]], bool]] = {
        "old files": lambda names: are_old(names, exempt_files(root, options.baseline)),
        "shell": lambda names: passes("shellcheck", "--external-sources", *names),
        "python": lambda names: lint_python(names, options.cache),
        "typescript": lint_typescript,
        "c++": lambda names: ClangTidy(root, root / options.build, options.cache / "clang-tidy",
                                       edited_cpp).run(names),
        "arm64": lambda names: cross_compiles(Database(root, root / options.cross), names),
    }
    failed = False
    for kind, check in checks.items():
        if names := files[kind]:
            begun = time.monotonic()
            clean = check(names)
            print(f"lint: {kind}: {len(names)} checked in {time.monotonic() - begun:.0f} s, "
                  f"{'clean' if clean else 'FAILED'}", flush=True)
            failed |= not clean
    if not failed and (edited_cpp or RULES in edited):
        advance(root, options.passed)
    return int(failed)


if __name__ == "__main__":
    try:
        sys.exit(main())
    except LintError as error:
        print(f"lint: {error}", file=sys.stderr)
        sys.exit(2)
