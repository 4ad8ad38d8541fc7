"""What must hold for the folders of servers, and of the households that have joined them."""

import json
import shutil

from cluster import sha256, wait_for
from releases.checks import Checks
from releases.compat_collector import DISK
from releases.compat_family import HOME_PORT
from releases.compat_served import REFUSALS
from releases.compat_site import DAY, HOUSEHOLDS, SERVERS, known_part


class Founded(Checks):
    """The two cases start programs on different folders."""

    def test_servers_and_households_keep_their_content_and_accept_changes(self):
        site = self.site
        site.sign()  # The stored list has expired, and its operator signs lists by hand.
        site.start(*SERVERS)
        site.start(*HOUSEHOLDS)
        self.assert_recorded("households", site.content())

        site.person("visitor", "account", "login", "ann", "--password-file", "password")
        site.end_share()
        site.stop(*HOUSEHOLDS, *SERVERS)
        site.start(*SERVERS)
        site.start("home", "ann-gateway")
        self.assertEqual(site.person("ann", "share", "ls")["given"], [])
        library = self.recorded["households"]["ann"]["library"]
        self.assertEqual(known_part(site.library("ann-gateway"), library), library)
        site.stop("home", "ann-gateway", *SERVERS)

    def test_the_folder_of_hearth_up_keeps_its_home_and_library(self):
        self.site.start_up()
        self.assert_recorded("up", self.site.library("up"))
        self.site.stop("up")


class Served(Checks):
    def test_a_server_and_its_households_keep_their_content_and_credentials(self):
        site = self.site
        self.assert_recorded("report", site.report())
        self.assertEqual(site.refusals(), REFUSALS)

        # What today's program has converted or probed again must also be read back.
        site.through("ann-gateway", "library", "rescan")
        site.scanned("ann-gateway")
        site.stop(*HOUSEHOLDS, "serve")
        site.resume()
        self.assert_recorded("report", site.report())

        site.person("visitor", "account", "login", "ann", "--password-file", "password",
                    "--join", "invitation")
        sign_up = ("account", "create", "cy", "--recovery-key-file", "cy.recovery-key", "--join")
        with self.assertRaisesRegex(AssertionError, "was replaced"):
            site.person("late", *sign_up, "replaced-invitation")
        site.person("cy", *sign_up, "invitation")
        site.start("lost-gateway")
        with self.assertRaisesRegex(AssertionError, "this device was revoked"):
            site.through("lost-gateway", "library", "ls")


def titles(items):
    return [item["title"] for item in items]


def values(items, field):
    return {item["title"]: item[field] for item in items}


class OwnersData(Checks):
    """Ann's personal data of e1f06621, which the home with the data folder `data` must show."""

    data = "home"

    def ask(self, path):
        return json.loads(self.site.local(self.data, HOME_PORT, f"homes/{self.site.home}/{path}"))

    def view(self, name):
        return self.ask(f"views/{name}")["items"]

    def test_playlists_keep_their_order(self):
        self.assertEqual({each["title"]: titles(self.ask(f"items?parent={each['id']}")["items"])
                          for each in self.view("playlists")},
                         {"Montag früh": ["Été <live>", "Песня",
                                          "Frühling", "Été <live>"],
                          "Road": ["Песня", "Frühling"]})

    def test_favourites(self):
        self.assertCountEqual(titles(self.view("favourites")),
                              ["Frühling", "Årstider", "Åsa Söder", "Shore"])

    def test_ratings(self):
        self.assertEqual(values(self.view("rated"), "rating"), {"Frühling": 5, "Årstider": 4})

    def test_play_counts(self):
        self.assertEqual(values(self.view("most-played"), "playCount"),
                         {"Frühling": 2, "Песня": 1, "Finale": 1, "Pilot": 1})

    def test_a_play_that_was_reported_late_keeps_its_date(self):
        self.assertEqual(values(self.view("history"), "playedAt")["Finale"],
                         "2021-03-04T05:06:07Z")

    def test_positions(self):
        self.assertEqual(values(self.view("resume"), "positionMs"),
                         {"Été <live>": 700, "Holiday": 1200})

    def test_watched_marks(self):
        self.assertEqual({each["title"]: each.get("playCount") for each in self.view("episodes")},
                         {"Pilot": 1, "Storm": None})

    def test_languages(self):
        self.assertEqual(self.ask("languages")["languages"], {"sound": "deu", "subtitles": "en"})

    def test_the_queue(self):
        queue = self.ask("queue")
        self.assertEqual((titles(self.view("queue")), queue["index"], queue["positionMs"]),
                         (["Песня", "Frühling"], 1, 300))


