"""A visit shows the chosen folders to the allowed devices, and nothing after its end (P13)."""

import http.client
import json
import shutil
import unittest
import urllib.parse

from cluster import MEDIA, Cluster, media_files, padded_film, wait_for
from outputs import upnp
from outputs.dlna_site import open_stream
from outputs.friends_lan import LAPTOP, PHONE, TV, LanTest, ip
from people import CONFLICT, NOT_FOUND, USAGE, Person, Waiting
from suite import long_only

ALBUM = ["Dawn", "Sunrise & Dew", "Noon <live>"]
SILENCE_S = 1  # No byebye may come for so long, which a slow machine cannot fail.


def titles(objects):
    return {each.title for each in objects if not each.is_container}


class VisitTest(LanTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        media = cls.work / "media"
        shutil.copytree(MEDIA, media)
        (media / "Long").mkdir()
        padded_film(media / "Long" / "Big.mp4", 40)
        (media / "Music/The Test Tones/Mix.m3u").write_text(
            "First Light/01 - Dawn.mp3\n../../Films/Upright.mp4\n")
        cls.cluster = Cluster([media], regions="eu")
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start().scanned(len(media_files(media)))
        cls.environment = cls.cluster.environment
        cls.home = cls.cluster.home()["name"]
        cls.ids = {item["title"]: item["id"] for item in cls.cluster.items()}

    def setUp(self):
        ip("neigh flush dev wlan0")  # A test may have changed the MAC address of the devices.
        self.enterContext(self.as_device())

    def tearDown(self):
        self.hearth("visit", "end")

    def start(self, *arguments):
        return upnp.Server(self.hearth("visit", "start", *arguments)["descriptionUrl"],
                           {"User-Agent": "Bravia"})

    def expect_refusal(self, device):
        with self.assertRaises(upnp.Fault) as refusal:
            device.browse()
        self.assertEqual(refusal.exception.status, 403)

    def expect_end(self, reason, location):
        wait_for("the end", lambda: not self.hearth("visit", "status")["active"], pause=0.5)
        self.assertEqual(self.hearth("visit", "status")["ended"], reason)
        self.assertRaises(ConnectionRefusedError, upnp.request, location)

    def test_a_device_gets_nothing_until_it_is_allowed(self):
        tv = self.start("--everything")
        self.assertEqual(upnp.discover(TV), tv.location)
        self.expect_refusal(tv)
        self.assertRegex(self.run_hearth("visit", "status").stdout, f"waiting +{TV} +Bravia")
        self.hearth("visit", "allow", "bravia")
        urls = [tv.item("Dawn").url, self.hearth("m3u", "first light")["url"]]
        phone = upnp.Server(tv.location, source=PHONE)
        self.expect_refusal(phone)
        for url in urls:
            self.assertEqual((tv.request(url).status, phone.request(url).status), (200, 403))
        ip("link set eth0 address 02:00:00:00:00:77")  # Another device takes over the address.
        self.expect_refusal(tv)

    def test_only_the_chosen_folders_show_and_nothing_private(self):
        dawn, film = self.ids["Dawn"], self.ids["Upright"]
        secret = self.hearth("playlist", "create", "Secret", dawn, film)["id"]
        self.hearth("library", "favourite", dawn)
        tv = self.start(f"{self.home.upper()}:/music/the test tones/", "--allow", TV)
        self.assertEqual(self.hearth("visit", "status")["folders"][0]["path"],
                         f"{self.home}:Music/The Test Tones")
        self.assertEqual(titles(tv.walk()), set(ALBUM))
        self.assertEqual(titles(tv.search("*").objects), set(ALBUM))
        self.assertEqual(tv.browse(tv.find("Films").id.replace("films", "favourites")).total, 0)
        lists = tv.browse(tv.find("Playlists").id)
        self.assertEqual(([each.title for each in lists.objects], lists.total), (["Mix"], 1))
        folders = tv.find("Folders").id
        self.assertEqual(tv.metadata(f"{folders}.{dawn}").title, "Dawn")
        for hidden in (film, secret, self.ids["Music"]):
            self.assertRaises(upnp.Fault, tv.metadata, f"{folders}.{hidden}")
            self.assertRaises(upnp.Fault, tv.browse, f"{folders}.{hidden}")
        self.fails(NOT_FOUND, "outside the folders", "m3u", "Films")
        listed = tv.request(self.hearth("m3u", "Secret")["url"]).body
        self.assertEqual((b"Dawn" in listed, b"Upright" in listed), (True, False))

    def test_the_end_says_byebye_cuts_streams_and_kills_urls(self):
        tv = self.start("Long", "--allow", TV)
        url = tv.browse(tv.find("Films").id).objects[0].url
        stream = self.enterContext(open_stream(url))
        self.assertEqual(len(stream.read(1000)), 1000)
        with upnp.Ssdp(TV, listens=True) as ssdp:
            self.hearth("visit", "end")
            self.assertTrue(ssdp.receive(nts="ssdp:byebye"))
        self.assertRaises((http.client.IncompleteRead, ConnectionResetError), stream.read)
        self.expect_end("command", tv.location)
        again = self.start("Long")
        self.fails(USAGE, "outside the network", "visit", "allow", TV, "203.0.113.9")
        self.expect_refusal(again)
        self.hearth("visit", "allow", TV, PHONE)
        self.assertIn(again.request(urllib.parse.urlsplit(url).path).status, (403, 404))

    def test_allowing_another_device_says_no_byebye_to_one_that_plays(self):
        ssdp = self.enterContext(upnp.Ssdp(TV, listens=True))
        tv = self.start("--everything", "--allow", TV)
        self.assertEqual(upnp.discover(TV), tv.location)
        url = tv.item("Dawn").url
        self.assertEqual(tv.request(url).status, 200)
        self.assertTrue(ssdp.receive(nts="ssdp:alive"))  # The byebyes before it are no fault.
        self.hearth("visit", "allow", PHONE)
        self.assertIsNone(ssdp.receive(SILENCE_S, nts="ssdp:byebye"))
        self.assertEqual(upnp.request(url, source=PHONE).status, 200)

    def test_it_ends_by_time(self):
        visit = self.hearth("visit", "start", "--everything", "--for", "3s")
        self.expect_end("expired", visit["descriptionUrl"])

    def test_it_does_not_follow_the_laptop(self):
        tv = self.start("--everything", "--allow", TV)
        with self.namespace(self.laptop):
            ip("addr flush dev wlan0", "addr add 10.88.0.2/24 dev wlan0")
            self.hearth("visit", "status")
            ip("addr flush dev wlan0", f"addr add {LAPTOP}/24 dev wlan0")
        self.expect_end("network_changed", tv.location)

    def test_another_router_means_another_network(self):
        with self.namespace(self.laptop):
            ip("route add default via 10.77.0.1",
               "neigh replace 10.77.0.1 lladdr 02:00:00:00:00:01 dev wlan0")
        tv = self.start("--everything")
        with self.namespace(self.laptop):
            ip("neigh replace 10.77.0.1 lladdr 02:00:00:00:00:02 dev wlan0")
        self.expect_end("network_changed", tv.location)

    @long_only  # The unit tests of a visit's rules end it by a revocation.
    def test_it_ends_with_its_share_or_its_gateway(self):
        def manage(person, *arguments):
            with self.namespace(self.laptop):
                return person.json(*arguments)

        def share_and_visit():
            manage(owner, "share", "create", f"{self.home}:Films", "--to", "bob", "--yes")
            wait_for("the share", lambda: "Films" in self.run_hearth("library", "ls").stdout,
                     pause=0.5)
            device = self.start(f"{self.home}@demo:Films", "--allow", TV)
            self.assertEqual(titles(device.walk()), {"Upright", "Colours in Motion"})
            return device

        owner = Person(self.cluster, self.cluster.data, "owner")
        bob = Person(self.cluster, self.work, "bob")
        self.environment = {**self.environment, "XDG_RUNTIME_DIR": str(self.work / "run")}
        with self.namespace(self.laptop):
            bob.create("bob", "desk")
            command = Person(self.cluster, self.work, "gateway").command(
                "gateway", "--pair", "--admin", "127.0.0.1:0", "--http", "127.0.0.1:0")
            gateway = Waiting(command, self.environment, self.work / "gateway.log")
        self.addCleanup(gateway.end)
        manage(bob, "pair", gateway.code, "--yes")

        tv = share_and_visit()
        manage(owner, "share", "revoke", manage(owner, "share", "ls")["given"][0]["number"])
        self.expect_end("revoked", tv.location)
        tv = share_and_visit()
        laptop = next(each for each in manage(bob, "device", "ls") if each["name"] != "desk")
        manage(bob, "device", "revoke", laptop["id"])
        self.expect_end("revoked", tv.location)

    def test_everything_takes_a_word_of_its_own(self):
        self.fails(USAGE, "--everything", "visit", "start")
        self.fails(USAGE, "folder is empty", "visit", "start", "")
        self.fails(USAGE, "--everything", "visit", "start", "Music", "--everything")
        for body in ({}, {"folders": []}, {"everything": False}):
            with self.namespace(self.laptop):
                status, _, text = self.cluster.request("/api/v1/visit", method="POST",
                                                       body=json.dumps(body))
            self.assertEqual((status, b"--everything" in text), (400, True), body)
        self.assertFalse(self.hearth("visit", "status")["active"])

    def test_mistakes_are_explained(self):
        self.fails(NOT_FOUND, "wlan0", "visit", "start", "--everything", "--interface", "wlan9")
        for role in (["up"], ["home", "--standalone"]):
            flags = [*role, "--media", MEDIA, "--data", self.work / "unused"]
            self.fails(USAGE, "wlan0", *flags, "--dlna", "wlan9")
            self.fails(USAGE, "none.toml", *flags, "--dlna-profiles", self.work / "none.toml")
        self.fails(NOT_FOUND, "no folder .Musik.*root", "visit", "start", "Musik")
        self.fails(NOT_FOUND, "no home is called .Barn", "visit", "start", "Barn:Music")
        self.fails(USAGE, "30 days", "visit", "start", "Music", "--for", "29d 24h1m")
        self.fails(USAGE, "HOME:FOLDER", "visit", "start", f"{self.home}:")
        self.fails(USAGE, "no folder", "visit", "start", self.ids["Dawn"])
        self.fails(USAGE, "like 90m", "visit", "start", "--for", "soon")
        self.fails(USAGE, "30 days", "visit", "start", "Music", "--for", "9999w")
        self.fails(NOT_FOUND, "no visit", "visit", "allow", TV)
        self.fails(NOT_FOUND, "visit start", "m3u", "First Light")
        tv = self.start("--everything", "--for", "1h30m")
        self.assertIn(f"Use {LAPTOP}:8200.".encode(),
                      tv.request(tv.location, {"Host": "other.example"}).body)
        self.fails(CONFLICT, "visit end", "visit", "start", "--everything")
        self.fails(USAGE, "outside the network", "visit", "allow", "10.99.0.1")
        self.assertEqual(self.run_hearth("visit", "end").stdout, "The visit has ended.\n")


if __name__ == "__main__":
    unittest.main()
