"""What an operator who has read no warning cannot lose by starting, adding or changing a server."""

import datetime
import json
import os
import shutil
import socket
from concurrent.futures import ThreadPoolExecutor

from cluster import ALBUM, wait_for
from harness import AUTH, CONFLICT, OK, USAGE
from servers.host import HostSite
from servers.namespaces import mount_tmpfs, needs_namespaces, run_in_namespaces

FIRST, SECOND = "127.0.0.1:21000", "127.0.0.2:21100"

DRILL = """
drill = "no-objectives"
says = "The only relay dies."
tolerance = "beyond"
topology = { regions = ["eu"], super_peers_per_region = 1, homes = 1, clients = 1 }
workload = { browse_per_s = 2 }
steady_state = [{ probe = "browse.success_ratio", at_least = 0.99 }]
method = [{ at = "10s", fault = "process.kill", role = "super-peer" }]
verify = { converge_within = "%s" }
"""


def contents(folder):
    return {path: path.is_file() and hash(path.read_bytes()) for path in folder.rglob("*")}


class TwoServers(HostSite):
    environment = {"HEARTH_EVENTS__FLUSH_INTERVAL": "1s"}

    def setUp(self):
        self.store = self.work / "store"
        self.first, self.second = self.machine("first"), self.machine("second")

    def found(self, *flags):
        self.invitation = self.first.serve_and_invite("--public", FIRST, *flags)

    def add_second(self, store):
        request = self.second.ask_to_join(SECOND, self.invitation, "--store", store)
        self.first.operate("cluster", "admit", request)
        self.second.said("Hearth serves")


class RetentionTest(TwoServers):
    def plant(self, days):
        day = datetime.datetime.now(datetime.UTC).date() - datetime.timedelta(days)
        path = self.store / f"events/day={day}/region=eu/{'0' * 16}-1-1-1-{'0' * 32}.ndjson.gz"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(b"old")
        return path

    def assert_keeps(self, server, kept_days, expired_days):
        """A server removes what has expired soon after its start."""
        server.stop()
        kept, expired = self.plant(kept_days), self.plant(expired_days)
        server.serve()
        wait_for("the expiry", lambda: not expired.exists())
        server.stop()
        self.assertTrue(kept.exists())

    def test_the_default_is_90_days(self):
        self.found("--store", self.store)
        self.assert_keeps(self.first, 88, 92)

    def test_a_second_server_keeps_what_the_first_was_told_to_keep(self):
        self.first.environment["HEARTH_EVENTS__RETENTION"] = "365d"
        self.found("--store", self.store)
        kept = self.plant(200)
        self.add_second(self.store)
        self.first.stop()
        self.assert_keeps(self.second, 363, 367)
        self.assertTrue(kept.exists())

    def test_only_a_setting_shortens_the_time(self):
        self.first.environment["HEARTH_EVENTS__RETENTION"] = "365d"
        self.found("--store", self.store)
        del self.first.environment["HEARTH_EVENTS__RETENTION"]
        self.assert_keeps(self.first, 363, 367)
        self.first.environment["HEARTH_EVENTS__RETENTION"] = "30d"
        self.assert_keeps(self.first, 28, 32)

    def test_the_default_waits_for_a_server_that_has_not_said_what_it_keeps(self):
        self.first.environment.update(HEARTH_EVENTS__RETENTION="365d",
                                      HEARTH_EVENTS__FLUSH_INTERVAL="1h")
        self.found("--store", self.store)
        kept = self.plant(200)
        self.add_second(self.store)
        wait_for("an upload of both its roles",
                 lambda: len(set(self.store.glob("events/*/*/*.gz")) - {kept}) >= 2)
        self.second.stop()
        self.assertTrue(kept.exists())


class StoreTest(TwoServers):
    def test_a_server_joins_only_with_a_store_and_starts_again_without_flags(self):
        self.found()
        self.assertIn("--store", self.second.operate("serve", "--public", SECOND, "--join",
                                                     self.invitation, code=USAGE))
        self.assertFalse(self.second.data.exists())
        self.add_second(self.second.data / "store")
        self.second.serve()

    def test_what_a_server_has_stored_follows_it_into_a_shared_store(self):
        self.found()
        self.first.stop()
        own = self.first.data / "store"
        stored = {path.relative_to(own): path.read_bytes() for path in own.glob("events/*/*/*")}
        self.assertTrue(stored)
        self.first.serve("--store", self.store, until="store.copied")
        self.assertEqual({key: (self.store / key).read_bytes() for key in stored}, stored)


class ScriptTest(TwoServers):
    def is_drained(self, server):
        return '"draining": true' in json.dumps(server.status())

    def test_the_last_super_peer_drains_only_with_yes(self):
        self.found()
        for flags in ([], ["--json"], ["--wait"]):
            self.assertIn("--yes", self.first.operate("node", "drain", *flags, code=USAGE))
        self.assertFalse(self.is_drained(self.first))
        self.first.operate("node", "drain", "--yes")
        self.assertTrue(self.is_drained(self.first))

    def test_the_status_of_a_drained_server_is_not_ready(self):
        self.found()
        self.first.operate("node", "drain", "--yes")
        shown = self.first.attempt("status", "--data", self.first.data).stdout
        self.assertRegex(shown, r"(?m)^(server|super-peer) +drained .*\n.*`hearth node undrain`")
        self.assertFalse(self.first.status()["healthy"])
        self.first.operate("node", "undrain")
        self.assertNotIn("drain", self.first.attempt("status", "--data", self.first.data).stdout)

    def test_draining_all_servers_at_once_leaves_one(self):
        self.found("--store", self.store)
        self.add_second(self.store)
        servers = (self.first, self.second)
        for _ in range(3):
            with ThreadPoolExecutor() as pool:
                drains = pool.map(lambda each: each.attempt("node", "drain"), servers)
            codes = [each.returncode for each in drains]
            self.assertIn(USAGE, codes)
            self.assertEqual([self.is_drained(each) for each in servers],
                             [code == OK for code in codes])
            for each in servers:
                each.operate("node", "undrain")
        self.second.operate("node", "drain", "--wait")

    def test_a_server_is_retired_only_with_yes(self):
        self.found("--store", self.store)
        self.add_second(self.store)
        for flags in ([], ["--json"]):
            self.assertIn("--yes",
                          self.first.operate("cluster", "retire", SECOND, *flags, code=USAGE))
        self.assertIn("127.0.0.2", self.first.run("cluster", "nodes"))
        left = self.first.operate("cluster", "retire", SECOND, "--yes", "--json")
        self.assertEqual(json.loads(left)["servers"], [FIRST])


