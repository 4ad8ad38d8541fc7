"""A bare Debian 12 or 13 in a folder, which takes its packages from this machine's mirror."""

import os
import shutil
import zlib
from pathlib import Path

from machine import run, step

SUITES = {"bookworm": "Debian 12", "trixie": "Debian 13"}
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
LOCAL_CAS = Path("/usr/local/share/ca-certificates")


def mirror():
    found = [uri for suite in SUITES for uri in run(
        "apt-get", "indextargets", "--format", "$(REPO_URI)", "Origin: Debian",
        f"Codename: {suite}").split()]
    assert found, "apt knows no mirror of Debian 12 or 13: run `apt-get update`"
    return found[0]


def cached_base(suite, packages=()):
    named = ",".join(packages)
    base = CACHE / "hearth" / (f"{suite}-{zlib.crc32(named.encode()):x}" if named else suite)
    if not base.exists():
        partial = base.with_suffix(".part")
        shutil.rmtree(partial, ignore_errors=True)
        partial.mkdir(parents=True)
        run("unshare", "--mount", "mmdebstrap", "--variant=minbase", f"--include={named or 'apt'}",
            suite, partial, mirror())
        partial.rename(base)
    return base


class DebianRoot:
    """Create it in a private mount namespace, because it never unmounts its /proc."""

    def __init__(self, path, suite, packages=()):
        self.path, self.name = path, SUITES[suite]
        with step(f"Set up a bare {self.name}"):
            run("cp", "-a", "--reflink=auto", cached_base(suite, packages), path)
            run("mount", "-t", "proc", "proc", path / "proc")
            for name in ("hosts", "resolv.conf"):
                shutil.copyfile(f"/etc/{name}", path / "etc" / name)
            # A proxy may need them. Installing ca-certificates in the root makes them trusted.
            shutil.copytree(LOCAL_CAS, path / LOCAL_CAS.relative_to("/"), dirs_exist_ok=True)
            (path / "etc/apt/sources.list").write_text(f"deb {mirror()} {suite} main\n")
            (path / "etc/apt/apt.conf.d/90journey").write_text(
                'APT::Get::Assume-Yes "true";\nDPkg::Options { "--force-unsafe-io"; };\n'
                + run("apt-config", "dump", "Acquire::http::Proxy", "Acquire::https::Proxy"))
            self.run("apt-get", "update")

    def run(self, *command):
        return run("chroot", self.path, "env", "-u", "TMPDIR", "DEBIAN_FRONTEND=noninteractive",
                   "LC_ALL=C.UTF-8", "PATH=/usr/sbin:/usr/bin", *command)

    def install(self, *packages):
        self.run("apt-get", "install", "--no-install-recommends", *packages)

    def copy_in(self, *files):
        """Copies files into the root, and returns their paths there."""
        for file in files:
            shutil.copy(file, self.path / "tmp")
        return [f"/tmp/{file.name}" for file in files]

    def install_files(self, *packages):
        self.install(*self.copy_in(*packages))

    def installed(self):
        return set(self.run("dpkg-query", "--show", "--showformat", "${Package}\n").split())

    def add_user(self, name):
        """Creates an ordinary user, and returns the command prefix that runs as them."""
        self.run("useradd", "--create-home", name)
        return ["chroot", self.path, "setpriv", "--reuid", name, "--regid", name, "--init-groups"]
