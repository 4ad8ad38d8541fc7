"""A person makes an account, pairs a home and a second device by code, renames and revokes."""

import json
import os
import signal
import stat
import subprocess
import termios
import unittest

from cluster import ANY_REGIONS, FILMS, Cluster, wait_for
from harness import Site
from people import AUTH, CONFLICT, NOT_FOUND, OK, TRY_AGAIN, USAGE, Person, Waiting
from suite import PATIENCE, long_only


class AccountsTest(Site):
    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster([FILMS], regions=ANY_REGIONS)
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start()
        cls.ann = Person(cls.cluster, cls.work, "ann")
        made = cls.ann.create("ann", "desk")
        assert made["device"]["kind"] == "manager", made

    def waiting(self, person, *command):
        log = self.work / f"log-{person.data.name}"
        waiting = Waiting(person.command(*command), person.environment, log)
        self.addCleanup(waiting.end)
        return waiting

    def test_keys_are_the_owners_alone(self):
        mode = stat.S_IMODE(os.stat(self.ann.data / "identity").st_mode)
        self.assertEqual(mode, 0o600)

    def test_account_is_shown(self):
        shown = self.ann.json("account", "show")
        self.assertEqual(shown["name"], "ann")
        self.assertIn("desk", self.ann.devices())

    def test_an_operator_limits_what_an_account_uses_and_it_sees_that(self):
        self.assertIsNone(self.ann.json("account", "usage")["quota"])
        limited = self.cluster.run("cluster", "quota", "Ann", "500GB")
        self.assertEqual(limited.returncode, OK, limited.stderr)
        self.assertEqual(self.ann.json("account", "usage")["quota"], 500 * 10**9)
        self.assertEqual(self.cluster.run("cluster", "quota", "Ann", "default").returncode, OK)
        self.assertIsNone(self.ann.json("account", "usage")["quota"])
        self.assertEqual(self.cluster.run("cluster", "quota", "no one").returncode, NOT_FOUND)
        self.assertEqual(self.cluster.run("cluster", "quota", "Ann", "much").returncode, USAGE)

    def test_making_it_again_is_harmless_and_its_name_is_taken(self):
        self.assertEqual(self.ann.run("account", "create", "ann", "--name", "desk").returncode, OK)
        other = Person(self.cluster, self.work, "other")
        taken = other.run("account", "create", "Ann", "--recovery-key-file", other.key_file())
        self.assertEqual(taken.returncode, CONFLICT)
        self.assertIn(b"taken", taken.stderr)
        self.assertFalse(other.key_file().exists(), "a key that opens nothing")

    def test_who_has_no_keys_or_no_account_is_told(self):
        nobody = Person(self.cluster, self.work, "nobody")
        self.assertEqual(nobody.run("device", "ls").returncode, NOT_FOUND)
        self.assertEqual(nobody.run("account", "create", "").returncode, USAGE)
        for command in (("device", "ls"), ("account", "usage"), ("account", "audit"),
                        ("account", "profile", "--name", "x"), ("pair", "K7M2PX", "--yes")):
            refused = nobody.run(*command)
            self.assertEqual(refused.returncode, AUTH, command)
            self.assertIn(b"in no account", refused.stderr, command)

    def test_the_recovery_key_is_handed_out_once(self):
        mode = stat.S_IMODE(os.stat(self.ann.key_file()).st_mode)
        self.assertEqual(mode, 0o600)
        self.assertRegex(self.ann.key_file().read_text(), r"^([A-Z2-9]{4}-){13}[A-Z2-9]{4}\n$")
        again = self.ann.run("account", "create", "ann", "--recovery-key-file", self.work / "no")
        self.assertEqual(again.returncode, OK)
        self.assertFalse((self.work / "no").exists())
        unseen = Person(self.cluster, self.work, "unseen")
        self.assertEqual(unseen.run("account", "create", "unseen").returncode, USAGE)

    def test_a_friend_looks_with_the_password_and_does_no_more(self):
        secret = self.work / "password"
        secret.write_text("correct horse\n")
        login = "account", "login", "Ann", "--password-file", secret
        friend = Person(self.cluster, self.work, "friend")
        self.assertEqual(friend.run(*login).returncode, AUTH, "there is no password yet")
        self.assertEqual(self.ann.json("account", "password", "--password-file", secret),
                         {"password": True})
        self.assertEqual(self.ann.json("account", "profile", "--name", "The Anns"),
                         {"displayName": "The Anns"})

        friend.json(*login)
        self.assertEqual(stat.S_IMODE(os.stat(friend.data / "login").st_mode), 0o600)
        shown = friend.json("account", "show")
        self.assertEqual((shown["name"], shown["displayName"]), ("ann", "The Anns"))
        self.assertEqual(friend.run("device", "ls").returncode, AUTH)
        self.assertEqual(friend.run("account", "profile", "--name", "Mine").returncode, AUTH)
        self.assertEqual(friend.json("account", "logout"), {"account": shown["account"]})
        self.assertEqual(friend.run("account", "show").returncode, AUTH)
        self.assertEqual(friend.run(*login[:3]).returncode, USAGE, "no terminal to type it at")

    def test_who_lost_every_manager_recovers(self):
        lost = Person(self.cluster, self.work, "lost")
        lost.create("bob", "stolen phone")
        saved = Person(self.cluster, self.work, "saved")
        wrong = saved.run("account", "recover", "--recovery-key-file", self.work / "none")
        self.assertEqual(wrong.returncode, NOT_FOUND)
        mistyped = self.work / "mistyped"
        mistyped.write_text("AAAA" + lost.key_file().read_text()[4:])
        self.assertEqual(saved.run("account", "recover", "--recovery-key-file",
                                   mistyped).returncode, USAGE)
        recovered = saved.json("account", "recover", "--name", "new desk",
                               "--recovery-key-file", lost.key_file())
        self.assertEqual(recovered["name"], "bob")
        self.assertEqual([each["name"] for each in recovered["managersBefore"]], ["stolen phone"])
        # The thief manages nothing any more.
        thief = lost.run("device", "revoke", "new desk")
        self.assertEqual(thief.returncode, AUTH, thief.stderr)
        self.assertEqual(lost.run("device", "ls").returncode, OK)
        again = saved.json("account", "recover", "--revoke-managers",
                           "--recovery-key-file", lost.key_file())
        self.assertTrue(again["revoked"])
        self.assertEqual(set(saved.devices()), {"new desk"})
        self.assertEqual(lost.run("device", "ls").returncode, AUTH)
        happened = [(event["what"], event["by"] == "recovery key")
                    for event in saved.json("account", "audit")]
        self.assertEqual(happened, [("created", False), ("enrolled", True), ("revoked", False)])

    def test_who_interrupts_the_typing_of_the_recovery_key_sees_again(self):
        person = Person(self.cluster, self.work, "typist")
        ours, terminal = os.openpty()
        self.addCleanup(os.close, ours)
        self.addCleanup(os.close, terminal)

        def shows():
            return bool(termios.tcgetattr(terminal)[3] & termios.ECHO)

        self.assertTrue(shows())
        process = subprocess.Popen(person.command("account", "recover"), env=person.environment,
                                   stdin=terminal, stderr=subprocess.DEVNULL)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        wait_for("the question", lambda: not shows())
        process.send_signal(signal.SIGINT)
        self.assertEqual(process.wait(timeout=PATIENCE), 130)
        self.assertTrue(shows())

    def test_another_history_than_before_is_not_believed(self):
        person = Person(self.cluster, self.work, "pinned")
        person.create("pinned", "pc")
        self.assertEqual(person.run("device", "ls").returncode, OK)
        pin = person.data / "chain"
        account, length, head = pin.read_text().split()
        pin.write_text(f"{account} {length} {'0' * len(head)}\n")
        told = person.run("device", "ls")
        self.assertNotEqual(told.returncode, OK)
        self.assertIn(b"another history", told.stderr)
        pin.write_text(f"{account} {int(length) + 1} {head}\n")
        for _ in range(2):  # What was told is not kept in the place of what was known.
            self.assertNotEqual(person.run("device", "ls").returncode, OK)
        pin.unlink()
        self.assertEqual(person.run("device", "ls").returncode, OK)

    def test_wrong_codes(self):
        person = Person(self.cluster, self.work, "guesser")
        person.create("guesser", "pc")
        self.assertEqual(person.run("pair", "ABC", "--yes").returncode, USAGE)
        self.assertEqual(person.run("pair").returncode, USAGE)
        for _ in range(5):
            self.assertEqual(person.run("pair", "AAA-AAA", "--yes").returncode, NOT_FOUND)
        slowed = person.run("pair", "AAA-AAA", "--yes")
        self.assertEqual(slowed.returncode, TRY_AGAIN)
        self.assertIn(b"ten minutes", slowed.stderr)

    def manager(self, name):
        person = Person(self.cluster, self.work, name)
        person.create(name, "pc")
        return person

    def test_a_refused_device_hears_it_at_once(self):
        dora = self.manager("dora")
        stranger = Person(self.cluster, self.work, "stranger")
        waiting = self.waiting(stranger, "pair", "--new", "--name", "stranger")
        answered = dora.answer("n", "pair", waiting.code)
        self.assertEqual(answered.returncode, AUTH, answered.stderr)
        self.assertIn(b"has been refused", answered.stderr)
        self.assertEqual(waiting.process.wait(timeout=PATIENCE), AUTH)
        self.assertIn("said no", waiting.log.read_text())
        self.assertEqual(dora.run("pair", waiting.code, "--yes").returncode, NOT_FOUND)
        self.assertEqual(set(dora.devices()), {"pc"})

    def test_a_link_compares_the_keys(self):
        emil = self.manager("emil")
        waiting = self.waiting(Person(self.cluster, self.work, "laptop"), "pair", "--new",
                               "--name", "laptop", "--page", "http://192.0.2.1:24371/")
        self.assertTrue(waiting.link.startswith("http://192.0.2.1:24371/#/pair/"), waiting.link)
        admitted = emil.answer("y", "pair", waiting.link)
        self.assertEqual(admitted.returncode, OK, admitted.stderr)
        self.assertIn(b"those of the link", admitted.stderr)
        self.assertEqual(waiting.process.wait(timeout=PATIENCE), OK)

        evil = self.waiting(Person(self.cluster, self.work, "evil"), "pair", "--new")
        other_keys = waiting.link.rsplit("/", 1)[1]
        refused = emil.run("pair", f"#/pair/{evil.code}/{other_keys}", "--yes")
        self.assertEqual(refused.returncode, AUTH)
        self.assertIn(b"other keys", refused.stderr)
        self.assertEqual(evil.process.wait(timeout=PATIENCE), AUTH)

    def test_the_api_lets_a_device_into_the_household_and_revokes_it(self):
        account = self.cluster.api("account")
        self.assertEqual((account["name"], account["manages"]), ("demo", True))
        tv = Person(self.cluster, self.work, "tv")
        waiting = self.waiting(tv, "pair", "--new", "--name", "tv")

        # What was shown is let in.
        token = {"Authorization": f"Bearer {self.cluster.token}"}
        place = f"/api/v1/pairings/{waiting.code}"
        status, head, body = self.cluster.request(place, token)
        self.assertEqual(status, 200, body)
        shown = json.loads(body)
        self.assertEqual((shown["device"]["name"], shown["device"]["words"]), ("tv", waiting.words))
        self.assertTrue(waiting.link.endswith(shown["keys"]))
        seen = {**token, "If-Match": head["etag"]}
        evil = {**seen, "Origin": "http://evil.example"}
        self.assertEqual(self.cluster.request(f"{place}/approve", evil, "POST")[0], 403)
        status, _, body = self.cluster.request(f"{place}/approve", seen, "POST")
        self.assertEqual(status, 200, body)
        self.assertEqual(waiting.process.wait(timeout=PATIENCE), OK)
        self.assertEqual(tv.json("account", "show")["name"], "demo")

        # Revoked, and the home says that it knows.
        device = f"/api/v1/devices/{shown['device']['id']}"
        status, _, body = self.cluster.request(device, token, "DELETE")
        self.assertEqual(status, 200, body)
        event = json.loads(body)["event"]
        wait_for("the home", lambda: self.cluster.home().get("accountEvents", 0) >= event)
        self.assertEqual(tv.run("device", "ls").returncode, AUTH)
        latest = self.cluster.api("account/events?limit=2")["events"]
        self.assertEqual([each["what"] for each in latest], ["revoked", "enrolled"])

    def test_the_api_changes_what_commands_change(self):
        token = {"Authorization": f"Bearer {self.cluster.token}"}

        def send(method, path, **body):
            status, _, answer = self.cluster.request("/api/v1/" + path, token, method,
                                                     body=json.dumps(body))
            return status, answer

        self.assertEqual(send("PATCH", "account/profile", displayName="The Demos")[0], 204)
        self.assertEqual(send("PUT", "account/password", password="correct horse")[0], 204)
        self.assertEqual(self.cluster.api("account/profile"),
                         {"password": True, "displayName": "The Demos"})
        self.assertFalse(self.cluster.api("account/usage")["usedUp"])
        exported = self.cluster.api("account/export")
        self.assertEqual(exported["profile"]["displayName"], "The Demos")
        self.assertEqual(len(exported["events"]), self.cluster.api("account")["events"])
        self.assertEqual(send("POST", "account/delete", name="another")[0], 400)
        before = self.cluster.api("devices")
        status, answer = send("POST", "devices/revoke-others")
        self.assertEqual((status, json.loads(answer)["devices"]), (200, []))
        self.assertEqual(self.cluster.api("devices"), before)
        self.assertNotIn("correct horse", self.cluster.log())

    def test_a_lost_bag_is_revoked_at_once_and_the_home_stays(self):
        gina = self.manager("gina")
        loft = self.waiting(Person(self.cluster, self.work, "loft"), "home", "--pair", "--name",
                            "Loft", "--media", FILMS, "--admin", "127.0.0.1:0")
        gina.json("pair", loft.code, "--yes")
        lost = {}
        for name, kind in (("watch", "player"), ("notebook", "manager")):
            lost[name] = Person(self.cluster, self.work, name)
            waiting = self.waiting(lost[name], "pair", "--new", "--name", name, "--kind", kind)
            gina.json("pair", waiting.code, "--yes")
            self.assertEqual(waiting.process.wait(timeout=PATIENCE), OK)
        wait_for("the home", lambda: "node.ready" in loft.log.read_text())
        for wrong in ((), ("watch", "--all")):
            self.assertEqual(gina.run("device", "revoke", *wrong).returncode, USAGE)
        self.assertEqual(lost["watch"].run("device", "revoke", "--all").returncode, AUTH)
        revoked = gina.json("device", "revoke", "--all")
        self.assertEqual([each["name"] for each in revoked["revoked"]], ["notebook", "watch"])
        self.assertEqual([home["state"] for home in revoked["homes"]], ["confirmed"])
        self.assertEqual(set(gina.devices()), {"pc", "Loft"})
        self.assertEqual(lost["notebook"].run("device", "ls").returncode, AUTH)
        again = gina.run("device", "revoke", "--all")
        self.assertEqual(again.returncode, OK, again.stderr)
        self.assertIn(b"there is no other but homes", again.stdout)

    @long_only  # The test above and tour_test.py pair, rename and revoke too.
    def test_a_home_and_a_second_device_come_and_go(self):
        # A home, with one command.
        home = Person(self.cluster, self.work, "attic")
        served = self.waiting(home, "home", "--pair", "--name", "Attic", "--media", FILMS,
                              "--admin", "127.0.0.1:0")
        refused = self.ann.run("pair", served.code)  # nobody at a terminal, and no --yes
        self.assertEqual(refused.returncode, USAGE)
        self.assertIn(served.words.encode(), refused.stderr)
        self.assertIn(b"127.0.0.1", refused.stderr)
        admitted = self.ann.json("pair", served.code, "--yes")
        self.assertEqual((admitted["name"], admitted["kind"]), ("Attic", "home"))
        self.assertEqual(admitted["words"], served.words)
        self.assertEqual(self.ann.run("pair", served.code, "--yes").returncode, NOT_FOUND)

        # A second client, which may look and not manage.
        phone = Person(self.cluster, self.work, "phone")
        waiting = self.waiting(phone, "pair", "--new", "--name", "phone")
        self.ann.json("pair", waiting.code.lower(), "--yes")
        waiting.process.wait(timeout=PATIENCE)
        self.assertIn("now in account ann", waiting.log.read_text())
        self.assertIn(self.ann.json("account", "show")["words"], waiting.log.read_text())
        self.assertEqual(set(phone.devices()), {"desk", "Attic", "phone"})
        self.assertTrue(phone.devices()["phone"]["self"])
        self.assertEqual(phone.run("device", "revoke", "desk").returncode, AUTH)

        # Another name, by id.
        renamed = self.ann.json("device", "rename", phone.devices()["phone"]["id"], "Ann's phone")
        self.assertEqual(renamed["name"], "Ann's phone")
        self.assertEqual(self.ann.run("device", "rename", "nothing", "x").returncode, NOT_FOUND)

        # Revoked, and the home says that it knows.
        wait_for("the home", lambda: "node.ready" in served.log.read_text())
        revoked = self.ann.json("device", "revoke", "Ann's phone")
        self.assertEqual([home["state"] for home in revoked["homes"]], ["confirmed"])
        self.assertTrue(revoked["confirmed"])
        self.assertEqual(phone.run("device", "ls").returncode, AUTH)
        self.assertEqual(self.ann.run("device", "revoke", "desk").returncode, AUTH)

        # A home that is away has not confirmed.
        tablet = Person(self.cluster, self.work, "tablet")
        waiting = self.waiting(tablet, "pair", "--new", "--name", "tablet")
        served.end()
        self.ann.json("pair", waiting.code, "--yes")
        told = self.ann.run("device", "revoke", "tablet")
        self.assertEqual(told.returncode, OK, told.stderr)
        self.assertIn(b"offline: hears of it within 5 s", told.stdout)

        happened = [(event["what"], event["name"]) for event in self.ann.json("account", "audit")]
        self.assertEqual(happened, [
            ("created", "desk"), ("enrolled", "Attic"), ("enrolled", "phone"),
            ("renamed", "Ann's phone"), ("revoked", None), ("enrolled", "tablet"),
            ("revoked", None)])

    def test_an_account_is_exported_and_deleted_for_good(self):
        leaver = Person(self.cluster, self.work, "leaver")
        leaver.create("leaver", "pc")
        barn = Person(self.cluster, self.work, "barn")
        served = self.waiting(barn, "home", "--pair", "--name", "Barn", "--media", FILMS,
                              "--admin", "127.0.0.1:0")
        leaver.json("pair", served.code, "--yes")
        wait_for("the home", lambda: "node.ready" in served.log.read_text())

        file = self.work / "leaver.json"
        self.assertEqual(leaver.json("account", "export", file)["file"], str(file))
        self.assertEqual(stat.S_IMODE(os.stat(file).st_mode), 0o600)
        exported = json.loads(file.read_text())
        self.assertEqual(exported["account"]["name"], "leaver")
        self.assertEqual([each["event"]["what"] for each in exported["events"]],
                         ["created", "enrolled"])
        self.assertEqual(leaver.run("account", "export", file).returncode, CONFLICT)

        asked = leaver.run("account", "delete")  # nobody at a terminal, and no --yes
        self.assertEqual(asked.returncode, USAGE)
        self.assertEqual(leaver.run("device", "ls").returncode, OK)
        deleted = leaver.json("account", "delete", "--yes")
        self.assertEqual(deleted["state"], "erasing")
        shown = leaver.json("account", "show")
        self.assertEqual((shown["account"], shown["state"]), (deleted["account"], "erasing"))
        self.assertEqual(leaver.run("device", "ls").returncode, AUTH)
        wait_for("the home to hear of it", lambda: "account.closed" in served.log.read_text())
        saved = Person(self.cluster, self.work, "late")
        lost = saved.run("account", "recover", "--recovery-key-file", leaver.key_file())
        self.assertEqual(lost.returncode, AUTH)
        self.assertIn(b"the account of this key was deleted", lost.stderr)
        heir = Person(self.cluster, self.work, "heir")
        taken = heir.run("account", "create", "Leaver", "--recovery-key-file", heir.key_file())
        self.assertEqual(taken.returncode, CONFLICT)

    def test_without_directories_it_says_so(self):
        lost = Person(self.cluster, self.work, "ann")
        lost.places[3] = self.cluster.data / "nowhere.toml"
        self.assertEqual(lost.run("account", "show").returncode, NOT_FOUND)


if __name__ == "__main__":
    unittest.main()
