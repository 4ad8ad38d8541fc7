"""What must hold for the data folders and backups of standalone homes.

The groups whose names end in `Changes` change their home. They share one all the same, so each of
their cases changes other files or marks than the rest.
"""

import json
import shutil
import socket
import urllib.parse

from access.placed_media import PHOTOS, tells_place
from cluster import wait_for
from harness import plain_request
from outputs import upnp
from releases.checks import Checks
from releases.compat_family import HOME_PORT
from releases.compat_heirs import LATE_PLAY, REPLACED
from releases.compat_hidden import MARKER, SHELF, SHOWN, UNWANTED
from releases.compat_history import COAST, DISPLAY, KEPT, LONG_FILM, OVERWRITTEN, RIVAL, SPARE
from releases.compat_links import CHOSEN, EPISODES, FILM, HEIRS, HIDDEN, PHOTO, SINGLE, SONGS, VIDEO
from releases.compat_revoked import APPROVED, FOREIGN, HARD_LINKS, RHYME
from releases.compat_site import known_part

SILENCE_S = 0.5  # No answer may come for so long, which a slow machine cannot fail.


class Heirs(Checks):
    """What 221f6e1e stores beyond the earlier releases."""

    def test_a_late_play_that_comes_again_counts_once(self):
        song = self.site.files()["Tide.mp3"]["id"]
        self.assertEqual(self.site.ask(f"items/{song}/{LATE_PLAY}", "POST")["playCount"], 1)

    def test_an_older_change_gives_way_to_a_stored_one(self):
        song = self.site.files()["Reef.mp3"]["id"]
        answer = self.site.ask(f"items/{song}/favourite?ageMs=9000000", "DELETE")
        self.assertIn("favouriteAt", answer)

    def test_links_keep_upgrades_and_lose_what_the_release_had_guessed(self):
        self.assertEqual({name: self.site.linked_files(name) for name in self.recorded["links"]},
                         self.recorded["links"] | {"Leaked": [], "Split away": [],
                                                   "Quay": ["Quay S01E01.mkv"]})

    def test_the_owner_is_asked_about_the_links_that_withhold_files(self):
        links = self.site.ask("links")["links"]
        self.assertCountEqual([each["title"] for each in links if each.get("needsCheck")],
                              ["Leaked", "Split away", "Upgraded"])

    def test_a_former_id_leads_to_its_heir(self):
        former = self.site.credentials[REPLACED["Upgraded"][0]]
        heir = self.site.ask(f"items/{former}?followHeirs=true")
        self.assertEqual(heir["fileName"], "Fox (2015) - 4K.mkv")

    def test_the_older_of_two_namesakes_keeps_the_id_and_the_marks_of_their_series(self):
        series = self.site.ask(f"items/{self.site.credentials['series']}")
        self.assertEqual((series["id"], series["episodeCount"], "favouriteAt" in series),
                         (self.site.files()["Quay S01E01.mkv"]["seriesId"], 1, True))


class Links(Checks):
    def links(self) -> dict[str, dict]:
        links = self.site.ask("links")["links"]
        by_secret = {each["url"].rsplit("/", 1)[1]: each for each in links}
        return {name: by_secret[self.site.credentials[name]] for name in self.recorded["links"]}

    def test_each_link_serves_the_bytes_that_its_owner_chose(self) -> None:
        for name, paths in CHOSEN.items():
            with self.subTest(name):
                served = self.site.served(name)
                self.assertEqual(served["files"], self.site.digests(paths))
                expected = self.recorded["links"][name]
                if name == "photo album":  # Up to 0.10, its ZIP file lacked a Live Photo's video.
                    expected = {**expected, "zip": expected["files"]}
                self.assertEqual(served, expected)

    def test_the_owner_is_asked_only_about_the_links_that_withheld_files(self) -> None:
        links = self.links()
        self.assertCountEqual([name for name in CHOSEN if links[name].get("needsCheck")],
                              ["album", "withheld entry"])

    def test_a_link_that_followed_a_title_serves_on_or_says_that_it_withholds(self) -> None:
        for name in HEIRS.keys() - CHOSEN.keys():
            with self.subTest(name):
                expected = self.recorded["links"][name]
                if self.links()[name].get("withheldCount"):
                    expected = {"files": [], "zip": []}
                self.assertEqual(self.site.served(name), expected)

    def test_marks_that_an_undo_has_stated_keep_their_dates(self) -> None:
        song = self.site.item(SINGLE)
        self.assertEqual((song["favouriteAt"], song["playCount"], song["playedAt"]),
                         ("2020-01-02T03:04:05Z", 5, "2021-03-04T05:06:07Z"))

    def test_a_hidden_series_stays_hidden(self) -> None:
        series = self.site.ask(f"items/{self.site.item(HIDDEN[0])['seriesId']}")
        self.assertTrue(series["hiddenFromNextUp"])

    def test_the_former_id_of_a_file_without_marks_leads_to_its_heir(self) -> None:
        former, heir = HEIRS["upgraded film"]
        shown = self.site.ask(f"items/{self.site.credentials[former]}?followHeirs=true")
        self.assertEqual(shown["id"], self.site.item(heir)["id"])

    def test_the_tv_may_watch_as_the_owner(self) -> None:
        page = "/tv/" + self.site.at_tv("/tv", {"token": self.site.credentials["TV"]})["secret"]
        (owner,) = (each for each in self.site.at_tv(f"{page}/viewers")["viewers"] if each["id"])
        next_up = self.site.at_tv(f"{page}/items?view=next-up&viewer={owner['id']}")["items"]
        self.assertEqual([each["id"] for each in next_up],
                         [self.site.item(CHOSEN["series"][1])["id"]])

    def test_a_phone_learns_that_its_login_was_revoked(self) -> None:
        wish = json.dumps({"login": self.site.credentials["revoked login"]})
        self.assertEqual(json.loads(self.site.at_lan("session/revocation", "POST", wish)[2]),
                         {"revoked": True})