class WholeHome(OwnersData):
    """All else that the home of e1f06621 has stored."""

    def seen_by(self, login, view):
        return self.site.as_login(login, f"views/{view}")["items"]

    def test_persons_and_their_folders(self):
        self.assertEqual({person["name"]: titles(self.ask(f"items/{folder}")
                                                 for folder in person["folders"])
                          for person in self.ask("persons")["persons"]},
                         {"Ben": ["Årstider"], "Cleo": []})

    def test_a_limited_person_sees_only_his_folder(self):
        self.assertCountEqual(titles(self.seen_by("Ben", "recent")), ["Frühling", "Été <live>"])

    def test_each_person_and_the_guest_have_their_own_ratings(self):
        self.assertEqual({login: values(self.seen_by(login, "rated"), "rating")
                          for login in ("Ben", "Cleo", "guest")},
                         {"Ben": {"Frühling": 1}, "Cleo": {"Песня": 3},
                          "guest": {"Holiday": 2}})

    def test_the_app_password_of_a_person_shows_his_playlists(self):
        self.assertEqual([each["name"] for each in self.site.use("app Ben")["playlists"]],
                         ["Bedtime"])

    def test_an_imported_favourite_without_a_file_stays_missing(self):
        self.assertEqual(values(self.seen_by("Cleo", "favourites"), "missing"), {"Lost": True})

    def test_a_link_plays_its_file(self):
        (file,) = self.site.folder.glob("media/Series/*/*Pilot.mkv")
        self.assertEqual(self.site.use("link episode"),
                         [{"title": "Pilot", "sha256": sha256(file.read_bytes())}])

    def test_a_link_names_the_login_that_created_it(self):
        logins = {login["name"]: login["id"] for login in self.ask("logins")["logins"]}
        (link,) = (each for each in self.ask("links")["links"] if each["title"] == "Pilot")
        self.assertEqual(link["createdBy"][-1], logins["owner"])

    def test_the_edge_refuses_only_ended_and_lan_only_credentials(self):
        self.assertEqual(self.site.refusals(), {**REFUSALS, "login Dan": 401, "login wifi": 401})

    def test_a_lan_only_login_works_at_the_lan_address(self):
        self.assertEqual(self.site.at_lan("homes")[0], 200)

    def test_the_switches_for_screens(self):
        self.assertEqual(self.site.screen_settings(),
                         {"shortAddress": True, "phonesUseRenderers": True})


class AccountsExport(Checks):
    def test_a_dry_run_finds_the_export_of_the_accounts_whole(self):
        planned = json.loads(self.site.run(
            "serve", "cluster", "restore", "--from", self.site.folder / "exports", "--key",
            "exports.key", "--cluster", "server/cluster.toml", "--dry-run", "--json"))
        self.assertEqual(
            (planned["missing"], planned["serverFiles"],
             [group["lastIndex"] for group in planned["groups"]]),
            ([], ["cluster.toml", "edge.toml", "invitation"],
             [10, 3, 9, 3, 3, 1, 1, 1, 3, 1, 25, 3, 3, 1, 3, 1]))


class ImportedData(OwnersData):
    data = "fresh"

    def test_every_item_is_found(self):
        self.assertEqual(self.site.imported["missing"], [])


