"""Family members with only a phone, what they are given, and what a revoked login has created."""

import json
import os
import pty
import subprocess
import unittest

from access.family_site import FamilySite, make_song, titles
from cluster import PROGRAM, wait_for
from harness import CONFLICT, NOT_FOUND, USAGE
from outputs.friends_lan import lan_phone
from suite import PATIENCE

# The commands and the routes that make a login or an app password. CODE is that of a new browser.
SIGN_INS = [(("login", "invite"), "logins/invitations", {}),
            (("login", "approve", "CODE"), "logins/approve", {"code": "CODE"}),
            (("app-password", "create", "Tablet"), "app-passwords", {"name": "Tablet"})]


def status(phone, method, path, body=None):
    return phone.send(method, f"/api/v1/{phone.home}/{path}", body)[0]


def seen(phone, view):
    return phone.call("GET", f"{phone.home}/views/{view}")["items"]


class TwoSongs(FamilySite):
    def setUp(self):
        super().setUp()
        make_song(self.media / "Music/Kids/Rhyme.mp3", 300)
        make_song(self.media / "Music/Rock/Loud.mp3", 400)
        self.start()


class FamilyTest(TwoSongs):
    def test_each_person_has_their_own_data_and_manages_nothing(self):
        ann, ben, app = self.phone(), self.phone("--person", "Ben"), self.app("--person", "ben")
        loud = self.ids()["Loud"]
        hers = ann.call("POST", f"{ann.home}/playlists", {"name": "Hers", "items": [loud]})
        ben.call("POST", f"{ben.home}/playlists", {"name": "His", "items": [loud]})
        app("star", id=loud)
        self.start()
        self.assertEqual([titles(seen(phone, view)) for phone in (ann, ben)
                          for view in ("playlists", "favourites")],
                         [["Hers"], [], ["His"], ["Loud"]])
        self.assertEqual(status(ben, "DELETE", f"playlists/{hers['id']}"), 404)
        self.assertEqual(titles(app("getStarred2")["starred2"]["song"]), ["Loud"])
        session = ben.call("GET", "session")
        self.assertEqual((session["kind"], session["login"]["person"]), ("person", "Ben"))
        self.assertEqual([name for name, may in session["can"].items() if may],
                         ["screens", "scrobbling"])
        for request in (("GET", "logins"), ("GET", "links"), ("GET", "persons"), ("GET", "scan"),
                        ("POST", "rescan"), ("POST", "logins/invitations"),
                        ("POST", "links", {"item": loud}), ("POST", "persons", {"name": "Ben"}),
                        ("POST", "app-passwords", {"name": "x"}),
                        ("DELETE", f"logins/{ann.call('GET', 'session')['login']['id']}")):
            self.assertEqual(status(ben, *request), 403, request)
        exported = json.dumps(ben.call("GET", f"{ben.home}/personal"))
        self.assertIn('"Music/Rock/Loud.mp3"', exported)
        self.assertNotIn("Hers", exported)

        self.pc.run("person", "remove", "ben")
        self.assertEqual(status(ben, "GET", "items"), 401)
        self.assertEqual(app("ping")["status"], "failed")

    def test_a_limit_holds_at_once_and_follows_its_folder(self):
        ben = self.phone("--person", "Ben")
        urls = {track["title"]: track["mediaUrl"] for track in seen(ben, "tracks")}
        self.assertEqual(self.pc.run("person", "limit", "Ben", "--folder", "Music/Kids"),
                         "Ben sees only Music/Kids.")
        gone = make_song(self.media / "Music/Kids/Old/Gone.mp3", 500)
        self.rescan()
        ben.call("PUT", f"{ben.home}/items/{self.ids()['Gone']}/favourite")
        gone.unlink()
        self.rescan()
        (self.media / "Music/Kids").rename(self.media / "Children")
        self.rescan()
        self.assertEqual(titles(seen(ben, "favourites")), ["Gone?"])
        self.assertEqual(self.pc.run("person", "ls"), "Ben sees only Children.")
        self.assertEqual(titles(seen(ben, "tracks")), ["Rhyme"])
        self.assertEqual(ben.call("GET", f"{ben.home}/search?q=loud")["items"], [])
        self.assertEqual([ben.send("GET", urls[title])[0] for title in ("Rhyme", "Loud")],
                         [200, 404])
        self.assertEqual(self.pc.run("person", "limit", "Ben", "--folder", self.media / "Children"),
                         "Ben sees only Children.")
        self.pc.run("person", "limit", "Ben", "--everything")
        self.assertEqual(ben.send("GET", urls["Loud"])[0], 200)

    def test_mistakes_make_no_owner_and_no_person(self):
        self.pc.run("person", "add", "Ben", "--everything")
        self.pc.run("person", "add", "BEN", code=CONFLICT)
        self.pc.run("person", "limit", "Bne", code=NOT_FOUND)
        self.pc.run("person", "add", "Cy", "--folder", "Nowhere", code=NOT_FOUND)
        self.pc.run("person", "add", "Cy", "--folder", "Music/Rock/Loud.mp3", code=NOT_FOUND)
        self.assertIn('"Rock" is one word too many after --folder', self.pc.run(
            "person", "add", "Cy", "--folder", "Music/Kids", "Rock", code=USAGE))
        self.pc.run("person", "limit", "--folder", "Music/Kids", "Bne", "Lee", code=NOT_FOUND)
        self.pc.run("login", "invite", "--person", " ", code=USAGE)
        ann = self.phone()
        for body in ({"person": 7}, {"Person": "Ben"}, {"person": "Ben", "more": 1}):
            self.assertEqual(status(ann, "POST", "logins/invitations", body), 400, body)
        self.assertEqual([person["name"] for person in self.ask("person", "ls")], ["Ben"])

    def test_revoking_a_login_offers_to_end_what_it_created(self):
        stolen, own, second = self.phone(), self.phone(), lan_phone()
        second.sign_in(stolen.call("POST", f"{stolen.home}/logins/invitations")["url"])
        link = second.call("POST", f"{second.home}/links", {"item": self.ids()["Loud"]})
        login = stolen.call("GET", "session")["login"]["id"]
        said = self.pc.run("login", "revoke", login)
        self.assertIn('the link "Loud"', said)
        self.assertEqual(lan_phone().send("GET", link["mediaUrl"])[0], 200)
        self.pc.run(*said.split("`")[1].split()[1:])
        self.assertEqual(lan_phone().send("GET", link["mediaUrl"])[0], 404)
        self.assertEqual([status(phone, "GET", "items") for phone in (stolen, second, own)],
                         [401, 401, 200])


