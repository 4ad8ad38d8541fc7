"""The operator follows the runbooks while a phone plays. See README.md beside it."""

import concurrent.futures
import contextlib
import itertools
import re
import secrets
import shutil
import subprocess
import sys
import threading
import time
import tomllib

import network
from edge_site import DOMAIN
from household import DATA, MEDIA, TRACK
from machine import eventually, step
from years_servers import ANY_PORTS, HOSTS, Servers

OWN_FILES = ("--cluster", "cluster.toml", "--node-list", "node_list")
PAUSE_BETWEEN_SONGS_S = 0.3
CONFLICT, TRY_AGAIN = 4, 75
PROOF_TIMEOUT_S = 25


def assert_plays(phone):
    assert phone.play("dawn") == TRACK.read_bytes()


@contextlib.contextmanager
def playing(phone):
    """The phone searches and fetches its song again and again, and no request may fail."""
    ended, outcomes = threading.Event(), []

    def play():
        while not ended.wait(PAUSE_BETWEEN_SONGS_S):
            try:
                outcomes.append(assert_plays(phone))
            except AssertionError as error:
                outcomes.append(error)

    player = threading.Thread(target=play)
    player.start()
    try:
        yield
    finally:
        ended.set()
        player.join()
    assert outcomes and not any(outcomes), (len(outcomes), [each for each in outcomes if each])
    assert_plays(phone)
    print(f"{len(outcomes)} songs ... ", end="")


def start_edge(servers, signer, signers_data, files):
    """Starts the edge to which the domain leads, and returns its id."""
    edge = servers.machine("edge", "edge")
    identity = edge.json("node", "init", "edge", "--data", "data")["id"]
    signer.hearth("cluster", "permit-edge", identity, "--domain", DOMAIN, "--data", signers_data,
                  "--out", edge.folder / "data/permit")
    for name in ("cluster.toml", "node_list"):
        shutil.copy(files / name, edge.folder)
    edge.start("edge", "--data", "data", "--listen", "[::]:443", "--admin", "127.0.0.1:0",
               *OWN_FILES)
    return identity


def join_household(servers, name, host):
    """Returns a home, and a phone that has played from it."""
    home = servers.machine(name, host)
    servers.join_home(home, name, "--media", MEDIA / "Music", *ANY_PORTS)
    phone = servers.phone(home)
    eventually(lambda: assert_plays(phone))
    return home, phone


