"""The settings that the app keeps for every start, and whose flags last for one."""

import contextlib
import http.client
import shutil
import socket
import unittest
from typing import Any

from cluster import ALBUM, wait_for
from home.plain_site import PlainHomeTest

URL, PROXY = "https://music.example.org", ("127.0.0.1", 24376)


def is_proxy_port_open() -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(PROXY) == 0


class KeptSettingsTest(PlainHomeTest):
    def setUp(self) -> None:
        super().setUp()
        (self.music / "link").symlink_to(shutil.copytree(ALBUM, self.work / "Elsewhere"))
        self.start()

    def start(self, *flags: str) -> None:
        self.page = self.pc.up("--standalone", "--media", self.music, *flags).page

    def save(self, status: int = 200, **setting: object) -> Any:
        return self.page.call("PUT", "setup/settings", setting, status)

    def shown(self, name: str) -> Any:
        return self.page.get("setup/settings")[name]

    def has_linked_songs(self) -> bool:
        with contextlib.suppress(OSError, http.client.HTTPException):  # The home restarts.
            return len(self.page.items("view=tracks")) > 1
        return False

    def test_linked_folders_are_served_at_once_and_after_a_plain_start(self) -> None:
        self.save(followSymlinks=True)
        wait_for("the linked songs", self.has_linked_songs, pause=0.1)
        self.start()
        self.assertEqual(self.shown("followSymlinks"), {"value": True})

    def test_the_port_for_a_proxy_opens_stays_and_closes(self) -> None:
        self.save(publicUrl=URL)
        wait_for("the port", is_proxy_port_open, pause=0.1)
        self.start()
        self.assertTrue(is_proxy_port_open())
        self.save(publicUrl="")
        self.pc.said("(?s)node.ready.*node.ready")
        self.assertFalse(is_proxy_port_open())

    def test_a_flag_lasts_for_one_start_and_the_home_says_how_to_keep_it(self) -> None:
        self.start("--public-url", URL, "--transcode-jobs", "1")
        self.pc.said("To keep --public-url for every start, save it in the app")
        self.pc.said(r"To keep --transcode-jobs .*, set home.transcode_jobs in \S+/home.toml")
        self.assertNotIn("keep --media", self.pc.log())
        self.assertEqual(self.shown("publicUrl"), {"value": URL, "flag": "--public-url"})
        self.start()
        self.assertFalse(is_proxy_port_open())

    def test_a_new_flag_closes_what_the_app_has_opened_for_that_start(self) -> None:
        self.save(followSymlinks=True)
        self.start("--follow-symlinks=false")
        self.assertFalse(self.shown("followSymlinks")["value"])
        self.start()
        self.assertTrue(self.shown("followSymlinks")["value"])

    def test_the_app_cannot_change_what_a_variable_sets(self) -> None:
        self.save(followSymlinks=True)
        self.pc.environment["HEARTH_HOME__FOLLOW_SYMLINKS"] = "false"
        self.start()
        self.assertEqual(self.shown("followSymlinks"),
                         {"value": False, "fixedBy": "HEARTH_HOME__FOLLOW_SYMLINKS"})
        self.assertEqual(self.save(409, followSymlinks=True)["code"], "setting_fixed")

    def test_a_setting_with_which_the_home_could_not_start_is_refused(self) -> None:
        for wish in ({"publicUrl": "https://a.test/music"}, {"followSymlinks": "yes"}, {}):
            self.save(400, **wish)
        with socket.create_server(PROXY):
            self.assertIn("24376", self.save(409, publicUrl=URL)["detail"])
        self.start()
        self.assertEqual(self.shown("publicUrl"), {"value": ""})

    def test_a_damaged_file_grants_nothing_and_is_reported(self) -> None:
        (self.pc.data / "follow_symlinks.json").write_text('{"version":1,"value":"tr')
        self.start()
        self.assertFalse(self.shown("followSymlinks")["value"])
        self.assertIn("follow_symlinks.json", self.pc.attempt("doctor").stdout)


if __name__ == "__main__":
    unittest.main()
