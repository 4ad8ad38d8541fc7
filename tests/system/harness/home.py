"""A computer that runs `hearth home`."""

import os

from cluster import PROGRAM, free_port, settle, wait_for
from harness.clients import Browser
from harness.machine import Machine

LINK = r"Open (http://\S+)\n"
# These configure the sanitizers, and keep a home that plays away from this computer's D-Bus.
INHERITED = ("ASAN_OPTIONS", "LSAN_OPTIONS", "TSAN_OPTIONS", "UBSAN_OPTIONS",
             "DBUS_SESSION_BUS_ADDRESS", "DBUS_SYSTEM_BUS_ADDRESS")


class Home(Machine):
    """`flags` are given at every start. After `up`, `page` is the owner's browser, `link` its
    login link, and `base` the path of the home's own routes.

    As a context manager, it is up inside the block and must then end with the exit code 0.
    """

    def __init__(self, folder, *flags):
        super().__init__(folder)
        self.environment |= {name: os.environ[name] for name in INHERITED if name in os.environ}
        self.data = folder / "data"
        # The admin port is chosen here, because a home on a full disk cannot write it down.
        self.port, self.admin_port = free_port(), free_port()
        self.flags = ["--admin", self.admin_address(), "--http", f"127.0.0.1:{self.port}", *flags]
        self.page = self.link = self.base = None

    @classmethod
    def standalone(cls, folder, *flags):
        """Returns a home without a server, whose library is `folder`/Media."""
        return cls(folder, "--standalone", "--media", folder / "Media", *flags)

    def __enter__(self):
        try:
            return self.up()
        except BaseException:
            self.stop()
            raise

    def __exit__(self, *_):
        self.stop_cleanly()

    def admin_address(self):
        chosen = f"127.0.0.1:{self.admin_port}"
        is_given = not self.process or chosen in self.process.args  # `start` omits `flags`.
        return chosen if is_given else super().admin_address()

    def up(self, *flags):
        """Starts or restarts the home, with further flags for this start only."""
        self.stop()
        return self.open_page(self.start("home", *self.flags, *flags, until=LINK)[1])

    def open_page(self, link):
        self.link, self.page = link, Browser(link)
        self.base = self.page.first_home()
        return self

    def open_page_by_token(self):
        """Waits for the API of a home that runs without a terminal, and so prints no link."""
        def opened():
            assert self.process.poll() is None, f"the home ended: {self.log()[-2000:]}"
            try:
                token = self.api_token()
                return self.open_page(f"http://127.0.0.1:{self.port}/login?token={token}")
            except OSError:
                return None
        return wait_for("the home's API", opened)

    def stop_cleanly(self):
        """Stops the home if it runs, and fails unless its exit code is 0."""
        if self.process and self.process.poll() is None:
            super().stop()
            code = self.process.returncode
            assert code == 0, f"exit code {code}: {self.log()[-2000:]}"

    def call(self, method, path, body=None, status=200):
        """Calls a route below the home's own path. `page.call` reaches the other routes."""
        return self.page.call(method, f"{self.base}/{path}", body, status)

    def view(self, name):
        return self.call("GET", f"views/{name}?limit=500")["items"]

    def settle(self, run=1, *, gauge=True, tiles=True):
        """Waits until the library has settled. `cluster.settle` says what that means, and which
        tests must do without the gauge or the tiles. An earlier release has no gauge."""
        # A home that repairs its log restarts before it scans, and its API is away meanwhile.
        self.said("scan.finished")
        has_gauge = gauge and self.process.args[0] == PROGRAM
        settle(lambda: self.call("GET", "scan"), gauge=self.work_pending if has_gauge else None,
               run=run, tiles=tiles)
        return self

    def rescan(self, *, gauge=True, tiles=True):
        return self.settle(self.call("POST", "rescan", status=202)["run"], gauge=gauge, tiles=tiles)
