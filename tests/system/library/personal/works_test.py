"""A guess that two files are one work never opens a file, and never moves history for good."""

import re
import shutil
import unittest

from harness import plain_request
from library.catalogue.content_site import target_of
from library.personal.works_site import WorksSite, name_of

CEREMONY, HOTEL = "Videos/Wedding (2019) - Ceremony.mkv", "Private/Wedding (2019) - Hotel.mkv"
FOX, PRIVATE_FOX = "Films/Fox (2015) - 720p.mkv", "Private/Fox (2015) - 2160p.mkv"
BETTER_FOX = "Films/Fox.2015.1080p.BluRay-ABC.mp4"
LATE = f"changeId={'5a' * 16}&ageMs=1"


def with_id(path):
    return f"{path[:-4]} {{tmdb-7}}{path[-4:]}"


class LinksTest(WorksSite):
    def share(self, item):
        self.linked = self.link(item)

    def assert_shares(self, *paths):
        self.assert_gives(self.linked, *paths, in_order=True)

    def withheld(self):
        return self.pc.call("GET", "links")["links"][0].get("withheld")

    def test_a_playlist_does_not_pass_to_another_home_video(self):
        self.share(self.playlist(self.add(CEREMONY, HOTEL)))
        self.move(CEREMONY)
        self.assert_shares()

    def test_nor_to_one_that_shares_the_card_in_its_own_folder(self):
        paths = [f"Wedding (2019)/{name_of(each)}" for each in (CEREMONY, HOTEL)]
        self.share(self.playlist(self.add(*paths)))
        self.move(paths[0])
        self.assert_shares()

    def test_an_heir_elsewhere_stays_hidden_through_edits_until_the_owner_adds_it(self):
        playlist = self.playlist(self.add(FOX, PRIVATE_FOX, CEREMONY), self.item(CEREMONY))
        self.share(playlist)
        self.move(FOX)
        heir = self.item(PRIVATE_FOX)["id"]
        entries = f"playlists/{playlist}/items"
        self.pc.call("PUT", entries, {"items": [self.item(CEREMONY)["id"], heir]})
        self.pc.up().settle()
        self.assert_shares(CEREMONY)
        self.assertEqual(self.withheld(), [heir])
        self.pc.call("POST", entries, {"items": [heir]})
        self.assert_shares(CEREMONY, PRIVATE_FOX)
        self.assertIsNone(self.withheld())

    def test_the_owner_is_asked_and_can_confirm_an_heir(self):
        self.share(self.playlist(self.add(FOX, PRIVATE_FOX)))
        self.move(FOX)
        self.assertIn(self.linked["id"], self.pc.finding("access"))
        self.assertNotIn("needsCheck", self.pc.ask("link", "confirm", "List"))
        self.assert_shares(PRIVATE_FOX)

    def test_a_later_upgrade_in_place_takes_over_from_a_hidden_heir(self):
        film, private, better = map(with_id, (FOX, PRIVATE_FOX, BETTER_FOX))
        self.share(self.playlist(self.add(film, private)))
        self.move(film)
        self.add(better)
        self.assert_shares(better)

    def test_an_entry_that_is_added_by_a_former_id_opens_no_heir(self):
        former, playlist = self.add(FOX, PRIVATE_FOX), self.playlist()
        self.share(playlist)
        self.move(FOX)
        self.pc.call("POST", f"playlists/{playlist}/items", {"items": [former["id"]]})
        self.assertEqual(self.withheld(), [self.item(PRIVATE_FOX)["id"]])
        self.assert_shares()

    def test_a_restore_does_not_let_a_newer_link_follow_guesses(self):
        film = self.add(FOX, PRIVATE_FOX)
        playlist = self.playlist(film)
        backup = self.pc.back_up()
        for _ in range(5):
            self.mark(film["id"], "plays")
        self.share(playlist)
        self.pc.stop()
        self.pc.operate("backup", "restore", backup)
        (self.music / FOX).unlink()
        self.pc.up().settle()
        self.assert_shares()

    def test_a_playlist_file_opens_no_heir_and_gets_its_file_back(self):
        (self.music / "Films.m3u").write_text(FOX)
        self.add(FOX, PRIVATE_FOX)
        self.share(self.pc.view("playlists")[0]["id"])
        self.move(FOX)
        self.assert_shares()
        self.move("../away", FOX)
        self.assert_shares(FOX)

    def test_a_smart_playlist_opens_no_song_that_inherited_a_mark(self):
        self.add_song("Private/1.flac", "Demos")
        self.pc.call("PUT", f"items/{self.add_song('Shore/1.flac')['id']}/favourite")
        wish = {"name": "Loved", "rules": {"all": [{"is": {"loved": True}}]}}
        self.share(self.pc.call("POST", "playlists", wish, 201)["id"])
        self.assert_shares("Shore/1.flac")
        self.move("Shore")
        self.assert_shares()

    def test_a_film_follows_only_an_upgrade_in_its_place(self):
        film, private, better = map(with_id, (FOX, PRIVATE_FOX, BETTER_FOX))
        self.share(self.add(film, private)["id"])
        self.assert_shares(film)
        self.move(film)
        self.assert_shares()
        self.add(better)
        self.assert_shares(better)

    def test_a_song_follows_a_new_rip_in_its_place(self):
        self.share(self.add_song("Shore/1.ogg")["id"])
        self.move("Shore/1.ogg")
        self.add_song("Shore/1.flac")
        self.assert_shares("Shore/1.flac")

    def test_a_series_gains_episodes_only_in_its_own_folder(self):
        for title, own, other in (("Quay", " {tvdb-11}", " {tvdb-22}"), ("Bay", "", "")):
            given = [f"Kids/{title}{own}/Season {n}/{title} S0{n}E01.mkv" for n in "12"]
            self.share(self.add(given[0])["seriesId"])
            self.add(given[1], *(f"Private/{title}{other}/{title} S01E0{n}.mkv" for n in "12"))
            self.assert_shares(*given)
            self.assertEqual(self.as_guest(self.linked)["item"]["episodeCount"], 2)

    def test_a_series_survives_an_upgrade_of_all_its_files_and_a_new_name(self):
        self.share(self.add("TV/Quay/Quay.S01E01.720p.mkv")["seriesId"])
        self.move("TV/Quay/Quay.S01E01.720p.mkv")
        self.add("TV/Quay/Quay.S01E01.1080p.mkv")
        self.move("TV/Quay", "TV/Quay (2019)")
        self.assert_shares("TV/Quay (2019)/Quay.S01E01.1080p.mkv")

    def test_an_album_does_not_gain_a_song_with_its_tags_elsewhere(self):
        self.share(self.add_song("Shore/1.flac")["albumId"])
        private = self.add_song("Private/2.flac", title="Diary", track=2)
        self.assert_shares("Shore/1.flac")
        self.assertEqual(self.withheld(), [private["id"]])


