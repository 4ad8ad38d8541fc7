"""Ann's devices find the best path to her home. See README.md beside it."""

import contextlib
import filecmp
import re
import signal
import socket
import subprocess
import time

import home_router
import network
from ffmpeg_tools import make
from home_router import HOME_IPV6, LAN, PUBLIC_UPLINK, Miniupnpd, accepts, bytes_sent_by, nft
from machine import eventually, run, step
from suite import PATIENCE
from two_lans import HOME_NAME, TwoLans, on_host

PORT = 24377
MB = 1_000_000
REVOKED_WITHIN_S = 10  # Sooner than any timeout would end a connection.
NOT_FOUND, UNREACHABLE = 3, 6
FAULTS = {"silently": "drop", "by reset": "reject with tcp reset"}
SIZE_POLL_S = 0.05


def make_library(media):
    """The film has 207 MB, which take 69 s on the home's slowed line. The clip has 10 MB.
    Both need 5.5 Mbit/s, so no path is left for being too slow."""
    for name, seconds in (("Film", 300), ("Clip", 15)):
        make(media / f"{name}.avi", [f"testsrc2=s=640x360:r=2:d={seconds}"],
             "-c:v rawvideo -pix_fmt yuv420p")
    return media


@contextlib.contextmanager
def slowed_home():
    command = [*network.enter("home"), "tc", "qdisc"]
    run(*command, *"add dev lan root tbf rate 24mbit burst 64kb latency 50ms".split())
    yield
    run(*command, *"del dev lan root".split())


@contextlib.contextmanager
def direct_port_cut(verdict):
    nft("home", f"""table inet cut {{
      chain arriving {{ type filter hook input priority filter; tcp dport {PORT} {verdict}; }}
      chain leaving {{
        type filter hook output priority filter; tcp sport {PORT} tcp flags & rst == 0 drop
      }}
    }}""")
    yield
    nft("home", "delete table inet cut")


def direct_connections():
    return run(*network.enter("home"), "ss", "-Htn", "state", "established",
               f"sport = :{PORT}").splitlines()


class Player:
    """One request of curl, which does not resume. Where its bytes come from is judged by the
    counter of the server's network interface."""

    def __init__(self, device, host, original):
        def find():
            items = device.json("library", "search", original.stem)["items"]
            assert len(items) == 1, items
            return items[0]

        self.original, self.copy = original, device.folder / "played"
        self.copy.write_bytes(b"")
        url = eventually(find)["mediaUrl"]
        self.relayed_before = bytes_sent_by("server")
        self.process = subprocess.Popen(
            [*network.enter(host), "curl", "-qfs", "--noproxy", "*", "-o", self.copy, url])

    def relayed(self):
        return bytes_sent_by("server") - self.relayed_before

    def await_path(self, is_relayed):
        """Returns when a whole megabyte has come that way."""
        deadline = time.monotonic() + PATIENCE
        while True:
            size, relayed = self.copy.stat().st_size, self.relayed()
            while self.copy.stat().st_size < size + MB:
                assert self.process.poll() is None, "the stream ended before it took that path"
                assert time.monotonic() < deadline, "the stream stalls"
                time.sleep(SIZE_POLL_S)
            relayed = self.relayed() - relayed
            if relayed > 0.9 * MB if is_relayed else relayed < 0.05 * MB:
                return

    def assert_intact(self):
        assert self.process.wait(timeout=PATIENCE) == 0
        assert filecmp.cmp(self.original, self.copy, shallow=False)


