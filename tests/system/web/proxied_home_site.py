"""A home behind a proxy, for browser tests."""

import http.server
import pathlib
import shutil
import tempfile
import threading
import unittest

from access.model_works import ManagedHousehold
from clocks import Clocks
from cluster import free_port
from harness import run_steps
from home.https_site import make_certificate


class ProxiedHomeTest(unittest.TestCase):
    """A home with the folder `media`, behind the proxy."""

    flags = ()

    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.household = ManagedHousehold(self.work, 1)
        self.media = self.work / "Kept"

    def start(self):
        models = self.household.media
        self.household.start("--standalone", "--media", self.media, "--media",
                             models.path(models.root), *self.flags)

    def change(self, seed):
        """One step of the model of the library."""
        self.household.chance.seed(seed)
        return self.household.chance.choice(self.household.changes_on_disk())()

    def restore(self, _):
        pc, file = self.household.pc, self.work / "home.hearth-backup"
        pc.operate("backup", "create", file)
        pc.stop()
        shutil.rmtree(pc.data)
        pc.operate("backup", "restore", file)
        self.start()

    def run_in_browser(self, name, **site):
        pc, clocks, port = self.household.pc, Clocks(self.work), free_port()
        orders = {"change": self.change, "restore": self.restore, "rescan": lambda _: pc.rescan(),
                  "stock": lambda _: self.household.stock()}

        class Orders(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                _, order, argument = self.path.split("/")
                told = str(orders[order](argument))
                self.send_response_only(200)
                self.end_headers()
                self.wfile.write(told.encode())

        pc.environment.update(clocks.environment)
        self.addCleanup(pc.stop)
        self.start()
        server = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Orders))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        certificate, key = make_certificate(self.work / "proxy", "music.example")
        key.write_text(key.read_text() + certificate.read_text())
        # Without the first flag, Chromium starts no service worker under that certificate.
        run_steps(name, url="https://music.example", login=f"http://{pc.page.host}", data=pc.data,
                  media=self.media, key=key, clocks=clocks.file,
                  ports=f"{port} {pc.public} {server.server_port}",
                  chromiumFlag=["--ignore-certificate-errors", "--no-proxy-server",
                                f"--host-resolver-rules=MAP music.example 127.0.0.1:{port}"],
                  **site)
