"""A directory with a million accounts: how long it takes to start, how much memory it needs, and
how fast an operator and a new replica get them. No peer: the goals are absolute.

The accounts are written by real replicas into the log of a directory that founds a cluster alone.
A second directory is listed and is no member: in its name homes ask for certificates, and where
they are, until every cache of the first one is full. Then it becomes a member."""

import os
import pathlib
import shutil
import socket
import statistics
import subprocess
import sys
import tempfile
import time

BUILD = pathlib.Path(os.environ["HEARTH_BUILD"]).resolve()
HEARTH = BUILD / "hearth"
BENCH = BUILD / "bench" / "accounts_bench"
NAMES = ("first", "second")


def port_of(name):
    return 24400 + 10 * NAMES.index(name)


def run(*words, cwd=None):
    return subprocess.run([str(word) for word in words], check=True, stdout=subprocess.PIPE,
                          text=True, cwd=cwd).stdout


class Cluster:
    """Folders and keys as `docs/operating/founding.md` says."""

    def __init__(self, folder):
        self.folder = folder
        self.log = open(folder / "log", "ab")
        self.processes = []
        run(HEARTH, "cluster", "init", "bench", "--out", folder / "root")

    def sign_in(self, name):
        """Makes a directory, and lists it beside those that are there."""
        data = self.folder / name
        run(HEARTH, "node", "init", "directory", "--data", data)
        entry = run(HEARTH, "node", "show", "--data", data, "--region", name,
                    "--control-address", f"127.0.0.1:{port_of(name)}")
        root = self.folder / "root"
        with open(root / "nodes.toml", "a", encoding="utf-8") as nodes:
            nodes.write(entry)
        run(HEARTH, "cluster", "sign", "nodes.toml", "--root", "root-1.key", "--open-sign-up",
            cwd=root)

    def start(self, name):
        root = self.folder / "root"
        self.processes.append(subprocess.Popen(
            [HEARTH, "directory", "--isolated", "--data", self.folder / name, "--log-level",
             "warning", "--cluster", root / "cluster.toml", "--node-list", root / "node_list",
             "--region", name, "--listen", f"127.0.0.1:{port_of(name)}",
             "--admin", f"127.0.0.1:{port_of(name) + 1}"],
            stdout=self.log, stderr=self.log))
        return self.processes[-1]

    def stop(self):
        for process in self.processes:
            process.terminate()
            process.wait()


def forget_cached(folder):
    """As after a start of the machine: nothing of the log is in the system's memory."""
    os.sync()
    for path in folder.iterdir():
        with open(path, "rb") as file:
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)


def wait_for_listener(name):
    while True:
        try:
            socket.create_connection(("127.0.0.1", port_of(name))).close()
            return
        except ConnectionRefusedError:
            time.sleep(0.005)


def memory_mib(process):
    """The most that it ever had."""
    status = pathlib.Path(f"/proc/{process.pid}/status").read_text()
    return int(status.split("VmHWM:")[1].split()[0]) / 1024


def join(cluster):
    """How many seconds the second directory needs to become a member, once it is in contact."""
    silent = 6  # exit code
    while True:
        begin = time.monotonic()
        added = subprocess.run([HEARTH, "cluster", "member", "add", "second", "--data",
                                cluster.folder / "first"], stdout=subprocess.DEVNULL)
        if added.returncode == 0:
            return time.monotonic() - begin
        if added.returncode != silent:
            sys.exit("accounts_bench: the second directory does not become a member")
        time.sleep(0.2)


def row(metric, value):
    print(f"{metric}  {value:.1f}  -  -  1", flush=True)


def command_ms(cluster, number):
    """One command that the leader of an account's group answers."""
    begin = time.monotonic()
    run(HEARTH, "cluster", "quota", f"household-{number:08}", "--data", cluster.folder / "first")
    return 1000 * (time.monotonic() - begin)


def list_accounts(cluster, directory, accounts):
    """Lists all accounts, while another operator gives a command ten times a second."""
    idle = [command_ms(cluster, number) for number in range(20)]
    memory, begin, busy = memory_mib(directory), time.monotonic(), []
    with open(cluster.folder / "accounts.csv", "w+b") as table:
        listing = subprocess.Popen([HEARTH, "cluster", "accounts", "--csv", "--data",
                                    cluster.folder / "first"], stdout=table)
        while not (ended := os.wait4(listing.pid, os.WNOHANG))[0]:
            busy.append(command_ms(cluster, len(busy) * 7919 % accounts))
            time.sleep(0.1)
        row("accounts.list_s", time.monotonic() - begin)
        table.seek(0)
        if ended[1] != 0 or sum(1 for _ in table) != accounts + 1:
            sys.exit("accounts_bench: the list lacks accounts")
    row("accounts.list_more_mib", memory_mib(directory) - memory + ended[2].ru_maxrss / 1024)
    row("accounts.command_idle_ms", statistics.median(idle))
    row("accounts.command_listing_ms", statistics.median(busy))
    row("accounts.command_listing_max_ms", max(busy))


class Asker:
    """Asks in the name of the second directory, which does not run yet."""

    def __init__(self, cluster, accounts, asked):
        root = cluster.folder / "root"
        self.process = subprocess.Popen(
            [BENCH, "ask", cluster.folder / "second", root / "node_list", root / "cluster.toml",
             str(accounts), str(asked)], text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.expect("ready")

    def expect(self, word):
        if self.process.stdout.readline() != word + "\n":
            sys.exit("accounts_bench: the directory does not answer")

    def begin(self):
        self.process.stdin.write("\n")
        self.process.stdin.flush()


def measure(cluster, accounts, asked):
    cluster.sign_in("first")
    begin = time.monotonic()
    megabytes = float(run(BENCH, "fill", cluster.folder / "first", accounts))
    print(f"accounts_bench: {megabytes:.0f} MB of rows, made in {time.monotonic() - begin:.0f} s",
          file=sys.stderr)
    cluster.sign_in("second")
    asker = Asker(cluster, accounts, asked)
    forget_cached(cluster.folder / "first" / "log")

    begin = time.monotonic()
    first = cluster.start("first")
    wait_for_listener("first")
    asker.begin()
    asker.expect("serves")
    row("accounts.start_s", time.monotonic() - begin)
    asker.expect("asked")
    row("accounts.memory_mib", memory_mib(first))
    asker.process.wait()
    list_accounts(cluster, first, accounts)

    second = cluster.start("second")
    wait_for_listener("second")
    row("accounts.join_mb_s", megabytes / join(cluster))
    row("accounts.join_memory_mib", max(memory_mib(first), memory_mib(second)))


def main(accounts=1_000_000, asked=200_000):
    folder = pathlib.Path(tempfile.mkdtemp(prefix="accounts_bench_", dir=BUILD))
    cluster = Cluster(folder)
    try:
        print("metric  ours  peer  ratio  n")
        measure(cluster, accounts, asked)
    finally:
        cluster.stop()
        shutil.rmtree(folder)


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
