"""The home keeps a short history for each person, from which any jump or tick can be undone."""

import itertools
import os
import random
import re
import unittest
from typing import Any

from library.personal.works_site import WorksSite
from suite import sweep
from web.page_music_library import song

Json = dict[str, Any]
HOUR = 3_600_000
FIRST_SEED = int(os.environ.get("HEARTH_SEED", "1"))
SEEDS = range(FIRST_SEED, FIRST_SEED + int(os.environ.get("HEARTH_ROUNDS", sweep(20, 200))))


class HistorySite(WorksSite):
    def setUp(self) -> None:
        super().setUp()
        for number in (1, 2, 3):
            song(self.music / f"Audiobooks/Saga/{number}.flac", "anullsrc=r=8000:cl=mono:d=300",
                 title=f"Part {number}", album="Saga", artist="Ben", track=number)
            self.write(f"Series/Tides/Tides S01E0{number}.mkv")
        for title, album in (("Anchor", "Shore"), ("Daisy", "Meadow")):
            self.write(f"Songs/{title}.flac", title=title, album=album, artist="Ann")
        self.add("Films/Salt (2010).mkv")
        self.ids = {each["title"]: each["id"] for each in self.everything()}
        self.numbers = itertools.count(1)

    def everything(self) -> list[Json]:
        views = ("tracks", "albums", "films", "series", "episodes")
        return [each for name in views for each in self.pc.view(name)]

    def change(self, title: str, what: str, body: Json | None = None, age_ms: int = 0) -> str:
        """`what` is a method and the last part of a path. Returns the change's id."""
        method, path = what.split()
        change = f"{'d0' * 8}{next(self.numbers):016x}"
        query = f"changeId={change}" + (f"&ageMs={age_ms}" if age_ms else "")
        self.pc.call(method, f"items/{self.ids[title]}/{path}?{query}", body)
        return change

    def place(self, title: str, seconds: int, age_ms: int = 0) -> str:
        return self.change(title, "PUT position", {"positionMs": 1000 * seconds}, age_ms)

    def queue(self, *titles: str, query: str = "", **more: int) -> None:
        items = [self.ids[each] for each in titles]
        self.pc.call("PUT", f"queue?{query}", {"items": items, **more})

    def history(self) -> list[Json]:
        entries: list[Json] = self.pc.call("GET", "history?limit=500")["entries"]
        return entries

    def story(self) -> list[tuple[str, str]]:
        return [(each["kind"], each["item"]["title"]) for each in self.history()]

    def undo(self, entry: Json) -> None:
        self.pc.call("POST", f"items/{entry['item']['id']}/undo", {"change": entry["id"]})

    def marks(self) -> dict[str, list[object]]:
        names = ("playCount", "playedAt", "positionMs", "favouriteAt", "rating", "hiddenFromNextUp")
        return {each["title"]: [each.get(name) for name in names] for each in self.everything()}


