"""A process that keeps running prints its lasting secrets only to a terminal."""

import pathlib
import re
import subprocess
import tempfile
import unittest

from cluster import ALBUM, PROGRAM, free_port
from harness import LINK, Browser, Machine


class PrintedSecretsTest(unittest.TestCase):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.pc = Machine(self.work / "pc")
        self.addCleanup(self.pc.stop)

    def logged(self, *arguments, until):
        """Runs it as a container does, and returns what `podman logs` would show."""
        log = self.pc.folder / "log"
        with log.open("wb") as output:
            self.pc.process = subprocess.Popen(
                [PROGRAM, *map(str, arguments), "--data", self.pc.data, "--log-level", "debug"],
                env=self.pc.environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        self.pc.said(until)
        return log.read_text()

    def token(self):
        return (self.pc.data / "token").read_text().strip()

    def test_a_home_logs_no_token_at_its_first_run_or_later(self):
        for flags in ((), ("--media", ALBUM)):
            log = self.logged("home", "--standalone", *flags, until="data folder is")
            self.assertNotIn(self.token(), log)
            self.assertIn("hearth open", log)
            self.assertIn(self.token(), self.pc.operate("open", "--no-browser"))
            self.pc.stop()

    def test_a_terminal_gets_the_login_link(self):
        link = self.pc.start("home", "--standalone", "--media", ALBUM, until=LINK)[1]
        self.assertIn(self.token(), link)
        self.assertTrue(Browser(link).get("homes")["homes"])

    def test_a_server_logs_no_invitation(self):
        log = self.logged("serve", "--public", f"localhost:{free_port()}", until="Hearth serves")
        self.assertIn("`hearth invite` prints the invitation", log)
        self.assertNotIn(re.search(r"hearth://\S+", self.pc.operate("invite"))[0], log)

    def test_the_demo_logs_only_a_link_that_ends_with_it(self):
        links = set()
        for _ in range(2):
            log = self.logged("up", "--regions", "eu", "--drills", "--media", ALBUM, "--http",
                              "127.0.0.1:0", until="page is at .*\n")
            self.assertNotIn(self.token(), log)
            links.add(re.search(r"page is at \S+#(\w+)", log)[1])
            self.pc.stop()
        self.assertEqual(len(links), 2)


if __name__ == "__main__":
    unittest.main(verbosity=2)
