"""All directories are lost with their disks: a new one gets the accounts back from the exports."""

import json
import unittest
from datetime import UTC, datetime, timedelta

from cluster import wait_for
from directory.export_site import CLUSTER, ExportCase
from harness import AUTH, CONFLICT, DEGRADED, NOT_FOUND, USAGE
from servers.admin_port import admin
from suite import long_only


class ExportTest(ExportCase):
    @long_only  # serve_test.py exports and restores too.
    def test_a_new_directory_gets_the_accounts_back(self):
        eu, us = self.directories
        self.wait_until_healthy(eu)
        self.check_refusals(eu)
        self.create("ann")
        whole = self.export(eu)
        self.assertRegex(whole["files"][0]["file"], r"^00000001-.*\.whole$")
        self.create("bob")
        changes = self.export(us)
        self.assertRegex(changes["files"][0]["file"], r"^00000002-.*\.changes$")
        self.assertFalse((eu.data / "export" / "log").exists())
        self.check_rehearsal()
        self.check_struck_exporter()
        self.create("cid")  # Too late.
        old = self.lose_all()

        new = self.site.node("directory", "directory-new", "eu")
        other = self.site.node("directory", "directory-other", "us")
        blocks = [new.block(), other.block()]
        self.check_restore(new, old, blocks)
        new.start().ready()
        wait_for("it to lead alone", lambda: self.leads_alone(new), pause=0.5)
        for name in ("ann", "bob"):
            self.assertIn(name, self.as_person(name, "account", "show").stdout)
            self.assertIn("manager", self.as_person(name, "device", "ls").stdout)
        self.assertEqual(self.as_person("cid", "account", "show").returncode, AUTH)
        self.create("dan")

        self.site.start([other])
        self.site.run("cluster", "member", "add", other.id(), "--data", new.data)
        self.wait_until_healthy(other)
        self.check_after(other)

    def test_failed_and_old_exports_are_reported(self):
        def shows(sample):
            wait_for(sample, lambda: sample in admin(eu.data, "/metrics")[1], pause=0.3)

        def exported_ago(**age):
            then = f"{datetime.now(UTC) - timedelta(**age):%Y-%m-%dT%H:%M:%SZ}"
            (eu.data / "last_export").write_text(f"exported {then}\n\n")
            return then

        eu = self.directories[0]
        self.wait_until_healthy(eu)
        self.assertRegex(self.site.run("cluster", "check", "--data", eu.data).stdout,
                         r"^healthy: .*\nwarning: this server has not exported")
        shows("hearth_export_success_timestamp_seconds 0\n")
        self.export(eu, NOT_FOUND)
        self.assertRegex(*self.checked(eu)["warnings"], "the last export failed: .* mount it")
        shows("hearth_export_failed 1")

        then = exported_ago(hours=2)
        self.assertIn(then, *self.checked(eu)["warnings"])
        then = exported_ago(hours=27)
        self.export(eu, NOT_FOUND)
        self.assertIn(then, *self.checked(eu, DEGRADED)["findings"])
        shows('hearth_health_check_ok{check="export"} 0')
        self.assertEqual(admin(eu.data, "/readyz")[0], 200)

        (eu.data / "last_export").write_bytes(b"\xff" * 9000)
        self.assertIn("has not exported", *self.checked(eu)["warnings"])
        self.store.mkdir()
        self.export(eu)
        self.assertEqual(self.checked(eu),
                         {"healthy": True, "hasQuorum": True, "findings": [], "warnings": []})
        shows('hearth_health_check_ok{check="export"} 1')
        self.assertRegex(admin(eu.data, "/metrics")[1], r"\nhearth_export_success_\w+ [1-9]")

        other = self.directories[1]
        wait_for("no warning while eu exports", lambda: not self.checked(other)["warnings"],
                 pause=0.3)
        (eu.data / "last_export").unlink()
        wait_for("a warning once nobody exports", lambda: self.checked(other)["warnings"],
                 pause=0.3)

    def check_refusals(self, node):
        self.assertIn("make it, or mount it", self.export(node, NOT_FOUND))
        self.store.mkdir()
        self.assertIn("is no public key of exports", self.export(node, USAGE, key=self.key))

    def check_rehearsal(self):
        """Where the key is there is no directory."""
        told = self.site.run("cluster", "restore", "--from", self.store, "--key", self.key,
                             "--cluster", self.site.root / "cluster.toml", "--dry-run").stdout
        self.assertRegex(told, r"export 00000002-\S+ by \w+ of node list \d+: 2 files")
        self.assertIn("nothing was changed", told)

    def check_struck_exporter(self):
        """A restore would take nothing of it; what a killed one left is deleted all the same."""
        eu = self.directories[0]
        before = self.files()
        self.site.sign(self.blocks[1:])
        left = eu.data / "export" / "log.tmp"
        left.mkdir()
        refused = self.site.run("cluster", "export", "--data", eu.data, "--to", self.store,
                                "--key", f"{self.key}.pub",
                                "--cluster", self.site.root / "cluster.toml",
                                "--node-list", self.site.root / "node_list", code=AUTH)
        self.assertIn("no restore would take what it exports", refused.stderr)
        self.assertFalse(left.exists())
        self.assertEqual(self.files(), before)
        self.site.sign(self.blocks)

    def check_after(self, node):
        """Nobody is listed who had exported before; what they had can still be had."""
        old_list = self.files()[-1]
        exported = self.export(node)
        self.assertRegex(exported["files"][0]["file"], r"^00000003-.*\.whole$")
        self.assertIn(old_list, self.files())
        rehearse = ["cluster", "restore", "--from", self.store, "--key", self.key, "--cluster",
                    self.site.root / "cluster.toml", "--dry-run", "--json"]
        newest = json.loads(self.site.run(*rehearse).stdout)
        self.assertEqual(newest["files"], [exported["files"][0]["file"]])
        older = json.loads(self.site.run(
            *rehearse, "--exported-under", self.store / CLUSTER / old_list).stdout)
        self.assertRegex(older["export"], "^00000002-")
        (self.store / CLUSTER / newest["files"][0]).unlink()
        self.assertEqual(json.loads(self.site.run(*rehearse).stdout)["export"], older["export"])
        node.stop()
        self.assertIn("has accounts already", self.restore(node, code=CONFLICT).stderr)

    def check_restore(self, new, old, blocks):
        self.site.sign([old, *blocks])
        new.take_files()
        told = self.restore(new, "--dry-run").stdout
        self.assertIn("first sign a node list without directory eu", told)
        self.assertIn("the node list still names 2",
                      self.restore(new, "--yes-lose", CLUSTER, code=USAGE).stderr)
        self.site.sign(blocks)
        new.take_files()
        self.assertIn("--yes-lose NAME", self.restore(new, code=USAGE).stderr)

        newest = self.store / CLUSTER / self.files()[-2]
        damaged = bytearray(newest.read_bytes())
        damaged[-1] ^= 1
        whole, _ = newest.read_bytes(), newest.write_bytes(damaged)
        planned = json.loads(self.restore(new, "--dry-run", "--json").stdout)
        self.assertEqual([file["file"] for file in planned["missing"]], [newest.name])
        newest.write_bytes(whole)

        told = self.restore(new, "--yes-lose", CLUSTER).stdout
        self.assertNotIn("missing", told)
        self.assertRegex(told, r"changes that were acknowledged after 20\S+Z, .* are lost")
        self.assertIn(json.loads((new.data / "restored").read_text())["export"], newest.name)
        self.assertIn("nothing to do", self.restore(new).stdout)


if __name__ == "__main__":
    unittest.main(verbosity=2)
