"""A family's home with every interface turned on, and the ways to ask each of them."""

import json
import re
import urllib.parse

from access.family_site import make_song, titles
from access.model_users import App, TvApp, User
from access.placed_media import make_trip
from cluster import free_port, wait_for
from harness import plain_request
from outputs import upnp

HOST = "attic.test"
SONGS = ["Kids/Rhyme.mp3", "Kids/.drafts/Sketch.mp3", "Kids/Old/Ignored.mp3", "Private/Diary.mp3"]


class Json(User):
    """A client of the JSON API. A path that begins with ~ lies below the home's."""

    def __init__(self, site, name, port, headers):
        super().__init__(name, None, port, "/api/v1/", {"Hearth-Page": "1", **headers})
        self.site = site

    def send(self, url, method="GET", body=None):
        return super().send(url.replace("~", f"homes/{self.site.home}"), method, body)

    def titles(self, view):
        return [item["title"] for item in self.page(f"~/views/{view}")]

    def link(self, item):
        return self.call("~/links", "POST", {"item": item})["url"]


class Commands:
    """`hearth` on the computer of a home or a gateway."""

    def __init__(self, machine):
        self.machine = machine

    def attempt(self, *words):
        return self.machine.attempt(*words, "--json")

    def titles(self, view):
        return titles(self.machine.ask("library", "ls", "--view", view)["items"])

    def link(self, item):
        return self.machine.ask("link", "create", item)["url"]


class Subsonic(App):
    def answer(self, method, *members, **parameters):
        found = self.call(self.method(method, **parameters))["subsonic-response"]
        assert found["status"] == "ok", found
        for member in members:
            found = found.get(member, [])
        return found

    def titles(self, view):
        asked = {
            "tracks": lambda: self.answer("search3", "searchResult3", "song", query=""),
            "playlists": lambda: self.answer("getPlaylists", "playlists", "playlist"),
            "history": lambda: self.answer("getAlbumList2", "albumList2", "album", type="recent"),
        }
        return [each.get("title") or each["name"] for each in asked[view]()]

    def link(self, item):
        return self.answer("createShare", "shares", "share", id=item)[0]["url"]


class Jellyfin(TvApp):
    def titles(self, view):
        kind = "Playlist" if view == "playlists" else "Audio"
        found = self.call(f"Items?recursive=true&includeItemTypes={kind}&ApiKey={self.token}")
        return [each["Name"] for each in found["Items"]
                if view != "history" or each["UserData"].get("LastPlayedDate")]


class HouseholdTv(User):
    def titles(self, view):
        return [item["title"] for item in self.call(f"items?view={view}")["items"]]


class Dlna:
    def __init__(self):
        self.server = upnp.Server(upnp.discover())

    def titles(self, view):
        kind = {"tracks": "object.item.audioItem", "playlists": "object.container.playlist"}[view]
        return sorted({each.title for each in self.server.walk()
                       if each.text("class").startswith(kind)})


class Attic:
    """Ann's home with all its addresses, her gateway `laptop`, and the computer of her `friend`."""

    def __init__(self, site, *flags):
        invitation, public = site.serve(), free_port()
        self.pc, self.laptop, self.friend = site.home("pc"), *map(site.machine, ("laptop", "bob"))
        self.pc.up("--join", invitation, "--account", "ann", "--name", "Attic", "--lan", "lo",
                   "--media", site.work / "media", "--public-url", f"https://{HOST}",
                   "--public-listen", f"127.0.0.1:{public}", *flags).settle()
        self.home = self.pc.base.removeprefix("homes/")
        self.ports = {"home": self.pc.port, "public": public,
                      "gateway": self.laptop.start_gateway(invitation, self.pc),
                      "lan": urllib.parse.urlsplit(self.pc.page.get("lan")["url"]).port}
        self.friend.create_account("bob", invitation)
        wait_for("the gateway", lambda: self.laptop.attempt("library", "ls").returncode == 0,
                 pause=0.5)


class FamilyInterfaces(Attic):
    """Ben is limited to the folder Kids, and so is DLNA."""

    def __init__(self, site):
        media = site.work / "media"
        for pitch, path in enumerate(SONGS, 3):
            title = re.search(r"(\w+)\.mp3", path)[1]
            make_song(media / path, 100 * pitch, title=title, album=title)
        (media / "Kids/Old/.ignore").touch()
        make_trip(media / "Trip", site.work)
        super().__init__(site, "--dlna", "lo")
        self.api = self.with_token("home", self.pc)
        self.gateway = self.with_token("gateway", self.laptop)
        self.ids = {item["title"]: item["id"]
                    for path in ("items", f"items?parent={self.top()}", "views/tracks")
                    for item in self.api.page(f"~/{path}")}
        kids = {"folders": [self.ids["Kids"]]}
        assert self.api.call("~/persons", "POST", {"name": "Ben", **kids})
        assert self.api.call("manage/dlna", "PUT", {"enabled": True, **kids})

    def top(self):
        return self.api.page("~/items")[0]["id"]

    def with_token(self, name, machine):
        headers = {"Authorization": f"Bearer {machine.api_token()}"}
        return Json(self, name, self.ports[name], headers)

    def at_lan(self, path, body=None):
        return json.loads(plain_request(self.ports["lan"], path, {}, "POST",
                                        body and json.dumps(body))[2])

    def app(self, holder):
        invitation = self.api.call("~/logins/invitations", "POST", holder)["url"].rsplit("/", 1)[1]
        headers = {"Host": HOST, "Hearth-Page": "1", "Content-Type": "application/json"}
        head = plain_request(self.ports["public"], "/api/v1/session", headers, "POST",
                             json.dumps({"invitation": invitation}))[1]
        cookie = head["set-cookie"].split(";")[0]
        return Json(self, "app", self.ports["public"], {"Host": HOST, "Cookie": cookie})

    def password(self, holder):
        return self.api.call("~/app-passwords", "POST", {"name": "App", **holder})["password"]

    def subsonic(self, holder, address):
        query = f"v=1.16.1&c=test&f=json&apiKey={self.password(holder)}"
        headers = {"Host": HOST} if address == "public" else {}
        return Subsonic("Subsonic", None, self.ports[address], query, headers)

    def jellyfin(self, holder):
        return Jellyfin("Jellyfin", None, self.ports["public"], self.password(holder),
                        {"Host": HOST})

    def household_tv(self, holder):
        knocked = self.at_lan("/tv")
        assert self.api.call("screens", "POST", {"code": knocked["code"], "name": "Sofa",
                                                 "household": True, **holder})
        self.at_lan(f"/tv/{knocked['secret']}/abilities", {"mimes": []})
        return HouseholdTv("TV", None, self.ports["lan"], f"/tv/{knocked['secret']}/", {})

    def interfaces(self, holder):
        """Every interface at which the owner, or else the family's child, meets the library."""
        both = {"the app": self.app(holder), "Subsonic": self.subsonic(holder, "public"),
                "a TV app": self.jellyfin(holder)}
        if "person" in holder:
            return {**both, "the household's TV": self.household_tv(holder), "DLNA": Dlna()}
        return {**both, "the API": self.api, "a gateway's API": self.gateway,
                "a gateway's Subsonic": self.subsonic(holder, "gateway"),
                "commands": Commands(self.pc), "a gateway's commands": Commands(self.laptop)}
