"""A small tagged library behind a running cluster, and a strict Subsonic client for it."""

import functools
import hashlib
import json
import os
import re
import secrets
import shutil
import urllib.parse
from xml.etree import ElementTree

from cluster import MEDIA, Cluster, media_files
from ffmpeg_tools import make, output_of
from harness import Site, plain_request

NAMESPACE = "{http://subsonic.org/restapi}"
ODD_TITLE = "<b>\"Tom\" & 'Jerry'</b> ]]> \\ 日本"
# Path, title, artist, album, genre and year. Each song is 440 Hz for 2 s, then 1000 Hz for 2 s.
SONGS = [
    ("Ann/Shore/1.flac", "Anchor", "Ann", "Shore", "Rock", 1994),
    ("Ann/Shore/2.flac", "Buoy", "Ann feat. Émile", "Shore", "Rock; Jazz", 1994),
    ("Ann/Shore/3.flac", "Cliff", "Ann", "Shore", "Rock", 1994),
    ("Ann/Hills/1.mp3", "Rock Slide", "Ann", "Hills", "Folk", 2010),
    ("Émile/é \"q\";.mp3", ODD_TITLE, "Émile", "Nuit & Jour", "R&B", 2001),
    ("loose.mp3", "", "", "", "", ""),
]
TITLES = [song[1] or "loose" for song in SONGS]
SONG_FIELDS = {"id", "isDir", "title"}
REQUIRED = {
    "song": SONG_FIELDS, "child": SONG_FIELDS, "entry": SONG_FIELDS, "video": SONG_FIELDS,
    "artist": {"id", "name"}, "directory": {"id", "name"}, "index": {"name"},
    "indexes": {"lastModified", "ignoredArticles"}, "genre": {"value", "songCount", "albumCount"},
    "playlist": {"id", "name", "songCount", "duration", "created", "changed"},
    "bookmark": {"position", "username", "created", "changed", "entry"},
    "playQueue": {"username", "changed", "changedBy"}, "error": {"code", "message"},
    "subsonic-response": {"status", "version", "type", "serverVersion", "openSubsonic"},
}
INTEGERS = {"size", "duration", "bitRate", "track", "year", "discNumber", "playCount", "songCount",
            "albumCount", "position", "code", "count", "lastModified", "currentIndex"}
BOOLEANS = {"isDir", "isVideo", "public", "readonly", "valid", "scanning", "openSubsonic"}
TIMES = {"created", "changed", "starred", "played"}


def write_library(folder):
    sound = make(folder / "sound.wav", ["aevalsrc=sin(2*PI*t*if(lt(t\\,2)\\,440\\,1000)):d=4"])
    for number, (name, *tags) in enumerate(SONGS, 1):
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        pairs = zip(("title", "artist", "album", "genre", "date", "track"), (*tags, number),
                    strict=True)
        options = [word for key, value in pairs for word in ("-metadata", f"{key}={value}")]
        output_of(["ffmpeg", "-v", "error", "-i", sound, "-b:a", "128k", *options, folder / name])
    sound.unlink()
    make(folder / "Ann/Shore/cover.jpg", ["testsrc2=s=400x400"], "-frames:v 1")
    shutil.copy(MEDIA / "Films" / "Colours in Motion.mp4", folder / "Film.mp4")
    (folder / "Film.en.srt").write_text("1\n00:00:00,500 --> 00:00:02,000\nHello\n")
    (folder / "Road.m3u").write_text("Ann/Shore/3.flac\nAnn/Hills/1.mp3\n")


def names(entries):
    return [entry.get("title") or entry["name"] for entry in entries]


def record(method, body):
    """`./dev journey music` checks these answers against the published OpenAPI description."""
    if path := os.environ.get("HEARTH_SUBSONIC_ANSWERS"):
        with open(path, "a", encoding="utf-8") as answers:
            print(json.dumps([method, json.loads(body)]), file=answers)


