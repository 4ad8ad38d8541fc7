"""The object store against SeaweedFS: its contract, exports and restores, and avatars."""

import json
import os
import pathlib
import subprocess
import tempfile
import unittest

from cluster import MEDIA, PROGRAM, Cluster, wait_for
from directory.avatar_pictures import AVATAR, photo
from directory.export_site import CLUSTER, ExportCase
from people import AUTH, NOT_FOUND, UNREACHABLE, USAGE
from seaweed import ACCESS_KEY, SECRET_KEY, Seaweed

CONTRACT = pathlib.Path(PROGRAM).parent / "tests/nodes_common_tests"


class StoreTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.s3 = cls.enterClassContext(Seaweed(cls.work / "s3"))

    def test_the_contract_holds(self):
        ended = subprocess.run(
            [CONTRACT, "--gtest_filter=StoreContract.*"], capture_output=True, text=True,
            env={**os.environ, **self.s3.environment(), "HEARTH_TEST_STORE": self.s3.location("c")},
            check=False, timeout=240)
        self.assertEqual(ended.returncode, 0, ended.stdout)
        self.assertRegex(ended.stdout, r"PASSED  \] \d\d tests")
        self.assertIn(b"/big</Key>", self.s3.request("GET", "/?list-type=2&prefix=c%2F")[1])

    def test_a_cluster_is_restored_from_a_bucket(self):
        lost = ExportCase()
        self.addCleanup(lost.doCleanups)
        lost.setUp()
        lost.site.environment.update(self.s3.environment())
        eu, us = lost.directories
        wait_for("a healthy cluster", lambda: lost.is_healthy(eu))
        for lost.store, code in (("s3://no-such-bucket", NOT_FOUND), ("s3://", USAGE)):
            lost.export(eu, code)
        lost.store = self.s3.location("exports/")
        lost.site.environment["AWS_SECRET_ACCESS_KEY"] = "a-wrong-secret"
        self.assertNotIn("a-wrong-secret", lost.export(eu, AUTH))
        self.assertRegex(*lost.checked(eu)["warnings"], "^the last export failed")
        self.assertNotIn("a-wrong-secret", (eu.data / "last_export").read_text())
        lost.site.environment.update(self.s3.environment())
        lost.create("ann")
        self.assertEqual(lost.export(eu)["folder"], self.s3.location("exports/total-loss"))
        self.assertEqual(lost.checked(eu)["warnings"], [])
        lost.create("bob")
        self.assertRegex(lost.export(us)["files"][0]["file"], r"^00000002-.*\.changes$")
        lost.create("cid")
        newest = lost.export(us)["files"][0]["file"]
        path = f"/exports/total-loss/{newest}"
        content = self.s3.request("GET", path)[1]
        damaged = content[:-1] + bytes([content[-1] ^ 1])
        self.assertEqual(self.s3.request("PUT", path, damaged)[0], 200)
        lost.lose_all()

        new = lost.site.node("directory", "directory-new", "eu")
        lost.site.sign([new.block()])
        new.take_files()
        self.s3.stop()
        lost.restore(new, "--yes-lose", CLUSTER, code=UNREACHABLE)
        self.s3.start()
        wait_for("the volumes", lambda: self.s3.request("GET", path)[0] == 200, pause=0.5)
        self.assertIn(newest, lost.restore(new, "--yes-lose", CLUSTER).stdout)
        new.start().ready()
        wait_for("it to lead alone", lambda: lost.leads_alone(new))
        for name in ("ann", "bob"):
            self.assertIn(name, lost.as_person(name, "account", "show").stdout)
        self.assertEqual(lost.as_person("cid", "account", "show").returncode, AUTH)

    def test_an_avatar_is_kept_in_the_bucket_and_no_credential_shows(self):
        cluster = Cluster([MEDIA / "Films"], regions="eu",
                          options=["--store", self.s3.location("up"), "--log-level", "debug"])
        self.addCleanup(cluster.close)
        cluster.environment.update(self.s3.environment())
        cluster.start()
        status, _, body = cluster.request(AVATAR, method="PUT", body=photo())
        self.assertEqual(status, 200, body)
        path = f"/up/avatars/{cluster.api('account')['id']}-{json.loads(body)['avatar']}.jpg"
        self.assertEqual(cluster.request(AVATAR)[2], self.s3.request("GET", path)[1])
        self.s3.request("PUT", path, b"not the picture")
        self.assertEqual(json.loads(cluster.request(AVATAR)[2])["code"], "object_damaged")
        seen = cluster.log() + "".join(pathlib.Path(f"/proc/{each['pid']}/cmdline").read_text()
                                       for each in cluster.ready["processes"])
        self.assertNotIn(SECRET_KEY, seen)
        self.assertNotIn(ACCESS_KEY, seen)


if __name__ == "__main__":
    unittest.main()
