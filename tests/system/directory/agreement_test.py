"""Three servers of `hearth serve`, whose flags and files differ in what belongs to the service."""

import json
import shutil
import unittest

from cluster import FILMS, wait_for
from edge.edge_cluster import ALERT, client_hello, first_answer
from harness import DEGRADED, OK
from servers.host import HostSite
from suite import long_only

HOSTS = ("127.0.0.11", "127.0.0.12", "127.0.0.13")
DOMAIN, TYPO, NEW = "homes.hearth.localhost", "home.hearth.localhost", "new.hearth.localhost"
EDGE_PORT = 21443
# Nothing listens there, so a home shows its URL, and its orders end at once.
NO_CA = "https://127.0.0.1:1/dir"


class AgreementTest(HostSite):
    def setUp(self):
        self.servers = [self.machine(host) for host in HOSTS]

    def start(self, *flags):
        for index, (host, server) in enumerate(zip(HOSTS, self.servers, strict=True)):
            # Browsers and `cluster check` find every name below localhost at 127.0.0.1.
            listen = f"{'127.0.0.1' if index == 2 else host}:{EDGE_PORT}"
            address = f"{host}:{21000 + 100 * index}"
            words = ("--domain", f"{DOMAIN}:{EDGE_PORT}", "--edge-listen", listen, "--site-listen",
                     "off", *flags)
            if index == 0:
                self.invitation = server.serve_and_invite("--public", address, *words)
            else:
                request = server.ask_to_join(address, self.invitation, *words)
                self.servers[0].operate("cluster", "admit", request)

    def restart(self, index, *flags):
        self.servers[index].serve(*flags, until="hearth https on")

    def checked(self, count, index=0):
        """Waits until `cluster check` has so many findings, and all of them are about settings."""
        def check():
            ended = self.servers[index].check("--json")
            found = json.loads(ended.stdout or "null")
            last[:] = [found]
            return (found and ended.returncode == (DEGRADED if count else OK)
                    and [each.startswith("server ") for each in found["findings"]] == [True] * count
                    and found)
        last = []
        return wait_for(last, check, pause=0.5)

    @long_only  # The AgreeingServers unit tests have these rules.
    def test_one_typo_renames_nothing_and_a_majority_does(self):
        def url():
            return json.loads(home.attempt("https", "status", "--json").stdout).get("url") or ""

        self.start()
        self.assertRegex("\n".join(self.checked(0)["warnings"]),
                         f"{', '.join(HOSTS)} have a store each.*--store")
        self.restart(2, "--domain", TYPO)
        self.servers[2].said(f"The service's domain is {DOMAIN}")
        for index in (0, 2):
            found = self.checked(1, index)
            self.assertRegex(found["findings"][0],
                             f"^server {HOSTS[2]} has the domain {TYPO}.*--domain {DOMAIN}")
            self.assertNotIn(f"*.{TYPO}", str(found))
        self.assertEqual(first_answer(f"127.0.0.1:{EDGE_PORT}", client_hello("check.a.net")), ALERT)
        self.assertNotEqual(first_answer(f"127.0.0.1:{EDGE_PORT}", client_hello(f"check.{DOMAIN}")),
                            ALERT)
        home = self.machine("home").start_home(self.invitation, "--https", "--acme-directory",
                                               NO_CA, media=FILMS)
        self.assertIn(f".{DOMAIN}:", wait_for("the home's URL", url, pause=0.5))

        self.restart(2, "--domain", NEW)
        self.restart(1, "--domain", NEW)
        wait_for("the new URL", lambda: f".{NEW}:" in url(), pause=0.5)
        self.assertRegex(self.checked(1)["findings"][0], f"^server {HOSTS[0]} .*--domain {NEW}")

        first = self.servers[0]
        self.servers[1].stop()
        wait_for("the lost server's host",
                 lambda: f"directory {HOSTS[1]} (" in first.check().stdout, pause=0.5)
        self.assertNotIn("site-", first.check().stdout + first.operate("cluster", "status"))

    def test_a_mistaken_server_exports_the_settings_of_the_service(self):
        store = self.work / "store"
        store.mkdir()
        self.start("--store", store)
        self.checked(0)
        first, _, mistaken = self.servers
        cluster = mistaken.data / "cluster.toml"
        cluster.write_text(cluster.read_text().replace("quota_bytes = 0", "quota_bytes = 7"))
        self.restart(2, "--domain", TYPO, "--store", self.work / "stroe")
        self.checked(3, 2)
        self.assertIn(f"has the domain {TYPO}",
                      mistaken.attempt("doctor", "--json", "--data", mistaken.data).stdout)
        wait_for("the detour", (mistaken.data / "directory/service_store").exists)
        key, exports = mistaken.export(self.work)
        for server in self.servers:
            server.stop()

        new = self.machine("new")
        new.operate("cluster", "restore", "--from", exports, "--key", key, "--public",
                    f"{HOSTS[2]}:21200", "--root", first.data / "root-1.key", "--cluster",
                    first.data / "cluster.toml", "--yes-lose", next(exports.iterdir()).name)
        self.assertEqual(new.start("serve", until=r"\*\.(\S+)\. ")[1], DOMAIN)
        self.assertIn(f"127.0.0.1:{EDGE_PORT}", (new.data / "edge.toml").read_text())
        self.assertIn(str(store), (new.data / "store.toml").read_text())
        self.assertIn("quota_bytes = 0", (new.data / "cluster.toml").read_text())
        new.serve("--domain", "OFF")
        self.assertFalse((new.data / "edge.toml").exists())

    @long_only  # The test above has a mistyped store too.
    def test_one_server_changes_neither_store_nor_authorities(self):
        store = self.work / "store"
        store.mkdir()
        self.start("--store", store)
        self.assertNotIn("store", str(self.checked(0)))
        (self.servers[1].data / "certificates.toml").write_text(
            f'[[authority]]\ndirectory = "{NO_CA}"\n')
        # An upload before the directory has heard of the service's store would make that folder.
        self.servers[2].environment["HEARTH_EVENTS__FLUSH_INTERVAL"] = "1h"
        self.restart(2, "--store", self.work / "stroe")
        stores, authorities = self.checked(2)["findings"]
        self.assertRegex(stores, f"^server {HOSTS[2]} .*stroe, but the service has {store}\\.")
        self.assertRegex(authorities, f"^server {HOSTS[1]} .*{NO_CA}, but the service has the def")

        # A server uploads its events when it stops.
        wait_for("the detour", (self.servers[2].data / "directory/service_store").exists)
        before = set(store.rglob("*.gz"))
        self.servers[2].stop()
        self.assertGreater(set(store.rglob("*.gz")), before)
        self.assertFalse((self.work / "stroe").exists())

        (self.work / "link").symlink_to(store)
        self.restart(2, "--store", self.work / "link")
        shutil.copy(self.servers[1].data / "certificates.toml", self.servers[2].data)
        wait_for("the majority", lambda: self.checked(1)["findings"][0].startswith(
            f"server {HOSTS[0]} differs in its certificate authorities"), pause=0.5)


if __name__ == "__main__":
    unittest.main()
