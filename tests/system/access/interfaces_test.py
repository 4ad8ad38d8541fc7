"""Asks each question about access through every interface, and expects one answer from all.

The last tests fail for a route, a command or an interface that the tables lack. A host program has
no column, because it asks an embedded home through the same API.
"""

import collections
import json
import pathlib
import re
import unittest
import urllib.parse

from access.interfaces_site import Commands, FamilyInterfaces
from access.model_users import Guest
from access.placed_media import tells_place, urls_in
from harness import Site
from outputs import upnp
from releases.api_promises import METHODS, resolved

NODES = pathlib.Path(__file__).parents[3] / "nodes/home"
OWNER, CHILD = {"owner": True}, {"person": "Ben"}


def place_told_by(site, url):
    """Whether any byte that the holder of a link can fetch says where a photo was taken."""
    secret = url.rsplit("/", 1)[1]
    guest = Guest("a guest", None, site.ports["home"], f"/api/v1/shared/{secret}/", {})
    (folder,) = guest.top()
    items = [folder, *guest.page(f"items?parent={folder['id']}")]
    fetched = [guest.send(each)[1] for each in urls_in(items)]
    assert any(each.startswith(b"\xff\xd8") for each in fetched), "the link gives no photo"
    return any(map(tells_place, fetched))


# `ask` takes the site and an interface. `lacking` names those that cannot ask the question at all.
Question = collections.namedtuple("Question", "text holder ask answer lacking", defaults=[()])
QUESTIONS = [
    Question("Does a link tell where photos were taken?", OWNER,
             lambda site, at: place_told_by(site, at.link(site.ids["Trip"])), False, ["a TV app"]),
    Question("Which songs does the owner see, when some are hidden?", OWNER,
             lambda _, at: sorted(at.titles("tracks")), ["Diary", "Rhyme"]),
    Question("Which songs does a limited child see?", CHILD,
             lambda _, at: at.titles("tracks"), ["Rhyme"]),
    Question("Which of the owner's playlists does the family see?", CHILD,
             lambda _, at: at.titles("playlists"), ["Shown"]),
    Question("What is left of a cleared history?", OWNER, lambda _, at: at.titles("history"), []),
]

# A request that lacks a word, or has an unknown name. Its refusal must contain `remedy`, and in
# `body` and `command`, CODE stands for a code that a TV or a browser shows.
Slip = collections.namedtuple("Slip", "route body command remedy")
NAME = {"name": "Tablet"}
SLIPS = [
    *(Slip(route, {**body, **holder}, [*command, *flags], remedy)
      for route, body, command in (
          ("POST ~/logins/invitations", {}, ["login", "invite"]),
          ("POST ~/logins/approve", {"code": "CODE"}, ["login", "approve", "CODE"]),
          ("POST ~/app-passwords", NAME, ["app-password", "create", "Tablet"]))
      for holder, flags, remedy in (({}, [], "--owner"),
                                    ({"person": "Benny"}, ["--person", "Benny"], "Ben\\b"),
                                    ({"person": ""}, ["--person", ""], "name"))),
    Slip("POST ~/persons", {"name": "Cleo"}, ["person", "add", "Cleo"], "--everything"),
    Slip("POST ~/persons", {"name": "Ben", "folders": []}, ["person", "limit", "Ben"],
         "--everything"),
    Slip("POST screens", {"code": "CODE", **NAME, "household": True, "person": "Benny"},
         ["screen", "approve", "CODE", "--name", "Den", "--household", "--person", "Benny"],
         "--everything"),
    Slip("POST visit", {"interface": "lo"}, ["visit", "start", "--interface", "lo"],
         "--everything"),
    Slip("POST shares", {"home": "HOME", "account": "FRIEND"},
         ["share", "create", "Attic", "--to", "bob", "--yes"], "everything"),
    Slip("PUT manage/dlna", {"enabled": True, "folders": []}, ["dlna", "on", "--folder", ""],
         "folder"),
    Slip("POST ~/personal?person=Benny", {"marks": [{"title": "Rhyme", "rating": 3}]},
         ["personal", "import", "--nfo", "--person", "Benny"], "Ben\\b"),
    Slip("POST ~/personal/nfo?person=Benny", None, None, "Ben\\b"),
    Slip("GET scrobbling?person=Benny", None, ["scrobble", "status", "--person", "Benny"],
         "Ben\\b"),
    Slip("PUT scrobbling?person=Benny", {"token": "0" * 36},
         ["scrobble", "on", "--user-token-file", "secret", "--person", "Benny"], "Ben\\b"),
    Slip("DELETE scrobbling?person=Benny", None, ["scrobble", "off", "--person", "Benny"],
         "Ben\\b"),
]
# The words by which a request says who gets how much.
WORDS = {"person", "owner", "folder", "folders", "everything", "originals"}
# QUESTIONS has the first. In the others, these words choose no access.
OTHER_ROUTES = {"POST ~/links", "GET ~/views/{view}", "PUT setup/roots", "PUT setup/folders"}
OTHER_COMMANDS = {"link create"}


def operations():
    """Yields the route, the audience and the words of each operation of the API."""
    document = json.loads((NODES / "api/openapi.json").read_text())
    for path, methods in document["paths"].items():
        for method in methods.keys() & METHODS:
            operation = methods[method]
            content = resolved(document, operation.get("requestBody", {})).get("content", {})
            body = resolved(document, content.get("application/json", {}).get("schema", {}))
            names = {resolved(document, each)["name"]
                     for owner in (methods, operation) for each in owner.get("parameters", [])}
            route = path.removeprefix("/api/v1/").replace("homes/{home}", "~")
            yield (f"{method.upper()} {route}", operation["x-audience"],
                   WORDS & {*names, *body.get("properties", {})})


