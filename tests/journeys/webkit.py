"""WebKitGTK's MiniBrowser on a virtual display, driven over WebDriver."""

import contextlib
import json
import subprocess
import urllib.error
import urllib.request
from pathlib import Path

from browsers import started
from home_api import OPENER
from machine import eventually
from suite import PATIENCE
from two_lans import on_host

PORT = 4567
KEYS = {"Shift": "\ue008", "End": "\ue010"}


class WebKit:
    def __init__(self, host):
        self.host, self.url = host, f"http://127.0.0.1:{PORT}/session"
        binary = next(Path("/usr/lib").glob("*/webkit2gtk-4.*/MiniBrowser"))
        options = {"webkitgtk:browserOptions": {"binary": str(binary), "args": ["--automation"]},
                   "timeouts": {"implicit": PATIENCE * 250}}
        session = eventually(lambda: self.call("", capabilities={"alwaysMatch": options}))
        self.url += f"/{session['sessionId']}"

    def call(self, path, method="POST", **parameters):
        body = json.dumps(parameters).encode() if method == "POST" else None
        request = urllib.request.Request(self.url + path, body, method=method)
        try:
            with on_host(self.host), OPENER.open(request, timeout=PATIENCE) as answer:
                return json.load(answer)["value"]
        except urllib.error.HTTPError as error:
            text = error.read().decode()
            # A page that is being left has no answer, which fails a check but not the driver.
            kind = AssertionError if "no such frame" in text else RuntimeError
            raise kind(f"{path} {parameters}: {text}") from None
        except urllib.error.URLError as error:
            raise AssertionError(f"WebKitWebDriver does not listen: {error}") from None

    def open(self, url):
        self.call("/url", url=url)

    def click(self, xpath):
        """The driver hangs after a click on a <select>, so do not give it one."""
        (element,) = self.call("/element", using="xpath", value=xpath).values()
        self.call(f"/element/{element}/click")

    def press(self, key):
        strokes = [{"type": kind, "value": KEYS.get(key, key)} for kind in ("keyDown", "keyUp")]
        self.call("/actions", actions=[{"type": "key", "id": "keyboard", "actions": strokes}])

    def evaluate(self, expression):
        return self.call("/execute/sync", script=f"return {expression}", args=[])


@contextlib.contextmanager
def webkit(host, folder, sound_server):
    with started(host, folder, "Xvfb", "-displayfd", "1", "-screen", "0", "1280x900x24",
                 stdout=subprocess.PIPE) as server:
        display = server.stdout.readline().strip()
        with started(host, folder, "env", f"DISPLAY=:{display}", f"PULSE_SERVER={sound_server}",
                     "WEBKIT_DISABLE_COMPOSITING_MODE=1", "WEBKIT_GST_ENABLE_HLS_SUPPORT=1",
                     "WebKitWebDriver", f"--port={PORT}"):
            browser = WebKit(host)
            try:
                yield browser
            finally:
                browser.call("", "DELETE")
