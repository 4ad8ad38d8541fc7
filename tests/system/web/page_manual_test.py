"""Follows the README and the manual's guides. `./dev docs --pictures` takes their pictures so."""

import os
import pathlib
import re
import subprocess
import unittest

from harness import DEMO_LINK, LINK, Site, run_steps
from outputs.friends_lan import LanTest
from suite import long_only
from web.page_music_library import song

DOCS = pathlib.Path(__file__).parents[3] / "docs"
SAMPLES = DOCS.with_name("deploy") / "sample_library.sh"


class DemoTest(Site):
    @long_only  # It makes the sample library, and `./dev journey demo` takes the same steps.
    def test_the_tour(self):
        pc = self.machine("pc")
        pc.run("drill", "run", "region-loss-hard", "--seeds", "20", "--report", ".")
        link = pc.start("up", "--quiet", "--http", "127.0.0.1:0", until=DEMO_LINK)[1]
        run_steps("demo", login=link, url=(pc.folder / "report.html").as_uri())


class ManualTest(LanTest):
    def setUp(self):
        self.pc = self.home("pc")
        self.music = self.pc.folder / "Music"

    def test_the_examples_of_smart_playlists_choose_their_songs(self):
        song(self.music / "Children/1.flac", "sine=d=1", title="Lullaby", date=1984)
        song(self.music / "2.flac", "sine=d=2", "-sample_fmt", "s32", title="Sprint", genre="Blues",
             BPM=170, FMPS_RATING=1)
        self.pc.up("--standalone", "--media", self.music).settle()

        def titles(items):
            return " ".join(sorted(item["title"] for item in items))

        self.assertEqual(titles(self.pc.view("tracks")), "Lullaby Sprint")
        page, chosen = (DOCS / "playlists.md").read_text(), []
        for number, rules in enumerate(re.findall(r"`(?:json\n)?({[^`]*)`", page)):
            (self.pc.folder / "rules.nsp").write_text(rules)
            made = self.pc.ask("playlist", "create", f"List {number}", "--rules", "rules.nsp")
            chosen.append(titles(self.pc.call("GET", f"items?parent={made['id']}")["items"]))
        self.assertEqual(chosen, ["Sprint", "Lullaby Sprint", "Lullaby Sprint", "Lullaby", "Sprint",
                                  "Sprint", "Sprint", "", "Lullaby", "Lullaby", ""])

    @long_only  # Other tests check each of these screens.
    def test_the_steps_of_the_guides(self):
        samples = self.pc.folder / ".samples"
        subprocess.run([SAMPLES, samples, "music"], check=True)
        for number, album in enumerate(sorted(samples.glob("Music/*/*"), key=lambda at: at.name)):
            shelf = ("Children", "Classical", "Jazz")[number % 3]
            os.renames(album, self.music / shelf / album.name)
        started = self.pc.start("home", "--standalone", "--admin", "127.0.0.1:0",
                                until=LINK)
        run_steps("manual", login=started[1])


if __name__ == "__main__":
    unittest.main(verbosity=2)
