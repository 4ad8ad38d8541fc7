"""How a Jellyfin app gets in, and what its token and its ids open.

access/audience_test.py walks all routes as every kind of user.
"""

import contextlib
import http.client
import json
import os
import re
import socket
import unittest

from cluster import wait_for
from ffmpeg_tools import make
from suite import PATIENCE
from tv_apps.tv_site import H264, TvSite, make_large

REFUSED = (404, 429)


def discover(question=b"Who is JellyfinServer?"):
    with socket.socket(type=socket.SOCK_DGRAM) as asker:
        asker.settimeout(PATIENCE)
        asker.connect(("127.0.0.1", 7359))
        asker.send(question)
        with contextlib.suppress(ConnectionRefusedError):
            return json.loads(asker.recv(999))
    return None


class AccessTest(TvSite):
    def doctor(self):
        return self.home.attempt("doctor", "--data", self.home.data).stdout

    def test_an_app_finds_the_home_by_itself(self):
        self.assertEqual(wait_for("an answer", discover), {
            "Address": f"http://127.0.0.1:{self.home.lan}", "Name": "Hearth",
            "Id": self.home.stranger().call("System/Info/Public")["Id"]})

    def test_a_jellyfin_that_has_the_port_of_discovery_keeps_it(self):
        self.home.stop()
        self.addCleanup(self.home.up)
        with socket.socket(type=socket.SOCK_DGRAM) as other:
            other.bind(("", 7359))  # As Jellyfin binds it, with no option to share it.
            self.home.up()
            self.home.said("lan.discovery_off")
            self.assertIn("Films", self.home.app(in_lan=True).ids())
            self.assertIn(f"type http://127.0.0.1:{self.home.lan} into TV apps", self.doctor())

    def test_the_port_is_left_free_while_jellyfin_is_installed(self):
        self.home.environment["PATH"] = f"{self.work}:{os.environ['PATH']}"
        self.home.up()
        wait_for("an answer", discover)
        (self.work / "jellyfin").touch(0o755)
        wait_for("the port", lambda: "TV apps" in self.doctor(), pause=0.5)
        with socket.socket(type=socket.SOCK_DGRAM) as other:
            other.bind(("", 7359))
        (self.work / "jellyfin").unlink()
        wait_for("an answer", discover)

    def test_a_code_gives_one_app_password_under_the_devices_name(self):
        app = self.home.stranger()
        asked = app.call("QuickConnect/Initiate", "POST")
        self.assertFalse(app.call("QuickConnect/Connect", secret=asked["Secret"])["Authenticated"])
        app.call("Users/AuthenticateWithQuickConnect", "POST", asked, 401)
        self.home.run("person", "add", "Mia", "--everything")
        said = self.home.run("login", "approve", asked["Code"], "--person", "Mia", "--expires",
                             "3d")
        self.assertRegex(said, r'"Den TV" is signed in as Mia until .*app-password revoke')
        for _ in range(2):
            state = app.call("QuickConnect/Connect", secret=asked["Secret"])
            self.assertEqual((state["Authenticated"], state["Code"]), (True, asked["Code"]))
        user = app.call("Users/AuthenticateWithQuickConnect", "POST", asked)["User"]
        self.assertEqual((user["Name"], user["Policy"]["IsAdministrator"]), ("Mia", False))
        app.call("Users/AuthenticateWithQuickConnect", "POST", asked, 401)
        self.assertRegex(self.home.run("app-password", "ls"), r"Den TV .*for Mia.* until")

    def test_the_codes_of_apps_and_browsers_do_not_mix(self):
        app, page = self.home.stranger(), {"Hearth-Page": "1", "Content-Type": "application/json"}
        asked = app.call("QuickConnect/Initiate", "POST")
        self.home.call("POST", "logins/approve", {"code": asked["Code"], "owner": True})
        answer = app.fetch("/api/v1/session", "POST", {"request": asked["Secret"][6:]}, **page)
        self.assertEqual(answer[0], 401)
        browser = json.loads(app.fetch("/api/v1/session/requests", "POST", {}, **page)[2])
        wish = {"code": browser["code"], "owner": True}
        self.home.call("POST", "logins/approve", {**wish, "expiresInS": 60}, 400)
        self.home.call("POST", "logins/approve", wish)
        app.call("Users/AuthenticateWithQuickConnect", "POST",
                 {"Secret": browser["code"] + browser["request"]}, 401)

    def test_a_typed_password_gives_a_token_that_holds_in_each_of_its_places(self):
        made = self.home.call("POST", "app-passwords", {"name": "Typed", "owner": True})
        app = self.home.stranger()
        app.call("Users/AuthenticateByName", "POST", {"Username": made["user"], "Pw": ""}, 401)
        token = app.call("users/authenticatebyname", "POST", {
            "username": made["user"], "pw": made["password"].capitalize() + " "})["AccessToken"]
        for name, value in (("Authorization", f"MediaBrowser Client=A b,token={token}"),
                            ("Authorization", f'MediaBrowser Device="55" TV", Token="{token}"'),
                            ("X-Emby-Authorization", f'Emby Device="a,b", Token="{token}"'),
                            ("X-Emby-Token", token), ("X-MediaBrowser-Token", token)):
            self.assertEqual(app.fetch("/Users/Me", **{name: value})[0], 200, value)
        for name in ("ApiKey", "api_key"):
            self.assertEqual(app.fetch(f"/Users/Me?{name}={token}")[0], 200)
        self.assertEqual(app.fetch(f"/Users/Me?ApiKey={token[:32]}{'0' * 32}")[0], 401)

    def test_neither_token_nor_id_is_a_password(self):
        app = self.home.app()
        for secret in (app.token, app.token[32:], app.ids()["Zoo"]):
            self.assertIn(b'"failed"', app.fetch(f"/rest/ping?v=1.16.1&c=t&apiKey={secret}")[2])
            app.call("Users/AuthenticateByName", "POST", {"Pw": secret}, 401)

    def test_ids_and_tokens_outlast_a_restart(self):
        app = self.home.app(person="Ben")
        ids = app.ids()
        for path in (f"Videos/{ids['The Ferry']}/stream", f"Items/{ids['Harbour']}/Images/Primary"):
            self.home.up()
            self.assertEqual(app.fetch(f"/{path}")[0], 200)
        self.assertEqual(app.ids(), ids)

    def test_an_id_opens_only_its_own_item(self):
        app, other = self.home.app(), self.home.app()
        ids, guessed = app.ids(), self.home.item("Zoo")["id"]
        self.assertFalse(set(ids.values()) & set(other.ids().values()))
        other.call(f"Items/{ids['Zoo']}", status=404)
        for path in (f"Videos/{ids['The Ferry']}/stream?mediaSourceId={guessed}",
                     f"Items/{ids['Shore']}/Download", f"Items/{ids['Films']}/File",
                     f"Audio/{ids['Shore']}/Rendition/archive.zip", f"Videos/{'0' * 32}/stream"):
            self.assertIn(app.fetch(f"/{path}")[0], REFUSED, path)

    def test_the_id_of_a_replaced_file_does_not_open_its_heir(self):
        folder = self.home.media / "Private/Heir (2020)"
        old = make(folder / "Heir (2020).mp4", ["color=s=64x36:d=9"], H264)
        self.home.rescan()
        app = self.home.app()
        former = app.ids()["Heir"]
        app.call(f"UserFavoriteItems/{former}", "POST")
        old.unlink()
        make(folder / "Heir (2020) - 1080p.mkv", ["color=s=128x72:d=9"], H264)
        self.home.rescan()
        heir = app.call(f"Items/{former}")["Id"]
        self.assertEqual(app.fetch(f"/Videos/{heir}/stream")[0], 200)
        self.assertIn(app.fetch(f"/Videos/{former}/stream")[0], REFUSED)

    def test_what_was_approved_in_the_lan_holds_only_there(self):
        app, outside = self.home.app(in_lan=True), self.home.stranger()
        url, outside.token = f"/Videos/{app.ids()['Zoo']}/stream", app.token
        self.assertEqual(app.fetch(url)[0], 200)
        self.assertIn(outside.fetch(url)[0], REFUSED)
        outside.call("UserViews", status=401)

    def test_a_stay_ends_by_itself(self):
        app = self.home.stranger()
        asked = app.call("QuickConnect/Initiate", "POST")
        self.home.call("POST", "logins/approve",
                       {"code": asked["Code"], "owner": True, "expiresInS": 1})
        wait_for("the end", lambda: app.fetch(
            f"/QuickConnect/Connect?secret={asked['Secret']}")[0] == 401)
        app.call("Users/AuthenticateWithQuickConnect", "POST", asked, 401)

    def test_a_revocation_ends_token_ids_and_streams(self):
        make_large(self.home.media / "Large (2000).mp4", 256 << 20)
        self.home.rescan()
        app = self.home.app(in_lan=True)
        url = f"/Videos/{app.ids()['Large']}/stream"
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", app.port, PATIENCE)) as tv:
            tv.request("GET", url)
            stream = tv.getresponse()
            self.home.call("DELETE", f"app-passwords/{app.grant['id']}")
            self.assertIn(app.fetch(url)[0], REFUSED)
            app.call("UserViews", status=401)
            with contextlib.suppress(ConnectionError):
                wait_for("the stream's end", lambda: not stream.read(1 << 16), pause=0.05)
            self.assertGreater(stream.length, 0)

    def test_wrong_ids_are_paced_and_missing_pictures_are_not(self):
        self.home.up()
        self.addCleanup(self.home.up)
        app = self.home.app()
        film = app.ids()["Zoo"]
        self.assertEqual({app.fetch(f"/Items/{film}/Images/Logo")[0] for _ in range(30)}, {404})
        self.assertEqual([app.fetch(f"/Videos/{guess:032}/stream")[0] for guess in range(1, 23)],
                         [404] * 20 + [429] * 2)
        self.assertEqual(app.fetch(f"/Videos/{film}/stream")[0], 200)

    def test_an_unknown_route_is_counted_and_logged_once_and_no_id_ever_is(self):
        app = self.home.app()
        ids = app.ids()
        for name in ("Zoo", "Old Mill"):
            app.fetch(f"/Videos/{ids[name]}/stream")
            app.call(f"Videos/{ids[name]}/Trickplay/320/0.jpg", status=404)
        app.call("Artists/Ann", status=404)
        log = self.home.said("get /artists").string
        self.assertEqual(re.findall(r'"route":"(.*?)"', log),
                         ["get /videos/*/trickplay/*/*", "get /artists/*"])
        self.assertFalse([secret for secret in (*ids.values(), app.token[32:]) if secret in log])
        self.assertIn('reason="jellyfin_route_unknown"} 3', self.home.admin("/metrics"))


if __name__ == "__main__":
    unittest.main()
