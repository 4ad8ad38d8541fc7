"""Builds host programs against the packages and the tarball in bare roots. See README.md."""

import contextlib
import re
import shutil
from functools import partial
from pathlib import Path

import host_program
import network
from built_files import debs, tarball
from debian_root import SUITES, DebianRoot
from edge_site import ADDRESSES, DOMAIN, create_edge_network, pebble
from harness import Phone
from home_api import download
from household import TRACK, HouseholdStory
from machine import Machine, eventually, run, step
from outputs import upnp
from parts import run_parts
from two_lans import on_host

TOOLS = ("g++", "make", "cmake", "pkgconf", "ca-certificates", "libnotify-dev",
         "libcurl4-openssl-dev", "python3")
TREE = "/opt/hearth"
# Linked into a host, this uses the system's libraries before and after Hearth has used its own.
NEIGHBOURS = """
#include <curl/curl.h>
#include <libnotify/notify.h>
#include <sstream>

static void use() {
  g_assert_cmpint(glib_minor_version, ==, GLIB_MINOR_VERSION);
  g_assert_cmpint(curl_version_info(CURLVERSION_NOW)->version_num, ==, LIBCURL_VERSION_NUM);
  g_object_unref(notify_notification_new("Now playing", nullptr, nullptr));
  curl_easy_cleanup(curl_easy_init());
  g_assert_true((std::ostringstream() << 1.5).str() == "1.5");
}
static const int registered = (use(), atexit(use));
"""
PROJECT = """
cmake_minimum_required(VERSION 3.16)
project(host C CXX)
find_package(hearth-home 0.1 REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(SYSTEM REQUIRED IMPORTED_TARGET libnotify libcurl)
add_executable(host embed_host.c neighbours.cpp)
target_link_libraries(host hearth::home PkgConfig::SYSTEM)
"""


def invited_phone(host, root):
    """A browser in a friend's network, which signs in with the code that the example prints."""
    host.type("phone")
    link = host.said(r"Code for a phone: (https://[^/]+/\S+/\w+)")[1]
    return Phone.invited(link, "Pixel", ca=root, network=partial(on_host, "guest"))


def play(phone, host):
    track = phone.at_home("GET", "search?q=dawn")["items"][0]
    assert phone.fetch(track["mediaUrl"]) == TRACK.read_bytes()
    host.said("Playing: owner Pixel Dawn")
    return track["id"]


