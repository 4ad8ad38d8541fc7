"""What `hearth serve` shows to a monitor: its admin ports, and its crashes."""

import unittest

from cluster import wait_for
from harness import NOT_FOUND, USAGE, plain_request
from servers.host import HostSite

PUBLIC = ("--public", "localhost:21000")
DIRECTORY_ADMIN = 21010


class WatchedServerTest(HostSite):
    def setUp(self):
        self.server = self.machine("server")

    def admin_addresses(self):
        nodes = self.server.show("node", "status")["nodes"]
        return [each["admin"] for each in nodes if each["ready"]]

    def findings(self):
        return self.server.checked()["findings"]

    def test_the_admin_ports_leave_the_usual_address_only_while_the_flag_is_given(self):
        self.server.serve_and_invite(*PUBLIC, "--admin", "127.0.0.7")
        wait_for("both ports", lambda: self.admin_addresses() == ["127.0.0.7:21010",
                                                                  "127.0.0.7:21009"], pause=0.2)
        self.server.serve_and_invite()
        wait_for("both ports", lambda: self.admin_addresses() == ["127.0.0.1:21010",
                                                                  "127.0.0.1:21009"], pause=0.2)

    def test_the_other_end_of_a_tunnel_can_be_named(self):
        self.server.serve_and_invite(*PUBLIC, "--admin-host", "127.0.0.1:25381,127.0.0.1:25382")
        for host, status in ("127.0.0.1:25382", 200), ("127.0.0.1:26382", 421):
            self.assertEqual(plain_request(DIRECTORY_ADMIN, "/metrics", {"Host": host})[0], status)

    def test_a_wrong_admin_address_founds_nothing(self):
        for address in "0.0.0.0", "::", "[::]", "0", "", "127.0.0.1:9000", "monitor.test":
            self.assertIn("private network",
                          self.server.operate("serve", *PUBLIC, "--admin", address, code=USAGE))
        self.assertIn("does not have the address", self.server.operate(
            "serve", *PUBLIC, "--admin", "192.0.2.99", code=NOT_FOUND))
        self.assertFalse(self.server.data.exists())

    def test_crashes_fail_the_check_until_the_server_lasts_and_clean_restarts_never_do(self):
        def restart(how):
            how()
            self.server.process.wait()
            wait_for("its roles to end", lambda: not any(
                each["running"] for each in self.server.status()["nodes"]), pause=0.2)
            self.server.serve_and_invite()

        self.server.serve_and_invite(*PUBLIC)
        for _ in range(3):
            restart(self.server.process.terminate)
        self.server.await_roles()
        self.assertNotIn("restarting", str(self.findings()))
        for _ in range(3):
            restart(self.server.process.kill)
        wait_for("both roles", lambda: str(self.findings()).count("keeps restarting") == 2,
                 pause=0.2)
        wait_for("the finding's end", lambda: not self.findings(), pause=1)


if __name__ == "__main__":
    unittest.main(verbosity=2)
