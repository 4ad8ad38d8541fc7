"""The DLNA server of a home and of a gateway, as a control point sees it."""

import os
import random
import signal
import socket
import threading
import time
import unittest
import urllib.parse
from xml.etree import ElementTree

from cluster import Cluster, padded_film, suspend, timed, wait_for
from harness import Home
from outputs import upnp
from outputs.dlna_site import (TRACKS, DlnaTest, scanned_server, titles, write_flat_folder,
                               write_track)
from outputs.friends_lan import ip
from people import Person, Waiting
from suite import PATIENCE, long_only, sweep

FLAT = [f"Flat {number:04}" for number in range(450)]
SILENCE_S = 1  # No answer may come for so long, which a slow machine cannot fail.
FIRST_LIGHT = ["Dawn", "Sunrise & Dew", "Noon <live>"]
ODD_TITLE = 'Odd </dc:title>]]>&amp;"\x01\ufffe\r\nfile:second-line'
CACHE_LEASE_S = 2
FOLDERS = 'upnp:class = "object.container.storageFolder"'
SHELVES = [f"Shelf {number:04}" for number in range(1100)]


def urls_in(playlist):
    return [line for line in playlist.body.decode().splitlines() if not line.startswith("#")]


class Directory(DlnaTest):
    @classmethod
    def setUpClass(cls):
        cls.copy_demo()
        write_flat_folder(cls.media / "Flat", len(FLAT))
        write_track(cls.media / "a/b/c/d/e/f/g/h/odd.mp3", TIT2=ODD_TITLE, TALB="Oddities")
        (cls.media / "Mix.m3u").write_text("Flat/0007.mp3\nFlat/0003.mp3\nFlat/0007.mp3\n")
        cls.start_home(cls.demo_files + len(FLAT) + 1, "--log-level", "debug")
        cls.flat = cls.server.search('dc:title = "Flat"').objects[0].id

    def test_it_conforms(self):
        upnp.check_conformance(self.server)

    def test_the_whole_tree_is_consistent_and_valid(self):
        containers = [self.server.metadata("0")]
        self.assertEqual(containers[0].parent, "-1")
        for container in containers:
            listing = self.server.browse(container.id, RequestedCount=20)
            self.assertEqual(listing.total, int(container.element.get("childCount")), container.id)
            for child in listing.objects:
                self.assertEqual(child.parent, container.id)
                self.assertLessEqual(len(child.id), 256)
            for child in listing.objects[:1]:
                self.assertEqual(ElementTree.tostring(self.server.metadata(child.id).element),
                                 ElementTree.tostring(child.element))
            containers += [child for child in listing.objects if child.is_container]
        album = self.server.find("Music", "Artists", "The Test Tones", "First Light")
        self.assertEqual(titles(self.server.browse(album.id)), FIRST_LIGHT)
        upnp.validate(self.server.seen)

    def test_a_page_is_a_slice_of_the_whole_list(self):
        chance = random.Random(1)
        spans = [(0, 0), (199, 2), (200, 200), (449, 9), (450, 1), (2**32 - 1, 2**32 - 1)]
        spans += [(chance.randrange(500), chance.randrange(250)) for _ in range(sweep(1, 4))]
        for start, count in spans:
            for order, whole in (("+dc:title", FLAT), ("-dc:title", FLAT[::-1])):
                asked = {"StartingIndex": start, "RequestedCount": count, "SortCriteria": order,
                         "Filter": "dc:title"}
                for page in (self.server.browse(self.flat, **asked),
                             self.server.search('dc:title contains "flat 0"', **asked),
                             self.server.search("*", self.flat, **asked)):
                    self.assertEqual((titles(page), page.total),
                                     (whole[start:][:count or None], len(FLAT)), asked)

    def test_pages_of_a_search_over_several_classes_add_up(self):
        criteria = 'upnp:class derivedfrom "object.item.imageItem" or dc:title contains "u"'
        whole = titles(self.server.search(criteria))
        pages = [titles(self.server.search(criteria, StartingIndex=start, RequestedCount=4))
                 for start in range(0, len(whole), 4)]
        self.assertGreater(len(pages), 3)
        self.assertEqual([title for page in pages for title in page], whole)

    def test_search_evaluates_the_whole_expression(self):
        for criteria, expected in (
                ('dc:title contains "FRÜH"', ["Frühling"]),
                ('dc:title contains "e & D"', ["Sunrise & Dew"]),
                ('dc:title="Dawn"', ["Dawn"]),
                ('(dc:title="a\\"=b")or(dc:title contains"Dawn"and upnp:album!="x")', ["Dawn"]),
                ('upnp:album="Volume 0" and upnp:originalTrackNumber>="99"', FLAT[98:100]),
                (f'{TRACKS} and dc:title contains "Tones"', []),
                ('dc:title = "Dawn" or dc:title = "Été" and upnp:album = "none"', ["Dawn"]),
                ('(dc:title = "Dawn" or dc:title = "Été") and upnp:album = "Årstider"',
                 ["Été"]),
                ('upnp:album = "Volume 0" and upnp:originalTrackNumber > "98"', FLAT[98:100]),
                (f'{TRACKS} and upnp:album = "Årstider" and dc:title doesNotContain "é"',
                 ["Frühling"]),
                ('upnp:class = "object.container.album.musicAlbum" and upnp:artist = "Åsa Söder"',
                 ["Årstider"]),
                ('dc:title = "Dawn" and @refID exists false', ["Dawn"]),
                ('upnp:actor contains "Dawn"', [])):
            self.assertEqual(titles(self.server.search(criteria)), expected, criteria)
        artist = self.server.find("Music", "Artists", "The Test Tones")
        self.assertEqual(titles(self.server.search(TRACKS, artist.id)), FIRST_LIGHT)
        self.assertEqual(self.server.search('dc:title = "Dawn"', self.flat).total, 0)

    def test_search_finds_the_ids_that_browse_gave(self):
        album = self.server.find("Music", "Albums", "First Light").id
        track, file = (self.server.browse(each).objects[0].id for each in (album, self.flat))
        for criteria, expected in ((f'{TRACKS} and @parentID = "{album}"', FIRST_LIGHT),
                                   (f'@id = "{track}" or @id = "{file}"', ["Dawn", FLAT[0]]),
                                   (f'@id = "{track}" or @parentID = "{album}"', FIRST_LIGHT),
                                   (f'@parentID = "{track}" or @id = "x"', [])):
            self.assertEqual(titles(self.server.search(criteria)), expected, criteria)
        self.assertEqual(self.server.search(f'@id = "{track}"', self.server.find("Films").id).total,
                         0)

    def test_playlists_are_searched_and_their_repeats_have_own_ids(self):
        self.assertEqual(titles(self.server.search(TRACKS, self.server.find("Playlists").id)),
                         [FLAT[7], FLAT[3]])
        mix = self.server.find("Playlists", "Mix").id
        ids = [each.id for each in self.server.browse(mix).objects]
        self.assertEqual(len(set(ids)), 3)
        for repeat in (self.server.browse(mix, StartingIndex=2).objects[0],
                       self.server.metadata(ids[2]),
                       self.server.search(f'@id = "{ids[2]}"').objects[0]):
            self.assertEqual((repeat.id, repeat.parent, repeat.title), (ids[2], mix, FLAT[7]))

    def test_an_undated_file_has_the_date_of_its_addition(self):
        track, = self.server.browse(self.server.find("Music", "Albums", "Oddities").id).objects
        added = self.home.ask("library", "show", track.id.split(".")[-1])["addedAt"]
        self.assertEqual(track.element.findtext("{*}date"), added[:19])

    def test_the_filter_selects_properties(self):
        track = self.server.metadata(self.server.item("Dawn").id, Filter="upnp:album,res@size")
        self.assertEqual([each.tag.split("}")[1] for each in track.element],
                         ["title", "class", "album", "res"])
        self.assertEqual(set(track.element[3].attrib), {"protocolInfo", "size"})

    def test_every_described_action_and_icon_exists(self):
        values = {"BrowseFlag": "BrowseMetadata", "SearchCriteria": "*", "SortCriteria": "",
                  "ObjectID": self.server.item("Upright").id,
                  "NewTagValue": "<upnp:playCount>0</upnp:playCount>"}
        for service in ("ContentDirectory", "ConnectionManager", "MediaReceiverRegistrar"):
            text = self.server.request(self.server.field("SCPDURL", service)).body
            for name, arguments in ElementTree.fromstring(text).findall(".//{*}action"):
                inputs = {each[0].text: values.get(each[0].text, 0)
                          for each in arguments if each[1].text == "in"}
                self.assertEqual(list(self.server.call(name.text, service, **inputs)),
                                 [each[0].text for each in arguments if each[1].text == "out"])
        starts = [self.server.request(url.text).body[:2]
                  for url in self.server.description.findall(".//{*}icon/{*}url")]
        self.assertEqual(set(starts), {b"\x89P", b"\xff\xd8"})

    def test_titles_stay_text(self):
        track, = self.server.browse(self.server.find("Music", "Albums", "Oddities").id).objects
        self.assertRegex(track.title, '^Odd </dc:title>]]>&amp;"[ \ufffd]*file:second-line$')
        playlist = upnp.request(self.home.ask("m3u", "Oddities")["url"])
        self.assertEqual(urls_in(playlist), [track.url])

    def test_an_m3u_keeps_the_order_and_repeats_of_a_playlist(self):
        url = self.home.ask("m3u", "Mix")["url"]
        self.assertRegex(url, r"^http://[0-9.:]+/\w{8}\.m3u$")
        self.assertEqual(urls_in(upnp.request(url, version="1.0")),
                         [self.server.item(FLAT[number]).url for number in (7, 3, 7)])

    def test_bad_arguments_get_upnp_errors(self):
        server = self.server
        self.assert_fault(401, server.call, "DestroyObject", ObjectID="0")
        self.assert_fault(402, server.call, "Browse", ObjectID="0", BrowseFlag="All")
        for number in (-1, "x", 2**32, 10**30):
            self.assert_fault(402, server.browse, StartingIndex=number)
        for unknown in ("../x", self.flat[:-1], self.flat[:-8] + "0" * 8):
            self.assert_fault(701, server.browse, unknown)
            self.assert_fault(710, server.search, "*", unknown)
        self.assert_fault(710, server.browse, server.item("Dawn").id)
        self.assert_fault(709, server.browse, SortCriteria="+no:such")
        for criteria in ("dc:title", 'dc:title = "open', f"{TRACKS} and", f"{TRACKS})", "* x",
                         "(" * 4000, "(" * 17 + TRACKS + ")" * 17, f'dc:title = "{"x" * 5000}"',
                         " or ".join(['a = "b"'] * 65)):
            self.assert_fault(708, server.search, criteria)

    def test_bad_messages_get_upnp_errors_and_print_nothing(self):
        good = upnp.envelope("urn:x", "GetSystemUpdateID", {"A": "@"})
        with_entity = good.replace(b"?>", b'?><!DOCTYPE a [<!ENTITY e "x">]>').replace(b"@", b"&e;")
        for body in (b"", b"<a/>", good[:-9], with_entity, with_entity.decode().encode("utf-16"),
                     good.replace(b"@", b"\xff"), good.replace(b"@", b"x" * 500_000),
                     good.replace(b"@", b"x" * 30_000_000),
                     good.replace(b"@", b"<a>" * 3000 + b"</a>" * 3000)):
            answer = self.server.request(self.server.field("controlURL"), {}, "POST", body)
            self.assertEqual(upnp.Fault(answer).code, 402, body[:80])
        with upnp.Ssdp() as ssdp:
            for packet in (b"M-SEARCH * HTTP/1.1\r\n\r\n", b"GET * HTTP/1.1\r\n\r\n", b"\xff" * 99):
                ssdp.sendto(packet, upnp.GROUP)
            ssdp.search(delay=2**31 - 1)
            self.assertIsNotNone(ssdp.receive())
        self.assertNotRegex(self.home.log(), "WARNING|CRITICAL|parser error")

    def test_requests_are_logged_without_an_address(self):
        lines = wait_for("the event", lambda: [
            line for line in self.home.log().splitlines() if "dlna.request" in line])
        self.assertNotIn("127.0.0.", "".join(lines))

    def test_a_url_opens_only_its_own_item(self):
        parts, other = (self.server.item(title).url.split("/") for title in FLAT[:2])
        parts[-3] = other[-3]
        self.assertEqual(self.server.request("/".join(parts)).status, 404)

    def test_subscribers_hear_of_a_new_file(self):
        events = self.server.field("eventSubURL")
        self.assertEqual(self.server.search('dc:title = "Newcomer"').total, 0)
        with upnp.EventSink() as sink:
            sid = self.server.subscribe(sink.url).headers["SID"]
            headers, before = sink.events.get(timeout=PATIENCE)
            self.assertEqual((headers["SID"], headers["SEQ"]), (sid, "0"))
            write_track(self.media / "new.mp3", TIT2="Newcomer")
            headers, after = sink.events.get(timeout=PATIENCE)
            self.assertEqual(headers["SEQ"], "1")
            self.assertGreater(int(after["SystemUpdateID"]), int(before["SystemUpdateID"]))
            wait_for("the file", lambda: self.server.search('dc:title = "Newcomer"').total)
            for method, status in (("SUBSCRIBE", 200), ("UNSUBSCRIBE", 200), ("SUBSCRIBE", 412)):
                self.assertEqual(self.server.request(events, {"SID": sid}, method).status, status)


