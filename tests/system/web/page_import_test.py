"""An import and smart playlists in the web app, and what a TV then lists over DLNA."""

import datetime
import pathlib
import tempfile
import unittest

from harness import Home, run_steps
from library.personal.itunes_library import library_xml, location
from library.personal.server_databases import write_jellyfin
from outputs import upnp
from outputs.dlna_site import scanned_server, titles, write_track


@unittest.skipUnless(upnp.has_own_network(), "SSDP needs a network namespace of its own")
class PageImportTest(unittest.TestCase):
    def test_an_import_and_a_smart_playlist(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for album, title in (("Shore", "Anchor & Rope"), ("Shore", "Tide"), ("Live", "Tide")):
            write_track(work / f"Media/Ann/{album}/{title}.mp3", TIT2=title, TPE1="Ann", TALB=album)
        (work / "Media/Old.m3u").write_text("Ann/Live/Tide.mp3\nAnn/Live/Never.mp3\n")
        (work / "Media/Wrong.nsp").write_text('{"all": [{"is": {"lyrics": "la"}}]}')
        (work / "Media/Cut.nsp").write_text('{"all": [')
        (work / "Library.xml").write_text(library_xml(
            [{"Location": location("C:/Music/Ann/Shore/Anchor & Rope.mp3"), "Rating": 100,
              "Play Count": 7, "Play Date UTC": datetime.datetime(2020, 9, 13)},
             {"Name": "Tide", "Artist": "Ann", "Loved": True},
             {"Name": "Tide", "Album": "Live", "Rating": 100, "Rating Computed": True},
             {"Name": "Gone", "Artist": "Dee", "Play Count": 1}],
            [{"Name": "R&B", "Playlist Items": [2, 0]}]))
        write_jellyfin(work / ".local/share/jellyfin/data", work / "Media").close()
        home = self.enterContext(Home.standalone(work, "--dlna", "lo"))
        server = scanned_server(3)
        home.ask("person", "add", "Ben", "--everything")
        home.ask("dlna", "on", "--everything")
        run_steps("import", login=home.link,
                  data=work / "Library.xml")
        self.assertEqual(titles(server.browse(server.find("Playlists", "Best").id)),
                         ["Anchor & Rope"])


if __name__ == "__main__":
    unittest.main(verbosity=2)
