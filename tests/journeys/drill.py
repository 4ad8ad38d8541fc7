"""Rehearses upgrades and a region's loss on three installed servers. See README.md beside it.

    us, eu, ap (systemd, sshd, hearth-server) --- internet (a bridge) --- operator (gdnsd), ca
"""

import contextlib
import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import network
from browsers import started
from edge_site import ADDRESSES, DOMAIN, pebble
from household import DATA, MEDIA
from machine import AS_USER, SOURCE, Machine, eventually, run, step
from systemd_server import USER, SystemdServer, control_group, make_key

SERVERS = {"us": ADDRESSES["edge"], "eu": "192.0.2.2", "ap": "192.0.2.3"}
OPERATOR = "192.0.2.4"
BUILD = Path(os.environ["HEARTH_PROGRAM"]).parent
REPORT = BUILD.parent / "journey-drill"
RUN = ("drill", "run", "--on", "cluster.toml", "--seeds", "2")
CHANGE_RELEASE = """#!/bin/sh -e
ln -sf "hearth.$1" /usr/bin/hearth
systemctl restart hearth-server
"""


def install(folder):
    for component in ("hearth", "hearth-server"):
        run("cmake", "--install", BUILD, "--prefix", "/usr", "--component", component,
            env={**os.environ, "DESTDIR": str(folder)})
    os.link(folder / "usr/bin/hearth", folder / "usr/bin/hearth.new")
    shutil.copy(os.environ["HEARTH_OLD_PROGRAM"], folder / "usr/bin/hearth.old")
    (folder / "usr/sbin/change-release").write_text(CHANGE_RELEASE)
    (folder / "usr/sbin/change-release").chmod(0o755)


def create_network():
    run("mount", "--mkdir", "-t", "tmpfs", "tmpfs", "/run/netns")
    network.add_host("internet")
    network.ip("internet", "link add name switch up type bridge")
    for host, address in {**SERVERS, "operator": OPERATOR, "ca": ADDRESSES["ca"]}.items():
        network.add_host(host)
        network.ip("internet",
                   f"link add name to-{host} up master switch type veth peer wan netns {host}")
        network.configure(host, "wan", address)


def limits_of(drill):
    keys = "tolerance|at_least|at_most|rto|percentile|hold|rpo_events|converge_within"
    return " ".join(map("=".join, re.findall(rf'^({keys}) *= *"?([\w.]+)', drill, re.MULTILINE)))


def drill_of_the_manual():
    """The page supplies the drill, but must not be able to loosen what it demands."""
    page = (SOURCE / "docs/drills/deployed.md").read_text()
    drill = re.search(r"```toml\n(drill .*?)```", page, re.DOTALL)[1]
    assert limits_of(drill) == ("tolerance=within at_least=0.99 at_least=0.99 rto=3s percentile=95 "
                                "hold=5s rpo_events=0 converge_within=40s"), limits_of(drill)
    return drill