def check_fields(name, node):
    """Asserts the required fields and the types that apps' parsers depend on."""
    required = REQUIRED.get(name, set())
    if name == "album":
        required = SONG_FIELDS | {"name"} if "isDir" in node else {
            "id", "name", "songCount", "duration", "created"}
    assert required <= node.keys(), (name, node)
    for field, value in node.items():
        if isinstance(value, dict | list):
            for member in value if isinstance(value, list) else [value]:
                if isinstance(member, dict):
                    check_fields(field, member)
        elif field in TIMES:
            assert re.fullmatch(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ", value), (field, value)
        elif field in INTEGERS | BOOLEANS:
            assert type(value) is (int if field in INTEGERS else bool), (field, value)
        elif field in ("id", "parent", "albumId", "artistId", "coverArt", "current"):
            assert isinstance(value, int if name == "musicFolder" else str), (field, value)


def xml_shape(element):
    shape = dict(element.attrib) | ({"value": element.text} if element.text else {})
    for child in element:
        assert child.tag.startswith(NAMESPACE), child.tag
        shape.setdefault(child.tag.removeprefix(NAMESPACE), []).append(xml_shape(child))
    return shape


def json_shape(node):
    """What `xml_shape` must give for the same answer."""
    shape = {}
    for name, value in (node if isinstance(node, dict) else {"value": node}).items():
        if isinstance(value, dict | list):
            members = value if isinstance(value, list) else [value]
            shape |= {name: [json_shape(member) for member in members]} if members else {}
        elif name == "musicBrainzId" and "name" not in node and "id" not in node:
            shape[name] = [{"value": value}]  # XML has the fields of artistInfo as elements.
        elif (name, value) != ("value", ""):
            shape[name] = value if isinstance(value, str) else json.dumps(value)
    return shape


class App:
    """Signs each request with a token and salt. `send` is like `Cluster.request`."""

    def __init__(self, send, user, password):
        self.send, self.user, self.password = send, user, password

    @classmethod
    def of(cls, site):
        """Returns an app with a new password at a `ContentHome` or a `Relayed`."""
        login = json.loads(site.printed("app-password", "create", "App", "--json"))
        return cls(functools.partial(plain_request, site.port), login["user"], login["password"])

    def form(self, **parameters):
        """A parameter that is None is left out."""
        salt = secrets.token_hex(6)
        token = hashlib.md5((self.password + salt).encode(), usedforsecurity=False).hexdigest()
        given = {"u": self.user, "t": token, "s": salt, "v": "1.16.1", "c": "test", **parameters}
        return urllib.parse.urlencode({name: value for name, value in given.items()
                                       if value is not None}, doseq=True)

    def raw(self, method, headers=None, verb="GET", **parameters):
        return self.send(f"/rest/{method}.view?{self.form(**parameters)}", headers or {}, verb)

    def answer(self, method, document=None, **parameters):
        """The JSON answer to the POST of a form, or of a JSON document."""
        form = self.form(f="json", **parameters)
        path, kind = (f"{method}?{form}", "json") if document else (method, "x-www-form-urlencoded")
        status, head, body = self.send(f"/rest/{path}", {"Content-Type": f"application/{kind}"},
                                       "POST", body=document or form)
        assert (status, head["content-type"].split(";")[0]) == (200, "application/json"), body
        record(method, body)
        answer = json.loads(body)["subsonic-response"]
        check_fields("subsonic-response", answer)
        return answer

    def call(self, method, document=None, **parameters):
        answer = self.answer(method, document, **parameters)
        assert answer["status"] == "ok", (method, answer)
        return answer

    def get(self, method, **parameters):
        """The content of an answer, which must be the same in XML by GET."""
        answer = self.call(method, **parameters)
        _, head, body = self.raw(method, **parameters)
        root = ElementTree.fromstring(body)
        assert head["content-type"].startswith("text/xml"), head
        assert root.tag == NAMESPACE + "subsonic-response", root.tag
        assert xml_shape(root) == json_shape(answer), (body, answer)
        (name,) = answer.keys() - REQUIRED["subsonic-response"]
        return answer[name]

    def error(self, method, document=None, **parameters):
        """The error code, or None."""
        return self.answer(method, document, **parameters).get("error", {}).get("code")


class SubsonicSite(Site):
    """Tests that share a cluster, and an app that talks to its gateway."""

    @classmethod
    def make_cluster(cls):
        return Cluster([cls.folder], regions="eu")

    @classmethod
    def fill(cls):
        """Returns the number of media files."""
        write_library(cls.folder)
        return len(media_files(cls.folder))

    @classmethod
    def setUpClass(cls):
        cls.folder = cls.work
        count = cls.fill()
        cls.cluster = cls.make_cluster()
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start().scanned(count)
        login = cls.new_password("phone")
        cls.app = App(cls.cluster.request, login["user"], login["password"])
        everything = cls.app.get("search3", query="", songCount=500)
        cls.songs = {song["title"]: song["id"] for song in everything["song"]}
        cls.albums = {album["name"]: album["id"] for album in everything["album"]}
        cls.artists = {artist["name"]: artist["id"] for artist in everything["artist"]}

    @classmethod
    def new_password(cls, name):
        done = cls.cluster.run("app-password", "create", name, "--json")
        assert done.returncode == 0, done.stderr
        return json.loads(done.stdout)

    def view(self, name):
        """The titles in a view of Hearth's own API."""
        items = self.cluster.pages(f"homes/{self.cluster.home()['id']}/views/{name}")
        return [item["title"] for item in items]