class Journey:
    """The sofa is a gateway in the home's LAN, and the guest one elsewhere on the internet."""

    def __init__(self, site):
        self.site, self.home = site, site.home
        self.devices = {"guest": site.laptop, "sofa": site.machine("sofa", "sofa")}
        self.media = make_library(site.work / "Media")
        self.router = Miniupnpd(site.work / "router")

    @step("A home with default settings and two gateways join")
    def start(self):
        nft("home", """table inet watch {
          chain ssdp { type filter hook output priority filter; udp dport 1900 counter; }
        }""")
        self.site.start_servers()
        self.site.start_household(self.media)
        code = self.devices["sofa"].start("gateway", "--pair", *self.site.trust,
                                          until=r"code +(\S+)\n")[1]
        self.home.hearth("pair", code, "--yes", *self.site.trust)

    def restart_home(self, *flags):
        if self.home.process.poll() is None:
            self.home.stop()
        self.home.start("home", *self.site.trust, *flags)

    def await_path(self, host, path, reason):
        def is_shown():
            shown = self.devices[host].json("path", HOME_NAME)
            assert (shown["path"], shown["reasonCode"]) == (path, reason), shown
            assert shown["reason"] and shown["roundTripMs"] > 0, shown

        eventually(is_shown)

    def play(self, host, name):
        return Player(self.devices[host], host, self.media / f"{name}.avi")

    def assert_plays(self, host, path, reason):
        """The path that is shown must be the one that the bytes take."""
        self.await_path(host, path, reason)
        player = self.play(host, "Clip")
        player.assert_intact()
        share = player.relayed() / player.original.stat().st_size
        assert share >= 1 if path == "relay" else share < 0.02, f"the relay carried {share:.1%}"

    @step("In one LAN the path is direct, and the relay carries no media")
    def play_in_lan(self):
        self.assert_plays("sofa", "lan", "same_network")
        sofa = self.devices["sofa"]
        (shown,) = sofa.json("path")["homes"]
        assert (shown["name"], shown["path"]) == (HOME_NAME, "lan"), shown
        text = sofa.hearth("path", shown["home"])
        assert re.fullmatch(rf"{HOME_NAME}\n +path +direct, on the local network\n +reason +.+\n"
                            r" +round trip +.+ ms\n +rate +[\d.]+ Mbit/s\n", text), text
        sofa.hearth("path", "Cellar", code=NOT_FOUND)

    @step("Without the owner's consent a distant device is relayed, and the router is not asked")
    def play_without_consent(self):
        self.assert_plays("guest", "relay", "not_allowed")
        assert "packets 0 " in nft("home", "list table inet watch")

    def cut_film(self, how):
        with step(f"A film goes on by relay when the direct path is cut {how}, and returns"):
            self.await_path("sofa", "lan", "same_network")
            with slowed_home():
                player = self.play("sofa", "Film")
                player.await_path(is_relayed=False)
                with direct_port_cut(FAULTS[how]):
                    player.await_path(is_relayed=True)
                    assert self.devices["sofa"].json("path", HOME_NAME)["path"] == "relay"
                player.await_path(is_relayed=False)
            player.assert_intact()

    @step("Either end can turn direct paths off, and an offline home has no path")
    def turn_off(self):
        sofa = self.devices["sofa"]
        sofa.stop()
        sofa.start("gateway", *self.site.trust, "--direct", "off")
        self.assert_plays("sofa", "relay", "turned_off_here")
        assert not direct_connections()
        sofa.stop()
        self.restart_home("--direct", "off")
        sofa.start("gateway", *self.site.trust)
        self.assert_plays("sofa", "relay", "turned_off")
        assert not accepts("sofa", (LAN["home"], PORT))
        self.home.stop()
        eventually(lambda: sofa.hearth("path", HOME_NAME, code=UNREACHABLE))
        assert sofa.json("path")["homes"][0]["reasonCode"] == "home_offline"
        assert '"path":null' in sofa.hearth("path", HOME_NAME, "--json", code=UNREACHABLE)

    @step("A home whose port is taken uses another, and follows a change of its address")
    def move_home(self):
        with on_host("home"), socket.create_server(("", PORT)):
            self.restart_home()
        self.assert_plays("sofa", "lan", "same_network")
        # The old address stays for the home's link to the server, but no longer for the sofa.
        nft("home", f"""table ip old {{
          chain gone {{
            type filter hook input priority filter
            ip saddr {LAN["sofa"]} ip daddr {LAN["home"]} reject with tcp reset
          }}
        }}""")
        network.ip("home", "address add 192.168.1.20/24 dev lan")
        self.assert_plays("sofa", "lan", "same_network")
        network.ip("home", "address del 192.168.1.20/24 dev lan")
        nft("home", "delete table ip old")

    @step("With consent, miniupnpd maps a port, another one than a neighbour has")
    def map_port(self):
        assert not self.router.mappings_to("home")
        self.router.map_to_sofa(PORT)
        self.restart_home("--direct", "internet")
        self.assert_plays("guest", "mapped", "port_mapped")
        (mapping,) = self.router.mappings_to("home")
        assert mapping["ExternalPort"] != str(PORT) and self.router.mappings_to("sofa"), mapping
        assert 0 < int(mapping["LeaseDuration"]) <= 3600, mapping
        assert "packets 0 " not in nft("home", "list table inet watch")
        self.await_path("sofa", "lan", "same_network")

    @step("The mapping returns after the router restarts, and is removed when the home stops")
    def restart_router(self):
        def is_mapped():
            assert any(accepts("guest", (f"{PUBLIC_UPLINK}.2", int(mapping["ExternalPort"])))
                       for mapping in self.router.mappings_to("home"))

        self.router.power_off()
        self.router.start()
        eventually(is_mapped)
        self.assert_plays("guest", "mapped", "port_mapped")
        self.home.stop()
        assert not self.router.mappings_to("home")

    @step("A router that forbids mappings, and one without UPnP, are named as the reason")
    def refuse_mapping(self):
        self.router.power_off()
        self.router.start("deny 0-65535 0.0.0.0/0 0-65535")
        self.restart_home("--direct", "internet")
        self.assert_plays("guest", "relay", "router_refused")
        self.router.power_off()
        self.await_path("guest", "relay", "no_router")

    @step("Behind double NAT the path is the relay")
    def use_double_nat(self):
        self.home.stop()
        home_router.set_uplink(home_router.SHARED_UPLINK)
        self.router.start()
        self.devices["sofa"].stop()  # Its connections had the router's old address.
        self.devices["sofa"].start("gateway", *self.site.trust)
        self.restart_home("--direct", "internet")
        self.assert_plays("guest", "relay", "double_nat")
        assert not self.router.mappings_to("home")

    @step("When IPv6 comes up, the path is direct through a pinhole, which closes at a stop")
    def use_ipv6(self):
        home_router.add_ipv6()
        self.router.power_off()  # miniupnpd reads its own IPv6 address only when it starts.
        self.router.start()
        self.assert_plays("guest", "ipv6", "ipv6")
        self.restart_home()
        assert not accepts("guest", (HOME_IPV6, PORT))
        self.await_path("guest", "relay", "not_allowed")

    @step("A revoked device loses its direct stream and its parked connections")
    def revoke_sofa(self):
        """Returns the seconds that they outlived the revocation."""
        def has_parked():
            assert len(direct_connections()) >= 2

        def has_none():
            assert not direct_connections()

        sofa = self.devices["sofa"]
        name = re.search(r"sofa-\S+", self.home.hearth("device", "ls", *self.site.trust))[0]
        self.await_path("sofa", "lan", "same_network")
        with slowed_home():
            player = self.play("sofa", "Film")
            player.await_path(is_relayed=False)
            eventually(has_parked)
            sofa.process.send_signal(signal.SIGSTOP)  # So that only the home can end them.
            assert self.home.json("device", "revoke", name, *self.site.trust)["confirmed"]
            revoked_at = time.monotonic()
            eventually(has_none)
            outlived_s = time.monotonic() - revoked_at
            sofa.process.send_signal(signal.SIGCONT)
        assert player.process.wait(timeout=PATIENCE) != 0
        assert player.copy.stat().st_size < player.original.stat().st_size / 2
        return outlived_s


def main(work):
    home_router.create_network()
    with TwoLans(work) as site:
        journey = Journey(site)
        journey.router.start()
        journey.start()
        journey.play_in_lan()
        journey.play_without_consent()
        for how in FAULTS:
            journey.cut_film(how)
        journey.turn_off()
        journey.move_home()
        journey.map_port()
        journey.restart_router()
        journey.refuse_mapping()
        journey.use_double_nat()
        journey.use_ipv6()
        assert journey.revoke_sofa() < REVOKED_WITHIN_S, "a timeout ended them, not the revocation"


if __name__ == "__main__":
    network.run_isolated(main)