class UndoTest(HistorySite):
    def test_a_book_returns_to_its_part_and_the_saved_queue_follows(self) -> None:
        self.place("Part 3", 120)
        before = self.marks()
        self.queue("Part 1", "Part 2", "Part 3")
        self.place("Part 1", 3)
        jump = self.history()[0]
        self.assertEqual((jump["kind"], jump["item"]["title"], jump["file"]["title"],
                          jump["positionMs"]), ("jump", "Saga", "Part 3", 120_000))
        self.pc.up("--standalone", "--media", self.music).settle()
        self.undo(jump)
        self.assertEqual(self.marks(), before)
        queue = self.pc.call("GET", "queue")
        self.assertEqual((queue["index"], queue["positionMs"]), (2, 120_000))

    def test_every_pair_of_changes_is_undone_exactly_and_so_is_an_undo(self) -> None:
        changes: list[tuple[str, str, Json | None]] = [
            ("Tides", "PUT watched", None), ("Tides", "DELETE watched", None),
            ("Episode 2", "POST plays", None), ("Episode 2", "PUT position", {"positionMs": 0}),
            ("Episode 3", "PUT position", {"positionMs": 90_000}), ("Tides", "DELETE hidden", None),
            ("Tides", "DELETE favourite", None), ("Tides", "PUT rating", {"rating": 1}),
            ("Saga", "PUT watched", None), ("Part 1", "PUT position", {"positionMs": 2000})]
        self.change("Episode 1", "POST plays")
        self.place("Episode 2", 60)
        self.place("Part 3", 120)
        for what, body in (("hidden", None), ("favourite", None), ("rating", {"rating": 4})):
            self.change("Tides", f"PUT {what}", body)
        before = self.marks()
        for pair in itertools.combinations(changes, 2):
            known = {each["id"] for each in self.history()}
            for each in pair:
                self.change(*each)
            after = self.marks()
            due = [each for each in self.history() if each["id"] not in known]
            for entry in due:
                self.undo(entry)
            self.assertEqual(self.marks(), before, pair)
        for entry in self.history()[:len(due)]:
            self.undo(entry)
        self.assertEqual(self.marks(), after)

    def test_an_undo_leaves_other_marks_and_a_later_place_alone(self) -> None:
        self.place("Salt", 600, 3 * HOUR)
        tick = self.change("Salt", "PUT watched", age_ms=2 * HOUR)
        self.pc.call("PUT", f"items/{self.ids['Salt']}/position", {"positionMs": 900_000})
        self.change("Salt", "PUT rating", {"rating": 5})
        self.change("Salt", "POST undo", {"change": tick}, HOUR)
        count, _, position, _, rating, _ = self.marks()["Salt"]
        self.assertEqual((count, position, rating), (None, 900_000, 5))

    def test_a_replaced_queue_returns_with_its_list(self) -> None:
        morning = self.playlist({"id": self.ids["Daisy"]}, {"id": self.ids["Anchor"]})
        self.queue("Daisy", "Anchor", query=f"list={morning}")
        self.queue("Daisy", "Anchor", index=1, positionMs=500)
        self.queue("Part 1")
        lists = [each.get("list", {}).get("id") for each in self.history()]
        self.assertEqual(lists, [None, morning])
        self.undo(self.history()[0])
        self.assertEqual(self.titles("queue"), ["Daisy", "Anchor"])
        self.assertEqual(self.pc.call("GET", "queue")["index"], 1)
        self.assertEqual(self.history()[0]["list"]["id"], morning)

    def test_a_book_that_is_marked_as_finished_begins_anew(self) -> None:
        self.change("Part 3", "POST plays", age_ms=HOUR)
        self.place("Part 2", 100)
        self.change("Saga", "PUT watched")
        queued = self.pc.call("GET", f"items/{self.ids['Saga']}/queue")
        self.assertEqual((queued["index"], queued["positionMs"]), (0, 0))
        self.assertEqual(self.titles("continue"), [])


