"""Servers and two households whose roles can each run another version of the program.

Only commands and flags that the previous release has too are used.
"""

import json
import os
import pathlib
import re
import shutil
import signal
import struct
import subprocess
import time

from clocks import Clocks
from cluster import MEDIA, PROGRAM, settle, sha256, wait_for, work_pending
from suite import PATIENCE

ROLES = ("directory", "super-peer", "home", "gateway", "client", "up")
SERVERS = ("directory", "super-peer")
HOUSEHOLDS = ("home", "ann-gateway", "bob-gateway")
# A home stores the absolute path of its media. This one is valid wherever the site is unpacked.
MEDIA_PATH = "/proc/self/cwd/media"
SAMPLES = {"Music/Песня.ogg": "Music/Разное/Песня.ogg",
           "Photos/Été/Skizze.webp": "Photos/2021 Été à Zürich/Skizze.webp",
           "Photos/Colours.jpg": "Music/Åsa Söder/Årstider/cover.jpg"}
# The addresses are fixed because stored node lists name them. Run under own_loopback.sh.
DIRECTORY, SUPER_PEER, RELAY = (f"127.0.0.1:{port}" for port in (11001, 11002, 11003))
HTTP = {name: f"127.0.0.1:{port}" for port, name
        in enumerate(("ann-gateway", "bob-gateway", "lost-gateway", "up"), 11004)}
COMMANDS = {
    "directory": ["directory", "--region", "eu", "--listen", DIRECTORY],
    "super-peer": ["super-peer", "--region", "eu", "--listen", SUPER_PEER, "--data-listen", RELAY],
    "home": ["home", "--name", "Attic", "--media", MEDIA_PATH],
    **{name: ["gateway", "--http", HTTP[name]] for name in HTTP if name != "up"},
}
DAY = 86_400  # Seconds.
# The ids of a playlist file of 0d02da35, and of its two songs.
FOLK_NSP = "19bd15cae87b74d09235d1160dfe7dee"
ETE, FRUEHLING = "7311b5a5a79fb1664668e3a189562b83", "29dd1f263f267aadeaa1b19c7962bf9b"
GOLDEN = pathlib.Path(__file__).resolve().parents[2] / "golden/folders"


def without(entries, *keys):
    return [{key: value for key, value in entry.items() if key not in keys} for entry in entries]


def corrected(record):
    """Corrects an object that a release showed wrongly."""
    if record.get("collection") == "month" and "Holiday" in record.get("children", ()):
        return {**record, "childCount": 1, "children": ["Shore"]}  # A film is not in the timeline.
    if record.get("album") == "Разное" and "displayAlbumArtist" in record:  # A compilation.
        path = record["path"].replace("Хор/", "Various Artists/")
        return {**record, "displayAlbumArtist": "Various Artists", "path": path}
    if record.get("id") == FOLK_NSP:  # Navidrome sorts titles by their bytes, and "É" follows "F".
        record = json.loads(json.dumps(record).replace(ETE, FRUEHLING))  # Its cover changes.
        if "children" in record:
            record["children"].reverse()
    return record


def known_part(actual, expected):
    """Returns `actual` without the JSON fields that were added after `expected` was recorded."""
    if isinstance(actual, dict) and isinstance(expected, dict):
        # The id of a cover has gained a stamp after a hyphen, which the early releases lack.
        if "coverArt" in actual and "-" not in expected.get("coverArt", ""):
            actual = actual | {"coverArt": actual["coverArt"].partition("-")[0]}
        return {key: known_part(actual[key], expected[key]) for key in expected if key in actual}
    if isinstance(actual, list) and isinstance(expected, list) and len(actual) == len(expected):
        return [known_part(*pair) for pair in zip(actual, expected, strict=True)]
    return actual


