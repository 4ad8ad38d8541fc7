"""Writes the licences, versions and source locations of the parts that a tree bundles."""

import json
import re
import shutil
from pathlib import Path
from urllib.parse import quote

from debian_packages import Package, Source

GCC_SOURCE = "gcc"  # Marks a part that comes from GCC's own release, and not from Debian.
HEADING = """\
# Bundled parts

Hearth comes with the parts below. Each keeps its own licence: `PACKAGE/copyright` in this folder
has that of a Debian package, `common-licenses/` the texts that those files cite, and `web-app.txt`
those of the npm packages. The source package of a part that is linked into another one holds its
licence in `debian/copyright`.

The code of the libraries and programs is Debian's or GCC's. Only their search paths and what they
tell the dynamic loader were changed, by `deploy/bundle/bundle.py` of Hearth's source.
Debian builds FFmpeg under the GPL, so whoever passes
these files on must also offer the source of its GPL and LGPL parts, and of `hearth-prober`.

| part | version | used as | source |
|---|---|---|---|
"""


def location(source: Source) -> str:
    if source.name == GCC_SOURCE:
        return f"https://ftp.gnu.org/gnu/gcc/gcc-{source.version}/"
    return f"https://snapshot.debian.org/package/{quote(source.name)}/{quote(source.version)}/"


def copy_copyright(root: Path, package: Package, folder: Path) -> None:
    text = (root / "usr/share/doc" / package.name / "copyright").read_bytes()
    (folder / package.name).mkdir()
    (folder / package.name / "copyright").write_bytes(text)
    for cited in re.findall(rb"common-licenses/([\w.+-]*\w)", text):
        # Some files cite GPL-2.0 or GPL-2+ for the file GPL-2.
        for name in {cited.decode(), cited.decode().removesuffix(".0")}:
            if (licence := root / "usr/share/common-licenses" / name).exists():
                shutil.copyfile(licence, folder / "common-licenses" / name)


def web_app_rows(web: Path, folder: Path) -> list[str]:
    licences = shutil.copyfile(web / "dist/licences.txt", folder / "web-app.txt")
    locked = json.loads((web / "package-lock.json").read_text("utf-8"))["packages"]
    rows = []
    for name in re.findall(r"^== (\S+) ==$", licences.read_text("utf-8"), re.MULTILINE):
        version = locked[f"node_modules/{name}"]["version"]
        rows.append(f"| {name} | {version} | part of the web app | "
                    f"https://www.npmjs.com/package/{name}/v/{version} |")
    return rows


def write_licences(root: Path, uses: dict[Package, list[str]], web: Path, folder: Path) -> None:
    """`uses` says what the tree has of each package. `web` is where the web app was built."""
    (folder / "common-licenses").mkdir(parents=True)
    rows = []
    for package, files in sorted(uses.items()):
        copy_copyright(root, package, folder)
        rows.append(f"| {package.name} | {package.version} | {', '.join(sorted(files))} | "
                    f"{location(package.source)} |")
        rows += [f"| {part.name} | {part.version} | part of {package.name} | {location(part)} |"
                 for part in package.built_using]
    rows += web_app_rows(web, folder)
    (folder / "README.md").write_text(HEADING + "\n".join(rows) + "\n", "utf-8")
