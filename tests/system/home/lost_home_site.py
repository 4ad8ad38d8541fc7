"""A home of which only a backup is left."""

import http.client
import json
import pathlib
import shutil

from cluster import wait_for
from harness import Browser
from home.backup_site import HomeTest


class LostHomeTest(HomeTest):
    def lose(self, *flags):
        """Leaves only `self.backup`, on the disk `usb`."""
        pc = self.live(*flags)
        pc.stop()
        self.lost, self.usb = pc.base, pc.folder / "usb"
        (self.usb / "home-1").mkdir(parents=True)
        self.backup = pathlib.Path(shutil.copy(self.backup, self.usb / "home-1"))
        shutil.rmtree(pc.data)
        return pc.up("--standalone")

    def restore(self, path):
        """Follows the answer's link, as the app does, and returns the outcome."""
        pc = self.pc
        link = pc.page.call("POST", "manage/restore", {"path": str(path)}, 202)["loginUrl"]

        def outcome():
            try:
                pc.page = Browser(pc.page.origin + link)
                status, _, text = pc.page.send("GET", "/api/v1/manage/restore")
            except (OSError, http.client.HTTPException):  # The home restarts.
                return None
            return status == 200 and b'"working"' not in text and json.loads(text)
        shown = wait_for("the restore", outcome)
        pc.base = pc.page.first_home()
        return shown
