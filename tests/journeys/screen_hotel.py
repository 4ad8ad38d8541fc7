"""The friend's router as that of a hotel or an office, and a laptop behind it."""

import contextlib
import re
import shutil

import network
from browsers import started
from edge_site import DOMAIN
from home_api import download
from machine import eventually, run
from two_lans import FRIENDS_ROUTER, on_host

PROXY = f"{FRIENDS_ROUTER}:3128"
SQUID = f"""
http_port {PROXY}
auth_param basic program /usr/lib/squid/basic_ncsa_auth FOLDER/passwords
acl known proxy_auth REQUIRED
acl tls port 443
http_access allow CONNECT tls known
http_access deny all
pid_filename none
access_log stdio:FOLDER/access
cache_log /dev/null
shutdown_lifetime 0 seconds
"""


@contextlib.contextmanager
def firewall(*open_ports):
    """The router drops all that it should pass on, apart from these TCP ports and name lookups."""
    allowed = "".join(f"tcp dport {port} accept\n" for port in open_ports)
    allowed += "udp dport 53 accept\n" if open_ports else ""
    run(*network.enter("friend"), "nft", "table ip hotel { chain out { "
        f"type filter hook forward priority -1\n{allowed}iifname lan drop\n}}\n}}")
    yield
    run(*network.enter("friend"), "nft", "delete table ip hotel")


@contextlib.contextmanager
def squid(folder):
    """Yields the value of https_proxy, and the file in which Squid logs."""
    folder.mkdir()
    folder.parent.chmod(0o755)
    shutil.chown(folder, "proxy")
    (folder / "squid.conf").write_text(SQUID.replace("FOLDER", str(folder)))
    (folder / "passwords").write_text("ann:" + run("openssl", "passwd", "-apr1", "p@ss"))
    with started("friend", folder, "squid", "-N", "-n", "journey", "-f", "squid.conf"):
        eventually(lambda: run(*network.enter("guest"), "bash", "-c",
                               f": >/dev/tcp/{PROXY.replace(':', '/')}"))
        yield f"http://ann:p%40ss@{PROXY}/", folder / "access"


def assert_laptop_plays(site, title, original, way):
    """Commands and a gateway of the laptop reach the home by `way`."""
    laptop = site.laptop
    laptop.hearth("device", "ls", "--data", "ben", *site.trust)
    laptop.start("gateway", *site.trust)
    (item,) = eventually(lambda: laptop.json("library", "search", title)["items"])
    with on_host("guest"):
        assert download(item["mediaUrl"]) == original.read_bytes()
    for command in ("path", "doctor"):
        said = laptop.hearth(command)
        assert bool(re.search(f"port 443 of {DOMAIN}{way}", said)) == (way is not None), said
    laptop.stop()