class HistoryTest(WorksSite):
    def play(self, path, times=1):
        for _ in range(times):
            self.mark(self.item(path)["id"], "plays")

    def plays(self, *paths):
        return [self.item(path).get("playCount", 0) for path in paths]

    def check_return_of_album(self, bring_back):
        song, hit = self.add_song("Shore/1.flac"), self.add_song("Hits/7.flac", "Hits", track=7)
        self.play("Shore/1.flac", 3)
        self.play("Hits/7.flac", 2)
        self.pc.call("PUT", f"items/{song['albumId']}/favourite")
        playlist = self.playlist(hit, song)
        self.move("Shore")
        self.assertEqual(self.titles("favourites"), [])
        self.play("Hits/7.flac")
        self.pc.up().settle()
        bring_back()
        (back,) = self.music.glob("Shore/*")
        self.assertEqual(self.plays(f"Shore/{back.name}", "Hits/7.flac"), [4, 2])
        self.assertEqual(self.titles("favourites"), ["Shore"])
        entries = self.children(playlist)
        self.assertEqual([each["album"] for each in entries], ["Hits", "Shore"])

    def test_an_album_that_returns_has_its_history_again(self):
        self.check_return_of_album(lambda: self.move("../away", "Shore"))

    def test_so_has_one_that_is_ripped_again(self):
        self.check_return_of_album(lambda: self.add_song("Shore/01 Anchor.ogg"))

    def test_a_late_play_reaches_the_heir_once_but_no_media_comes_of_the_former_id(self):
        former = self.add(FOX)
        self.move(FOX)
        heir = self.add(BETTER_FOX)
        self.pc.up().settle()
        for _ in range(2):
            self.pc.call("POST", f"items/{former['id']}/plays?{LATE}")
        self.assertEqual(self.plays(BETTER_FOX), [1])
        self.assertEqual(plain_request(self.pc.port, target_of(former["mediaUrl"]))[0], 410)
        self.pc.call("PUT", "queue", {"items": [former["id"]]})
        self.assertEqual([each["id"] for each in self.pc.view("queue")], [heir["id"]])

    def test_a_former_id_is_gone_unless_the_request_asks_for_its_heir(self):
        former = self.add(FOX)["id"]
        self.move(FOX)
        heir = self.add(BETTER_FOX)["id"]
        for query in ("", "?followHeirs=false"):
            self.assertEqual(self.pc.call("GET", f"items/{former}{query}", status=410)["code"],
                             "item_gone")
        for item in (former, heir):
            self.assertEqual(self.pc.call("GET", f"items/{item}?followHeirs=true")["id"], heir)
        self.pc.call("GET", f"items/{heir}?followHeirs=maybe", status=400)
        for command in (("library", "show", former), ("get", former, "-o", self.work / "got")):
            with self.assertRaisesRegex(AssertionError, ": 3 hearth: the file .* is not there"):
                self.pc.ask(*command)

    def test_a_subsonic_app_scrobbles_and_stars_under_a_former_id(self):
        former = self.add_song("Shore/1.ogg")["id"]
        self.add_song("Shore/1.flac")
        self.move("Shore/1.ogg")
        app = self.pc.call("POST", "app-passwords", {"name": "App"}, 201)
        query = f"u={app['user']}&p={app['password']}&v=1.16.1&c=t&id={former}"
        answers = [self.pc.at_public(f"/rest/{method}{query}")[2]
                   for method in ("scrobble?", f"star?id={former}&", "stream?")]
        self.assertEqual([b'status="failed"' in each for each in answers], [False, False, True])
        self.assertEqual((self.plays("Shore/1.flac"), self.titles("favourites")), ([1], ["Anchor"]))

    def test_a_former_id_tells_nothing_of_an_heir_outside_the_scope(self):
        former = self.add(FOX, PRIVATE_FOX, "Films/Up (2009).mkv")
        as_ben = self.limit_ben("Films")
        self.move(FOX)
        self.assertEqual(as_ben(f"items/{former['id']}?followHeirs=true")["status"], 404)

    def test_a_change_of_limits_leaves_the_marks_on_the_original(self):
        original = self.add("Videos/beach.mkv")["id"]
        shutil.copytree(self.music / "Videos", self.music / "Backup")
        self.pc.rescan()
        self.limit_ben("Videos")(f"items/{original}/plays", {"playedAt": "2020-01-02T03:04:05Z"})
        self.limit_ben("Backup")("views/history")
        played = self.limit_ben("Videos", "Backup")("views/history")["items"]
        self.assertEqual([each["id"] for each in played], [original])

    def test_a_film_does_not_take_the_date_of_a_private_version(self):
        self.add(PRIVATE_FOX)
        self.add("Films/Up (2009).mkv")
        film = self.add(FOX)
        self.move(PRIVATE_FOX)
        self.assertEqual(self.limit_ben("Films")("views/recent")["items"][0]["id"], film["id"])

    def test_a_favourite_series_survives_a_year_in_its_folder_and_in_an_nfo_file(self):
        self.pc.call("PUT", f"items/{self.add('TV/Quay/S01E01.mkv')['seriesId']}/favourite")
        self.move("TV/Quay", "TV/Quay (2019)")
        (self.music / "TV/Quay (2019)/tvshow.nfo").write_text("<tvshow><year>2020</year></tvshow>")
        self.pc.rescan()
        self.add("TV/Quay/S01E01.mkv")  # A namesake takes the first name, and nothing else.
        self.assertEqual([each.get("year") for each in self.pc.view("favourites")], [2020])

    def test_an_export_finds_other_releases_at_once_or_when_they_come(self):
        self.add(FOX, "TV/Quay/Quay.S01E01.720p.mkv")
        self.play(FOX)
        self.play("TV/Quay/Quay.S01E01.720p.mkv")
        exported = self.pc.call("GET", "personal")
        self.music, episode = self.work / "Other", "Shows/Quay/Season 1/Quay - S01E01 - Tide.mkv"
        self.write(BETTER_FOX)
        self.pc = self.home("other").up("--standalone", "--media", self.music).settle()
        self.assertEqual(len(self.pc.call("POST", "personal", exported)["missing"]), 1)
        self.add(episode)
        self.assertEqual(self.plays(BETTER_FOX, episode), [1, 1])

    def test_marks_follow_episodes_that_are_copied_to_the_next_number(self):
        paths = [f"TV/Quay/Quay - S01E0{n}.mkv" for n in "123"]
        self.add(*paths[:2])
        self.play(paths[0], 2)
        self.play(paths[1])
        self.pc.stop()
        for n in (1, 0):
            shutil.copyfile(self.music / paths[n], self.music / paths[n + 1])
        self.write(paths[0])
        self.pc.up().settle()
        self.assertEqual(self.plays(*paths), [0, 2, 1])

    def test_next_up_survives_a_deleted_episode_and_a_renamed_folder(self):
        self.add(*(f"TV/Quay/Season 1/S01E0{n}.mkv" for n in "123"))
        self.play("TV/Quay/Season 1/S01E02.mkv")
        self.move("TV/Quay/Season 1/S01E02.mkv")
        self.assertEqual(self.titles("next-up"), ["Episode 3"])
        self.move("TV/Quay", "TV/Quay (2019)")
        self.pc.up().settle()
        self.assertEqual(self.titles("next-up"), ["Episode 3"])

    def test_next_up_follows_a_second_viewing(self):
        series = self.add(*(f"TV/Quay/S01E0{n}.mkv" for n in "123"))["seriesId"]
        self.pc.call("PUT", f"items/{series}/watched")
        self.assertEqual(self.titles("next-up"), [])
        self.play("TV/Quay/S01E01.mkv")
        self.assertEqual(self.titles("next-up"), ["Episode 2"])
        queue = self.pc.call("GET", f"items/{series}/queue")
        self.assertEqual(queue["items"][queue["index"]]["title"], "Episode 2")

    def test_a_series_is_hidden_from_next_up_until_an_episode_is_watched(self):
        first = self.add(*(f"TV/Quay/S01E0{n}.mkv" for n in "123"))
        self.play("TV/Quay/S01E01.mkv")
        self.pc.call("PUT", f"items/{first['id']}/hidden", status=400)
        self.assertTrue(self.mark(first["seriesId"], "hidden")["hiddenFromNextUp"])
        self.pc.up().settle()
        self.assertEqual(self.titles("next-up"), [])
        self.play("TV/Quay/S01E02.mkv")
        self.assertEqual(self.titles("next-up"), ["Episode 3"])

    def test_discs_that_only_file_names_number_play_one_after_the_other(self):
        names = ["1-01", "1-02", "2-01", "2-02"]
        for name in names:
            song = self.add(f"Box/{name} x.flac", title=name, album="Box", track=name[-1])
        listed = self.children(song["albumId"])
        self.assertEqual([each["title"] for each in listed], names)

    def test_subtitles_that_count_frames_follow_the_films_rate_unless_they_state_one(self):
        self.write("Films/Up (2009).mkv", rate=25)
        (self.music / "Films/Up (2009).de.sub").write_text("{90000}{90050}Hallo\n")
        (self.music / "Films/Up (2009).en.sub").write_text("{1}{1}50\n{180000}{180100}Hello\n")
        self.pc.rescan()
        film = self.as_guest(self.link(self.item("Films/Up (2009).mkv")["id"]))["item"]
        texts = [self.pc.at_public(each["url"])[2] for each in film["subtitles"]]
        self.assertEqual([re.findall(rb"(\S+) -->", text) for text in texts],
                         [[b"01:00:00.000"]] * 2)


if __name__ == "__main__":
    unittest.main()
