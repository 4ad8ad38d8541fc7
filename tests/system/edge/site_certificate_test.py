"""The site of `hearth serve` gets and renews its certificate, and no failure stops the server."""

import re
import subprocess
import time

from cluster import wait_for
from edge.public_server import DOMAIN, PublicServerTest, fetch, run_in_own_network
from harness import plain_request
from home.https_site import make_certificate


class SiteCertificateTest(PublicServerTest):
    def warnings(self) -> str:
        return "\n".join(self.server.checked()["warnings"])

    def wait_for_warning(self, pattern: str) -> None:
        wait_for(pattern, lambda: re.search(pattern, self.warnings()), pause=0.5)

    def plain_status(self) -> int:
        return int(plain_request(80, "/", {"Host": DOMAIN})[0])

    def test_the_invitation_link_opens_once_the_record_exists(self) -> None:
        pebble, link = self.start_pebble(), self.serve()
        self.name_pebble()
        self.wait_for_warning(f"create the DNS record of {DOMAIN}")
        self.assertFalse((self.server.data / "edge/site").exists(), "it has asked the CA too soon")
        self.assertEqual(self.plain_status(), 200)
        self.create_record()
        page, certificate = wait_for("the site", lambda: fetch(link, self.root), pause=0.2)
        self.assertIn("Open Hearth with this invitation", page)
        self.assertEqual(self.plain_status(), 307)
        wait_for("the warning's end", lambda: "site" not in self.warnings(), pause=0.5)
        kept = self.server.data / "edge/site/certificate.pem"
        self.assertEqual(kept.stat().st_mode & 0o777, 0o600)
        pebble.kill()
        self.serve()
        self.assertEqual(fetch(link, self.root), (page, certificate), "a restart must keep it")

    def test_it_is_renewed_and_a_failed_renewal_is_told(self) -> None:
        pebble, link = self.start_pebble(lifetime_s=9), self.serve()
        self.name_pebble()
        self.create_record()
        first = wait_for("the site", lambda: fetch(link, self.root), pause=0.2)
        wait_for("a renewal", lambda: (fetch(link, self.root) or first)[1] != first[1], pause=0.2)
        pebble.kill()
        self.wait_for_warning("cannot renew its certificate, which ends at")

    def test_a_wrong_record_is_named_and_its_correction_is_followed(self) -> None:
        self.start_pebble()
        self.create_record("192.0.2.1")  # This network has no route there.
        link = self.serve()
        self.name_pebble()
        self.wait_for_warning("has no certificate.*192.0.2.1:443.*let port 443")
        self.assertEqual(self.plain_status(), 200)
        self.create_record()
        wait_for("the site", lambda: fetch(link, self.root), pause=0.2)

    def test_missing_files_of_the_operator_stop_nothing_and_are_not_replaced(self) -> None:
        self.create_record()
        self.server.environment.update(HEARTH_SITE__CERTIFICATE=str(self.work / "own.crt"),
                                       HEARTH_SITE__KEY=str(self.work / "own.key"))
        link = self.serve()
        self.name_pebble()
        self.wait_for_warning("the site has no certificate .*own.crt")
        self.assertEqual(self.plain_status(), 200)
        own, _ = make_certificate(self.work / "own", DOMAIN)
        wait_for("the site", lambda: fetch(link, own), pause=0.2)
        self.assertFalse((self.server.data / "edge/site").exists())

    def test_the_end_of_the_operators_certificate_is_told_with_its_file_and_date(self) -> None:
        self.create_record()
        own, key = make_certificate(self.work / "own", DOMAIN)
        self.server.environment.update(HEARTH_SITE__CERTIFICATE=str(own), HEARTH_SITE__KEY=str(key))
        self.serve()
        self.assertNotIn("site", self.warnings())
        (self.work / "index").touch()
        (self.work / "ca.conf").write_text(
            "[ca]\ndefault_ca = own\n[own]\ndatabase = index\nnew_certs_dir = .\n"
            "unique_subject = no\ndefault_md = sha256\ncopy_extensions = copy\npolicy = any\n"
            "rand_serial = yes\n[any]\ncommonName = supplied\n")
        for days, verb in (10, "expires"), (-1, "expired"):
            end = time.gmtime(time.time() + days * 86400)
            subprocess.run(
                f"openssl x509 -x509toreq -copy_extensions copy -in own.crt -key own.key -out csr"
                f" && openssl ca -batch -config ca.conf -selfsign -keyfile own.key -in csr"
                f" -startdate 20200101000000Z -enddate {time.strftime('%Y%m%d%H%M%SZ', end)}"
                f" -out own.crt", shell=True, cwd=self.work, check=True, capture_output=True)
            self.wait_for_warning(f"certificate {own} {verb} at {time.strftime('%F', end)}")
        self.server.operate("cluster", "check")  # A warning leaves the exit code alone.
        make_certificate(self.work / "own", DOMAIN)
        wait_for("the warning's end", lambda: "site" not in self.warnings(), pause=0.5)

    def test_no_ca_is_asked_for_a_reserved_name_or_against_the_setting(self) -> None:
        self.create_record()
        self.serve()
        self.assertEqual(self.plain_status(), 200)
        self.assertIsNone(fetch(f"https://{DOMAIN}/"))
        self.assertNotIn("site", self.warnings())
        self.server.stop()
        self.name_pebble()
        self.server.environment["HEARTH_SITE__ACME"] = "off"
        self.serve()
        self.assertNotIn("site", self.warnings())
        self.assertFalse((self.server.data / "edge/site").exists())


if __name__ == "__main__":
    run_in_own_network()
