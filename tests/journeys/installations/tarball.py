"""The part `tarball` of the platforms journey: an ordinary user in bare Debian roots."""

import contextlib
import re
import shutil
from pathlib import Path

import host_program
import network
from built_files import tarball
from debian_root import SUITES, DebianRoot
from edge_site import ADDRESSES, DOMAIN, create_edge_network, pebble
from home_api import HomeApi, download
from machine import SOURCE, Machine, eventually, run, step
from outputs import upnp
from tree_check import LOGIN_LINK, TreeCheck, make_library
from two_lans import on_host

TARBALL_BYTES_MAX = 150 << 20
TREE = Path("/opt/my apps/hearth")


def assert_licences_are_complete(tree):
    folder = tree / "share/doc/hearth/bundled"
    rows = [line.strip("| ").split(" | ") for line in (folder / "README.md").read_text().split("\n")
            if "| https://" in line]
    owners = {file: name for name, _, files, _ in rows for file in files.split(", ")}
    for file in (*tree.glob("lib/**/*.so*"), *tree.glob("libexec/*")):
        if not file.name.startswith("libhearth-") and not file.is_symlink():
            assert (folder / owners[str(file.relative_to(tree))] / "copyright").stat().st_size
    assert {"libcli11-dev", "preact"} <= {row[0] for row in rows}
    assert "GNU GENERAL PUBLIC LICENSE" in (folder / "common-licenses/GPL-2").read_text()
    assert "== preact ==" in (folder / "web-app.txt").read_text()


class TarballUser:
    def __init__(self, root, media, stack):
        self.root, self.media, self.stack = root, media, stack
        self.as_ann = root.add_user("ann")
        self.home = self.machine("home", "/home/ann")
        shutil.copytree(media, self.home.folder / "Music")
        shutil.copy(tarball(), self.home.folder)

    def machine(self, host, folder):
        machine = Machine(Path(folder), self.root.path, network.enter(host) + self.as_ann,
                          path=f"{TREE}/bin:/usr/bin")
        self.root.run("chown", "ann:", folder)
        self.stack.callback(machine.close)
        return machine

    def speak(self):
        """Without its voice, the sample library's book silently becomes a melody."""
        voice = re.search(r"flite=voice=\w+", (SOURCE / "deploy/sample_library.sh").read_text())[0]
        run(*self.home.as_user, TREE / "libexec/ffmpeg", "-f", "lavfi", "-i", f"{voice}:text=Hello",
            "-f", "null", "-")

    def check(self, api):
        return TreeCheck(api, lambda script: self.root.run("sh", "-c", script), TREE)

    def unpack_and_move(self):
        run(*self.home.as_user, "sh", "-c", "tar xf hearth-*.tar.gz")
        printed = run(*self.home.as_user, "sh", "-c", "hearth-*/bin/hearth --version")
        top = tarball().name.removesuffix(".tar.gz")
        assert top.startswith(f"hearth-{printed.split()[1]}-linux-")
        self.root.run("install", "--directory", "--owner=ann", TREE.parent)
        run(*self.home.as_user, "mv", top, TREE)
        tree = self.root.path / TREE.relative_to("/")
        assert not list(tree.rglob("*.service"))
        assert_licences_are_complete(tree)
        run(*self.home.as_user, TREE / "add-to-menu")
        entry = self.home.folder / ".local/share/applications/hearth.desktop"
        assert run("desktop-file-validate", entry) == ""
        program = re.search(r"\nExec=(.*) start %u", entry.read_text())[1]
        assert run(*self.home.as_user, program, "--version") == printed

    def play_alone(self):
        self.home.start("home", "--lan", "auto", "--media", "Music", "--dlna", "auto",
                        until=rf"http://{network.HOME_LAN}:24378/#/signin/\S+\n")
        with on_host("home"):
            check = self.check(HomeApi(re.search(LOGIN_LINK, self.home.log.read_text())[1]))
            check.assert_media_works(self.media)
            check.assert_sandbox_hides("/home/ann/Music/tone.flac")
        self.browse_as_tv()
        self.home.stop()

    def browse_as_tv(self):
        with on_host("router"):
            server = upnp.Server(upnp.discover(network.ROUTER_LAN))
            urls = {each.title: each.url for each in server.walk()}
            assert server.request(urls["Tone"]).body == (self.media / "tone.flac").read_bytes()

    def embed(self):
        """The root has no compiler, so this machine's links the example against the tree."""
        run("mount", "--bind", self.root.path / "opt", "/opt")
        example = host_program.build_with_pkg_config(
            TREE / host_program.EXAMPLE, TREE.parent, TREE / "lib/pkgconfig")
        run("umount", "/opt")
        with on_host("home"), host_program.running_example(
                *self.home.as_user, example, "embedded", "Music") as api:
            self.check(api).assert_media_works(self.media)

    def serve_https(self, ca_root, acme_flags):
        _, directory, _, ca_server = acme_flags
        shutil.copy(ca_server, self.root.path / "usr/local/share/ca-certificates/pebble.crt")
        self.root.install("ca-certificates", "glib-networking")
        (self.root.path / "etc/resolv.conf").write_text(f"nameserver {ADDRESSES['ca']}\n")
        server = self.machine("edge", "/home/ann/server")
        invitation = server.start("serve", "--public", ADDRESSES["edge"], "--domain", DOMAIN,
                                  until=r"(hearth://\S+)\n")[1]
        link = self.home.start("home", "--join", invitation, "--account", "ann", "--dlna", "auto",
                               "--acme-directory", directory, until=LOGIN_LINK)[1]

        def url():
            status = self.home.json("https", "status")
            assert status["state"] == "ready", status
            return status["url"]

        eventually(lambda: self.home.hearth("https", "on"))
        assert "<title>Hearth" in run(*network.enter("guest"), "curl", "-sSf", "--noproxy", "*",
                                      "--cacert", ca_root, eventually(url))
        self.browse_as_tv()
        with on_host("home"):
            check = self.check(HomeApi(link))
            assert download(check.find("tone")["mediaUrl"])
            assert "hearth" in check.checked_processes()


def use_tarball(root, media, ca):
    with contextlib.ExitStack() as stack:
        user = TarballUser(root, media, stack)
        try:
            with step(f"{root.name}: a user unpacks the tarball and moves it"):
                user.unpack_and_move()
            with step("  Its home scans, makes thumbnails, transcodes confined, and serves a TV"):
                user.play_alone()
            with step("  Its FFmpeg has the voice of the sample book"):
                user.speak()
            with step("  A shipped drill runs"):
                user.home.hearth("drill", "run", "home-clock-wrong", "--seeds", "1")
            with step("  The embedding example does what the home did"):
                user.embed()
            with step("  The home joins `hearth serve`, and lego trusts the system's CAs"):
                user.serve_https(*ca)
        except BaseException:
            for log in (*user.home.folder.glob("server/log"), *user.home.folder.glob("log")):
                print(f"\n--- {log}\n{log.read_text(errors='replace')[-3000:]}")
            raise


def run_tarball(work):
    assert tarball().stat().st_size <= TARBALL_BYTES_MAX, tarball().stat().st_size
    roots = [DebianRoot(work / suite, suite) for suite in SUITES]
    media = make_library(work / "media")
    create_edge_network(work)
    with pebble(work / "ca") as ca:
        for root in roots:
            use_tarball(root, media, ca)
