"""A bare Debian 12 in a folder, which takes its packages from this machine's mirror."""

import os
import shutil
from pathlib import Path

from machine import run

SUITE = "bookworm"
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")


def mirror():
    found = run("apt-get", "indextargets", "--format", "$(REPO_URI)", "Origin: Debian",
                f"Codename: {SUITE}").split()
    assert found, f"apt knows no mirror of Debian {SUITE}: run `apt-get update` on Debian 12"
    return found[0]


def cached_base():
    base = CACHE / "hearth" / SUITE
    if not base.exists():
        partial = base.with_suffix(".part")
        shutil.rmtree(partial, ignore_errors=True)
        partial.mkdir(parents=True)
        run("unshare", "--mount", "debootstrap", "--variant=minbase", SUITE, partial, mirror())
        partial.rename(base)
    return base


class DebianRoot:
    """Create it in a private mount namespace, because it never unmounts its /proc."""

    def __init__(self, path):
        self.path = path
        run("cp", "-a", "--reflink=auto", cached_base(), path)
        run("mount", "-t", "proc", "proc", path / "proc")
        for name in ("hosts", "resolv.conf"):
            shutil.copyfile(f"/etc/{name}", path / "etc" / name)
        (path / "etc/apt/sources.list").write_text(f"deb {mirror()} {SUITE} main\n")
        (path / "etc/apt/apt.conf.d/90journey").write_text(
            'APT::Get::Assume-Yes "true";\nDPkg::Options { "--force-unsafe-io"; };\n'
            + run("apt-config", "dump", "Acquire::http::Proxy", "Acquire::https::Proxy"))
        self.run("apt-get", "update")

    def run(self, *command):
        return run("chroot", self.path, "env", "-u", "TMPDIR", "DEBIAN_FRONTEND=noninteractive",
                   "LC_ALL=C.UTF-8", "PATH=/usr/sbin:/usr/bin", *command)

    def install(self, *packages):
        self.run("apt-get", "install", "--no-install-recommends", *packages)

    def add_user(self, name):
        """Creates an ordinary user, and returns the command prefix that runs as them."""
        self.run("useradd", "--create-home", name)
        return ["chroot", self.path, "setpriv", "--reuid", name, "--regid", name, "--init-groups"]
