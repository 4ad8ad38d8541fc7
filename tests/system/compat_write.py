"""Writes the data folders that compat_test.py opens. See tests/golden/folders/README.md."""

import json
import pathlib
import struct
import subprocess
import sys
import tarfile
import tempfile

from cluster import PROGRAM
from compat_site import HOUSEHOLDS, SERVERS, Site

CLOCK_SHIFT = pathlib.Path(__file__).resolve().parents[1] / "journeys/clock_shift.c"


def past_clock(work):
    """Returns an environment that sets the wall clock back by 1,000 days."""
    library, offsets = f"{work}/clock_shift.so", f"{work}/clocks"
    subprocess.run(["cc", "-shared", "-fPIC", "-o", library, CLOCK_SHIFT], check=True)
    pathlib.Path(offsets).write_bytes(struct.pack("3q", -1000 * 86_400_000, 0, 0))
    return {"LD_PRELOAD": library, "CLOCK_SHIFT_FILE": offsets}


def anonymous(member):
    member.uid = member.gid = 0
    member.uname = member.gname = ""
    return member


def write(stem):
    with tempfile.TemporaryDirectory() as work, Site(pathlib.Path(work), PROGRAM) as site:
        site.environment.update(past_clock(work))
        site.found()
        site.populate()
        content = {"households": site.content()}
        site.stop(*HOUSEHOLDS, *SERVERS)
        site.start_up()
        content["up"] = site.library("up")
        site.stop("up")
        for file in site.folder.rglob("*"):
            assert not file.is_file() or work.encode() not in file.read_bytes(), file
        with tarfile.open(f"{stem}.tar.xz", "x:xz") as archive:
            archive.add(site.folder, "site", filter=anonymous)
    with open(f"{stem}.json", "x", encoding="utf-8") as file:
        print(json.dumps(content, indent=1, ensure_ascii=False), file=file)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit("usage: compat_write.py tests/golden/folders/VERSION")
    write(sys.argv[1])