class Founded:
    """A cluster that was founded by hand: three directories, two super-peers and an edge, whose
    permit the first directory has signed. Every node has its own files, and a new one new ports.
    With a `token`, the super-peers and the edge join by themselves."""

    @step("Three directories, two super-peers and an edge start")
    def __init__(self, servers, token=None):
        self.token = token
        self.servers, self.ports = servers, itertools.count(7000)
        self.operator = servers.machine("operator", "server")
        self.root_key = "root-1.key"
        self.ids, self.blocks, self.commands = {}, {}, {}
        self.operator.hearth("cluster", "init", "repairs", "--out", ".", "--groups", 2)
        self.directories = [self.create("directory") for _ in range(3)]
        self.relays = [] if token else [self.create("super-peer") for _ in range(2)]
        self.sign(flags=["--delegate"] if token else [])
        for node in self.directories + self.relays:
            self.start(node)
        servers.invitation = (self.operator.folder / "invitation").read_text().strip()
        if token:
            self.join_members()
        else:
            self.edge = start_edge(servers, self.directories[0], "data", self.operator.folder)
        self.keep_edge = () if token else ("--keep-edge", self.edge)
        self.assert_healthy()

    def create(self, role):
        control, data = (f"{network.PUBLIC['server']}:{next(self.ports)}" for _ in range(2))
        node = self.servers.machine(f"{role}-{len(self.ids) + 1}", "server")
        relays = role == "super-peer"
        self.ids[node] = node.json("node", "init", role, "--data", "data")["id"]
        self.blocks[node] = node.hearth("node", "show", "--data", "data", "--region", "eu",
                                        "--control-address", control,
                                        *(("--data-address", data) if relays else ()))
        self.commands[node] = (role, "--data", "data", "--listen", control, "--admin",
                               "127.0.0.1:0", *(("--data-listen", data) if relays else ()))
        return node

    def join_members(self):
        host = network.PUBLIC["server"]
        for number in range(2):
            control, data = (f"{host}:{next(self.ports)}" for _ in range(2))
            relay = self.servers.machine(f"member-{number}", "server")
            self.commands[relay] = ("super-peer", "--data", "data", "--region", "eu", "--admin",
                                    "127.0.0.1:0", "--listen", control, "--public", control,
                                    "--data-listen", data, "--public-data", data)
            self.start(relay)
        edge = self.servers.machine("edge", "edge")
        self.commands[edge] = ("edge", "--data", "data", "--listen", "[::]:443", "--admin",
                               "127.0.0.1:0", "--domain", DOMAIN)
        self.start(edge)
        self.edge = edge.json("node", "status", "--data", "data")["id"]

    def sign(self, without=(), flags=()):
        for node in without:
            del self.blocks[node]
            self.directories.remove(node)
        (self.operator.folder / "nodes.toml").write_text("\n".join(self.blocks.values()))
        self.operator.hearth("cluster", "sign", "nodes.toml", "--root", self.root_key,
                             "--invite-file", "invitation", *flags)

    def publish(self, node):
        for name in ("cluster.toml", "node_list"):
            shutil.copy(self.operator.folder / name, node.folder / "new")
            (node.folder / "new").rename(node.folder / name)

    def start(self, node, files_of=None):
        self.publish(node)
        if files_of:
            shutil.copy(files_of.folder / "data/node_list_newest", node.folder / "node_list")
        (node.folder / "token").write_text(self.token or "")
        node.start(*self.commands[node], *OWN_FILES,
                   *(("--join-token-file", "token") if self.token else ()))

    def operate(self, *arguments, code=0):
        """Runs a command of `hearth cluster` at the oldest directory."""
        return self.directories[0].json("cluster", *arguments, "--data", "data", code=code)

    def change_members(self, *arguments, at=None):
        """The runbook says to repeat it, which is needed until the new directory is known."""
        at = at or self.directories[0]
        eventually(lambda: at.hearth("cluster", "member", *arguments, "--data", "data"))

    def assert_healthy(self):
        eventually(lambda: self.operate("check"))

    def assert_signer_is_oldest(self):
        """So the next step strikes the signer again."""
        def check():
            edges = self.operate("edges")["edges"]
            assert [(each["edge"], each["signer"], each["permit"]) for each in edges] == [
                (self.edge, self.ids[self.directories[0]], "valid")], edges
        eventually(check)

    def replace(self, *flags):
        """Replaces the oldest directory in the runbook's three steps. The root key stays on the
        operator's machine, so one file goes there and comes back."""
        old, stays = self.directories[:2]
        new = self.create("directory")
        (stays.folder / "new.toml").write_text(self.blocks[new])
        admit = ("cluster", "admit", "new.toml", "--replace", self.ids[old][:8], "--data", "data",
                 "--offline", "request", "--yes", *self.keep_edge, *flags)
        stays.hearth(*admit, code=TRY_AGAIN)
        shutil.move(stays.folder / "request", self.operator.folder)
        self.operator.hearth("cluster", "sign", "request", "--root", self.root_key, "--yes")
        shutil.move(self.operator.folder / "request", stays.folder)
        listed = stays.json("cluster", "nodes", "data")["serial"]
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            admitted = pool.submit(stays.hearth, *admit)

            def assert_listed():
                assert stays.json("cluster", "nodes", "data")["serial"] > listed or admitted.done()
            eventually(assert_listed)
            self.start(new, files_of=stays)
            admitted.result()
        del self.blocks[old]
        self.directories = [*self.directories[1:], new]
        return old

    def replace_lost(self):
        self.directories[0].close()
        self.replace()

    def replace_running(self):
        self.replace().stop()

    def replace_root(self):
        self.operator.hearth("cluster", "replace-root", "root-1.key", "--root", "root-2.key",
                             "--out", "root-3.key", "--data", ".", "--yes")
        self.publish(self.directories[0])
        self.root_key = "root-3.key"
        eventually(lambda: self.assert_homes_follow(1))

    def assert_homes_follow(self, count):
        roots = self.operate("roots")
        assert (roots["changes"], roots["serversBehind"]) == (1, 0), roots
        assert roots["homes"] == {"following": count, "behind": 0}, roots

    def rebuild(self, lost, *command):
        """Stops all directories, and makes the oldest one that is not `lost` the only voter."""
        for node in self.directories:
            node.close()
        added = [self.create("directory") for _ in lost]
        self.directories += added
        self.sign(without=lost)
        voter, *others = self.directories
        for node in (voter, *self.relays):
            self.publish(node)
        voter.hearth("cluster", *command, "--data", "data", *OWN_FILES, "--yes-lose", "repairs",
                     *self.keep_edge)
        self.start(voter)
        for node in others:
            self.start(node)
            self.change_members("add", self.ids[node])


def run_directories(servers, with_root=False):
    cluster = Founded(servers)
    _, phone = join_household(servers, "ann", "home")
    absent, absent_phone = join_household(servers, "ben", "stranger")
    absent.stop()
    repairs = [("The first directory loses its disk, and is replaced", cluster.replace_lost),
               ("The second one is replaced while it runs", cluster.replace_running),
               ("A root key is replaced", cluster.replace_root if with_root else None),
               ("The third one is replaced while it runs", cluster.replace_running)]
    for title, repair in repairs:
        if repair:
            with step(title), playing(phone):
                repair()
                cluster.assert_healthy()
                cluster.assert_signer_is_oldest()
    with step("The home that was off comes back by itself, and its phone plays"):
        absent.start("home", *servers.acme_flags, *ANY_PORTS)
        eventually(lambda: assert_plays(absent_phone))
        if with_root:
            eventually(lambda: cluster.assert_homes_follow(2))


def run_root(servers):
    run_directories(servers, with_root=True)


