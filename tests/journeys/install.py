"""Installs Hearth on a bare Debian and plays across four hosts. See README.md beside it."""

import os
import re
import shutil
from pathlib import Path

import network
from built_files import debs
from debian_root import CACHE, DebianRoot
from household import HouseholdStory
from machine import SOURCE, Machine, run, step
from parts import run_parts

SLEEP_S = int(os.environ.get("HEARTH_JOURNEY_SLEEP", "600"))


def household_in(root):
    network.create()
    return HouseholdStory(*(
        Machine(Path("/home", host), root.path, network.enter(host) + root.add_user(host))
        for host in ("server", "home", "laptop", "friend")))


def from_packages(work):
    root = DebianRoot(work / "root", "bookworm")
    with step("apt installs the packages"):
        root.install_files(*debs("hearth", "hearth-server"))
    with household_in(root) as household:
        household.set_up(network.PUBLIC["server"])
        network.assert_home_is_behind_nat()
        household.restart_with_expired_lists()
        household.replace_super_peer()
        household.let_home_sleep(SLEEP_S, network.home_unplugged)


def documented_commands(url):
    """The first code block of the committed section "Build the packages", cloning from `url`."""
    page = run("git", "-c", f"safe.directory={SOURCE}", "-C", SOURCE, "show",
               "HEAD:docs/install.md")
    section = page.split("\n## Build the packages\n")[1].split("\n## ")[0]
    block = re.search(r"```\w*\n([^`]+)```|\n((?: {4}.*\n)+)", section)
    commands, count = re.subn(r"git clone \S+", f"git clone {url}", block[1] or block[2])
    assert count == 1, commands
    return commands


def add_toolchain(root):
    """Debian lacks the versions that a build needs, so they come from conda-forge."""
    # GCC has a folder of its own, so that the loader finds no other library of conda-forge.
    for prefix, packages in (("opt/gcc", ["gxx_impl_linux-64=16"]),
                             ("opt/tools", ["cmake=4.4", "nodejs=26"])):
        run("micromamba", "create", "-q", "-y", "-p", root.path / prefix, "--relocate-prefix",
            f"/{prefix}", "-c", "conda-forge", *packages)
    programs = root.path / "usr/local/bin"
    for name in ("cmake", "node", "npm"):
        (programs / name).symlink_to(f"/opt/tools/bin/{name}")
    for name in ("cc", "gcc", "c++", "g++"):
        (programs / name).write_text(
            f'#!/bin/sh\nexec /opt/gcc/bin/x86_64-conda-linux-gnu-{name} --sysroot=/ "$@"\n')
        (programs / name).chmod(0o755)
    (root.path / "etc/ld.so.conf.d/00-gcc.conf").write_text("/opt/gcc/lib\n")
    root.run("ldconfig")


def from_clone(work):
    root = DebianRoot(work / "root", "trixie")
    with step("The documented commands build and install a clone"):
        root.install("ca-certificates", "git", "sudo")
        add_toolchain(root)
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
            documented_commands("file:///home/builder/origin.git"))
    with household_in(root) as household:
        household.set_up(network.PUBLIC["server"])


if __name__ == "__main__":
    run_parts({"packages": from_packages, "clone": from_clone})
