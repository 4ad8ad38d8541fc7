"""The first run in a browser: /api/v1/setup, and the account routes at a home."""

import os
import pty
import re
import subprocess
import unittest

from cluster import MEDIA, PROGRAM, wait_for
from harness import LINK, USAGE, Browser, Site
from home.plain_site import PlainHome, folder_with_song


class SetupTest(Site):
    home_type = PlainHome

    def setUp(self):
        self.pc = self.home("pc")
        self.music = folder_with_song(self.pc.folder / "My Music")

    def start_home(self, *flags, machine=None):
        return (machine or self.pc).up("--admin", "127.0.0.1:0", *flags).page

    def test_from_an_empty_folder_to_a_share(self):
        invitation = self.serve()
        friend = self.machine("ben")
        friend.create_account("ben", invitation)
        (self.pc.folder / ".config").mkdir()
        (self.pc.folder / ".config/user-dirs.dirs").write_text('XDG_MUSIC_DIR="$HOME/My Music"\n')
        page = self.start_home("--standalone")
        setup = page.get("setup")
        self.assertEqual((setup["firstRun"], setup["joined"], setup["folders"]), (True, False, []))
        wait_for("suggestions", lambda: page.get("setup")["suggestions"] == [str(self.music)])
        page.get("account", 404)
        page.call("POST", "setup/finish", status=400)
        self.assertEqual(page.get("setup/browse")["folders"][0],
                         {"name": "My Music", "path": str(self.music)})
        chosen = page.call("PUT", "setup/folders", {"folders": [' "~/My Music/" ']})
        self.assertEqual(chosen["folders"], [str(self.music)])
        track = wait_for("the scan", lambda: page.items("view=tracks"))[0]["id"]
        home = page.get("homes")["homes"][0]["id"]
        page.send("PUT", f"/api/v1/homes/{home}/items/{track}/favourite")

        taken = page.join(invitation=invitation, account="ben")
        self.assertEqual(taken["problemCode"], "name_taken")
        self.assertNotIn("recoveryKey", taken)
        key = page.join(invitation=f" <{invitation}>\n", account=" ann ")["recoveryKey"]
        self.assertEqual(page.get("setup")["account"], "ann")
        self.assertEqual([item["id"] for item in page.items("view=favourites")], [track])
        refused = page.call("POST", "setup/join", {"invitation": invitation}, 409)
        self.assertEqual(refused["code"], "already_joined")

        account = page.get("account")
        self.assertEqual((account["name"], account["manages"], account["device"]),
                         ("ann", True, home))
        share = {"home": home, "account": page.get("accounts/ben")["id"]}
        page.call("POST", "shares", {**share, "everything": False}, 400)
        page.call("POST", "shares", share, 400)
        page.call("POST", "shares", {**share, "everything": True})
        wait_for("the friend to see the share", lambda: track in friend.attempt(
            "library", "ls", "--view", "tracks", "--json").stdout, pause=0.5)
        self.assertIn("ben", self.pc.run("share", "ls"))
        log = self.pc.log()
        self.assertEqual(len(re.findall(LINK, log)), 1)
        for secret in (key, invitation):
            self.assertNotIn(secret, log)

        self.pc.stop()
        self.assertEqual(self.pc.process.returncode, 0)
        self.start_home()
        self.assertEqual(page.get("setup")["join"], {"state": "done", "recoveryKey": key})
        self.assertEqual(page.call("DELETE", "setup/recovery-key")["join"], {"state": "done"})
        self.assertFalse(page.call("POST", "setup/finish")["firstRun"])
        self.start_home()
        setup = page.get("setup")
        self.assertEqual((setup["firstRun"], setup["folders"], setup["join"]),
                         (False, [str(self.music)], {"state": "done"}))
        self.assertEqual(len(page.get("shares")["shares"]), 1)

        rescuer = self.machine("rescuer")
        (rescuer.folder / "key").write_text(key)
        rescuer.run("account", "recover", "--join", invitation, "--recovery-key-file", "key")

    def test_a_second_home_pairs_at_the_page_of_the_first(self):
        invitation = self.serve()
        first = self.start_home("--join", invitation, "--account", "ann", "--media", self.music)
        self.assertFalse(first.get("setup")["firstRun"])
        second = self.start_home("--standalone", "--name", "Attic", machine=self.home("attic"))
        second.join(invitation=invitation)
        refused = second.call("POST", "setup/join", {"invitation": invitation}, 409)
        self.assertEqual(refused["code"], "join_under_way")
        self.assertEqual(second.call("DELETE", "setup/join")["join"], {"state": "idle"})

        offer = second.join(invitation=invitation)
        _, head, shown = first.send("GET", f"/api/v1/pairings/{offer['code']}")
        self.assertIn(offer["words"], shown.decode())
        first.call("POST", f"pairings/{offer['code']}/approve",
                   headers={"If-Match": head["etag"]})
        self.assertEqual(second.wait_for_join("done", "failed"), {"state": "done"})
        self.assertIn("Attic", [device["name"] for device in first.get("devices")["devices"]])
        self.assertIn("hearth pair --new", second.get("account", 403)["detail"])

        # The page's choice replaces the folders that --join remembered.
        self.start_home()
        first.call("PUT", "setup/folders", {"folders": [str(MEDIA / "Films")]})
        self.start_home()
        self.assertEqual(first.get("setup")["folders"], [str(MEDIA / "Films")])

    def test_a_page_never_uses_the_device_of_another_account(self):
        invitation = self.serve()
        self.start_home("--join", invitation, "--account", "ann", "--media", self.music)
        ben = self.machine("ben")
        ben.create_account("ben", invitation)
        page = self.start_home("--manager", ben.folder / ".local/share/hearth/client")
        page.get("devices", 403)
        page.call("POST", "account/delete", {"name": "ben"}, 403)
        self.start_home("--http-host", "nas.example").get("account", 404)

    def test_a_failed_join_says_why_and_can_be_repeated(self):
        old = self.serve()
        invitation = self.server.operate("invite", "--replace")
        page = self.start_home("--standalone", "--media", self.music)
        for body in ({}, {"invitation": "/etc/hostname"},
                     {"invitation": invitation, "account": " "},
                     {"invitation": invitation, "acount": "ann"}):
            page.call("POST", "setup/join", body, 400)
        refused = page.call("POST", "setup/join", {"invitation": "hello"}, 400)
        self.assertIn("does not start with hearth://", refused["detail"])
        self.assertIn("was replaced", page.join(invitation=old, account="ann")["problem"])
        self.server.stop()
        self.assertEqual(page.join(invitation=invitation, account="ann")["problemCode"],
                         "unreachable")
        wait_for("the library", lambda: page.items("view=tracks"))
        self.server.start("serve", until="Hearth serves")
        self.assertIn("recoveryKey", page.join(invitation=invitation, account="ann"))

    def test_the_account_that_this_pc_manages_takes_the_home(self):
        invitation = self.serve()
        self.pc.create_account("ann", invitation)
        page = self.start_home("--standalone")
        self.assertIn("already manages", page.join(invitation=invitation, account="bob")["problem"])
        self.assertEqual(page.join(invitation=invitation, account="ann"), {"state": "done"})

    def test_bad_folders_change_nothing(self):
        page = self.start_home("--standalone")
        page.call("PUT", "setup/folders", {"folders": ["My Music"]})
        refused = page.call("PUT", "setup/folders", {"folders": ["~", "~/Musik"]}, 400)
        self.assertIn(f"{self.pc.folder}/Musik does not exist", refused["detail"])
        for folders in ([], [""], ["log"], "My Music"):
            page.call("PUT", "setup/folders", {"folders": folders}, 400)
        page.get("setup/browse?path=Musik", 400)
        self.assertNotIn("parent", page.get("setup/browse?path=/"))
        page.call("GET", "setup/browse", status=401, headers={"Hearth-Page-Key": "0"})
        self.assertEqual(page.get("setup")["folders"], [str(self.music)])
        page = self.start_home("--media", self.music)
        both = [str(self.music), str(MEDIA / "Films")]
        self.assertEqual(page.call("PUT", "setup/folders", {"folders": both})["folders"], both)
        self.assertFalse(self.start_home().get("setup")["firstRun"])

    def test_plain_hearth_home_starts_the_setup_only_at_a_terminal(self):
        self.pc.operate("home", code=USAGE)
        self.assertFalse(self.pc.data.exists())
        screen, terminal = pty.openpty()
        self.pc.process = subprocess.Popen(
            [PROGRAM, "home", "--data", self.pc.data], env=self.pc.environment, stdin=terminal,
            stdout=terminal, stderr=subprocess.DEVNULL)
        os.close(terminal)
        with open(screen) as lines:
            page = Browser(re.search(LINK, lines.readline()).group(1))
            self.assertTrue(page.get("setup")["firstRun"])
            self.pc.stop()
        self.assertTrue(self.start_home().get("setup")["firstRun"])  # As the systemd unit does.


if __name__ == "__main__":
    unittest.main()
