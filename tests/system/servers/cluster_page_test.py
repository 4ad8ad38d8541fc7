"""What the cluster's page shows and who may use it. web/tests/demo.test.ts has its screens."""

import json
import os
import pathlib
import pty
import random
import re
import socket
import subprocess
import unittest
import urllib.parse

from cluster import FILMS, PROGRAM, Cluster, EdgeCluster, padded_film, timed, wait_for
from drills.drill_site import DRILLS
from harness import Site, plain_request
from servers.host import HostSite
from servers.supervisor import states_of
from suite import PATIENCE

KILL = "/api/demo/servers/super-peer-us/kill"


class Page:
    def __init__(self, printed):
        link = re.search(r"The cluster's page is at (\S+)", printed)[1]
        self.url = urllib.parse.urlsplit(link)
        self.bearer = {"Authorization": f"Bearer {self.url.fragment}"}

    def request(self, path, method="GET", headers=None):
        headers = self.bearer if headers is None else headers
        return plain_request(self.url.port, path, headers, method)[::2]

    def shown(self):
        return json.loads(self.request("/api/cluster")[1])

    def total(self, what, role):
        return sum(each[what] for each in self.shown()["servers"] if each["role"] == role)

    def down(self):
        return [(each["role"], each["region"]) for each in self.shown()["servers"]
                if not each["up"]]


class OperatorsPageTest(Site):
    """`hearth cluster page`, on a cluster that takes no drills."""

    @classmethod
    def setUpClass(cls):
        padded_film(cls.work / "Long.mp4", 64)
        cls.cluster = EdgeCluster([cls.work])
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start().scanned(1)
        cls.command = cls.enterClassContext(subprocess.Popen(
            [PROGRAM, "cluster", "page", "--no-browser"], env=cls.cluster.environment,
            stdout=subprocess.PIPE, text=True))
        cls.addClassCleanup(cls.command.terminate)
        cls.page = Page(cls.command.stdout.readline())

    def test_it_counts_leaders_homes_and_streams(self):
        wait_for("all leaders", lambda: self.page.total("leads", "directory") == 16)
        wait_for("the home", lambda: self.page.total("homes", "super-peer") >= 1)
        wait_for("no stream", lambda: self.page.total("streams", "super-peer") == 0)
        player = self.cluster.connection()
        self.addCleanup(player.close)
        player.request("GET", urllib.parse.urlsplit(self.cluster.media_items()[0]["mediaUrl"]).path)
        self.assertEqual(player.getresponse().status, 200)
        with timed("page.stream_s", 2):
            wait_for("the stream", lambda: self.page.total("streams", "super-peer") == 1)

    def test_it_shows_the_edge_in_a_region(self):
        edges = wait_for("the edge", lambda: [each for each in self.page.shown()["servers"]
                                              if each["role"] == "edge" and each["up"]])
        self.assertEqual(len(edges), 1)
        self.assertIn(edges[0]["region"], ("eu", "us", "ap"))

    def test_it_shows_only_servers_and_their_counts(self):
        for server in self.page.shown()["servers"]:
            self.assertEqual(sorted(server),
                             ["drained", "homes", "host", "id", "leads", "region", "release",
                              "role", "streams", "up"])

    def test_it_names_the_cluster_and_each_servers_host_and_release(self):
        release = re.search(r"\d+\.\d+\.\d+", self.cluster.run("--version").stdout.decode())[0]
        wait_for("every release", lambda: {(each["role"], each["release"])
                                           for each in self.page.shown()["servers"]} == {
            (role, release) for role in ("directory", "super-peer", "edge")})
        shown = self.page.shown()
        self.assertTrue(shown["name"])
        for server in shown["servers"]:
            self.assertIn(server["host"].split(":")[0], ("127.0.0.1", socket.gethostname()))

    def test_it_needs_its_own_token(self):
        for headers in {}, {"Authorization": f"Bearer {self.cluster.token}"}:
            self.assertEqual(self.page.request("/api/cluster", headers=headers)[0], 401)

    def test_it_listens_only_on_the_loopback(self):
        listening = subprocess.check_output(["ss", "-Hltn", f"sport = :{self.page.url.port}"])
        self.assertEqual([line.split()[3] for line in listening.decode().splitlines()],
                         [f"127.0.0.1:{self.page.url.port}"])

    def test_it_has_no_buttons(self):
        self.assertNotIn("demo", self.page.shown())
        self.assertEqual(self.page.request(KILL, "POST")[0], 404)
        self.assertEqual(self.page.request("/demo.js")[0], 404)

    def test_the_cluster_itself_serves_no_page_and_takes_no_orders(self):
        self.assertNotIn("page is at", self.cluster.log())
        self.assertFalse((self.cluster.data / "drills.sock").exists())
        self.assertEqual(self.cluster.run("demo-page", "--data", self.cluster.data).returncode, 3)

    def test_the_cluster_refuses_a_drill(self):
        drill = DRILLS / "stumble.toml"
        ran = self.cluster.run("drill", "run", drill, "--on", self.cluster.data, "--yes")
        self.assertEqual(ran.returncode, 2)
        self.assertIn(b"hearth up --drills", ran.stderr)

    def test_a_folder_without_a_directory_is_refused(self):
        done = self.cluster.run("cluster", "page", "--data", self.cluster.data / "home")
        self.assertEqual(done.returncode, 3)
        self.assertIn(b"has no directory: name the folder", done.stderr)


