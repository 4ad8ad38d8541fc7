"""Phones and other computers in the home's own network: --lan, and a first run from elsewhere."""

import json
import re
import socket
import subprocess
import unittest

from cluster import wait_for
from harness import USAGE, Browser
from home.backup_site import PublicHome
from home.plain_site import SONG, PlainHome, folder_with_song
from outputs.friends_lan import LAPTOP, ORIGIN, PORT, LanTest, ip, lan_phone
from suite import PATIENCE

ELSEWHERE = "192.168.9.9"
PUBLIC_CALLER = "198.51.100.7"
INVITATION = r"/#/signin/(\w+)"


def remote_browser(link):
    return Browser(link, network=LanTest.as_device)


def is_open(address=LAPTOP):
    with socket.socket() as probe:
        return probe.connect_ex((address, PORT)) == 0


class PhonesTest(LanTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        ip(f"route add {ELSEWHERE} dev wlan0")
        with cls.as_device():
            ip(f"addr add {ELSEWHERE}/32 dev eth0")

    def setUp(self):
        self.pc = self.machine("pc", PlainHome)
        self.music = folder_with_song(self.pc.folder / "Music")

    def start(self, *flags, until="data folder is"):
        self.pc.stop()
        return self.pc.start("home", *flags, until=until)

    def start_in_lan(self):
        return self.pc.up("--lan", "auto", "--media", self.music).page

    def signed_in(self, *flags):
        phone = lan_phone()
        head = phone.sign_in(self.start("--lan", "auto", "--media", self.music, *flags,
                                        until=re.escape(ORIGIN) + INVITATION)[0])
        self.assertNotIn("Secure", head["set-cookie"])
        self.assertIsNone(head["strict-transport-security"])
        return phone

    def test_one_command_lets_a_phone_play_and_the_choice_lasts(self):
        phone = self.signed_in()
        track = phone.track()
        self.assertTrue(track["mediaUrl"].startswith(ORIGIN))
        self.assertEqual(lan_phone().send("GET", track["mediaUrl"])[0], 401)
        self.start()
        self.assertEqual(phone.send("GET", track["mediaUrl"])[2], SONG.read_bytes())
        self.assertNotRegex(self.pc.log(), INVITATION)
        link = self.pc.ask("link", "create", track["id"])
        self.assertTrue(link["url"].startswith(ORIGIN))
        self.assertEqual(lan_phone().send("GET", link["mediaUrl"])[2], SONG.read_bytes())
        app = self.pc.ask("app-password", "create", "Player")
        ping = f"{app['url']}/rest/ping?u={app['user']}&p={app['password']}&v=1.16.1&c=t"
        self.assertIn(b'status="ok"', lan_phone().send("GET", ping)[2])
        lan_phone().sign_in(self.pc.ask("login", "invite")["url"])
        self.start("--lan", "off")
        self.start()
        self.assertFalse(is_open())

    def test_it_is_off_until_asked_for(self):
        page = self.pc.up("--standalone", "--media", self.music).page
        self.assertFalse(is_open())
        self.assertIn("home.lan=auto", self.pc.run("login", "invite", "--lan", code=1))
        self.assertEqual(page.call("PUT", "lan", {"enabled": True}),
                         {"enabled": True, "url": ORIGIN})
        self.start()
        self.assertEqual((is_open(), is_open("127.0.0.1")), (True, False))
        self.pc.stop()
        self.assertIn("wlan0", self.pc.operate("home", "--lan", "wlan9", code=USAGE))
        self.assertIn("--lan", self.pc.operate("home", "--http", "0.0.0.0:24470", code=USAGE))

    def test_other_networks_hosts_pages_and_the_local_token_are_refused(self):
        phone = self.signed_in()
        self.assertEqual(lan_phone(ELSEWHERE).send("GET", "/")[0], 403)
        self.assertEqual(phone.send("GET", "/", Host=f"nas.local:{PORT}")[0], 200)
        self.assertEqual(phone.send("GET", "/", Host=f"rebound.example:{PORT}")[0], 421)
        self.assertEqual(phone.send("GET", "/api/v1/homes", Origin=f"http://{LAPTOP}:80")[0], 403)
        token = (self.pc.data / "token").read_text()
        self.assertEqual(lan_phone().send("GET", f"/login?token={token}")[0], 401)
        self.assertEqual(
            lan_phone().send("GET", "/api/v1/homes", Authorization=f"Bearer {token}")[0], 401)
        for path in ("setup", "lan", "https", "account"):
            self.assertEqual(phone.send("GET", f"/api/v1/{path}")[0], 404)
        self.start("--lan-host", "nas.example:8080", until="at http://nas.example:8080,")
        self.assertEqual(lan_phone(ELSEWHERE).send("GET", "/", Host="nas.example:8080")[0], 200)

    def test_a_container_serves_a_public_address_only_if_it_is_told_to(self):
        ip(f"route add {PUBLIC_CALLER} dev wlan0")
        with self.as_device():
            ip(f"addr add {PUBLIC_CALLER}/32 dev eth0")
        flags = ("--lan", "auto", "--media", self.music, "--lan-host", LAPTOP)
        self.start(*flags)
        status, _, refusal = lan_phone(PUBLIC_CALLER).send("GET", "/")
        self.assertEqual(status, 403)
        self.assertRegex(refusal.decode(), f"{PUBLIC_CALLER}.*home.lan_any_caller")
        self.start(*flags, "--lan-any-caller")
        self.assertEqual(lan_phone(PUBLIC_CALLER).send("GET", "/")[0], 200)
        self.assertEqual(lan_phone(PUBLIC_CALLER).send("GET", "/api/v1/homes")[0], 401)
        self.start(*flags)
        self.assertEqual(lan_phone(PUBLIC_CALLER).send("GET", "/")[0], 403)
        self.pc.stop()
        self.assertIn("lan_host", self.pc.operate("home", "--lan-any-caller", code=USAGE))

    def test_a_login_of_the_lan_opens_nothing_at_the_public_address(self):
        self.pc = self.machine("public", PublicHome)
        at_public = self.pc.at_public

        def redeem(invitation):
            token = re.search(INVITATION, invitation["url"])[1]
            return at_public("/api/v1/session", body={"invitation": token})

        phone = self.signed_in(*self.pc.flags)
        self.pc.open_page_by_token()
        cookie = re.search(r"=(\w+);", redeem(self.pc.ask("login", "invite"))[1]["set-cookie"])[1]
        self.assertEqual(at_public("/api/v1/homes", cookie)[0], 200)
        self.assertEqual(at_public("/api/v1/homes", phone.cookie.split("=")[1])[0], 401)
        for invitation in (phone.call("POST", f"{phone.home}/logins/invitations", {}),
                           self.pc.ask("login", "invite", "--lan")):
            self.assertEqual(redeem(invitation)[0], 401)
            self.assertTrue(invitation["url"].startswith(ORIGIN))
            lan_phone().sign_in(invitation["url"])
        track = phone.track()["id"]
        self.assertEqual(at_public(self.pc.ask("link", "create", track)["mediaUrl"])[0], 200)
        own = phone.call("POST", f"{phone.home}/links", {"item": track})
        self.assertEqual(at_public(own["mediaUrl"])[0], 404)
        self.assertEqual(lan_phone().send("GET", own["mediaUrl"])[0], 200)
        self.assertEqual([each["id"] for each in phone.call("GET", f"{phone.home}/links")["links"]],
                         [own["id"]])
        self.assertEqual(phone.call("GET", f"{phone.home}/links")["unlistedItems"], [track])

    def test_a_home_without_a_screen_is_set_up_from_another_computer(self):
        invitation = self.serve()
        link = self.start("--standalone", until=re.escape(ORIGIN) + r"/login\S+")[0]
        for path in ("/", "/api/v1/setup", "/rest/ping"):
            self.assertEqual(lan_phone().send("GET", path)[0], 503)
        self.assertEqual(lan_phone().send("GET", "/login?token=" + "0" * 64)[0], 401)
        page = remote_browser(link)
        self.assertTrue(page.call("PUT", "setup/folders", {"folders": ["~/Music"]})["remote"])
        page.call("PUT", "lan", {"enabled": True})
        self.assertIn("recoveryKey", page.join(invitation=invitation, account="ann"))
        self.assertEqual(page.get("account")["name"], "ann")
        page.call("POST", "setup/finish")
        page.get("setup", 401)
        self.assertEqual(lan_phone().send("GET", link)[0], 401)

        phone = lan_phone()
        phone.sign_in(self.pc.ask("login", "invite")["url"])
        self.server.stop()
        self.start()
        self.assertEqual(phone.send("GET", phone.track()["mediaUrl"])[2], SONG.read_bytes())

    def test_the_port_of_a_first_run_closes_with_it_and_a_screen_needs_none(self):
        self.pc.environment["DISPLAY"] = ":0"
        self.start("--standalone")
        self.assertFalse(is_open())
        del self.pc.environment["DISPLAY"]
        page = remote_browser(self.start(until=re.escape(ORIGIN) + r"/login\S+")[0])
        page.call("PUT", "setup/folders", {"folders": ["~/Music"]})
        page.call("POST", "setup/finish")
        wait_for("the port to close", lambda: not is_open())

    def test_start_prints_the_setup_link_where_there_is_no_screen(self):
        self.addCleanup(self.pc.attempt, "stop", "--data", self.pc.data)
        said = self.pc.attempt("start", "--data", self.pc.data).stderr
        page = remote_browser(re.search(re.escape(ORIGIN) + r"/login\S+", said)[0])
        self.assertTrue(page.get("setup")["firstRun"])

    def test_two_homes_keep_their_ports_in_either_order(self):
        homes = [self.pc, self.machine("second")]
        for order in (homes, homes[::-1]):
            for home in homes:
                home.stop()
            ports = {home: home.start("home", "--lan", "auto", "--media", self.music,
                                      until=rf"reach it at http://{LAPTOP}:(\d+)")[1]
                     for home in order}
            self.assertEqual([ports[home] for home in homes], ["24378", "24478"])

    def test_a_taken_port_is_reported_and_given_up_only_when_the_owner_says_so(self):
        self.start_in_lan()
        for accepts, port in ((False, PORT), (True, PORT + 100)):
            self.pc.stop()
            with socket.create_server((LAPTOP, PORT)):
                page = self.start_in_lan()
                self.assertIn(f"has port {PORT}", self.pc.attempt("doctor").stdout)
                if accepts:
                    self.assertNotIn("change", page.call("DELETE", "lan/change"))
            self.assertEqual(self.start_in_lan().get("lan"),
                             {"enabled": True, "url": f"http://{LAPTOP}:{port}"})

    def test_another_home_at_the_address_neither_accepts_nor_clears_a_login(self):
        phone = self.signed_in()
        first, cookie = self.pc, phone.cookie
        first.stop()
        self.pc = self.machine("other")
        link = self.start("--lan", "auto", "--media", self.music, until=INVITATION)[0]
        _, head, text = phone.send("GET", "/api/v1/session")
        self.assertEqual((json.loads(text), head["set-cookie"]), ({"signedIn": False}, None))
        phone.sign_in(link)
        self.assertNotEqual(phone.cookie.split("=")[0], cookie.split("=")[0])
        phone.cookie += f"; {cookie}"
        self.assertTrue(phone.call("GET", "session")["signedIn"])
        self.pc.stop()
        self.pc = first
        self.start()
        self.assertTrue(phone.call("GET", "session")["signedIn"])

    def test_a_phone_at_the_computers_name_invites_others_to_its_address(self):
        phone = self.signed_in()
        _, _, text = phone.send("POST", f"/api/v1/{phone.home}/logins/invitations", {"lan": True},
                                Host=f"pc.local:{PORT}")
        self.assertTrue(json.loads(text)["url"].startswith(ORIGIN), text)

    def test_the_address_follows_the_interface(self):
        page = self.pc.up("--lan", "wlan0", "--media", self.music).page
        restore = ("link set wlan0 up", f"route replace {ELSEWHERE} dev wlan0")
        self.addCleanup(ip, *restore)
        ip("link set wlan0 down")
        wait_for("the problem", lambda: "problem" in page.get("lan"))
        self.assertIn("phones cannot reach it", self.pc.attempt("doctor").stdout)
        ip(*restore)
        wait_for("the address", lambda: page.get("lan").get("url") == ORIGIN)
        self.assertEqual(lan_phone().send("GET", "/")[0], 200)
        self.assertIn(f"phones reach it at {ORIGIN}", self.pc.run("doctor"))

    def test_a_bridge_of_containers_is_no_network_for_phones(self):
        ip("link add docker0 type veth peer name inner", "addr add 172.17.0.1/16 dev docker0",
           "link set docker0 up", "link set inner up")
        self.addCleanup(ip, "link del docker0")
        page = self.start_in_lan()
        self.assertEqual(page.get("lan"), {"enabled": True, "url": ORIGIN})
        self.addCleanup(ip, "link set wlan0 up", f"route replace {ELSEWHERE} dev wlan0")
        ip("link set wlan0 down")
        wait_for("the problem", lambda: "problem" in page.get("lan"))
        self.assertEqual(sorted(page.get("lan")), ["enabled", "problem"])
        self.assertIn("in no local network", page.get("lan")["problem"])

    def test_the_owner_is_told_once_of_a_new_network(self):
        page = self.start_in_lan()
        ip("addr add 10.44.0.17/24 dev wlan0")
        self.addCleanup(ip, "addr del 10.44.0.17/24 dev wlan0")
        self.assertIn("10.44.0.0", wait_for("the news", lambda: page.get("lan").get("newNetwork")))
        ip("addr add 10.45.0.17/24 dev wlan0")
        self.addCleanup(ip, "addr del 10.45.0.17/24 dev wlan0")
        wait_for("the second", lambda: "10.45.0.0" in page.get("lan")["newNetwork"])
        self.assertIn("10.44.0.0, 10.45.0.0", self.pc.attempt("doctor").stdout)
        self.assertIn("newNetwork", self.start_in_lan().get("lan"))
        self.assertNotIn("newNetwork", self.start_in_lan().call("DELETE", "lan/change"))
        self.assertNotIn("newNetwork", self.start_in_lan().get("lan"))

    def test_doctor_says_where_the_local_name_leads(self):
        self.start_in_lan()
        (run := self.pc.folder / "system/avahi-daemon").mkdir(parents=True)
        avahi = self.enterContext(socket.create_server(str(run / "socket"), family=socket.AF_UNIX))
        avahi.settimeout(PATIENCE)
        command = ["unshare", "--mount", "sh", "-c", 'mount --bind "$0" /run && exec "$1" doctor',
                   run.parent, self.pc.program]
        for answer, warning in ((f"+ 2 0 pc.local {LAPTOP}", None),
                                ("+ 2 0 pc.local 10.77.0.99", "10.77.0.99, which is another"),
                                ("-15 Timeout reached", "leads nowhere")):
            with subprocess.Popen(command, env=self.pc.environment, text=True,
                                  stdout=subprocess.PIPE) as doctor, avahi.accept()[0] as asked:
                self.assertRegex(asked.recv(200), rb"^RESOLVE-HOSTNAME-IPV4 \S+\.local\n$")
                asked.sendall(f"{answer}\n".encode())
                said = doctor.stdout.read()
            self.assertEqual((".local leads" in said, (warning or "") in said),
                             (bool(warning), True), said)

    def test_a_start_keeps_the_log_of_the_home_that_died(self):
        self.addCleanup(self.pc.attempt, "stop", "--data", self.pc.data)
        log = self.pc.data.parent / "home.log"
        self.pc.operate("start")
        self.pc.operate("stop")
        last_words = log.read_text()
        self.pc.operate("start")
        self.assertIn("node.stopping", last_words)
        self.assertTrue(log.with_name("home.previous.log").read_text().startswith(last_words))


if __name__ == "__main__":
    unittest.main()
