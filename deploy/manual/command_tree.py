"""Reads the commands and options of the built program from its --help output."""

import re
import socket
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass

DESCRIPTION_COLUMN = 30  # CLI11's default.
NO_HOME = "/nonexistent"


@dataclass
class Entry:
    """An option, a positional argument or a subcommand, as --help lists it."""

    names: list[str]
    details: str  # Type, choices, default and environment variable, in CLI11's notation.
    text: str

    @property
    def takes_value(self) -> bool:
        return re.match(r"(?!REQUIRED)[A-Z]{3,}", self.details) is not None

    @property
    def choices(self) -> list[str]:
        listed = re.search(r"\{([\w,-]+)\}", self.details)
        return listed[1].split(",") if listed else []


@dataclass
class Command:
    path: str  # For example "hearth share create".
    text: str
    usage: str
    positionals: list[Entry]
    options: list[Entry]
    subcommands: list[Entry]


def output_of(program: str, *arguments: str) -> str:
    """What the program prints, with the defaults of this machine and user made general."""
    text = subprocess.check_output([program, *arguments], env={"HOME": NO_HOME}, encoding="utf-8")
    data = rf"(?<=[\[=])(/var/lib|{NO_HOME}/\.local/share)/hearth/"
    text = re.sub(data, "~/.local/share/hearth/", text)
    return re.sub(rf"(--name .*)\[{re.escape(socket.gethostname())}\]", r"\1[host name]", text)


def entries_of(help_text: str, heading: str) -> list[Entry]:
    section = "".join(re.findall(rf"^{heading}:\n((?: .*\n)+)", help_text, re.MULTILINE))
    entries = []
    for first, rest in re.findall(r"^(  \S.*)\n((?:   .*\n)*)", section, re.MULTILINE):
        # A term that is too long for its column has its description on the next line.
        term, text = first[:DESCRIPTION_COLUMN], first[DESCRIPTION_COLUMN:]
        if not term.endswith("  " if rest else " "):
            term, text = first, ""
        names, _, details = term.strip().partition(" ")
        entries.append(Entry(names.split(","), details, " ".join((text + rest).split())))
    return entries


def read_commands(program: str, *words: str) -> Iterator[Command]:
    """The command that `words` name, followed by all commands below it."""
    help_text = output_of(program, *words, "--help")
    text, rest = help_text.split("Usage: ", 1)
    command = Command(
        path=" ".join(["hearth", *words]),
        text=" ".join(text.split()),
        usage=rest.splitlines()[0],
        positionals=entries_of(help_text, "Positionals"),
        options=entries_of(help_text, "Options"),
        subcommands=entries_of(help_text, r"(?:Sub|\w+ )commands"),
    )
    yield command
    for subcommand in command.subcommands:
        yield from read_commands(program, *words, subcommand.names[0])
