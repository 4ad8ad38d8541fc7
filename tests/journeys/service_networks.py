"""The parts `router`, `nginx` and `haproxy` of the service journey: one `hearth serve`, set up by
what it prints and by the samples of docs/operating/networks.md.

    home (the server), desk --- router (NAT) --- internet --- friend (NAT) --- guest, stranger
                                                   |  |
                                                 edge ca

The router has no NAT loopback. Beside a proxy, the server is on the host `edge` instead.
"""

import contextlib
import json
import re

import network
from browsers import started
from edge_site import ADDRESSES, DOMAIN, NAME_SERVER_ADMIN, allow_low_ports
from household import MEDIA, TRACK
from machine import SOURCE, eventually, run, step
from years_servers import ANY_PORTS, UNREACHABLE, Servers

PUBLIC_NAME = "nas.hearth.test"
MANUAL = (SOURCE / "docs/operating/networks.md").read_text().replace("homes.example.net", DOMAIN)
DEGRADED = 7


def curl(*arguments):
    return run(*network.enter("guest"), "curl", "-sS", "--noproxy", "*", "-m", "20", *arguments)


@contextlib.contextmanager
def no_record(name):
    def tell(order):
        run(*network.enter("ca"), "curl", "-sSf", "--noproxy", "*", "--data",
            json.dumps({"host": name}), f"http://{NAME_SERVER_ADMIN}/{order}-servfail")

    tell("set")
    yield
    tell("clear")


def with_hosts(machine, line):
    """Gives the machine an /etc/hosts of its own."""
    hosts = machine.folder / "hosts"
    hosts.write_text(f"127.0.0.1 localhost\n{line}\n")
    machine.as_user[:0] = ["unshare", "--mount", "sh", "-c",
                           'mount --bind "$0" /etc/hosts && exec "$@"', hosts]
    return machine


def use_service(servers, home, account):
    """Joins `home`. A phone in another network plays, and a TV there types the short address."""
    servers.join_home(home, account, "--media", MEDIA, *ANY_PORTS)
    with step("A phone plays, and the short address leads to the screen page"):
        phone = servers.phone(home)
        assert eventually(lambda: phone.play("dawn")) == TRACK.read_bytes()
        assert f"{DOMAIN}/{account}" in home.hearth("screen", "address", "on")

        def leads_to_the_screen_page():
            ended = curl("-L", "--cacert", servers.root, "-o", "/dev/null", "-w",
                         "%{http_code} %{url_effective}", f"http://{DOMAIN}/{account}")
            assert ended == f"200 https://{phone.host}/tv", ended

        eventually(leads_to_the_screen_page)


def add_desk():
    """A second computer in the server's network."""
    network.add_host("desk")
    for words in ("address flush dev lan", "link set lan down", "link set lan name port",
                  "link add name lan type bridge", "link set port up master lan",
                  "link add name desk up master lan type veth peer lan netns desk"):
        network.ip("router", words)
    network.configure("router", "lan", network.ROUTER_LAN)
    network.configure("desk", "lan", "192.168.1.3")
    network.ip("desk", f"route add default via {network.ROUTER_LAN}")


def follow_setup(printed):
    """Forwards the printed ports. What comes from inside to the public address is dropped."""
    assert re.findall(r"(?m)^    (\S+) +CNAME +(\S+)$", printed) == [
        (f"*.{DOMAIN}.", f"{PUBLIC_NAME}."), (f"{DOMAIN}.", f"{PUBLIC_NAME}.")], printed
    ports = ",".join(re.findall(r"firewall: (.*)", printed) +
                     re.findall(r"TCP port (\d+): open it", printed))
    inner = re.search(r"forward each port to ([\d.]+)\.", printed)[1]
    run(*network.enter("router"), "nft", f"""
        insert rule ip router protect ct status dnat accept
        table ip router {{
          chain pass {{
            type nat hook prerouting priority dstnat
            iifname wan tcp dport {{ {ports} }} dnat to {inner}
          }}
          chain own {{
            type filter hook input priority filter; policy drop
          }}
        }}""")