class LinksChanges(Checks):
    def test_links_follow_files_that_are_moved(self) -> None:
        before = {name: self.site.served(name) for name in CHOSEN}
        for path in (FILM, PHOTO):
            (self.site.media / path).rename(self.site.media / "Videos" / path.replace("/", " "))
        self.site.rescan()
        self.assertEqual({name: self.site.served(name) for name in CHOSEN}, before)

    def test_links_gain_what_is_added_to_their_folders(self) -> None:
        added = {"folder": "Photos/Party/Toast.jpg", "album": "Music/Tides/CD1/Surge.mp3",
                 "series": "TV/Quay/Season 2/Quay S02E02.mkv"}
        for path in added.values():
            self.site.write(path)
        self.site.rescan()
        self.assertEqual({name: self.site.served(name)["files"] for name in added},
                         {name: self.site.digests([*CHOSEN[name], path])
                          for name, path in added.items()})

    def test_a_file_that_returns_has_its_rating_and_its_link_again(self) -> None:
        former = HEIRS["withheld entry"][0]
        self.site.away(former).rename(self.site.media / former)
        self.site.rescan()
        self.assertEqual(self.site.item(former)["rating"], 4)
        self.assertEqual(self.site.served("withheld entry")["files"], self.site.digests([former]))


class ReorderedReport(Checks):
    def test_it_reports_what_the_release_reported(self) -> None:
        """But music now follows the works, and an album that was never started is left out."""
        recorded = {**self.recorded["report"], "continue": ["Salt", "Episode 2", "Morning"]}
        self.assertEqual(known_part(self.site.report(), recorded), recorded)


class History(Checks):
    def test_links_that_hide_originals_give_pictures_without_the_place(self) -> None:
        """The pictures are rendered, so their bytes may change with the encoder."""
        for name in ("hiding folder", "hiding album"):
            with self.subTest(name):
                files, members = self.site.fetched(name)
                if self.site.names_withheld_videos:
                    self.assertRegex(members.pop(), rb"^Can be played, but not downloaded: ")
                self.assertEqual([(each[:2], tells_place(each)) for each in files + members],
                                 [(b"\xff\xd8", False)] * 2 * len(PHOTOS))

    def test_an_overwritten_photo_stays_withheld(self) -> None:
        self.assertEqual(self.site.served("overwritten photo")["files"], [])
        self.assertEqual(self.site.served("overwritten entry")["files"], self.site.digests([KEPT]))

    def test_a_tv_app_has_the_display_settings_that_were_stored(self) -> None:
        stored = {} if self.is_restored else {"PosterSize": "LARGE"}  # Backups leave them out.
        self.assertEqual(self.site.as_app(DISPLAY)["CustomPrefs"], stored)


