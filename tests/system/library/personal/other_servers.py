"""Stand-ins for Navidrome and gonic, which describe the files of a folder as their sources do."""

import contextlib
import http.server
import json
import threading
import urllib.parse

from outputs.dlna_site import write_track

SONGS = {"Ann - Shore/01 Anchor.mp3": {"TIT2": "Anchor", "TIT3": "Live", "TPE1": "Ann; Bo"},
         "Ann - Shore/02 Tide.mp3": {"TIT2": "Tide", "TPE1": "Ann"}}
PLAYLIST_FILES = {"Lists/Jazz.nsp": '{"all": [{"is": {"title": "Tide"}}], "comment": "Blue"}',
                  "Lists/Long.m3u": "".join(f"../{path}\n" for path in SONGS) * 200}


def write_songs(media):
    for number, (path, tags) in enumerate(SONGS.items(), 1):
        write_track(media / path, TALB="Shore", TPE2="Ann", TRCK=number, **tags,
                    TXXX="MusicBrainz Album Comment\0\ufeffdeluxe")


def write_playlist_files(media):
    for path, text in PLAYLIST_FILES.items():
        (media / path).parent.mkdir(exist_ok=True)
        (media / path).write_text(text)


class SubsonicServer(http.server.BaseHTTPRequestHandler):
    """`server.queries` collects the requests. Subclasses define `answer_to`."""

    def do_GET(self):
        url = urllib.parse.urlsplit(self.path)
        query = dict(urllib.parse.parse_qsl(url.query))
        self.server.queries.append(query)
        answer = self.answer_to(url.path.rpartition("/")[2].removesuffix(".view"), query)
        self.send_response(301 if url.path.startswith("/moved") else 200)
        self.end_headers()
        if not url.path.startswith("/moved"):
            self.wfile.write(json.dumps({"subsonic-response": answer}).encode())

    def log_message(self, *_):
        pass


class Navidrome(SubsonicServer):
    """Appends subtitles and versions, invents paths, and lists playlist files as read-only."""

    kind = "navidrome"
    album = (("id", "al"), ("name", "Shore (deluxe)"), ("artist", "Ann"), ("userRating", 4))

    def songs(self):
        return [{"id": title, "title": title, "artist": artist, "album": "Shore (deluxe)",
                 "path": f"Ann/Shore (deluxe)/0{track} - {title}.mp3", "track": track,
                 "playCount": plays} for track, title, artist, plays
                in ((1, "Anchor (Live)", "Ann • Bo", 7), (2, "Tide", "Ann", 1))]

    def playlists(self):
        anchor, tide = self.songs()
        return [{"name": "Jazz", "readonly": True, "comment": "Blue", "entry": [tide]},
                {"name": "Jazz", "readonly": False, "entry": [anchor]},
                {"name": "Renamed", "comment": "Auto-imported from 'Long.m3u'",
                 "entry": [anchor, tide] * 200},
                {"name": "By rules", "readonly": True, "entry": [tide]}]

    def answer_to(self, method, query):
        head = {"status": "ok", "openSubsonic": True, "type": self.kind}
        if query["u"] != "ann":
            return head | {"status": "failed", "error": {"code": 40}}
        lists = [{"id": str(at), "created": f"2020-01-0{at + 1}T00:00:00Z"} | each
                 for at, each in enumerate(self.playlists())]
        if method == "getPlaylist":
            return head | {"playlist": lists[int(query["id"])]}
        return head | {
            "search3": {"searchResult3": {"song": self.songs()[int(query.get("songOffset", 0)):]}},
            "getAlbumList2": {"albumList2": {
                "album": [dict(self.album)][int(query.get("offset", 0)):]}},
            "getAlbum": {"album": {"song": self.songs()}},
            "getPlaylists": {"playlists": {"playlist": lists}}}.get(method, {})


class Gonic(Navidrome):
    """Names any one of the artists, and in a playlist the folder as the album. A playlist's
    `created` is its last change."""

    kind = "gonic"
    album = (("id", "al"), ("name", "Shore"), ("artist", "Bo"), ("userRating", 4))

    def songs(self):
        return [{"id": path, "title": tags["TIT2"], "artist": tags["TPE1"].split("; ")[-1],
                 "album": "Shore", "path": path, "playCount": plays,
                 "size": (self.server.media / path).stat().st_size}
                for (path, tags), plays in zip(SONGS.items(), (7, 1), strict=True)]

    def playlists(self):
        songs = [song | {"album": "Ann - Shore"} for song in self.songs()]
        changed = f"2020-01-01T00:00:00.{len(self.server.queries):03}Z"
        return [{"name": name, "created": changed, "entry": entries} for name, entries in (
            ("Jazz", songs[:1]), ("Jazz", songs[1:]), ("Long", songs * 200))]


@contextlib.contextmanager
def serving(handler, media):
    with http.server.HTTPServer(("127.0.0.1", 0), handler) as server:
        server.media, server.queries = media, []
        server.url = f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever).start()
        try:
            yield server
        finally:
            server.shutdown()
