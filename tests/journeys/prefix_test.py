"""`cmake --install` into an unusual prefix, and the first use of what it installs."""

import os
import tempfile
import unittest
from pathlib import Path

from household import TRACK, digest, fetch
from machine import SOURCE, Machine, eventually, run

PREFIX = "/opt/my apps"


class PrefixTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.work = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="hearth-")))
        run("cmake", "--install", Path(os.environ["HEARTH_PROGRAM"]).parent, "--prefix", PREFIX,
            env={**os.environ, "DESTDIR": str(cls.work)})
        cls.prefix = Path(f"{cls.work}{PREFIX}")

    def test_units_name_the_prefix_without_destdir(self):
        units = list(self.prefix.rglob("*.service"))
        self.assertEqual(len(units), 7)
        for unit in units:
            self.assertIn(f'\nExecStart="{PREFIX}/bin/hearth" ', unit.read_text())

    def test_drills_are_installed_and_read_from_the_prefix(self):
        drills = self.prefix / "share/hearth/drills"
        self.assertCountEqual([each.name for each in drills.iterdir()],
                              [each.name for each in (SOURCE / "sim/drills").glob("*.toml")])
        text = (drills / "home-clock-wrong.toml").read_text()
        (drills / "only-here.toml").write_text(text.replace("home-clock-wrong", "only-here"))
        self.assertIn("only-here", run(self.prefix / "bin/hearth", "drill", "list"))

    def test_quiet_up_prints_a_summary_and_plays(self):
        user = Machine(self.work / "user", path=self.prefix / "bin")
        self.addCleanup(user.close)
        user.start("up", "--quiet", "--media", TRACK.parent, "--http", "127.0.0.1:0",
                   until="Ctrl-C")

        def find():
            found = user.json("library", "search", "tones", "dawn")["items"]
            self.assertEqual([item.get("artist") for item in found], ["The Test Tones"])
            return found[0]["id"]

        self.assertEqual(eventually(lambda: fetch(user, find())), digest(TRACK))
        user.stop()
        printed = user.log.read_text()
        self.assertEqual(printed.count("/login?token="), 1, printed)
        self.assertNotIn("{", printed)

    def test_man_page_has_nested_commands_and_no_default_of_this_machine(self):
        page = (self.prefix / "share/man/man1/hearth.1").read_text()
        for words in ("hearth cluster member replace", "hearth drill run", r"\-\-invite\-file",
                      "hearth cluster permit\\-edge", "[host name]",
                      r"[\(ti/.local/share/hearth/home]"):
            self.assertIn(words, page)

    def test_bash_completes_commands_options_and_values(self):
        script = ('source "$0"; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); '
                  '_hearth hearth "${@: -1}" "${@: -2:1}"; echo "${COMPREPLY[*]}"')
        completion = self.prefix / "share/bash-completion/completions/hearth"
        for typed, offered in (("ser", "serve"), ("cluster member rep", "replace"),
                               ("drill run --che", "--check-determinism"),
                               ("serve --json --pub", "--public"), ("up --log-level w", "warning"),
                               ("ed", "edge"), ("serve --dom", "--domain"), ("home --media ", "")):
            printed = run("bash", "-c", script, completion, "hearth", *typed.split(" "))
            self.assertEqual(printed.strip(), offered, typed)


if __name__ == "__main__":
    unittest.main()
