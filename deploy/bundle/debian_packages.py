"""Reads which Debian packages a root holds, and which of them owns a file."""

from dataclasses import dataclass
from email.parser import HeaderParser
from pathlib import Path


class BundleError(Exception):
    """The root lacks something that the tree needs."""


@dataclass(frozen=True, order=True)
class Source:
    name: str
    version: str


@dataclass(frozen=True, order=True)
class Package:
    name: str
    version: str
    source: Source
    built_using: tuple[Source, ...]  # Source packages that are linked in statically.


def parse_source(text: str, default_version: str = "") -> Source:
    """Reads `NAME`, `NAME (VERSION)` or `NAME (= VERSION)`."""
    name, _, version = text.strip().partition(" ")
    return Source(name, version.strip("(=) ") or default_version)


def without_usr(path: str) -> str:
    """With a merged /usr, dpkg may know a file under either of its two paths."""
    return path.removeprefix("/usr")


class DebianPackages:
    """The packages of one architecture in `root`, which is / or a sysroot."""

    def __init__(self, root: Path, architecture: str) -> None:
        self.root = root
        self._owners: dict[str, Package] = {}
        database = root / "var/lib/dpkg"
        for stanza in (database / "status").read_text("utf-8").split("\n\n"):
            fields = HeaderParser().parsestr(stanza)
            if (fields["Architecture"] not in (architecture, "all")
                    or not fields["Status"].endswith(" installed")):
                continue
            name, version = fields["Package"], fields["Version"]
            static = ",".join(fields.get(key, "") for key in ("Built-Using", "Static-Built-Using"))
            package = Package(
                name, version, parse_source(fields.get("Source", name), version),
                tuple(sorted({parse_source(each) for each in static.split(",") if each})))
            listing = database / f"info/{name}:{architecture}.list"
            if not listing.exists():
                listing = database / f"info/{name}.list"
            for path in listing.read_text("utf-8", "replace").splitlines():
                self._owners[without_usr(path)] = package

    def owner(self, file: Path) -> Package:
        """The package of `file`, which is a path below the root."""
        path = f"/{file.resolve().relative_to(self.root)}"
        if without_usr(path) not in self._owners:
            raise BundleError(f"{file} is missing or is from no Debian package, so its licence is "
                              "unknown: install the packages of `.ci/install build package`")
        return self._owners[without_usr(path)]