class Integrator:
    def __init__(self, root):
        self.root, self.as_ann = root, root.add_user("ann")
        self.user = self.machine("home")
        shutil.copytree(TRACK.parent, self.user.folder / "Music")
        shutil.copy(host_program.HOST_SOURCE, self.user.folder)
        (self.user.folder / "neighbours.cpp").write_text(NEIGHBOURS)
        (self.user.folder / "CMakeLists.txt").write_text(PROJECT)

    def machine(self, host, name=None):
        folder = Path("/home/ann", name or host)
        self.root.run("install", "--directory", "--owner=ann", folder)
        return Machine(folder, self.root.path, network.enter(host) + self.as_ann,
                       f"{TREE}/bin:/usr/bin:/bin")

    def shell(self, prefix, script):
        search = [f"PKG_CONFIG_PATH={prefix}/lib/pkgconfig", f"CMAKE_PREFIX_PATH={prefix}"]
        return run(*self.user.as_user, *(search if prefix == TREE else []), "sh", "-ec", script)

    def play_from_example(self, prefix, *options):
        self.shell(prefix, f"cc {' '.join(options)} {prefix}/{host_program.EXAMPLE} -o embed "
                           "$(pkg-config --cflags --libs 'hearth-home >= 0.1')")
        with on_host("home"), host_program.running_example(
                *self.user.as_user, "ASAN_OPTIONS=detect_leaks=0", "./embed", "example",
                "Music") as api:
            track = eventually(lambda: api.find("dawn"))
            assert download(track["mediaUrl"]) == TRACK.read_bytes()
            assert download(track["transcodeUrl"] + "?format=flac").startswith(b"fLaC")

    @contextlib.contextmanager
    def running(self, program):
        with host_program.running_host(*self.user.as_user, program) as (home, _):
            home.create("data", "Music")
            yield home

    def serve_tv(self, program):
        """DLNA is where the home uses its own GLib."""
        with self.running(program) as home:
            home.call("set", "home.dlna", "auto")
            with on_host("home"):
                home.start()
            with on_host("router"):
                server = upnp.Server(upnp.discover(network.ROUTER_LAN))
                url = next(each.url for each in server.walk() if each.title == "Dawn")
                assert server.request(url).body == TRACK.read_bytes()

    def build_all(self, prefix):
        with step("  The example builds with pkg-config and plays, also under AddressSanitizer"):
            self.play_from_example(prefix)
            self.play_from_example(prefix, "-fsanitize=address")
        with step("  A host with the system's libnotify and libcurl links in either order"):
            for modules in ("hearth-home libnotify libcurl", "libcurl libnotify hearth-home"):
                self.shell(prefix, "cc embed_host.c neighbours.cpp -o host "
                                   f"$(pkg-config --cflags --libs {modules}) -lstdc++")
                self.serve_tv("./host")
        with step("  It builds with CMake too"):
            self.shell(prefix, "rm -rf build; cmake -B build; cmake --build build")
            self.serve_tv("build/host")

    def follow_python_example(self, prefix, authority):
        name = Path(prefix).name
        server, pc = self.machine("edge", f"server-{name}"), self.machine("home", f"pc-{name}")
        root, (_, directory, _, own) = authority
        shutil.copy(own, pc.folder / "ca.pem")
        with contextlib.closing(server), host_program.PythonExample(
                *pc.as_user, "python3", f"{prefix}/{host_program.PYTHON_EXAMPLE}", "data",
                "../home/Music", f"home.acme_directory={directory}", "home.acme_ca=ca.pem") as host:
            host.said(r"Open \S+")
            with step("  The Python example joins a server, and a phone plays from elsewhere"):
                invitation = server.start("serve", "--public", ADDRESSES["edge"],
                                          "--domain", DOMAIN,
                                          until=r"(hearth://\S+)\n")[1]
                host.type(f"join {invitation} ann")
                host.said("the home is in the account ann")
                phone = invited_phone(host, root)
                track = play(phone, host)
                phone.at_home("POST", "playlists", {"name": "Mine", "items": [track]})
            with step("  It is revoked, joins again, and the phone finds its playlist"):
                pc.hearth("device", "revoke", phone.home.split("/")[1], "--data", "data/manager")
                host.said("Type `join INVITATION` to join again.")
                host.type(f"join {invitation} ann")
                host.said(".* its public address has changed, .*")
                again = invited_phone(host, root)
                assert again.origin != phone.origin and play(again, host) == track
                playlist, = again.at_home("GET", "views/playlists")["items"]
                entries = again.at_home("GET", f"items?parent={playlist['id']}")["items"]
                assert (playlist["title"], [each["id"] for each in entries]) == ("Mine", [track])

    def play_through_relay(self):
        machines = map(self.machine, ("server", "home", "laptop", "friend"))
        with HouseholdStory(*machines) as household, self.running("build/host") as home:
            invitation = household.start_server("--public", network.PUBLIC["server"])
            home.call("start")
            home.call("join", invitation, "ann")
            home.wait_for("online")
            code = household.laptop.start("gateway", "--join", invitation, until=r"code +(\S+)\n")
            household.home.hearth("pair", code[1], "--yes", "--data", "data/manager")
            eventually(household.assert_laptop_plays)
            network.assert_home_is_behind_nat()


def assert_glibc_2_35_suffices(tree):
    files = [*tree.glob("bin/*"), *tree.glob("libexec/*"), *tree.glob("lib/**/*.so*")]
    needs = re.findall(r"Name: GLIBC_2\.(\d+)\S* +Flags", run("readelf", "-WV", *files))
    assert max(map(int, needs)) == 35
    assert "libc6 (>= 2.35)" in run("dpkg-deb", "--field", *debs("hearth"), "Depends")


def embed(suite, work):
    root = DebianRoot(work / suite, suite, TOOLS)
    create_edge_network(work)
    with pebble(work / "ca") as authority:
        embed_in(root, authority)


def embed_in(root, authority):
    integrator, tree = Integrator(root), root.path / TREE[1:]
    with step("The tarball needs only glibc 2.35"):
        tree.mkdir()
        run("tar", "-xf", tarball(), "--strip-components=1", "-C", tree)
        assert_glibc_2_35_suffices(tree)
    integrator.build_all(TREE)
    integrator.follow_python_example(TREE, authority)
    with step("apt installs the packages in its place"):
        shutil.rmtree(tree)
        root.install_files(*debs("hearth", "libhearth-home1", "libhearth-home-dev"))
    integrator.build_all("/usr")
    integrator.follow_python_example("/usr", authority)
    with step("  That host joins, and plays from behind NAT through a relay"):
        integrator.play_through_relay()


if __name__ == "__main__":
    run_parts({suite: partial(embed, suite) for suite in SUITES})
