"""Installs Hearth on a bare Debian 12 and plays across four hosts. See README.md beside it."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import network
from debian_root import CACHE, DebianRoot
from household import Household
from machine import SOURCE, Machine, run, step

SLEEP_S = int(os.environ.get("HEARTH_JOURNEY_SLEEP", "600"))


def household_in(root):
    network.create()
    return Household(*(
        Machine(Path("/home", host), root.path, network.enter(host) + root.add_user(host))
        for host in ("server", "home", "laptop", "friend")))


def from_packages(root):
    packages = sorted(Path(os.environ["HEARTH_PACKAGES"]).glob("*.deb"))
    assert packages, "HEARTH_PACKAGES holds no packages: run `./dev package`"
    with step("lintian finds no error"):
        run("lintian", "--allow-root", "--fail-on", "error", *packages)
    with step("apt installs the packages, and no compiler"):
        packages = [package for package in packages if "-dev_" not in package.name]
        for package in packages:
            shutil.copy(package, root.path / "tmp")
        root.install(*(f"/tmp/{package.name}" for package in packages))
        installed = root.run("dpkg-query", "--show", "--showformat", "${Package}\n").split()
        tools = r"(gcc|g\+\+|cpp|clang|binutils|c?make)(-\d+)?|.*-dev"
        assert not [name for name in installed if re.fullmatch(tools, name)], installed
    with household_in(root) as household:
        with step("A shipped drill runs without the source tree"):
            household.laptop.hearth("drill", "run", "home-clock-wrong", "--seeds", "1")
        household.set_up(network.PUBLIC["server"])
        network.assert_home_is_behind_nat()
        household.restart_with_expired_lists()
        household.replace_super_peer()
        household.let_home_sleep(SLEEP_S, network.home_unplugged)
    with step("A purge removes the programs and keeps the server's data folder"):
        root.run("apt-get", "purge", "hearth", "hearth-server")
        assert not list(root.path.glob("usr/bin/hearth*"))
        assert (root.path / "var/lib/hearth").is_dir()


def readme_commands(url):
    """The first code block of the committed README's section "Install", cloning from `url`."""
    readme = run("git", "-c", f"safe.directory={SOURCE}", "-C", SOURCE, "show", "HEAD:README.md")
    section = readme.split("\n## Install\n")[1].split("\n## ")[0]
    block = re.search(r"```\w*\n([^`]+)```|\n((?: {4}.*\n)+)", section)
    commands, count = re.subn(r"git clone \S+", f"git clone {url}", block[1] or block[2])
    assert count == 1, commands
    return commands


def from_clone(root):
    with step("The README's commands build and install a clone"):
        root.install("git", "sudo")
        as_builder = root.add_user("builder")
        (root.path / "etc/sudoers.d/builder").write_text("builder ALL=(ALL) NOPASSWD: ALL\n")
        home = root.path / "home/builder"
        run("git", "-c", f"safe.directory={SOURCE}", "-C", SOURCE, "bundle", "create",
            home / "origin.bundle", "HEAD")
        run("git", "clone", "--bare", home / "origin.bundle", home / "origin.git")
        compiler_cache = Path(os.environ.get("CCACHE_DIR", CACHE / "ccache"))
        if compiler_cache.is_dir():
            shutil.copytree(compiler_cache, home / ".cache/ccache")
        root.run("chown", "-R", "builder:", "/home/builder")
        run(*as_builder, "--reset-env", "env", "-C", "/home/builder", "bash", "-ec",
            readme_commands("file:///home/builder/origin.git"))
    with household_in(root) as household:
        household.set_up(network.PUBLIC["server"])


PARTS = {"packages": from_packages, "clone": from_clone}


def run_isolated(part):
    """Runs a part in mount and PID namespaces of its own, so that nothing of it is left behind."""
    # /tmp is often small, or mounted with nodev or nosuid.
    with tempfile.TemporaryDirectory(prefix="hearth-journey-", dir="/var/tmp") as work:
        isolate = ["unshare", "--mount-proc", "--pid", "--kill-child"]
        return subprocess.call([*isolate, sys.executable, "-B", __file__, "--inside", part, work])


def main(arguments):
    if arguments[:1] == ["--inside"]:
        os.umask(0o022)
        with step("Set up a bare Debian 12"):
            root = DebianRoot(Path(arguments[2], "root"))
        PARTS[arguments[1]](root)
    elif not set(arguments) <= set(PARTS):
        sys.exit(f"usage: install.py [{' | '.join(PARTS)}]")
    elif os.geteuid() != 0:
        sys.exit("install.py needs root, for debootstrap and network namespaces")
    elif any(run_isolated(part) != 0 for part in arguments or PARTS):
        sys.exit(1)


if __name__ == "__main__":
    main(sys.argv[1:])
