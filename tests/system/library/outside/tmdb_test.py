"""Posters and plots from the stand-in for TMDB."""

import json
import re
import threading
import unittest
import urllib.request

from access.family_site import make_song, titles
from harness import NOT_FOUND, USAGE
from library.outside.outside_services import ANN, API_KEY, READ_TOKEN, colour_of
from library.outside.outside_site import OutsideSite
from outputs.friends_lan import lan_phone
from outputs.household_tv_site import LAN_PORT, Address
from outputs.screen_site import Page
from suite import long_only

API = "api.themoviedb.org"
DESERT = "Films/Red.Desert.2021.1080p.BluRay.x264-GRP.mkv"
HARBOUR = "TV/Harbour Lights/Season 1"


class TmdbTest(OutsideSite):
    def turn_on(self, *flags, key=API_KEY):
        return self.ask("tmdb", "on", "--key-file", self.secret(key), *flags)

    def status(self):
        return self.pc.page.get("manage/tmdb")

    def plot(self, text, view="films"):
        return self.until(text, lambda: next(
            (each for each in self.view(view) if each.get("plot") == text), None))

    def bare(self):
        self.until("bare films", lambda: not any(
            {"plot", "posterUrl"} & set(each) for each in self.view("films") + self.view("series")))

    def colours(self, phone, item, *names):
        shown = phone.at_home("GET", f"items/{item['id']}")
        answers = [phone.send("GET", shown[name]) for name in names]
        return [colour_of(body) if status == 200 else status for status, _, body in answers]

    def test_with_everything_off_nobody_is_asked(self):
        self.put(DESERT, f"{HARBOUR}/s01e01.mkv")
        make_song(self.media / "Song.mp3", 300, artist="Band", title="Song")
        self.start()
        self.app()("scrobble", id=self.ids()["Song"])
        self.assertEqual(self.ask("tmdb", "show", "Red Desert")["state"], "off")
        self.pc.run("tmdb", "search", "Red Desert", code=USAGE)
        self.pc.stop()
        self.assertEqual(self.services.tunnels, [])
        self.assertFalse((self.pc.data / "outside").exists())

    def test_bare_films_are_described_and_doubtful_ones_left_alone(self):
        self.put(DESERT, "Films/Twins (1999).mkv", "Films/Salt and Stone (2010).mkv",
                 "Films/Deserto [imdbid-tt0058003].mkv", "Films/Nobody Knows This (2001).mkv",
                 "Films/Mine (2005).mkv", "Pictures/Birthday.mkv", "Films/Extras/Interview.mkv",
                 "Films/Home.mkv")
        (self.media / "Films/Mine (2005).nfo").write_text("<movie><plot>My own.</plot></movie>")
        (self.media / DESERT).with_suffix(".nfo").write_text("Release notes")
        self.start()
        before = {path: path.stat().st_mtime_ns for path in self.media.rglob("*")}
        self.assertIn("refuses this key", self.pc.run(
            "tmdb", "on", "--key-file", self.secret("f" * 32), code=USAGE))
        answers = [self.turn_on()]
        desert = self.plot("Sand & <wind>.")
        self.assertEqual((desert["genre"], desert["cast"][0]["name"], desert.get("tags")),
                         ("Drama", "Mara Lind", None))
        self.assertEqual(self.colours(self.phone(), desert, "posterUrl", "backdropUrl", "artUrl",
                                      "thumbnailUrl"), ["red", "yellow", "red", "red"])
        app = self.ask("app-password", "create", "App")
        cover = f"/rest/getCoverArt?v=1.16.1&c=test&apiKey={app['password']}&id={desert['id']}"
        self.assertEqual(colour_of(lan_phone().send("GET", cover)[2]), "red")
        self.assertNotIn("posterUrl", self.plot("A quarry."))
        self.assertEqual(self.plot("Fog over a factory.")["year"], 1964)
        self.until("all answers", lambda: self.status()["unmatched"] == 3)
        answers.append(self.ask("tmdb", "status"))
        self.assertEqual(titles(answers[-1]["unmatchedNames"]),
                         ["Home", "Nobody Knows This", "Twins"])
        (twins,) = (each for each in self.view("films") if each["fileName"] == "Twins (1999).mkv")
        self.assertNotIn("plot", twins)
        self.assertNotRegex(" ".join(self.services.requests), "Mine|Birthday|Interview|GRP|Films")
        self.assertEqual({path: path.stat().st_mtime_ns for path in self.media.rglob("*")}, before)
        self.assert_kept_secret(API_KEY, answers)

        self.services.reset()
        self.start()
        self.assertEqual((self.ask("library", "status")["changed"], self.services.tunnels), (0, []))
        (self.media / DESERT).with_suffix(".nfo").write_text("<movie><plot>Mine.</plot></movie>")
        self.assertNotIn("posterUrl", self.plot("Mine."))
        self.assertEqual(self.ask("tmdb", "show", desert["id"])["state"], "notWanted")

    def test_a_pick_outlasts_a_move_and_turning_off(self):
        self.put(DESERT)
        self.start()
        self.turn_on(key=READ_TOKEN)
        wrong, phone = self.plot("Sand & <wind>."), self.phone()
        self.assertEqual([each["tmdbId"] for each in
                          self.ask("tmdb", "search", wrong["id"])["candidates"]], [11, 12])
        self.assertIn("nothing with this id",
                      self.pc.run("tmdb", "pick", wrong["id"], 9, code=USAGE))
        self.pc.run("tmdb", "pick", wrong["id"], 12)
        right = self.plot("Fog over a factory.")
        self.assertEqual(right["id"], wrong["id"])
        self.assertEqual(self.colours(phone, right, "posterUrl"), ["blue"])
        self.services.reset()
        (self.media / "Films").rename(self.media / "Movies")
        self.rescan()
        self.assertEqual((self.view("films")[0]["year"], self.services.requests), (1964, []))
        self.pc.run("tmdb", "off")
        self.assertFalse((self.pc.data / "outside/tmdb").exists())
        self.bare()
        self.turn_on()
        self.plot("Fog over a factory.")
        self.pc.run("tmdb", "undo", wrong["id"])
        self.bare()
        self.start()
        self.assertEqual(self.ask("tmdb", "show", wrong["id"])["state"], "undone")
        self.pc.run("tmdb", "auto", wrong["id"])
        self.plot("Sand & <wind>.")

    def test_a_series_for_the_owner_a_limited_person_and_a_link(self):
        self.put(f"{HARBOUR}/s01e01.mkv", f"{HARBOUR}/s01e09.mkv", DESERT)
        self.start()
        (bare,) = self.view("series")
        secret = self.ask("link", "create", bare["id"])["url"].rsplit("/", 1)[1]
        owner = self.phone()
        owner.at_home("PUT", f"items/{bare['id']}/favourite")
        self.turn_on()
        series, storm = self.plot("Boats.", "series"), self.plot("It blows.", "episodes")
        self.assertEqual((series["year"], series["genre"], series["episodeCount"], storm["title"]),
                         (2020, "Crime", 2, "The Storm"))
        self.assertEqual(series["cast"], [{"name": "Eva Pier", "role": "Mate"}])
        ben = self.person("Ben", "TV")
        self.assertEqual(self.colours(ben, series, "posterUrl", "backdropUrl"), ["green", "yellow"])
        self.assertEqual(self.colours(ben, storm, "posterUrl", "thumbnailUrl"), ["red", "blue"])
        hidden = self.plot("Sand & <wind>.")["posterUrl"].split("/")[-2]
        own = ben.at_home("GET", f"items/{series['id']}")["posterUrl"].split("/")
        self.assertEqual(ben.send("GET", "/".join([*own[:-2], hidden, own[-1]]))[0], 404)
        match = f"/api/v1/{ben.home}/items/{series['id']}/match"
        self.assertEqual(ben.send("DELETE", match)[0], 403)
        self.assertEqual(titles(self.view("favourites")), ["Harbour Lights"])
        shared = lan_phone().call("GET", f"shared/{secret}")["item"]
        self.assertEqual(colour_of(lan_phone().send("GET", shared["posterUrl"])[2]), "green")
        self.put(f"{HARBOUR}/s01e02.mkv")
        self.plot("It stops.", "episodes")
        self.pc.run("tmdb", "pick", series["id"], 52)
        self.plot("Bars.", "series")
        self.until("one series", lambda: titles(self.view("series")) == ["Harbour Nights"])

    def test_a_series_keeps_its_marks_and_links_through_each_change_of_its_match(self):
        self.put(f"{HARBOUR}/s01e01.mkv", f"{HARBOUR}/s01e02.mkv")
        self.start()
        self.turn_on()
        series, owner = self.plot("Boats.", "series"), self.phone()
        secret = self.ask("link", "create", series["id"])["url"].rsplit("/", 1)[1]
        owner.at_home("PUT", f"items/{series['id']}/favourite")
        nights, lights = (52, "Harbour Nights"), (11, "Harbour Lights")
        for match, title in (nights, lights, nights):
            self.pc.run("tmdb", "pick", self.view("series")[0]["id"], match)
            self.until(title, lambda title=title: titles(self.view("series")) == [title])
            self.rescan()
            self.assertEqual(titles(self.view("favourites")), [title])
            self.assertEqual(lan_phone().call("GET", f"shared/{secret}")["item"]["title"], title)

    @long_only  # The same pictures and plays by another route.
    def test_a_gateway_gets_the_pictures_and_its_plays_are_scrobbled(self):
        self.put(f"{HARBOUR}/s01e01.mkv")
        make_song(self.media / "Song.mp3", 300, artist="Band", title="Song")
        server, laptop = self.machine("server"), self.machine("laptop")
        invitation = server.start("serve", "--public", "localhost:21000", until=r"hearth://\S+")[0]
        joining = ["--join", invitation, "--admin", "127.0.0.1:0", "--http", "127.0.0.1:0"]
        self.pc.start("home", *joining, "--account", "ann", "--media", self.media,
                      until="node.ready")
        self.pc.run("pair", laptop.start("gateway", *joining, until=r"code +(\S+)")[1], "--yes")
        self.turn_on()
        self.pc.run("scrobble", "on", "--user-token-file", self.secret(ANN))
        self.plot("It blows.", "episodes")
        self.until("the gateway", lambda: laptop.attempt("library", "ls").returncode == 0)
        (storm,) = json.loads(laptop.run("library", "ls", "--view", "episodes", "--json"))["items"]
        for name, colour in {"posterUrl": "red", "backdropUrl": "yellow", "artUrl": "blue"}.items():
            with urllib.request.urlopen(storm[name]) as answer:
                self.assertEqual(colour_of(answer.read()), colour)
        self.assertIn("only a home", laptop.run("tmdb", "status", code=NOT_FOUND))
        origin, home = re.match(r"(http://[^/]+)/art/[^/]+/(\w+)", storm["artUrl"]).groups()
        token = (laptop.data / "token").read_text().strip()
        for item in (storm["id"], self.ids()["Song"]):
            urllib.request.urlopen(urllib.request.Request(
                f"{origin}/api/v1/homes/{home}/items/{item}/plays", method="POST",
                headers={"Authorization": f"Bearer {token}"})).close()
        heard = self.until("the play", lambda: self.services.heard("ann"))
        self.assertEqual([title for title, _ in heard], ["Song"])

    @long_only  # The same pictures and plays by another route.
    def test_the_households_tv_gets_the_pictures_and_its_plays_are_scrobbled(self):
        self.put(f"{HARBOUR}/s01e01.mkv")
        make_song(self.media / "Song.mp3", 300, artist="Band", title="Song")
        self.pc.start("home", "--standalone", "--lan", "127.0.0.1", "--lan-host", "127.0.0.1",
                      "--media", self.media, until="node.ready")
        self.turn_on()
        self.plot("It blows.", "episodes")
        lan = Address(LAN_PORT)
        page = self.enterContext(Page(lan))
        self.pc.run("screen", "approve", page.code, "--household", "--all-folders")
        self.pc.run("scrobble", "on", "--person", "Family", "--user-token-file", self.secret(ANN))
        page.start()
        self.until("its orders", lambda: page.orders)
        (series,) = lan.json(page.path + "items?view=series")["items"]
        with lan.open(series["posterUrl"]) as answer:
            self.assertEqual(colour_of(answer.read()), "green")
        lan.json(page.path + "play", {}, "POST", {"item": self.ids()["Song"]})
        heard = self.until("the play", lambda: self.services.heard("ann"))
        self.assertEqual([title for title, _ in heard], ["Song"])

    def test_versions_and_parts_are_one_card_and_one_search(self):
        self.put(*(f"Films/Red Desert (2021)/Red Desert (2021){end}.mkv"
                   for end in (" - 1080p", " - 2160p")),
                 "Films/Twins (1999) {tmdb-22}/CD1/a.mkv", "Films/Twins (1999) {tmdb-22}/CD2/b.mkv")
        self.start()
        self.turn_on()
        phone, cards = self.phone(), [self.plot("Sand & <wind>."), self.plot("Two sisters.")]
        self.assertEqual([self.colours(phone, card, "posterUrl", "artUrl") for card in cards],
                         [["red", "red"], ["blue", "blue"]])
        self.assertEqual(titles(self.view("films")), ["Red Desert", "Twins"])
        self.assertNotIn("kept:", self.pc.run("library", "show", cards[0]["id"], "--json"))
        self.assertEqual(sum("search" in each for each in self.services.requests), 1)

    def test_another_language_falls_back_on_english(self):
        self.put(DESERT, "Films/Salt & Stone (2011).mkv")
        self.start()
        self.turn_on("--language", "de")
        desert = self.plot("Sand und Wind.")
        self.assertEqual((desert["title"], desert["ageRating"]), ("Rote Wüste", "16"))
        self.plot("A quarry.")
        self.pc.run("tmdb", "language", "German", code=USAGE)
        self.pc.run("tmdb", "language", "en_US.UTF-8")
        self.assertEqual(self.plot("Sand & <wind>.")["ageRating"], "R")

    def test_a_silent_or_failing_service_delays_nothing(self):
        self.put(DESERT)
        self.start()
        release = threading.Event()
        self.addCleanup(release.set)
        self.services.faults[API] = lambda path: None if "search" not in path else (
            release.wait() and (429, {"status_code": 25}))
        self.turn_on()
        self.until("a search", lambda: any("search" in each for each in self.services.requests))
        self.put("Films/Salt & Stone (2011).mkv")
        self.start()  # It also stops in the middle of that request.
        self.assertEqual(len(self.view("films")), 2)
        answers = [(200, b" " * (5 << 20)), (200, b"<html>")]
        # The service fails until the test has seen the problem.
        self.services.faults[API] = lambda _: answers.pop() if answers else (503, b"")
        release.set()
        self.until("a problem", lambda: "problem" in self.status())
        self.services.faults[API] = lambda _: answers.pop() if answers else None
        self.plot("Sand & <wind>.")
        self.plot("A quarry.")

    def test_an_unknown_certificate_gets_no_key(self):
        self.put(DESERT)
        del self.pc.environment["SSL_CERT_FILE"]
        self.start()
        self.turn_on()
        self.until("the refusal", lambda: "certificate" in str(self.status()))
        self.assertIn("certificate", self.pc.run("tmdb", "status"))
        self.assertEqual(self.services.requests, [])

    def test_answers_are_deleted_after_six_months(self):
        self.put(DESERT)
        self.start()
        self.turn_on()
        self.plot("Sand & <wind>.")
        self.pc.stop()
        (kept,) = self.pc.data.glob("outside/tmdb/*/answer.json")
        old = json.loads(kept.read_text()) | {"fetchedAt": "2020-01-01T00:00:00Z"}
        kept.write_text(json.dumps(old))
        self.services.faults[API] = lambda _: (503, b"")
        self.start()
        self.bare()
        self.assertFalse(kept.parent.exists())
        self.services.faults.clear()
        self.plot("Sand & <wind>.")


if __name__ == "__main__":
    unittest.main()
