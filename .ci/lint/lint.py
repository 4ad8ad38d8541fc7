"""Lints and type-checks the files that are new since a baseline commit. `./dev lint` runs it."""

import argparse
import json
import shutil
import subprocess
import sys
import tempfile
from collections import defaultdict
from collections.abc import Callable
from pathlib import Path

from clang_tidy import ClangTidy
from selection import LintError, edited_files, is_test, language_of, new_files

RUFF_VERSION = "0.16"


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


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--baseline", required=True, help="commit whose files are exempt")
    parser.add_argument("--release", help="commit whose unchanged files skip the static analyzer")
    parser.add_argument("--build", required=True, type=Path, help="has compile_commands.json")
    parser.add_argument("--cache", required=True, type=Path, help="shared between checkouts")
    parser.add_argument("base", nargs="?", help="lint only what has changed since this commit")
    options = parser.parse_args()
    root = Path.cwd()
    files = new_files(root, options.baseline, options.base)
    analyzed = edited_files(root, options.release) if options.release else files
    linters: dict[str, Callable[[list[str]], bool]] = {
        "shell": lambda names: passes("shellcheck", "--external-sources", *names),
        "python": lambda names: lint_python(names, options.cache),
        "typescript": lint_typescript,
        "c++": lambda names: ClangTidy(root, root / options.build, options.cache / "clang-tidy",
                                       analyzed).run(names),
    }
    failed = False
    for language, linter in linters.items():
        if names := [name for name in files if language_of(root / name) == language]:
            clean = linter(names)
            print(f"lint: {language}: {len(names)} checked, {'clean' if clean else 'FAILED'}",
                  flush=True)
            failed |= not clean
    return int(failed)


if __name__ == "__main__":
    try:
        sys.exit(main())
    except LintError as error:
        print(f"lint: {error}", file=sys.stderr)
        sys.exit(2)
