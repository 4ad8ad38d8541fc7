"""From the service's site to sound on a bare Debian 13 desktop, and an upgrade. See README.md."""

import contextlib
import json
import os
from pathlib import Path

import network
from browsers import chromium, started, trust
from built_files import debs
from debian_root import DebianRoot
from edge_site import ADDRESSES, DOMAIN, create_edge_network, pebble
from ffmpeg_tools import make
from machine import AS_USER, Machine, eventually, run, step
from parts import run_parts
from suite import PATIENCE

STEPS = Path(__file__).parent / "installations/desktop_steps.mjs"
DESKTOP = ("xvfb", "chromium", "xdg-utils", "libglib2.0-bin", "desktop-file-utils", "appstream",
           "ca-certificates")
ENTRY = "/usr/share/applications/hearth.desktop"
# Chromium's own sandbox does not work in a chroot.
BROWSER_FLAGS = ("--no-sandbox --no-first-run --disable-gpu --disable-dev-shm-usage "
                 "--disable-background-networking --disable-component-update "
                 "--user-data-dir=/home/ann/browser --remote-debugging-port=9222")
# The clicks that a person makes outside the pages. apt, a policy and a URL stand in for them.
OTHER_CLICKS = ("open the download", "Install", "confirm the password",
                "let the browser open Hearth", "open the scanned code")
CLICKS_MAX = 15
SONG_S, UNUSED_AFTER_S = int(PATIENCE), 600
NEXT = "9.9.9"


class Service:
    def __init__(self, work, stack):
        self.server = Machine(work / "server", enter=network.enter("edge") + AS_USER,
                              path=f"{Path(os.environ['HEARTH_PROGRAM']).parent}:/usr/bin")
        stack.callback(self.server.close)
        self.root = work / "server/root.pem"
        for name, *more in (("root",), ("site", "-CA", "root.pem", "-CAkey", "root.key", "-addext",
                                        f"subjectAltName=DNS:{DOMAIN}")):
            run(*self.server.as_user, "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                "ec_paramgen_curve:P-256", "-noenc", "-subj", f"/CN={name}", "-keyout",
                f"{name}.key", "-out", f"{name}.pem", *more)
        self.server.as_user += [f"HEARTH_SITE__CERTIFICATE={work}/server/site.pem",
                                f"HEARTH_SITE__KEY={work}/server/site.key"]
        self.server.start("serve", "--public", DOMAIN, "--domain", DOMAIN, until="hearth://")
        run(*self.server.as_user, "gpg", "--batch", "--passphrase", "", "--quick-generate-key",
            "Packages", "ed25519", "sign", "never")
        self.link = run(*self.server.as_user, "sh", "-c",
                        "hearth invite 2>&1 | grep ^https").strip()

    def publish(self, package):
        path = self.server.json("release", "publish", package)["published"][0]["path"]
        eventually(lambda: run(*network.enter("guest"), "curl", "-sSfI", "--noproxy", "*",
                               "--cacert", self.root, f"https://{DOMAIN}{path}"))


def next_package(work, version):
    """Today's package as a later release. The number stands in one place of the program."""
    tree = work / "next"
    run("dpkg-deb", "--raw-extract", *debs("hearth"), tree)
    for file, form in (("usr/lib/hearth/bin/hearth", "\0{}\0"), ("DEBIAN/control", " {}+")):
        content = (tree / file).read_bytes()
        old, new = (form.format(each).encode() for each in (version, NEXT.ljust(len(version), "9")))
        assert content.count(old) == 1, file
        (tree / file).write_bytes(content.replace(old, new))
    run("dpkg-deb", "-Zzstd", "-z1", "--build", tree, work / "hearth_next.deb")
    return work / "hearth_next.deb"


class Desktop:
    def __init__(self, root, service, acme_flags):
        self.root = root
        self.user = Machine(Path("/home/ann"), root.path,
                            network.enter("home") + root.add_user("ann"))
        self.user.as_user.append("DISPLAY=:0")
        self.data = self.user.folder / ".local/share/hearth/home"
        _, directory, _, ca_server = acme_flags
        policy = {"AutoLaunchProtocolsFromOrigins": [
            {"protocol": "hearth", "allowed_origins": [f"https://{DOMAIN}"]}]}
        for file, text in {
                "etc/resolv.conf": f"nameserver {ADDRESSES['ca']}\n",
                "etc/hearth/home.toml": f'home.acme_directory = "{directory}"\n',
                "etc/chromium.d/journey": f'CHROMIUM_FLAGS="{BROWSER_FLAGS}"\n',
                "etc/chromium/policies/managed/journey.json": json.dumps(policy),
                "etc/ssl/certs/ca-certificates.crt":
                    ca_server.read_text() + service.root.read_text()}.items():
            (root.path / file).parent.mkdir(parents=True, exist_ok=True)
            (root.path / file).write_text(text)
        trust(self.user.folder / ".pki/nssdb", service.root)
        make(self.user.folder / "Music/song.flac", [f"anoisesrc=d={SONG_S}"],
             "-metadata title=Rain -metadata album=Weather")
        root.run("chown", "-R", "ann:", "/home/ann")

    def log_in(self, work, stack):
        """Starts the screen and the browser, and returns what takes steps in the browser."""
        stack.enter_context(started(None, work / "screen", *self.user.as_user, "Xvfb", ":0"))
        eventually(lambda: run("grep", "-q", "X11-unix/X0", f"/proc/{self.pids('Xvfb')}/net/unix"))
        stack.enter_context(started(None, work / "screen", *self.user.as_user, "chromium",
                                    "about:blank"))
        eventually(lambda: run(*network.enter("home"), "sh", "-c",
                               "curl -s --noproxy '*' 127.0.0.1:9222/json | grep about:blank"))
        return stack.enter_context(chromium("home", work / "pc", STEPS, None, "pc", str(PATIENCE)))

    def pids(self, name, code=0):
        user = self.user.folder.stat().st_uid
        return run("pgrep", "--runstates", "R,S,D", "--uid", user, name, code=code).strip()

    def install_download(self):
        def finished():
            found = list(self.user.folder.glob("Downloads/*.deb"))
            assert found and found[0].stat().st_size
            return found[0]

        package = eventually(finished)
        self.root.install(f"/{package.relative_to(self.root.path)}")
        package.unlink()

    def choose_in_menu(self):
        """The home gets clocks that the journey can put forward."""
        run(*self.user.as_user, *self.user.shifting, "gio", "launch", ENTRY)


