"""Every role that runs by itself starts on a full disk, and `cluster check` names a server's."""

import json

from cluster import ALBUM, free_port, wait_for
from harness import DEGRADED, OK
from servers.host import HostSite
from servers.namespaces import fill, mount_tmpfs, needs_namespaces, run_in_namespaces


@needs_namespaces
class ReserveTest(HostSite):
    def setUp(self):
        self.operator = self.machine("operator")
        self.trust = ("--cluster", self.operator.folder / "cluster.toml",
                      "--node-list", self.operator.folder / "node_list")
        self.commands = {}

    def node(self, name, role, *flags):
        """Its data folder is on a disk of its own."""
        disk = mount_tmpfs(self, self.work / f"{name}-disk")
        machine = self.machine(name)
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
            node = self.node(name, role, "--listen", control, *["--data-listen", data] * relays)
            node.operate("node", "init", role)
            blocks.append(node.operate("node", "show", "--region", "eu", "--control-address",
                                       control, *["--data-address", data] * relays))
        (self.operator.folder / "nodes.toml").write_text("\n".join(blocks))
        self.operator.run("cluster", "sign", "nodes.toml", "--root", "root-1.key", "--open-sign-up")
        edge = self.node("edge", "edge", "--listen", f"127.0.0.1:{free_port()}")
        identity = edge.show("node", "init", "edge")["id"]
        node.operate("cluster", "permit-edge", identity, "--domain", "homes.example.net", "--out",
                     edge.data / "permit")
        for machine, command in self.commands.items():
            machine.start(*command, until="node.ready")
        return list(self.commands)

    def enrol(self, name, role, *flags):
        machine = self.node(name, role, "--http", "127.0.0.1:0", *flags)
        code = machine.start(*self.commands[machine], "--pair", until=r"code +(\S+)\n")[1]
        self.operator.run("pair", code, "--yes", *self.trust)
        machine.said("node.ready")
        return machine

    def test_every_role_starts_again_and_the_check_names_the_disks(self):
        def findings(code):
            checked = asked.check("--json")
            return checked.returncode == code and str(json.loads(checked.stdout)["findings"])

        servers = self.found()
        asked = servers[0]
        wait_for("health", lambda: findings(OK), pause=0.5)
        self.operator.sign_up(*self.trust)
        machines = [*servers, self.enrol("home", "home", "--media", ALBUM),
                    self.enrol("gateway", "gateway")]
        for machine in machines:
            fill(machine.data.parent)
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
    run_in_namespaces()
