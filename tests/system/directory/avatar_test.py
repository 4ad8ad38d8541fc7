"""Avatars through a gateway, a directory and a store: a folder, and an S3 service that hangs."""

import json
import socket
import subprocess
import unittest

from clocks import Clocks
from cluster import FILMS, Cluster
from directory.avatar_pictures import AVATAR, PRIVATE, photo, picture
from suite import sweep


class AvatarTest(unittest.TestCase):
    def start(self, *options, **environment):
        self.cluster = Cluster([FILMS], regions=sweep("eu", "eu,us"), options=options)
        self.addCleanup(self.cluster.close)
        self.clocks = Clocks(self.cluster.work)
        self.cluster.environment.update(self.clocks.environment, **environment)
        self.cluster.start()

    def ask(self, method="GET", body=None, path=AVATAR):
        """The status, and the problem's code if there is one."""
        status, _, answer = self.cluster.request(path, method=method, body=body)
        return status if status < 400 else (status, json.loads(answer)["code"])

    def test_an_avatar_is_cleaned_verified_removed_and_erased(self):
        self.start()
        store = self.cluster.data / "store"
        self.assertEqual(self.ask(), (404, "not_found"))
        for bad in (b"", b"<svg xmlns='http://www.w3.org/2000/svg'/>", b"\xff\xd8\xff\xe0 no"):
            self.assertEqual(self.ask("PUT", bad), (400, "value_invalid"))
        self.assertFalse((store / "avatars").exists())

        self.assertEqual(self.ask("PUT", photo()), 200)
        status, head, image = self.cluster.request(AVATAR)
        self.assertEqual((status, head["content-type"], head["x-content-type-options"]),
                         (200, "image/jpeg", "nosniff"))
        self.assertNotIn(PRIVATE, image)
        self.assertNotIn(b"script", image)
        size = subprocess.run(["ffprobe", "-v", "error", "-show_entries", "stream=width,height",
                               "-of", "csv=p=0", "-"], input=image, capture_output=True, check=True)
        self.assertEqual(size.stdout.strip(), b"256,192")
        [stored] = (store / "avatars").iterdir()
        self.assertEqual(stored.read_bytes(), image)
        self.assertIn(self.cluster.api("account/profile")["avatar"], stored.name)

        stored.write_bytes(image[:-9] + bytes([image[-9] ^ 1]) + image[-8:])
        self.assertEqual(self.ask(), (502, "object_damaged"))
        self.assertEqual(self.ask("DELETE"), 204)
        self.assertEqual(self.ask(), (404, "not_found"))

        self.assertEqual(self.ask("PUT", picture("png")), 200)
        self.assertEqual(self.ask(), 200)
        account = self.cluster.api("account")
        self.assertEqual(self.ask("POST", json.dumps({"name": account["name"]}),
                                  "/api/v1/account/delete"), 200)
        self.clocks.hurry_until("the erasure", lambda: not list(store.glob("avatars/*")), 60)

    def test_a_store_that_hangs_stalls_no_account_command(self):
        silent = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        self.start("--store", "s3://bucket",
                   AWS_ENDPOINT_URL_S3=f"http://127.0.0.1:{silent.getsockname()[1]}",
                   AWS_ACCESS_KEY_ID="the-key-id", AWS_SECRET_ACCESS_KEY="the-secret")
        self.assertEqual(self.cluster.ready["store"], "s3://bucket")
        self.assertEqual(self.ask("PUT", photo()), (503, "store_unavailable"))
        self.assertNotIn("avatar", self.cluster.api("account/profile"))
        self.assertEqual(self.ask("PATCH", '{"displayName": "A"}', "/api/v1/account/profile"), 204)
        self.assertEqual(self.ask("DELETE"), 204)
        self.assertIn("store.failed", self.cluster.log())
        self.assertNotIn("the-secret", self.cluster.log())
        self.cluster.stop()


if __name__ == "__main__":
    unittest.main()
