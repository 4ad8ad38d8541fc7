"""An account with a home and a gateway, which join with the invitation in the folder `root`."""

import json
import os
import re
import subprocess
import urllib.error
import urllib.request

from cluster import MEDIA, PROGRAM, free_port, wait_for
from suite import PATIENCE


class Household:
    def __init__(self, work, root, media=MEDIA):
        self.work = work
        self.media = media
        self.files = ["--join", root / "invitation"]
        self.environment = {**os.environ, "XDG_RUNTIME_DIR": str(work / "run"),
                            "XDG_CONFIG_HOME": str(work / "config")}
        self.http = f"127.0.0.1:{free_port()}"
        self.processes = {}
        self.opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        work.mkdir(parents=True)

    def command(self, *arguments):
        done = subprocess.run(
            [PROGRAM, *map(str, [*arguments, "--data", self.work / "person", *self.files])],
            env=self.environment, stdin=subprocess.DEVNULL, capture_output=True, text=True,
            timeout=PATIENCE, check=False)
        if done.returncode != 0:
            raise AssertionError(f"{arguments}: {done.returncode} {done.stderr}")
        return done.stdout

    def join(self):
        self.command("account", "create", self.work.name, "--recovery-key-file", self.work / "key")
        self.pair("home", "--media", self.media, "--http", "127.0.0.1:0")
        self.pair("gateway", "--http", self.http)
        return self

    def pair(self, role, *more):
        log_file = self.work / f"{role}.log"
        with log_file.open("wb") as log:
            self.processes[role] = subprocess.Popen(
                [PROGRAM, role, "--admin", "127.0.0.1:0",
                 *map(str, ["--data", self.work / role, *self.files, *more])],
                env=self.environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        code = wait_for("a code", lambda: re.search(r"code +(\S+)\n", log_file.read_text()))
        self.command("pair", code[1], "--yes")
        wait_for(f"the {role}", lambda: "node.ready" in log_file.read_text())

    def devices(self):
        return json.loads(self.command("device", "ls", "--json"))

    def api(self, path):
        token = (self.work / "gateway" / "token").read_text().strip()
        request = urllib.request.Request(f"http://{self.http}/api/v1/{path}",
                                         headers={"Authorization": f"Bearer {token}"})
        with self.opener.open(request, timeout=PATIENCE) as answer:
            return json.load(answer)

    def find(self, words):
        """The smallest item that matches, or None while the home is not reached."""
        try:
            homes = self.api("homes")["homes"]
            items = self.api(f"homes/{homes[0]['id']}/search?q={words}")["items"] if homes else []
        except urllib.error.HTTPError:
            return None
        return min((item for item in items if item.get("mediaUrl")),
                   key=lambda item: item["size"], default=None)

    def open(self, item):
        return self.opener.open(item["mediaUrl"], timeout=PATIENCE)

    def wait_until_it_plays(self, *, words="tones"):
        item = wait_for("the home's library", lambda: self.find(words), pause=0.5)
        with self.open(item) as answer:
            if len(answer.read()) != item["size"]:
                raise AssertionError("the stream was cut")

    def close(self):
        for process in self.processes.values():
            process.terminate()
            process.wait(timeout=PATIENCE)
