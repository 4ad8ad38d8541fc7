"""A home that the menu starts, and whose program is then replaced, moved or removed."""

import contextlib
import http.client
import os
import pathlib
import shutil
import subprocess
import threading
import time
import unittest
import urllib.parse
import urllib.request

from clocks import Clocks
from cluster import ALBUM, PROGRAM, wait_for
from harness import UNREACHABLE, USAGE, Browser, Site
from home.plain_site import PlainHome
from suite import PATIENCE

UNUSED_AFTER_MS, REMOVED_AFTER_MS = 600_000, 30_000
# Longer than a home waits for an installer to finish.
SETTLED_S = 6
INVITATION = f"hearth://a.test:1,b.test:2/{'0' * 32}/{'1' * 32}"


class StartTest(Site):
    def setUp(self):
        self.pc = self.machine("pc")
        self.addCleanup(self.pc.attempt, "stop", "--data", self.pc.data)
        self.pc.environment.update(DISPLAY=":99", PATH=f"{self.work}:{os.environ['PATH']}")
        (self.work / "xdg-open").write_text(
            '#!/bin/sh\ncurl -sw "%{redirect_url}" "$1" >"$0.$$" && mv "$0.$$" "$0.shown"\n')
        (self.work / "xdg-open").chmod(0o755)

    def shown(self):
        file = self.work / "xdg-open.shown"
        wait_for("the browser", file.exists)
        return file.rename(self.work / "read").read_text()

    def test_a_bare_command_says_what_to_do_first(self):
        self.assertIn("hearth start", self.pc.run(code=USAGE))
        self.assertIn("hearth start", self.pc.run("open", code=UNREACHABLE))

    def test_start_opens_the_first_run_and_later_the_same_home(self):
        self.assertEqual(self.pc.operate("start"), "", "a desktop would log the token")
        link = self.shown()
        self.assertTrue(Browser(link).get("setup")["firstRun"])
        self.pc.operate("start")
        self.assertEqual(self.shown(), link)
        self.pc.operate("stop")
        self.assertIn("nothing to stop", self.pc.operate("stop", code=UNREACHABLE))
        self.pc.operate("start")
        self.assertTrue(Browser(self.shown()).get("setup")["firstRun"])

    def test_start_says_without_a_display_that_the_home_runs(self):
        del self.pc.environment["DISPLAY"]
        self.assertIn("nothing to stop", self.pc.operate("stop", code=UNREACHABLE))
        self.assertIn("The home runs", self.pc.attempt("start", "--data", self.pc.data).stderr)

    def test_a_double_click_opens_one_home(self):
        clicks = [subprocess.Popen([PROGRAM, "start", "--data", self.pc.data],
                                   env=self.pc.environment) for _ in range(6)]
        self.assertEqual([click.wait(PATIENCE) for click in clicks], [0] * 6)

    def test_a_link_brings_its_invitation_and_joins_nothing(self):
        encoded = urllib.parse.quote(INVITATION, safe="")
        for link in (INVITATION, f"hearth:join?{encoded}"):
            self.pc.operate("start", link)
            shown = self.shown()
            self.assertTrue(shown.endswith(f"#/join/{encoded}"), shown)
            self.assertEqual(Browser(shown).get("setup")["join"], {"state": "idle"})

    def test_the_browser_says_what_is_wrong_with_a_link(self):
        self.pc.operate("start", INVITATION[:-1], code=USAGE)
        self.assertIn("cut off", self.shown())
        self.assertFalse(self.pc.data.exists())

    def test_the_browser_says_why_the_home_does_not_start(self):
        self.pc.environment["HEARTH_HOME__TRANSCODE_JOBS"] = "many"
        self.pc.operate("start", code=UNREACHABLE)
        self.assertIn("give a number", self.shown())