class Collection(Checks):
    """What 0d02da35 stores beyond the earlier releases."""

    def playlists(self, login):
        def items(path):
            return self.site.as_login(login, path)["items"]

        return {each["title"]: titles(items(f"items?parent={each['id']}"))
                for each in items("views/playlists")}

    def test_smart_playlists_choose_their_songs(self):
        playlists = self.playlists("owner")
        self.assertEqual((playlists["Best"], playlists["Folk"]),
                         (["Frühling"], ["Frühling", "Été <live>"]))

    def test_each_person_sees_of_a_family_playlist_what_they_may_see(self):
        self.assertEqual([self.playlists(login)["For all"] for login in ("Cleo", "Ben")],
                         [["Encore", "Frühling"], ["Frühling"]])

    def test_an_import_keeps_its_plays_and_its_playlist(self):
        played = self.site.as_login("Cleo", "views/most-played")["items"]
        self.assertEqual(values(played, "playCount")["Encore"], 7)
        self.assertEqual(self.playlists("Cleo")["Brought along"], ["Encore", "Never here"])

    def test_a_film_keeps_its_versions_and_their_marks(self):
        film = self.site.api("ann", "search?q=cuts")["items"][0]
        versions = self.site.api("ann", f"items/{film['id']}")["versions"]
        self.assertCountEqual([version["height"] for version in versions], [36, 72])
        self.assertEqual((film["rating"], film["positionMs"]), (3, 1500))

    def test_the_added_folder_is_served(self):
        folders = self.site.manage("folders")["folders"]
        self.assertIn(f"{DISK}/More", [each["path"] for each in folders])

    def test_the_tv_signs_in_and_lists_the_films_of_its_person(self):
        self.assertEqual(self.site.films_on_tv(), ["Holiday", "Two Cuts"])


class OperatorsHistory(Checks):
    """What the server of 0c8b7813 stores about its operator's changes."""

    def test_it_reports_what_the_release_reported_and_one_more_change(self):
        """That change was made while the server was down, and has waited in `history/`."""
        def history():
            changes = self.site.operate("cluster", "history")["changes"]
            return all(each["replicated"] for each in changes) and changes

        *earlier, last = wait_for("the replicated history", history, pause=0.5)
        self.assertEqual((last["action"], last["reason"]), ("invite", "while it was down"))
        self.assert_recorded("report", self.site.report() | {"history": earlier})

    def test_the_edge_refuses_only_ended_credentials(self):
        self.assertEqual(self.site.refusals(), REFUSALS)

    def test_a_suspension_and_a_quota_hold(self):
        self.assertTrue(self.site.person("cy", "account", "usage")["suspended"])
        self.assertIn(500 * 10**9, self.site.operate("cluster", "quota", "bob").values())

    def test_an_erased_account_is_refused_and_nobody_can_take_its_name(self):
        with self.assertRaisesRegex(AssertionError, "suspended"):
            self.site.person("mallory", "account", "profile", "--name", "Mallory")
        with self.assertRaisesRegex(AssertionError, "taken"):
            self.site.person("late", "account", "create", "mallory", "--join", "invitation",
                             "--recovery-key-file", "late.recovery-key")


class RetentionNotes(Checks):
    def test_a_server_without_the_setting_keeps_events_for_the_noted_time(self):
        """The store notes 400 days, and the default is 90."""
        days = sorted((self.site.folder / "server/store/events").iterdir())
        objects = [path for day in days for path in day.rglob("*.gz")]
        expired = shutil.copytree(days[0], days[0].with_name("day=2020-01-01"))
        self.site.resume_clock(self.recorded["writtenAt"] + 100 * DAY)
        self.site.environment["HEARTH_EVENTS__FLUSH_INTERVAL"] = "1s"
        self.site.serve()
        wait_for("the removal of expired events", lambda: not list(expired.rglob("*.gz")))
        self.site.stop("serve")
        self.assertEqual([path for path in objects if not path.exists()], [])
