"""What several `hearth serve` have left behind: a lost folder, and a server that was replaced."""

import json
import os
import re
import shutil
import socket
import unittest

from cluster import wait_for
from harness import AUTH, CONFLICT, USAGE
from servers.root_site import ADDRESS, RootSite

SECOND, THIRD = "127.0.0.2:21100", "127.0.0.3:21200"
DOMAIN = ("--domain", "homes.localhost", "--edge-port", "21443")
NOBODY = 65534


def accepts(port):
    try:
        socket.create_connection(("127.0.0.1", port)).close()
    except ConnectionRefusedError:
        return False
    return True


def files_in(folder):
    return {file: file.read_bytes() for file in folder.rglob("*") if file.is_file()}


class LeftBehindTest(RootSite):
    def sign_up(self, *names):
        for name in names:
            self.machine(name).sign_up("--join", self.invitation)

    def servers_on_the_page(self):
        with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as desk:
            desk.connect(str(next((self.server.data / "directory/overview").glob("*.sock"))))
            desk.send(b"servers")
            return json.loads(desk.recv(1 << 16))["servers"]

    def test_a_lost_folder_is_refused_after_a_recovery_by_one_command(self):
        second, third = self.add("second", SECOND), self.add("third", THIRD)
        self.invitation = self.server.operate("invite")
        self.server.stop()
        wait_for("new leaders", lambda: all(group["leader"] for group in json.loads(
            second.attempt("cluster", "status", "--json").stdout)["groups"]), pause=0.5)
        self.sign_up("ann", "ben")
        second.stop()
        third.stop()

        listed = (self.server.data / "node_list").read_bytes()
        name = re.match(r"cluster (\S+),", self.signed("recover", "--dry-run"))[1]
        self.assertRegex(self.signed("recover", code=USAGE), "remove directory .* at 127.0.0.2")
        self.assertIn("give --root", self.server.operate("cluster", "recover", "--yes-lose", name,
                                                         code=USAGE))
        self.assertEqual((self.server.data / "node_list").read_bytes(), listed)
        self.assertIn("cluster admit", self.signed("recover", "--yes-lose", name))
        self.assertIn("nothing to do", self.signed("recover"))
        self.server.serve()
        self.sign_up("cid")
        self.assertEqual(self.server.operate("cluster", "history").count(" recover "), 1)

        before = files_in(second.data)
        for flags in ([], ["--public", SECOND, "--join", self.invitation]):
            said = second.operate("serve", *flags, code=CONFLICT)
            self.assertIn("start with an empty one", said)
            self.assertNotIn("cluster admit", said)
            self.assertEqual(files_in(second.data), before, flags)

        self.add("empty", SECOND)
        self.sign_up("dan")
        wait_for("a healthy cluster", lambda: self.server.check().returncode == 0, pause=0.5)

    def test_a_retired_server_refuses_phones_until_it_is_admitted_again(self):
        second = self.add("second", SECOND, *DOMAIN)
        wait_for("its edge", lambda: any(each["role"] == "edge" and each["up"]
                                         for each in self.servers_on_the_page()), pause=0.5)
        self.signed("retire", SECOND, "--yes")
        wait_for("a closed port", lambda: not accepts(21443), pause=0.2)
        wait_for("a page with only the server that stays",
                 lambda: [each["up"] for each in self.servers_on_the_page()] == [True, True])
        checked = second.attempt("cluster", "check")
        self.assertIn("no longer in the node list", checked.stdout)
        self.assertNotRegex(checked.stdout + checked.stderr, "recover|lost")
        self.signed("admit", second.request)
        wait_for("an open port", lambda: accepts(21443), pause=0.2)

        # Its folder is merely behind, so it may ask again.
        self.signed("retire", SECOND, "--yes")
        second.stop()
        self.sign_up("ann")
        second.serve("--public", SECOND, "--join", self.invitation, until="cluster admit")
        self.signed("admit", second.request)

    def test_a_super_peer_keeps_its_new_keys_although_no_root_key_signs_them(self):
        self.server.stop()
        shutil.rmtree(self.server.data / "super-peer")
        self.server.serve()
        self.add("second", SECOND)
        self.server.await_roles()
        own = self.server.ask("node", "status", "--data", self.server.data / "super-peer")["id"]
        self.assertIn(own, [node["id"] for node in self.server.show("cluster", "nodes")["nodes"]])

    def test_an_empty_disk_founds_no_second_cluster_under_a_domain_in_use(self):
        self.server.serve(*DOMAIN)
        empty = self.machine("empty")
        self.assertIn("--join", empty.operate("serve", "--public", SECOND, *DOMAIN,
                                              "--edge-listen", "21444", code=CONFLICT))
        self.assertFalse(empty.data.exists())

        # Where no edge answers, it founds, and the first cluster then notices its edge.
        self.server.stop()
        empty.serve("--public", SECOND, *DOMAIN)
        self.server.serve("--public", ADDRESS, "--edge-listen", "21444")
        wait_for("the finding", lambda: "belongs to another cluster" in self.server.check().stdout,
                 pause=0.5)

    @unittest.skipUnless(os.stat("/").st_uid == os.geteuid(), "it needs root")
    def test_an_export_as_another_user_writes_nothing(self):
        directory, key = self.server.data / "directory", self.work / "exports.key"
        self.server.run("cluster", "export-key", key)
        os.chown(directory, NOBODY, NOBODY)
        self.assertIn("sudo -u", self.server.operate("cluster", "export", "--to", self.work,
                                                     "--key", f"{key}.pub", code=AUTH))
        self.assertEqual(list(directory.glob("*export")), [])


if __name__ == "__main__":
    unittest.main(verbosity=2)
