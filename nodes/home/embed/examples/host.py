"""Runs a home in an asyncio loop, and shows who is playing and what is wrong.

    python3 host.py DATA_DIR MEDIA_DIR [KEY=VALUE...]

Type `join INVITATION [NEW_ACCOUNT]` to join a server, `phone` to sign in a phone from anywhere, and
Ctrl-D to stop. hearth/home.h explains every call.
"""

import asyncio
import ctypes
import json
import os
import sys
import urllib.error
import urllib.request
from ctypes import POINTER, byref, c_char_p, c_int, c_size_t, c_uint64, c_void_p
from pathlib import Path
from typing import Any

WARNING, RECOVERY_KEY, CHANGED = 4, 10, 15
REVOKED = 3


class Status(ctypes.Structure):
    _fields_ = (("state", c_int), ("membership", c_int), ("folder_count", c_size_t),
                ("folders", POINTER(c_char_p)), ("online", c_int), ("scanning", c_int),
                ("scan_done", c_uint64), ("scan_total", c_uint64), ("id", c_char_p),
                ("url", c_char_p), ("token", c_char_p), ("login_link", c_char_p))


class Event(ctypes.Structure):
    _fields_ = (("type", c_int), ("error", c_int), ("lost", c_uint64), ("message", c_char_p),
                ("value", c_char_p), ("detail", c_char_p))


# In the tarball, the library is in the tree that has this file. A package installs it for ld.so.
NAME = "libhearth-home.so.1"
IN_TREE = Path(__file__).resolve().parent / "../../../../lib" / NAME
lib = ctypes.CDLL(str(IN_TREE) if IN_TREE.exists() else NAME)
lib.hearth_last_error.restype = c_char_p


class HomeError(Exception):
    pass


def say(text: str) -> None:
    """Names come from users and their files, and must not control the terminal."""
    print("".join(each if each.isprintable() else "?" for each in text), flush=True)


class Home:
    def __init__(self, data: str) -> None:
        self.handle = c_void_p()
        if lib.hearth_home_create(os.fsencode(data), byref(self.handle)) < 0:
            raise HomeError(lib.hearth_last_error().decode())
        self.wants_phone = False

    def call(self, function: str, *arguments: object) -> int:
        words = (os.fsencode(each) if isinstance(each, str) else each for each in arguments)
        result: int = getattr(lib, f"hearth_home_{function}")(self.handle, *words)
        if result < 0:
            raise HomeError(lib.hearth_last_error().decode())
        return result

    def status(self, field: str) -> Any:  # noqa: ANN401
        status = POINTER(Status)()
        self.call("get_status", byref(status))
        value = getattr(status.contents, field)
        lib.hearth_status_free(status)
        return value.decode() if isinstance(value, bytes) else value

    def request(self, route: str, method: str = "GET", body: object = None) -> dict[str, Any]:
        request = urllib.request.Request(
            self.status("url") + route, json.dumps(body).encode() if body else None,
            {"Authorization": f"Bearer {self.status('token')}", "Content-Type": "application/json"},
            method=method)
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as got:
                return dict(json.load(got))
        except urllib.error.HTTPError as refusal:
            raise HomeError(json.load(refusal).get("detail", refusal.reason)) from None

    def invite_phone(self) -> None:
        """The certificate takes a while, so this is called again when HTTPS has changed."""
        if self.wants_phone and self.request("/api/v1/https")["state"] == "ready":
            route = f"/api/v1/homes/{self.status('id')}/logins/invitations"
            say(f"Code for a phone: {self.request(route, 'POST', {'owner': True})['url']}")
            self.wants_phone = False

    def show(self, route: str) -> None:
        if route.endswith("/activity"):
            plays = [" ".join(filter(None, (play.get("person") or play.get("share") or play["kind"],
                                            play.get("device"), play.get("item", {}).get("title"))))
                     for play in self.request(route)["plays"]]
            say(f"Playing: {', '.join(plays) or 'nobody'}")
        elif route.endswith("/health"):
            checks = sorted({each["check"] for each in self.request(route)["findings"]})
            say(f"Wrong: {', '.join(checks) or 'nothing'}")
        elif route.endswith("/https"):
            self.invite_phone()

    def take_event(self) -> None:
        event = POINTER(Event)()
        self.call("next_event", 0, byref(event))
        kind, message = event.contents.type, event.contents.message.decode()
        value = os.fsdecode(event.contents.value)
        lib.hearth_event_free(event)
        if kind == CHANGED:
            self.show(value)
        else:
            say(f"{message} ({value})" if kind in {WARNING, RECOVERY_KEY} else message)
        if kind == WARNING and value == "account" and self.status("membership") == REVOKED:
            say("Type `join INVITATION` to join again.")

    def obey(self, words: list[str]) -> None:
        if words[:1] == ["join"] and len(words) in {2, 3}:
            self.call("join", words[1], words[2] if words[2:] else None)
        elif words == ["phone"]:
            self.wants_phone = True
            self.request("/api/v1/https", "PUT", {"enabled": True})
            self.invite_phone()
        else:
            say("The commands are `join INVITATION [NEW_ACCOUNT]` and `phone`.")


async def serve(home: Home) -> None:
    loop, lines = asyncio.get_running_loop(), asyncio.StreamReader()
    # A request may fail, as while the home restarts after a join.
    loop.set_exception_handler(lambda _, failure: say(f"Failed: {failure.get('exception')}"))
    loop.add_reader(home.call("event_fd"), home.take_event)
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    async for line in lines:
        loop.call_soon(home.obey, os.fsdecode(line).split())


def main(data: str, media: str, *options: str) -> None:
    home = Home(data)
    try:
        for option in options:
            home.call("set_option", *option.partition("=")[::2])
        home.call("add_folder", media)
        home.call("start")
        say(f"Open {home.status('login_link')}")
        asyncio.run(serve(home))
    finally:
        lib.hearth_home_destroy(home.handle)


if __name__ == "__main__":
    if not sys.argv[2:]:
        sys.exit(__doc__)
    try:
        main(*sys.argv[1:])
    except HomeError as error:
        sys.exit(f"host.py: {error}")
