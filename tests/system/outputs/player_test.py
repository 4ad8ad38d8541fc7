"""The player of a home's outputs, with a screen and with a DLNA renderer."""

import concurrent.futures
import contextlib
import functools
import json
import pathlib
import shutil
import tempfile
import time
import unittest

from access.streams import token_in
from cluster import timed, wait_for
from outputs import player_rules
from outputs.limited_orders import RendererOrderTests
from outputs.player_rules import RULES
from outputs.screen_site import ScreenSite
from outputs.still_outputs import Renderer, Screen
from suite import sweep

PHONE_WAITS_S = 0.2  # How long a phone has been waiting when the output changes.


@functools.cache
def made_library():
    media = pathlib.Path(unittest.enterModuleContext(tempfile.TemporaryDirectory()))
    player_rules.make_library(media)
    return media


class PlayerSite(ScreenSite):
    @classmethod
    def make_media(cls, media):
        shutil.copytree(made_library(), media)
        return player_rules.FILES - 1  # DLNA does not list the trailer.

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.home.ask("screen", "phones", "on")
        cls.ids = {}
        cls.learn_ids("items")
        for view in ("albums", "audiobooks", "series", "months"):
            cls.ids.update({each["title"]: each["id"] for each in cls.home.view(view)})

    @classmethod
    def learn_ids(cls, path):
        for item in cls.home.call("GET", path)["items"]:
            cls.ids.setdefault(item["title"], item["id"])
            if item["kind"] == "container":
                cls.learn_ids(f"items?parent={item['id']}")

    def forget_progress(self):
        for folder in self.library("items")["items"]:
            self.library(f"items/{folder['id']}/watched", "DELETE")

    def prepare(self, row):
        self.forget_progress()
        for title in row.get("watched", []):
            self.library(f"items/{self.ids[title]}/watched", "PUT")
        for title, seconds in row.get("places", {}).items():
            self.library(f"items/{self.ids[title]}/position", "PUT", {"positionMs": seconds * 1000})

    def assert_queued(self, row, queue, position_ms):
        self.assertEqual(([each["title"] for each in queue["items"]], queue["index"]),
                         (row["titles"], row["index"]))
        self.assertAlmostEqual(position_ms / 1000, row.get("positionS", 0), delta=10)


class ItemQueueTest(PlayerSite):
    def test_the_table_of_queues(self):
        for row in RULES["queues"]:
            with self.subTest(row["name"]):
                self.prepare(row)
                item, day = self.ids[row["play"]], row.get("day", "")
                queue = self.library(f"items/{item}/queue?day={day}")
                self.assert_queued(row, queue, queue["positionMs"])

    def test_items_carry_the_bounds_of_the_table_of_progress(self):
        for row in RULES["progress"]:
            item, left_ms = self.library(f"items/{self.ids[row['file']]}"), row["leftAtS"] * 1000
            played = left_ms >= item.get("playedFromMs", float("inf"))
            keeps_place = not played and left_ms >= item.get("resumeFromMs", float("inf"))
            self.assertEqual((played, keeps_place), (row["played"], row["placeS"] > 0), row["name"])

    def test_a_link_queues_only_what_it_shows(self):
        for shared, played, length in (("Storm", "Storm", 1), ("Harbour", "Storm", 4),
                                       ("Holiday", "Holiday", 4), ("Prologue", "Prologue", 1)):
            link = token_in(self.library("links", "POST", {"item": self.ids[shared]})["url"])
            items = f"/api/v1/shared/{link}/items"
            self.assertEqual(len(self.json(f"{items}/{self.ids[played]}/queue")["items"]), length)
            self.assertEqual(self.status(f"{items}/{self.ids['Tones']}/queue"), 404)

    def test_a_queue_is_narrowed_by_kind_and_limit(self):
        queue = self.library(f"items/{self.ids['Tones']}/queue?kind=audio&limit=2")
        self.assertEqual((len(queue["items"]), queue["truncated"]), (2, True))
        queue = self.library(f"items/{self.ids['Return']}/queue?limit=1")
        self.assertEqual((queue["items"][0]["title"], queue["index"]), ("Return", 0))

    def test_bad_queries_are_refused(self):
        path = f"/api/v1/homes/{self.home_id}/items/{self.ids['Holiday']}/queue?"
        for query, status in (("kind=audio", 404), ("kind=container", 400), ("limit=0", 400),
                              ("day=2023-02-30", 400), ("day=2023-08-07", 404), ("resume=1", 400),
                              (f"from={self.ids['One']}", 404)):
            self.assertEqual(self.status(path + query, self.phone), status, query)