class UpgradeTest(Site):
    home_type = PlainHome

    def setUp(self):
        self.program = self.work / "tree/bin/hearth"
        self.program.parent.mkdir(parents=True)
        for name in ("hearth", "hearth-prober", "hearth-sandbox"):
            shutil.copy(pathlib.Path(PROGRAM).with_name(name), self.program.parent)
        self.pc, self.clocks = self.home("pc"), Clocks(self.work)
        self.pc.program = self.program
        self.pc.environment.update(self.clocks.environment)
        self.restart_with("--standalone", "--media", ALBUM, "--http", "127.0.0.1:0")
        self.track = self.pc.settle().view("tracks")[0]

    def restart_with(self, *flags):
        self.page = self.pc.up(*flags).page

    def install(self, script=None):
        new = pathlib.Path(shutil.copy(PROGRAM, self.work))
        if script:
            new.write_text(f"#!/bin/sh\n{script}\n")
        new.rename(self.program)

    def findings(self):
        with contextlib.suppress(OSError, http.client.HTTPException):  # The home restarts.
            return {each["check"]: each["detail"]
                    for each in self.page.get("manage/health")["findings"]}

    def finding(self, check):
        return wait_for(check, lambda: (self.findings() or {}).get(check), pause=0.2)

    def runs_installed(self):
        return self.program.samefile(f"/proc/{self.pc.process.pid}/exe") and self.findings() == {}

    def play(self):
        self.assertTrue(urllib.request.urlopen(self.track["mediaUrl"], timeout=PATIENCE).read())

    def test_the_command_and_the_app_name_the_same_build(self):
        build, health = self.pc.ask("version"), self.page.get("manage/health")
        self.assertRegex(self.pc.run("--version"), r"^hearth [\d.]+ \(([0-9a-f]{8}|unknown)\)$")
        self.assertEqual(health, {"version": build["version"], "commit": build["commit"],
                                  "findings": []})

    def test_the_restart_waits_until_nothing_has_played_for_a_while(self):
        self.play()
        self.install()
        self.finding("replaced")
        time.sleep(SETTLED_S)
        self.assertFalse(self.runs_installed())
        self.clocks.step(UNUSED_AFTER_MS)
        wait_for("the new program", self.runs_installed, pause=0.2)
        self.play()

    def test_the_owner_need_not_wait(self):
        self.page.call("POST", "manage/restart", status=409)
        self.play()
        self.install()
        self.finding("replaced")
        self.assertIn("was replaced", self.pc.attempt("doctor", "--data", self.pc.data).stdout)
        self.page.call("POST", "manage/restart", status=204)
        wait_for("the new program", self.runs_installed, pause=0.2)

    def test_the_old_program_goes_on_until_a_new_one_can_start(self):
        self.install("echo a library is missing >&2; exit 127")
        self.assertIn("a library is missing", self.finding("upgrade"))
        self.assertTrue(self.page.items("view=tracks"))
        self.install()
        wait_for("the new program", self.runs_installed, pause=0.2)

    def test_a_token_from_a_pipe_outlasts_a_failed_trial_and_two_upgrades(self):
        pipe = self.work / "pipe"
        os.mkfifo(pipe)
        threading.Thread(target=pipe.write_text, args=("secret",), daemon=True).start()
        self.restart_with("--token-file", pipe)
        self.install("exit 127")
        self.finding("upgrade")
        for _ in range(2):
            self.install()
            wait_for("the new program", self.runs_installed, pause=0.2)
        refusal = self.page.call("PUT", "setup/autostart", {"enabled": True}, status=400)
        self.assertIn("--token-file names a pipe", refusal["detail"])

    def test_an_upgrade_does_not_revive_a_flag_that_the_app_has_overridden(self):
        self.restart_with("--follow-symlinks")
        self.page.call("PUT", "setup/settings", {"followSymlinks": False})
        self.restart_with("--follow-symlinks")
        self.install()
        wait_for("the new program", self.runs_installed, pause=0.2)
        self.restart_with("--follow-symlinks")
        self.assertEqual(self.page.get("setup/settings")["followSymlinks"], {"value": False})

    def test_a_stop_ends_the_trial_of_a_program_that_hangs(self):
        self.install("exec sleep infinity")
        self.pc.said("home.upgrading")
        self.pc.stop()
        self.assertEqual(self.pc.process.returncode, 0)

    def test_a_moved_program_is_named_and_its_home_stops(self):
        (self.work / "tree").rename(self.work / "moved")
        self.assertIn(f"{self.program} is missing", self.finding("removed"))
        self.clocks.step(REMOVED_AFTER_MS)
        self.assertEqual(self.pc.process.wait(PATIENCE), 0)

    def test_the_doctor_converts_a_song_and_names_a_missing_program(self):
        self.program.with_name("hearth-sandbox").unlink()
        self.assertRegex(self.pc.attempt("doctor", "--data", self.pc.data).stdout,
                         "warning +converter .*hearth-sandbox")


if __name__ == "__main__":
    unittest.main()
