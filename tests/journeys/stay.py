"""Every way to start a home, against everything that ends one, with a real systemd. See README.md.

Each function of COLUMNS puts all homes through one event. It fails unless a home comes back as
itself, or its owner learns the cause, or the manual states the limit, which the table then names.
"""

from __future__ import annotations

import contextlib
import re
import shutil
import socket
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import network
from browsers import chromium, started
from installations.stay_ways import WAYS, Computer, Way
from machine import SOURCE, eventually, run, step
from parts import run_parts
from systemd_server import control_group
from two_lans import on_host

STEPS = Path(__file__).parent / "installations/stay_steps.mjs"
NEW_ADDRESS = "192.168.1.77"
# Longer than a unit's pause before it starts its home again.
RESTART_PAUSE_S = 7
KEPT, TOLD = "kept", "told"
# What docs/install.md says where a home does not come back by itself.
LIMITS = {"by hand": "stays off after a logout, a crash or a reboot until you start it again",
          "stops": "A home stops by itself 30 seconds after its program was removed or moved"}


def come_back(ways: list[Way]) -> list[str]:
    """The others start in the opposite order, in which homes that forget their ports swap them."""
    for way in reversed(ways):
        if not way.has_unit:
            eventually(way.assert_down)
            way.start()
    for way in ways:
        eventually(way.assert_same)
    return [KEPT if way.has_unit else "by hand" for way in ways]


def install(computer: Computer, program: bytes) -> None:
    new = computer.path(f"{computer.tree}/bin/new")
    new.write_bytes(program)
    new.chmod(0o755)
    new.rename(new.with_name("hearth"))


def wait_for_finding(way: Way, check: str, words: str) -> None:
    def is_told() -> None:
        assert words in way.phone.findings().get(check, ""), (way.title, check)

    eventually(is_told)


def upgrade(computer: Computer, ways: list[Way], program: bytes = b"") -> list[str]:
    def is_upgraded(way: Way) -> None:
        running = [computer.run("sh", "-c", f"readlink /proc/{pid}/exe || true").strip()
                   for pid in way.pids()]
        assert f"{computer.tree}/bin/hearth" in running, (way.title, running)
        assert way.phone.findings() == {}, way.title
        way.assert_same()

    install(computer, program or computer.path(f"{computer.tree}/bin/hearth").read_bytes())
    for way in ways:
        eventually(lambda way=way: is_upgraded(way))
    return [KEPT] * len(ways)


def broken_upgrade(computer: Computer, ways: list[Way]) -> list[str]:
    program = computer.path(f"{computer.tree}/bin/hearth").read_bytes()
    install(computer, b"#!/bin/sh\necho a library is missing >&2; exit 127\n")
    for way in ways:
        wait_for_finding(way, "upgrade", "a library is missing")
        eventually(way.assert_same)
    return upgrade(computer, ways, program)


def logout(computer: Computer, ways: list[Way]) -> list[str]:
    computer.run("systemctl", "stop", "session-*.scope")
    return come_back(ways)


def crash(computer: Computer, ways: list[Way]) -> list[str]:
    computer.run("sh", "-c", "kill -KILL " + " ".join(pid for way in ways for pid in way.pids()))
    return come_back(ways)


def reboot(computer: Computer, ways: list[Way]) -> list[str]:
    computer.boot()
    return come_back(ways)


def late_disk(computer: Computer, ways: list[Way]) -> list[str]:
    computer.boot(has_disk=False)
    for way in ways:
        # A unit that Hearth has written does not depend on /etc/fstab, and says so.
        is_own_unit = way.has_unit and way.user != "package"
        way.assert_start_names("connect and mount its disk" + ", or run" * is_own_unit)
        assert re.search(r"^broken", way.hearth("doctor"), re.MULTILINE), way.title
    assert not list(computer.path("/mnt/disk").iterdir()), "there is a second home"
    computer.run("mount", "/mnt/disk")
    return come_back(ways)


def damaged_keys(computer: Computer, ways: list[Way]) -> list[str]:
    for way in ways:
        way.stop()
        identity = computer.path(f"/srv/disk/{way.user}/identity")
        keys = identity.read_bytes()
        identity.write_bytes(b"")
        way.assert_start_names("identity")
        identity.write_bytes(keys)
        way.start()
        eventually(way.assert_same)
    return [TOLD] * len(ways)


def taken_port(_computer: Computer, ways: list[Way]) -> list[str]:
    for way in ways:
        way.stop()
        with on_host("home"), socket.create_server((network.HOME_LAN, way.phone.port)):
            way.start()
            assert f"another program has port {way.phone.port}" in way.hearth("doctor"), way.title
        way.stop()
        way.start()
        eventually(way.assert_same)
        assert way.phone.findings() == {}, way.title
    return [TOLD] * len(ways)


