"""An account at a server, with its devices."""

import json
import urllib.error
import urllib.request

from cluster import MEDIA, free_port, wait_for
from harness.home import Home
from harness.machine import Machine
from suite import PATIENCE

OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class Household:
    """The account is named after `folder`. Its three machines are the `manager`, which runs only
    commands, the `home` and a `gateway`. `invitation` is the server's link, or a file with it."""

    def __init__(self, folder, invitation, media=MEDIA):
        self.account, self.invitation = folder.name, invitation
        self.manager, self.gateway = Machine(folder / "manager"), Machine(folder / "gateway")
        self.home = Home(folder / "home", "--media", media)
        self.http = f"127.0.0.1:{free_port()}"  # The address of the gateway.
        self.environment = {}  # `join` adds it to that of each machine.

    def join(self, *home_flags):
        """Creates the account, and starts and pairs the home and the gateway."""
        for machine in (self.manager, self.home, self.gateway):
            machine.environment.update(self.environment)
        self.manage("account", "create", self.account, "--recovery-key-file", "key")
        self.pair(self.home, "home", *self.home.flags, *home_flags)
        self.home.open_page_by_token()
        self.pair(self.gateway, "gateway", "--admin", "127.0.0.1:0", "--http", self.http)
        return self

    def manage(self, *arguments):
        return self.manager.operate(*arguments, "--join", self.invitation)

    def pair(self, machine, *command):
        code = machine.start(*command, "--join", self.invitation, until=r"code +(\S+)\n",
                             terminal=False)[1]
        self.manage("pair", code, "--yes")
        machine.said("node.ready")

    def devices(self):
        return json.loads(self.manage("device", "ls", "--json"))

    def api(self, path):
        """Returns the gateway's answer to a GET below /api/v1/."""
        token = self.gateway.api_token()
        request = urllib.request.Request(f"http://{self.http}/api/v1/{path}",
                                         headers={"Authorization": f"Bearer {token}"})
        with OPENER.open(request, timeout=PATIENCE) as answer:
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
        return OPENER.open(item["mediaUrl"], timeout=PATIENCE)

    def wait_until_it_plays(self, *, words="tones"):
        item = wait_for("the home's library", lambda: self.find(words), pause=0.5)
        with self.open(item) as answer:
            if len(answer.read()) != item["size"]:
                raise AssertionError("the stream was cut")

    def stop(self):
        self.home.stop()
        self.gateway.stop()
