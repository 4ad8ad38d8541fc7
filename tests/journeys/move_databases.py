"""Two households leave a Plex and a Jellyfin that still run, with the history of two users each."""

import contextlib
import json
import urllib.parse
import urllib.request
from pathlib import Path
from typing import Any

from harness import Machine
from library.personal.server_databases import (PLEX, expected, history, write_jellyfin, write_media,
                                               write_plex)


def bens_export(pc: Machine) -> Any:
    """Ben's phone signs in at the home's LAN address, and exports his data."""
    url = json.loads(pc.run("login", "invite", "--person", "Ben", "--json"))["url"]
    api = urllib.parse.urljoin(url, "/api/v1/")

    def call(path: str, body: bytes | None = None, cookie: str = "") -> Any:
        headers = {"Hearth-Page": "1", "Content-Type": "application/json", "Cookie": cookie}
        with urllib.request.urlopen(urllib.request.Request(api + path, body, headers)) as answer:
            return answer.headers.get("set-cookie", "").split(";")[0], json.load(answer)

    login = call("session", json.dumps({"invitation": url.rsplit("/", 1)[1]}).encode())[0]
    [home] = call("homes", cookie=login)[1]["homes"]
    return call(f"homes/{home['id']}/personal", cookie=login)[1]


def leave_database(work: Path, server: str) -> None:
    pc = Machine(work / server)
    media, old = pc.folder / "media", pc.folder / "old"
    write_media(media)
    write, file = (write_plex, PLEX) if server == "Plex" else (write_jellyfin, "jellyfin.db")
    with contextlib.closing(write(old, media)), contextlib.ExitStack() as ending:
        ending.callback(pc.stop)
        pc.start("home", "--standalone", "--lan", "lo", "--media", media, until="node.ready")
        pc.run("library", "rescan")
        pc.run("person", "add", "Ben", "--everything")
        for _ in range(2):
            pc.run("personal", "import", old / file, "--user", "ann")
            pc.run("personal", "import", old / file, "--user", "ben", "--person", "Ben")
            anns = history(json.loads(pc.run("personal", "export", "-")))
            assert anns == expected("ann", server), anns
            bens = history(bens_export(pc))
            assert bens == expected("ben", server), bens
