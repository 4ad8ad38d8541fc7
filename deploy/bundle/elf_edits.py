"""Reads ELF files with readelf, and makes the two edits that patchelf lacks. Source: elf(5)."""

import re
import subprocess
from pathlib import Path

SYMBOL_BYTES, SYMBOL_INFO = 24, 4  # Of Elf64_Sym. The binding is the upper half of st_info.
STB_WEAK = 2
NEED_HASH, NEED_NAME = 0, 8  # Of Elf64_Vernaux. Each has four bytes.


def output_of(*command: str | Path) -> str:
    return subprocess.check_output(command, encoding="utf-8", env={"PATH": "/usr/bin"})


def read_elf(file: Path, option: str, pattern: str) -> list[str]:
    return re.findall(pattern, output_of("readelf", "--wide", option, file))


def needed_by(file: Path) -> list[str]:
    return read_elf(file, "--dynamic", r"\(NEEDED\).*\[(.+)\]")


def section_offset(file: Path, kind: str) -> int:
    return int(read_elf(file, "--sections", rf" {kind} +\w+ (\w+)")[0], 16)


def weaken_symbols(file: Path, pattern: str) -> None:
    """`pattern` is searched in what readelf prints of a symbol after its number."""
    content, table = bytearray(file.read_bytes()), section_offset(file, "DYNSYM")
    for index in read_elf(file, "--dyn-syms", rf"(\d+): .* {pattern}"):
        info = table + int(index) * SYMBOL_BYTES + SYMBOL_INFO
        content[info] = STB_WEAK << 4 | content[info] & 0xF
    file.write_bytes(content)


def drop_libc_version(file: Path, version: str) -> None:
    """Makes the entry that needs `version` of libc repeat another one. No symbol may have it."""
    content, table = bytearray(file.read_bytes()), section_offset(file, "VERNEED")
    (lines,) = read_elf(file, "--version-info", r"File: libc\.so\.6 .*((?:\n.* Name: .*)+)")
    entries = {name: table + int(offset, 16)
               for offset, name in re.findall(r"(\w+): +Name: (\S+)", lines)}
    dropped = entries.pop(version)
    kept = min(entries.values())
    for field in (NEED_HASH, NEED_NAME):
        content[dropped + field:dropped + field + 4] = content[kept + field:kept + field + 4]
    file.write_bytes(content)