class Rehearsal:
    """A context manager that ends the operator's processes, and prints logs after a failure."""

    def __init__(self, work):
        self.work, self.installed = work, work / "installed"
        self.servers, self.stack = {}, contextlib.ExitStack()
        # ssh finds its files by the user database, so the operator gets a user of their own.
        (work / "passwd").write_text(f"operator:x:1000:1000::{work}/operator:/bin/sh\n")
        as_user = ["unshare", "--mount", "sh", "-c", 'mount --bind "$0" /etc/passwd && exec "$@"',
                   work / "passwd", *AS_USER]
        self.operator, self.home = (
            Machine(work / name, enter=network.enter("operator") + as_user,
                    path=f"{self.installed}/usr/bin:/usr/bin") for name in ("operator", "home"))

    def __enter__(self):
        return self

    def __exit__(self, failure, *_):
        self.stack.close()
        for machine in (self.operator, self.home):
            machine.close()
        for log in self.work.glob("*/log") if failure else ():
            print(f"\n--- {log}\n{log.read_text(errors='replace')[-1500:]}")
        for server in self.servers.values() if failure else ():
            print(f"\n--- {server.name}\n{server.journal()[-2500:] if server.init else ''}")

    def boot_servers(self, group):
        ssh = self.operator.folder / ".ssh"
        ssh.mkdir()
        key = make_key(ssh / "id_ed25519")
        for name in SERVERS:
            self.servers[name] = SystemdServer(name, self.work / name, self.installed, key)
            self.servers[name].boot(group)
        (ssh / "known_hosts").write_text("".join(
            f"{SERVERS[name]} {server.host_key}" for name, server in self.servers.items()))
        (ssh / "config").write_text(f"User {USER}\nControlMaster auto\nControlPersist 60\n"
                                    "ControlPath ~/.ssh/%h\n")
        for server in self.servers.values():
            eventually(server.assert_booted)
            server.run("ln", "-sf", "hearth.old", "/usr/bin/hearth")

    def serve(self, name, *options):
        server = self.servers[name]
        words = " ".join(("--public", SERVERS[name], "--region", name, "--domain", DOMAIN,
                          *options))
        server.write("etc/default/hearth", f'HEARTH_SERVE_OPTIONS="{words}"\n')
        server.run("systemctl", "start", "hearth-server")

    def found_cluster(self):
        first = self.servers["us"]
        self.serve("us")
        self.invitation = re.search(r"hearth://\S+", eventually(lambda: first.hearth("invite")))[0]
        for name in ("eu", "ap"):
            self.servers[name].write("etc/hearth-invitation", self.invitation)
            self.serve(name, "--join", "/etc/hearth-invitation",
                       "--store", "/var/lib/hearth/server/store")

        def request_of(server):
            found = re.search(r"hearth cluster admit '([^']+)'", server.journal())
            assert found, f"{server.name} did not ask to be admitted"
            return found[1]

        for name in ("eu", "ap"):
            request = eventually(lambda name=name: request_of(self.servers[name]))
            first.hearth("cluster", "admit", request)
        # The root keys go offline, as the manual says.
        for key in first.root.glob("var/lib/hearth/server/root-*.key"):
            shutil.move(key, self.work)
        eventually(self.assert_healthy)

    def assert_healthy(self):
        for server in self.servers.values():
            server.run("hearth-fault", "status", "hearth-server")

    def start_test_account(self):
        join = ("--join", self.invitation)
        self.root, acme_flags = self.stack.enter_context(pebble(self.work / "ca"))
        self.home.start("home", *join, "--account", "drills", "--media", MEDIA, "--direct", "off",
                        *acme_flags)
        code = self.operator.start("gateway", *join, until=r"code +(\S+)\n")[1]
        self.home.hearth("pair", code, "--yes")
        eventually(lambda: self.operator.hearth("library", "ls"))
        inventory = (self.installed / "usr/share/hearth/inventories/ssh-systemd.toml").read_text()
        for name, address in SERVERS.items():
            inventory = inventory.replace(f"{name}.example.net", address)
        assert "example.net" not in inventory
        assert inventory.count("# roles = ") == len(SERVERS)
        inventory = inventory.replace("# roles = ", "roles = ")
        for action, release in (("upgrade", "new"), ("downgrade", "old")):
            command = ["ssh", "{host}", "sudo", "-n", "change-release", release]
            inventory = re.sub(rf"# ({action} *=).*", rf"\1 {json.dumps(command)}", inventory)
        (self.operator.folder / "cluster.toml").write_text(inventory)
        (self.operator.folder / "region-loss.toml").write_text(drill_of_the_manual())

    def starts(self):
        return {name: server.unit_property("InvocationID") for name, server in self.servers.items()}

    def refuse_wrong_name(self):
        before = self.starts()
        self.operator.hearth(*RUN, "region-loss.toml", "--yes", "--confirm", "other", code=2)
        assert self.starts() == before

    def assert_us_leads(self):
        status = json.loads(self.servers["eu"].hearth("cluster", "status", "--json"))
        leads = {each["region"]: each["leads"] for each in status["directories"]}
        assert leads["us"] > 0, leads
        return leads

    def rehearse(self, drill, *measured):
        """Returns the report's objectives by name, and the counters of its live run."""
        ended = subprocess.run(self.operator.command(*RUN, drill, "--report", "out"),
                               input="example\n", capture_output=True, text=True, check=False)
        print(f"\n{ended.stderr}{ended.stdout}", end="")
        folder = REPORT / Path(drill).stem
        shutil.copytree(self.operator.folder / "out", folder, dirs_exist_ok=True)
        assert ended.returncode == 0
        report = json.loads((folder / "report.json").read_text())
        objectives = {each["name"]: each for each in report["objectives"]}
        for name in measured:
            assert objectives[name]["predicted"]["runs"] == 2, objectives[name]
            assert objectives[name]["measured"]["runs"] == 1, objectives[name]
        return objectives, report["live"][0]["counters"]

    def change_release(self, drill, *releases):
        """Each server must run these releases, in this order."""
        def running(server):
            program = server.run("readlink", f"/proc/{server.unit_property('MainPID')}/exe")
            return program.strip().rpartition(".")[2]

        assert {running(server) for server in self.servers.values()} == {"old"}
        objectives, counters = self.rehearse(drill, "rto", "rpo_events", "commands_delay")
        assert objectives["rpo_events"]["measured"]["max"] == 0
        assert min(counters["account commands"], counters["pages"]) > 100, counters
        for server in self.servers.values():
            assert running(server) == releases[-1]
            done = server.run("journalctl", "--no-pager", "--output=cat", "--identifier=sudo")
            assert tuple(re.findall(r"change-release (\w+)", done)[-len(releases):]) == releases

    def prepare_phones(self):
        def link():
            assert self.home.json("https", "status")["state"] == "ready"
            track = self.home.json("library", "search", "dawn")["items"][0]["id"]
            return self.home.json("link", "create", track)["mediaUrl"]

        eventually(lambda: self.home.hearth("https", "on"))
        inventory = self.operator.folder / "cluster.toml"
        inventory.write_text(re.sub(
            "# link .*", f'link = "{eventually(link)}"\nca_file = "{self.root}"',
            inventory.read_text()))
        folder = self.operator.folder / "gdnsd"
        self.operator.hearth("dns", "generate", f"{DATA}/gateway/node_list", "--domain", DOMAIN,
                             "--out", folder, "--listen", OPERATOR, "--run-dir", self.work / "run")
        self.stack.enter_context(
            started("operator", self.work / "gdnsd", "gdnsd", "-c", folder, "start"))
        (self.work / "resolv.conf").write_text(f"nameserver {OPERATOR}\n")
        run("mount", "--bind", self.work / "resolv.conf", "/etc/resolv.conf")

    def lose_region_of_phones(self):
        objectives, counters = self.rehearse("region-loss-phones", "rto", "served_badly")
        assert objectives["rto"]["measured"]["max"] > 2000, "the phones did not use that region"
        assert counters["browsers served"] > 300 and counters["browsers not served"] > 0, counters

    def lose_region(self):
        print(f"\nGroups led: {eventually(self.assert_us_leads)}", end="")
        before = self.starts()
        objectives, counters = self.rehearse("region-loss.toml", "rto", "rpo_events")
        assert [name for name, start in self.starts().items() if start != before[name]] == ["us"]
        assert "status=9/KILL" in self.servers["us"].journal()
        assert objectives["rpo_events"]["measured"]["max"] == 0
        # A failover within a command's deadline is no outage, but it shows as a delay.
        noticed_ms = max(objectives[name]["measured"]["max"] for name in ("rto", "commands_delay"))
        assert noticed_ms > 100, "the probes did not notice the loss"
        assert min(counters["account commands"], counters["pages"]) > 50, counters
        assert counters["bytes played"] > 1_000_000, counters

    def kill_driver(self):
        """One server is paused and another killed, so that both kinds of fault must end."""
        head = drill_of_the_manual().split("[[method]]")[0].replace("within", "beyond")
        (self.operator.folder / "careless.toml").write_text(
            head.replace("commands_per_s", "# ").replace("directory.success", "browse.success")
            + '[[method]]\nat = "1s"\nfault = "process.pause"\nleads = 0\nfor = "20s"\n'
            + '[[method]]\nat = "1s"\nfault = "process.kill"\nnodes = ["ap/directory/1"]\n'
            + 'for = "20s"\n'
            + '[live]\nfault_ttl = "6s"\n')
        with self.operator.log.open("ab") as log:
            driver = subprocess.Popen(
                self.operator.command(*RUN[:-1], "1", "careless.toml", "--confirm", "example"),
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)

        def assert_struck():
            assert self.servers["ap"].unit_property("MainPID") == "0"
            assert any("T" in server.run("ps", "-u", "hearth", "-o", "state=")
                       for server in (self.servers["us"], self.servers["eu"]))

        eventually(assert_struck)
        driver.kill()
        driver.wait()
        assert_struck()
        eventually(self.assert_healthy)


