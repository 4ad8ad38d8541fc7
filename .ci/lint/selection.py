"""Selects the files to lint: those that do not descend from a file of the baseline commit."""

import os
import re
import subprocess
from pathlib import Path

RENAMES = ("--name-status", "-z", "--find-renames", "-l0", "--diff-filter=DR")
LANGUAGES = {
    ".cpp": "c++", ".hpp": "c++", ".c": "c++", ".h": "c++",
    ".py": "python", ".sh": "shell", ".bash": "shell",
    ".ts": "typescript", ".tsx": "typescript", ".mts": "typescript", ".cts": "typescript",
}


class LintError(Exception):
    """Linting could not run. The message gives the cause and the remedy."""


def git(root: Path, *arguments: str) -> list[str]:
    """Runs git and returns the NUL-separated fields that it prints."""
    done = subprocess.run(["git", "-c", f"safe.directory={root}", *arguments], cwd=root,
                          capture_output=True, check=False)
    if done.returncode != 0:
        raise LintError(f"git {arguments[0]}: {os.fsdecode(done.stderr).strip()}; check the "
                        "commit's name, and in a shallow clone run `git fetch --unshallow`")
    return [os.fsdecode(field) for field in done.stdout.split(b"\0") if field]


def exempt_files(root: Path, baseline: str) -> set[str]:
    """Returns the present paths of the baseline's files.

    Renames are followed one commit at a time. A single diff against the baseline would lose a file
    that was moved and later rewritten.
    """
    exempt = set(git(root, "ls-tree", "-r", "-z", "--name-only", baseline))
    committed = git(root, "log", "--reverse", "--first-parent", "--format=", *RENAMES,
                    f"{baseline}..HEAD")
    fields = iter(committed + git(root, "diff", *RENAMES, "HEAD"))
    for status in fields:
        source = next(fields)
        targets = [next(fields)] if status.startswith("R") else []
        if source in exempt:
            exempt.remove(source)
            exempt.update(targets)
    return exempt


def untracked_files(root: Path) -> list[str]:
    return git(root, "ls-files", "-z", "--others", "--exclude-standard")


def new_files(root: Path, baseline: str) -> list[str]:
    """Returns the files that are not exempt, including untracked ones."""
    names = {*git(root, "ls-files", "-z"), *untracked_files(root)} - exempt_files(root, baseline)
    return sorted(name for name in names if (root / name).is_file())


def edited_files(root: Path, commit: str) -> list[str]:
    """Returns the files that differ from those of `commit` by more than their path."""
    edited = untracked_files(root)
    fields = iter(git(root, "diff", "-z", "--name-status", "--find-renames=100%", "-l0",
                      "--diff-filter=d", commit, "--"))
    for status in fields:
        name = next(fields)
        if status.startswith("R"):
            next(fields)
        else:
            edited.append(name)
    return sorted(edited)


def language_of(path: Path) -> str | None:
    """Recognises a language by the suffix, or else by the first line."""
    if path.suffix in LANGUAGES:
        return LANGUAGES[path.suffix]
    if path.match("web/cluster/*.js"):  # These have their types in JSDoc comments.
        return "typescript"
    with path.open("rb") as file:
        first_line = file.readline(200)
    if re.match(rb"#!.*\b(ba|da)?sh\b|# shellcheck shell=", first_line):
        return "shell"
    return "python" if re.match(rb"#!.*\bpython", first_line) else None


def is_test(name: str) -> bool:
    return bool(re.search(r"(^|/)tests/|[._](test|spec)\.\w+$", name))