class BoundsTest(HistorySite):
    def test_playing_on_adds_nothing(self) -> None:
        for step, seconds in enumerate(range(250, 300, 10)):
            self.place("Part 1", seconds, 60_000 - 10_000 * step)
        self.change("Part 1", "POST plays", age_ms=10_000)
        self.place("Part 2", 10)
        self.change("Anchor", "POST plays")
        self.assertEqual(self.story(), [("start", "Saga")])

    def test_it_keeps_200_entries_and_gives_them_in_pages(self) -> None:
        changes = [self.change("Anchor", "PUT rating", {"rating": at % 5}) for at in range(205)]
        first = self.pc.call("GET", "history?limit=150")
        rest = self.pc.call("GET", f"history?limit=150&cursor={first['next']}")
        listed = [each["id"] for each in first["entries"] + rest["entries"]]
        self.assertEqual(listed, changes[:4:-1])
        self.assertNotIn("next", rest)
        undo = f"items/{self.ids['Anchor']}/undo"
        self.pc.call("POST", undo, {"change": changes[0]}, 404)
        self.pc.call("POST", undo, {"change": "soon"}, 400)
        self.pc.call("GET", "history?cursor=soon", status=400)

    def test_a_run_of_skips_after_a_resume_leads_back_to_where_it_began(self) -> None:
        self.place("Salt", 700, 2 * HOUR)
        for press in range(1, 9):
            self.place("Salt", 700 + 30 * press, HOUR - 500 * press)
        (jump,) = (each for each in self.history() if each["kind"] == "jump")
        self.assertEqual((jump["positionMs"], jump.get("others")), (700_000, None))
        self.undo(jump)
        self.assertEqual(self.marks()["Salt"][2], 700_000)

    def test_a_run_of_skips_from_the_first_minute_leads_back_to_the_beginning(self) -> None:
        for press in range(2, 9):  # A player saves no place at 0:04 and 0:34.
            self.place("Salt", 4 + 30 * press, HOUR - 500 * press)
        (jump,) = (each for each in self.history() if each["kind"] == "jump")
        self.assertEqual(jump.get("positionMs", 0), 0)
        self.undo(jump)
        self.assertNotIn("Salt", self.titles("resume"))

    def test_one_kind_of_entry_makes_room_among_its_own(self) -> None:
        for title, album in (("Anchor", "Shore"), ("Daisy", "Meadow")):
            self.queue(title, query=f"list={self.ids[album]}&ageMs={9 * HOUR}")
        self.change("Tides", "PUT watched", age_ms=9 * HOUR)
        before = self.history()
        for at in range(210):
            self.place("Salt", 100 + 900 * (at % 2), 8 * HOUR - 60_000 * at)
        self.pc.up("--standalone", "--media", self.music).settle()
        after = self.history()
        self.assertEqual((len(after), after[-3:]), (200, before))

    def test_favourites_that_are_removed_together_return_together(self) -> None:
        for what, age_ms in (("PUT", 2 * HOUR), ("DELETE", HOUR)):
            for title in ("Anchor", "Daisy", "Salt"):
                self.change(title, f"{what} favourite", age_ms=age_ms)
        self.assertEqual(self.history()[0]["others"], 2)
        self.undo(self.history()[0])
        self.assertEqual(sorted(self.titles("favourites")), ["Anchor", "Daisy", "Salt"])

    def test_it_is_private_keeps_to_the_folders_and_is_erased(self) -> None:
        ben = self.limit_ben("Films", "Series")
        own = self.change("Salt", "PUT watched")
        self.assertEqual(ben("history"), {"entries": []})
        self.assertEqual(ben(f"items/{self.ids['Salt']}/undo", {"change": own})["status"], 404)
        for title in ("Salt", "Episode 1"):
            ben(f"items/{self.ids[title]}/plays", {"playedAt": "2020-01-01T00:00:00Z"})
        self.assertEqual((len(ben("history")["entries"]), len(self.history())), (2, 1))
        self.pc.ask("person", "limit", "Ben", "--folder", self.music / "Films")
        for entries in (ben("history")["entries"], ben("personal")["history"]):
            self.assertEqual([each["item"]["title"] for each in entries], ["Salt"])
        self.pc.call("POST", "persons/erase", {"name": "Ben"}, 204)
        self.assertEqual(ben("history"), {"entries": []})

    def test_an_export_with_a_history_is_imported_without_a_remark(self) -> None:
        self.place("Salt", 60)
        exported = self.pc.call("GET", "personal")
        self.assertEqual([each["kind"] for each in exported["history"]], ["start"])
        self.assertEqual(self.pc.call("POST", "personal", exported), {"missing": []})

    def test_it_follows_a_renamed_folder(self) -> None:
        self.place("Episode 2", 60)
        before = self.marks()["Episode 2"]
        self.change("Tides", "DELETE watched")
        self.move("Series", "Shows")
        self.undo(self.history()[0])
        self.assertEqual(self.marks()["Episode 2"], before)