def main(work):
    os.umask(0o022)
    run("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", work)
    # systemd-nspawn keeps state in /run.
    run("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", "/run")
    create_network()
    with control_group(work.name) as group, Rehearsal(work) as rehearsal:
        with step("Install Hearth on three servers, and boot systemd and sshd on each"):
            install(rehearsal.installed)
            rehearsal.boot_servers(group)
        with step("The last release founds a cluster, and two more servers join"):
            rehearsal.found_cluster()
        with step("The operator makes a test account, and copies the shipped inventory"):
            rehearsal.start_test_account()
        with step("A wrong name of the cluster breaks nothing"):
            rehearsal.refuse_wrong_name()
        with step("The servers are upgraded under load, and rolled back"):
            rehearsal.change_release("upgrade-rollback", "new", "old")
        with step("The servers are upgraded for good"):
            rehearsal.change_release("rolling-upgrade-mixed", "new")
        with step("A region is lost: predicted and measured RTO and RPO"):
            rehearsal.lose_region()
        with step("The test account gets HTTPS and a link, and gdnsd leads to the edges"):
            rehearsal.prepare_phones()
        with step("A region is lost: the recovery of phones and screens"):
            rehearsal.lose_region_of_phones()
        with step("systemd ends the faults of a drill that is killed"):
            rehearsal.kill_driver()
    print(f"The reports are in {REPORT}")


if __name__ == "__main__":
    network.run_isolated(main)
