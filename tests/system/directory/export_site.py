"""A cluster whose directories are exported, lost and restored."""

import json
import shutil

from directory.founding_site import DirectoriesCase
from harness import OK, TRY_AGAIN, UNREACHABLE

CLUSTER = "total-loss"


class ExportCase(DirectoriesCase):
    """A cluster with accounts, and the commands that export and restore them."""

    def setUp(self):
        super().setUp()
        self.found(CLUSTER, "eu", "us")
        self.key = self.site.work / "offline.key"
        self.store = self.site.work / "store"
        self.site.run("cluster", "export-key", self.key)

    def on(self, node, command, *more, code=OK):
        return self.site.run("cluster", command, *node.places, *more, code=code)

    def export(self, node, code=OK, key=None):
        ended = self.on(node, "export", "--to", self.store,
                        "--key", key or f"{self.key}.pub", "--json", code=code)
        return json.loads(ended.stdout) if code == OK else ended.stderr

    def restore(self, node, *more, code=OK):
        return self.on(node, "restore", "--from", self.store, "--key", self.key, *more, code=code)

    def checked(self, node, code=OK):
        return self.site.ask("cluster", "check", "--data", node.data, code=code)

    def files(self):
        return sorted(path.name for path in (self.store / CLUSTER).iterdir())

    def lose_all(self):
        """What their machines had to say of themselves."""
        eu, us = self.directories
        us.kill()
        self.assertIn("what it has may be old", self.export(eu, TRY_AGAIN))
        eu.kill()
        self.assertIn("no directory answers", self.export(eu, UNREACHABLE))
        for node in self.directories:
            shutil.rmtree(node.data)
        return (self.site.root / "nodes.toml").read_text()