class ForgettingTest(HistorySite):
    def test_a_removed_entry_and_a_cleared_history_leave_all_marks_and_no_trace(self) -> None:
        self.queue("Daisy", query=f"list={self.ids['Meadow']}")
        self.queue("Anchor", query=f"list={self.ids['Shore']}")
        self.place("Salt", 60)
        self.change("Episode 1", "POST plays")
        marks = {title: [count, None, *rest] for title, (count, _, *rest) in self.marks().items()}
        self.pc.call("POST", "history/remove", {"changes": [self.history()[-1]["id"]]}, 204)
        self.assertEqual([title for _, title in self.story()], ["Episode 1", "Salt", "Anchor"])
        self.assertNotRegex(str(self.pc.call("GET", "personal")), "Daisy|Meadow")
        self.pc.call("POST", "history/remove", {"changes": ["soon"]}, 400)
        self.pc.call("DELETE", "history", status=204)
        self.pc.up("--standalone", "--media", self.music).settle()
        self.assertEqual((self.history(), self.marks()), ([], marks))
        self.assertNotIn("history", self.pc.call("GET", "personal"))

    def test_no_interface_dates_a_play_from_before_the_clearing(self) -> None:
        app = self.pc.call("POST", "app-passwords", {"name": "App"}, 201)
        rules = {"all": [{"inTheLast": {"lastplayed": 7}}]}
        smart = self.pc.call("POST", "playlists", {"name": "Lately", "rules": rules}, 201)["id"]

        def listed() -> list[list[str]]:
            recent = self.pc.at_public(f"/rest/getAlbumList2?type=recent&u={app['user']}"
                                       f"&p={app['password']}&v=1.16.1&c=t")[2].decode()
            chosen = self.children(smart)
            return [sorted(self.titles("history")), sorted(self.titles("played-albums")),
                    sorted(re.findall(r'<album [^>]*\bname="(\w+)"', recent)),
                    [each["title"] for each in chosen]]

        self.change("Anchor", "POST plays")
        self.place("Salt", 60)
        self.assertEqual(listed(), [["Anchor", "Salt"], ["Shore"], ["Shore"], ["Anchor"]])
        self.pc.call("DELETE", "history", status=204)
        self.change("Daisy", "POST plays", age_ms=HOUR)  # A phone was offline.
        self.assertEqual(listed(), [[], [], [], []])
        exported = self.pc.call("GET", "personal")["marks"]
        self.assertNotIn("playedAt", str([exported, self.everything()]))
        self.assertCountEqual([each.get("playCount") or each["positionMs"] for each in exported],
                              [1, 1, 60_000])
        self.change("Anchor", "POST plays")
        self.assertEqual(listed(), [["Anchor"], ["Shore"], ["Shore"], ["Anchor"]])

    def test_what_is_continued_outlasts_the_clearing(self) -> None:
        self.change("Tides", "PUT watched", age_ms=4 * HOUR)
        self.change("Episode 1", "POST plays", age_ms=3 * HOUR)
        self.place("Salt", 60, 2 * HOUR)
        self.change("Part 1", "POST plays", age_ms=HOUR)
        self.pc.call("DELETE", "history", status=204)
        self.assertEqual(self.titles("continue"), ["Part 2", "Salt", "Episode 2"])

    def test_a_cleared_album_leaves_recent_music_until_it_is_played_again(self) -> None:
        query = f"list={self.ids['Shore']}"
        self.queue("Anchor", "Anchor", query=query)
        self.pc.call("DELETE", "history", status=204)
        self.queue("Anchor", "Anchor", query=query, positionMs=100)
        self.assertNotIn("Shore", self.titles("continue"))
        self.queue("Anchor", "Anchor", query=query, index=1)
        self.assertIn("Shore", self.titles("continue"))

    def test_a_person_removes_only_their_own_entries(self) -> None:
        ben = self.limit_ben("Films")
        own = self.change("Salt", "PUT watched")
        ben("history/remove", {"changes": [own]})
        self.assertEqual(self.story(), [("watched", "Salt")])