class ManyFolders(DlnaTest):
    """A search by class reads no more than its answer, however many folders there are."""

    @classmethod
    def setUpClass(cls):
        cls.copy_demo()
        for shelf in SHELVES:
            write_track(cls.media / "Stack" / shelf / "a.mp3", TIT2=f"On {shelf}")
        cls.start_home(cls.demo_files + len(SHELVES))
        cls.stack = cls.server.find("Folders", "Stack").id

    def test_all_folders_are_found(self):
        found = self.server.search(FOLDERS)
        on_disk = [each.name for each in self.media.rglob("*") if each.is_dir()]
        self.assertCountEqual(titles(found), on_disk)

    def test_a_page_below_a_folder_has_the_objects_that_browsing_gives(self):
        page = self.server.search(FOLDERS, self.stack, StartingIndex=1000, RequestedCount=3)
        browsed = self.server.browse(self.stack, StartingIndex=1000, RequestedCount=3)
        self.assertEqual((page.total, titles(page)), (len(SHELVES), SHELVES[1000:1003]))
        self.assertEqual(*([(each.id, each.parent) for each in listing.objects]
                           for listing in (page, browsed)))

    def test_the_tracks_below_a_folder_are_found(self):
        page = self.server.search(TRACKS, self.stack, SortCriteria="-dc:title", RequestedCount=1)
        self.assertEqual((page.total, titles(page)), (len(SHELVES), ["On Shelf 1099"]))
        self.assertEqual(page.objects[0].id,
                         self.server.find("Folders", "Stack", "Shelf 1099", "On Shelf 1099").id)


