"""What the browser tests start for their steps: a home, a cluster, or a home behind a proxy."""

import http.server
import shutil
import threading
import unittest

from access.model_works import ManagedHousehold
from clocks import Clocks
from cluster import Cluster, free_port
from harness import Home, Site, login_link, run_steps
from harness.site import OfCaseOrClass, clean_up_after
from home.https_site import make_certificate
from outputs import upnp

needs_lan = unittest.skipUnless(upnp.has_own_network(),
                                "the LAN's port needs a network namespace of its own")


def invitation(home, **choices):
    """Returns a link with which one browser signs in."""
    return home.call("POST", "logins/invitations", choices, 201)["url"]


class PageSite(Site):
    """Write the library to `work`/Media before you start a home or a cluster."""

    @OfCaseOrClass
    def settled_home(self, *flags):
        home = Home.standalone(self.work, *flags)
        clean_up_after(self, home.stop_cleanly)
        return home.up().settle()

    def settled_cluster(self, files, kind=Cluster):
        """Returns `hearth up` in one region, whose library has at least so many files."""
        cluster = kind([self.work / "Media"], regions="eu")
        self.addCleanup(cluster.close)
        return cluster.start().scanned(files)

    def cluster_login(self, files):
        return login_link(self.settled_cluster(files))

    def take_orders(self, **orders):
        """Returns the URL at which `order` of browser.ts calls these functions with one word."""
        class Orders(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                _, order, argument = self.path.split("/")
                told = str(orders[order](argument))
                self.send_response_only(200)
                self.end_headers()
                self.wfile.write(told.encode())

        server = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Orders))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}"


class ProxiedHomeTest(PageSite):
    """A home with the folder `media`, behind the proxy."""

    flags = ()

    def setUp(self):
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
        pc.environment.update(clocks.environment)
        self.addCleanup(pc.stop)
        self.start()
        orders = self.take_orders(change=self.change, restore=self.restore,
                                  rescan=lambda _: pc.rescan(),
                                  stock=lambda _: self.household.stock())
        certificate, key = make_certificate(self.work / "proxy", "music.example")
        key.write_text(key.read_text() + certificate.read_text())
        # Without the first flag, Chromium starts no service worker under that certificate.
        run_steps(name, url="https://music.example", login=f"http://{pc.page.host}", data=pc.data,
                  media=self.media, key=key, clocks=clocks.file,
                  ports=f"{port} {pc.public}", orders=orders,
                  chromiumFlag=["--ignore-certificate-errors", "--no-proxy-server",
                                f"--host-resolver-rules=MAP music.example 127.0.0.1:{port}"],
                  **site)
