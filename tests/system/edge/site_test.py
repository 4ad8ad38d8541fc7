"""The edge's own site, `hearth release publish` with real apt and gpg, and `dns generate`."""

import gzip
import json
import os
import pathlib
import signal
import tempfile
import unittest
import urllib.parse

from cluster import FILMS, EdgeCluster, https_connection, wait_for
from edge.site_keys import make_key, output_of
from harness import CONFLICT, NOT_FOUND, USAGE, Site, plain_request

THUMBPRINT = "t" * 43


class SiteTest(Site):
    @classmethod
    def setUpClass(cls):
        cls.keyring = cls.work / "gnupg"
        cls.keyring.mkdir(mode=0o700)
        cls.addClassCleanup(output_of, "gpgconf", "--homedir", cls.keyring, "--kill", "all")
        make_key(cls.keyring, "First")
        make_key(cls.keyring, "Second")
        cls.make_certificate("first")
        cls.cluster = EdgeCluster([FILMS], regions="eu,us")
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.environment.update(GNUPGHOME=str(cls.keyring),
                                       HEARTH_SITE__CERTIFICATE=str(cls.work / "site.pem"),
                                       HEARTH_SITE__KEY=str(cls.work / "site.key"),
                                       HEARTH_SITE__ACME_THUMBPRINT=THUMBPRINT)
        cls.cluster.start()
        cls.address = cls.cluster.edge["address"]
        cls.store = cls.cluster.data / "store/apt"

    @classmethod
    def make_certificate(cls, name):
        output_of("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", f"/O={name}",
                  "-addext", "subjectAltName=DNS:hearth.localhost", "-keyout", "site.key",
                  "-out", "site.pem", cwd=cls.work)

    def get(self, path, method="GET", **headers):
        return plain_request(int(self.address.rsplit(":")[-1]), path, headers, method)[::2]

    def package(self, version, content=b"x", name="sample.deb", of=("sample", "all")):
        root = pathlib.Path(tempfile.mkdtemp(dir=self.work))
        (root / "tree/DEBIAN").mkdir(parents=True, mode=0o755)
        (root / "tree/DEBIAN/control").write_text(
            f"Package: {of[0]}\nVersion: {version}\nArchitecture: {of[1]}\n"
            "Maintainer: Test <test@example.net>\nDescription: <script>\n")
        (root / "tree/content").write_bytes(content)
        output_of("dpkg-deb", "-Znone", "--build", root / "tree", root / name)
        return root / name

    def publish(self, *arguments, code=0, key=("--key", "First")):
        done = self.cluster.run("release", "publish", *arguments, *key, "--json")
        self.assertEqual(done.returncode, code, done.stderr)
        return json.loads(done.stdout) if code == 0 else done.stderr.decode()

    def serve(self, *arguments):
        path = self.publish(*arguments)["published"][0]["path"]
        wait_for("the edge's copy", lambda: path.encode() in self.get("/")[1], pause=0.2)
        return path

    def apt_download(self):
        root = pathlib.Path(tempfile.mkdtemp(dir=self.work))
        for folder in ("etc/apt/preferences.d", "var/lib/apt/lists/partial", "var/cache/apt"):
            (root / folder).mkdir(parents=True)
        (root / "key.asc").write_bytes(self.get("/apt/hearth.asc")[1])
        (root / "etc/apt/sources.list").write_text(
            f"deb [signed-by={root}/key.asc] http://{self.address}/apt ./\n")
        (root / "apt.conf").write_text(f'Dir "{root}"; APT::Sandbox::User "root";\n')
        alone = {"env": {"PATH": os.environ["PATH"], "APT_CONFIG": str(root / "apt.conf")}}
        output_of("apt-get", "update", "--error-on=any", **alone)
        output_of("apt-get", "download", "sample", cwd=root, **alone)
        return next(root.glob("*.deb")).read_bytes()

    def test_each_pc_is_offered_the_newest_release_for_its_processor(self):
        self.serve(*(self.package(version, name=f"{arch}-{version}.deb", of=("hearth", arch))
                     for arch in ("amd64", "arm64") for version in ("0.9.0+1", "0.10.0+1")),
                   "--replace")
        for agent, hint, arch in (("Linux x86_64", '"x86"', "amd64"),
                                  ("Linux aarch64", "", "arm64"),
                                  ("Linux x86_64", '"arm"', "arm64"),
                                  ("Linux; Android", '"arm"', "amd64")):
            page = self.get("/", **{"User-Agent": agent, "Sec-CH-UA-Arch": hint})[1].decode()
            self.assertRegex(page, f'class="button" href="[^"]*/{arch}-0.10.0')
            self.assertEqual("needs Linux" in page, "Android" in agent)
        domain = "hearth.localhost:" + self.address.rsplit(":")[-1]
        self.assertEqual(json.loads(self.cluster.run("release", "newest", domain, "--json").stdout),
                         {"version": "0.10.0", "site": f"http://{domain}"})

    def test_a_tarball_is_offered_beside_what_apt_sees(self):
        tarball = self.work / "hearth-0.6.0-linux-amd64.tar.gz"
        tarball.write_bytes(gzip.compress(b"tree")[:-1])
        self.assertIn("not a complete tarball", self.publish(tarball, code=2))
        tarball.write_bytes(gzip.compress(b"tree"))
        path, package = self.serve(tarball, "--replace"), self.package("1.0")
        self.serve(package)
        self.assertIn(f'{path}">the tarball'.encode(), self.get("/")[1])
        self.assertEqual(self.get(path), (200, tarball.read_bytes()))
        self.assertNotIn(b"tarball", self.get("/apt/Packages")[1])
        self.assertEqual(self.apt_download(), package.read_bytes())

    def test_apt_downloads_the_newest_package_and_old_ones_go(self):
        first = self.serve(self.package("1.0"), "--replace")
        large = self.package("1:1.1+b~1", os.urandom(3 << 20), "my <sample> (1).deb")
        path = self.serve(large.parent, "--keep", "1")
        self.assertEqual(self.apt_download(), large.read_bytes())
        self.assertEqual(self.get(path, Range="bytes=5-9"), (206, large.read_bytes()[5:10]))
        self.assertEqual(self.get(path, "HEAD"), (200, b""))
        self.assertNotIn(b"<script>", self.get("/")[1])
        self.assertEqual(self.get(first)[0], 200, "a client may still have the index before")
        self.assertEqual(self.publish(large, "--keep", "1")["packages"], 1)
        self.assertFalse((self.store.parent / first[1:]).exists())

    def test_a_later_publication_keeps_as_many_versions_as_were_chosen(self):
        self.publish(self.package("1"), "--replace", "--keep", "4")
        kept = [self.publish(self.package(version))["packages"] for version in "2345"]
        self.assertEqual(kept, [2, 3, 4, 4])
        self.assertEqual(self.publish(self.package("6"), "--keep", "3")["packages"], 3)

    def test_mistakes_change_nothing(self):
        self.publish(self.package("2.0"), "--replace")
        before = (self.store / "InRelease").read_bytes()
        cut = self.package("2.1", bytes(100_000))
        cut.write_bytes(cut.read_bytes()[:50_000])
        self.assertIn("not a complete Debian package", self.publish(cut, code=USAGE))
        self.publish(self.work / "site.pem", code=USAGE)
        self.publish(self.keyring, code=NOT_FOUND)
        self.publish(self.package("2.2"), "--store", self.work / "mis/typed", code=NOT_FOUND)
        self.assertIn("higher version", self.publish(self.package("2.0", b"y"), code=CONFLICT))
        self.assertIn("--key", self.publish(self.package("2.2"), code=USAGE, key=()))
        self.assertIn("another key",
                      self.publish(self.package("2.2"), code=CONFLICT, key=("--key", "Second")))
        self.assertEqual((self.store / "InRelease").read_bytes(), before)

    def test_a_damaged_package_is_never_served(self):
        good = self.package("3.0")
        old_path = self.serve(good, "--replace")
        edge = self.cluster.one("edge")
        newer = self.package("3.1")
        os.kill(edge["pid"], signal.SIGSTOP)
        try:
            path = self.publish(newer)["published"][0]["path"]
            (self.store.parent / path[1:]).write_bytes(bytes(newer.stat().st_size))
        finally:
            os.kill(edge["pid"], signal.SIGCONT)
        wait_for("the check to fail", lambda: b"release publish" in self.cluster.run(
            "node", "status", "--data", edge["data"]).stdout, pause=0.3)
        self.assertEqual(self.get(path)[0], 404)
        self.assertEqual(self.get(old_path), (200, good.read_bytes()))
        self.assertEqual(self.get(self.serve(newer)), (200, newer.read_bytes()))

    def test_the_status_follows_a_drain(self):
        def states():
            regions = json.loads(self.get("/status.json")[1])["regions"]
            return {region["name"]: region["state"] for region in regions}

        folder = self.cluster.one("super-peer", "us")["data"]
        for verb, state, status in (("drain", "maintenance", 503), ("undrain", "up", 200)):
            self.assertEqual(self.cluster.run("node", verb, "--data", folder).returncode, 0)
            wait_for(state, lambda state=state: states() == {"eu": "up", "us": state})
            self.assertEqual(self.get("/healthz?region=us")[0], status)
            self.assertEqual(self.get("/healthz?region=eu")[0], 200)
        self.assertEqual(self.get("/healthz?region=mars")[0], 503)

    def test_https_takes_a_renewed_certificate(self):
        port = urllib.parse.urlsplit(self.cluster.edge["url"]).port

        def page():
            try:
                connection = https_connection("https://hearth.localhost", self.address,
                                              self.work / "site.pem")
            except OSError:
                return None
            self.addCleanup(connection.close)
            connection.request("GET", "/")
            return connection.getresponse().read()

        self.assertIn(b"hearth home --join", page())
        self.assertEqual(self.get("/", Host=f"hearth.localhost:{port}")[0], 307)
        self.make_certificate("second")
        wait_for("the new certificate", page, pause=0.3)

    def test_other_requests_are_refused(self):
        for path in ("/apt/../identity", "/apt/%2e%2e/identity", "/apt/", "/events/", "/avatars/"):
            self.assertIn(self.get(path)[0], (400, 404), path)
        self.assertEqual(self.get("/", "POST")[0], 405)

    def test_it_answers_acme_challenges_for_the_bare_domain_only(self):
        path = "/.well-known/acme-challenge/"
        self.assertEqual(self.get(path + "a-B_1", Host="hearth.localhost"),
                         (200, f"a-B_1.{THUMBPRINT}".encode()))
        self.assertEqual(self.get(path + "%3Cb%3E", Host="hearth.localhost")[0], 404)
        self.assertEqual(self.get(path + "a", Host="home.hearth.localhost")[0], 400)
        self.assertEqual(self.get(path + "a", Host="other.test")[0], 404)

    def test_dns_generate_keeps_added_records(self):
        out, added = self.work / "kept", '_psl 3600 TXT "pull request"\n'
        flags = ("dns", "generate", "--domain", "homes.example.net", "--out", out)
        zone = out / "zones/homes.example.net"
        self.cluster.run(*flags)
        zone.write_text(zone.read_text() + added)
        for _ in range(2):
            self.assertEqual(self.cluster.run(*flags, "--nameserver", "ns.test").returncode, 0)
        self.assertTrue(zone.read_text().endswith("geoip!edges\n" + added))
        self.assertEqual([zone.read_text().count(word) for word in (" SOA ", " NS ")], [1, 1])

    def test_dns_generate_checks_its_input(self):
        def generate(*flags):
            return self.cluster.run("dns", "generate", "--domain", "Homes.Example.NET.", "--out",
                                    self.work / "gdnsd", "--json", *flags)

        self.assertEqual(json.loads(generate("--edge", " US = [2001:DB8::1]").stdout)["regions"],
                         [{"name": "eu", "addresses": ["127.0.0.1"]},
                          {"name": "us", "addresses": ["2001:db8::1"]}])
        self.assertTrue((self.work / "gdnsd/zones/homes.example.net").exists())
        for flags in (("--edge", "mars=192.0.2.1"), ("--network", "eu=10.0.0.0/33"),
                      ("--location", "eu=91,0"), ("--location", "eu=nan,0"), ("--listen", "a b"),
                      ("--geoip", "city.mmdb"), ("--nameserver", "ns.homes.example.net"),
                      ("--geoip", self.work / "site.pem", "--location=eu=1,1", "--location=us=2,2"),
                      ("--network", "eu=10.0.0.0/8", "--network", "us=10.1.0.0/8")):
            self.assertEqual(generate(*flags).returncode, USAGE, flags)
        (self.work / "gdnsd/config").write_text("options => {}\n")
        self.assertEqual(generate().returncode, CONFLICT)


if __name__ == "__main__":
    unittest.main(verbosity=2)
