"""What a drain of a super-peer or of an edge does to the connections of phones."""

import contextlib
import json
import subprocess
import unittest

from cluster import https_connection, in_background, settle, wait_for
from edge.edge_cluster import EdgeTest, start_ca
from relay.streaming import film_folder
from servers.fleet_site import LINGER_S, FleetCase
from servers.host import Host
from servers.supervisor import ask
from suite import PATIENCE, long_only

FILM_MIB = 32  # More than all buffers on the way hold.
PIECE_BYTES = 128 << 10
PAUSE_S = 0.5
RELAYS = ("super-peer-eu", "super-peer2-eu")


class Download:
    """curl, which gets ahead only as far as the test reads."""

    def __init__(self, case, edge, browser, version, url):
        self.curl = case.enterContext(subprocess.Popen(
            ["curl", "-sSf", version, "--noproxy", "*", "--cacert", edge["ca"],
             "--connect-to", f"::{edge['address']}", "-b", browser["Cookie"], url],
            stdout=subprocess.PIPE))
        case.addCleanup(self.curl.kill)
        self.received = self.curl.stdout.read(PIECE_BYTES)

    def trickle_until(self, what, condition):
        def step():
            self.received += self.curl.stdout.read(PIECE_BYTES)
            return condition()
        wait_for(what, step, pause=PAUSE_S)

    def finish(self):
        """All that came, or None if curl failed."""
        self.received += self.curl.stdout.read()
        return self.received if self.curl.wait(PATIENCE) == 0 else None


def idle_connection(case, edge, browser):
    link = https_connection(**edge)
    case.addCleanup(link.close)
    link.request("GET", "/api/v1/session", None, browser)
    answer = link.getresponse()
    answer.read()
    case.assertEqual((answer.status, answer.will_close), (200, False))
    return link


def has_ended(link):
    """Closes its side when the home has, as a browser does."""
    if link.sock:
        link.sock.settimeout(0.01)
        with contextlib.suppress(TimeoutError):
            if link.sock.recv(1) == b"":
                link.close()
    return link.sock is None


class SuperPeerTest(EdgeTest):
    film_mib = FILM_MIB

    def download(self, version):
        return Download(self, self.cluster.edge, self.browser, version, self.film_url())

    def node(self, *arguments):
        return ask(self.cluster, "node", *arguments, "--data", self.cluster.data / RELAYS[0])

    @contextlib.contextmanager
    def only_the_first_super_peer(self):
        self.addCleanup(self.node, "undrain")
        with self.down(RELAYS[1]):
            url = self.film_url()
            wait_for("the home at the first super-peer", lambda: self.plays(url), pause=PAUSE_S)
            yield

    def outlasts_its_home(self, version):
        with self.only_the_first_super_peer():
            idle = idle_connection(self, self.cluster.edge, self.browser)
            download = self.download(version)
        drained = in_background(lambda: self.node("drain", "--within", "86400", "--wait", "--yes"))
        download.trickle_until("the idle connection's end", lambda: has_ended(idle))
        download.trickle_until("the home to leave only its download", lambda: (
            self.node("status")["relay"].items() >= {"homes": 0, "streams": 1}.items()))
        self.assertTrue(self.plays(self.film_url()), "through the other super-peer")
        self.assertFalse(self.node("status")["relay"]["empty"])
        self.assertTrue(download.finish() == self.film)
        self.assertLessEqual({"empty": True, "cut": 0}.items(), drained().items())

    def test_a_download_ends_and_an_idle_connection_is_closed(self):
        self.outlasts_its_home("--http2")

    @long_only
    def test_the_same_over_http_1(self):
        self.outlasts_its_home("--http1.1")

    @long_only  # relay_browsers_test.cpp counts what is cut too.
    def test_a_home_without_another_super_peer_is_cut_when_the_time_is_over(self):
        with self.only_the_first_super_peer():
            download = self.download("--http2")
            self.node("drain", "--within", "86400", "--yes")
            self.assertTrue(self.plays(self.film_url()))
            drained = self.node("drain", "--within", "1", "--wait")
            self.assertTrue(drained["empty"] and drained["cut"] >= 1, drained)
            self.assertIsNone(download.finish())


@long_only  # An edge lingers for 15 s.
class EdgeSigtermTest(FleetCase):
    def machine(self, name):
        machine = Host(self.site.work / name)
        self.addCleanup(machine.stop)
        return machine

    def start_home(self, media, port):
        """Returns the way to it through the edge, and the fields of a browser that is signed in."""
        def url():
            status = json.loads(home.attempt("https", "status", "--json").stdout)
            return status["state"] == "ready" and status["url"]

        root, acme = start_ca(self.machine("ca"), port)
        self.home = home = self.machine("home").start_home(self.site.root / "invitation",
                                                           "--https", *acme, media=media)
        edge = {"url": wait_for("the certificate", url, pause=PAUSE_S),
                "address": f"127.0.0.1:{port}", "ca": root}
        invitation = home.ask("login", "invite")["url"].rsplit("/", 1)[1]
        page = {"Hearth-Page": "1", "Origin": edge["url"], "Content-Type": "application/json"}
        with contextlib.closing(https_connection(**edge)) as link:
            link.request("POST", "/api/v1/session",
                         json.dumps({"invitation": invitation, "name": "Phone"}), page)
            return edge, {**page, "Cookie": link.getresponse().headers["set-cookie"].split(";")[0]}

    def test_an_edge_exits_when_its_download_has_ended(self):
        def api(path):
            with contextlib.closing(https_connection(**edge)) as link:
                link.request("GET", f"/api/v1/{path}", None, browser)
                return json.load(link.getresponse())

        self.found(["eu"])
        self.join("relay").ready()
        member = self.member("edge", role="edge")
        member.flags[member.flags.index("homes.test")] += f":{member.control}"
        member.start(*member.flags, "--drain-time", "24h").ready()
        film = film_folder(self, FILM_MIB) / "Big.mp4"
        edge, browser = self.start_home(film.parent, member.control)
        base = f"homes/{api('homes')['homes'][0]['id']}"
        settle(lambda: api(f"{base}/scan"), gauge=self.home.work_pending)
        url = api(f"{base}/search?q=colours")["items"][0]["mediaUrl"]

        idle = idle_connection(self, edge, browser)
        download = Download(self, edge, browser, "--http2", url)
        member.process.terminate()
        download.trickle_until("the idle connection's end", lambda: has_ended(idle))
        lingered = self.clocks.now() + LINGER_S
        download.trickle_until("an idle edge's time", lambda: self.clocks.now() > lingered)
        self.assertTrue(download.finish() == film.read_bytes())
        self.assertEqual(member.process.wait(PATIENCE), 0)


if __name__ == "__main__":
    unittest.main(verbosity=2)
