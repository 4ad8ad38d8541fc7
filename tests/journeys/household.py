"""What happens to Ann's household and her friend Ben, on whichever machines a journey provides."""

import contextlib
import hashlib
import os
import shutil
import time
from pathlib import Path

from machine import eventually, step

MEDIA = Path(os.environ["HEARTH_MEDIA"])
TRACK = MEDIA / "Music/The Test Tones/First Light/01 - Dawn.mp3"
SHARED = "Films"
DATA = Path(".local/share/hearth")
NOT_FOUND, DEGRADED = 3, 7
DAY_S = 86400


def digest(path):
    return hashlib.sha256(path.read_bytes()).hexdigest()


def fetch(machine, item):
    (machine.folder / "fetched").unlink(missing_ok=True)
    machine.hearth("get", item, "-o", "fetched")
    return digest(machine.folder / "fetched")


def fetch_one_of(machine, item, originals):
    """Other bytes raise no AssertionError, because `eventually` would try again."""
    fetched = fetch(machine, item)
    if fetched not in map(digest, originals):
        raise ValueError(f"item {item} has the bytes of none of {originals}")
    return fetched


def stored_list(machine, folder):
    """The path of the newest node list in a data folder, relative to the user's home."""
    newest = DATA / folder / "node_list_newest"
    return newest if (machine.folder / newest).exists() else DATA / folder / "node_list"


class HouseholdStory:
    """A context manager that ends all processes, and prints their logs after a failure."""

    def __init__(self, server, home, laptop, friend):
        self.server, self.home, self.laptop, self.friend = server, home, laptop, friend
        self.machines = (server, home, laptop, friend)
        self.roles = ((home, "home"), (laptop, "gateway"), (friend, "gateway"))
        self.track = None

    def __enter__(self):
        return self

    def __exit__(self, failure, *_):
        for machine in self.machines:
            machine.close()
            if failure and machine.log.exists():
                print(f"\n--- {machine.log}\n{machine.log.read_text(errors='replace')[-4000:]}")

    def start_server(self, *flags):
        return self.server.start("serve", *flags, until=r"(hearth://\S+)\n")[1]

    def assert_laptop_plays(self):
        found = self.laptop.json("library", "search", "tones", "dawn")["items"]
        assert len(found) == 1, found
        self.track = found[0]["id"]
        fetch_one_of(self.laptop, self.track, [TRACK])

    def assert_friend_plays(self):
        items = self.friend.json("library", "ls", "--recursive")["items"]
        shared = list((MEDIA / SHARED).iterdir())
        played = [fetch_one_of(self.friend, item["id"], shared)
                  for item in items if item["kind"] != "container"]
        assert sorted(played) == sorted(map(digest, shared)), items

    def assert_both_play(self):
        eventually(self.assert_laptop_plays)
        eventually(self.assert_friend_plays)
        assert not self.friend.json("library", "search", "tones")["items"]
        self.friend.hearth("get", self.track, "-o", "private", code=NOT_FOUND)

    def set_up(self, address, home_flags=(), gateway_flags=()):
        shutil.copytree(MEDIA, self.home.folder / "Media")
        with step("Three commands and the pairing: the laptop fetches the original"):
            join = ("--join", self.start_server("--public", address))
            self.home.start("home", *join, "--account", "ann", "--media", "Media", *home_flags)
            code = self.laptop.start("gateway", *join, *gateway_flags, until=r"code +(\S+)\n")[1]
            self.home.hearth("pair", code, "--yes")
            eventually(self.assert_laptop_plays)
        with step("A friend plays the shared folder and nothing else"):
            self.friend.start("gateway", *join, "--account", "ben", *gateway_flags)
            name = self.laptop.json("homes")["homes"][0]["name"]
            self.home.hearth("share", "create", f"{name}:{SHARED}", "--to", "ben", "--yes")
            self.assert_both_play()

    @step("Both play after 400 days with every machine off")
    def restart_with_expired_lists(self):
        for machine in self.machines:
            machine.stop()
            machine.shift_clocks(wall=400 * DAY_S)
        # The server is down, so looking at a list cannot renew it.
        for machine, folder in (*self.roles, (self.home, "client"), (self.server, "server")):
            shown = machine.json("cluster", "nodes", stored_list(machine, folder), code=DEGRADED)
            assert shown["over"], shown
        expired = self.stored_lists()
        for machine, role in self.roles:
            machine.start(role)
        self.start_server()
        self.assert_both_play()

        def all_renewed():
            assert self.stored_lists().isdisjoint(expired), "an expired list is still stored"

        eventually(all_renewed)

    def stored_lists(self):
        return {digest(each.folder / stored_list(each, role)) for each, role in self.roles}

    def super_peers(self):
        nodes = self.server.json("cluster", "nodes", stored_list(self.server, "server"))["nodes"]
        return [node["id"] for node in nodes if node["role"].startswith("super")]

    @step("Both play after the super-peer is replaced")
    def replace_super_peer(self):
        (old,) = self.super_peers()
        self.server.stop()
        shutil.rmtree(self.server.folder / DATA / "server/super-peer")
        self.start_server()
        (new,) = self.super_peers()
        assert new != old
        self.assert_both_play()

    def let_home_sleep(self, seconds, unplugged=contextlib.nullcontext):
        with step(f"The home sleeps for {seconds} s"), self.home.suspended(), unplugged():
            time.sleep(seconds)
            self.home.shift_clocks(wall=30)
        with step("Both play after it wakes with its clock 30 s off"):
            self.assert_both_play()
