"""In drawn weeks on two devices, music never displaces an unfinished work from the start screen.
Neither skips nor long queues displace an album, and clearing the history leaves none.

HEARTH_SEED is the first seed, and HEARTH_ROUNDS the number of weeks.
"""

import os
import random
import unittest

from library.personal.works_site import WorksSite
from suite import sweep

FIRST_SEED = int(os.environ.get("HEARTH_SEED", "1"))
SEEDS = range(FIRST_SEED, FIRST_SEED + int(os.environ.get("HEARTH_ROUNDS", sweep(4, 50))))
MINUTE, WEEK = 60_000, 7 * 24 * 3_600_000
FILMS = ("Salt", "Fox", "Mill")
# The files of each work, in their order. The last book is one file.
SERIES = {name: [f"{name}{at}" for at in (1, 2, 3)] for name in ("Tides", "Pines")}
BOOKS = {"Saga": ["Saga1", "Saga2", "Saga3"], "Tale": ["Tale1", "Tale2"], "Memoir": ["Memoir1"]}
ALBUMS = {f"Album{at}": [f"Song{at}a", f"Song{at}b"] for at in range(9)}
LOOSE = [f"Loose{at}" for at in range(4)]


class Week:
    """One person's week, and their own record of what the start screen must offer."""

    def __init__(self, pc, seed):
        self.pc, self.chance, self.age_ms, self.changes = pc, random.Random(seed), WEEK, 0
        views = ("tracks", "albums", "films", "episodes")
        self.ids = {each["title"]: each["id"] for name in views for each in pc.view(name)}
        self.device = ""
        self.works = {}  # The file to go on with, by its work. The last used work is last.
        self.albums = []  # Those that were started as albums and not removed, the latest last.
        self.finished = set()

    def send(self, method, path, body=None, query="", after_ms=0):
        self.changes += 1
        self.age_ms -= after_ms or self.chance.randint(1, 4) * MINUTE
        change = f"changeId={self.device * 8}{self.changes:016x}&ageMs={self.age_ms}"
        self.pc.call(method, f"{path}?{change}{query}", body, 204 if method == "DELETE" else 200)

    def queue(self, titles, index=0, album=None):
        body = {"items": [self.ids[each] for each in titles], "index": index}
        self.send("PUT", "queue", body, f"&list={self.ids[album]}" if album else "")

    def go_on(self, work, files):
        """Stops within the file, or at its end as a sleep timer does."""
        title = self.works.pop(work, files[0])
        if work in BOOKS:
            self.queue(files, files.index(title), work)
        self.send("PUT", f"items/{self.ids[title]}/position", {"positionMs": 500})
        if self.chance.random() < 0.5:
            self.send("POST", f"items/{self.ids[title]}/plays")
            title = [*files, None][files.index(title) + 1]
        if title:
            self.works[work] = title
        else:
            self.finished.add(work)

    def hear(self, songs, album=None):
        for index, song in enumerate(songs):
            self.queue(songs, index, album)
            self.send("POST", f"items/{self.ids[song]}/plays")
        if album:
            self.albums = [each for each in self.albums if each != album] + [album]

    def skip(self, film):
        """Resumes a film, and presses Left and Right in runs. Each leaves one way back."""
        path, place, due = f"items/{self.ids[film]}/position", 10 * MINUTE, []
        self.send("PUT", path, {"positionMs": place}, after_ms=10 * MINUTE)
        known = {each["id"] for each in self.history()}
        for run in range(self.chance.choice([1, 3, 70])):
            due.append(place)
            step = self.chance.choice([30_000, -30_000 if place > 10 * MINUTE else 30_000])
            for press in range(self.chance.randint(2, 4)):
                place += step
                # The first press comes just after a resume, or after a minute of playing.
                rest_ms = 5 * MINUTE if run == 0 else 2000
                self.send("PUT", path, {"positionMs": place}, after_ms=500 if press else rest_ms)
            place += MINUTE
            self.send("PUT", path, {"positionMs": place}, after_ms=MINUTE)
        ways = [each["positionMs"] for each in reversed(self.history())
                if each["id"] not in known and each["kind"] == "jump"]
        assert ways == due[-len(ways):] and len(ways) >= min(len(due), 20), (ways, due)
        self.works.pop(film, None)
        self.works[film] = film

    def shuffle(self):
        """The longest queue, several times in a row. No two share a song."""
        for song in self.chance.sample(LOOSE, self.chance.randint(1, 4)):
            self.queue([song] * 10_000)

    def clear(self):
        self.send("DELETE", "history")
        assert self.history() == []
        self.albums = []

    def history(self):
        return self.pc.call("GET", "history?limit=500")["entries"]

    def sit_down(self):
        pick = self.chance.choice
        self.device = pick(["d0", "d1"])
        self.age_ms -= self.chance.randint(1, 6 * 60) * MINUTE
        works = {**{film: [film] for film in FILMS}, **SERIES, **BOOKS}
        kind, work, album = self.chance.random(), pick(list(works)), pick(list(ALBUMS))
        if kind < 0.08:
            self.skip("Rapids")
        elif kind < 0.16:
            self.shuffle()
        elif kind < 0.19:
            self.clear()
        elif kind < 0.55 and work not in self.finished:
            self.go_on(work, works[work])
        elif kind < 0.75:
            self.hear(ALBUMS[album], album)
        elif kind < 0.9:
            self.hear([pick(ALBUMS[each]) for each in self.chance.sample(list(ALBUMS), 8)])
        elif self.albums:
            self.send("PUT", f"items/{self.ids[self.albums.pop(0)]}/hidden")

    def offered(self):
        return [*reversed(self.works.values()), *reversed(self.albums)]


class StartScreenTest(WorksSite):
    def setUp(self):
        super().setUp()
        for film in (*FILMS, "Rapids"):
            self.write(f"Films/{film} (2010).mkv")
        for name, episodes in SERIES.items():
            for at, title in enumerate(episodes, 1):
                self.write(f"Series/{name}/{name} S01E0{at} - {title}.mkv")
        for folder, albums in (("Audiobooks", BOOKS), ("Music", {**ALBUMS, "Singles": LOOSE})):
            for album, titles in albums.items():
                for track, title in enumerate(titles, 1):
                    self.write(f"{folder}/{album}/{title}.flac", title=title, album=album,
                               artist="Ann", track=track)

    def test_the_start_screen_has_each_unfinished_work_and_then_the_started_albums(self):
        for seed in SEEDS:
            self.pc.stop()
            self.pc.data.rename(self.work / f"before week {seed}")
            week = Week(self.pc.up("--standalone", "--media", self.music).settle(), seed)
            while week.age_ms > 8 * 60 * MINUTE:
                week.sit_down()
                shown = [each["title"] for each in self.pc.view("continue")
                         if each.get("collection") != "view"]
                self.assertEqual(shown, week.offered(), f"seed {seed}, change {week.changes}")


if __name__ == "__main__":
    unittest.main(verbosity=2)
