"""Walks every operation of openapi.json as every kind of user, at every address."""

import collections
import itertools
import json
import pathlib
import re
import unittest
import urllib.parse

from access.family_site import make_song
from access.interfaces_site import HOST, Attic
from access.streams import token_in
from cluster import wait_for
from harness import Site, plain_request
from suite import sweep

KINDS = {"local", "owner", "person", "guest", "screen", "link", "anybody"}
# What is answered before a route's handler runs. Any other answer is the handler's.
REFUSALS = re.compile(rb'"status":(401|405)|nothing at this path|This link is incomplete|'
                      rb'this login may not do that|too_many_attempts')
# They take no body that could be spoiled, and would end the walk.
FINAL = {("POST", "/api/v1/devices/revoke-others"), ("POST", "/api/v1/setup/finish"),
         ("POST", "/api/v1/setup/stop")}

JELLYFIN = pathlib.Path(__file__).parents[3] / "nodes/home/jellyfin"
JELLYFIN_OPEN = re.compile(r"System/(Info/Public|Ping)|Branding/|Users/Public|QuickConnect/[EI]")
JELLYFIN_BY_ID = re.compile(r"Audio/|Videos/\{id\}/(?!Add)|Items/\{id\}/(Images/|File|Download)")

# `kind` holds at `addresses`. Elsewhere the user is a stranger.
User = collections.namedtuple("User", "secret kind addresses sees_all",
                              defaults=("anybody", (), False))


