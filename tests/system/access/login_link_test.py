"""How a person reaches a gateway's page: the printed link, `hearth open`, further host names."""

import http.client
import json
import os
import pathlib
import subprocess
import unittest

from cluster import MEDIA, PROGRAM, Cluster, free_port, wait_for
from people import AUTH, OK, UNREACHABLE, USAGE, Person
from suite import PATIENCE


def ask_as(host, port, path):
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)
    connection.request("GET", path, headers={"Host": host})
    answer = connection.getresponse()
    body = answer.read().decode()
    connection.close()
    return answer.status, body


class LoginLinkTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster([MEDIA / "Music"], regions="eu")
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start()
        cls.link = f"{cls.cluster.ready['gateway']}/login?token={cls.cluster.token}"

    def setUp(self):
        self.work = self.cluster.work / self.id().rsplit(".", 1)[1]
        self.work.mkdir()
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


if __name__ == "__main__":
    unittest.main(verbosity=2)
