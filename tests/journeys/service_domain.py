"""The part `domain` of the service journey: one of three servers gets a mistyped domain."""

import json
import time
from pathlib import Path
from urllib.parse import urlsplit

import network
from edge_site import DOMAIN, NAME_SERVER_ADMIN, set_addresses
from household import MEDIA, TRACK
from machine import eventually, run, step
from years_servers import HOSTS, Servers, guest_phone

TYPO = "a" + DOMAIN  # It sorts before the right one.
NEW = "new." + DOMAIN
DORMANT_AFTER_S = 90
STATE_POLL_S = 1


def restart(servers, host, domain):
    servers.running[host].stop()
    servers.running[host].start("serve", "--domain", domain, until="hearth https on")


def assert_named(servers, host, domain):
    """Every server's check names `host` and the remedy, and nothing else."""
    def check(server):
        found = json.loads(server.hearth("cluster", "check", "--json", code=7))
        assert len(found["findings"]) == 1, found
        assert found["findings"][0].startswith(f"server {HOSTS[host]} "), found
        assert f"--domain {domain}" in found["findings"][0], found
        assert f"*.{TYPO}" not in str(found), found

    for server in servers.running.values():
        eventually(lambda server=server: check(server))


def assert_plays_through_each_edge(servers, link):
    phone = eventually(lambda: guest_phone(link, servers.root))
    host = urlsplit(link).hostname
    for address in HOSTS.values():
        run(*network.enter("ca"), "curl", "-sSf", "--noproxy", "*",
            f"http://{NAME_SERVER_ADMIN}/clear-a", "--data", json.dumps({"host": host}))
        set_addresses(host, [address])
        assert eventually(lambda: phone.play("dawn")) == TRACK.read_bytes()


def mistyped_domain(work: Path) -> None:
    with Servers(work) as servers:
        servers.start()
        home = servers.machine("home", "home")
        servers.join_home(home, "ann", "--media", MEDIA / "Music")
        url = home.json("https", "status")["url"]
        with step("One server restarts with a mistyped domain, and every check names it"):
            restart(servers, "two", TYPO)
            assert_named(servers, "two", DOMAIN)
        with step("The home restarts, keeps its address, and plays through every edge"):
            home.stop()
            home.start("home", *servers.acme_flags)
            link = eventually(lambda: home.json("login", "invite"))["url"]
            assert link.startswith(url), link
            assert_plays_through_each_edge(servers, link)
            assert home.json("https", "status")["url"] == url
            assert TYPO not in home.log.read_text()
        with step("After the correction the cluster is healthy"):
            restart(servers, "two", DOMAIN)
            servers.assert_healthy()
        with step("Two servers get a new domain, and the dormant home follows within a minute"):
            time.sleep(DORMANT_AFTER_S)
            restart(servers, "two", NEW)
            restart(servers, "three", NEW)
            # A command would wake the home, so its stored state is read.
            (state,) = home.folder.rglob("https/state.json")
            deadline = time.monotonic() + 60
            while NEW not in state.read_text():
                assert time.monotonic() < deadline, state.read_text()
                time.sleep(STATE_POLL_S)
