"""The previous release and this one in one cluster.

`./dev compat` runs this and sets HEARTH_OLD_PROGRAM.
"""

import json
import os
import pathlib
import re
import tempfile
import unittest
import urllib.request

from cluster import MEDIA, PROGRAM, media_files, sha256, wait_for
from home_api import download
from host_program import running_example
from machine import eventually, run
from outputs import upnp
from outputs.friends_lan import ip
from outputs.tv_site import ScriptedRenderer
from releases.compat_collector import CollectorSite
from releases.compat_devices import DeviceUpgradeTest  # noqa: F401 (unittest runs it)
from releases.compat_site import (GOLDEN, HOUSEHOLDS, HTTP, ROLES, SERVERS, VersionedSite,
                                  corrected, known_part)
from servers.root_site import RootSite
from suite import PATIENCE

OLD_PROGRAM = os.environ["HEARTH_OLD_PROGRAM"]
OLD_SOURCE = os.environ.get("HEARTH_OLD_SOURCE")
PINNED = "0d02da35"  # The folders of the widest scenario with servers.


def title_of(node):
    while isinstance(node, dict):  # A Subsonic bookmark has its title in its entry.
        node = node.get("title") or node.get("name") or node.get("entry", "")
    return str(node)


def comparable(node):
    """Drops what differs between two runs of one scenario: ids, URLs, times and the order by time.

    Containers still list their children in order, and SHA-256 digests stay.
    """
    if isinstance(node, dict):
        return {key: value if key in ("children", "sha256") else comparable(value)
                for key, value in node.items()}
    if isinstance(node, list):
        return sorted(map(comparable, node), key=title_of)
    varies = isinstance(node, str) and re.fullmatch(
        r"[0-9a-f]{10,}(-\d+)?|https://.*|[-\d]+T.*Z", node)  # A cover's id may have a stamp.
    return "*" if varies else node


def ask_gateway(site, path, method="GET", **body):
    token = (site.folder / "ann-gateway/token").read_text().strip()
    request = urllib.request.Request(
        f"http://{HTTP['ann-gateway']}/api/v1/{path}", method=method,
        data=json.dumps(body).encode() if body else None,
        headers={"Authorization": f"Bearer {token}"})
    with urllib.request.urlopen(request, timeout=PATIENCE) as answer:
        return json.load(answer)


class MixedVersionsTest(unittest.TestCase):
    maxDiff = None

    def play(self, old):
        """Founds, pairs, shares, revokes and plays, with the old program in the roles `old`."""
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        site = self.enterContext(VersionedSite(work, PROGRAM))
        site.programs.update(dict.fromkeys(old, OLD_PROGRAM))
        site.found()
        site.sign()  # The servers hand this list to the households.
        site.populate()
        content = site.content()
        for name, folder in (("ann", "media"), ("bob", "media/Photos")):
            self.assertCountEqual(
                [item["sha256"] for item in content[name]["library"]["items"] if "sha256" in item],
                [sha256(file.read_bytes()) for file in media_files(site.folder / folder)])
        self.assertEqual([device["name"] for device in content["ann"]["devices"]],
                         ["desk", "Attic", "ann-gateway"])
        return site, content

    def test_old_households_use_new_servers(self):
        self.play(old=["home", "gateway", "client"])

    def test_a_new_gateway_plays_from_an_old_home(self):
        self.play(old=["home", "client"])

    @unittest.skipUnless(upnp.has_own_network(), "SSDP needs a network namespace of its own")
    def test_an_old_home_is_visited(self):
        site, _ = self.play(old=["home"])
        visit = site.through("ann-gateway", "visit", "start", "--everything",
                             "--interface", "lo", "--allow", "127.0.0.1", "--json")
        server = upnp.Server(json.loads(visit)["descriptionUrl"])
        self.assertEqual(server.search('dc:title = "Песня"').total, 1)

    @unittest.skipUnless(upnp.has_own_network(), "SSDP needs a network namespace of its own")
    def test_a_new_gateway_queues_an_old_homes_files_on_a_renderer(self):
        site, content = self.play(old=["home"])
        library = content["ann"]["library"]

        def api(path, method="GET", **body):
            return ask_gateway(site, f"{path}?interface=lo", method, **body)

        music = next(item["id"] for item in library["items"] if item["title"] == "Music")
        songs = api(f"homes/{library['home']}/items/{music}/queue")["items"]
        self.assertTrue(all("playedFromMs" in song for song in songs))
        radio = self.enterContext(ScriptedRenderer("Radio"))
        now = api("renderers/Radio/play", "POST", home=library["home"], item=music, repeat="all")
        self.assertEqual((now["length"], radio.item.title), (len(songs), songs[0]["title"]))
        api("renderers/Radio/pause", "POST")
        api("renderers/Radio/queue", "PUT", revision=api("renderers/Radio/queue")["revision"],
            items=[songs[-1]["id"]] * 2)
        self.assertEqual([item["title"] for item in api("renderers/Radio/queue")["items"]],
                         [songs[-1]["title"]] * 2)

    def test_an_old_gateway_plays_from_a_new_home(self):
        self.play(old=["gateway"])

    @unittest.skipUnless(upnp.has_own_network(), "it needs a network namespace of its own")
    def test_old_and_new_play_on_a_direct_path(self):
        # Loopback is never a direct path.
        ip("link add lan type veth peer name switch", "address add 192.168.77.1/24 dev lan",
           "link set switch up", "link set lan up")
        self.addCleanup(ip, "link delete lan")
        for old in ("home", "gateway"):
            site, content = self.play(old=[old])
            shown = json.loads(site.through("ann-gateway", "path", "Attic", "--json"))
            self.assertEqual(shown["path"], "lan", old)
            self.assertEqual(site.library("ann-gateway"), content["ann"]["library"])
            site.stop(*HOUSEHOLDS, *SERVERS)

    def test_new_households_use_old_servers(self):
        self.play(old=SERVERS)

    def test_a_suspension_reaches_old_households_and_survives_an_old_directory(self):
        site, content = self.play(old=["home", "gateway", "super-peer"])
        item = next(each for each in content["ann"]["library"]["items"] if "sha256" in each)

        def plays():
            return site.through("ann-gateway", "get", item["id"], "-o", "-", check=False)

        def restart(server, program):
            site.stop(server)
            site.programs[server] = program
            site.start(server)

        def order(command):
            return site.run("client", "account", command, "ann", "--data", "directory")

        order("suspend")
        wait_for("the old super-peer's refusal", lambda: not plays(), pause=1)
        restart("directory", OLD_PROGRAM)
        self.assertTrue(site.person("ann", "account", "usage")["suspended"])
        restart("directory", PROGRAM)
        restart("super-peer", PROGRAM)
        self.assertTrue(site.person("ann", "account", "usage")["suspended"])
        wait_for("the new super-peer's refusal", lambda: not plays(), pause=1)
        order("unsuspend")
        wait_for("the old gateway", plays, pause=1)

    def test_servers_are_upgraded_one_by_one_under_old_households(self):
        site, before = self.play(old=ROLES)
        for server in SERVERS:
            site.stop(*HOUSEHOLDS, server)
            site.programs[server] = PROGRAM
            site.start(server)
            site.start(*HOUSEHOLDS)
            self.assertEqual(known_part(site.content(), before), before, server)


