"""The part `phones` of the service journey: three servers of `hearth serve`, and two CAs."""

import json
import re
import time
from urllib.parse import urlsplit

import network
from browsers import chromium
from edge_site import DOMAIN, authority, set_addresses
from household import DATA
from machine import eventually, run, step
from phone import ALBUM, STEPS, TRACK_S, TRACKS, make_library
from years_servers import HOSTS, Servers

BINDING_KEY = "c2Vjb25kLWF1dGhvcml0eS1iaW5kaW5nLWtleS0wMTIzNDU2Nzg5"
NO_POWER = """
table ip power {
  chain input { type filter hook input priority filter; policy drop; }
  chain output { type filter hook output priority filter; policy drop; }
}
"""


def name_authorities(servers):
    """The first has the domain on its blocklist. Returns the root of the second."""
    folder = servers.work / "ca"
    _, refusing = servers.stack.enter_context(authority(folder, 14001, domainBlocklist=[DOMAIN]))
    root, bound = servers.stack.enter_context(authority(
        folder, 14002, externalAccountBindingRequired=True,
        externalAccountMACKeys={"operator": BINDING_KEY}))
    for server in servers.running.values():
        (server.folder / DATA / "server/certificates.toml").write_text(
            f'[[authority]]\ndirectory = "{refusing}"\n\n[[authority]]\ndirectory = "{bound}"\n'
            f'eab_kid = "operator"\neab_key = "{BINDING_KEY}"\n')
    servers.assert_healthy()  # They agree on the file.
    return root


def printed_addresses(servers):
    """Those of the wildcard records that the servers have asked for, the first server's first."""
    record = rf"\*\.{re.escape(DOMAIN)}\.?\s+(?:\d+\s+)?(?:IN\s+)?A\s+(\S+)"
    return list(dict.fromkeys(address for server in servers.running.values()
                              for address in re.findall(record, server.log.read_text())))


def play_album(phone):
    phone("openAlbum", ALBUM)
    phone("play")
    heard = phone("heardUntil", len(TRACKS), TRACK_S - 1)
    assert [each["title"] for each in heard] == TRACKS, heard


def run_phones(work):
    with Servers(work) as servers:
        servers.start()
        root = name_authorities(servers)
        servers.acme_flags = servers.acme_flags[2:]
        home = servers.machine("home", "home")
        servers.join_home(home, "ann", "--media", make_library(work))
        assert re.search("https.next_authority.*refused the request", home.log.read_text())
        link = home.json("login", "invite")["url"]
        addresses = printed_addresses(servers)
        assert addresses == list(HOSTS.values()), addresses
        for name in (urlsplit(link).hostname, f"check.{DOMAIN}"):  # It knows no wildcards.
            set_addresses(name, addresses)
        with chromium("guest", work / "phone", STEPS, root) as phone:
            with step("A phone that trusts only the second CA plays through the first server"):
                phone("signIn", link)
                play_album(phone)
                assert f"{HOSTS['edge']}:443" in run(*network.enter("guest"), "ss", "-tn")
            with step("The first server loses power, and the phone plays through another"):
                run(*network.enter("edge"), "nft", NO_POWER)
                servers.running.pop("edge").close()
                began = time.monotonic()
                phone("awaitHome")
                print(f"it was back after {time.monotonic() - began:.0f} s ... ", end="")
                play_album(phone)
            with step("The other servers report the loss"):
                def is_reported():
                    return servers.running["two"].hearth("cluster", "check", "--json", code=7)

                findings = "\n".join(json.loads(eventually(is_reported))["findings"])
                assert f"at {HOSTS['edge']}:443, so phones may wait" in findings, findings
                assert "hearth cluster admit NEW --replace" in findings, findings
