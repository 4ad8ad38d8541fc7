"""No missing word and no unknown name gives a person, a login or an app more than was meant."""

import json
import os
import pty
import subprocess
import unittest

from access.family_site import FamilySite, make_song, titles
from cluster import PROGRAM, wait_for
from harness import CONFLICT, LINK, NOT_FOUND, USAGE, Browser
from outputs.friends_lan import lan_phone
from suite import PATIENCE

# The commands and the routes that make a login or an app password. CODE is that of a new browser.
SIGN_INS = [(("login", "invite"), "logins/invitations", {}),
            (("login", "approve", "CODE"), "logins/approve", {"code": "CODE"}),
            (("app-password", "create", "Tablet"), "app-passwords", {"name": "Tablet"})]


class HoldersTest(FamilySite):
    def setUp(self):
        super().setUp()
        make_song(self.media / "Kids/Rhyme.mp3", 300)
        make_song(self.media / "Rock/Loud.mp3", 400)
        self.start()
        self.page = Browser(self.pc.said(LINK)[1])
        self.home = "homes/" + self.page.get("homes")["homes"][0]["id"]

    def post(self, path, body, status):
        return self.page.call("POST", f"{self.home}/{path}", body, status)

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
        self.pc.run("person", "add", "Ben", "--folder", "Kids")

    def assert_only_ben_who_is_limited(self):
        self.assertEqual(self.pc.run("person", "ls"), "Ben sees only Kids.")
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
        self.pc.run("screen", "approve", self.tv_code(), "--household", "--folder", "Kids")
        for words, path, body in self.sign_ins():
            self.assertNotIn("person", self.ask(*words))
            self.assertNotIn("person", self.post(path, body, 201))

    def test_a_home_with_a_family_prints_no_code_for_the_owner_when_it_starts(self):
        self.pc.said("/signin/")
        self.add_ben()
        self.start()
        self.pc.said("signs one in")
        self.assertNotIn("/signin/", (self.pc.folder / "log").read_text())

    def test_the_whole_library_takes_a_word(self):
        self.add_ben()
        for words in (("person", "limit", "Ben"), ("person", "add", "Cy"),
                      ("screen", "approve", self.tv_code(), "--household")):
            self.assertIn("--everything", self.pc.run(*words, code=USAGE))
            for flags in (("--folder", ""), ("--folder", "/"), ("--everything=false",),
                          ("--folder", "Kids", "--everything")):
                self.pc.run(*words, *flags, code=USAGE)
        for wish in ({}, {"folders": []}, {"everything": False}):
            for name in ("Ben", "Cy"):
                self.post("persons", {"name": name, **wish}, 400)
            self.page.call("POST", "screens", {"code": self.tv_code(), "household": True, **wish},
                           400)
        self.assert_only_ben_who_is_limited()
        self.pc.run("person", "limit", "Ben", "--everything")
        self.pc.run("screen", "approve", self.tv_code(), "--household", "--everything")
        self.assertEqual([each["everything"] for each in self.ask("person", "ls")], [True, True])

    def test_only_the_same_person_gets_a_removed_ones_data(self):
        def lists_after(*flags):
            self.pc.run("person", "add", "Guest", "--folder", "Kids", *flags)
            guest = self.phone("--person", "Guest")
            found = titles(guest.call("GET", f"{guest.home}/views/playlists")["items"])
            guest.call("POST", f"{guest.home}/playlists", {"name": "Secret"})
            self.pc.run("person", "remove", "Guest")
            return found

        self.assertEqual(lists_after(), [])
        self.start()
        for words in (("person", "add", "guest"),
                      ("screen", "approve", self.tv_code(), "--household", "--person", "Guest")):
            self.assertRegex(self.pc.run(*words, "--folder", "Kids", code=CONFLICT),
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