class AudienceTest(Site):
    """Ann has a home and a gateway, and shares the folder Kids with Bob."""

    @classmethod
    def setUpClass(cls):
        make_song(cls.work / "media/Kids/Rhyme.mp3", 300)
        make_song(cls.work / "media/Private/Diary.mp3", 400)
        attic = Attic(cls)
        cls.ports, cls.home_id, cls.token = attic.ports, attic.home, attic.pc.api_token()
        cls.private, cls.kids = cls.find("Diary")["id"], cls.find("Rhyme")["parent"]
        bob = attic.friend
        attic.pc.run("share", "create", "Attic:Kids", "--to", "bob", "--yes")
        wait_for("the share", lambda: bob.attempt("login", "ls").returncode == 0, pause=0.5)
        cls.users = {
            "the home's token": User(cls.token, "local", ["home"], True),
            "the gateway's token": User(attic.laptop.api_token(), "local", ["gateway"], True),
            **cls.logins(bob.ask("login", "invite"))}
        cls.users.update(cls.others(cls.users["the owner's login"].secret))
        cls.operations = {
            (method.upper(), path): operation
            for path, methods in cls.call("GET", "openapi.json")["paths"].items()
            for method, operation in methods.items() if method != "parameters"}

    @classmethod
    def find(cls, title):
        return cls.call("GET", f"~/search?q={title}")["items"][0]

    @classmethod
    def sign_in(cls, invitation):
        head = cls.send("public", "", "POST", "/api/v1/session",
                        {"invitation": token_in(invitation["url"])})[1]
        return re.search(r"=(\w+);", head["set-cookie"])[1]

    @classmethod
    def logins(cls, friends_invitation):
        def login(**wish):
            return cls.sign_in(cls.call("POST", "~/logins/invitations", wish))

        cls.call("POST", "~/persons", {"name": "Ben", "folders": [cls.kids]})
        cls.call("POST", "~/persons", {"name": "Cy", "everything": True})
        revoked, both = login(owner=True), ["lan", "public"]
        cls.call("DELETE", "session", address="public", secret=revoked)
        return {"the owner's login": User(login(owner=True), "owner", both, True),
                "a person with everything": User(login(person="Cy"), "person", both, True),
                "a limited person": User(login(person="Ben"), "person", both),
                "a friend": User(cls.sign_in(friends_invitation), "guest", both),
                "revoked": User(revoked), "signed out": User("")}

    @classmethod
    def screen(cls, **wish):
        """Returns the secret of an approved screen, and the token that a household's TV keeps."""
        knocked = json.loads(cls.send("lan", "", "POST", "/tv")[2])
        cls.call("POST", "screens", {"code": knocked["code"], **wish})
        answer = cls.send("lan", "", "POST", f"/tv/{knocked['secret']}/abilities", {"mimes": []})
        return knocked["secret"], json.loads(answer[2]).get("token")

    @classmethod
    def tv_token(cls, password):
        answer = cls.send("public", "", "POST", "/Users/AuthenticateByName", {"Pw": password})
        return json.loads(answer[2])["AccessToken"]

    @classmethod
    def others(cls, login):
        tv_secret, tv_token = cls.screen(name="Sofa", household=True, person="Ben")
        signed = cls.call("POST", f"~/items/{cls.private}/playback",
                          {"mimes": ["audio/mpeg"], "forReceiver": True}, "public", login)["url"]
        link = cls.call("POST", "~/links", {"item": cls.kids})["url"]
        password = cls.call("POST", "~/app-passwords", {"name": "Car", "owner": True})["password"]
        invitation = cls.call("POST", "~/logins/invitations", {"owner": True})["url"]
        # Each of these opens something outside the API, so the walk tries nothing that is dead.
        assert cls.send("lan", "", "GET", f"/tv/{tv_secret}/items")[0] == 200
        assert cls.send("public", "", "GET", urllib.parse.urlsplit(signed).path)[0] == 200
        ping = f"/rest/ping?v=1.16.1&c=test&apiKey={password}"
        assert tv_token and b'"ok"' in cls.send("lan", "", "GET", ping)[2]
        return {"a link's guest": User(token_in(link), "link", list(cls.ports)),
                "an app password": User(password),
                "a TV app": User(cls.tv_token(password)),
                "an invitation": User(token_in(invitation)),
                "a temporary screen": User(cls.screen()[0]),
                "the household's TV": User(tv_token), "the page of that TV": User(tv_secret),
                "a signed URL": User(re.search(r"/cast/media/(\w+)", signed)[1])}

    @classmethod
    def send(cls, address, secret, method, path, body=None):
        """Shows `secret` in every way in which the API takes a credential."""
        headers = {"Hearth-Page": "1", "Content-Type": "application/json"}
        if address == "public":
            headers["Host"] = HOST
        if secret:
            names = ("__Host-hearth", f"hearth-lan-{cls.ports[address]}")
            headers["Cookie"] = "; ".join(f"{name}={secret}" for name in names)
            headers["Authorization"] = f"Bearer {secret}"
            headers["X-Emby-Token"] = secret
        return plain_request(cls.ports[address], path, headers, method,
                             None if body is None else json.dumps(body))

    @classmethod
    def call(cls, method, path, body=None, address="home", secret=None):
        if path.startswith("~"):
            path = f"homes/{cls.home_id}{path[1:]}"
        status, _, text = cls.send(address, secret or cls.token, method, f"/api/v1/{path}", body)
        assert status < 300, (path, status, text)
        return json.loads(text or "null")

    def try_operation(self, address, user, method, path):
        """Returns the answer's body. No operation takes the list that is sent as the body."""
        values = {"home": self.home_id, "item": self.private, "view": "tracks",
                  "secret": user.secret or "x"}
        target = re.sub(r"\{(\w+)\}", lambda name: values.get(name[1], "x"), path)
        return self.send(address, user.secret, method, target, None if method == "GET" else [])[2]

    def test_every_operation_states_its_audience(self):
        for key, operation in self.operations.items():
            with self.subTest(key):
                audience = set(operation.get("x-audience", []))
                self.assertTrue(audience and audience <= KINDS, audience)
                if operation.get("security") == []:
                    self.assertIn(audience, ({"anybody"}, {"link"}))

    def test_an_operation_serves_its_audience_and_nobody_else(self):
        # The quick run tries each user at their own addresses, and at one more in turn.
        turns = itertools.cycle(self.ports)
        for (method, path), operation in self.operations.items():
            audience = operation["x-audience"]
            if audience == ["anybody"]:
                continue
            with self.subTest(f"{method} {path}"):
                served = set()
                for name, user in self.users.items():
                    for address in sweep(sorted({*user.addresses, next(turns)}), self.ports):
                        is_meant = user.kind in audience and address in user.addresses
                        if is_meant and (method, path) in FINAL:
                            served.add(name)
                            continue
                        body = self.try_operation(address, user, method, path)
                        if not REFUSALS.search(body):
                            self.assertTrue(is_meant, (name, address, body))
                            served.add(name)
                        self.assertTrue(user.sees_all or b"Diary" not in body, (name, address))
                # A home has some routes that a gateway lacks, and the reverse.
                self.assertEqual({self.users[name].kind for name in served}, set(audience))

    def jellyfin_routes(self, item):
        """Yields the method, the pattern and a path for `item` of each route in the source."""
        source = "".join(each.read_text() for each in JELLYFIN.glob("*_routes.cpp"))
        routes = re.findall(r'"(GET|POST|DELETE) (\S+)"', source)
        self.assertGreater(len(routes), 80)
        for method, route in routes:
            path = re.sub(r"\{(id|mediaSourceId)\}", item, route)
            yield method, route, "/" + re.sub(r"\{\w+\}", "0", path)

    def tv_songs(self, token):
        found = self.send("public", token, "GET", "/Items?includeItemTypes=Audio")[2]
        return {song["Name"]: song["Id"] for song in json.loads(found)["Items"]}

    def test_jellyfins_routes_serve_only_a_tv_apps_token_or_its_ids(self):
        diary = self.tv_songs(self.users["a TV app"].secret)["Diary"]
        others = [user for name, user in self.users.items() if name != "a TV app"]
        private = rf"Attic|Diary|\b(ann|Ben)\b|{self.home_id[:16]}"
        turns = itertools.cycle(itertools.product(others, ("lan", "public")))
        for method, route, path in self.jellyfin_routes(diary):
            expected = {200} if JELLYFIN_OPEN.match(route) else {401, 429}
            if JELLYFIN_BY_ID.match(route):
                path, expected = path.replace(diary, self.private), {404, 429}
            # Wrong credentials are paced, so the quick run tries the users in turn.
            for user, address in itertools.islice(turns, sweep(3, 2 * len(others))):
                status, _, body = self.send(address, user.secret, method, path)
                self.assertIn(status, expected, (route, user, address))
                self.assertNotRegex(body.decode(), private)
            for address in ("home", "gateway"):
                status = self.send(address, self.users["a TV app"].secret, method, path)[0]
                self.assertEqual(status, 401, (route, address))

    def test_jellyfins_routes_keep_a_person_and_a_friend_to_their_folders(self):
        def approved(login, **wish):
            asked = json.loads(self.send("public", "", "POST", "/QuickConnect/Initiate")[2])
            self.call("POST", "~/logins/approve", {"code": asked["Code"], **wish}, "public",
                      self.users[login].secret)
            answer = self.send("public", "", "POST", "/Users/AuthenticateWithQuickConnect", asked)
            return json.loads(answer[2])["AccessToken"]

        self.call("POST", "~/persons", {"name": "Dorothy", "everything": True})
        person = approved("the owner's login", person="Dorothy")
        diary = self.tv_songs(person)["Diary"]
        self.call("POST", "~/persons", {"name": "Dorothy", "folders": [self.kids]})
        for token in (person, approved("a friend")):
            self.assertEqual(list(self.tv_songs(token)), ["Rhyme"])
            for method, route, path in self.jellyfin_routes(diary):
                if route != "Sessions/Logout":
                    status, _, body = self.send("public", token, method, f"{path}?ids={diary}")
                    self.assertNotIn(b"Diary", body, route)
                    self.assertTrue(status in (404, 429) or not JELLYFIN_BY_ID.match(route), route)
            self.assertEqual(self.send("public", token, "POST", "/Sessions/Logout")[0], 204)
            self.assertEqual(self.send("public", token, "GET", "/Users/Me")[0], 401)

    def test_what_anybody_may_ask_tells_a_stranger_nothing(self):
        for (method, path), operation in self.operations.items():
            if operation["x-audience"] == ["anybody"]:
                for address in self.ports:
                    body = self.try_operation(address, self.users["revoked"], method, path)
                    self.assertNotRegex(body, rb'Attic|Diary|"signedIn":true', (path, address))

    def test_the_session_can_what_is_served(self):
        self.call("PUT", "screen-settings", {"phonesUseRenderers": True})
        self.addCleanup(self.call, "PUT", "screen-settings", {"phonesUseRenderers": False})
        for name, user in self.users.items():
            for address in user.addresses if user.kind != "link" else []:
                session = self.call("GET", "session", None, address, user.secret)
                served = {
                    operation["x-can"]: not REFUSALS.search(self.try_operation(address, user, *key))
                    for key, operation in self.operations.items() if "x-can" in operation}
                # A friend lists renderers only to find their own screens.
                served["renderers"] &= user.kind != "guest"
                self.assertEqual((session["kind"], session["can"]), (user.kind, served), name)

    def test_a_key_for_the_wifi_opens_its_logins_media_only_there_until_that_login_ends(self):
        login = self.sign_in(self.call("POST", "~/logins/invitations", {"person": "Ben"}))
        way = self.call("GET", "wifi?challenge=abc", None, "public", login)

        def proof(challenge):
            return json.loads(self.send("lan", "", "GET", f"/cast/proof/{challenge}")[2])["proof"]

        def status(address, item):
            path = f"/cast/media/{way['key']}/{self.home_id}/{item}"
            return self.send(address, "", "GET", path)[0]

        self.assertEqual(urllib.parse.urlsplit(way["url"]).port, self.ports["lan"])
        self.assertEqual((proof("abc") == way["proof"], proof("abd") == way["proof"]),
                         (True, False))
        self.assertEqual(self.send("public", "", "GET", "/cast/proof/abc")[0], 403)
        rhyme = self.find("Rhyme")["id"]
        self.assertEqual(
            [status("lan", rhyme), status("lan", self.private), status("public", rhyme)],
            [200, 404, 403])
        self.call("DELETE", "session", address="public", secret=login)
        self.assertEqual(status("lan", rhyme), 403)

    def test_a_persons_login_has_one_twin_on_the_wifi_that_ends_with_it(self):
        def make_twin():
            token = token_in(self.call("POST", "wifi/invitation", None, "public", login)["url"])
            head = self.send("lan", "", "POST", "/api/v1/session", {"invitation": token})[1]
            return re.search(r"=(\w+);", head["set-cookie"])[1]

        def person(address, secret):
            return self.call("GET", "session", None, address, secret).get("login", {}).get("person")

        login = self.sign_in(self.call("POST", "~/logins/invitations", {"person": "Ben"}))
        first, second = make_twin(), make_twin()
        self.assertEqual([person("lan", first), person("lan", second), person("public", second)],
                         [None, "Ben", None])
        self.assertEqual(self.send("lan", second, "POST", "/api/v1/wifi/invitation")[0], 403)
        self.call("DELETE", "session", address="public", secret=login)
        self.assertIsNone(person("lan", second))

    def test_the_flags_of_earlier_releases_keep_their_values(self):
        flags = {"account", "renderers", "screens", "visits", "setup", "https", "lan", "logins",
                 "persons", "links", "scan"}
        owners = {"screens", "logins", "persons", "links", "scan"}
        for name, expected in {"the home's token": flags, "the owner's login": owners,
                               "the gateway's token": flags - {"screens", "setup", "https", "lan"},
                               "a limited person": {"screens"},
                               "a friend": {"screens", "logins"}}.items():
            user = self.users[name]
            can = self.call("GET", "session", None, user.addresses[0], user.secret)["can"]
            self.assertEqual({flag for flag in flags if can[flag]}, expected, name)


if __name__ == "__main__":
    unittest.main()