class ServedVersionsTest(unittest.TestCase):
    maxDiff = None

    def play(self, old):
        """Repeats the scenario of the pinned folders, and expects what that commit reported."""
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        site = self.enterContext(CollectorSite(work, PROGRAM))
        site.programs.update(dict.fromkeys(old, OLD_PROGRAM))
        site.add_media = lambda: run("tar", "-xf", GOLDEN / f"{PINNED}.tar.xz", "-C", work,
                                     "site/media", "site/disk")
        site.found()
        site.populate()
        site.report()  # This uses each grant, as the recorded run did.
        report = comparable(site.report())
        site.stop(*HOUSEHOLDS, "serve", "ca")  # Their children free the fixed ports.
        recorded = comparable(json.loads((GOLDEN / f"{PINNED}.json").read_bytes(),
                                         object_hook=corrected)["report"])
        for part in sorted(recorded.keys() - {"households", "https"}):
            self.assertEqual(known_part(report[part], recorded[part]), recorded[part], part)

    def test_new_gateways_and_a_new_edge_use_an_old_home(self):
        self.play(old=["home", "client"])

    def test_old_gateways_and_an_old_edge_use_a_new_home(self):
        self.play(old=["serve", "gateway"])


@unittest.skipUnless(OLD_SOURCE, "a prebuilt program comes without its header and example")
class EmbeddingTest(unittest.TestCase):
    def test_the_old_example_runs_with_todays_library_on_its_old_data(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        old, new = (pathlib.Path(program).parent for program in (OLD_PROGRAM, PROGRAM))
        (source,) = pathlib.Path(OLD_SOURCE).glob("nodes/**/embed/examples/embed.c")
        run("cc", source, "-I", source.parents[1], "-L", old, "-lhearth-home", "-o", work / "embed")

        def play(libraries):
            with running_example("sh", "-c", 'echo $$ >"$0" && exec "$@"', work / "pid", "env",
                                 f"LD_LIBRARY_PATH={libraries}", work / "embed", work / "data",
                                 MEDIA / "Music") as api:
                maps = pathlib.Path(f"/proc/{int((work / 'pid').read_text())}/maps").read_text()
                self.assertEqual(set(re.findall(r"/.*/libhearth-home\.so.*", maps)),
                                 {str((libraries / "libhearth-home.so.1").resolve())})
                track = eventually(lambda: api.find("dawn"))
                self.assertEqual(download(track["mediaUrl"]),
                                 next(MEDIA.rglob("01 - Dawn.mp3")).read_bytes())
                return api.home, track["id"]

        before = play(old)
        self.assertEqual(play(new), before)


class RootChangeVersionsTest(RootSite):
    def test_an_old_home_follows_a_change_and_is_counted(self):
        home = self.home("ann", OLD_PROGRAM)
        self.replace("root-1.key", "root-2.key", "3.key", "--yes")
        self.wait_for_homes(following=1)
        self.assert_serves(home)

    def test_an_old_server_serves_a_new_home_and_changes_its_key_once_it_is_upgraded(self):
        self.server.stop()
        self.server.start("serve", until="Hearth serves", program=OLD_PROGRAM)
        home = self.home("ann")
        self.assert_serves(home)
        self.server.stop()
        self.server.start("serve", until="Hearth serves")
        self.replace("root-1.key", "root-2.key", "3.key", "--yes")
        self.wait_for_homes(following=1)


if __name__ == "__main__":
    unittest.main(verbosity=2)