class VersionedSite:
    """Keeps data folders in `work`/site. `programs` maps each role to the program that runs it."""

    def __init__(self, work, program):
        self.work, self.folder = work, work / "site"
        self.folder.mkdir()
        self.media = self.folder / "media"
        self.programs = dict.fromkeys(ROLES, program)
        self.processes = {}
        self.has_gauge = True  # Whether HEARTH_PROGRAM has it. An earlier release does not.
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(work),
                            "XDG_RUNTIME_DIR": str(work / "run")}

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for process in self.processes.values():
            process.kill()
            process.wait()

    def shift_clock(self, seconds):
        """Shifts the wall clock of every program that starts from now on."""
        clocks = Clocks(self.work)
        clocks.file.write_bytes(struct.pack("3q", round(seconds * 1000), 0, 0))
        self.environment.update(clocks.environment)

    def resume_clock(self, at):
        """Shifts the wall clock to the Unix time `at`."""
        self.shift_clock(at - time.time())

    def run(self, role, *arguments, check=True):
        """Returns the output. With `check` off, a failure returns None."""
        done = subprocess.run([self.programs[role], *map(str, arguments)], cwd=self.folder,
                              env=self.environment, stdin=subprocess.DEVNULL, capture_output=True,
                              timeout=PATIENCE, check=False)
        assert done.returncode == 0 or not check, f"{arguments}: {done.stderr.decode()}"
        return done.stdout if done.returncode == 0 else None

    @staticmethod
    def places(name):
        files = "operator" if name in SERVERS else "household"
        return ["--data", name, "--cluster", f"{files}/cluster.toml",
                "--node-list", f"{files}/node_list"]

    def person(self, name, *arguments):
        return json.loads(self.run("client", *arguments, *self.places(name), "--json"))

    def through(self, gateway, *arguments, check=True):
        return self.run("client", *arguments, "--to", f"http://{HTTP[gateway]}",
                        "--token-file", f"{gateway}/token", check=check)

    def spawn(self, name, role, *arguments):
        with open(self.work / f"{name}.log", "wb") as log:
            self.processes[name] = subprocess.Popen(
                [self.programs[role], role, *arguments], cwd=self.folder, env=self.environment,
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def launch(self, name, *more):
        self.spawn(name, *COMMANDS[name], *self.places(name), "--admin", "127.0.0.1:0", *more)

    def log(self, name):
        return (self.work / f"{name}.log").read_text(errors="replace")

    def logged(self, name, pattern):
        try:
            return wait_for(pattern, lambda: re.search(pattern, self.log(name)))
        except AssertionError as error:
            error.add_note(f"{name}: {self.log(name)[-3000:]}")
            raise

    def start(self, *names):
        for name in names:
            self.launch(name)
        for name in names:
            self.logged(name, r"node\.ready")

    def start_up(self):
        self.spawn("up", "up", "--data", "up", "--media", MEDIA_PATH, "--http", HTTP["up"],
                   "--json")
        self.logged("up", '"token"')

    def stop(self, *names):
        for name in names:
            self.processes[name].terminate()
            code = self.processes[name].wait(PATIENCE)
            # In 87576f2, the run that paired a node can die of the signal instead of handling it.
            allowed = (0, -signal.SIGTERM) if "--pair" in self.processes[name].args else (0,)
            assert code in allowed, f"{name} exited with {code}: {self.log(name)[-3000:]}"

    def sign(self):
        """Gives the servers a newer node list. The households keep their copy of the first."""
        # Up to 0.10, sign-up was open without this flag.
        knows_flag = b"--open-sign-up" in self.run("directory", "cluster", "sign", "--help")
        self.run("directory", "cluster", "sign", "operator/nodes.toml", "--root",
                 "operator/root-1.key", "--cluster", "operator/cluster.toml",
                 "--out", "operator/node_list", *["--open-sign-up"] * knows_flag)

    def found(self):
        self.run("directory", "cluster", "init", "compat", "--out", "operator")
        blocks = []
        for role, *addresses in (("directory", DIRECTORY),
                                 ("super-peer", SUPER_PEER, "--data-address", RELAY)):
            self.run(role, "node", "init", role, "--data", role)
            blocks.append(self.run(role, "node", "show", "--data", role, "--region", "eu",
                                   "--control-address", *addresses))
        (self.folder / "operator/nodes.toml").write_bytes(b"\n".join(blocks))
        self.sign()
        shutil.copytree(self.folder / "operator", self.folder / "household",
                        ignore=shutil.ignore_patterns("*.key", "nodes.toml"))
        self.start(*SERVERS)

    def pair(self, owner, name):
        self.launch(name, "--pair")
        self.person(owner, "pair", self.logged(name, r"code +(\S+)\n")[1], "--yes")
        self.logged(name, r"node\.ready")
        status = self.run(COMMANDS[name][0], "node", "status", "--data", name, "--json")
        self.person(owner, "device", "rename", json.loads(status)["id"],
                    "Attic" if name == "home" else name)

    def add_media(self):
        for name, sample in SAMPLES.items():
            (self.media / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(MEDIA / sample, self.media / name)

    def populate(self):
        """Ann has a home, revokes a gateway, and shares her photos, but no longer her music."""
        self.add_media()
        for name in ("ann", "bob"):
            self.person(name, "account", "create", name, "--name", "desk",
                        "--recovery-key-file", f"{name}.recovery-key")
        (self.folder / "password").write_text("correct horse\n")
        self.person("ann", "account", "password", "--password-file", "password")
        self.person("ann", "account", "profile", "--name", "Ann Söder")
        for name in ("home", "ann-gateway", "lost-gateway"):
            self.pair("ann", name)
        self.stop("lost-gateway")
        self.person("ann", "device", "revoke", "lost-gateway")
        self.scanned("ann-gateway")
        self.person("ann", "share", "create", "Attic:Music", "--to", "bob", "--yes")
        self.end_share()
        self.person("ann", "share", "create", "Attic:Photos", "--to", "bob", "--yes", "--originals")
        self.pair("bob", "bob-gateway")

    def end_share(self):
        (share,) = self.person("ann", "share", "ls")["given"]
        self.person("ann", "share", "revoke", share["number"])

    def settle(self, read_scan, name="home", run=1):
        """Waits for the library of the process `name`."""
        admin = self.folder / ("up/home" if name == "up" else name) / "admin"
        has_gauge = self.has_gauge and self.processes[name].args[0] == PROGRAM
        settle(read_scan, gauge=(lambda: work_pending(admin.read_text())) if has_gauge else None,
               run=run)

    def scanned(self, gateway):
        """Waits until the gateway's only home is online and has settled, and returns it."""
        def read_scan():
            nonlocal home
            homes = json.loads(self.through(gateway, "homes", "--json", check=False) or "{}")
            home = next((each for each in homes.get("homes", []) if each["online"]), None)
            return home and home["scan"]

        home = None
        self.settle(read_scan, "up" if gateway == "up" else "home", run=0)
        return home

    def library(self, gateway):
        """Lists every item, with a digest of the bytes that the gateway delivers for it."""
        home = self.scanned(gateway)
        listing = self.through(gateway, "library", "ls", "-r", "--home", home["id"], "--json")
        items = without(json.loads(listing)["items"], "mediaUrl", "coverUrl")
        for item in items:
            if item["kind"] != "container":
                item["sha256"] = sha256(
                    self.through(gateway, "get", item["id"], "--home", home["id"], "-o", "-"))
        return {"home": home["id"], "name": home["name"], "items": items}

    def account(self, name):
        return {"account": self.person(name, "account", "show"),
                "devices": self.person(name, "device", "ls"),
                "shares": self.person(name, "share", "ls"),
                "audit": self.person(name, "account", "audit")}

    def content(self):
        """Returns what the two households see."""
        return {name: {"library": self.library(f"{name}-gateway"), **self.account(name)}
                for name in ("ann", "bob")}
