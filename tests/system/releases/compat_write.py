"""Writes the data folders that compat_test.py opens. See tests/golden/folders/README.md."""

import json
import pathlib
import sys
import tarfile
import tempfile
import time

from cluster import PROGRAM
from home.backup_site import read_entries
from releases.compat_collector import CollectorSite
from releases.compat_family import HOME_PATH, FamilySite
from releases.compat_heirs import REPLACED, HeirsSite
from releases.compat_hidden import HiddenSite
from releases.compat_history import HistorySite
from releases.compat_links import CHOSEN, HEIRS, LinksSite
from releases.compat_operated import OperatedSite
from releases.compat_private import PrivateSite
from releases.compat_revoked import RevokedSite
from releases.compat_served import ServedSite
from releases.compat_site import DAY, HOUSEHOLDS, SERVERS, VersionedSite


def anonymous(member):
    member.uid = member.gid = 0
    member.uname = member.gname = ""
    return member


def record_founded(site):
    site.shift_clock(-1000 * DAY)
    site.found()
    site.populate()
    content = {"households": site.content()}
    site.stop(*HOUSEHOLDS, *SERVERS)
    site.start_up()
    content["up"] = site.library("up")
    site.stop("up")
    return content


def record_served(site, before_stop=lambda: None):
    site.found()
    site.populate()
    site.report()  # This uses each grant, so that the next report has the times of use.
    content = {"report": site.report(), "credentials": site.credentials}
    before_stop()
    site.stop(*HOUSEHOLDS, "serve", "ca")
    return {"writtenAt": round(time.time()), **content}


def record_family(site):
    def write_files():
        site.through("ann-gateway", "personal", "export", "personal.json")
        site.run("home", "backup", "create", "home.hearth-backup", "--data", HOME_PATH)
        (site.folder / "exports").mkdir()
        site.run("serve", "cluster", "export-key", "exports.key")
        site.run("serve", "cluster", "export", "--data", "server", "--to", "/proc/self/cwd/exports",
                 "--key", "exports.key.pub")

    return record_served(site, write_files)


def record_operated(site):
    content = record_served(site)
    site.replace_invitation("while it was down")
    return content


def record_standalone(site, names, read_link):
    site.populate()
    content = {"report": site.report(), "credentials": site.credentials,
               "links": {name: read_link(name) for name in names}}
    site.run("home", "backup", "create", "home.hearth-backup", "--data", HOME_PATH)
    site.stop("home")
    return {"writtenAt": round(time.time()), **content}


def record_heirs(site):
    return record_standalone(site, (*REPLACED, "Quay"), site.linked_files)


def record_links(site):
    return record_standalone(site, CHOSEN | HEIRS, site.served)


def uncompressed(file):
    if file.suffix != ".hearth-backup":
        return file.read_bytes()
    return b"".join(key + value for _, key, value in read_entries(file))


LAYOUTS = {"founded": (VersionedSite, record_founded), "served": (ServedSite, record_served),
           "family": (FamilySite, record_family), "collector": (CollectorSite, record_family),
           "heirs": (HeirsSite, record_heirs), "links": (LinksSite, record_links),
           "history": (HistorySite, record_links), "private": (PrivateSite, record_links),
           "hidden": (HiddenSite, record_links), "revoked": (RevokedSite, record_links),
           "operated": (OperatedSite, record_operated)}


def write(layout, stem):
    make_site, record = LAYOUTS[layout]
    with tempfile.TemporaryDirectory() as work, make_site(pathlib.Path(work), PROGRAM) as site:
        site.has_gauge = False  # HEARTH_PROGRAM is the program of a release.
        content = record(site)
        for file in site.folder.rglob("*"):
            assert not file.is_file() or work.encode() not in uncompressed(file), file
        with tarfile.open(f"{stem}.tar.xz", "x:xz") as archive:
            archive.add(site.folder, "site", filter=anonymous)
    with open(f"{stem}.json", "x", encoding="utf-8") as file:
        print(json.dumps(content, indent=1, ensure_ascii=False), file=file)


if __name__ == "__main__":
    if len(sys.argv) != 3 or sys.argv[1] not in LAYOUTS:
        sys.exit(f"usage: compat_write.py {'|'.join(LAYOUTS)} tests/golden/folders/VERSION")
    write(*sys.argv[1:])
