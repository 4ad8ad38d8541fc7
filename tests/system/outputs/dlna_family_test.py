"""Once a home has a family, DLNA shows only what the owner shows to the family."""

import http.client
import json
import subprocess
import time
import unittest

from cluster import PROGRAM, Cluster, padded_film, wait_for
from harness import Home
from outputs import upnp
from outputs.dlna_site import FILES, DlnaTest, open_stream, scanned_server, titles, write_track
from suite import PATIENCE

PERSONS_AGE_S = 1  # The server asks for the persons again after so long.


class FamilyTests:
    """A subclass gives `environment`, in which commands reach the server of DLNA."""

    def fill(self):
        write_track(self.work / "Media/Kids/Rhyme.mp3", TIT2="Rhyme")
        write_track(self.work / "Media/Private/Diary.mp3", TIT2="Diary")
        padded_film(self.work / "Media/Private/Big.mp4", 40)

    def prepare(self):
        self.tv = scanned_server(3)
        self.diary, self.rhyme = self.tv.item("Diary"), self.tv.item("Rhyme")
        ids = [each.id.rsplit(".", 1)[1] for each in (self.rhyme, self.diary)]
        for name in ("Mine", "Ours"):
            self.hearth("playlist", "create", name, *ids)
        self.hearth("library", "favourite", ids[0])
        self.rhyme_id = ids[0]
        wait_for("the playlists", lambda: len(self.listed("Playlists")) == 2)

    def hearth(self, *arguments):
        return json.loads(subprocess.check_output([PROGRAM, *arguments, "--json"],
                                                  env=self.environment, timeout=PATIENCE))

    def listed(self, *path):
        return titles(self.tv.browse(self.tv.find(*path).id))

    def files(self):
        return sorted(titles(self.tv.search(FILES)))

    def add_child(self):
        self.hearth("person", "add", "Ben", "--folder", "Kids")
        wait_for("the limit", lambda: "Diary" not in self.files())

    def test_a_household_of_one_keeps_its_playlists_and_favourites(self):
        self.assertEqual(self.listed("Favourites"), ["Rhyme"])
        self.hearth("dlna", "on", "--folder", "Kids")
        self.assertEqual(self.files(), ["Rhyme"])
        self.assertEqual(self.listed("Playlists", "Mine"), ["Rhyme"])
        self.assertEqual(self.tv.request(self.diary.url).status, 404)

    def test_a_family_sees_nothing_until_the_owner_chooses(self):
        self.add_child()
        self.assertEqual((self.files(), self.listed("Playlists")), ([], []))
        self.assertEqual(self.tv.request(self.rhyme.url).status, 404)
        self.assertIn("--everything", self.hearth("dlna", "on")["problem"])
        self.assertNotIn("problem", self.hearth("dlna", "on", "--everything"))
        self.assertEqual(self.files(), ["Colours in Motion", "Diary", "Rhyme"])

    def test_the_person_of_its_own_tv_is_no_family(self):
        self.hearth("person", "add", "Family", "--everything")
        time.sleep(PERSONS_AGE_S)
        self.assertNotIn("problem", self.hearth("dlna", "status"))
        self.assertEqual((len(self.files()), self.listed("Playlists")), (3, ["Mine", "Ours"]))

    def test_removing_the_last_person_shows_no_more_until_the_owner_chooses_everything(self):
        self.add_child()
        self.hearth("person", "remove", "Ben")
        time.sleep(PERSONS_AGE_S)
        self.assertIn("--everything", self.hearth("dlna", "status")["problem"])
        self.assertEqual((self.files(), self.listed("Playlists")), ([], []))
        self.hearth("dlna", "on", "--folder", "Kids")
        self.assertEqual((self.files(), self.listed("Playlists")), (["Rhyme"], []))
        self.hearth("dlna", "on", "--everything")
        self.assertEqual((len(self.files()), self.listed("Playlists")), (3, ["Mine", "Ours"]))

    def test_a_family_sees_its_folders_and_playlists_and_nothing_personal(self):
        mine = self.tv.find("Playlists", "Mine").id
        radio = self.hearth("m3u", "Mine")["url"]
        self.add_child()
        self.hearth("playlist", "share", "Ours")
        self.hearth("dlna", "on", "--folder", "Kids")
        self.assertEqual({each.title for each in self.tv.walk() if each.url and
                          not each.is_container}, {"Rhyme"})
        self.assertEqual((self.listed("Playlists"), self.listed("Favourites")), (["Ours"], []))
        self.assertEqual(self.listed("Playlists", "Ours"), ["Rhyme"])
        self.assertRaises(upnp.Fault, self.tv.browse, mine)
        self.assertNotIn(b"Rhyme", self.tv.request(radio).body)
        self.assertEqual([self.tv.request(each.url).status for each in (self.rhyme, self.diary)],
                         [200, 404])
        self.tv.call("UpdateObject", ObjectID=self.rhyme.id, CurrentTagValue="",
                     NewTagValue="<upnp:playCount>1</upnp:playCount>")
        self.assertEqual(self.hearth("library", "ls", "--view", "most-played")["items"], [])
        ours = self.tv.find("Playlists", "Ours").id
        self.hearth("playlist", "unshare", "Ours")
        wait_for("the end of the sharing", lambda: not self.listed("Playlists"))
        self.assertRaises(upnp.Fault, self.tv.browse, ours)


class HomeTest(FamilyTests, DlnaTest):
    def setUp(self):
        self.fill()
        self.home = self.enterContext(Home.standalone(self.work, "--dlna", "lo")).settle()
        self.environment = self.home.environment
        self.prepare()

    def test_the_owner_is_asked_and_no_slip_gives_everything(self):
        page = self.home.page
        self.add_child()
        self.assertIn("dlna-folders",
                      [each["check"] for each in page.get("manage/health")["findings"]])
        for wish in ({"folders": []}, {"everything": False}, {"folders": ["0" * 32]},
                     {"folders": ["Kids"]}, {"folders": [self.rhyme_id]},
                     {"everything": True, "folders": [self.rhyme_id]}):
            status = page.send("PUT", "/api/v1/manage/dlna", {"enabled": True, **wish})[0]
            self.assertIn(status, (400, 404), wish)
        self.assertEqual(self.files(), [])

    def test_a_family_that_no_device_has_met_is_remembered_over_a_restart(self):
        self.hearth("person", "add", "Ben", "--folder", "Kids")
        self.home.said("dlna.no_folders")
        self.hearth("person", "remove", "Ben")
        self.home.up().settle()
        self.tv = scanned_server(0)
        self.assertEqual(self.files(), [])
        self.assertIn("--everything", self.hearth("dlna", "status")["problem"])

    def test_a_narrower_choice_cuts_streams_and_lasts(self):
        stream = self.enterContext(open_stream(self.tv.item("Colours in Motion").url))
        self.hearth("dlna", "on", "--folder", "Kids")
        self.assertRaises((http.client.IncompleteRead, ConnectionResetError), stream.read)
        self.home.stop_cleanly()
        with Home.standalone(self.work):
            self.tv = scanned_server(1)
            self.assertEqual(self.files(), ["Rhyme"])


class GatewayTest(FamilyTests, DlnaTest):
    def setUp(self):
        self.fill()
        cluster = Cluster([self.work / "Media"], regions="eu", options=["--dlna", "lo"])
        self.addCleanup(cluster.close)
        cluster.start().scanned(3)
        self.environment = cluster.environment
        self.prepare()


if __name__ == "__main__":
    unittest.main(verbosity=2)
