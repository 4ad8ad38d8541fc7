"""The site of compat_served.py with a history of its operator, an erasure and notes on retention.

Only commands, flags and routes of commit 0c8b7813 are used.
"""

import json
from typing import Any

from releases.compat_family import HOME_PATH
from releases.compat_served import ServedSite
from releases.compat_site import DAY

RETENTION = "400d"


class OperatedSite(ServedSite):
    """Mallory's account was erased, Cy's is suspended, and Bob's has a quota."""

    def places(self, name: str) -> list[str]:
        return super().places(HOME_PATH if name == "home" else name)

    def operate(self, *arguments: str) -> Any:
        return json.loads(self.run("serve", *arguments, "--data", "server", "--json"))

    def replace_invitation(self, reason: str) -> None:
        (self.folder / "invitation").write_bytes(
            self.run("serve", "invite", "--replace", "--reason", reason, "--data", "server"))

    def add_suspended(self, name: str) -> None:
        self.run("client", "account", "create", name, "--data", name, "--join", "invitation",
                 "--recovery-key-file", f"{name}.recovery-key")
        self.operate("account", "suspend", name, "--reason", f"a report on {name}")

    def serve(self, *flags: str) -> None:
        """Only the founding has flags. It begins eight days earlier, because an erasure needs a
        week of suspension."""
        if flags:
            self.environment["HEARTH_EVENTS__RETENTION"] = RETENTION
            today = dict(self.environment)
            self.shift_clock(-8 * DAY)
            super().serve(*flags)
            self.replace_invitation("a first one")
            self.add_suspended("mallory")
            self.stop("serve")
            self.environment = today
        super().serve()
        self.environment.pop("HEARTH_EVENTS__RETENTION", None)

    def resume(self) -> None:
        """An unpacked folder is a copy, which pauses its logins until its owner confirms it."""
        super().resume()
        self.run("home", "backup", "confirm", "--data", HOME_PATH)

    def populate(self) -> None:
        super().populate()
        self.add_suspended("cy")
        self.operate("cluster", "quota", "bob", "500GB", "--reason", "a larger plan")
        self.operate("cluster", "erase-account", "mallory", "--root", "server/root-1.key", "--yes",
                     "--reason", "as she wrote")

    def report(self) -> dict[str, Any]:
        return {**super().report(), "history": self.operate("cluster", "history")["changes"]}
