"""In Chromium: a disk in the first run, the manual, and an upgrade by the app's own steps."""

import os
import pathlib
import shutil
import subprocess
import sys

from cluster import MEDIA, wait_for
from edge.public_server import PublicServerTest, fetch, run_in_own_network
from edge.site_keys import make_key, output_of
from harness import LINK, WEB, run_steps

ARCHITECTURE = output_of("dpkg", "--print-architecture").strip()


class HelpTest(PublicServerTest):
    def package(self, version: str) -> pathlib.Path:
        """It has the name that deploy/package.sh gives, but holds only its version."""
        tree = self.work / version
        (tree / "DEBIAN").mkdir(parents=True, mode=0o755)
        (tree / "DEBIAN/control").write_text(
            f"Package: hearth\nVersion: {version}\nArchitecture: {ARCHITECTURE}\n"
            "Maintainer: Test <test@example.net>\nDescription: Hearth\n")
        (tree / "installed").write_text(version)
        output_of("dpkg-deb", "--build", tree, self.work)
        return self.work / f"hearth_{version}_{ARCHITECTURE}.deb"

    def system_with(self, package: pathlib.Path) -> pathlib.Path:
        """A root for apt and dpkg, and a `sudo` that leads there."""
        root = self.work / "root"
        for folder in ("etc/apt/preferences.d", "var/lib/apt/lists/partial", "var/lib/dpkg",
                       "var/cache/apt/archives/partial", "var/log/apt"):
            (root / folder).mkdir(parents=True)
        (root / "apt.conf").write_text(
            f'Dir "{root}"; Dir::State::status "{root}/var/lib/dpkg/status";\n'
            f'DPkg::Options {{ "--root={root}"; "--log={root}/log"; }};\n')
        (self.work / "sudo").write_text(f'#!/bin/sh\nAPT_CONFIG={root}/apt.conf exec "$@"\n')
        (self.work / "sudo").chmod(0o755)
        output_of("dpkg", f"--root={root}", f"--log={root}/log", "--install", package)
        return root

    def test_a_package_upgrades_by_the_steps_of_the_app(self) -> None:
        self.start_pebble()
        self.create_record()
        link = self.serve()
        self.name_pebble()
        keyring = self.server.folder / ".gnupg"
        keyring.mkdir(mode=0o700)
        self.addCleanup(output_of, "gpgconf", "--homedir", keyring, "--kill", "all")
        make_key(keyring, "Packages")
        self.server.operate("release", "publish", self.package("9.9.9+20270101.120000"))
        page = wait_for("the download", lambda: "Download for" in (
            text := (fetch(link, self.root) or ("",))[0]) and text, pause=0.3)
        self.assertRegex(page, r"(?s)run any program as root.*sources\.list\.d")

        pc = self.machine("pc")
        downloads = pc.folder / "Télé chargements"
        downloads.mkdir()
        (pc.folder / ".config").mkdir()
        (pc.folder / ".config/user-dirs.dirs").write_text(f'XDG_DOWNLOAD_DIR="{downloads}"\n')
        root = self.system_with(shutil.copy(self.package("0.1.0+1"), downloads))
        pc.environment["SSL_CERT_FILE"] = str(self.root)
        login = pc.start("home", "--join", link.split("#")[1], "--account", "ann", "--media",
                         min(MEDIA.rglob("*.mp3")).parent, until=LINK)[1]
        run_steps("upgrade_steps", login=login, media=downloads)
        output_of("sh", downloads / "steps", stdin=subprocess.DEVNULL,
                  env={"HOME": str(pc.folder), "PATH": f"{self.work}:{os.environ['PATH']}"})
        self.assertEqual((root / "installed").read_text(), "9.9.9+20270101.120000")
        self.assertEqual([*root.glob("etc/apt/sources*")], [])

    def test_the_first_run_offers_a_disk_and_help_opens_the_manual(self) -> None:
        subprocess.run([sys.executable, "-B", WEB.parent / ".ci/docs/build.py"], check=True)
        self.mount("-t", "tmpfs", "tmpfs", "/run")
        disk = pathlib.Path("/run/media/ann/My Elements")
        disk.mkdir(parents=True)
        self.mount("-t", "tmpfs", "tmpfs", disk)
        (disk / "Songs").mkdir()
        pc = self.machine("pc")
        for name in ("Music", "Videos", "Pictures"):
            (pc.folder / name).mkdir()
        run_steps("help", login=pc.start("home", "--standalone", until=LINK)[1], media=disk)


if __name__ == "__main__":
    run_in_own_network()
