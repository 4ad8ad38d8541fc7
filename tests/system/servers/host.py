"""The computers of operators and households, for tests around `hearth serve`."""

import json
import os
import subprocess

from cluster import ALBUM, PROGRAM
from harness import OK, Machine, Site
from suite import PATIENCE


def run_at_terminal(environment, typed, *arguments):
    """Runs a command that reads `typed` from a terminal, and returns its `CompletedProcess`."""
    keyboard, terminal = os.openpty()
    with open(keyboard, "wb", buffering=0) as keys, open(terminal, "rb") as screen:
        keys.write(typed.encode())
        return subprocess.run([PROGRAM, *map(str, arguments)], env=environment, stdin=screen,
                              capture_output=True, text=True, timeout=PATIENCE, check=False)


class Host(Machine):
    """A machine that knows the commands which these tests repeat."""

    def serve(self, *flags, until="Hearth serves"):
        """Starts or restarts `hearth serve`, and returns the match of `until`."""
        self.stop()
        return self.start("serve", *flags, until=until)

    def serve_and_invite(self, *flags):
        """Starts or restarts `hearth serve`, and returns the invitation that it prints."""
        return self.serve(*flags, until=r"(hearth://\S+)\n")[1]

    def ask_to_join(self, address, invitation, *flags):
        """Starts a further server, by default with a store of its own. Returns its request."""
        store = () if "--store" in flags else ("--store", self.data / "store")
        return self.serve("--public", address, "--join", invitation, *store, *flags,
                          until=r"cluster admit '(\S+)'")[1]

    def show(self, *arguments):
        """Returns the JSON of a command on the data folder."""
        return json.loads(self.operate(*arguments, "--json"))

    def status(self):
        """Returns the JSON of `node status`, whatever its exit code."""
        return json.loads(self.attempt("node", "status", "--json", "--data", self.data).stdout)

    def check(self, *flags):
        return self.attempt("cluster", "check", *flags, "--data", self.data)

    def checked(self):
        return json.loads(self.check("--json").stdout)

    def export(self, folder):
        """Exports with a new key into a new store in `folder`. Returns the paths of both."""
        key, store = folder / "exports.key", folder / "exports"
        store.mkdir()
        self.run("cluster", "export-key", key)
        self.operate("cluster", "export", "--to", store, "--key", f"{key}.pub")
        return key, store

    def sign_up(self, *flags, code=OK):
        """Creates an account that is named after this machine."""
        return self.run("account", "create", self.folder.name, "--recovery-key-file", "key",
                        *flags, code=code)

    def start_home(self, invitation, *flags, account="ann", media=ALBUM, program=None):
        """Starts a home that creates its account."""
        self.start("home", "--join", invitation, "--account", account, "--media", media, "--admin",
                   "127.0.0.1:0", *flags, until="node.ready", program=program)
        return self

    def start_gateway(self, invitation, manager):
        """Starts a gateway, which the machine `manager` pairs."""
        code = self.start("gateway", "--join", invitation, "--admin", "127.0.0.1:0", "--http",
                          "127.0.0.1:0", until=r"code +(\S+)\n")[1]
        manager.run("pair", code, "--yes")
        return self


class HostSite(Site):
    """Its machines are hosts, and each of them gets the variables in `environment`."""

    environment = {}

    def machine(self, name, kind=Host):
        machine = super().machine(name, kind)
        machine.environment.update(self.environment)
        return machine
