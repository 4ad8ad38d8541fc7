"""Every role that runs by itself starts on a full disk, and `cluster check` names a server's."""

import contextlib
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

from cluster import ALBUM, free_port, wait_for
from harness import DEGRADED, OK, Machine


@unittest.skipUnless("HEARTH_OWN_MOUNTS" in os.environ, "may not mount")
class ReserveTest(unittest.TestCase):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="hearth-")))
        self.operator = Machine(self.work / "operator")
        self.trust = ("--cluster", self.operator.folder / "cluster.toml",
                      "--node-list", self.operator.folder / "node_list")
        self.commands = {}

    def machine(self, name, role, *flags):
        """Its data folder is on a disk of its own."""
        machine = Machine(self.work / name)
        disk = machine.folder / "disk"
        subprocess.run(["mount", "--mkdir", "-t", "tmpfs", "-o", "size=64m", "tmpfs", disk],
                       check=True)
        self.addCleanup(subprocess.run, ["umount", "--lazy", disk], check=True)
        self.addCleanup(machine.stop)
        machine.data = disk / name
        self.commands[machine] = (role, *flags, "--admin", "127.0.0.1:0", *self.trust)
        return machine

    def found(self):
        """Returns two directories, a super-peer and an edge, which run."""
        self.operator.run("cluster", "init", "full", "--out", ".", "--groups", 1)
        blocks = []
        for name, role in (("one", "directory"), ("two", "directory"), ("relay", "super-peer")):
            control, data = (f"127.0.0.1:{free_port()}" for _ in range(2))
            relays = role == "super-peer"
            node = self.machine(name, role, "--listen", control, *["--data-listen", data] * relays)
            node.operate("node", "init", role)
            blocks.append(node.operate("node", "show", "--region", "eu", "--control-address",
                                       control, *["--data-address", data] * relays))
        (self.operator.folder / "nodes.toml").write_text("\n".join(blocks))
        self.operator.run("cluster", "sign", "nodes.toml", "--root", "root-1.key")
        edge = self.machine("edge", "edge", "--listen", f"127.0.0.1:{free_port()}")
        identity = json.loads(edge.operate("node", "init", "edge", "--json"))["id"]
        node.operate("cluster", "permit-edge", identity, "--domain", "homes.example.net", "--out",
                     edge.data / "permit")
        for machine, command in self.commands.items():
            machine.start(*command, until="node.ready")
        return list(self.commands)

    def enrol(self, name, role, *flags):
        machine = self.machine(name, role, "--http", "127.0.0.1:0", *flags)
        code = machine.start(*self.commands[machine], "--pair", until=r"code +(\S+)\n")[1]
        self.operator.run("pair", code, "--yes", *self.trust)
        machine.said("node.ready")
        return machine

    def test_every_role_starts_again_and_the_check_names_the_disks(self):
        def findings(code):
            checked = asked.attempt("cluster", "check", "--json", "--data", asked.data)
            return checked.returncode == code and str(json.loads(checked.stdout)["findings"])

        servers = self.found()
        asked = servers[0]
        wait_for("health", lambda: findings(OK), pause=0.5)
        self.operator.run("account", "create", "ann", "--recovery-key-file", "key", *self.trust)
        machines = [*servers, self.enrol("home", "home", "--media", ALBUM),
                    self.enrol("gateway", "gateway")]
        for machine in machines:
            with (open(machine.data.parent / "filler", "wb", buffering=0) as filler,
                  contextlib.suppress(OSError)):
                while True:
                    filler.write(bytes(1 << 16))
            machine.process.kill()
            machine.process.wait()
            machine.start(*self.commands[machine], until="node.ready")
        wait_for("the check to name each disk", lambda: all(
            f"the disk of {each.data} is almost full" in str(findings(DEGRADED))
            for each in servers), pause=0.5)
        for machine in machines:
            (machine.data.parent / "filler").unlink()
        wait_for("health", lambda: findings(OK), pause=0.5)


if __name__ == "__main__":
    if "HEARTH_OWN_MOUNTS" not in os.environ and os.geteuid() == 0:
        os.environ["HEARTH_OWN_MOUNTS"] = "1"
        os.execvp("unshare", ["unshare", "--mount", sys.executable, *sys.argv])
    unittest.main(verbosity=2)
