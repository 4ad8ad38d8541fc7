"""The users of a home in the model test, each with every way that they have to see its library."""

import contextlib
import http.client
import json
import urllib.parse

from access.model_media import BALLAST
from cluster import in_background, wait_for
from harness import plain_request
from suite import PATIENCE


class User:
    """`grant` is what the model has given: it has `roots`, and `is_valid` until it ends."""

    lists = ("views/tracks", "views/albums", "views/artists", "search?q=mark", "search?q=scan")

    def __init__(self, name, grant, port, base, headers):
        self.name, self.grant, self.port, self.base, self.headers = name, grant, port, base, headers
        self.urls = {}  # Of all files that the user has ever seen, by their size.

    def __repr__(self):
        return self.name

    def send(self, url, method="GET", body=None):
        parts = urllib.parse.urlsplit(url if "://" in url else urllib.parse.urljoin(self.base, url))
        status, _, answer = plain_request(
            self.port,
            f"{parts.path}?{parts.query}".rstrip("?"),
            {"Content-Type": "application/json", **self.headers},
            method,
            body and json.dumps(body),
        )
        assert status != 500, f"{self}: {url}: {status} {answer[:200]}"
        return status, answer

    def call(self, url, method="GET", body=None):
        """The answer, or None if it is a refusal."""
        status, answer = self.send(url, method, body)
        return json.loads(answer or "{}") if status < 300 else None

    def page(self, url):
        return (self.call(url + "&?"["?" not in url] + "limit=500") or {"items": []})["items"]

    def top(self):
        return self.page("items")

    def tree(self):
        """All that browsing finds. The names of the folders above an item are its `path`."""
        items = [{**item, "path": ()} for item in self.top()]
        for item in items:
            if item["kind"] == "container" and item["title"] != BALLAST:
                above = (*item["path"], item["title"])
                items += [
                    {**child, "path": above} for child in self.page(f"items?parent={item['id']}")
                ]
        self.urls |= {item["size"]: item["mediaUrl"] for item in items if "mediaUrl" in item}
        return items

    def others(self, ids):
        """What lists show, and what asking for `ids` does."""
        asked = [self.call(f"items/{each}?followHeirs=true") for each in ids]
        return [item for name in self.lists for item in self.page(name)] + [*filter(None, asked)]


class Guest(User):
    """Somebody with a link."""

    lists = ()

    def top(self):
        shown = self.call(self.base.rstrip("/"))
        return [shown["item"]] if shown else []


class Friend(User):
    """Another account, at its own gateway."""

    def send(self, url, method="GET", body=None):
        def reached():
            status, answer = User.send(self, url, method, body)
            is_away = status in (502, 503, 504) and b"item_unavailable" not in answer
            return not is_away and (status, answer)

        return wait_for(f"the home to answer {url}", reached)


class App(User):
    """A Subsonic app, whose `base` is its query."""

    def method(self, name, **parameters):
        return f"http://home/rest/{name}?{self.base}&{urllib.parse.urlencode(parameters)}"

    def songs(self, name, **parameters):
        response = (self.call(self.method(name, **parameters)) or {}).get("subsonic-response", {})
        answer = next((value for value in response.values() if isinstance(value, dict)), {})
        return [
            {**song, "kind": "audio"} for song in answer.get("song", [answer]) if "size" in song
        ]

    def tree(self):
        songs = self.songs("search3", query="", songCount=500)
        self.urls |= {song["size"]: self.method("download", id=song["id"]) for song in songs}
        return songs

    def others(self, ids):
        return [song for each in ids for song in self.songs("getSong", id=each)]


class TvApp(App):
    """A Jellyfin app, whose `base` is its app password. It fetches files without its token."""

    def __init__(self, name, grant, port, base, headers):
        super().__init__(name, grant, port, "/", headers)
        self.token = self.call("Users/AuthenticateByName", "POST", {"Pw": base})["AccessToken"]
        self.ids = set()

    def songs(self, query):
        found = self.call(f"Items?fields=MediaSources&ApiKey={self.token}&{query}") or {"Items": []}
        return [
            {**song, "kind": "audio", "size": song["MediaSources"][0]["Size"]}
            for song in found["Items"]
        ]

    def tree(self):
        songs = self.songs("includeItemTypes=Audio")
        self.ids |= {song["Id"] for song in songs}
        self.urls |= {song["size"]: f"Items/{song['Id']}/File" for song in songs}
        return songs

    def others(self, ids):
        """It also asks for all that it has ever seen."""
        return self.songs("includeItemTypes=Audio&ids=" + ",".join([*ids, *sorted(self.ids)]))


class Screen(User):
    """A TV's browser that `login` approves, and on which it plays `item`."""

    def __init__(self, login, home, item):
        headers = {name: value for name, value in login.headers.items() if name != "Cookie"}
        super().__init__(f"a screen of {login}", login.grant, login.port, "/", headers)
        knocked = self.call("/tv", "POST")
        screen = login.call("/api/v1/screens", "POST", {"code": knocked["code"]})
        self.login, self.renderer = login, f"/api/v1/renderers/{screen['id']}"
        self.base = f"/tv/{knocked['secret']}/"
        self.call("abilities", "POST", {"mimes": ["audio/wav"], "codecs": [{"codec": "pcm_s16le"}]})
        with contextlib.closing(
            http.client.HTTPConnection("127.0.0.1", self.port, PATIENCE)
        ) as page:
            page.request("GET", self.base + "events", headers=headers)
            events = (
                json.loads(line[6:]) for line in page.getresponse() if line.startswith(b"data: ")
            )
            played = in_background(
                lambda: login.call(self.renderer + "/play", "POST", {"home": home, "item": item})
            )
            orders = next(each for each in events if each["track"])
            self.urls[0] = orders["track"]["url"]
            self.call(
                "report",
                "POST",
                {
                    "version": orders["version"],
                    "state": "playing",
                    "url": self.urls[0],
                    "positionMs": 500,
                },
            )
            assert played()

    def tree(self):
        return []

    def others(self, _):
        """What the phone is told of it."""
        shown = [self.login.call(self.renderer + path) or {} for path in ("", "/queue")]
        return [{"kind": "text", "title": json.dumps(shown)}]