@long_only
class ManyMatches(DlnaTest):
    songs = 10_100  # Just over half of what a search may examine.

    @classmethod
    def setUpClass(cls):
        for number in range(cls.songs):
            write_track(cls.work / f"Media/{number // 100}/{number}.mp3", TIT2=f"Song {number}")
        write_track(cls.work / "Media/Songbook/a.mp3", TIT2="Tune", TALB="Tunes")
        cls.start_home(cls.songs + 1)

    def test_a_search_of_all_classes_counts_each_file_once_towards_its_limit(self):
        found = self.server.search('dc:title contains "song"', RequestedCount=1)
        self.assertEqual((found.total, titles(found)), (self.songs + 1, ["Songbook"]))


class Lifecycle(DlnaTest):
    @classmethod
    def setUpClass(cls):
        cls.copy_demo()

    def test_it_is_off_until_asked_for(self):
        (self.work / "data/dlna").unlink(missing_ok=True)  # Other tests have asked for it.
        with Home.standalone(self.work):
            self.assertIsNone(upnp.discover(patience=SILENCE_S))

    def test_it_says_byebye_and_keeps_its_identity_and_presets(self):
        padded_film(self.media / "Big.mp4", 32)
        with Home.standalone(self.work, "--dlna", "lo") as home:
            server = scanned_server(self.demo_files + 1)
            uuid = server.description.findtext(".//{*}UDN")
            preset = home.ask("m3u", "Årstider")["url"]
            film = urllib.parse.urlsplit(server.search('res@size > "30000000"').objects[0].url)
            paused = self.enterContext(socket.create_connection((film.hostname, film.port)))
            paused.sendall(f"GET {film.path} HTTP/1.0\r\n\r\n".encode())
            self.assertIn(b"200 OK", paused.recv(100))
            ssdp = self.enterContext(upnp.Ssdp(listens=True))
        self.assertTrue(ssdp.receive(nts="ssdp:byebye", usn=uuid))
        with Home.standalone(self.work, "--dlna", "lo"):
            self.assertTrue(ssdp.receive(nts="ssdp:alive", usn=uuid))
            for url, mime in ((preset, "audio/flac"), (preset[:-4] + "-mp3.m3u", "audio/mpeg")):
                self.assertEqual([upnp.request(each, method="HEAD").headers["Content-Type"]
                                  for each in urls_in(upnp.request(url))], [mime] * 2)
            self.assertEqual(server.request("/22222222.m3u").status, 404)

    def test_auto_follows_private_networks(self):
        with Home.standalone(self.work, "--dlna", "auto") as home:
            ip("link add lan type veth peer name wan")
            self.addCleanup(ip, "link delete lan")
            ip("address add 192.0.2.1/24 dev wan", "link set wan up", "link set lan up")
            for address in ("192.168.7.1", "10.7.0.1"):
                ip("address flush dev lan", f"address add {address}/24 dev lan")
                if address == "10.7.0.1":  # Only the first network is approved by the flag.
                    wait_for("the refusal",
                             lambda: home.page.get("manage/dlna").get("needsApproval"))
                    home.ask("network", "approve")
                server = scanned_server(self.demo_files, address)
                url = server.item("Dawn").url
                self.assertIn(f"//{address}:", url)
                self.assertEqual(server.request(url).status, 200)
            self.assertEqual(upnp.request(url, source="192.0.2.1").status, 403)
            with upnp.EventSink("192.0.2.1") as outside:
                self.assertEqual(server.subscribe(outside.url).status, 412)
            for other in ("192.0.2.1", "127.0.0.1"):
                with self.assertRaises(ConnectionRefusedError):
                    upnp.request(url.replace(address, other))
            self.assertNotRegex(home.log(), "WARNING|CRITICAL")

    def test_an_unknown_interface_is_an_error(self):
        self.assertRegex(self.failed_start("--dlna", "eth9"), "'eth9'; use auto or one of: .*lo")