def run_token(servers):
    cluster = Founded(servers, secrets.token_hex(32))
    _, phone = join_household(servers, "ann", "home")
    for number in ("first", "second", "third"):
        with step(f"The {number} directory is replaced while it runs"), playing(phone):
            cluster.replace_running()
            cluster.assert_healthy()
    with step("The list is renewed, and the members outlast their time for a proof"):
        with playing(phone):
            cluster.operator.hearth("cluster", "sign", "--root", cluster.root_key)
            cluster.publish(cluster.directories[0])
            time.sleep(PROOF_TIMEOUT_S + 3)
        for node in cluster.directories:
            assert not re.search("fleet.(added|struck)", node.log.read_text()), node.log


def run_disasters(servers):
    cluster = Founded(servers)
    _, phone = join_household(servers, "ann", "home")

    def assert_recovered():
        cluster.assert_healthy()
        cluster.assert_signer_is_oldest()
        eventually(lambda: assert_plays(phone))

    with step("The key of the edge's signer is stolen"), playing(phone):
        cluster.replace("--stolen")
        assert_recovered()
    with step("Two directories are lost, among them the new signer"):
        cluster.rebuild(cluster.directories[:2], "recover")
        assert_recovered()
    with step("All directories are lost, and are restored from an export"):
        key = cluster.operator.folder / "exports.key"
        servers.exports.mkdir()
        cluster.operator.hearth("cluster", "export-key", key)
        cluster.operate("export", "--to", servers.exports, "--key", f"{key}.pub", *OWN_FILES)
        cluster.rebuild(list(cluster.directories), "restore", "--from", servers.exports, "--key",
                        key)
        assert_recovered()


def run_servers(servers):
    with step("A server starts, and permits an edge that runs by itself"):
        first = servers.running["two"] = servers.machine("first", "two")
        servers.invitation = first.start("serve", "--public", HOSTS["two"],
                                         until=r"(hearth://\S+)\n")[1]
        servers.offline.mkdir()
        shutil.move(first.folder / DATA / "server/root-1.key", servers.offline)
        edge = start_edge(servers, first, DATA / "server", first.folder / DATA / "server")
    _, phone = join_household(servers, "ann", "home")
    absent, absent_phone = join_household(servers, "ben", "stranger")
    absent.stop()
    with step("A second server is added"), playing(phone):
        servers.add("second", "three", admitter="two")
        servers.assert_healthy()
    with step("The first is drained and retired, so the service has moved"), playing(phone):
        first.hearth("node", "drain", "--wait")
        second = servers.running["three"]
        second.hearth("cluster", "retire", HOSTS["two"], "--root", servers.offline / "root-1.key",
                      "--keep-edge", edge, "--yes")
        servers.running.pop("two").close()
        servers.assert_healthy()
    with step("The home that knew only the first server returns with a current invitation"):
        absent.start("home", "--join", second.hearth("invite").strip(), *servers.acme_flags,
                     *ANY_PORTS)
        eventually(lambda: assert_plays(absent_phone))
    with step("The server's folder moves to another machine with its address"):
        second.stop()
        third = servers.running["three"] = servers.machine("third", "three")
        shutil.copytree(second.folder / DATA, third.folder / DATA,
                        ignore=shutil.ignore_patterns("*.sock"))
        third.start("serve", until="hearth://")
        servers.assert_healthy()
        eventually(lambda: assert_plays(phone))


def run_recovery(servers):
    servers.start()
    _, phone = join_household(servers, "ann", "home")
    first = servers.running["edge"]
    with step("Two servers are lost, and the first recovers in three commands"):
        lost = servers.running["two"]
        for host in ("two", "three"):
            servers.running.pop(host).stop()
        first.stop()
        name = tomllib.loads((servers.offline / "cluster.toml").read_text())["cluster"]["name"]
        first.hearth("cluster", "recover", "--data", DATA / "server", "--yes-lose", name,
                     "--root", servers.offline / "root-1.key")
        first.start("serve", until="hearth://")
        servers.assert_healthy()
        eventually(lambda: assert_plays(phone))
    with step("A lost server turns up, is refused, and joins with an empty folder"), playing(phone):
        lost.hearth("serve", "--public", HOSTS["two"], "--join", servers.invitation, code=CONFLICT)
        servers.add("emptied", "two", admitter="edge")
        servers.assert_healthy()


PARTS = {"directories": run_directories, "root": run_root, "token": run_token,
         "disasters": run_disasters, "servers": run_servers, "recovery": run_recovery}


def main(work):
    with Servers(work) as servers:
        PARTS[sys.argv[3]](servers)


if __name__ == "__main__":
    # `root` has all steps of `directories`.
    chosen = sys.argv[1:] or ["root", "token", "disasters", "servers", "recovery"]
    if chosen[0] != "--inside" and not PARTS.keys() >= set(chosen):
        sys.exit(f"choose from: {' '.join(PARTS)}")
    if chosen[0] == "--inside" or len(chosen) == 1:
        network.run_isolated(main)
    else:
        sys.exit(any(subprocess.call([sys.executable, "-B", __file__, part]) for part in chosen))
