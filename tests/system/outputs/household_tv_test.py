"""The household's own TV: first with a script as its browser, and then in Chromium."""

import gzip
import json
import unittest

from access.streams import token_in
from cluster import wait_for
from ffmpeg_tools import make
from harness import Site, run_steps
from outputs import upnp
from outputs.household_tv_site import LAN_PORT, HouseholdTvSite, make_library
from outputs.limited_orders import LimitedOrderTests
from outputs.screen_site import Page
from outputs.tv_site import ScriptedRenderer
from suite import PATIENCE


class HouseholdTvTest(LimitedOrderTests, HouseholdTvSite):
    def test_it_browses_and_plays_only_its_folders(self):
        page, diary = self.add_tv(), self.item("Diary")
        films = self.lan.json(page.path + "items?view=films")["items"]
        self.assertEqual([film["title"] for film in films], ["Anchor", "Big", "Ferry"])
        self.assertEqual(self.lan.status(films[0]["thumbnailUrl"]), 200)
        self.assertNotIn("/media/", json.dumps(films))
        for words, titles in (("ferry", ["Ferry"]), ("diary", [])):
            found = self.lan.json(f"{page.path}search?view=films&q={words}")["items"]
            self.assertEqual([film["title"] for film in found], titles)
        for path in (f"items/{diary}", f"pictures/{diary}"):
            self.assertEqual(self.lan.status(page.path + path), 404, path)
        self.assertEqual(self.lan.status(page.path + "play", {}, "POST", {"item": diary}), 404)
        self.assertEqual(self.lan.status(self.play(page, "Ferry")), 200)

    def allow(self, page, login, name=""):
        """Returns the query by which the TV watches as the holder of `login`."""
        self.public.json(f"/api/v1/screens/{page.id}/viewer", login, "PUT")
        viewers = self.lan.json(page.path + "viewers")["viewers"]
        return "viewer=" + next(each["id"] for each in viewers if each["name"] == name)

    def test_a_viewer_gets_their_own_history_within_both_sets_of_folders(self):
        page, diary = self.add_tv(), self.item("Diary")
        self.home.ask("person", "add", "Vera", "--folder", "Open/Films", "--folder", "Private")
        vera = self.home.sign_in("Vera")
        for item in (diary, self.item("Anchor")):
            self.public.json(f"{self.api}/items/{item}/position", vera, "PUT",
                             {"positionMs": 40_000})
        as_vera, as_owner = self.allow(page, vera, "Vera"), self.allow(page, self.home.sign_in())
        self.assertEqual(self.titles(page, f"view=resume&{as_vera}"), ["Anchor"])
        self.assertEqual(self.titles(page, "view=resume"), [])
        self.assertEqual(self.titles(page, f"view=series&{as_vera}"), [])
        self.assertEqual(self.titles(page, f"view=series&{as_owner}"), ["Shore"])
        for viewer in (as_vera, as_owner):
            self.assertEqual(self.lan.json(f"{page.path}search?q=diary&{viewer}")["items"], [])
            for path in (f"items/{diary}", f"pictures/{diary}"):
                self.assertEqual(self.lan.status(f"{page.path}{path}?{viewer}"), 404, path)
            self.assertEqual(
                self.lan.status(f"{page.path}play?{viewer}", {}, "POST", {"item": diary}), 404)
        begun = self.public.json(f"{self.api}/views/resume", vera)["items"]
        self.assertEqual([film["title"] for film in begun], ["Anchor", "Diary"])

    def test_a_tv_lists_and_undoes_only_what_was_done_on_it(self):
        page, other = self.add_tv(), self.add_tv("Bedroom")
        phone = self.sign_in_limited("Ida")
        as_ida, api = self.allow(page, phone, "Ida"), self.api
        self.public.json(f"{api}/items/{self.item('Anchor')}/position", phone, "PUT",
                         {"positionMs": 40_000})
        (album,) = self.lan.json(page.path + "items?view=albums")["items"]
        self.public.json(f"{api}/queue?list={album['id']}", phone, "PUT", {"items": [album["id"]]})
        on_phone = self.public.json(f"{api}/history", phone)["entries"]
        self.assertEqual(self.lan.json(f"{page.path}history?{as_ida}"), {"entries": []})
        for entry in on_phone:
            undo = {"item": entry["item"]["id"], "change": entry["id"]}
            self.assertEqual(self.lan.status(f"{page.path}undo?{as_ida}", {}, "POST", undo), 404)
        self.assertEqual(self.titles(page, f"view=continue&{as_ida}"), ["Anchor"])
        self.assertEqual(self.titles(page, f"view=history&{as_ida}"), [])

        self.lan.json(f"{page.path}play?{as_ida}", {}, "POST", {"item": self.item("Ferry")})
        page.report(state="paused", positionMs=40_000)
        on_tv = wait_for("its entry",
                         lambda: self.lan.json(f"{page.path}history?{as_ida}")["entries"])
        self.assertEqual({each["item"]["title"] for each in on_tv}, {"Ferry"})
        self.assertEqual(self.lan.json(f"{other.path}history?{self.allow(other, phone, 'Ida')}"),
                         {"entries": []})
        self.assertGreater(len(self.public.json(f"{api}/history", phone)["entries"]), len(on_phone))

    def test_a_login_gets_lists_compressed_and_only_when_they_have_changed(self):
        phone, path = self.home.sign_in(), f"{self.api}/views/recent"
        with self.public.open(path, phone | {"Accept-Encoding": "gzip"}) as answer:
            known = {"If-None-Match": answer.headers["ETag"]}
            self.assertEqual(json.loads(gzip.decompress(answer.read())),
                             self.public.json(path, phone))
        with self.public.open(path, phone | known) as answer:
            self.assertEqual((answer.status, answer.read()), (304, b""))
        favourite = f"{self.api}/items/{self.item('Ferry')}/favourite"
        self.public.json(favourite, phone, "PUT")
        self.addCleanup(self.public.json, favourite, phone, "DELETE")
        self.assertEqual(self.public.status(path, phone | known), 200)

    def test_an_answer_with_a_links_secret_is_not_compressed(self):
        api, phone = self.api, self.home.sign_in()
        (album,) = self.public.json(f"{api}/views/albums", phone)["items"]
        link = self.public.json(f"{api}/links", phone, "POST", {"item": album["id"]})
        shared = f"/api/v1/shared/{token_in(link['url'])}/items?parent={album['id']}"
        for path, headers in ((shared, {}), (f"{api}/links", phone)):
            with self.public.open(path, headers | {"Accept-Encoding": "gzip"}) as answer:
                self.assertIn(token_in(link["url"]).encode(), answer.read())

    def test_a_viewer_without_a_common_folder_sees_nothing(self):
        page = self.add_tv()
        as_walt = self.allow(page, self.sign_in_limited("Walt", "Private"), "Walt")
        for query in (as_walt, f"view=films&{as_walt}"):
            self.assertEqual(self.titles(page, query), [])
        self.home.ask("person", "remove", "Walt")
        self.assertEqual(self.lan.status(f"{page.path}items?{as_walt}"), 403)

    def test_consent_is_for_one_tv_and_lasts_until_it_is_withdrawn(self):
        with self.add_tv() as first:
            owner = self.home.sign_in()
            viewer = self.allow(first, owner)
        self.restart()
        page, other = self.switch_on(first), self.enterContext(Page(self.lan))
        self.home.ask("screen", "approve", other.code, "--name", "Other", "--household",
                      "--person", "Other", "--folder", self.work / "Media/Private")
        self.assertEqual(self.lan.status(f"{other.path}items?{viewer}"), 403)
        self.home.ask("screen", "end", "Other")
        self.assertNotIn(viewer[7:], json.dumps(self.home.ask("screen", "ls")))
        self.lan.json(f"{page.path}play?{viewer}", {}, "POST", {"item": self.item("Ferry")})
        url = page.orders["track"]["url"]
        self.assertEqual(self.lan.status(url), 200)
        self.public.json(f"/api/v1/screens/{first.id}/viewer", owner, "DELETE")
        self.assertEqual(self.lan.status(f"{page.path}items?{viewer}"), 403)
        self.assertIn(self.lan.status(url), (401, 403))

    def test_consent_ends_with_the_tv(self):
        page, owner = self.add_tv(), self.home.sign_in()
        viewer = self.allow(page, owner)
        self.home.ask("screen", "end", page.id)
        self.assertEqual(self.public.status(f"/api/v1/screens/{page.id}/viewer", owner), 404)
        self.assertEqual(self.lan.status(f"{self.add_tv().path}items?{viewer}"), 403)

    def test_a_restore_keeps_consent_and_revives_none(self):
        backup = self.work / "consent.hearth-backup"
        with self.add_tv() as first:
            owner = self.home.sign_in()
            withdrawn = self.allow(first, owner)
            kept = self.allow(first, self.home.sign_in("Xenia"), "Xenia")
            self.home.ask("backup", "create", backup)
            self.public.json(f"/api/v1/screens/{first.id}/viewer", owner, "DELETE")
        self.home.stop_cleanly()
        self.home.ask("backup", "restore", backup, "--data", self.home.data)
        self.home.up()
        page = self.enterContext(Page(self.lan, first.token))
        self.assertEqual([self.lan.status(f"{page.path}items?{one}") for one in (kept, withdrawn)],
                         [200, 403])

    def test_resume_alone_continues_the_newer_of_queue_and_film(self):
        on_tv = ("--on", self.add_tv().id)
        for title in ("Dawn", "Ferry", "Dawn"):
            self.home.ask("play", self.item(title), *on_tv)
            self.home.ask("renderer", "seek", "0:45", *on_tv)
            self.home.ask("renderer", "stop", *on_tv)
            now = self.home.ask("play", "--resume", *on_tv)
            self.assertEqual((now["item"]["title"], now["positionMs"] >= 45_000), (title, True))

    def test_resume_alone_sends_no_film_to_a_speaker(self):
        owner, home = self.home.sign_in(), self.api
        self.public.json(f"{home}/queue", owner, "PUT", {"items": [self.item("Dawn")]})
        self.public.json(f"{home}/items/{self.item('Anchor')}/position", owner, "PUT",
                         {"positionMs": 40_000})
        for name, mime, title in (("Box", "video/mp4", "Anchor"), ("Radio", "audio/mpeg", "Dawn")):
            with ScriptedRenderer(name, mimes=["audio/flac", mime]):
                on_it = ("--on", name, "--interface", "lo")
                self.assertEqual(self.home.ask("play", "--resume", *on_it)["item"]["title"], title)
                self.home.ask("renderer", "stop", *on_it)

    def test_a_film_leaves_the_saved_queue_alone(self):
        page = self.add_tv()
        self.play(page, "Dawn")
        wait_for("the saved queue", lambda: self.titles(page, "view=queue"))
        self.play(page, "Ferry")
        self.home.ask("renderer", "stop", "--on", page.id)
        self.assertEqual(self.titles(page, "view=queue"), ["Dawn"])

    def test_its_token_is_no_login(self):
        token = self.add_tv().token
        for path in ("/api/v1/homes", "/api/v1/screens"):
            cookie = {"Cookie": f"hearth-lan-{LAN_PORT}={token}"}
            self.assertEqual(self.lan.status(path, cookie), 401, path)

    def test_it_survives_a_restart_with_what_a_phone_has_begun(self):
        with self.add_tv() as first:
            owner = self.home.sign_in()
            for title in ("Anchor", "Diary"):
                self.play_from(owner, first, title, paused=True)
                self.public.json(f"/api/v1/renderers/{first.id}/seek", owner, "POST",
                                 {"positionMs": 40_000})
            wait_for("the place", lambda: self.lan.json(first.path + "items?view=resume")["items"])
        self.restart()
        listed = {each["id"]: each for each in self.home.ask("screen", "ls")["screens"]}
        self.assertEqual((listed[first.id]["household"], listed[first.id]["online"]), (True, False))
        self.assertEqual(self.lan.status(first.path + "items"), 403)
        page = self.switch_on(first)
        for view in ("resume", "queue", "history"):
            self.assertNotIn("Diary", json.dumps(self.lan.json(f"{page.path}items?view={view}")))
        begun = self.lan.json(page.path + "items?view=resume")["items"]
        self.assertEqual([(film["title"], film["positionMs"]) for film in begun],
                         [("Anchor", 40_000)])
        self.assertNotIn("playedAt", begun[0])
        self.play(page, "Ferry")
        status = self.home.ask("renderer", "status", "--on", first.id)
        self.assertEqual((status["state"], status["item"]["title"]), ("playing", "Ferry"))

    def assert_no_household_at(self, address):
        """Returns a page that waits there."""
        page, elsewhere = self.add_tv(), self.enterContext(Page(address))
        for path in (page.path + "items", self.play(page, "Ferry")):
            self.assertEqual(address.status(path), 403, path)
        self.assertEqual(address.status("/tv", {}, "POST", {"token": page.token}), 403)
        owner = self.home.sign_in()
        wish = {"code": elsewhere.code, "household": True, "everything": True}
        self.assertEqual(self.public.status("/api/v1/screens", owner, "POST", wish), 403)
        return elsewhere

    def test_it_holds_only_in_the_homes_network(self):
        self.assert_no_household_at(self.public)

    def test_it_does_not_hold_through_a_vpn(self):
        elsewhere = self.assert_no_household_at(self.vpn)
        self.home.ask("screen", "approve", elsewhere.code, "--for", "1m")

    def test_the_family_plays_on_it_and_only_the_owner_manages_it(self):
        page, waiting = self.add_tv(), self.enterContext(Page(self.lan))
        ben = self.sign_in_limited("Ben", "Private")
        self.play_from(ben, page, "Diary")
        self.assertEqual(self.lan.status(page.orders["track"]["url"]), 200)
        self.assertEqual(self.lan.status(f"{page.path}items/{self.item('Diary')}"), 404)
        self.assertEqual(self.public.status(f"/api/v1/screens/{page.id}", ben, "DELETE"), 403)
        wish = {"code": waiting.code, "household": True, "person": "Ben"}
        self.assertEqual(self.public.status("/api/v1/screens", ben, "POST", wish), 403)

    def test_its_keys_do_not_start_again_what_a_phone_has_played(self):
        page, owner = self.add_tv(), self.home.sign_in()
        player = f"/api/v1/renderers/{page.id}"
        self.play_from(owner, page, "Diary")
        self.stop_by_key(page)
        for key in ("previous", "next", "seek", "tracks"):
            page.report(key=key)
        # The player does one thing after another, so the keys have had their turn by then.
        self.public.json(f"{player}/volume", owner, "PUT", {"volume": 50})
        self.assertEqual(self.public.json(player, owner)["state"], "stopped")

    HIDDEN, OPEN = "Diary", ("Anchor", "Ferry")
    tv = None

    def queue_up(self, titles, **more):
        if self.tv is None:
            self.tv = self.add_tv()
        items = [self.item(title) for title in titles]
        self.public.json(f"/api/v1/renderers/{self.tv.id}/play", self.home.sign_in(), "POST",
                         {"home": self.home_id, "items": items, "resume": False, **more})

    def call_output(self, phone, method, verb, body):
        url = f"/api/v1/renderers/{self.tv.id}{verb}"
        with self.public.open(url, phone, method, body) as answer:
            return answer.status, json.load(answer)

    def test_a_limited_person_cannot_start_again_what_the_owner_has_played(self):
        page, owner, cleo = self.add_tv(), self.home.sign_in(), self.sign_in_limited("Cleo")
        player = f"/api/v1/renderers/{page.id}"
        for method, verb in (("POST", "resume"), ("POST", "previous"), ("POST", "seek"),
                             ("POST", "tracks"), ("PUT", "queue")):
            revision = self.play_from(owner, page, "Diary")["revision"]
            self.stop_by_key(page)
            body = {"seek": {"positionMs": 1000}, "tracks": {"subtitles": "off"},
                    "queue": {"revision": revision, "index": 0}}.get(verb)
            self.assertEqual(self.public.status(f"{player}/{verb}", cleo, method, body), 404, verb)
        self.assertEqual(self.public.json(f"{player}/resume", owner, "POST")["item"]["title"],
                         "Diary")

    def test_whoever_resumes_a_stopped_queue_gets_its_history(self):
        page, owner, dan = self.add_tv(), self.home.sign_in(), self.sign_in_limited("Dan")
        player = f"/api/v1/renderers/{page.id}"
        self.play_from(owner, page, "Anchor")
        self.stop_by_key(page)
        self.public.json(f"{player}/resume", dan, "POST")
        self.public.json(f"{player}/seek", dan, "POST", {"positionMs": 95_000})
        film = f"{self.api}/items/{self.item('Anchor')}"
        wait_for("the play", lambda: self.public.json(film, dan).get("playCount"))
        self.assertNotIn("playCount", self.public.json(film, owner))

    def give_back(self, phone, page, *titles):
        """Plays the titles as the app's Undo does, and returns whether they are the phone's own."""
        body = {"home": self.home_id, "items": [self.item(title) for title in titles],
                "positionMs": 20_000, "paused": True, "forStarter": True}
        return self.public.json(f"/api/v1/renderers/{page.id}/play", phone, "POST", body)["own"]

    def test_a_film_that_is_given_back_keeps_its_place_for_the_family(self):
        page, fay = self.add_tv(), self.sign_in_limited("Fay")
        self.lan.json(page.path + "play", {}, "POST",
                      {"item": self.item("Anchor"), "positionMs": 20_000})
        self.play_from(fay, page, "Ferry")
        self.assertFalse(self.give_back(fay, page, "Anchor"))
        page.report(key="seek", targetMs=70_000)
        film = f"items/{self.item('Anchor')}"
        wait_for("the place", lambda: self.lan.json(page.path + film).get("positionMs") == 70_000)
        self.assertNotIn("positionMs", self.public.json(f"{self.api}/{film}", fay))

    def test_nobody_gets_more_by_giving_a_queue_back(self):
        page, owner, gus = self.add_tv(), self.home.sign_in(), self.sign_in_limited("Gus")
        self.give_back(owner, page, "Anchor", "Diary")
        self.play_from(gus, page, "Ferry")
        self.assertTrue(self.give_back(gus, page, "Anchor", "Diary"), "he does not see one")
        self.assertTrue(self.give_back(gus, page, "Anchor", "Ferry"), "one was not in the queue")
        self.assertTrue(self.give_back(self.sign_in_limited("Hal"), page, "Big"))
        self.assertFalse(self.give_back(gus, page, "Anchor"))

    def test_an_arrow_key_leaves_a_paused_slide_show_paused(self):
        page, owner = self.add_tv(), self.home.sign_in()
        player = f"/api/v1/renderers/{page.id}"
        (month,) = self.lan.json(page.path + "items?view=months")["items"]
        self.lan.json(page.path + "play", {}, "POST", {"item": month["id"], "paused": True})
        for key, index in (("next", 1), ("next", 2), ("previous", 1)):
            page.report(key=key)
            wait_for("the slide", lambda at=index: self.public.json(player, owner)["index"] == at)
            self.assertEqual(self.public.json(player, owner)["state"], "paused")

    def test_the_apps_ping_is_answered_on_the_wifi_but_not_to_the_internet(self):
        self.assertEqual([at.status("/healthz") for at in (self.lan, self.public)], [200, 404])

    def test_no_refusal_describes_a_private_film(self):
        page, owner, eve = self.add_tv(), self.home.sign_in(), self.sign_in_limited("Eve")
        player = f"/api/v1/renderers/{page.id}"
        self.play_from(owner, page, "Diary")
        with self.public.open(f"{player}/tracks", eve, "POST", {"subtitles": "9"}) as answer:
            self.assertEqual((answer.status, "Diary" in answer.read().decode()), (403, False))
        self.public.json(f"{player}/stop", owner, "POST")
        with self.public.open(f"{player}/resume", eve, "POST") as answer:
            self.assertEqual(answer.status, 404)
            self.assertNotIn(self.item("Diary"), answer.read().decode())

    def test_a_phone_that_follows_a_removed_tv_learns_where_it_was(self):
        page, owner = self.add_tv(), self.home.sign_in()
        player = f"/api/v1/renderers/{page.id}"
        version = self.play_from(owner, page, "Ferry", paused=True)["version"]
        waiting = self.public.send(f"{player}?after={version}", owner)
        self.public.json(player, owner)  # By its answer, the home holds the request before it.
        self.public.json(f"/api/v1/screens/{page.id}", owner, "DELETE")
        with waiting.getresponse() as answer:
            now = json.load(answer)
        self.assertEqual((now["state"], now["item"]["title"], now["length"]), ("gone", "Ferry", 1))

    def test_it_ends_when_it_or_its_person_is_removed(self):
        for command in (("screen", "end"), ("person", "remove")):
            page = self.add_tv()
            self.assert_cut(self.lan.open(self.play(page, "Big")),
                            lambda page=page, words=command: self.home.ask(*words,
                                                                           page.orders["name"]))
            page.thread.join(PATIENCE)
            self.assertFalse(page.thread.is_alive())
            self.assertEqual(self.lan.status(page.path + "items"), 403)
            self.assertEqual(self.lan.status("/tv", {}, "POST", {"token": page.token}), 403)

    def test_a_refused_approval_leaves_the_code_and_the_persons_as_they_were(self):
        taken, waiting = self.add_tv().orders["name"], self.enterContext(Page(self.lan))
        persons = self.home.ask("person", "ls")
        for flags, says in ((("--person", "Nobody"), "--everything"),
                            (("--person", taken, "--all-folders"), "has other folders"),
                            (("--name", taken, "--all-folders"), "a TV of this name")):
            refused = self.home.attempt("screen", "approve", waiting.code, "--household", *flags)
            self.assertIn(says, refused.stderr)
        self.assertEqual(self.home.ask("person", "ls"), persons)
        self.home.ask("screen", "approve", waiting.code, "--for", "1m")

    def test_a_screen_for_some_hours_cannot_browse(self):
        page = self.enterContext(Page(self.lan))
        self.home.ask("screen", "approve", page.code, "--name", "Guest room")
        page.start()
        ferry = self.item("Ferry")
        self.assertIsNone(page.token)
        for path in ("items", "search?q=Ferry", f"items/{ferry}", f"pictures/{ferry}"):
            self.assertEqual(self.lan.status(page.path + path), 404, path)
        self.assertEqual(self.lan.status(page.path + "play", {}, "POST", {"item": ferry}), 404)


@unittest.skipUnless(upnp.has_own_network(), "the LAN's port needs a network namespace of its own")
class TvPageTest(Site):
    def test_the_page_in_chromium(self):
        media = make_library(self.work / "Media")
        short = make(media / "Open/Short/Always.mp3", ["sine=d=0.3"]).read_bytes()
        for number, letter in enumerate("BCEFGHIKLMNÖ", 1):
            (media / f"Open/Short/{letter} minor.mp3").write_bytes(short + bytes(number))
        for part in (1, 2):
            make(media / f"Open/Saga/{part}.m4b", ["anullsrc=r=8000:cl=mono:d=600"],
                 f"-metadata title=Part{part} -metadata album=Saga -metadata track={part}")
        (media / "Open/Supper.m3u").write_text("Nights/1.flac\n")
        (media / "Open/Films/Ferry (2019).nfo").write_text(
            "<movie><title>Ferry</title><genre>Drama</genre><mpaa>PG</mpaa><plot>A night on the "
            "last crossing.</plot><actor><name>Ada Lind</name></actor></movie>")
        run_steps("tv", media=media, data=self.work / "data")


if __name__ == "__main__":
    unittest.main(verbosity=2)