def run_router(work):
    with Servers(work) as servers:
        add_desk()
        allow_low_ports("home")
        run(*network.enter("ca"), "curl", "-sSf", "--noproxy", "*", "--data",
            json.dumps({"ip": network.PUBLIC["router"]}),
            f"http://{NAME_SERVER_ADMIN}/set-default-ipv4")
        server = servers.machine("server", "home")
        with step("A server starts behind a router without NAT loopback"):
            printed = server.start("serve", "--public", PUBLIC_NAME, "--domain", DOMAIN,
                                   until=r"(?s)Hearth serves.*hearth https on")[0]
            servers.invitation = re.search(r"hearth://\S+", printed)[0]
            follow_setup(printed)
        far = servers.machine("far", "stranger")
        use_service(servers, far, "ann")
        with step("The checks pass, and on the server they say what they cannot try"):
            warnings = "\n".join(server.json("cluster", "check")["warnings"])
            assert warnings.count("NAT loopback") == 2, warnings
            assert "NAT loopback" in server.hearth("doctor")
            assert "answers at each of its addresses" in far.hearth("doctor")
        with step("The doctor names a router that silently drops large packets"):
            run(*network.enter("friend"), "nft", "table ip narrow { chain pass { "
                "type filter hook forward priority filter; meta length > 1492 drop; }; }")
            assert "MSS clamping" in far.hearth("doctor", code=1)
            run(*network.enter("friend"), "nft", "delete table ip narrow")
        with step("The home warns if the short address has no DNS record"), no_record(DOMAIN):
            assert "has no DNS record" in far.hearth("screen", "address")
        near = servers.machine("near", "home")
        use_service(servers, near, "ben")
        with step("The checks pass at that home, which is on the server's machine"):
            assert "NAT loopback" in near.json("https", "status")["path"]
            near.hearth("doctor")
        with step("Another computer in that network joins with the printed line"):
            desk = servers.machine("desk", "desk")
            joining = ("account", "create", "cat", "--recovery-key-file", "key", "--join",
                       servers.invitation)
            refusal = run("sh", "-c", '"$@" 2>&1', "sh", *desk.command(*joining), code=UNREACHABLE)
            assert "/etc/hosts" in refusal, refusal
            with_hosts(desk, re.search(r"the line `(.*)`", printed)[1]).hearth(*joining)


def samples(language):
    return re.findall(rf"(?s)```{language}\n(.*?)```", MANUAL)


def nginx(folder, is_in_front):
    """Serves another site, which tells its caller's address."""
    stream, site, listening = samples("nginx")
    run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc",
        "-subj", "/CN=blog", "-keyout", folder / "blog.key", "-out", folder / "blog.pem")
    (folder / "nginx.conf").write_text(f"""
        load_module /usr/lib/nginx/modules/ngx_stream_module.so;
        daemon off; pid nginx.pid;
        events {{}}
        {stream * is_in_front}
        http {{
          access_log off;
          {site * is_in_front}
          server {{
            {listening}
            ssl_certificate blog.pem; ssl_certificate_key blog.key;
            return 200 $remote_addr;
          }}
        }}""")
    return started("edge", folder, "nginx", "-e", "stderr", "-p", folder, "-c", "nginx.conf")


def run_beside(proxy, work):
    with Servers(work) as servers:
        for name in ("nginx", "haproxy"):
            (work / name).mkdir()
        servers.stack.enter_context(nginx(work / "nginx", proxy == "nginx"))
        if proxy == "haproxy":
            (work / "haproxy/haproxy.cfg").write_text(samples("haproxy")[0])
            servers.stack.enter_context(started("edge", work / "haproxy", "haproxy", "-db", "-n",
                                                "200", "-f", "haproxy.cfg"))
        server = servers.machine("server", "edge")
        command = re.search(r"(?s)    hearth (serve --domain.*?)\n\n", MANUAL)[1].replace("\\", "")
        with step(f"A server starts beside {proxy}, whose other site still sees its callers"):
            server.start(*command.split(), "--public", ADDRESSES["edge"], until="Hearth serves")
            servers.invitation = server.hearth("invite").strip()
            assert eventually(lambda: curl("-k", "https://blog.test/")) == network.PUBLIC["friend"]
        use_service(servers, servers.machine("home", "home"), "ann")
        with step("The checks pass, and a household that has only port 443 joins"):
            warnings = server.json("cluster", "check")["warnings"]
            assert any("has not exported" in each for each in warnings), warnings
            # The last two depend on the kernel's settings, and on whether a CA can be reached.
            expected = "has not exported|both root keys|nf_conntrack_max|certificate"
            assert all(re.search(expected, each) for each in warnings), warnings
            assert "answers at each of its addresses" in server.hearth("doctor")
            run(*network.enter("stranger"), "nft", """table ip hotel { chain out {
                type filter hook output priority filter; tcp dport 24372-24374 reject; }; }""")
            servers.machine("hotel", "stranger").hearth(
                "account", "create", "ben", "--recovery-key-file", "key", "--join",
                servers.invitation)
        with step("The check fails when the edge no longer takes the proxy's header"):
            server.stop()
            server.start("serve", "--trusted-proxy", "off", until="without the PROXY protocol")
            assert "PROXY protocol" in server.hearth("cluster", "check", code=DEGRADED)