class Gateway(DlnaTest):
    @classmethod
    def setUpClass(cls):
        cls.copy_demo()

    def start_cluster(self):
        """Returns the cluster and its DLNA server."""
        cluster = Cluster([self.media], regions="eu", options=["--dlna", "lo"])
        self.addCleanup(cluster.close)
        return cluster.start().scanned(self.demo_files), scanned_server(self.demo_files)

    def test_it_conforms_and_does_not_serve_the_cache_of_a_silent_home(self):
        cluster, server = self.start_cluster()
        upnp.check_conformance(server)
        tracks = server.find("Music", "Tracks").id
        url = server.browse(tracks).objects[0].url
        home = cluster.one("home")["pid"]
        suspend(home)
        stopped = time.monotonic()
        try:
            self.assertIn(server.request(url).status, (503, 504))
            time.sleep(max(0, stopped + CACHE_LEASE_S - time.monotonic()))
            # These are the words of the TV's own deadline, which must be the first to end.
            with (timed("dlna.fault_of_silent_home_s", 3),
                  self.assertRaisesRegex(upnp.Fault, ">501<.*the home does not answer: check")):
                server.browse(tracks)
        finally:
            os.kill(home, signal.SIGCONT)
        wait_for("the home", lambda: server.request(url).status == 200)
        self.assertEqual(server.browse(tracks).objects[0].url, url)
        cluster.stop()

    def test_a_silent_home_gets_the_same_words_when_the_list_of_homes_is_stale(self):
        cluster, server = self.start_cluster()
        tracks = server.find("Music", "Tracks").id
        pids = {each["role"]: each["pid"] for each in cluster.ready["processes"]}
        for role in "home", "gateway":
            suspend(pids[role])
            self.addCleanup(os.kill, pids[role], signal.SIGCONT)
        # The list is stale after 10 s, and the request is there before the gateway can renew it.
        threading.Timer(10.2, os.kill, (pids["gateway"], signal.SIGCONT)).start()
        with self.assertRaisesRegex(upnp.Fault, ">501<.*the home does not answer: check"):
            server.browse(tracks)

    def pair(self, manager, device, *arguments):
        runtime = {"XDG_RUNTIME_DIR": str(device.data.with_suffix(".run"))}
        node = Waiting(device.command(*arguments, "--pair", "--admin", "127.0.0.1:0", "--http",
                                      "127.0.0.1:0"),
                       device.environment | runtime, device.data.with_suffix(".log"))
        self.addCleanup(node.end)
        manager.json("pair", node.code, "--yes")

    def test_a_share_adds_a_level_and_its_revocation_empties_the_cache(self):
        cluster = Cluster([self.media / "Films"], regions="eu")
        self.addCleanup(cluster.close)
        cluster.start()
        ann, bob, attic, barn, gateway = (Person(cluster, self.work, name)
                                          for name in ("ann", "bob", "attic", "barn", "gateway"))
        ann.create("ann", "pc")
        bob.create("bob", "pc")
        self.pair(ann, attic, "home", "--name", "Attic", "--media", self.media)
        self.pair(bob, barn, "home", "--name", "Barn", "--media", self.media / "Films")
        wait_for("the share", lambda: ann.run("share", "create", "Attic:Music", "--to",
                                              "bob", "--yes").returncode == 0, pause=0.5)
        self.pair(bob, gateway, "gateway", "--dlna", "lo")
        server = scanned_server(12)
        self.assertCountEqual(titles(server.browse()), ["Attic (ann)", "Barn"])
        folders = server.find("Attic (ann)", "Folders").id
        self.assertEqual([(each.title, each.parent) for each in server.browse(folders).objects],
                         [("Music", folders)])
        found = server.search('dc:title = "Dawn" or dc:title = "Upright"', SortCriteria="-dc:title")
        self.assertEqual(titles(found), ["Upright", "Dawn"])
        ann.json("share", "revoke", ann.json("share", "ls")["given"][0]["number"])
        wait_for("the revocation", lambda: "Music" in titles(server.browse()), pause=0.2)
        self.assert_fault(701, server.browse, folders)
        self.assertEqual([server.request(each.url).status == 200 for each in found.objects],
                         [True, False])


if __name__ == "__main__":
    unittest.main()