class HoldersTest(TwoSongs):
    """No missing word and no unknown name gives a person or a login more than was meant."""

    def post(self, path, body, status):
        return self.pc.call("POST", path, body, status)

    def sign_ins(self):
        """Yields each way to sign in, as a command's words, and as a route with its body."""
        for words, path, body in SIGN_INS:
            first, second = (
                lan_phone().call("POST", "session/requests", {"name": "Tablet"})["code"]
                for _ in range(2))
            yield ([first if word == "CODE" else word for word in words], path,
                   {key: second if value == "CODE" else value for key, value in body.items()})

    def tv_code(self):
        return json.loads(lan_phone().send("POST", "/tv")[2])["code"]

    def add_ben(self):
        self.pc.run("person", "add", "Ben", "--folder", "Music/Kids")

    def assert_only_ben_who_is_limited(self):
        self.assertEqual(self.pc.run("person", "ls"), "Ben sees only Music/Kids.")
        self.assertEqual((self.ask("login", "ls"), self.ask("app-password", "ls")), ([], []))

    def test_an_unknown_name_is_refused_and_the_persons_are_named(self):
        self.add_ben()
        for words, path, body in self.sign_ins():
            for name in ("Benny", "Bne"):
                self.assertIn("are Ben,", self.pc.run(*words, "--person", name, code=NOT_FOUND))
                self.assertIn("are Ben,", self.post(path, {**body, "person": name}, 404)["detail"])
        for words in (("scrobble", "status"), ("personal", "import", "--nfo")):
            self.assertIn("are Ben,", self.pc.run(*words, "--person", "Benny", code=NOT_FOUND))
        self.assertIn("only Ben:", self.pc.run("screen", "approve", self.tv_code(), "--household",
                                               "--person", "Benny", code=USAGE))
        self.assert_only_ben_who_is_limited()

    def test_an_empty_name_is_not_the_owner(self):
        for words, path, body in self.sign_ins():
            self.pc.run(*words, "--person", "", code=USAGE)
            self.post(path, {**body, "person": ""}, 400)
        for words in (("scrobble", "off"), ("personal", "import", "--nfo")):
            self.pc.run(*words, "--person", "", code=USAGE)

    def test_with_a_family_the_owners_rights_take_a_word(self):
        self.add_ben()
        for words, path, body in self.sign_ins():
            self.assertRegex(self.pc.run(*words, code=USAGE), "Ben.*--owner")
            for wish in ({}, {"owner": False}, {"owner": True, "person": "Ben"}):
                self.post(path, {**body, **wish}, 400)
        self.assert_only_ben_who_is_limited()
        for words, path, body in self.sign_ins():
            self.assertNotIn("person", self.ask(*words, "--owner"))
            self.assertNotIn("person", self.post(path, {**body, "owner": True}, 201))

    def test_a_household_of_one_needs_no_word_even_with_a_tv(self):
        self.pc.run("screen", "approve", self.tv_code(), "--household", "--folder", "Music/Kids")
        for words, path, body in self.sign_ins():
            self.assertNotIn("person", self.ask(*words))
            self.assertNotIn("person", self.post(path, body, 201))

    def test_a_home_with_a_family_prints_no_code_for_the_owner_when_it_starts(self):
        self.pc.said("/signin/")
        self.add_ben()
        self.start()
        self.pc.said("signs one in")
        self.assertNotIn("/signin/", self.pc.log())

    def test_the_whole_library_takes_a_word(self):
        self.add_ben()
        for words in (("person", "limit", "Ben"), ("person", "add", "Cy"),
                      ("screen", "approve", self.tv_code(), "--household")):
            self.assertIn("--everything", self.pc.run(*words, code=USAGE))
            for flags in (("--folder", ""), ("--folder", "/"), ("--everything=false",),
                          ("--folder", "Music/Kids", "--everything")):
                self.pc.run(*words, *flags, code=USAGE)
        for wish in ({}, {"folders": []}, {"everything": False}):
            for name in ("Ben", "Cy"):
                self.post("persons", {"name": name, **wish}, 400)
            screen = {"code": self.tv_code(), "household": True, **wish}
            self.pc.page.call("POST", "screens", screen, 400)
        self.assert_only_ben_who_is_limited()
        self.pc.run("person", "limit", "Ben", "--everything")
        self.pc.run("screen", "approve", self.tv_code(), "--household", "--everything")
        self.assertEqual([each["everything"] for each in self.ask("person", "ls")], [True, True])

    def test_only_the_same_person_gets_a_removed_ones_data(self):
        def lists_after(*flags):
            self.pc.run("person", "add", "Guest", "--folder", "Music/Kids", *flags)
            guest = self.phone("--person", "Guest")
            found = titles(guest.call("GET", f"{guest.home}/views/playlists")["items"])
            guest.call("POST", f"{guest.home}/playlists", {"name": "Secret"})
            self.pc.run("person", "remove", "Guest")
            return found

        self.assertEqual(lists_after(), [])
        self.start()
        for words in (("person", "add", "guest"),
                      ("screen", "approve", self.tv_code(), "--household", "--person", "Guest")):
            self.assertRegex(self.pc.run(*words, "--folder", "Music/Kids", code=CONFLICT),
                             "--same-person.*person erase")
        self.assertEqual(self.ask("person", "ls"), [])
        self.assertEqual(lists_after("--same-person"), ["Secret"])
        self.pc.run("person", "erase", "Guest")
        self.assertEqual(lists_after(), [])

    def test_a_login_is_revoked_before_the_question_about_what_it_created(self):
        stolen = self.phone()
        link = stolen.call("POST", f"{stolen.home}/links", {"item": self.ids()["Loud"]})
        keyboard, terminal = pty.openpty()
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        os.set_blocking(keyboard, False)
        command = self.enterContext(subprocess.Popen(
            [PROGRAM, "login", "revoke", stolen.call("GET", "session")["login"]["id"]],
            env=self.pc.environment, stdin=terminal, stdout=terminal, stderr=terminal))
        self.addCleanup(command.kill)
        shown = bytearray()

        def has_asked():
            with open(keyboard, "rb", buffering=0, closefd=False) as screen:
                shown.extend(screen.read(4096) or b"")
            return b"[y/N]" in shown

        wait_for("the question", has_asked)
        self.assertEqual((stolen.send("GET", f"/api/v1/{stolen.home}/items")[0],
                          lan_phone().send("GET", link["mediaUrl"])[0]), (401, 200))
        os.write(keyboard, b"y\n")
        self.assertEqual(command.wait(PATIENCE), 0)
        self.assertEqual(lan_phone().send("GET", link["mediaUrl"])[0], 404)


if __name__ == "__main__":
    unittest.main()
