"""Writes the man page and the shell completions: generate.py PROGRAM SHARE_DIR.

Each template beside this file has one @COMMANDS@ line, which is filled from the command tree.
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path
from shlex import quote

from command_tree import Command, output_of, read_commands


def roff(text: str) -> str:
    escapes = {"\\": r"\e", "-": r"\-", "~": r"\(ti", "'": r"\(aq", '"': r"\(dq"}
    escaped = "".join(escapes.get(letter, letter) for letter in text)
    return r"\&" + re.sub(r"`(.*?)`", r"\\fB\1\\fR", escaped)


def man_lines(command: Command) -> Iterator[str]:
    yield f'.SS "{roff(command.usage)}"'
    yield roff(command.text)
    for entry in command.positionals + command.options + command.subcommands:
        if "--help" not in entry.names:
            yield ".TP"
            yield rf"\fB{roff(', '.join(entry.names))}\fR {roff(entry.details)}"
            yield roff(entry.text)


def bash_lines(command: Command) -> Iterator[str]:
    names = [name for entry in command.subcommands + command.options for name in entry.names]
    names += [choice for entry in command.positionals for choice in entry.choices]
    yield f"    [{quote(command.path)}]={quote(' '.join(names))}"
    for option in command.options:
        if option.takes_value:
            for name in option.names:
                yield f"    [{quote(f'{command.path}:{name}')}]={quote(' '.join(option.choices))}"


def zsh_lines(command: Command) -> Iterator[str]:
    yield f"    {quote(command.path)})"
    for option in command.options:
        text = re.sub(r"([\[\]:\\])", r"\\\1", option.text)
        action = f"({' '.join(option.choices)})" if option.choices else "_files"
        for name in option.names:
            joint = "=" if name.startswith("--") else "+"
            rest = f"{joint}[{text}]:value:{action}" if option.takes_value else f"[{text}]"
            yield f"      specs+=({quote(f'*{name}{rest}')})"
    for entry in command.positionals:
        action = f"({' '.join(entry.choices)})" if entry.choices else "_files"
        yield f"      specs+=({quote(f':{entry.names[0]}:{action}')})"
    for entry in command.subcommands:
        yield f"      subcommands+=({quote(f'{entry.names[0]}:{entry.text}')})"
    yield "      ;;"


def fish_lines(command: Command) -> Iterator[str]:
    yield f"set -a __hearth_commands {quote(command.path)}"
    start = f"complete -c hearth -n {quote(f'__hearth_is_at {command.path}')}"
    for entry in command.subcommands:
        yield f"{start} -f -a {entry.names[0]} -d {quote(entry.text)}"
    for entry in command.positionals:
        if entry.choices:
            yield f"{start} -f -a {quote(' '.join(entry.choices))}"
    for option in command.options:
        flags = [f"-l {name[2:]}" if name[1] == "-" else f"-s {name[1:]}" for name in option.names]
        if option.takes_value:
            flags.append(f"-x -a {quote(' '.join(option.choices))}" if option.choices else "-r")
        yield f"{start} {' '.join(flags)} -d {quote(option.text)}"


def generate(program: str, share: Path) -> None:
    commands = list(read_commands(program))
    version = output_of(program, "--version").strip()
    for template, target, lines_of in (
        ("hearth.1.in", "man/man1/hearth.1", man_lines),
        ("bash.in", "bash-completion/completions/hearth", bash_lines),
        ("zsh.in", "zsh/site-functions/_hearth", zsh_lines),
        ("fish.in", "fish/vendor_completions.d/hearth.fish", fish_lines),
    ):
        text = Path(__file__).with_name(template).read_text("utf-8").replace("@VERSION@", version)
        lines = "\n".join(line for command in commands for line in lines_of(command))
        (share / target).parent.mkdir(parents=True, exist_ok=True)
        (share / target).write_text(text.replace("@COMMANDS@", lines), "utf-8")
    for helper in ("hearth-drill", "hearth-prober", "hearth-sandbox"):
        (share / f"man/man1/{helper}.1").write_text(".so man1/hearth.1\n")


if __name__ == "__main__":
    generate(sys.argv[1], Path(sys.argv[2]))