class LateChangeTest(HistorySite):
    def late(self, device: str, age_ms: int, request: str, body: Json | None = None,
             status: int = 200) -> None:
        """`device` is one hexadecimal digit, and `request` a method and a path."""
        method, path = request.split()
        query = f"changeId={device * 16}{next(self.numbers):016x}&ageMs={age_ms}"
        self.pc.call(method, f"{path}{'&' if '?' in path else '?'}{query}", body, status)

    def start(self, device: str, age_ms: int, album: str, title: str) -> None:
        self.late(device, age_ms, f"PUT queue?list={self.ids[album]}", {"items": [self.ids[title]]})

    def test_a_late_clearing_removes_only_what_is_older(self) -> None:
        self.change("Episode 1", "POST plays", age_ms=3 * HOUR)
        self.queue("Anchor", query=f"list={self.ids['Shore']}")
        self.change("Anchor", "POST plays")
        self.late("a", HOUR, "DELETE history", status=204)
        self.late("b", 2 * HOUR, f"PUT items/{self.ids['Salt']}/watched")
        self.assertEqual((self.story(), self.titles("history")),
                         ([("queue", "Anchor")], ["Anchor"]))

    def test_overruled_queues_reach_the_history_once_and_leave_the_queue_alone(self) -> None:
        self.queue("Part 1")
        self.start("a", 3 * HOUR, "Shore", "Anchor")
        self.start("a", 2 * HOUR, "Meadow", "Daisy")
        self.start("a", HOUR, "Meadow", "Daisy")
        self.pc.up("--standalone", "--media", self.music).settle()
        self.assertEqual(self.story(), [("queue", each) for each in ("Daisy", "Anchor", "Part 1")])
        self.assertEqual(self.titles("continue"), ["Meadow", "Shore"])
        self.undo(self.history()[0])
        self.assertEqual(self.titles("queue"), ["Part 1"])

    def test_late_languages_give_way(self) -> None:
        self.pc.call("PUT", "languages", {"sound": "de"})
        self.late("a", HOUR, "PUT languages", {"sound": "fr"})
        self.assertEqual(self.pc.call("PUT", f"items/{self.ids['Salt']}/tracks", {})
                         ["languages"]["sound"], "de")

    def test_drawn_edits_of_a_playlist_undo_no_later_ones(self) -> None:
        for seed in SEEDS:
            with self.subTest(seed=seed):
                self.edit_on_three_devices(random.Random(seed))

    def edit_on_three_devices(self, chance: random.Random) -> None:
        """Each device sends its own changes in order, but the devices take turns at random."""
        playlist = self.playlist()
        path = f"playlists/{playlist}"
        devices = chance.choices("abc", k=8)
        ages = {one: [(9 - at) * HOUR for at, each in enumerate(devices) if each == one]
                for one in "abc"}
        chance.shuffle(devices)
        expected: Json = {"name": "List", "comment": None, "shared": False, "items": []}
        newest: dict[str, int] = {}  # The least age of an edit of each field, and of any.
        for device in devices:
            age = ages[device].pop(0)
            field = chance.choice([*expected, *expected, "replace", "delete"])
            stamped = {"replace": "items", "delete": "any"}.get(field, field)
            is_latest = age < newest.get(stamped, 99 * HOUR)
            title = chance.choice(["Anchor", "Daisy"])
            entries = {"items": [self.ids[title]]}
            if field == "delete":
                self.late(device, age, f"DELETE {path}", status=204 if is_latest else 409)
                if is_latest:
                    self.pc.call("GET", f"items/{playlist}", status=404)
                    return
            elif field == "replace":
                self.late(device, age, f"PUT {path}/items", entries, 200 if is_latest else 409)
                expected["items"] = [title] if is_latest else expected["items"]
            elif field == "items":
                self.late(device, age, f"POST {path}/items", entries)
                expected["items"].append(title)
            else:
                value = chance.random() < 0.5 if field == "shared" else f"{device} {age}"
                self.late(device, age, f"PATCH {path}", {field: value})
                if is_latest or value is False:  # The end of sharing is never too late.
                    expected[field] = value
            if is_latest:
                newest |= {stamped: age, "any": min(age, newest.get("any", age))}
            now = self.pc.call("GET", f"items/{playlist}")
            self.assertEqual({"name": now["title"], "comment": now.get("comment"),
                              "shared": now.get("shared", False),
                              "items": [each["title"] for each in self.children(playlist)]},
                             expected)
        self.pc.call("DELETE", path, status=204)  # A change without an age always applies.


class ContinueTest(HistorySite):
    def test_the_latest_work_is_first_and_music_follows_all_works(self) -> None:
        self.place("Salt", 60, 2 * HOUR)
        self.change("Episode 1", "POST plays", age_ms=HOUR)
        self.queue("Anchor", query=f"list={self.ids['Shore']}")
        self.assertEqual(self.titles("continue"), ["Episode 2", "Salt", "Shore"])
        self.place("Salt", 70)
        self.assertEqual(self.titles("continue"), ["Salt", "Episode 2", "Shore"])

    def test_an_album_or_a_playlist_is_offered_only_if_it_was_started_as_such(self) -> None:
        morning = self.playlist({"id": self.ids["Daisy"]})
        self.queue("Daisy", query=f"list={morning}&ageMs={HOUR}")
        self.queue("Anchor", query=f"list={self.ids['Shore']}")
        self.change("Daisy", "POST plays")
        self.assertEqual(self.titles("continue"), ["Shore", "List"])

    def test_a_book_is_offered_at_its_next_file_until_it_is_hidden(self) -> None:
        self.change("Part 1", "POST plays")
        self.assertEqual(self.titles("continue"), ["Part 2"])
        self.change("Saga", "PUT hidden")
        self.assertEqual(self.titles("continue"), [])
        self.change("Part 2", "POST plays")
        self.assertEqual(self.titles("continue"), ["Part 3"])
        self.change("Part 3", "POST plays")
        self.assertEqual(self.titles("continue"), [])


if __name__ == "__main__":
    unittest.main(verbosity=2)