@unittest.skipUnless(upnp.has_own_network(), "SSDP needs a network namespace of its own")
class InterfacesTest(Site):
    @classmethod
    def setUpClass(cls):
        cls.site = site = FamilyInterfaces(cls)
        rhyme = site.ids["Rhyme"]
        for name in ("Kept back", "Shown"):
            playlist = site.api.call("~/playlists", "POST", {"name": name, "items": [rhyme]})
        assert site.api.call(f"~/playlists/{playlist['id']}", "PATCH", {"shared": True})
        assert site.api.call(f"~/items/{rhyme}/plays", "POST")
        cls.owners, cls.childs = site.interfaces(OWNER), site.interfaces(CHILD)
        assert all(at.titles("history") == ["Rhyme"] for at in cls.owners.values())
        assert site.api.send("~/history", "DELETE")[0] < 300
        for machine in (site.pc, site.laptop):
            (machine.folder / "secret").write_text("0" * 36)

    def test_every_interface_gives_the_same_answer(self):
        for question in QUESTIONS:
            for name, at in (self.owners if question.holder == OWNER else self.childs).items():
                if name not in question.lacking:
                    with self.subTest(question.text, interface=name):
                        self.assertEqual(question.ask(self.site, at), question.answer)

    def given(self):
        """Who has access to what."""
        api = self.site.api
        grants = {kind: api.call(f"~/{kind}") for kind in ("logins", "app-passwords", "persons")}
        ids = re.findall(r'"(?:id|folders)": (?:"\w+"|\[.*?\])', json.dumps(grants))
        return sorted(ids), api.call("shares"), api.call("manage/dlna"), api.call("visit")

    def filled(self, slip, request):
        """Gives `request` a fresh code, and the ids of the home and of the friend."""
        text = json.dumps(request).replace("HOME", self.site.home)
        text = text.replace("FRIEND", self.site.api.call("accounts/bob")["id"])
        if "CODE" in text:
            knock = "/tv" if "screens" in slip.route else "/QuickConnect/Initiate"
            shown = self.site.at_lan(knock)
            text = text.replace("CODE", shown.get("code") or shown["Code"])
        return json.loads(text)

    def refusals_of(self, slip):
        """Yields each interface that has the slip's route, with its refusal, or else None."""
        method, path = slip.route.split()
        (audience,) = (each for route, each, _ in operations()
                       if route == f"{method} {urllib.parse.urlsplit(path).path}")
        only_at_home = re.match("screens|scrobbling|manage", path)
        for name, at in self.owners.items():
            if "gateway" in name and only_at_home or name == "the app" and "owner" not in audience:
                continue
            if isinstance(at, Commands) and slip.command:
                # A share needs the keys of a manager, which the gateway's computer lacks.
                if "gateway" not in name or path != "shares":
                    ended = at.attempt(*self.filled(slip, slip.command))
                    yield name, ended.stderr if ended.returncode else None
            elif name in ("the API", "a gateway's API", "the app"):
                if "gateway" not in name or path != "shares":
                    status, answer = at.send(path, method, self.filled(slip, slip.body))
                    yield name, answer.decode() if status >= 400 else None

    def test_a_slip_is_refused_everywhere_with_its_remedy_and_gives_nothing(self):
        before = self.given()
        for slip in SLIPS:
            for name, refusal in self.refusals_of(slip):
                with self.subTest(slip.route, command=slip.command, interface=name):
                    self.assertRegex(refusal or "it was done", slip.remedy)
        self.assertEqual(self.given(), before)


class TablesTest(Site):
    def test_they_have_every_route_that_says_who_gets_how_much(self):
        asked = {slip.route.split("?")[0] for slip in SLIPS} | OTHER_ROUTES
        self.assertEqual({route for route, _, words in operations() if words}, asked)

    def test_they_have_every_command_that_says_so(self):
        machine = self.machine("pc")
        found, waiting = set(), [[]]
        for words in waiting:
            shown = machine.run(*words, "--help")
            listed = "".join(re.findall(r"(?m)commands:\n((?:  .*\n)+)", shown))
            waiting += [[*words, name] for name in re.findall(r"(?m)^  ([a-z][\w-]*)", listed)]
            if WORDS & set(re.findall(r"(?m)^  --([\w-]+)", shown)):
                found.add(" ".join(words))
        asked = {" ".join(slip.command[:2]) for slip in SLIPS if slip.command}
        self.assertEqual(found, asked | OTHER_COMMANDS)

    def test_they_have_every_protocol_that_answers_from_the_library(self):
        def answers_requests(folder):
            source = "".join(each.read_text() for each in folder.glob("*.?pp"))
            return "media::MediaSource" in source and "ExchangePtr" in source

        protocols = {"api", "subsonic", "jellyfin", "screen", "dlna"}
        # These add routes to the API, which the first test covers, or serve the protocols above.
        parts = {"auth", "media", "outside", "renderer", "roles", "setup", "visit"}
        found = {folder.name for folder in NODES.iterdir() if answers_requests(folder)}
        self.assertEqual(found - parts, protocols)


if __name__ == "__main__":
    unittest.main(verbosity=2)