class OutputTests:
    """`output` is the stand-in, and `path` its route. `plugged_in` is closed to make it vanish."""

    def call(self, tail="", method="GET", phone=None, **body):
        return self.json(self.path + tail, phone or self.phone, method, body or None)

    def refusal(self, tail, method="POST", **body):
        with self.open(self.path + tail, self.phone, method, body or None) as answer:
            return answer.status, json.loads(answer.read())

    def start(self, title, **more):
        return self.call("/play", "POST", home=self.home_id, item=self.ids[title], **more)

    def start_list(self, titles, phone=None, **more):
        items = [self.ids[each] for each in titles]
        return self.call("/play", "POST", phone, home=self.home_id, items=items, **more)

    def edit(self, titles=None, **more):
        if titles is not None:
            more["items"] = [self.ids[each] for each in titles]
        return self.call("/queue", "PUT", revision=self.call("/queue")["revision"], **more)

    def reach(self, seconds):
        self.output.reach(seconds)
        wait_for("the position", lambda: self.call()["positionMs"] >= seconds * 1000, pause=0.2)

    def finish_track(self):
        self.reach(self.call()["durationMs"] // 1000 - 1)
        self.output.reach(0, "ended")

    def hears(self, title):
        wait_for(title, lambda: self.output.title() == title)

    def follow_until(self, state):
        def follow():
            answers.append(self.call(f"?after={answers[-1]['version']}"))
            return answers[-1]["state"] == state and answers[-1]

        answers = [{"version": 0}]
        return wait_for(state, follow, pause=0)

    def test_a_list_starts_at_its_index_and_place(self):
        now = self.start_list(("Three", "One", "Two"), index=1, positionMs=40_000)
        self.assertEqual((now["state"], now["item"]["title"], now["own"]), ("playing", "One", True))
        self.assertAlmostEqual(now["positionMs"], 40_000, delta=5000)
        self.assertEqual(self.status(now["item"]["mediaUrl"], self.phone), 200)

    def test_a_paused_queue_waits_for_resume(self):
        now = self.start("Tones", paused=True, positionMs=40_000)
        self.assertEqual((now["state"], now["positionMs"]), ("paused", 40_000))
        now = self.call("/resume", "POST")
        self.assertEqual((now["state"], now["positionMs"] // 10_000), ("playing", 4))

    def saved_titles(self, phone=None):
        return [item["title"] for item in self.library("views/queue", phone=phone)["items"]]

    def test_an_edit_around_the_track_does_not_interrupt_it(self):
        self.start("Tones")
        self.reach(60)
        for change, index in (({"titles": ["Three", "Suite", "One"]}, 2), ({"shuffle": True}, 0),
                              ({"shuffle": False}, 2)):
            now = self.edit(**change)
            self.assertEqual((now["index"], now["state"], now["positionMs"] >= 60_000),
                             (index, "playing", True))

    def test_an_announced_track_is_withdrawn_when_it_no_longer_follows(self):
        self.start("Tones")
        self.reach(165)
        wait_for("the announcement", lambda: self.output.announced() == "Two")
        self.edit(["One", "Three"])
        wait_for("the other one", lambda: self.output.announced() == "Three")
        self.edit(["One"])
        wait_for("its withdrawal", lambda: not self.output.announced())

    def test_a_queue_on_repeat_begins_again(self):
        self.start("Tones", index=2, repeat="all")
        self.finish_track()
        self.hears("One")

    def test_a_book_ignores_repeat_and_the_old_place_of_its_next_file(self):
        self.prepare({"places": {"Epilogue": 100}})
        self.start("Saga", index=0, repeat="one", paused=True)
        self.assertLess(self.call("/next", "POST")["positionMs"], 10_000)
        self.finish_track()
        self.follow_until("finished")

    def test_a_slide_show_goes_from_a_photo_to_a_clip_to_a_photo(self):
        self.start("2023-08")
        self.hears("VID_20230805_120000")
        self.finish_track()
        self.hears("IMG_20230805_150000")

    def test_the_sleep_timer_waits_for_the_end_of_the_track(self):
        self.start("Tones")
        self.assertEqual(self.call("/sleep", "PUT", afterTrack=True)["sleep"], {"afterTrack": True})
        self.finish_track()
        self.assertEqual(self.follow_until("paused")["item"]["title"], "Two")

    def test_the_table_of_steps(self):
        for row in RULES["steps"]:
            with self.subTest(row["name"]):
                earlier = self.kind == "screen" and self.output.url
                self.start_list(("One", row["file"], "Two"), paused=True, index=1,
                                positionMs=row["atS"] * 1000)
                if self.kind == "screen":
                    # The home answers a paused start before the page has its orders.
                    self.output.wait_for_track(row["file"], earlier)
                    self.output.report(key=row["key"])
                    now, wanted = self.call(), row["to"]
                else:
                    now = self.call(f"/{row['key']}", "POST")
                    wanted = row.get("requestTo", row["to"])
                if wanted == "track":
                    self.assertEqual(now["index"], 2 if row["key"] == "next" else 0)
                else:
                    self.assertEqual((now["index"], now["positionMs"] // 1000), (1, wanted))

    def test_stop_empties_the_queue_and_resume_plays_it_anew(self):
        self.start("Tones", index=1)
        now = self.call("/stop", "POST")
        self.assertEqual((now["state"], now["length"]), ("stopped", 0))
        self.assertEqual(self.refusal("/next")[0], 404)
        self.assertEqual(self.call("/resume", "POST")["item"]["title"], "Two")

    def test_a_pause_at_the_output_answers_a_waiting_phone(self):
        version = self.start("Tones")["version"]
        with concurrent.futures.ThreadPoolExecutor() as phone:
            waiting = phone.submit(self.call, f"?after={version}")
            time.sleep(PHONE_WAITS_S)
            with timed(f"{self.kind}.pause_shown_s", 1):
                self.output.reach(1, "paused")
                waiting.result()
                self.follow_until("paused")

    def test_a_vanished_output_is_gone_with_its_last_place(self):
        self.start("Tones", index=1)
        self.reach(60)
        self.plugged_in.close()
        with timed(f"{self.kind}.gone_with_its_place_s", 10):
            now = self.follow_until("gone")
        self.assertEqual((now["item"]["title"], now["positionMs"] // 1000), ("Two", 60))
        status, problem = self.refusal("", "GET")
        self.assertEqual((status, problem["playback"]["index"]), (503, 1))
        self.assertEqual(len(self.call("/queue")["items"]), 3)


class AllTests(OutputTests):
    """The player decides these by itself, so the quick command runs them with one output."""

    def test_the_table_of_progress(self):
        for row in RULES["progress"]:
            with self.subTest(row["name"]):
                self.forget_progress()
                self.start(row["file"])
                self.reach(row["leftAtS"])
                self.call("/stop", "POST")
                item = self.library(f"items/{self.ids[row['file']]}")
                self.assertEqual((item.get("playCount", 0), "positionMs" in item),
                                 (int(row["played"]), row["placeS"] > 0))
                self.assertAlmostEqual(item.get("positionMs", 0) / 1000, row["placeS"], delta=10)

    def test_the_table_of_queues(self):
        for row in RULES["queues"]:
            with self.subTest(row["name"]):
                self.call("/stop", "POST")
                self.prepare(row)
                now = self.start(row["play"], day=row.get("day", ""))
                self.assert_queued(row, self.call("/queue"), now["positionMs"])

    def test_the_table_of_languages(self):
        self.addCleanup(self.library, "languages", "PUT", {"sound": ""})
        for row in RULES["languages"]:
            with self.subTest(row["name"]):
                self.library("languages", "PUT", {"sound": "", **row["languages"]})
                now = self.start(row["file"])
                self.assertEqual((now["soundNumber"], now["subtitleNumber"]),
                                 (row["soundNumber"], row["subtitleNumber"]))

    def test_a_song_that_the_phone_has_counted_is_not_counted_again(self):
        self.forget_progress()
        self.library(f"items/{self.ids['Two']}/plays", "POST")
        self.start("Two", positionMs=120_000)
        self.call("/stop", "POST")
        self.assertEqual(self.library(f"items/{self.ids['Two']}")["playCount"], 1)

    def test_of_two_edits_of_one_revision_one_is_refused(self):
        revision = self.start("Tones")["revision"]

        def add(title):
            return self.refusal("/queue", "PUT", revision=revision,
                                items=[self.ids["One"], self.ids[title]])[0]

        titles = ("Suite", "Three")
        with concurrent.futures.ThreadPoolExecutor() as phones:
            statuses = dict(zip(phones.map(add, titles), titles, strict=True))
        self.assertEqual(set(statuses), {200, 409})
        self.assertEqual(self.call("/queue")["ids"], [self.ids["One"], self.ids[statuses[200]]])

    def test_of_two_starts_on_one_empty_queue_the_later_is_refused(self):
        self.start("Tones")
        revision = self.call("/stop", "POST")["revision"]
        self.start("Suite", revision=revision, paused=True)
        status, problem = self.refusal("/play", home=self.home_id, item=self.ids["One"],
                                       revision=revision)
        self.assertEqual((status, problem["code"]), (409, "queue_changed"))
        self.assertEqual(self.call("/queue")["ids"], [self.ids["Suite"]])

    def test_a_slide_show_leaves_the_saved_queue_alone(self):
        self.library("queue", "PUT", {"items": [self.ids["Suite"]]})
        self.start("2023-08")
        self.call("/next", "POST")
        self.call("/stop", "POST")
        self.assertEqual(self.saved_titles(), ["Suite"])

    def test_an_edit_from_before_the_track_changed_is_refused(self):
        revision = self.start("Tones")["revision"]
        self.call("/next", "POST")
        status, problem = self.refusal("/queue", "PUT", revision=revision, repeat="all")
        self.assertEqual((status, problem["code"]), (409, "queue_changed"))

    def test_the_next_entry_takes_over_from_a_removed_one(self):
        self.start("Tones")
        self.edit(["Two", "Three"])
        self.hears("Two")

    def test_an_episode_is_followed_by_the_next(self):
        self.start("Calm")
        self.finish_track()
        wait_for("the next episode", lambda: "Return" in (self.output.title() or ""))

    def test_the_sleep_timer_pauses(self):
        self.start("Tones")
        self.call("/sleep", "PUT", afterMs=300)
        self.assertNotIn("sleep", self.follow_until("paused"))

    def test_the_sleep_timer_follows_a_seek_to_the_end_of_that_chapter(self):
        self.start("Tale", positionMs=100_000)
        self.assertEqual(self.call("/sleep", "PUT", afterChapter=True)["sleep"],
                         {"afterChapter": True})
        self.call("/seek", "POST", positionMs=1_196_000)
        wait_for("the seek", lambda: self.output.second() >= 1196)
        self.output.reach(1200)
        self.assertNotIn("sleep", self.follow_until("paused"))
        self.assertEqual(self.call()["positionMs"], 1_200_000)

    def test_it_asks_after_some_episodes_that_nobody_has_touched(self):
        def watch(index):
            self.finish_track()
            wait_for("the next episode", lambda: (now := self.call())["index"] > index
                     and now["state"] != "starting")

        self.forget_progress()
        self.start_list(("Making of", "Pilot", "Storm", "Calm", "Return"))
        watch(0)
        self.call("/volume", "PUT", volume=50)
        for index in range(1, 1 + RULES["untouchedEpisodesMax"]):
            self.assertNotIn("asksIfWatching", self.call())
            watch(index)
        now = self.follow_until("paused")
        self.assertEqual((now["asksIfWatching"], now["item"]["title"], "playCount" in now["item"]),
                         (True, "Return", False))
        now = self.call("/resume", "POST")
        self.assertEqual((now["state"], "asksIfWatching" in now), ("playing", False))

    def test_bad_input_leaves_the_queue_alone(self):
        revision, one = self.start("Tones")["revision"], self.ids["One"]
        for body, status in (({"items": []}, 400), ({"items": [one], "index": 1}, 400),
                             ({"items": [one], "item": one}, 400), ({"items": [""]}, 400),
                             ({"items": ["f" * 32]}, 404), ({"items": [self.ids["Tones"]]}, 400),
                             ({"items": [one] * 10_001}, 400), ({"item": one, "index": 1}, 400),
                             ({"item": one, "repeat": "twice"}, 400)):
            self.assertEqual(self.refusal("/play", home=self.home_id, **body)[0], status, body)
        for body, status in (({"index": 3}, 400), ({"items": [one, "f" * 32]}, 404),
                             ({"items": [self.ids["Tones"]]}, 404), ({"items": [one, ""]}, 400)):
            refused, _ = self.refusal("/queue", "PUT", revision=revision, **body)
            self.assertEqual(refused, status, body)
        self.assertEqual((self.call()["revision"], self.output.title()), (revision, "One"))


class ScreenPlayerTest(AllTests, PlayerSite):
    kind = "screen"

    def setUp(self):
        super().setUp()
        self.connect()

    def connect(self):
        self.plugged_in = self.enterContext(contextlib.ExitStack())
        self.output = self.plugged_in.enter_context(Screen(self.home.public))
        screen = self.json("/api/v1/screens", self.phone, "POST", {"code": self.output.code})
        self.path = f"/api/v1/renderers/{screen['id']}"
        self.output.start()
        # A page whose screen ends stops at once, and not at its next event.
        self.addCleanup(self.status, f"/api/v1/screens/{screen['id']}", self.phone, "DELETE")

    def test_after_stop_no_key_of_the_screen_starts_or_saves_anything(self):
        self.start("Tones")
        self.call("/stop", "POST")
        self.library("queue", "PUT", {"items": [self.ids["Suite"]]})
        for key in ("next", "previous", "seek", "stop"):
            self.output.report(key=key)
        self.assertEqual((self.call()["length"], self.library("queue")["childCount"]), (0, 1))

    def test_a_limit_holds_for_a_queue_that_plays(self):
        self.phone = self.home.sign_in("Cleo")
        self.connect()
        self.start("Tones")
        self.home.ask("person", "limit", "Cleo", "--folder", "Books")
        told = json.dumps([self.call(), self.call("/queue"), self.refusal("/next"), self.call()])
        for title in ("One", "Two", "Three"):
            self.assertNotIn(title, told)
            self.assertNotIn(self.ids[title], told)


class RendererPlayerTest(sweep(OutputTests, AllTests), RendererOrderTests, PlayerSite):
    kind = "renderer"

    def setUp(self):
        super().setUp()
        self.plugged_in = self.enterContext(contextlib.ExitStack())
        mimes = ["audio/flac", "video/mp4", "video/x-matroska", "image/jpeg"]
        self.output = self.plugged_in.enter_context(Renderer("Den", mimes=mimes))
        self.path = "/api/v1/renderers/Den"
        self.addCleanup(self.refusal, "/stop")

    def test_a_receiver_that_was_left_on_repeat_is_set_to_normal(self):
        self.output.play_mode = "REPEAT_ALL"
        self.start("Tones")
        self.assertEqual(self.output.play_mode, "NORMAL")

    def test_a_limited_person_keeps_entries_that_they_cannot_see(self):
        ben = self.sign_in_limited("Ben")
        self.start_list(("Podcast", "One"))
        self.assertNotIn("item", self.call(phone=ben))
        queue = self.call("/queue", phone=ben)
        self.assertEqual((queue["ids"], len(queue["items"])), (["", self.ids["One"]], 1))
        self.call("/queue", "PUT", ben, revision=queue["revision"], items=["", self.ids["Two"]])
        self.assertEqual(self.call("/queue")["ids"], [self.ids["Podcast"], self.ids["Two"]])

    def test_what_another_person_adds_stays_out_of_the_starters_saved_queue(self):
        gus = self.sign_in_limited("Gus")
        now = self.start_list(["One"])
        self.call("/queue", "PUT", gus, revision=now["revision"],
                  items=[self.ids["One"], self.ids["Two"]])
        self.edit(["One", "Two", "Three"])
        wait_for("the saved queue", lambda: self.saved_titles() == ["One", "Three"])

    def test_a_queue_is_saved_without_the_entries_that_its_starter_has_lost(self):
        hal = self.home.sign_in("Hal")
        self.start_list(("Podcast", "One", "Two"), hal, index=1)
        self.home.ask("person", "limit", "Hal", "--folder", "Music")
        self.library("queue", "PUT", {"items": [self.ids["Suite"]]}, phone=hal)
        self.call("/next", "POST", hal)
        wait_for("the saved queue", lambda: self.saved_titles(hal) == ["One", "Two"])
        self.assertNotIn("not saved", json.dumps(self.call(phone=hal)))

    def test_a_limited_person_adds_nothing_private_to_the_owners_queue(self):
        edit = {"revision": self.start("Tones")["revision"], "items": [self.ids["Podcast"]]}
        dan = self.sign_in_limited("Dan")
        self.assertEqual(self.status(self.path + "/queue", dan, "PUT", edit), 404)

    def test_what_the_starter_of_a_queue_cannot_see_is_refused_and_not_skipped(self):
        now = self.start("Tones", phone=self.sign_in_limited("Fay"))
        items = [self.ids["One"], self.ids["Podcast"]]
        self.assertEqual(self.refusal("/queue", "PUT", revision=now["revision"], items=items)[0],
                         403)

    def test_a_renderer_that_comes_back_at_another_port_is_followed(self):
        self.start("Tones", index=1)
        self.plugged_in.close()
        self.follow_until("gone")
        self.output = self.plugged_in.enter_context(Renderer("Den", mimes=["audio/flac"]))
        self.follow_until("stopped")
        self.assertEqual(self.call("/resume", "POST")["item"]["title"], "Two")

    def test_another_persons_play_replaces_the_queue_and_has_their_history(self):
        self.forget_progress()
        eve = self.sign_in_limited("Eve")
        self.start("Tones")
        self.start("Suite", phone=eve)
        self.reach(300)
        now = self.call()
        self.assertEqual((now["own"], now["length"], "playCount" in now["item"]), (False, 1, False))
        self.assertEqual(self.call(phone=eve)["item"]["playCount"], 1)


if __name__ == "__main__":
    unittest.main()
