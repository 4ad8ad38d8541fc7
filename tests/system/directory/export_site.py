"""A cluster whose directories are exported, lost and restored."""

import json
import shutil
import subprocess
import unittest

from cluster import PROGRAM
from directory.founding_site import FoundedCluster
from harness import OK, TRY_AGAIN, UNREACHABLE
from suite import PATIENCE

CLUSTER = "total-loss"


class ExportCase(unittest.TestCase):
    """A cluster with accounts, and the commands that export and restore them."""

    def setUp(self):
        self.site = FoundedCluster()
        self.addCleanup(self.site.close)
        self.site.run("cluster", "init", CLUSTER, "--out", self.site.root)
        self.directories = [self.site.node("directory", f"directory-{region}", region)
                            for region in ("eu", "us")]
        self.blocks = [node.block() for node in self.directories]
        self.site.sign(self.blocks)
        for node in self.directories:
            node.take_files()
            node.start()
        for node in self.directories:
            node.ready()
        self.key = self.site.work / "offline.key"
        self.store = self.site.work / "store"
        self.site.run("cluster", "export-key", self.key)
        self.people = {}

    def as_person(self, name, *arguments):
        if name not in self.people:
            self.people[name] = self.site.node("client", name)
        person = self.people[name]
        person.take_files()
        return subprocess.run(
            [PROGRAM, *map(str, arguments), "--data", person.data,
             "--cluster", person.place / "cluster.toml", "--node-list", person.place / "node_list"],
            env=self.site.environment, timeout=PATIENCE, capture_output=True,
            stdin=subprocess.DEVNULL, check=False, text=True)

    def create(self, name):
        ended = self.as_person(name, "account", "create", name,
                               "--recovery-key-file", self.site.work / f"{name}.recovery")
        self.assertEqual(ended.returncode, OK, ended.stderr)

    def on(self, node, command, *more, code=OK):
        return self.site.run("cluster", command, "--data", node.data,
                             "--cluster", node.place / "cluster.toml",
                             "--node-list", node.place / "node_list", *more, code=code)

    def export(self, node, code=OK, key=None):
        ended = self.on(node, "export", "--to", self.store,
                        "--key", key or f"{self.key}.pub", "--json", code=code)
        return json.loads(ended.stdout) if code == OK else ended.stderr

    def restore(self, node, *more, code=OK):
        return self.on(node, "restore", "--from", self.store, "--key", self.key, *more, code=code)

    def is_healthy(self, node):
        return subprocess.run([PROGRAM, "cluster", "check", "--data", node.data],
                              env=self.site.environment, capture_output=True,
                              check=False).returncode == OK

    def checked(self, node, code=OK):
        return json.loads(
            self.site.run("cluster", "check", "--json", "--data", node.data, code=code).stdout)

    def files(self):
        return sorted(path.name for path in (self.store / CLUSTER).iterdir())

    def leads_alone(self, node):
        shown = self.site.run("cluster", "status", "--json", "--data", node.data).stdout
        return all(group["leader"] == node.id() and group["voters"] == 1
                   for group in json.loads(shown)["groups"])

    def lose_all(self):
        """What their machines had to say of themselves."""
        eu, us = self.directories
        us.process.kill()
        us.process.wait()
        self.assertIn("what it has may be old", self.export(eu, TRY_AGAIN))
        eu.process.kill()
        eu.process.wait()
        self.assertIn("no directory answers", self.export(eu, UNREACHABLE))
        for node in self.directories:
            shutil.rmtree(node.data)
        return (self.site.root / "nodes.toml").read_text()
