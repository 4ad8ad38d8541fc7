"""The part `boot` of the platforms journey: homes that start with a computer that runs systemd."""

import json
import re
import shutil

import network
from built_files import tarball
from home_api import HomeApi, download
from machine import eventually, run, step
from systemd_server import USER, SystemdServer, control_group
from tree_check import make_library
from two_lans import on_host

TREE = "/opt/100% mine"


class Computer:
    def __init__(self, work, group):
        (work / "nothing/usr").mkdir(parents=True)
        self.group, self.boots = group, 0
        self.system = SystemdServer("home", work / "computer", work / "nothing", "")
        self.system.write("etc/systemd/system/journey.target",
                          "[Unit]\nRequires=multi-user.target\nWants=ssh.service dbus.service\n")
        tree = self.system.root / TREE.lstrip("/")
        tree.mkdir(parents=True)
        run("tar", "-xf", tarball(), "-C", tree, "--strip-components=1")
        self.media = make_library(self.system.root / "srv/media")
        shutil.chown(self.system.root / "home" / USER, 1000, 1000)

    def boot(self):
        if self.boots:
            self.system.container.terminate()
            self.system.container.wait(60)
        self.boots += 1
        group = self.group / str(self.boots)
        group.mkdir()
        self.system.boot(group)
        eventually(self.assert_booted)

    def assert_booted(self):
        self.system.assert_booted()
        self.system.run("systemctl", "is-active", "multi-user.target")

    def hearth(self, user, *words, within=(), code=0):
        return self.system.run("runuser", "--login", user, "--command", '"$0" "$@"', "--",
                               *within, f"{TREE}/bin/hearth", *words, code=code)

    def start_once(self, user):
        self.hearth(user, "home", "--lan", "auto", "--media", "/srv/media",
                    within=("timeout", "--preserve-status", "5"))

    def assert_plays(self, user, port):
        link = eventually(lambda: self.hearth(user, "open", "--no-browser"))
        with on_host("home"):
            api = HomeApi(link.strip())
            assert download(eventually(lambda: api.find("photo"))["thumbnailUrl"])
            assert download(eventually(lambda: api.find("tone"))["transcodeUrl"] + "?format=mp3")
        invitation = json.loads(self.hearth(user, "login", "invite", "--json"))["url"]
        assert re.match(rf"http://{network.HOME_LAN}:{port}/", invitation), invitation


def run_boot(work):
    run("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", work)
    run("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", "/run")  # For systemd-nspawn's state.
    network.create()
    with control_group(work.name) as group:
        computer = Computer(work, group)
        with step("A user's home plays after a reboot, although nobody has logged in"):
            computer.boot()
            computer.start_once(USER)
            if "enable-linger" in computer.hearth(USER, "autostart", "on"):  # There is no polkit.
                computer.system.run("loginctl", "enable-linger", USER)
            assert "starts with the computer" in computer.hearth(USER, "autostart", "status")
            computer.boot()
            eventually(lambda: computer.system.run("pgrep", "--uid", USER, "--exact", "hearth"))
            computer.assert_plays(USER, 24378)
        with step("It stays off once that is undone, and root's home starts instead"):
            computer.hearth(USER, "autostart", "off")
            computer.start_once("root")
            computer.hearth("root", "autostart", "on")
            computer.boot()
            # Root's home first started while the user's had port 24378, and a home keeps its port.
            computer.assert_plays("root", 24478)
            computer.system.run("pgrep", "--uid", USER, "--exact", "hearth", code=1)
