"""Real browsers on a host of the journey's network, each with the profile of its folder."""

import contextlib
import itertools
import json
import os
import socket
import subprocess

import network
from machine import eventually, run
from suite import PATIENCE
from two_lans import on_host

MARIONETTE_PORT = 2828


def trust(database, root):
    """Makes an NSS database that trusts the CA in the file `root`, or no further CA for None."""
    if database.exists():
        return
    database.mkdir(parents=True)
    run("certutil", "-d", f"sql:{database}", "-N", "--empty-password")
    if root:
        run("certutil", "-d", f"sql:{database}", "-A", "-t", "C,,", "-n", "test", "-i", root)


@contextlib.contextmanager
def started(host, folder, *command, **pipes):
    """A process on `host`, or here for None, whose home folder `folder` also has its log."""
    folder.mkdir(exist_ok=True)
    environment = {"PATH": os.environ["PATH"], "HOME": str(folder), "LANG": "C.UTF-8"}
    with open(folder / "log", "ab") as log, subprocess.Popen(
            [*(network.enter(host) if host else []), *command],
            env=environment, cwd=folder, text=True,
            **{"stdin": subprocess.DEVNULL, "stdout": log, "stderr": log, **pipes}) as process:
        try:
            yield process
        finally:
            process.terminate()


@contextlib.contextmanager
def chromium(host, folder, script, root, *arguments):
    """Yields a function that runs one step of `script`, which uses chromium.mjs."""
    def do(*step):
        print(json.dumps(step), file=node.stdin, flush=True)
        answer = json.loads(node.stdout.readline() or '{"error": "Chromium has ended"}')
        if "error" in answer:
            raise RuntimeError(f"{step[0]}: {answer['error']}")
        return answer["result"]

    trust(folder / ".pki/nssdb", root)
    with started(host, folder, "node", script, *arguments, stdin=subprocess.PIPE,
                 stdout=subprocess.PIPE) as node:
        yield do


class Firefox:
    """Speaks WebDriver over Marionette, whose messages are JSON behind their length and a colon."""

    def __init__(self, link):
        self.stream = link.makefile("rwb")
        self.numbers = itertools.count(1)
        self.receive()
        self.call("NewSession", acceptInsecureCerts=False,
                  timeouts={"implicit": PATIENCE * 250})

    def receive(self):
        digits = b""
        while (byte := self.stream.read(1)).isdigit():
            digits += byte
        return json.loads(self.stream.read(int(digits)))

    def call(self, command, domain="WebDriver", **parameters):
        message = json.dumps([0, next(self.numbers), f"{domain}:{command}", parameters]).encode()
        self.stream.write(b"%d:%s" % (len(message), message))
        self.stream.flush()
        _, _, error, result = self.receive()
        if error:
            raise RuntimeError(f"{command}: {error['error']}: {error['message']}")
        return result.get("value")

    def quit(self):
        """Lets it write its profile, from which it can be started again."""
        self.call("Quit", "Marionette")
        self.stream.read()

    def open(self, url):
        self.call("Navigate", url=url)

    def find(self, xpath):
        (element,) = self.call("FindElement", using="xpath", value=xpath).values()
        return element

    def click(self, tag, text):
        self.call("ElementClick", id=self.find(
            f"//main//{tag}[starts-with(normalize-space(.), '{text}') or @aria-label='{text}']"))

    def evaluate(self, script):
        return self.call("ExecuteScript", script=script, args=[])


@contextlib.contextmanager
def firefox(host, folder, root):
    def connect():
        with on_host(host):
            link = socket.socket()
        if link.connect_ex(("127.0.0.1", MARIONETTE_PORT)) != 0:
            link.close()
            raise AssertionError("Firefox does not listen")
        link.settimeout(PATIENCE)
        return link

    trust(folder / "profile", root)
    sound = folder / "sound.sock"  # Without a sound device, Firefox reports an error for audio.
    with (started(host, folder, "pulseaudio", "-n", "--exit-idle-time=-1", "--use-pid-file=no",
                  "-L", "module-null-sink", "-L", f"module-native-protocol-unix socket={sound}"),
          started(host, folder, "env", f"PULSE_SERVER=unix:{sound}", "firefox-esr", "--headless",
                  "--marionette", "--profile", folder / "profile"),
          eventually(connect) as link):
        yield Firefox(link)
