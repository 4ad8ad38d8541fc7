"""The site of compat_history.py with an entry of a TV's history, and one that was removed.

Only commands, flags and routes of commit bfa0fdaa are used.
"""

from typing import Any

from cluster import wait_for
from outputs.household_tv_site import Address
from outputs.screen_site import Page
from releases.compat_family import LAN_PORT
from releases.compat_history import HistorySite
from releases.compat_links import EPISODES, VIDEO


class PrivateSite(HistorySite):
    def populate(self) -> None:
        super().populate()
        self.ask(f"items/{self.item(VIDEO)['id']}/watched", "PUT")
        self.ask("history/remove", "POST", {"changes": [self.ask("history")["entries"][0]["id"]]})
        _, as_owner = self.tv_page()
        with Page(Address(LAN_PORT), self.credentials["TV"]) as page:
            page.start()
            wait_for("its orders", lambda: page.orders)
            self.at_tv(f"{page.path}play?{as_owner}", {"item": self.item(EPISODES[0])["id"]})
            page.report(state="paused", positionMs=3900)
            wait_for("its entry", lambda: self.at_tv(f"{page.path}history?{as_owner}")["entries"])

    def tv_page(self) -> tuple[str, str]:
        """The path of a new page of the TV, and the query with which it acts as the owner."""
        page = "/tv/" + self.at_tv("/tv", {"token": self.credentials["TV"]})["secret"]
        (owner,) = (each for each in self.at_tv(f"{page}/viewers")["viewers"] if each["id"])
        return page, f"viewer={owner['id']}"

    def history_on_tv(self) -> list[dict[str, Any]]:
        page, as_owner = self.tv_page()
        return self.at_tv(f"{page}/history?{as_owner}")["entries"]
