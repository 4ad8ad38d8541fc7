"""The rows of stay.py: a computer with systemd, and a user for each way to start a home."""

from __future__ import annotations

import re
import time
import urllib.parse
from pathlib import Path
from typing import Any

import network
from built_files import tarball
from ffmpeg_tools import make
from harness import Phone
from home_api import HomeApi
from machine import SOURCE, eventually, run
from suite import PATIENCE
from systemd_server import SystemdServer
from two_lans import on_host

CAUSE_WITHIN_S = 5
# The browser of a desktop without a screen: it saves the link or the text that it is given.
XDG_OPEN = '#!/bin/sh\ncurl -sw "%{redirect_url}" "$1" >~/opening && mv ~/opening ~/shown\n'


class Computer:
    """Its homes keep their data on /mnt/disk, and run from the unpacked tarball in `tree`."""

    def __init__(self, work: Path, group: Path) -> None:
        (work / "nothing/usr").mkdir(parents=True)
        self.group, self.boots, self.tree = group, 0, "/opt/100% mine"
        self.address = network.HOME_LAN
        self.system = SystemdServer("home", work / "computer", work / "nothing", "")
        self.write = self.system.write
        self.write("etc/systemd/system/journey.target", "[Unit]\nRequires=multi-user.target\n"
                   "Wants=ssh.service dbus.service avahi-daemon.service\n")
        self.write("etc/avahi/avahi-daemon.conf", "[server]\n")
        self.write("usr/local/bin/xdg-open", XDG_OPEN)
        self.path("/usr/local/bin/xdg-open").chmod(0o755)
        for folder in (self.tree, "/srv/disk", "/mnt/disk", "/var/log/journal"):
            self.path(folder).mkdir(parents=True)
        self.path("/mnt/disk").chmod(0o1777)
        run("mount", "-t", "tmpfs", "tmpfs", self.path("/srv/disk"))
        run("tar", "-xf", tarball(), "-C", self.path(self.tree), "--strip-components=1")
        self.path("/opt/package").symlink_to(self.tree)
        units = SOURCE / "deploy/systemd"
        self.write("usr/lib/systemd/user/hearth-home.service",
                   (units / "hearth-home.service.in").read_text()
                   .replace("@HEARTH@", "/opt/package/bin/hearth")
                   .replace("@COMMON@", (units / "common.conf").read_text()))
        for folder, title in (("media", "Plain"), ("elsewhere", "Linked")):
            make(self.path(f"/srv/{folder}/song.flac"), [f"anoisesrc=d=1:seed={len(folder)}"],
                 f"-metadata title={title} -metadata album={title}")
        self.path("/srv/media/link").symlink_to("/srv/elsewhere")
        run("useradd", "--prefix", self.system.root, "--system", "avahi")

    def path(self, inside: str) -> Path:
        return Path(self.system.root / inside.lstrip("/"))

    def run(self, *command: str, code: int = 0) -> str:
        return str(self.system.run(*command, code=code))

    def boot(self, has_disk: bool = True) -> None:
        if self.boots:
            self.system.container.terminate()
            self.system.container.wait(PATIENCE)
        self.write("etc/fstab", f"/srv/disk /mnt/disk none bind{'' if has_disk else ',noauto'}\n")
        self.boots += 1
        (self.group / str(self.boots)).mkdir()
        self.system.boot(self.group / str(self.boots))
        eventually(self.system.assert_booted)
        eventually(lambda: self.run("systemctl", "is-active", "multi-user.target"))


class OwnersPhone(Phone):
    """It knows one port and has one cookie, but finds the computer at its present address."""

    def __init__(self, computer: Computer, invitation: str) -> None:
        super().__init__(invitation, network=lambda: on_host("router"))
        self.computer, self.port = computer, int(urllib.parse.urlsplit(invitation).port or 0)
        self.sign_in(invitation)

    def send(self, *arguments: Any, **headers: str) -> Any:
        self.host = f"{self.computer.address}:{self.port}"
        status, head, text = super().send(*arguments, **headers)
        if status == 200 and "set-cookie" in head:
            self.cookie = head["set-cookie"].split(";")[0]
        return status, head, text

    def findings(self) -> dict[str, str]:
        return {each["check"]: each["detail"] for each in self.get("manage/health")["findings"]}