class HistoryChanges(Checks):
    def test_a_jump_is_undone(self) -> None:
        self.site.undo("jump")
        self.assertEqual(self.site.item(LONG_FILM)["positionMs"], 300_000)

    def test_an_undo_is_undone(self) -> None:
        self.site.undo("rating", self.site.item(LONG_FILM)["id"])
        self.assertEqual(self.site.item(LONG_FILM)["rating"], 1)

    def test_favourites_that_were_removed_together_return_together(self) -> None:
        self.site.undo("unfavourite")
        self.assertEqual(["favouriteAt" in self.site.item(path) for path in SONGS],
                         [True, True, False])

    def test_a_replaced_queue_returns_with_its_list(self) -> None:
        self.site.undo("queue")
        self.assertEqual([each["id"] for each in self.site.ask("views/queue")["items"]],
                         [self.site.item(path)["id"] for path in SONGS])
        self.assertEqual(self.site.ask("history")["entries"][0]["list"]["title"], "Morning")

    def test_a_link_passes_to_a_later_copy_but_not_to_an_earlier_one(self) -> None:
        for path in (SPARE[0], RIVAL[0]):
            (self.site.media / path).unlink()
        self.site.rescan()
        self.assertEqual([self.site.served(name)["files"] for name in ("spare", "rival")],
                         [self.site.digests(SPARE[1:]), []])

    def test_the_check_that_the_release_showed_confirms_a_link(self) -> None:
        (link,) = (each for each in self.recorded["report"]["links"]
                   if each["title"] == "overwritten entry")
        self.site.ask(f"links/{link['id']}/confirm", "POST", {"check": link["check"]})
        self.assertEqual(self.site.served("overwritten entry")["files"],
                         self.site.digests([OVERWRITTEN, KEPT]))


class UnstatedPlaces(Checks):
    """What the links of 8bcf09d5 tell about the place of photos that are added later."""

    def test_only_a_link_that_had_no_photo_hides_the_place_of_a_later_one(self) -> None:
        later = {"items": [self.site.item("Later/Bay.jpg")["id"]]}
        for each in self.site.ask("views/playlists")["items"]:
            if each["title"] == "playlist":
                self.site.ask(f"playlists/{each['id']}/items", "POST", later)
        media = self.site.media
        (media / "Photos/Party/Bay.jpg").write_bytes((media / "Later/Bay.jpg").read_bytes())
        self.site.restart_home()
        for name, has_original in (("playlist", False), ("folder", True)):
            files, members = self.site.fetched(name)
            self.assertEqual((len(files), len(members)), (len(CHOSEN[name]) + 1,) * 2)
            self.assertEqual(any(map(tells_place, files + members)), has_original, name)

    def test_the_name_of_a_hiding_links_archive_says_that_it_lacks_the_videos(self) -> None:
        secret = self.site.credentials["hiding folder"]
        (link,) = (each for each in self.site.ask("links")["links"] if secret in each["url"])
        path = f"/media/{secret}/{self.site.home}/{link['item']}/archive.zip"
        name = urllib.parse.unquote(plain_request(HOME_PORT, path)[1]["content-disposition"])
        self.assertIn("(without videos).zip", name)


class Private(Checks):
    def test_a_tv_shows_only_what_was_done_on_it(self) -> None:
        self.assertEqual({each["item"]["id"] for each in self.site.history_on_tv()},
                         {self.site.item(EPISODES[0])["id"]})

    def test_a_removed_entry_stays_removed_and_its_mark_stays(self) -> None:
        video = self.site.item(VIDEO)
        self.assertNotIn(video["id"],
                         [each["item"]["id"] for each in self.site.ask("history")["entries"]])
        self.assertEqual(video["playCount"], 1)


class Hidden(Checks):
    def test_a_link_leaves_out_what_another_program_hides(self) -> None:
        self.assertEqual(self.site.served("music folder")["files"], self.site.digests([SHOWN]))


class HiddenChanges(Checks):
    def test_a_hidden_song_returns_with_its_rating(self) -> None:
        (self.site.media / MARKER).unlink()
        self.site.rescan()
        self.assertEqual(self.site.item(UNWANTED)["rating"], 2)


