"""The part `packages` of the platforms journey: installation, upgrade and purge with apt."""

import contextlib
import os
import re
import shutil
from pathlib import Path

import network
from built_files import PACKAGES, debs
from debian_root import DebianRoot
from home_api import HomeApi
from machine import SOURCE, Machine, eventually, run, step
from tree_check import LOGIN_LINK, TreeCheck, make_library
from two_lans import on_host

DATA = "home/ann/.local"
SETTINGS = 'HEARTH_SERVE_OPTIONS="--public hearth.test"\n'


def old_packages(work):
    """Packs the old release with its own script, once. Its build has no hearth-drill, so
    today's stands in at that path, in an overlay."""
    source = Path(os.environ["HEARTH_OLD_SOURCE"])
    build, packages = source / "build/release", source / "build/packages"
    if len(list(packages.glob("*.deb"))) != len(PACKAGES):
        for folder in ("upper", "overlay"):
            (work / folder).mkdir()
        shutil.copy(Path(os.environ["HEARTH_PROGRAM"]).with_name("hearth-drill"), work / "upper")
        run("mount", "-t", "overlay", "overlay", build, "-o",
            f"lowerdir={build},upperdir={work}/upper,workdir={work}/overlay")
        if (manual := source / ".ci/docs/build.py").exists():
            run("python3", "-B", manual)
        time = run("git", "-c", f"safe.directory={SOURCE}", "-C", SOURCE, "log", "-1",
                   "--format=%ct", source.name).strip()
        run(source / "deploy/package.sh", build, packages,
            env={**os.environ, "SOURCE_DATE_EPOCH": time})
    return sorted(packages.glob("*.deb"))


class Installation:
    def __init__(self, work, suite, media):
        self.root, self.media = DebianRoot(work / suite, suite), media
        self.user = Machine(Path("/home/ann"), self.root.path,
                            network.enter("home") + self.root.add_user("ann"))
        shutil.copytree(media, self.user.folder / "Music")

    @contextlib.contextmanager
    def running_home(self):
        with contextlib.closing(self.user), on_host("home"):
            yield HomeApi(self.user.start("home", "--standalone", "--media", "Music",
                                          until=LOGIN_LINK)[1])
            self.user.stop()

    def assert_works(self, api):
        check = TreeCheck(api, lambda script: self.root.run("sh", "-c", script), "/usr/lib/hearth")
        check.assert_media_works(self.media)
        assert "home-clock-wrong" in self.user.hearth("drill", "list")
        assert not [line for line in self.root.run("dpkg", "--verify", *PACKAGES).splitlines()
                    if not line.endswith(" c /etc/default/hearth")]

    def paths(self):
        listed = self.root.run("dpkg", "--listfiles", *PACKAGES).splitlines()
        private = "/doc/hearth/(docs|html|bundled)/|/lib/hearth/lib/"
        return [path for path in listed if path and not re.search(private, path)]

    def upgrade(self, favourite, *apt_options):
        (self.root.path / "etc/default/hearth").write_text(SETTINGS)
        before = self.paths()
        self.root.install(*apt_options, *self.root.copy_in(*debs(*PACKAGES)))
        self.root.run("ls", "--directory", "--dereference", *before)
        assert (self.root.path / "etc/default/hearth").read_text() == SETTINGS
        with self.running_home() as api:
            assert api.call(f"items/{favourite}")["favouriteAt"]
            self.assert_works(api)

    def purge(self):
        self.root.run("apt-get", "purge", *PACKAGES)
        assert not [*self.root.path.glob("usr/bin/hearth*"), *self.root.path.glob("usr/lib/hearth")]
        assert (self.root.path / "var/lib/hearth").is_dir()


def install_afresh(work, suite, media):
    fresh = Installation(work, suite, media)
    with step(f"{fresh.root.name}: apt installs the packages and no library, and the home works"):
        fresh.root.install("ca-certificates", "systemd-standalone-sysusers")
        before = fresh.root.installed()
        fresh.root.install_files(*debs(*PACKAGES))
        assert fresh.root.installed() - before == set(PACKAGES)
        with fresh.running_home() as api:
            fresh.assert_works(api)
    with step("  A purge removes the programs and keeps the server's data folder"):
        fresh.purge()
    return fresh


def run_packages(work):
    with step("lintian finds no error"):
        run("lintian", "--allow-root", "--fail-on", "error", *debs(*PACKAGES))
    network.create()
    media = make_library(work / "media")
    twelve, thirteen = (install_afresh(work, suite, media) for suite in ("bookworm", "trixie"))
    with step("The old release's packages run a home on Debian 12"):
        old = old_packages(work)
        twelve.root.install_files(*old)
        for each in (twelve, thirteen):
            shutil.rmtree(each.root.path / DATA)
        with twelve.running_home() as api:
            favourite = eventually(lambda: api.find("tone"))["id"]
            api.call(f"items/{favourite}/favourite", "PUT")
    with step("Debian 13 upgrades them, and keeps paths, settings and data"):
        # They cannot run there, so this is a machine that has just come from Debian 12.
        thirteen.root.run("dpkg", "--force-depends", "--install", *thirteen.root.copy_in(*old))
        run("cp", "-a", twelve.root.path / DATA, thirteen.root.path / DATA)
        thirteen.upgrade(favourite, "--fix-broken")
    with step("So does Debian 12, where the old home plays on until it is restarted"):
        with twelve.running_home() as api:
            twelve.root.run("apt-get", "install", "--no-install-recommends",
                            *twelve.root.copy_in(*debs(*PACKAGES)))
            assert api.find("tone")["id"] == favourite
        twelve.upgrade(favourite)
