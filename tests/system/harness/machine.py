"""A user's computer."""

import json
import os
import re
import subprocess

from cluster import PROGRAM, free_port, wait_for, work_pending
from harness.clients import plain_request
from people import OK
from suite import PATIENCE
from terminal_log import TerminalProcess

DEGRADED = 7  # The other exit codes are in people.py.


class Machine:
    """A user with folders of their own, who runs one long-lived process and any commands."""

    def __init__(self, folder):
        folder.mkdir(parents=True, exist_ok=True)
        self.folder = folder
        self.data = folder / ".local/share/hearth/server"
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(folder),
                            "XDG_RUNTIME_DIR": str(folder / "run")}
        self.process, self.program = None, PROGRAM

    def attempt(self, *arguments):
        """Runs a command that may fail, and returns its `CompletedProcess`."""
        return subprocess.run([PROGRAM, *map(str, arguments)], env=self.environment,
                              timeout=PATIENCE, cwd=self.folder, capture_output=True,
                              stdin=subprocess.DEVNULL, check=False, text=True)

    def run(self, *arguments, code=OK):
        """Runs a command that must end with `code`, and returns its output or else its errors."""
        ended = self.attempt(*arguments)
        if ended.returncode != code:
            raise AssertionError(f"{arguments}: {ended.returncode} {ended.stdout}{ended.stderr}")
        return (ended.stdout if code == OK else ended.stderr).strip()

    def ask(self, *arguments):
        return json.loads(self.run(*arguments, "--json"))

    def operate(self, *arguments, code=OK):
        """Runs a command on the data folder of the process."""
        return self.run(*arguments, "--data", self.data, code=code)

    def launch(self, *arguments, program=None, terminal=True):
        """Starts the process with a new log. It prints its secrets only at a terminal."""
        log = self.folder / "log"
        log.unlink(missing_ok=True)
        command = [program or self.program, *map(str, arguments), "--data", self.data]
        if terminal:
            self.process = TerminalProcess(command, log, env=self.environment)
            return
        with log.open("ab") as output:
            self.process = subprocess.Popen(command, env=self.environment, stdout=output,
                                            stderr=output, stdin=subprocess.DEVNULL)

    def start(self, *arguments, until, **options):
        """Starts the process, and returns the match of `until` in its log."""
        self.launch(*arguments, **options)
        return self.said(until)

    def start_gateway(self, invitation, manager, *flags):
        """Starts a gateway, which the machine `manager` pairs. Returns its HTTP port."""
        port = free_port()
        self.start_paired(manager, "gateway", "--join", invitation, "--admin", "127.0.0.1:0",
                          "--http", f"127.0.0.1:{port}", *flags)
        return port

    def start_paired(self, manager, *arguments):
        manager.run("pair", self.start(*arguments, until=r"code +(\S+)\n")[1], "--yes")
        self.said("node.ready")

    def create_account(self, name, invitation):
        self.run("account", "create", name, "--join", invitation, "--recovery-key-file", "key")

    def api_token(self):
        return (self.data / "token").read_text().strip()

    def log(self):
        return (self.folder / "log").read_text(errors="replace")

    def said(self, pattern):
        """Waits for a match of `pattern` in the log. It fails if the process has ended."""
        def found():
            log = self.log()
            if self.process.poll() is not None:
                raise AssertionError(log)
            return re.search(pattern, log)
        return wait_for(pattern, found)

    def await_roles(self):
        """The roles start together, so each may have to dial the directory a second time."""
        status = ("node", "status", "--json", "--data", self.data)
        wait_for("roles that have found each other",
                 lambda: json.loads(self.attempt(*status).stdout)["healthy"], pause=0.2)

    def admin_address(self):
        return (self.data / "admin").read_text()

    def admin(self, path):
        """Returns the text of a page of the admin port, such as /readyz."""
        return plain_request(int(self.admin_address().rsplit(":", 1)[1]), path)[2].decode()

    def metric(self, name):
        """The sum of the samples whose name and labels begin with `name`."""
        samples = re.findall(rf"^{re.escape(name)}\S* (\S+)$", self.admin("/metrics"), re.MULTILINE)
        return sum(map(float, samples))

    def work_pending(self, *, tiles=True):
        """The gauge for `cluster.settle`, if the process is a home."""
        return work_pending(self.admin_address(), tiles=tiles)

    def kill(self):
        self.process.kill()
        self.process.wait()

    def stop(self):
        if self.process and self.process.poll() is None:
            self.process.terminate()
            self.process.wait(timeout=PATIENCE)
