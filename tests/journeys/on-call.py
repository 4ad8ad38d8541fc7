"""Olga is on call for a week, and subscribers write in. Each question takes her one command.

Annika's home runs today's release, and Borislav's HEARTH_OLD_PROGRAM. years_servers.py has the
network and the three servers.
"""

import contextlib
import csv
import json
import os
import re
import subprocess
import tomllib
from urllib.parse import urlsplit

import network
from edge_site import DOMAIN
from household import DATA, MEDIA, TRACK
from machine import eventually, step
from years_servers import HOSTS, Servers

USAGE, NOT_FOUND, CONFLICT, AUTH, LATER = 2, 3, 4, 5, 75
NAMES = ("annika", "borislav")


def attempt(machine, *arguments):
    """The exit code of a command, and all that it prints."""
    ended = subprocess.run(machine.command(*arguments), stdin=subprocess.DEVNULL, text=True,
                           stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    return ended.returncode, ended.stdout


def assert_refused(machine, *arguments, code, saying):
    ended, said = attempt(machine, *arguments)
    assert ended == code and saying in said, (ended, said)


class Week:
    def __init__(self, servers):
        self.servers = servers
        self.homes = {"annika": servers.machine("pc-1", "home"),
                      "borislav": servers.machine("pc-2", "friend")}
        self.root = ("--root", servers.offline / "root-2.key")
        self.phone = self.link = None

    @property
    def olga(self):
        """Not the first server, so that none of her commands needs a particular one."""
        return self.servers.running["two"]

    def start_home(self, name):
        self.homes[name].start("home", *self.servers.acme_flags)

    def assert_cause(self, who, words):
        def holds():
            shown = self.olga.json("cluster", "account", who)
            assert words in shown["likelyCause"], shown
            return shown

        return eventually(holds)

    def history(self):
        """Every directory must have the same."""
        def agreed():
            first, *others = (server.json("cluster", "history")["changes"]
                              for server in self.servers.running.values())
            assert all(each["replicated"] for each in first), first
            assert all(each == first for each in others), (first, others)
            return first

        return eventually(agreed)

    def assert_plays(self):
        assert eventually(lambda: self.phone.play("dawn")) == TRACK.read_bytes()

    def assert_household_hears(self, cause):
        def holds():
            with contextlib.suppress(AssertionError):
                self.phone.play("dawn")  # A super-peer learns of a quota when it sends a bill.
            home = self.homes["annika"]
            steps = json.loads(attempt(home, "doctor", "--json")[1])["steps"]
            faults = [each for each in steps if each["status"] in ("broken", "warning")]
            assert cause in faults[0]["detail"], faults
            said = attempt(home, "https", "status")[1]
            assert cause in said and "restart" not in said, said

        eventually(holds)

    def move_in(self):
        (self.homes["borislav"].folder / "hearth").symlink_to(os.environ["HEARTH_OLD_PROGRAM"])
        for name, home in self.homes.items():
            self.servers.join_home(home, name, "--media", MEDIA / "Music")
        self.phone = self.servers.phone(self.homes["annika"], "--owner")
        self.assert_plays()
        (song,) = [each for each in self.phone.at_home("GET", "views/tracks")["items"]
                   if each["title"] == "Dawn"]
        self.link = self.phone.at_home("POST", "links", {"item": song["id"]})["mediaUrl"]

    @step("Annika's phone fails, first because HTTPS is off, and then because the PC is")
    def find_causes(self):
        pc = self.homes["annika"]
        (home,) = self.assert_cause("Annika", "none on the service's side")["homes"]
        assert home["url"] == self.phone.headers["Origin"], home
        assert home["release"] in pc.hearth("--version"), home
        assert home["superPeers"] and set(home["superPeers"]) <= set(HOSTS.values()), home
        pc.hearth("https", "off")
        self.assert_cause("annika", "HTTPS is off")
        pc.hearth("https", "on")
        pc.stop()
        for who in ("annika", f"{DOMAIN}/annika", self.link, self.phone.host, home["id"]):
            assert self.assert_cause(who, "is offline")["account"]["name"] == "annika"
        said = self.olga.hearth("cluster", "account", self.link)
        assert said.splitlines()[-1].startswith("Likely cause: the home"), said
        assert not set(re.findall(r"\d+\.\d+\.\d+\.\d+", said)) - set(HOSTS.values()), said
        self.start_home("annika")
        self.assert_plays()

    @step("A link is reported, and Olga suspends its account until the matter is settled")
    def act_on_a_report(self):
        assert "annika is suspended" in self.olga.hearth("account", "suspend", f"<{self.link}>",
                                                         "--reason", "report 4711 on Annika")
        self.assert_cause("annika", "suspended")
        self.assert_household_hears("suspended")
        listed = self.olga.json("cluster", "accounts", "--suspended")["accounts"]
        assert [each["name"] for each in listed] == ["annika"], listed
        self.servers.running["three"].hearth("account", "unsuspend", "annika")
        self.assert_plays()

    @step("She lists who uses the traffic, and sets a quota")
    def bill(self):
        def counted():
            rows = list(csv.DictReader(self.olga.hearth("cluster", "accounts", "--csv",
                                                        "--top", 1).splitlines()))
            assert {row["name"] for row in rows} == {"annika"}, rows
            assert sum(int(row["to_players"]) for row in rows) > TRACK.stat().st_size, rows
            assert {row["region"] for row in rows} <= set(HOSTS.values()), rows

        eventually(counted)
        self.olga.hearth("cluster", "quota", "annika", "1kB")
        assert len(self.olga.hearth("cluster", "accounts").splitlines()) == 1 + len(NAMES)
        assert_refused(self.olga, "cluster", "accounts", "--region", "nowhere", code=NOT_FOUND,
                       saying="no server is in that region")
        self.assert_cause("annika", "quota")
        self.assert_household_hears("quota")
        self.olga.hearth("cluster", "quota", "annika", "default")
        self.assert_plays()

    @step("The other operator leaves, and every server shows the same settings and history")
    def change_operators(self):
        leaving = self.servers.offline / "root-1.key"
        self.olga.hearth("cluster", "replace-root", leaving, *self.root, "--yes", "--out",
                         self.servers.offline / "root-3.key", "--keep", "others",
                         "--reason", "Piet has left")
        rehearsal = ("cluster", "retire", HOSTS["three"], "--dry-run")
        assert_refused(self.olga, *rehearsal, "--root", leaving, code=AUTH, saying="root")
        self.olga.hearth(*rehearsal, *self.root)
        exporter = self.servers.running["three"]  # Only it knows the new invitation.
        self.servers.invitation = exporter.hearth("invite", "--replace").strip()
        first, *others = (tomllib.loads(server.hearth("config", "show", "serve"))["service"]
                          for server in self.servers.running.values())
        assert first["domain"] == f"{DOMAIN}:443" and all(each == first for each in others), first
        changes = self.history()
        typed = [each for each in changes if each["user"]]
        assert [each["action"] for each in typed] == [
            "admit", "admit", "suspend", "unsuspend", "quota", "quota", "replace-root", "invite"
        ], changes
        assert [(each["account"], each["server"].partition(":")[0], each["reason"])
                for each in typed[2:4]] == [("annika", HOSTS["two"], "report 4711 on Annika"),
                                            ("annika", HOSTS["three"], None)], typed
        assert sum(bool(each["rootKey"]) for each in changes) >= 3, changes

    @step("She writes the quarterly drills from the cluster, and predicts them")
    def drill(self):
        self.olga.hearth("drill", "init")
        for name in ("lose-region", "lose-majority"):
            topology = tomllib.loads((self.olga.folder / f"{name}.toml").read_text())["topology"]
            assert len(topology["regions"]) == len(HOSTS), topology
            said = self.olga.hearth("drill", "run", f"{name}.toml", "--seeds", 1)
            assert re.search("Date: .*\n.*RTO: .*\n.*RPO: ", said), said

    @step("Both households lose their keys and want to leave, so Olga exports and suspends them")
    def export(self):
        for name, home in self.homes.items():
            own = json.loads(home.hearth("account", "export"))
            copy = json.loads(self.olga.hearth("cluster", "export-account", name))
            assert copy["events"] == own["events"] and copy.keys() <= own.keys(), (copy, own)
            assert attempt(self.olga, "cluster", "export-account", name, "--out", "no/copy")[0]
            exports = self.olga.json("cluster", "history", name)["changes"]
            assert [each["action"] for each in exports].count("export") == 1, exports
            erasure = ("cluster", "erase-account", name, *self.root, "--yes")
            assert_refused(self.olga, *erasure, code=AUTH, saying="is not suspended")
            self.olga.hearth("account", "suspend", name, "--reason", f"{name} asks for erasure")
            assert_refused(self.olga, *erasure, code=AUTH, saying="7 days")

    @step("A week passes, and one server comes back with release 0.9")
    def pass_a_week(self):
        machines = (*self.homes.values(), *self.servers.running.values())
        self.servers.ahead_s = 7 * 24 * 3600
        for machine in machines:
            machine.stop()
            machine.shift_clocks(wall=self.servers.ahead_s)
        (self.servers.running["three"].folder / "hearth").symlink_to(
            os.environ["HEARTH_OLD_PROGRAM"])
        for server in self.servers.running.values():
            server.start("serve", until="node.ready")
        for name in NAMES:
            self.start_home(name)

    @step("The erasures wait for its upgrade, and then leave no name behind")
    def erase(self):
        erasure = ("cluster", "erase-account", *self.root, "--reason", "as Annika wrote")
        eventually(lambda: assert_refused(self.olga, *erasure, "annika", "--yes", code=LATER,
                                          saying="earlier release"))
        late = self.servers.running["three"]
        late.stop()
        (late.folder / "hearth").unlink()
        late.start("serve", until="Hearth serves")
        eventually(lambda: assert_refused(self.olga, *erasure, "annika", code=USAGE,
                                          saying="This erases the account annika"))
        self.assert_cause("annika", "suspended")
        self.olga.hearth(*erasure, "annika", "--yes")
        self.olga.hearth(*erasure[:-2], "borislav", "--yes")
        self.assert_gone()

    def assert_gone(self):
        def is_nameless():
            changes = self.history()
            assert [each["action"] for each in changes].count("erase") == len(NAMES), changes
            assert not re.search("|".join(NAMES), json.dumps(changes), re.IGNORECASE), changes

        eventually(is_nameless)
        self.assert_cause(self.link, "erased")
        assert self.olga.json("cluster", "accounts")["accounts"] == []

    @step("Both homes play in their own networks, also after a restart, and the names stay taken")
    def play_at_home(self):
        def plays(name, *flags):
            home = self.homes[name]
            (song,) = [each for each in home.json("library", "search", "dawn", *flags)["items"]
                       if each["title"] == "Dawn"]
            (home.folder / "song").unlink(missing_ok=True)
            home.hearth("get", song["id"], "-o", "song", *flags)
            assert (home.folder / "song").read_bytes() == TRACK.read_bytes()

        def both_play():
            plays("annika")
            plays("borislav", "--data", DATA / "home")  # Else that release asks the servers.

        both_play()
        for name, home in self.homes.items():
            home.stop()
            self.start_home(name)
        eventually(both_play)
        newcomer = self.servers.machine("newcomer", "stranger")
        assert_refused(newcomer, "account", "create", "Annika", "--recovery-key-file", "key",
                       "--join", self.servers.invitation, code=CONFLICT, saying="name")

    @step("No server's log or event names a household or a link")
    def search_the_servers(self):
        secret = max(re.split("[/?=&]", urlsplit(self.link).path), key=len)
        pattern = re.compile("|".join((*NAMES, re.escape(secret))).encode(), re.IGNORECASE)
        for server in self.servers.running.values():
            spooled = [file for file in (server.folder / DATA).rglob("*")
                       if file.is_file() and {"events", "store", "history"} & set(file.parts)]
            assert spooled
            for file in (server.log, *spooled):
                assert not pattern.search(file.read_bytes()), file

    def restore(self):
        before = self.history()
        (self.servers.offline / "root-3.key").replace(self.servers.offline / "root-1.key")
        self.servers.export()
        self.servers.lose_all()
        self.servers.restore()
        with step("The history has survived, and has the restore"):
            after = self.history()
            assert all(each in after for each in before), (before, after)
            assert "restore" in [each["action"] for each in after], after


def main(work):
    with Servers(work) as servers:
        servers.start()
        week = Week(servers)
        for task in (week.move_in, week.find_causes, week.act_on_a_report, week.bill,
                     week.change_operators, week.drill, week.export, week.pass_a_week,
                     week.erase, week.play_at_home, week.search_the_servers, week.restore):
            task()


if __name__ == "__main__":
    network.run_isolated(main)
