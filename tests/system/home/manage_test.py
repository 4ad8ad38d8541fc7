"""An owner looks after a running home: /api/v1/manage, and the choices that a home remembers."""

import http.client
import json
import pathlib
import socket
import unittest
import urllib.parse

from cluster import wait_for
from harness import USAGE, Phone
from home.plain_site import PlainHomeTest, folder_with_song


def at(route, path):
    return f"manage/{route}?path={urllib.parse.quote(str(path))}"


def serves_dlna():
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", 8200)) == 0


class ManageTest(PlainHomeTest):
    def setUp(self):
        super().setUp()
        self.disks, self.more = self.work / "disks", self.folder("disks/More")

    def folder(self, name):
        return folder_with_song(self.work / name)

    def start(self, *flags):
        self.page = self.pc.up("--admin", "127.0.0.1:0", *flags).page

    def start_with_phone(self, *flags):
        self.start("--lan", "lo", "--media", self.music, "--media-root", self.disks, *flags)
        return self.phone()

    def phone(self, **whom):
        invitation = self.pc.call("POST", "logins/invitations", {"lan": True, **whom}, 201)
        return Phone.invited(invitation["url"])

    def folders(self):
        return [pathlib.Path(each["path"]) for each in self.page.get("manage/folders")["folders"]]

    def backups(self):
        def settled():
            shown = self.page.get("manage/backups")
            return not shown["running"] and shown
        return wait_for("the backup to end", settled)

    def back_up(self, browser):
        browser.call("POST", "manage/backups", status=202)
        return self.backups()

    def restore(self, path):
        def ended():
            try:
                shown = self.page.get("manage/restore")
            except (OSError, http.client.HTTPException):  # The home restarts.
                return None
            return shown["state"] != "working" and shown
        self.page.call("POST", "manage/restore", {"path": path}, 202)
        return wait_for("the restore", ended, pause=0.1)

    def test_added_folders_stay_beside_those_of_the_flag(self):
        phone = self.start_with_phone()
        phone.call("POST", "manage/folders", {"path": f" '{self.more}/' "}, 204)
        wait_for("the scan", lambda: len(phone.items("view=tracks")) == 2)
        other = self.folder("Other")
        self.start("--media", other)
        self.assertEqual(self.folders(), [other, self.more])
        phone.call("DELETE", at("folders", other), status=403)
        phone.call("DELETE", at("folders", self.more), status=204)
        self.start("--media", other)
        self.assertEqual(self.folders(), [other])

    def test_a_phone_gets_nothing_outside_the_roots(self):
        backups = self.disks / "usb/backups"
        backups.parent.mkdir()
        phone = self.start_with_phone("--backup-folder", backups)
        own = self.back_up(phone)["folder"]
        private = self.folder("disks2")
        (self.disks / "out").symlink_to(private)
        (self.disks / "data").symlink_to(self.pc.data)
        for path in (private, self.disks / "out", self.disks / "out/none", self.disks / "data",
                     f"{self.disks}/../disks2", self.work / "none", "/", "~"):
            phone.call("POST", "manage/folders", {"path": str(path)}, 403)
            phone.get(at("browse", path), 403)
        for path in (backups, own, backups.parent, self.disks / "none", "", f"{self.more}\0"):
            phone.call("POST", "manage/folders", {"path": str(path)}, 400)
        # As a plain path, this leads outside. The answer must not tell what exists there.
        detour = f"file://{self.disks}/{'x%2F' * 60}x/{'../' * 30}"
        for name in ("disks2", "none"):
            phone.get(at("browse", f"{detour}{self.work}/{name}"), 400)
        self.assertEqual(phone.get("manage/browse")["folders"][0]["path"], str(self.disks))
        self.assertEqual(phone.get(at("browse", self.disks))["parent"], "")
        self.page.call("PUT", "setup/roots", {"folders": ["/"]})
        for path in (self.pc.data, self.pc.data / "log", self.disks / "data", backups):
            phone.call("POST", "manage/folders", {"path": str(path)}, 400)
            self.page.call("PUT", "setup/folders", {"folders": [str(path)]}, 400)
        phone.call("DELETE", at("folders", self.music), status=400)
        self.page.call("PUT", "setup/roots", {"folders": []})
        self.start()
        phone.call("POST", "manage/folders", {"path": str(self.more)}, 403)
        self.assertEqual(self.folders(), [self.music])

    def scan(self):
        """The paths of the missing folders with their reasons, and how many tracks can play."""
        missing = self.pc.rescan().call("GET", "scan").get("missing", [])
        return ({each["path"]: each["reason"] for each in missing},
                sum(each.get("available", True) for each in self.page.items("view=tracks")))

    def test_an_added_folder_that_becomes_a_link_out_of_the_roots_is_missing(self):
        added, private = self.folder("disks/Stick/Music"), self.folder("Private/Music")
        self.start_with_phone().call("POST", "manage/folders", {"path": str(added)}, 204)
        self.assertEqual(self.scan(), ({}, 2))
        for replaced, target in ((added, private), (added.parent, private.parent)):
            aside = replaced.rename(self.disks / "aside")
            replaced.symlink_to(target)
            self.assertEqual(self.scan(), ({str(added): "not_allowed"}, 1))
            replaced.unlink()
            replaced.symlink_to(aside)
            self.assertEqual(self.scan(), ({}, 2))
            replaced.unlink()
            aside.rename(replaced)
        (self.disks / "chosen").symlink_to(private)
        self.page.call("PUT", "setup/folders", {"folders": [str(self.disks / "chosen")]})
        self.assertEqual((self.folders(), self.scan()), ([private], ({}, 1)))

    def test_only_an_owner_manages_and_only_the_computer_has_the_backups(self):
        phone = self.start_with_phone()
        self.pc.call("POST", "persons", {"name": "Mia", "everything": True}, 201)
        mia = self.phone(person="Mia")
        self.assertEqual([each.get("session")["can"]["manage"] for each in (self.page, phone, mia)],
                         [True, True, False])
        mia.get("manage/health", 403)
        path = self.back_up(phone)["backups"][0]["path"]
        phone.get(at("backup-file", path), 404)
        phone.call("POST", "manage/restore", {"path": path}, 404)
        self.page.get(at("backup-file", self.pc.data / "identity"), 404)

    def test_dlna_is_switched_and_remembered(self):
        phone = self.start_with_phone("--dlna", "lo")
        self.start()
        self.assertTrue(serves_dlna())
        phone.call("PUT", "manage/dlna", {"enabled": False}, 200)
        self.assertFalse(serves_dlna())
        self.start()
        self.assertFalse(serves_dlna())
        self.assertEqual(phone.call("PUT", "manage/dlna", {"enabled": True}, 200),
                         {"enabled": True})
        self.assertTrue(serves_dlna())
        self.start("--dlna", "off")
        self.assertEqual((self.pc.data / "dlna").read_text(), "off lo\n")

    def test_no_repeated_flag_but_lan_undoes_a_later_choice(self):
        flags = ("--lan", "lo", "--dlna", "lo", "--media", self.music, "--media", self.more,
                 "--media-root", self.disks, "--backup-folder", self.work / "first")

        def choices():
            self.back_up(self.page)
            return (self.page.get("lan")["enabled"], serves_dlna(), self.folders(),
                    self.page.get("setup")["roots"],
                    pathlib.Path(self.backups()["folder"]).parent.name)
        self.start(*flags)
        self.page.call("DELETE", at("folders", self.more), status=204)
        self.page.call("PUT", "manage/dlna", {"enabled": False})
        self.page.call("PUT", "lan", {"enabled": False})
        self.page.call("PUT", "setup/roots", {"folders": []})
        self.page.call("PUT", "manage/backup-folder", {"path": f"{self.work}/second"}, 204)
        for _ in range(2):
            self.start(*flags)
            self.assertEqual(choices(), (True, False, [self.music], [], "second"))
        self.start("--dlna", "127.0.0.1")
        self.assertTrue(serves_dlna())
        self.start(*flags)
        self.assertEqual(choices(),
                         (True, True, [self.music, self.more], [str(self.disks)], "first"))

    def test_a_home_that_moves_keeps_its_choices_and_names_the_wide_ones(self):
        phone = self.start_with_phone("--dlna", "lo")
        phone.call("POST", "manage/folders", {"path": str(self.more)}, 204)
        path, moved = self.back_up(phone)["backups"][0]["path"], self.work / "moved"
        self.pc.stop()
        told = self.pc.attempt("backup", "restore", path, "--data", moved).stdout
        self.assertRegex(told, "(?s)DLNA shows the library.*places that were allowed")
        self.assertFalse((moved / "api").exists())
        self.pc.data = moved
        self.start("--media", self.music)
        self.assertEqual((serves_dlna(), self.folders(), self.page.get("setup")["roots"]),
                         (True, [self.music, self.more], [str(self.disks)]))

    def test_a_remembered_interface_that_is_gone_does_not_stop_the_home(self):
        self.start_with_phone()
        (self.pc.data / "dlna").write_text("on usb9\n")
        self.start()
        self.assertIn("usb9", self.page.get("manage/health")["findings"][0]["detail"])

    def test_what_a_file_sets_stays(self):
        config = self.work / "home.toml"
        config.write_text(f'[home]\nmedia = ["{self.music}"]\nmedia_roots = ["{self.work}"]\n'
                          f'dlna = "off"\nbackup_folder = "{self.work}/backups"\n')
        self.start("--standalone", "--config", config)
        self.page.call("POST", "manage/folders", {"path": str(self.more)}, 204)
        self.page.call("DELETE", at("folders", self.music), status=409)
        for route, body in (("setup/folders", {"folders": [str(self.more)]}),
                            ("setup/roots", {"folders": []}), ("manage/dlna", {"enabled": True}),
                            ("manage/backup-folder", {"path": ""})):
            self.assertIn("home.toml", self.page.call("PUT", route, body, 409)["detail"])
        self.pc.stop()
        self.assertIn("no such folder", self.pc.operate("home", "--media-root", "none", code=USAGE))

    def test_a_restore_keeps_what_was_chosen_since_the_start(self):
        phone = self.start_with_phone("--dlna", "lo", "--backup-folder", self.work / "first")
        track = self.pc.settle().view("tracks")[0]["id"]
        self.page.call("PUT", "manage/backup-folder", {"path": f"{self.work}/no/such"}, 400)
        self.page.call("PUT", "manage/backup-folder", {"path": f"{self.work}/second"}, 204)
        path = self.backups()["backups"][0]["path"]
        self.assertIn("/second/", path)
        phone.send("PUT", f"/api/v1/{self.pc.base}/items/{track}/favourite")
        phone.call("PUT", "manage/dlna", {"enabled": False}, 200)
        phone.call("POST", "manage/folders", {"path": str(self.more)}, 204)
        (self.work / "cut").write_bytes(pathlib.Path(path).read_bytes()[:-9])
        for bad in (self.work / "cut", self.work / "none", self.work, ""):
            self.page.call("POST", "manage/restore", {"path": str(bad)}, 400)
        self.assertEqual(len(phone.items("view=favourites")), 1)
        self.assertEqual(self.restore(path)["state"], "done")
        self.assertEqual(phone.items("view=favourites"), [])
        self.assertFalse(serves_dlna())
        self.assertEqual(self.folders(), [self.music, self.more])
        self.assertIn("/second/", self.back_up(phone)["folder"])

    def test_a_joined_home_is_changed_checked_and_restored(self):
        phone = self.start_with_phone("--join", self.serve(), "--account", "ann", "--dlna", "lo",
                                      "--media", self.more)
        phone.call("PUT", "manage/dlna", {"enabled": False}, 200)
        phone.call("DELETE", at("folders", self.more), status=204)
        self.start()
        self.assertEqual((serves_dlna(), self.folders()), (False, [self.music]))
        self.assertEqual(self.restore(self.back_up(phone)["backups"][0]["path"])["state"], "done")
        wait_for("a clean check",
                 lambda: not phone.call("POST", "manage/doctor", status=200)["findings"], pause=1)
        self.server.stop()
        finding = phone.call("POST", "manage/doctor", status=200)["findings"][-1]
        self.assertIn("cannot reach its server", finding["summary"])

    def test_backups_on_request_do_not_push_out_the_daily_one(self):
        phone = self.start_with_phone()
        daily = wait_for("the daily backup", lambda: self.backups()["backups"])[0]["path"]
        seen = set()

        def eight_are_made():  # Those of one second have one name.
            seen.update(each["path"] for each in self.back_up(phone)["backups"])
            return len(seen - {daily}) >= 8
        wait_for("eight backups", eight_are_made, pause=0.9)
        kept = [each["path"] for each in self.backups()["backups"]]
        self.assertEqual((len(kept), kept[-1]), (8, daily))

    def test_the_app_shows_what_the_doctor_finds(self):
        phone = self.start_with_phone("--media", self.more, "--backup-folder", self.work / "usb")
        self.assertEqual(len(self.pc.settle().view("tracks")), 2)
        self.back_up(phone)
        self.assertEqual(phone.call("POST", "manage/doctor", status=200)["findings"], [])
        (self.work / "usb").rename(self.work / "unplugged")
        for shown in (phone.get("manage/health"), phone.call("POST", "manage/doctor", status=200)):
            self.assertEqual([each["check"] for each in shown["findings"]], ["backup-disk"])
        self.more.rename(self.work / "gone")
        self.assertIn("is missing", self.back_up(phone)["problem"])
        phone.send("POST", f"/api/v1/{self.pc.base}/rescan")
        wait_for("both findings", lambda: len(phone.get("manage/health")["findings"]) == 2)
        steps = json.loads(self.pc.attempt("doctor", "--json", "--data", self.pc.data).stdout)
        warned = [f"{step['detail']}: {step['remedy']}" for step in steps["steps"]
                  if step["status"] == "warning"]
        for shown in (phone.get("manage/health"), phone.call("POST", "manage/doctor", status=200)):
            self.assertEqual([each["detail"] for each in shown["findings"]][:2], warned)
        (self.work / "unplugged").rename(self.work / "usb")
        self.back_up(phone)
        phone.call("DELETE", at("folders", self.more), status=204)
        wait_for("no finding", lambda: not phone.get("manage/health")["findings"])


if __name__ == "__main__":
    unittest.main()