class SignUpTest(HostSite):
    def setUp(self):
        self.operator = self.machine("operator")
        self.root = self.operator.folder
        self.files = ("--cluster", self.root / "cluster.toml",
                      "--node-list", self.root / "node_list")
        self.operator.run("cluster", "init", "by-hand", "--out", self.root, "--groups", "1")
        self.operator.operate("node", "init", "directory")
        (self.root / "nodes.toml").write_text(self.operator.operate(
            "node", "show", "--region", "eu", "--control-address", FIRST))

    def sign(self, *flags, code=OK):
        return self.operator.run("cluster", "sign", "nodes.toml", "--root", "root-1.key", *flags,
                                 code=code)

    def renew_and_start(self):
        self.sign()
        self.operator.start("directory", *self.files, "--listen", FIRST, "--admin", "127.0.0.1:0",
                            until="node.ready")

    def test_the_first_list_and_its_renewal_demand_an_invitation(self):
        said = self.sign()
        self.renew_and_start()
        self.assertIn("invitation", self.machine("stranger").sign_up(*self.files, code=AUTH))
        self.assertIn("new accounts need the invitation in invitation", said)
        self.machine("ann").sign_up("--join", (self.root / "invitation").read_text().strip())

    def test_sign_up_is_opened_by_a_flag_and_stays_open_at_a_renewal(self):
        self.sign("--open-sign-up", "--invite-file", "invitation", code=USAGE)
        self.sign("--open-sign-up")
        self.renew_and_start()
        self.machine("stranger").sign_up(*self.files)
        self.assertFalse((self.root / "invitation").exists())


class RefusedStartTest(TwoServers):
    def assert_refused(self, machine, *arguments, code):
        before = machine.data.exists() and contents(machine.data)
        machine.operate(*arguments, code=code)
        self.assertEqual(machine.data.exists() and contents(machine.data), before, arguments)

    def test_a_server_that_cannot_have_its_ports_is_not_founded(self):
        for port in (21000, 21002, 21010):
            with socket.create_server(("127.0.0.1", port)):
                self.assert_refused(self.first, "serve", "--public", FIRST, code=CONFLICT)
        self.assert_refused(self.first, "serve", "--public", FIRST, "--store", self.store,
                            "--join", "hearth://cut", code=USAGE)

    def test_a_server_that_cannot_have_its_new_ports_keeps_its_node_list(self):
        self.found()
        self.first.stop()
        with socket.create_server(("127.0.0.1", 21201)):
            self.assert_refused(self.first, "serve", "--public", "127.0.0.1:21200", code=CONFLICT)

    def test_a_home_or_gateway_that_cannot_have_its_port_changes_nothing(self):
        self.found()
        home, gateway = self.second, self.machine("gateway")
        home.start("home", "--standalone", "--media", ALBUM, until="node.ready")
        home.stop()
        with socket.create_server(("127.0.0.1", 21300)):
            for flag in ("--http", "--admin"):
                taken = (flag, "127.0.0.1:21300")
                self.assert_refused(home, "home", "--media", self.work, *taken, code=CONFLICT)
                self.assert_refused(gateway, "gateway", "--join", self.invitation, "--account",
                                    "ann", *taken, code=CONFLICT)

    @needs_namespaces
    def test_the_reserve_stays_whole_on_a_full_disk(self):
        disk = mount_tmpfs(self, self.work / "disk")
        self.addCleanup(self.first.stop)
        self.first.data = disk / "server"
        self.found()
        with open(disk / "filler", "wb") as filler:
            os.posix_fallocate(filler.fileno(), 0, shutil.disk_usage(disk).free - (1 << 20))

        def refuse(*arguments, code):
            self.first.operate(*arguments, code=code)
            self.assertEqual((self.first.data / "reserve").stat().st_size, 8 << 20, arguments)

        refuse("serve", code=CONFLICT)
        self.first.stop()
        refuse("serve", "--domain", "not a domain", code=USAGE)
        refuse("directory", "--cluster", self.first.data / "cluster.toml", code=CONFLICT)
        with socket.create_server(("127.0.0.1", 21001)):
            refuse("serve", code=CONFLICT)


class DrillTest(TwoServers):
    def test_a_drill_without_objectives_holds_only_if_its_steady_state_returns(self):
        def run(ends_after):
            (self.work / "drill.toml").write_text(DRILL % ends_after)
            return self.first.attempt("drill", "run", self.work / "drill.toml", "--seeds", "1")

        returns, stays_away = run("30s"), run("1s")  # The rollback takes about 3 s to work.
        self.assertEqual(returns.returncode, OK, returns.stdout + returns.stderr)
        self.assertEqual(stays_away.returncode, 1, stays_away.stdout)
        self.assertIn("steady state never restored", stays_away.stdout)


if __name__ == "__main__":
    run_in_namespaces()