class ServersPageTest(HostSite):
    def test_a_server_is_named_by_its_host_and_missed_when_it_stops(self):
        server = self.machine("server")
        server.serve_and_invite("--public", "localhost:21000", "--domain", "homes.localhost",
                                "--edge-port", "21443")
        command = self.enterContext(subprocess.Popen(
            [PROGRAM, "cluster", "page", "--no-browser", "--data", server.data],
            env=server.environment, stdout=subprocess.PIPE, text=True))
        self.addCleanup(command.terminate)
        page = Page(command.stdout.readline())
        wait_for("all roles", lambda: len(page.shown()["servers"]) == 3 and page.down() == [])
        wait_for("one name for all", lambda: [(each["region"], each["host"]) for each in
                                              page.shown()["servers"]] == [("localhost",) * 2] * 3)
        server.stop()
        self.assertIn("No directory on this machine answers", page.shown()["error"])


class ButtonsTest(unittest.TestCase):
    """The page of `hearth up --drills`."""

    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster([FILMS], options=["--drills"])
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start()
        cls.page = Page(wait_for("the link", lambda: re.search(
            r".*page is at.*\n", cls.cluster.log()))[0])

    def killed(self):
        return [name for name, state in states_of(self.cluster).items() if state == "down"]

    def test_no_other_site_can_press_them(self):
        for status, headers in (
                (401, {}), (401, {"Authorization": "Bearer wrong"}),
                (403, {**self.page.bearer, "Origin": "http://other.test"}),
                (403, {**self.page.bearer, "Origin": self.cluster.ready["gateway"]}),
                (421, {**self.page.bearer, "Host": f"other.test:{self.page.url.port}"})):
            self.assertEqual(self.page.request(KILL, "POST", headers)[0], status, headers)
        self.assertEqual(self.page.request(KILL)[0], 405)
        self.assertEqual(self.killed(), [])

    def test_they_kill_only_servers(self):
        for name in "home", "page", "nobody", "%ff":
            status, _ = self.page.request(f"/api/demo/servers/{name}/kill", "POST")
            self.assertIn(status, (400, 404), name)
        self.assertEqual(self.killed(), [])

    def test_ordered_deaths_are_no_crash_loop(self):
        def serves():
            return set(states_of(self.cluster).values()) == {"serving"}

        for _ in range(4):
            for button in "kill", "start":
                self.page.request(f"/api/demo/servers/super-peer-us/{button}", "POST")
                wait_for(button, lambda button=button: serves() == (button == "start"))
        folder = self.cluster.one("super-peer", "us")["data"]
        self.assertEqual(len((pathlib.Path(folder) / "starts").read_text().splitlines()), 1)

    def test_a_home_with_the_owners_media_is_not_opened(self):
        self.assertEqual(self.page.request("/api/demo/windows/player", "POST")[0], 404)

    def drain_at_a_terminal(self, region, typed):
        keyboard, terminal = pty.openpty()
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        os.write(keyboard, typed)
        folder = self.cluster.one("super-peer", region)["data"]
        self.addCleanup(self.cluster.run, "node", "undrain", "--data", folder)
        return subprocess.run([PROGRAM, "node", "drain", "--data", folder], stdin=terminal,
                              stdout=terminal, stderr=terminal, env=self.cluster.environment,
                              timeout=PATIENCE, check=False).returncode

    def test_only_the_last_drain_asks_however_quickly_they_follow(self):
        wait_for("health", lambda: self.cluster.run("cluster", "check").returncode == 0, pause=0.3)
        draw, taking_homes = random.Random(1), {"eu", "us", "ap"}
        for step in range(30):
            region = draw.choice(("eu", "us", "ap"))
            if region in taking_homes:
                is_last = taking_homes == {region}
                self.assertEqual(self.drain_at_a_terminal(region, b"n\n"), 5 if is_last else 0,
                                 (step, region, taking_homes))
                taking_homes -= set() if is_last else {region}
            else:
                folder = self.cluster.one("super-peer", region)["data"]
                done = self.cluster.run("node", "undrain", "--data", folder)
                self.assertEqual(done.returncode, 0)
                taking_homes.add(region)

    def test_drains_are_warned_of_until_the_last_one_is_confirmed_and_fails_the_check(self):
        def drains(kind):
            checked = json.loads(self.cluster.run("cluster", "check", "--json").stdout)
            return sum("is drained" in each for each in checked[kind])

        wait_for("health", lambda: self.cluster.run("cluster", "check").returncode == 0, pause=0.3)
        for region in "eu", "us":
            self.assertEqual(self.drain_at_a_terminal(region, b"y\n"), 0)
        wait_for("two warnings", lambda: drains("warnings") == 2, pause=0.3)
        self.assertEqual(drains("findings"), 0)
        self.assertNotEqual(self.drain_at_a_terminal("ap", b"n\n"), 0)
        self.assertEqual(self.drain_at_a_terminal("ap", b"y\n"), 0)
        wait_for("three findings", lambda: drains("findings") == 3, pause=0.3)
        self.assertEqual(self.cluster.run("cluster", "check").returncode, 7)
        wait_for("the page", lambda: "HearthNoSuperPeer" in {
            each["alert"] for each in self.page.shown().get("findings", [])})
        self.assertEqual(sum(each["drained"] for each in self.page.shown()["servers"]), 3)

    def test_a_lost_region_has_the_findings_of_the_command_until_it_is_back(self):
        def press(button):
            for role in "directory", "super-peer":
                path = f"/api/demo/servers/{role}-ap/{button}"
                self.assertEqual(self.page.request(path, "POST")[0], 200)

        def findings():
            return [each["text"] for each in self.page.shown().get("findings", [{"text": ""}])]

        wait_for("health", lambda: findings() == [] and self.page.down() == [])
        press("kill")  # The page asks the directory of ap first.
        with timed("page.loss_s", 2):
            wait_for("the loss", lambda: self.page.down() == [("directory", "ap"),
                                                              ("super-peer", "ap")])
            wait_for("new leaders", lambda: self.page.total("leads", "directory") == 16)
        wait_for("the same findings", lambda: findings() == json.loads(
            self.cluster.run("cluster", "check", "--json").stdout)["findings"] != [], pause=0.3)
        self.assertTrue(all(each["runbook"] for each in self.page.shown()["findings"]))
        self.assertLessEqual({"HearthServerDown", "HearthNoSpareDirectory"},
                             {each["alert"] for each in self.page.shown()["findings"]})
        press("start")
        wait_for("health", lambda: findings() == [] and self.page.down() == [])


if __name__ == "__main__":
    unittest.main(verbosity=2)
