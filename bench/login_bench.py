"""Names that are taken and names that are not, in turn, each with a wrong password.

    login.refused_ms    until a command says that name or password is wrong, for a name that is
                        taken; as the peer, for one that is not. The ratio should be 1 within noise

A row is `metric  ours  peer  ratio  rounds`, medians.
"""

import pathlib
import statistics
import sys
import tempfile
import time

from cluster import MEDIA, Cluster
from people import AUTH, Person

NAMES = 3
TRIES = 10  # Of each name: no more are let through in ten minutes.
TRIES_A_DEVICE = 8


def try_all(cluster, work):
    """Milliseconds by whether the account exists."""
    password, wrong = work / "password", work / "wrong"
    password.write_text("a horse that nobody sees\n")
    wrong.write_text("a horse that does not fit\n")
    for number in range(NAMES):
        owner = Person(cluster, work, f"owner{number}")
        owner.create(f"taken{number}", "desk")
        owner.json("account", "password", "--password-file", password)
    times = {"taken": [], "free": []}
    for count in range(2 * NAMES * TRIES):
        if count % TRIES_A_DEVICE == 0:
            stranger = Person(cluster, work, f"stranger{count}")
        kind = ("taken", "free")[count % 2]
        name = f"{kind}{count // 2 % NAMES}"
        begin = time.monotonic()
        tried = stranger.run("account", "login", name, "--password-file", wrong)
        times[kind].append(1000 * (time.monotonic() - begin))
        if tried.returncode != AUTH:
            sys.exit(f"{name}: {tried.stderr.decode()}")
    return times


def main():
    rounds = int(sys.argv[1]) if len(sys.argv) > 1 else 4
    medians = []
    for _ in range(rounds):
        with tempfile.TemporaryDirectory(prefix="hearth-login-") as folder:
            cluster = Cluster([MEDIA / "Music"]).start()
            try:
                times = try_all(cluster, pathlib.Path(folder))
            finally:
                cluster.close()
        medians.append([statistics.median(times[kind]) for kind in ("taken", "free")])
        print("round: {:.0f} ms taken, {:.0f} ms free".format(*medians[-1]), file=sys.stderr)
    taken, free = (statistics.median(each) for each in zip(*medians))
    ratio = statistics.median(each[0] / each[1] for each in medians)
    print(f"login.refused_ms  {taken:.0f}  {free:.0f}  {ratio:.2f}  {rounds}")


if __name__ == "__main__":
    main()