class Way:
    """A user whose home follows symbolic links, because they have said so in their own way."""

    title = user = ""
    has_unit = False
    phone: OwnersPhone

    def __init__(self, computer: Computer) -> None:
        self.computer, self.data = computer, f"/mnt/disk/{self.user}"
        self.folder = computer.path("/root" if self.user == "root" else f"/home/{self.user}")
        if self.user != "root":
            computer.run("useradd", "--create-home", self.user)
        self.folder.mkdir(exist_ok=True)
        if self.has_unit:  # There is no polkit that would let the user do it.
            computer.run("loginctl", "enable-linger", self.user)
        self.add_to_menu()

    def shell(self, script: str) -> str:
        """Runs it in a new login session, and returns all that it has printed."""
        return self.computer.run("runuser", "--login", self.user, "--shell", "/bin/bash", "-c",
                                 f"PATH='{self.computer.tree}/bin':/usr/local/bin:$PATH; "
                                 f"exec 2>&1; {script}")

    def hearth(self, words: str) -> str:
        return self.shell(f"hearth {words} --data {self.data} || true")

    def add_to_menu(self) -> None:
        self.shell(f"'{self.computer.tree}/add-to-menu'")

    def configure(self, *more: str) -> None:
        lines = "\n".join((f'node.data = "{self.data}"', 'home.media = ["/srv/media"]',
                           'home.lan = "auto"', *more))
        self.shell(f"mkdir -p ~/.config/hearth && echo '{lines}' >~/.config/hearth/home.toml")

    def app(self, path: str, body: dict[str, Any] | None = None, method: str = "PUT") -> Any:
        link = re.findall(r"http://127\S+", self.hearth("open --no-browser"))[0]
        with on_host("home"):
            return HomeApi(link).request(path, method, body)

    def set_up(self) -> None:
        self.start()

    def start(self) -> str:
        """Chooses Hearth in the menu, and returns what the browser shows."""
        shown = self.folder / "shown"
        shown.unlink(missing_ok=True)
        self.shell("DISPLAY=:0 gio launch ~/.local/share/applications/hearth.desktop &>/dev/null")
        eventually(lambda: run("test", "-e", shown))
        return shown.read_text()

    def assert_start_names(self, cause: str) -> None:
        began = time.monotonic()
        said = self.start()
        took = time.monotonic() - began
        assert cause in said and took < CAUSE_WITHIN_S, (self.title, took, said)

    def stop(self) -> None:
        assert self.hearth("stop") == "", self.title
        eventually(self.assert_down)

    def sign_in_phone(self) -> None:
        def invitation() -> str:
            found = re.search(r'http://[^"]+/signin/\w+', self.hearth("login invite --json"))
            assert found, self.title
            return found[0]

        self.phone = eventually(lambda: OwnersPhone(self.computer, invitation()))

    def pids(self) -> list[str]:
        return self.computer.run("sh", "-c", f"pgrep -U {self.user} -x hearth || true").split()

    def assert_down(self) -> None:
        assert not self.pids(), self.title

    def assert_same(self) -> None:
        """The phone's login opens the same home at the same port, with the linked song."""
        tracks = self.phone.get(f"{self.phone.home}/items?view=tracks")["items"]
        assert sorted(each["title"] for each in tracks) == ["Linked", "Plain"], (self.title, tracks)
        assert self.phone.get(f"{self.phone.home}/scan")["state"] == "idle", self.title
        assert not self.phone.get(f"{self.phone.home}/scan").get("skipped"), self.title


class Menu(Way):
    title, user = "the menu", "menu"

    def set_up(self) -> None:
        self.configure()
        assert "/login?token=" in self.start()
        self.app("setup/settings", {"followSymlinks": True})


class Switch(Menu):
    title, user, has_unit = "the menu, then the switch", "switch", True

    def set_up(self) -> None:
        self.configure()
        self.start()
        assert self.app("setup/autostart", {"enabled": True})["autostart"] == "on"
        self.app("setup/settings", {"followSymlinks": True})


class Ssh(Way):
    title, user = "hearth start, over ssh", "remote"

    def set_up(self) -> None:
        (link,) = re.findall(rf"http://{network.HOME_LAN}:\S+", self.start())
        with on_host("router"):
            page = HomeApi(link)
            page.request("setup/folders", "PUT", {"folders": ["/srv/media"]})
            page.request("lan", "PUT", {"enabled": True})
            page.request("setup/finish", "POST")
        self.app("setup/settings", {"followSymlinks": True})

    def start(self) -> str:
        return self.hearth("start")


class Flags(Way):
    title, user = "hearth home, with flags", "flags"

    def command(self) -> str:
        return f"hearth home --data {self.data} --media /srv/media --lan auto --follow-symlinks"

    def start(self) -> str:
        """Leaves it running in its session, as in an open terminal."""
        return self.shell(f": >log; {self.command()} &>>log & while kill -0 $! 2>/dev/null && "
                          "! grep -q 'data folder is' log; do sleep 0.1; done; cat log")


class Variables(Flags):
    title, user = "hearth home, with variables", "variables"

    def command(self) -> str:
        return (f"HEARTH_NODE__DATA={self.data} HEARTH_HOME__MEDIA=/srv/media "
                "HEARTH_HOME__LAN=auto HEARTH_HOME__FOLLOW_SYMLINKS=true hearth home")


class Pipes(Flags):
    title, user = "hearth home, with pipes", "pipes"

    def command(self) -> str:
        return (f"hearth home --data {self.data} --media /srv/media --lan auto --token-file "
                "<(echo secret) --config <(echo home.follow_symlinks = true)")


class UserUnit(Way):
    title, user, has_unit = "hearth autostart on", "unit", True

    def set_up(self) -> None:
        self.shell(f"timeout --preserve-status 5 hearth home --data {self.data} --lan auto "
                   "--media /srv/media")
        said = self.hearth("autostart on --lan auto --follow-symlinks")
        assert "starts with the computer" in said, said
        self.start()


class SystemUnit(UserUnit):
    title, user = "hearth autostart on, as root", "root"


class PackageUnit(Way):
    title, user, has_unit = "the package's unit, with a file", "package", True

    def set_up(self) -> None:
        self.configure("home.follow_symlinks = true")
        self.shell("systemctl --user enable --now hearth-home")


WAYS = (Menu, Switch, Ssh, Flags, Variables, Pipes, UserUnit, SystemUnit, PackageUnit)
