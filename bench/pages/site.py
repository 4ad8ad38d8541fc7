"""A home with a server and a gateway, and a client for each of their interfaces."""

import contextlib
import http.client
import json
import re
import resource
import shutil
import subprocess
import urllib.parse
from collections.abc import Callable
from pathlib import Path
from typing import Any

from cluster import PROGRAM
from library_bench_servers import Server
from library_bench_sync import App
from outputs import upnp

HOME_PORT, GATEWAY_PORT = 24370, 24371


def children_cpu_ms() -> float:
    return float(sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])) * 1000


class Client:
    def __init__(self, port: int, prefix: str, headers: dict[str, str]) -> None:
        self.port, self.prefix = port, prefix
        self.headers = {"Content-Type": "application/json", **headers}

    def send(self, path: str, method: str = "GET",
             body: object = None) -> http.client.HTTPConnection:
        link = http.client.HTTPConnection("127.0.0.1", self.port, timeout=600)
        target = re.sub(r"^http://[^/]*", "", path) if "://" in path else self.prefix + path
        link.request(method, target, None if body is None else json.dumps(body), self.headers)
        return link

    def __call__(self, path: str, method: str = "GET", body: object = None) -> Any:
        return receive(self.send(path, method, body))


def receive(link: http.client.HTTPConnection) -> Any:
    with contextlib.closing(link):
        answer = link.getresponse()
        content = answer.read()
    assert answer.status < 300, (answer.status, content[:300])
    is_json = "json" in answer.headers.get("Content-Type", "")
    return json.loads(content) if is_json and content else content


class Site(contextlib.ExitStack):
    """A folder `work` that was used before saves the scan."""

    def __init__(self, work: Path, media: Path) -> None:
        super().__init__()
        self.work, self.media = work, media

    def start(self) -> None:
        shutil.rmtree(self.work / "home/data/cache", ignore_errors=True)
        server = self.launch("server", "serve", "--public", "localhost:21000")
        server.wait(lambda: "Hearth serves" in server.log.read_text())
        self.joining = ["--join", self.run("invite", "--data", "server/data")]
        self.is_new = not (self.work / "person").exists()
        if self.is_new:
            self.run("account", "create", "ann", "--recovery-key-file", "key", "--data", "person",
                     *self.joining)
        self.home, self.api = self.join("home", HOME_PORT, "--media", self.media, "--lan", "lo",
                                        "--dlna", "lo")
        self.gateway, self.far = self.join("gateway", GATEWAY_PORT)
        self.home.wait(self.has_scanned, 3600)
        self.subsonic, self.far_subsonic = self.app(HOME_PORT), self.app(GATEWAY_PORT)
        lan = self.api("http://home/api/v1/lan")["url"]
        self.tv = Client(urllib.parse.urlsplit(lan).port or 0, "/", {})
        signed_in = self.tv("Users/AuthenticateByName", "POST", {"Pw": self.password()["p"]})
        self.tv.headers["X-Emby-Token"] = signed_in["AccessToken"]
        self.dlna = upnp.Server(upnp.discover())

    def launch(self, name: str, *words: str | Path) -> Server:
        folder = self.work / name
        folder.mkdir(parents=True, exist_ok=True)
        return self.enter_context(Server(folder, PROGRAM, *words, "--data", folder / "data"))

    def join(self, role: str, port: int, *flags: str | Path) -> tuple[Server, Client]:
        server = self.launch(role, role, *self.joining, "--admin", "127.0.0.1:0", "--http",
                             f"127.0.0.1:{port}", *flags)
        if self.is_new:
            code = server.wait(lambda: re.search(r"code +(\S+)\n", server.log.read_text()))
            self.run("pair", code[1], "--yes", "--data", "person", *self.joining)
        server.wait(lambda: "node.ready" in server.log.read_text())
        token = (server.log.parent / "data/token").read_text().strip()
        client = Client(port, "/api/v1/", {"Authorization": f"Bearer {token}"})
        home = server.wait(lambda: [each for each in client("homes")["homes"] if each["online"]])
        client.prefix += f"homes/{home[0]['id']}/"
        return server, client

    def has_scanned(self) -> bool:
        scan = self.api("scan")
        return bool(scan["finished"] and scan["state"] == "idle")

    def password(self, **whose: str) -> dict[str, str]:
        made = self.api("app-passwords", "POST", {"name": "Bench", "owner": not whose, **whose})
        return {"u": made["user"], "p": made["password"]}

    def app(self, port: int, **whose: str) -> App:
        return self.enter_context(contextlib.closing(App(port, self.password(**whose))))

    def run(self, *words: str) -> str:
        done = subprocess.run([PROGRAM, *words], capture_output=True, text=True, check=False,
                              cwd=self.work, stdin=subprocess.DEVNULL,
                              env={"HOME": str(self.work), "XDG_RUNTIME_DIR": str(self.work)})
        assert done.returncode == 0, done.stderr
        return done.stdout.strip()

    def command(self, *words: str) -> str:
        return self.run(*words, "--to", f"http://127.0.0.1:{HOME_PORT}", "--token-file",
                        "home/data/token")

    def cpu_ms(self) -> float:
        """Of the home, the gateway, their children, and the commands that have ended."""
        return (self.home.cpu_s() + self.gateway.cpu_s()) * 1000 + children_cpu_ms()

    def cost_ms(self, work: Callable[[], object]) -> float:
        before = self.cpu_ms()
        work()
        return self.cpu_ms() - before