def second_home(_computer: Computer, ways: list[Way]) -> list[str]:
    """It starts and stops beside the first, and takes neither its port nor its unit."""
    for way in ways:
        first, way.data = way.data, f"{way.data}-second"
        assert "The home runs" in way.hearth("start"), way.title
        if way.has_unit and way.user != "package":
            assert way.app("setup", method="GET")["autostart"] == "off", way.title
            way.app("setup/autostart", {"enabled": False})
        assert way.hearth("stop") == "", way.title
        way.data = first
        way.assert_same()
        assert ("The home starts" in way.shell("hearth autostart status")) == way.has_unit
    return [KEPT] * len(ways)


def moved_program(computer: Computer, ways: list[Way]) -> list[str]:
    shutil.move(computer.path(computer.tree), computer.path("/opt/moved"))
    computer.tree = "/opt/moved"
    for way in ways:
        wait_for_finding(way, "removed", "start it from its new place")
    for way in ways:
        eventually(way.assert_down)
    computer.run("ln", "-sfn", computer.tree, "/opt/package")  # A package is installed again.
    for way in ways:
        way.add_to_menu()
        way.start()
        eventually(way.assert_same)
    reboot(computer, ways)
    return ["stops"] * len(ways)


def wait_for_name(address: str) -> None:
    def resolves() -> None:
        found = run("getent", "ahostsv4", "home.local")
        assert found.startswith(f"{address} "), found

    eventually(resolves)


@contextlib.contextmanager
def multicast_dns(work: Path) -> Iterator[None]:
    """Lets programs outside the computer resolve .local names in the home's network."""
    (work / "avahi.conf").write_text("[server]\nenable-dbus=no\nallow-interfaces=lan\n")
    with started("router", work / "avahi", "avahi-daemon", "--no-chroot", "--file",
                 str(work / "avahi.conf")):
        wait_for_name(network.HOME_LAN)
        yield


def new_address(computer: Computer, ways: list[Way]) -> list[str]:
    def link(way: Way) -> str:
        return str(re.findall(r'http://[^"]+/signin/\w+', way.hearth("login invite --json"))[0])

    work, port = computer.system.folder, ways[0].phone.port
    with chromium("router", work / "phones", STEPS, None) as phones:
        assert phones("signIn", "old", link(ways[0])) == f"http://{network.HOME_LAN}:{port}"
        with multicast_dns(work):
            assert phones("signIn", "old", link(ways[0])) == f"http://{network.HOME_LAN}:{port}"
            for way in ways:
                origin = phones("signIn", way.user, link(way))
                assert origin == f"http://home.local:{way.phone.port}", origin
            network.ip("home", f"address del {network.HOME_LAN}/24 dev lan")
            network.configure("home", "lan", NEW_ADDRESS)
            computer.address = NEW_ADDRESS
            wait_for_name(NEW_ADDRESS)
            for way in ways:
                wait_for_finding(way, "address", f"from {network.HOME_LAN} to {NEW_ADDRESS}")
                assert "reserve the old or the new address" in way.hearth("doctor"), way.title
                phones("seeWarningAndPlay", way.user)
    ways[0].app("lan/change", method="DELETE")
    assert "address" not in ways[0].phone.findings()
    return [KEPT] * len(ways)


COLUMNS: tuple[Callable[[Computer, list[Way]], list[str]], ...] = (
    upgrade, broken_upgrade, logout, crash, reboot, late_disk, damaged_keys, taken_port,
    second_home, moved_program, new_address)


def stop_beside_waiting_unit(way: Way) -> None:
    """The unit that waits to take over must not undo the owner's stop."""
    way.stop()
    way.shell("hearth home &>/dev/null & until hearth autostart on | grep -q runs: && "
              "systemctl --user -q is-active hearth-home; do sleep 0.2; done")
    eventually(way.assert_same)
    assert len(way.pids()) == 2
    way.stop()
    time.sleep(RESTART_PAUSE_S)
    way.assert_down()


def main(work: Path) -> None:
    manual = " ".join((SOURCE / "docs/install.md").read_text().split())
    assert all(sentence in manual for sentence in LIMITS.values()), LIMITS
    run("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", work)
    run("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", "/run")  # For systemd-nspawn's state.
    network.create()
    with control_group(work.name) as group:
        computer = Computer(work, group)
        computer.boot()
        ways: list[Way] = []
        try:
            for kind in WAYS:
                with step(f"A home is set up by {kind.title}"):
                    ways.append(kind(computer))
                    ways[-1].set_up()
                    ways[-1].sign_in_phone()
                    eventually(ways[-1].assert_same)
            table = {}
            for column in COLUMNS:
                with step(column.__name__.replace("_", " ").capitalize()):
                    table[column.__name__] = column(computer, ways)
            with step("A home that is stopped stays stopped, although its unit was waiting"):
                stop_beside_waiting_unit(ways[1])
        except BaseException:
            print(computer.run("journalctl", "--no-pager", "--lines=40", "--identifier=hearth"))
            raise
    print(f"\n{'':32}" + "".join(f"{name:15}" for name in table))
    for row, way in enumerate(ways):
        print(f"{way.title:32}" + "".join(f"{cells[row]:15}" for cells in table.values()))


if __name__ == "__main__":
    run_parts({"table": main})
