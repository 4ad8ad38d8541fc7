"""How a person reaches a page, and nobody else: printed links, `hearth open`, host names."""

import json
import os
import pathlib
import re
import subprocess
import unittest

from cluster import ALBUM, MEDIA, PROGRAM, Cluster, free_port, wait_for
from harness import LINK, Browser, Site, login_link, plain_request
from people import AUTH, OK, UNREACHABLE, USAGE, Person
from suite import PATIENCE


def ask_as(host, port, path):
    status, _, body = plain_request(port, path, {"Host": host})
    return status, body.decode()


class LoginLinkTest(Site):
    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster([MEDIA / "Music"], regions="eu")
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start()
        cls.link = login_link(cls.cluster)

    def setUp(self):
        self.port, self.admin = free_port(), free_port()

    def hearth_open(self, *arguments, code=OK, **variables):
        environment = {**self.cluster.environment, "PATH": str(self.work), "DISPLAY": "",
                       "WAYLAND_DISPLAY": "", "BROWSER": "", **variables}
        done = subprocess.run([PROGRAM, "open", *arguments], env=environment, timeout=PATIENCE,
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        return done

    def install_opener(self, script):
        (self.work / "xdg-open").write_text(f"#!/bin/sh\n{script}\n")
        (self.work / "xdg-open").chmod(0o700)

    def start_gateway(self, *arguments):
        """Returns its token and its log."""
        laptop = Person(self.cluster, self.work, "laptop")
        self.cluster.run("node", "init", "gateway", "--data", laptop.data).check_returncode()
        command = laptop.command("gateway", "--http", f"127.0.0.1:{self.port}",
                                 "--admin", f"127.0.0.1:{self.admin}", *arguments)
        log = self.work / "log"
        with log.open("w") as output:
            process = subprocess.Popen(command, env=laptop.environment, stdout=output,
                                       stderr=output)
        self.addCleanup(process.wait)
        self.addCleanup(process.terminate)
        wait_for("the gateway", lambda: "node.ready" in log.read_text())
        return (laptop.data / "token").read_text().strip(), log.read_text()

    def test_a_log_gets_the_command_instead_of_the_link(self):
        token, log = self.start_gateway("--log-level", "debug")
        self.assertIn("The gateway is up. Run `hearth open`", log)
        self.assertNotIn(token, log)
        self.assertNotIn("The gateway is up", self.cluster.log())

    def test_open_succeeds_without_a_display_or_a_browser(self):
        self.assertEqual(self.hearth_open().stdout, self.link + "\n")
        self.assertIn("xdg-open: No such file", self.hearth_open(DISPLAY=":99").stderr)
        self.install_opener("exit 3")
        self.assertEqual(json.loads(self.hearth_open("--json", DISPLAY=":99").stdout),
                         {"url": self.link, "opened": False})

    def opened_url(self):
        self.install_opener('printf %s "$*" > "$0.arguments"')
        arguments = self.work / "xdg-open.arguments"
        self.hearth_open("--no-browser", DISPLAY=":99")
        self.assertFalse(arguments.exists())
        self.assertTrue(json.loads(self.hearth_open("--json", DISPLAY=":99").stdout)["opened"])
        return wait_for("xdg-open", lambda: arguments.exists() and arguments.read_text())

    def follow(self, url, user=None):
        """As a snap, this browser reads none of our files."""
        return subprocess.run(["curl", "-so", os.devnull, "--noproxy", "*", "--proto", "=http",
                               "-w", "%{http_code} %{redirect_url}", url], user=user, text=True,
                              capture_output=True, check=False, timeout=PATIENCE).stdout.split()

    def test_open_hands_the_link_over_once_without_a_file_or_an_argument(self):
        url = self.opened_url()
        self.assertNotIn(self.cluster.token, url)
        self.assertEqual(self.follow(url[:-1]), ["403"])
        self.assertEqual(self.follow(url), ["303", self.link])
        self.assertEqual(self.follow(url), ["000"])

    @unittest.skipUnless(pathlib.Path("/").stat().st_uid == os.geteuid(), "it needs root")
    def test_open_hands_the_link_to_no_other_user(self):
        url = self.opened_url()
        self.assertEqual(self.follow(url, "nobody"), ["403"])
        self.assertEqual(self.follow(url), ["303", self.link])

    @unittest.skipUnless(pathlib.Path("/").stat().st_uid == os.geteuid(), "it needs root")
    def test_in_wsl_the_browser_of_windows_gets_the_link_by_a_secret_url(self):
        self.install_opener('echo "$*" > "$0.arguments"')
        wsl = {"WSL_DISTRO_NAME": "Debian", "WSLENV": "OWN/p", "DISPLAY": ":0"}
        self.assertEqual(self.hearth_open(**wsl).stdout, self.link + "\n")
        self.assertFalse((self.work / "xdg-open.arguments").exists(), "it would open a refusal")
        shell = self.work / "powershell.exe"
        shell.write_text('#!/bin/sh\necho "$WSLENV\n$HEARTH_OPEN_URL\n$*" > "$0.got"\n')
        shell.chmod(0o700)
        self.hearth_open(**wsl)
        got = self.work / "powershell.exe.got"
        told = wait_for("PowerShell", lambda: got.exists() and got.read_text())
        shared, url, arguments = told.splitlines()
        self.assertEqual(shared, "HEARTH_OPEN_URL:OWN/p")
        self.assertNotIn(url.rsplit("/")[-1], arguments)
        self.assertEqual(self.follow(url[:-1], "nobody"), ["403"])
        self.assertEqual(self.follow(url, "nobody"), ["303", self.link])
        self.assertEqual(self.follow(url, "nobody"), ["000"])

    def test_open_prints_no_link_that_would_not_work(self):
        to = self.cluster.ready["gateway"]
        self.assertEqual(self.hearth_open("--to", to, code=AUTH, HEARTH_TOKEN="old").stdout, "")
        self.hearth_open(code=UNREACHABLE, XDG_RUNTIME_DIR=str(self.work))

    def test_further_host_names_are_served_and_others_get_the_remedy(self):
        self.start_gateway("--http-host", "localhost:8080", "--admin-host", "nas.test")
        for port, host, setting in ((self.port, "localhost:8080", "gateway.http_hosts"),
                                    (self.admin, f"nas.test:{self.admin}", "node.admin_hosts")):
            self.assertEqual(ask_as(host, port, "/healthz")[0], 200)
            status, body = ask_as("other.test", port, "/healthz")
            self.assertEqual(status, 421)
            self.assertIn(host, body)
            self.assertIn(setting, body)
        refused = Person(self.cluster, self.work, "laptop").run("gateway", "--http-host", "*")
        self.assertEqual(refused.returncode, USAGE)
        self.assertIn(b"is not HOST or HOST:PORT", refused.stderr)


class PrintedSecretsTest(Site):
    """A process that keeps running prints its lasting secrets only to a terminal."""

    def setUp(self):
        self.pc = self.machine("pc")

    def logged(self, *arguments, until):
        """Runs it as a container does, and returns what `podman logs` would show."""
        self.pc.start(*arguments, "--log-level", "debug", until=until, terminal=False)
        return self.pc.log()

    def test_a_home_logs_no_token_at_its_first_run_or_later(self):
        for flags in ((), ("--media", ALBUM)):
            log = self.logged("home", "--standalone", *flags, until="data folder is")
            self.assertNotIn(self.pc.api_token(), log)
            self.assertIn("hearth open", log)
            self.assertIn(self.pc.api_token(), self.pc.operate("open", "--no-browser"))
            self.pc.stop()

    def test_a_terminal_gets_the_login_link(self):
        link = self.pc.start("home", "--standalone", "--media", ALBUM, until=LINK)[1]
        self.assertIn(self.pc.api_token(), link)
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
            self.assertNotIn(self.pc.api_token(), log)
            links.add(re.search(r"page is at \S+#(\w+)", log)[1])
            self.pc.stop()
        self.assertEqual(len(links), 2)


if __name__ == "__main__":
    unittest.main(verbosity=2)
