"""Ann's LAN behind a router that runs miniupnpd. The namespaces have no route to the outside.

    home, sofa --- router (NAT, firewall) --- carrier --- internet --- server, guest
"""

import http.client
import json
import re
import socket
import subprocess

import network
from machine import eventually, run
from network import enter, ip
from suite import PATIENCE
from two_lans import on_host

LAN = {"home": network.HOME_LAN, "sofa": "192.168.1.3"}
INTERNET = {"server": network.PUBLIC["server"], "guest": "192.0.2.2", "carrier": "192.0.2.4"}
# miniupnpd maps no port of an address that is reserved for documentation.
PUBLIC_UPLINK, SHARED_UPLINK = "11.0.0", "100.64.0"
HOME_IPV6 = "2001:db8:3::2"
# miniupnpd fills the three empty chains.
ROUTER_RULES = """
table inet filter {
  chain miniupnpd { }
  chain prerouting_miniupnpd { }
  chain postrouting_miniupnpd { }
  chain forward {
    type filter hook forward priority filter; policy drop
    iifname lan accept
    ct state established,related accept
    jump miniupnpd
  }
  chain prerouting {
    type nat hook prerouting priority dstnat
    jump prerouting_miniupnpd
  }
  chain postrouting {
    type nat hook postrouting priority srcnat
    jump postrouting_miniupnpd
    meta nfproto ipv4 oifname wan masquerade
  }
}
"""
CARRIER_RULES = """
table ip carrier {
  chain translate {
    type nat hook postrouting priority srcnat
    ip saddr 100.64.0.0/10 oifname wan masquerade
  }
}
"""
SERVICE = "urn:schemas-upnp-org:service:WANIPConnection:1"
UNANSWERED_FOR_S = 1  # The kernel accepts a connection at once, also for a busy process.


def nft(host, rules):
    return run(*enter(host), "nft", rules)


def create_network():
    run("mount", "--mkdir", "-t", "tmpfs", "tmpfs", "/run/netns")
    for host in ("internet", "router", *INTERNET, *LAN):
        network.add_host(host)
        with on_host(host), open("/proc/sys/net/ipv6/conf/default/accept_dad", "w") as setting:
            setting.write("0")
    ip("internet", "link add name switch up type bridge mcast_snooping 0")
    for host, address in INTERNET.items():
        ip("internet", f"link add name {host} up master switch type veth peer wan netns {host}")
        network.configure(host, "wan", address)
    for host in ("server", "guest"):
        ip(host, f"route add default via {INTERNET['carrier']}")
    ip("carrier", "link add name lan type veth peer wan netns router")
    for prefix in (PUBLIC_UPLINK, SHARED_UPLINK):
        network.configure("carrier", "lan", f"{prefix}.1")
    set_uplink(PUBLIC_UPLINK)
    ip("router", "link add name lan type bridge mcast_snooping 0")
    network.configure("router", "lan", network.ROUTER_LAN)
    for host, address in LAN.items():
        ip("router", f"link add name {host} up master lan type veth peer lan netns {host}")
        network.configure(host, "lan", address)
        ip(host, f"route add default via {network.ROUTER_LAN}")
    for host, rules in (("router", ROUTER_RULES), ("carrier", CARRIER_RULES)):
        run(*enter(host), "sh", "-c",
            "cd /proc/sys/net && echo 1 >ipv4/ip_forward && echo 1 >ipv6/conf/all/forwarding")
        nft(host, rules)


def set_uplink(prefix):
    ip("router", "-4 address flush dev wan")
    network.configure("router", "wan", f"{prefix}.2")
    ip("router", f"route add default via {prefix}.1")


def add_ipv6():
    """Gives the home and the guest global addresses. The router's firewall stays closed."""
    for host, device, address in (
            ("guest", "wan", "2001:db8:1::2"), ("carrier", "wan", "2001:db8:1::1"),
            ("carrier", "lan", "2001:db8:2::1"), ("router", "wan", "2001:db8:2::2"),
            ("router", "lan", "2001:db8:3::1"), ("home", "lan", HOME_IPV6)):
        ip(host, f"address add {address}/64 dev {device}")
    ip("carrier", "route add 2001:db8:3::/64 via 2001:db8:2::2")
    for host, router in (("guest", 1), ("router", 2), ("home", 3)):
        ip(host, f"-6 route add default via 2001:db8:{router}::1")


def bytes_sent_by(host):
    (link,) = json.loads(run("ip", "-n", host, "-json", "-stats", "link", "show", "wan"))
    return link["stats64"]["tx"]["bytes"]


def accepts(host, address):
    """Whether `host` can open a TCP connection to `address`."""
    with on_host(host):
        try:
            socket.create_connection(address, timeout=UNANSWERED_FOR_S).close()
        except OSError:
            return False
    return True


class Miniupnpd:
    """The router's UPnP daemon. Like a real router, it takes another HTTP port at each start."""

    def __init__(self, folder):
        self.folder = folder
        self.folder.mkdir()
        self.process = None
        self.port = 5000

    def start(self, *settings):
        self.port += 1
        (self.folder / "conf").write_text("\n".join((
            "ext_ifname=wan", "listening_ip=lan", f"http_port={self.port}", "secure_mode=yes",
            "uuid=3d3cec3a-8cf0-11e0-98ee-001a6bd2d07b", *settings, "")))
        with (self.folder / "log").open("ab") as log:
            self.process = subprocess.Popen(
                [*enter("router"), "/usr/sbin/miniupnpd", "-d", "-f", self.folder / "conf",
                 "-P", self.folder / "pid"], stdin=subprocess.DEVNULL, stdout=log, stderr=log)

        def listens():
            assert f":{self.port} " in run(*enter("router"), "ss", "-Htln")

        eventually(listens)

    def power_off(self):
        """Ends the daemon, and forgets all mappings and pinholes."""
        self.process.kill()
        self.process.wait()
        (self.folder / "pid").unlink(missing_ok=True)
        for chain in ("miniupnpd", "prerouting_miniupnpd", "postrouting_miniupnpd"):
            nft("router", f"flush chain inet filter {chain}")

    def ask(self, action, **arguments):
        """Sends a request from the sofa. Returns the fields of the answer, or None for a fault."""
        fields = "".join(f"<New{name}>{value}</New{name}>" for name, value in arguments.items())
        body = ('<s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"><s:Body>'
                f'<u:{action} xmlns:u="{SERVICE}">{fields}</u:{action}></s:Body></s:Envelope>')
        connection = http.client.HTTPConnection(network.ROUTER_LAN, self.port, timeout=PATIENCE)
        with on_host("sofa"):
            connection.request("POST", "/ctl/IPConn", body, {"SOAPAction": f'"{SERVICE}#{action}"'})
        with connection.getresponse() as answer:
            found = re.findall(r"<New(\w+)>([^<]*)<", answer.read().decode())
            return dict(found) if answer.status == 200 else None

    def map_to_sofa(self, port):
        assert self.ask("AddPortMapping", RemoteHost="", ExternalPort=port, Protocol="TCP",
                        InternalPort=port, InternalClient=LAN["sofa"], Enabled=1,
                        PortMappingDescription="Game", LeaseDuration=3600) is not None

    def mappings_to(self, host):
        found = []
        while entry := self.ask("GetGenericPortMappingEntry", PortMappingIndex=len(found)):
            found.append(entry)
        return [entry for entry in found if entry["InternalClient"] == LAN[host]]
