"""No input costs more than its size, and a person's data has a budget and can be erased."""

import json
import os
import pathlib
import struct
import subprocess
import unittest
import zlib

from access.family_site import FamilySite, ffmpeg, make_song, titles
from cluster import PROGRAM
from harness import NOT_FOUND, USAGE
from home.backup_site import crc32c
from suite import long_only, sweep

HEAD = {"format": "hearth personal data", "version": 1}


def backup_of(*frames):
    """A backup with good checksums."""
    parts = [b"HEARTHBK" + struct.pack("<I", 1)]
    for plain in (*frames, b""):
        packed = zlib.compress(plain)
        parts += [struct.pack("<II", len(packed), len(plain)), packed]
    whole, crc = b"", 0
    for part in parts:
        crc = crc32c(part, crc)
        whole += part + struct.pack("<I", crc)
    return whole


def heavy_items(first, count):
    """Missing songs with 5,000 bytes of text each."""
    texts = ("title", "artist", "album", "albumArtist", "path")
    return [{name: f"{name} {number}".ljust(1000, "x") for name in texts} | {"playCount": 1}
            for number in range(first, first + count)]


class BoundsTest(FamilySite):
    def setUp(self):
        super().setUp()
        make_song(self.media / "Music/Loud.mp3", 400)
        self.start()

    def post(self, phone, path, body):
        status, _, text = phone.send("POST", f"/api/v1/{phone.home}/{path}", body)
        return status, text.decode()

    def seen(self, phone, view):
        return titles(phone.at_home("GET", f"views/{view}")["items"])

    def cpu_s(self):
        fields = pathlib.Path(f"/proc/{self.pc.process.pid}/stat").read_text().split()
        return (int(fields[13]) + int(fields[14])) / os.sysconf("SC_CLK_TCK")

    def cost_s(self, phone, path, body):
        before = self.cpu_s()
        self.assertIn(self.post(phone, path, body)[0], (200, 201))
        return self.cpu_s() - before

    def peak_mib(self, *words):
        """Runs a command that must fail. Returns its error and its peak of memory."""
        with subprocess.Popen([PROGRAM, *map(str, words)], env=self.pc.environment, text=True,
                              stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
            said = process.stderr.read()
            _, status, usage = os.wait4(process.pid, 0)
        self.assertGreater(os.waitstatus_to_exitcode(status), 0, said)
        return said, usage.ru_maxrss / 1024

    def test_a_body_of_any_shape_is_answered_in_little_processor_time(self):
        ben, deep = self.phone("--person", "Ben"), []
        for _ in range(100):
            deep = [deep]
        for members, status in (({"marks": [{}] * 130_000}, 400),
                                ({f"{number}": 0 for number in range(40_000)}, 200),
                                ({"marks": [{"title": "e" + "\u0301\u0323" * 43_000}]}, 200),
                                ({"playlists": [{"name": f"{number}", "items": []}
                                                for number in range(15_000)]}, 400),
                                ({"marks": deep}, 400)):
            before = self.cpu_s()
            self.assertEqual(self.post(ben, "personal", HEAD | members)[0], status)
            # An unoptimised build needs up to two seconds. A quadratic reader needs minutes.
            self.assertLess(self.cpu_s() - before, 10)

    def test_a_request_takes_as_many_items_and_pieces_as_it_has_room_for(self):
        ben = self.phone("--person", "Ben")
        pieces = [{"name": "Sea", "offset": at, "items": [{"title": "Loud"}]} for at in range(1001)]
        marks = [{"title": "Loud"}] * sweep(10_001, 24_000) + [{"title": "Loud", "rating": 3}]
        self.assertEqual(self.post(ben, "personal", {"marks": [*reversed(marks), {}]})[0], 400)
        self.assertEqual(self.seen(ben, "rated"), [])
        whole = HEAD | {"playlists": pieces, "marks": marks}
        self.assertEqual(self.post(ben, "personal", whole)[0], 200)
        self.assertEqual(self.seen(ben, "rated"), ["Loud"])
        [sea] = ben.at_home("GET", "views/playlists")["items"]
        self.assertEqual(sea["childCount"], 1001)

    def test_a_list_of_playlists_of_missing_items_takes_little_processor_time(self):
        ben = self.phone("--person", "Ben")
        # They are more than the home keeps opened.
        for name in range(40):
            lost = {"name": str(name), "items": [{"title": "Lost"}] * 2000}
            self.assertEqual(self.post(ben, "personal", HEAD | {"playlists": [lost]})[0], 200)
        lists = [each["id"] for each in ben.at_home("GET", "views/playlists")["items"]]
        one, each = (self.cost_s(ben, "playlists", {"name": "All", "items": items})
                     for items in (lists[:1] * 10_000, lists * 250))
        self.assertLess(each, 2 * one + 1)

    def test_a_tag_of_many_values_costs_little_more_than_one_of_its_size(self):
        ben = self.phone("--person", "Ben")
        one, many = (self.cost_s(ben, "personal",
                                 HEAD | {"marks": [{"title": "a", "artist": artist}] * 490})
                     for artist in ("x" * 1000, "; " * 500))
        self.assertLess(many, 2 * one + 1)

    def test_a_new_file_is_compared_with_few_of_many_alike_imports(self):
        ben = self.phone("--person", "Ben")
        alike = [{"title": "SO-FT!", "artist": "Ann", "path": f"{number}"} for number in range(300)]
        self.post(ben, "personal", HEAD | {"playlists": [{"name": "Alike", "items": alike}]})
        make_song(self.media / "Music/Soft.mp3", 500, title="Soft", artist="Ann")
        self.rescan()
        entries = titles(ben.at_home("GET", "personal")["playlists"][0]["items"])
        self.assertEqual((entries.count("Soft"), entries.count("SO-FT!?")), (256, 44))

    def test_a_large_import_arrives_whole(self):
        songs = [{"title": f'Song "{number}", ]'.ljust(500, "x")} for number in range(1000)]
        data = HEAD | {"playlists": [{"items": songs, "name": "Long"}, {"name": "No", "items": []}],
                       "marks": [song | {"rating": 3} for song in songs],
                       "languages": {"sound": "deu"}}
        (self.pc.folder / "data.json").write_text(json.dumps(data, indent=1), "utf-16")
        self.assertEqual(len(self.ask("personal", "import", "data.json")["missing"]), 1000)
        exported = json.loads(self.pc.run("personal", "export", "-"))
        self.assertEqual([titles(each["items"]) for each in exported["playlists"]],
                         [[title + "?" for title in titles(songs)], []])
        self.assertEqual((len(exported["marks"]), exported["languages"]["sound"]), (1000, "deu"))

    def test_files_of_empty_entries_are_refused_in_little_memory(self):
        _, idle = self.peak_mib("personal", "import", self.pc.folder / "absent")
        file = self.pc.folder / "file"
        file.write_text(json.dumps(HEAD)[:-1] + ',"marks":[' + "[]," * 2_000_000 + "[]]}")
        said, peak = self.peak_mib("personal", "import", file)
        self.assertIn("at most 250000 marks", said)
        self.assertLess(peak, idle + 60)
        header, empty = struct.pack("<BII", 1, 1, 56) + b"/" + bytes(56), b"\3" + bytes(8)
        for frames in ([empty * 3_000_000], [header, empty * 3_000_000]):
            file.write_bytes(backup_of(*frames))
            said, peak = self.peak_mib("backup", "restore", file, "--data", self.pc.folder / "new")
            self.assertIn("is damaged", said)
            self.assertLess(peak, idle + 60)

    @long_only  # It imports 64 MiB.
    def test_a_person_has_a_budget_of_bytes_which_erasing_frees(self):
        ann, ben = self.phone(), self.phone("--person", "Ben")
        loud = self.ids()["Loud"]
        for stored in range(0, 14_000, 100):
            status, said = self.post(ben, "personal", HEAD | {"marks": heavy_items(stored, 100)})
            if status != 200:
                break
        self.assertEqual((status, stored), (400, 13_200))
        self.assertIn("64 MiB", said)
        self.start()
        more = HEAD | {"playlists": [{"name": "More", "items": heavy_items(stored, 100)}]}
        self.assertEqual(self.post(ben, "personal", more)[0], 400)
        self.assertEqual(self.post(ann, "personal", more)[0], 200)
        ben.at_home("PUT", "queue", {"items": [loud]})
        self.assertEqual(self.post(ann, "persons/erase", {"name": "ben"})[0], 204)
        self.assertEqual(self.post(ben, "personal", more)[0], 200)

    def test_only_the_owner_erases_a_persons_data_and_it_stays_erased(self):
        ann, ben, cy = self.phone(), self.phone("--person", "Ben"), self.phone("--person", "Cy")
        loud = self.ids()["Loud"]
        for phone in (ann, ben, cy):
            phone.at_home("POST", "playlists", {"name": "Own", "items": [loud]})
            phone.at_home("PUT", f"items/{loud}/favourite")
            phone.at_home("PUT", "queue", {"items": [loud]})
        self.assertEqual(self.post(ben, "persons/erase", {"name": "Cy"})[0], 403)
        self.pc.run("person", "erase", "Bne", code=NOT_FOUND)
        self.pc.run("person", "erase", " ", code=USAGE)
        self.pc.run("person", "remove", "Cy")
        for name in ("ben", "Cy"):
            self.assertIn("erased", self.pc.run("person", "erase", name))
        self.assertEqual(self.seen(ben, "playlists"), [])
        self.pc.process.kill()
        self.pc.process.wait()
        self.start()
        views = ("playlists", "favourites", "queue")
        self.assertEqual([[self.seen(phone, view) for view in views]
                          for phone in (ann, ben, self.phone("--person", "Cy"))],
                         [[["Own"], ["Loud"], ["Loud"]], [[], [], []], [[], [], []]])

    def test_files_that_are_used_do_not_count_as_skipped(self):
        ffmpeg(self.media / "Show/Season 1/Show S01E01.mkv", "-f", "lavfi", "-i", "color=d=0.1")
        ffmpeg(self.media / "Photos/Lake.jpg", "-f", "lavfi", "-i", "color", "-frames:v", 1)
        attributes = " ".join(f'a{number}=""' for number in range(90_000))
        for name, text in {
                "Music/Loud.lrc": "[00:01.00]La", "Music/Loud.cue": 'FILE "Loud.mp3" MP3',
                "Music/List.m3u": "Loud.mp3", "Show/tvshow.nfo": "<tvshow/>",
                "Show/Season 1/Show S01E01.nfo":
                    f"<episodedetails {attributes}><title>Pilot</title></episodedetails>",
                "Show/Season 1/Subs/Show S01E01.en.srt": "1\n00:00:00,000 --> 00:00:01,000\nHi\n",
                "Photos/Lake.xmp": "<x/>", "Photos/Lake.jpg.json": "{}",
                "Music/Other.lrc": "of no song", "Photos/Other.srt": "of no film"}.items():
            (self.media / name).parent.mkdir(exist_ok=True)
            (self.media / name).write_text(text)
        self.rescan()
        skipped = self.at_home("GET", "scan")["skipped"]
        self.assertEqual({each["reason"]: each["count"] for each in skipped},
                         {"not_media": 1, "subtitle": 1})
        self.assertIn("Pilot", titles(self.at_home("GET", "search?q=Pilot")["items"]))


if __name__ == "__main__":
    unittest.main()
