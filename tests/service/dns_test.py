"""A real gdnsd answers from what `hearth dns generate` wrote, with real edges behind it."""

import json
import pathlib
import subprocess
import tempfile
import unittest

from cluster import MEDIA, EdgeCluster, free_port, timed, wait_for

# One edge answers at every loopback address, so each region can have one of its own.
EDGES = {"eu": "127.0.1.1", "us": "127.0.2.1", "ap": "127.0.3.1"}
LOCATIONS = {"eu": "50.1,8.7", "us": "39.0, -77.5", "ap": "1.3,103.8"}
PARIS, TOKYO, CHICAGO = "192.0.2.0/24", "198.51.100.0/24", "203.0.113.0/24"
WRITE_CITIES = r"""
use MaxMind::DB::Writer::Tree;
my $tree = MaxMind::DB::Writer::Tree->new(
    ip_version => 6, record_size => 24, database_type => "GeoIP2-City", languages => ["en"],
    description => {en => "Three cities"}, remove_reserved_networks => 0,
    map_key_type_callback => sub { $_[0] eq "location" ? "map" : "double" });
my $file = shift;
while (my ($network, $latitude, $longitude) = splice(@ARGV, 0, 3)) {
    $tree->insert_network($network,
                          {location => {latitude => 0 + $latitude, longitude => 0 + $longitude}});
}
open(my $out, ">:raw", $file) or die;
$tree->write_tree($out);
"""


class DnsTest(unittest.TestCase):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="a \"b\" ")))
        self.cluster = EdgeCluster([MEDIA / "Photos"], regions=",".join(EDGES))
        self.addCleanup(self.cluster.close)
        self.cluster.start()
        self.port = free_port()

    def spawn(self, *command):
        process = subprocess.Popen([*map(str, command)], stderr=subprocess.DEVNULL)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def serve(self, *flags):
        edge_port = free_port()
        self.fronts = {
            region: self.spawn("socat", f"TCP-LISTEN:{edge_port},bind={address},fork,reuseaddr",
                               f"TCP:{self.cluster.edge['address']}")
            for region, address in EDGES.items()}
        done = self.cluster.run(
            "dns", "generate", "--domain", f"hearth.localhost:{edge_port}", "--out", self.work,
            "--listen", f"127.0.0.1:{self.port}", "--run-dir", self.work / "run", "--json", *flags,
            *(f"--edge={region}={address}" for region, address in EDGES.items()),
            *(f"--location={region}={place}" for region, place in LOCATIONS.items()))
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(len(json.loads(done.stdout)["regions"]), len(EDGES))
        checked = subprocess.run(["gdnsd", "-c", self.work, "checkconf"], capture_output=True,
                                 text=True, check=False)
        self.assertEqual(checked.returncode, 0, checked.stderr)
        self.spawn("gdnsd", "-c", self.work, "start")

    def region_for(self, subnet, name="abc.hearth.localhost"):
        answer = subprocess.run(["dig", "@127.0.0.1", "-p", str(self.port), "+short", "+time=1",
                                 "+tries=1", f"+subnet={subnet}", name],
                                capture_output=True, text=True, check=False).stdout.strip()
        return next((region for region, address in EDGES.items() if address == answer), None)

    def test_clients_get_the_nearest_region_that_takes_homes(self):
        database = self.work / "cities.mmdb"
        subprocess.run(["perl", "-e", WRITE_CITIES, database, PARIS, "48.9", "2.4",
                        TOKYO, "35.7", "139.7", CHICAGO, "41.9", "-87.6"], check=True)
        self.serve("--geoip", database, "--network", "ap=10.1.0.0/16")
        nearest = {PARIS: "eu", TOKYO: "ap", CHICAGO: "us", "10.1.2.0/24": "ap"}
        wait_for("the nearest regions",
                 lambda: {subnet: self.region_for(subnet) for subnet in nearest} == nearest)
        self.assertEqual(self.region_for(TOKYO, "hearth.localhost"), "ap")

        folder = self.cluster.one("super-peer", "us")["data"]
        with timed("dns.drained_region_leaves_s", 10):
            self.assertEqual(self.cluster.run("node", "drain", "--data", folder).returncode, 0)
            wait_for("the next region", lambda: self.region_for(CHICAGO) == "eu", pause=0.2)
        self.assertEqual(self.region_for(TOKYO), "ap")
        self.assertEqual(self.cluster.run("node", "undrain", "--data", folder).returncode, 0)
        wait_for("its return", lambda: self.region_for(CHICAGO) == "us", pause=0.2)

    def test_a_name_server_without_ipv6_fails_over(self):
        # Nothing answers at these addresses, which are set aside for documentation.
        self.serve("--network", f"eu={PARIS}", "--network", f"ap={TOKYO}",
                   *(f"--edge={region}=2001:db8::{n}" for n, region in enumerate(EDGES, 1)))
        wait_for("the nearest region", lambda: self.region_for(PARIS) == "eu")
        self.fronts["eu"].kill()
        wait_for("the next region", lambda: self.region_for(PARIS) == "us", pause=0.2)
        self.assertEqual(self.region_for(TOKYO), "ap")


if __name__ == "__main__":
    unittest.main(verbosity=2)