class Revocations(Checks):
    """What 0c8b7813 has taken away. It stays so even if an earlier backup is restored."""

    def titles(self, login: str, path: str) -> list[str]:
        return [each["title"] for each in self.site.phone(login).at_home("GET", path)["items"]]

    def test_only_the_revoked_login_is_refused(self) -> None:
        self.assertEqual([self.site.status_of(name) for name in ("stolen", "Ben")], [401, 200])

    def test_the_revoked_link_is_refused(self) -> None:
        path = f"/api/v1/shared/{self.site.credentials['revoked link']}"
        self.assertEqual(plain_request(HOME_PORT, path)[0], 404)

    def test_a_limit_holds(self) -> None:
        self.assertEqual(self.titles("Ben", "views/films"), [])
        self.assertIn("Reef", self.titles("Ben", "views/tracks"))

    def test_erased_data_stays_erased(self) -> None:
        self.assertNotIn("Reef", self.titles("Eve", "views/favourites"))

    def test_a_cleared_history_stays_cleared_and_its_marks_stay(self) -> None:
        entries = self.site.phone("Ben").at_home("GET", "history")["entries"]
        self.assertNotIn("Reef", [each["item"]["title"] for each in entries])
        self.assertEqual(self.titles("Ben", "views/favourites"), ["Reef"])

    def test_tvs_find_the_home_only_in_its_network_and_see_only_the_chosen_folder(self) -> None:
        """The home has started in a foreign network, which it would approve without its files."""
        def dlna_at(address: str) -> upnp.Server | None:
            try:
                return upnp.Server(f"http://{address}:8200/description.xml")
            except ConnectionError:
                return None

        def is_found_by_apps(address: str) -> bool:
            with socket.socket(type=socket.SOCK_DGRAM) as app:
                app.settimeout(SILENCE_S)
                app.sendto(b"Who is JellyfinServer?", (address, 7359))
                try:
                    return bool(app.recv(999))
                except TimeoutError:
                    return False

        wait_for("the finding", lambda: b'"network"' in self.site.local("home", HOME_PORT,
                                                                        "manage/health"))
        self.assertEqual((dlna_at(FOREIGN), is_found_by_apps(FOREIGN)), (None, False))
        self.site.travel(APPROVED)
        server = wait_for("DLNA", lambda: dlna_at(APPROVED))
        wait_for("the answer to TV apps", lambda: is_found_by_apps(APPROVED))
        self.assertEqual({each.title for each in server.walk() if not each.is_container}, {"Rhyme"})


class AfterRevocations(Checks):
    """A start that missed the rows `taken/` would erase and clear again, and so lose these."""

    def test_what_an_erased_person_has_marked_since_stays(self) -> None:
        favourites = self.site.phone("Eve").at_home("GET", "views/favourites")["items"]
        self.assertEqual([each["title"] for each in favourites], ["Kelp"])

    def test_what_a_cleared_history_has_gained_since_stays(self) -> None:
        entries = self.site.phone("Ben").at_home("GET", "history")["entries"]
        self.assertEqual({each["item"]["title"] for each in entries}, {"Kelp"})


class PausedCopy(Checks):
    def test_a_copied_folder_refused_its_logins_until_it_was_confirmed(self) -> None:
        self.assertEqual(self.site.status_while_paused, 503)


class Merged(Checks):
    def test_what_named_the_merged_copy_reaches_the_one_item(self) -> None:
        (song,) = (each for each in self.site.ask("views/tracks")["items"]
                   if each["title"] == "Rhyme")
        self.assertEqual((song["id"], song["rating"]), (self.site.item(RHYME)["id"], 4))
        self.assertEqual(self.site.served("merged song")["files"], self.site.digests([RHYME]))
        seen = self.site.phone("Mia").at_home("GET", "views/tracks")["items"]
        self.assertEqual([each["id"] for each in seen], [song["id"]])

    def test_hard_links_are_one_item_with_the_marks_and_links_of_both_names(self) -> None:
        listed = [(each["id"], each["rating"]) for each in self.site.ask("views/episodes")["items"]
                  if each["fileName"].startswith("Pier")]
        self.assertEqual(listed, [(self.site.item(HARD_LINKS[1])["id"], 3)])
        self.assertEqual(self.site.served("hard link")["files"], self.site.digests(HARD_LINKS[:1]))


class StatedPlaces(Checks):
    def test_only_the_link_with_originals_tells_the_place(self) -> None:
        for name, has_originals in (("shown trip", True), ("hidden trip", False)):
            files, members = self.site.fetched(name)
            self.assertGreaterEqual(min(len(files), len(members)), len(PHOTOS), name)
            self.assertEqual(any(map(tells_place, files + members)), has_originals, name)


class StatedPlacesChanges(Checks):
    def test_only_the_link_with_originals_tells_the_place_of_its_first_photo(self) -> None:
        shutil.copy(self.site.media / COAST / "Bay.jpg", self.site.media / SHELF)
        self.site.rescan()
        for name, has_originals in (("shown shelf", True), ("hidden shelf", False)):
            (photo,) = (each for each in self.site.fetched(name)[0] if each[:2] == b"\xff\xd8")
            self.assertEqual(tells_place(photo), has_originals, name)
