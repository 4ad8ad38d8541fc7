"""Logins, share links and app passwords on real processes, at a home's public origin."""

import hashlib
import http.client
import json
import os
import shutil
import subprocess
import unittest
import urllib.parse

from access.streams import PAGE, PUBLIC, StreamTest, token_in
from cluster import (MEDIA, PROGRAM, Cluster, EdgeCluster, free_port, https_connection,
                     in_background, media_files, padded_film, timed, wait_for)
from harness import Site
from people import AUTH, NOT_FOUND, OK, USAGE, Person, Waiting
from suite import PATIENCE

ALBUM = MEDIA / "Music/The Test Tones/First Light"


def rest(method, password, salt="c19b2d", **more):
    """A Subsonic request with token and salt."""
    token = hashlib.md5((password["password"] + salt).encode()).hexdigest()  # noqa: S324
    query = {"u": password["user"], "t": token, "s": salt, "v": "1.16.1", "c": "test", "f": "json"}
    return f"/rest/{method}?" + urllib.parse.urlencode({**query, **more})


class AccessTest(Site, StreamTest):
    """Ann's home stands behind a reverse proxy, whose part the test plays. Bob is her friend."""

    @classmethod
    def setUpClass(cls):
        media = shutil.copytree(MEDIA, cls.work / "media")
        padded_film(media / "Films" / "Big.mp4", 96)
        cls.cluster = Cluster([ALBUM], regions="eu")
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start()
        cls.ann, cls.bob = (Person(cls.cluster, cls.work, name) for name in ("ann", "bob"))
        cls.ann.create("ann", "desk")
        cls.bob.create("bob", "laptop")
        cls.port = free_port()
        attic = cls.attic = Person(cls.cluster, cls.work, "attic")
        attic.environment = {**attic.environment, "XDG_RUNTIME_DIR": str(cls.work / "run")}
        home = Waiting(attic.command("home", "--pair", "--name", "Attic", "--media", media,
                                     "--admin", "127.0.0.1:0", "--public-url", PUBLIC,
                                     "--public-listen", f"127.0.0.1:{cls.port}"),
                       attic.environment, cls.work / "log")
        cls.addClassCleanup(home.end)
        cls.ann.json("pair", home.code, "--yes")
        wait_for("the home", lambda: cls.ann.run("library", "rescan").returncode == OK, pause=0.5)
        cls.base = f"/api/v1/homes/{cls.ann.json('homes')['homes'][0]['id']}/"
        cls.big = cls.ann.json("library", "search", "Big")["items"][0]["id"]
        cls.cluster.scanned(len(media_files(ALBUM)))
        cls.document = cls.cluster.api("openapi.json")

    def open(self, url, headers=None, method="GET", body=None, source="192.0.2.1"):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)
        self.addCleanup(connection.close)
        connection.request(method, url.removeprefix(PUBLIC), body and json.dumps(body),
                           {"Host": "attic.test", "X-Forwarded-For": source, **(headers or {})})
        return connection.getresponse()

    def status(self, *arguments, **more):
        with self.open(*arguments, **more) as answer:
            return answer.status

    def json(self, *arguments, schema=None, **more):
        with self.open(*arguments, **more) as answer:
            body = json.loads(answer.read())
        self.assertLess(answer.status, 300, body)
        if schema:
            documented = self.document["components"]["schemas"][schema]
            self.assertLessEqual(set(documented["required"]), set(body))
            self.assertLessEqual(set(body), set(documented["properties"]))
        return body

    def browser(self, wish):
        with self.open("/api/v1/session", PAGE, "POST", wish) as answer:
            self.assertEqual(answer.status, 200)
            cookie = answer.getheader("set-cookie")
        self.assertRegex(cookie, r"^__Host-\S+; Path=/; Max-Age=\d+; Secure; HttpOnly")
        return {**PAGE, "Cookie": cookie.split(";")[0]}

    def sign_in(self, person, name):
        return self.browser({"invitation": token_in(person.json("login", "invite")["url"]),
                             "name": name})

    def test_a_stranger_sees_the_app_and_nothing_else(self):
        self.assertEqual(self.status("/"), 200)
        self.assertEqual(self.json("/api/v1/session", schema="Session"), {"signedIn": False})
        for path, methods in self.document["paths"].items():
            for method in set(methods) - {"parameters"}:
                if not path.startswith("/api/v1/session"):
                    target = path.replace("/api/v1/homes/{home}/", self.base)
                    self.assertIn(self.status(target.replace("{item}", self.big), PAGE,
                                              method.upper(), source="192.0.2.9"), (401, 404), path)

    def test_a_qr_code_signs_in_one_browser_until_it_is_revoked(self):
        url = self.ann.json("login", "invite")["url"]
        self.assertTrue(url.startswith(PUBLIC + "/#/signin/"))
        wish = {"invitation": token_in(url), "name": "Ann's <b>phone"}
        self.assertEqual(self.status("/api/v1/session", {}, "POST", wish), 403)
        phone = self.browser(wish)
        self.assertEqual(self.status("/api/v1/session", PAGE, "POST", wish), 401)
        self.assertEqual(self.json("/api/v1/session", phone, schema="Session")["kind"], "owner")
        film = self.json(self.base + "items/" + self.big, phone)["mediaUrl"]
        self.assertTrue(film.startswith(PUBLIC))
        self.assertEqual(self.status(film), 401)
        self.assertEqual(self.status(film, {**phone, "Range": "bytes=5-9"}), 206)
        self.assertEqual(self.status(film, {**phone, "Sec-Fetch-Site": "same-site"}), 403)
        for path in ("account", "setup", "https", "screen-settings", "visit"):
            self.assertEqual(self.status("/api/v1/" + path, phone), 404)
        self.assertIn(wish["name"], [each["name"] for each in self.ann.json("login", "ls")])
        self.assert_cut(self.open(film, phone),
                        lambda: self.ann.json("login", "revoke", "ann's", "<b>PHONE"))
        self.assertEqual(self.status(self.base + "items", phone), 401)

    def test_a_waiting_request_and_a_later_question_tell_of_a_revocation(self):
        def is_revoked(login):
            return self.json("/api/v1/session/revocation", PAGE, "POST", {"login": login},
                             schema="LoginRevocation")["revoked"]

        phone = self.sign_in(self.ann, "Waiting")
        login = self.json("/api/v1/session", phone)["login"]["id"]
        waiting = in_background(lambda: self.json("/api/v1/session?wait=1", phone))
        self.assertFalse(is_revoked(login))
        self.ann.json("login", "revoke", login)
        with timed("a waiting request tells of a revocation", 5):
            self.assertEqual(waiting(), {"signedIn": False})
        self.assertTrue(is_revoked(login))
        self.assertFalse(is_revoked("f" * 32))
        self.assertEqual(self.status("/api/v1/session/revocation", PAGE, "POST", {"login": "x"}),
                         400)

    def test_a_digest_changes_with_its_item_and_an_unknown_item_has_none(self):
        def digests():
            return self.json(self.base + "digests", phone, "POST", {"items": [folder, "f" * 32]},
                             schema="Digests")["digests"]

        phone = self.sign_in(self.ann, "Keeper")
        folder = self.json(self.base + "items/" + self.big, phone)["parent"]
        before = digests()
        self.assertEqual(digests(), [before[0], []])
        self.json(f"{self.base}items/{self.big}/rating", phone, "PUT", {"rating": 3})
        self.assertEqual([one == other for one, other in zip(before[0], digests()[0], strict=True)],
                         [True, False])
        for items in ("x", [7], [folder] * 201):
            self.assertEqual(self.status(self.base + "digests", phone, "POST", {"items": items}),
                             400)

    def test_a_guest_plays_only_shared_things_on_a_screen_and_never_in_the_lan(self):
        def phones(choice):
            subprocess.run([PROGRAM, "screen", "phones", choice], env=self.attic.environment,
                           check=True, capture_output=True)

        share = self.ann.json("share", "create", "Attic:Music", "--to", "bob", "--yes")
        self.addCleanup(self.ann.json, "share", "revoke", share["number"])
        wait_for("the share", lambda: self.bob.run("login", "ls").returncode == OK, pause=0.3)
        guest = self.sign_in(self.bob, "Bob's TV remote")
        phones("on")
        self.addCleanup(phones, "off")
        self.assertFalse(self.json("/api/v1/session", guest)["can"]["renderers"])
        code = self.json("/tv", method="POST")["code"]
        screen = self.json("/api/v1/screens", guest, "POST", {"code": code}, schema="Screen")
        (listed,) = self.json("/api/v1/renderers", guest)["renderers"]
        self.assertEqual(listed["id"], screen["id"])
        wish = {"home": self.base.split("/")[-2], "item": self.big}
        self.assertEqual(self.status(f"/api/v1/renderers/{screen['id']}/play", guest, "POST", wish),
                         404)
        self.assertEqual(self.status("/api/v1/session", guest, "DELETE"), 204)

    def test_a_code_is_approved_as_it_is_typed_and_the_browser_signs_out(self):
        asked = self.json("/api/v1/session/requests", PAGE, "POST", {"name": "TV"},
                          schema="LoginRequest")
        wish = {"request": asked["request"]}
        self.assertEqual(self.status("/api/v1/session", PAGE, "POST", wish), 202)
        self.assertEqual(self.ann.run("login", "approve", "222222").returncode, NOT_FOUND)
        self.assertEqual(self.ann.run("login", "approve", "12").returncode, USAGE)
        self.ann.json("login", "approve", asked["code"][:3].lower(), asked["code"][3:])
        television = self.browser(wish)
        logins = self.json(self.base + "logins", television, schema="Logins")["logins"]
        self.assertEqual([each["name"] for each in logins if each["isCurrent"]], ["TV"])
        self.assertEqual(self.status("/api/v1/session", television, "DELETE"), 204)
        self.assertEqual(self.json("/api/v1/session", television), {"signedIn": False})

    def test_a_link_opens_its_album_and_nothing_else(self):
        link = self.ann.json("link", "create", "first light", "--expires", "7 days")
        self.assertNotIn("mediaUrl", link)
        self.assertEqual(self.status(link["url"]), 200)
        shared = "/api/v1/shared/" + token_in(link["url"])
        self.assertEqual(self.json(shared, schema="Shared")["expiresAt"], link["expiresAt"])
        tracks = self.json(shared + "/items", schema="Page")["items"]
        self.assertEqual([track["title"] for track in tracks],
                         ["Dawn", "Sunrise & Dew", "Noon <live>"])
        self.assertEqual(self.json(f"{shared}/items/{tracks[0]['id']}"), tracks[0])
        self.assertEqual(self.open(tracks[0]["mediaUrl"]).read(),
                         next(MEDIA.rglob("01 - Dawn.mp3")).read_bytes())
        self.assertEqual(self.status(tracks[0]["mediaUrl"].replace(tracks[0]["id"], self.big)), 404)
        self.assertEqual(self.status(f"{shared}/items/{self.big}"), 404)
        self.assertIn(link["url"], [each["url"] for each in self.ann.json("link", "ls")])

    def refusal(self, code, *arguments):
        done = self.ann.run(*arguments)
        self.assertEqual((done.returncode, done.stdout), (code, b""), done.stderr)
        return done.stderr.decode()

    def test_a_link_needs_a_whole_name_of_something_that_can_be_linked(self):
        before = self.ann.json("link", "ls")
        self.assertRegex(self.refusal(USAGE, "link", "create", "Phot"), r"folder +Photos")
        self.assertEqual(self.ann.json("link", "ls"), before)
        for typed, title in (("photos", "Photos"), ("01 - dawn.mp3", "Dawn"),
                             ("Films/Upright.mp4", "Upright"),
                             ("The Test Tones", "The Test Tones")):
            self.assertEqual(self.ann.json("link", "create", typed)["title"], title)

    def test_a_path_on_disk_names_a_file_only_if_the_size_agrees(self):
        film = self.work / "media" / "Films" / "Big.mp4"
        for typed in (film, os.path.relpath(film)):
            self.assertEqual(self.ann.json("link", "create", typed)["item"], self.big)
        other = self.work / "other" / "Films" / "Big.mp4"
        other.parent.mkdir(parents=True)
        other.write_text("another film")
        for typed in (other, other.parent, other.with_name("Upright.mp4")):
            self.assertIn("inside the media folder",
                          self.refusal(NOT_FOUND, "link", "create", typed))

    def test_mistakes_name_their_remedy(self):
        for typed in (["1y"], ["1 month"], ["2027-01-01"], ["2", "weeks"]):
            self.assertRegex(self.refusal(USAGE, "link", "create", self.big, "--expires", *typed),
                             "units are s, m .*quotes")
        self.assertIn("hearth homes",
                      self.refusal(NOT_FOUND, "login", "invite", "--home", "vm@ann"))
        twins = [self.ann.json("app-password", "create", "Twin")["id"] for _ in range(2)]
        refused = self.refusal(USAGE, "app-password", "revoke", "Twin")
        for each in twins:
            self.assertIn(each, refused)
            self.ann.json("app-password", "revoke", each)
        self.assertIn(b"hearth up --edge", self.cluster.run("https", "status").stderr)

    def test_a_link_loses_its_stream_when_it_is_revoked_or_expires(self):
        link = self.ann.json("link", "create", self.big)
        self.assert_cut(self.open(link["mediaUrl"]),
                        lambda: self.ann.json("link", "revoke", link["id"]))
        self.assertEqual([self.status(link[name]) for name in ("url", "mediaUrl")], [404, 404])
        self.assertEqual(self.ann.run("link", "revoke", link["id"]).returncode, NOT_FOUND)
        # Even a slow machine has begun the stream in this time.
        link = self.ann.json("link", "create", self.big, "--expires", "10s")
        self.assert_cut(self.open(link["mediaUrl"]), lambda: wait_for(
            "its end", lambda: self.status(link["url"]) == 410, pause=0.25))
        for typed in ("0", "soon", "-1d", "99999d"):
            refused = self.ann.run("link", "create", self.big, "--expires", typed)
            self.assertEqual(refused.returncode, USAGE)

    def test_an_app_password_works_until_it_is_revoked(self):
        password = self.ann.json("app-password", "create", "Car")
        self.assertEqual(password["url"], PUBLIC)
        self.assertNotIn(password["password"], json.dumps(self.ann.json("app-password", "ls")))
        self.assert_cut(self.open(rest("download", password, id=self.big)),
                        lambda: self.ann.json("app-password", "revoke", password["user"]))
        refused = self.json(rest("ping", password))["subsonic-response"]
        self.assertEqual(refused["error"]["code"], 40)

    def test_a_guesser_is_slowed_down_and_locks_nobody_out(self):
        link = self.ann.json("link", "create", self.big)
        wrong = link["url"][:-32]
        answers = [self.status(f"{wrong}{number:032}", source=f"2001:db8::{number}")
                   for number in range(25)]
        self.assertEqual(answers, [404] * 20 + [429] * 5)
        self.assertEqual(self.status(link["url"], source="2001:db8::1"), 200)
        self.assertEqual(self.status(wrong, source="2001:db8:1::1"), 404)

    def test_a_friend_sees_only_the_share_and_only_while_it_lasts(self):
        share = self.ann.json("share", "create", "Attic:Films", "--to", "bob", "--yes")
        wait_for("the share", lambda: self.bob.run("login", "ls").returncode == OK, pause=0.5)
        for command in ("login", "app-password"):
            self.assertIn(b"for your account", self.bob.run(command, "ls").stdout)
        app = self.bob.json("app-password", "create", "Car")
        scan = self.json(rest("getScanStatus", app))["subsonic-response"]
        self.assertEqual(scan["scanStatus"], {"scanning": False, "count": 0})
        refused = self.json(rest("startScan", app))["subsonic-response"]["error"]
        self.assertEqual((refused["code"], refused["message"][:14]), (50, "Only the owner"))
        phone = self.sign_in(self.bob, "Bob's phone")
        self.assertEqual(self.json("/api/v1/session", phone)["kind"], "guest")
        self.assertEqual([item["title"] for item in self.json(self.base + "items", phone)["items"]],
                         ["Films"])
        self.assertEqual(self.json(self.base + "search?q=dawn", phone)["items"], [])
        self.assertEqual(self.json(self.base + "links", phone)["links"], [])
        self.assertEqual(self.bob.run("link", "create", self.big).returncode, AUTH)
        self.assertEqual([each["name"] for each in self.bob.json("login", "ls")], ["Bob's phone"])
        film = self.json(self.base + "items/" + self.big, phone)["mediaUrl"]
        self.assert_cut(self.open(film, phone),
                        lambda: self.ann.json("share", "revoke", share["number"]))
        self.assertEqual(self.status(self.base + "items", phone), 401)
        refused = self.json(f"/rest/ping?v=1.16.1&c=test&f=json&apiKey={app['password']}")
        self.assertRegex(refused["subsonic-response"]["error"]["message"],
                         "^Wrong API key.*revoked.*share.*ended")

    def test_without_a_public_url_a_gateway_serves_links_and_apps_also_after_a_restart(self):
        run = self.cluster.run
        created = run("link", "create", "Dawn", "--json")
        self.assertIn(b"local", created.stderr)
        link = json.loads(created.stdout)
        password = json.loads(run("app-password", "create", "Desk", "--json").stdout)
        self.assertIn(b"hearth https on", run("login", "invite").stderr)
        self.cluster.stop()
        self.cluster.start()
        wait_for("the home", lambda: self.cluster.home()["online"])
        self.assertEqual(self.cluster.request(link["url"])[0], 200)
        self.assertEqual(self.cluster.fetch(link), next(MEDIA.rglob("01 - Dawn.mp3")).read_bytes())
        answer = self.cluster.request(password["url"] + rest("ping", password))[2]
        self.assertEqual(json.loads(answer)["subsonic-response"]["status"], "ok")
        self.assertEqual(self.cluster.api("session")["role"], "gateway")
        self.assertEqual(run("link", "revoke", link["url"]).returncode, OK)
        self.assertEqual(self.cluster.request(link["mediaUrl"])[0], 404)


class ThroughTheEdgeTest(Site, StreamTest):
    def test_what_the_relays_have_buffered_does_not_outlast_a_revocation(self):
        padded_film(self.work / "Big.mp4", 96)
        cluster = EdgeCluster([self.work])
        self.addCleanup(cluster.close)
        film = cluster.start().scanned(1).media_items()[0]["id"]
        status = json.loads(cluster.run("https", "status", "--json").stdout)
        self.assertEqual((status["state"], status["url"]), ("ready", cluster.edge["url"]))
        link = json.loads(cluster.run("link", "create", film, "--json").stdout)
        connection = https_connection(**cluster.edge)
        self.addCleanup(connection.close)
        connection.request("GET", link["mediaUrl"].removeprefix(cluster.edge["url"]))
        self.assert_cut(connection.getresponse(), lambda: cluster.run("link", "revoke", link["id"]))


if __name__ == "__main__":
    unittest.main()
