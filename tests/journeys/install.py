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


def documented_commands(heading):
    """The first code block of a section of the committed docs/install.md."""
    page = run("git", "-c", f"safe.directory={SOURCE}", "-C", SOURCE, "show",
               "HEAD:docs/install.md")
    section = page.split(f"\n## {heading}\n")[1].split("\n## ")[0]
    block = re.search(r"```\w*\n([^`]+)```|\n((?: {4}.*\n)+)", section)
    return block[1] or block[2]


def commands_of_a_builder(url):
    """Those that build the packages from `url`, with those for the toolchain after the clone."""
    clone, change_folder, *build = documented_commands("Build the packages").splitlines()
    assert clone.split() == ["git", "clone", "URL", "hearth"], clone
    return "\n".join([clone.replace("URL", url), change_folder,
                      documented_commands("Get the toolchain"), *build])


def from_clone(work):
    root = DebianRoot(work / "root", "trixie")
    with step("The documented commands build and install a clone"):
        root.install("ca-certificates", "git", "sudo")
        shutil.copy(shutil.which("micromamba"), root.path / "usr/local/bin")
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
        run(*as_builder, "--reset-env", "env", "-C", "/home/builder",
            "NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt", "bash", "-ec",
            commands_of_a_builder("file:///home/builder/origin.git"))
    with household_in(root) as household:
        household.set_up(network.PUBLIC["server"])


if __name__ == "__main__":
    run_parts({"packages": from_packages, "clone": from_clone})