def reach_sound(service, desktop, pc, phone):
    with step("The site offers the package, and apt installs the download"):
        service.publish(*debs("hearth"))
        pc("download", service.link)
        desktop.install_download()
    with step("The menu entry and the AppStream data pass Debian's validators"):
        assert desktop.root.run("desktop-file-validate", ENTRY) == ""
        desktop.root.run("sh", "-c", "appstreamcli validate --no-net /usr/share/metainfo/*hearth*")
    with step("The site's link starts the home, fills in the form and names the service"):
        pc("followInvitation", "Where is your media?")
        assert DOMAIN in pc("chooseFolders")
        assert not (desktop.data / "invitation").exists(), "it has joined unasked"
    with step("The owner joins, and a phone signs in and plays through the edge"):
        link = pc("join")
        assert f".{DOMAIN}/" in link
        phone("play", link, "Weather")
    clicks = [*pc("clicks"), *phone("clicks"), *OTHER_CLICKS]
    print(f"{len(clicks)} clicks from the site to sound: {'; '.join(clicks)}")
    assert len(clicks) <= CLICKS_MAX
    with step("The app stops the home, and the menu entry starts it and opens the library"):
        pc("finish")
        pc("stop")
        eventually(lambda: desktop.pids("hearth", code=1))
        desktop.choose_in_menu()
        pc("newTab", "Weather")


def upgrade(work, service, desktop, pc, phone):
    build = service.server.json("version")
    with step("A newer package is published during a song, and the app tells of it"):
        package = next_package(work, build["version"])
        eventually(lambda: run(*network.enter("guest"), "curl", "-sSf", "--noproxy", "*",
                               "--cacert", work / "ca/root-14000.pem", phone("address")))
        phone("playAgain")
        service.publish(package)
        pc("see", "#/settings/health", f"Hearth {NEXT}")
        pc("see", "#/", "is available")
    with step("apt installs it, and the old program plays the song to its end"):
        pc("download", service.link)
        desktop.install_download()
        pc("see", "#/settings/health", "Restart now")
        assert round(phone("hearRest")) == SONG_S
        pc("see", "#/settings/health", f"runs Hearth {build['version']} ({build['commit']})")
    with step("Ten minutes later by the home's clock, the app shows the new version"):
        desktop.user.shift_clocks(monotonic=UNUSED_AFTER_S, boottime=UNUSED_AFTER_S)
        pc("see", "#/settings/health", f"runs Hearth {NEXT}")
    with step("A purge leaves nothing running, and keeps the data"):
        keys = (desktop.data / "identity").read_bytes()
        desktop.root.run("apt-get", "purge", "hearth")
        eventually(lambda: desktop.pids("hearth|ffmpeg|lego", code=1))
        assert (desktop.data / "identity").read_bytes() == keys
        assert any((desktop.data / "log").iterdir())


def main(work):
    root = DebianRoot(work / "trixie", "trixie", DESKTOP)
    assert not [name for name in root.installed()
                if name.endswith("-dev") or name.startswith(("ffmpeg", "librocksdb", "libcaf"))]
    create_edge_network(work)
    with pebble(work / "ca") as (ca_root, acme_flags), contextlib.ExitStack() as stack:
        service = Service(work, stack)
        desktop = Desktop(root, service, acme_flags)
        try:
            pc = desktop.log_in(work, stack)
            phone = stack.enter_context(
                chromium("guest", work / "phone", STEPS, ca_root, "phone", str(PATIENCE)))
            reach_sound(service, desktop, pc, phone)
            upgrade(work, service, desktop, pc, phone)
        except BaseException:
            for log in (service.server.log, *desktop.data.parent.glob("home.log")):
                print(f"\n--- {log}\n{log.read_text(errors='replace')[-2000:]}")
            raise


if __name__ == "__main__":
    run_parts({"trixie": main})
