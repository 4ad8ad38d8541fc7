"""The households of compat_site.py at `hearth serve` and its edge, with personal data and grants.

Only commands, flags and routes of commit 9c91c23 are used.
"""

import contextlib
import http.client
import json
import os
import shutil
import socket
import ssl
import urllib.parse

from cluster import PROGRAM, sha256, wait_for
from ffmpeg_tools import make
from harness import plain_request
from home.https_site import make_certificate
from library.music.subsonic_site import App
from releases.compat_site import DAY, HOUSEHOLDS, HTTP, VersionedSite, without
from suite import PATIENCE

# The ports are fixed because the stored invitation, permit and certificate state name them.
SERVER = "127.0.0.1:11010"
EDGE, ACME, CA_MANAGEMENT, CA_DNS = range(11100, 11104)
NO_CHECK_TIME = 0x200000  # OpenSSL's X509_V_FLAG_NO_CHECK_TIME.
ALBUM = {"album": "Årstider", "album_artist": "Åsa Söder", "date": 1994, "disc": "2/2"}
TRACKS = {
    "Music/Årstider/1.flac": {
        **ALBUM, "title": "Frühling", "artist": "Åsa Söder", "track": 1, "genre": "Folk; Jazz",
        "composer": "Émile Noël", "conductor": "Karajan", "lyrics": "Blossoms everywhere"},
    "Music/Årstider/2.mp3": {
        **ALBUM, "title": "Été <live>", "artist": "Åsa Söder feat. Хор", "track": 2,
        "genre": "Folk", "comment": "Encore"},
    "Music/Песня.ogg": {
        "title": "Песня", "artist": "Хор", "album": "Разное",
        "track": "B1", "compilation": 1},
}
SEARCHES = ("soder", "noel", "karajan", "blossoms", "песня", "holiday")
# HTTP statuses, and Subsonic's code for a wrong password. All other credentials work.
REFUSALS = {"link expired": 410, "link revoked": 404, "login revoked": 401, "app revoked": 40}


def unsigned(node):
    """Replaces the URLs that a gateway signs with True, because they are not stored."""
    if isinstance(node, list):
        return [unsigned(each) for each in node]
    if isinstance(node, dict):
        return {key: unsigned(value) for key, value in node.items()}
    is_signed = isinstance(node, str) and node.startswith("http://127.0.0.1:")
    return True if is_signed else node


class ServedSite(VersionedSite):
    """`credentials` maps "KIND NAME" to what a browser, a link's holder or an app keeps."""

    def __init__(self, work, program):
        super().__init__(work, program)
        self.programs.update({"serve": program, "test-ca": PROGRAM})
        self.joining = []  # Folders that have joined must open without the invitation.
        self.credentials = {}
        self.home = self.url = None

    def places(self, name):
        return ["--data", name, *self.joining]

    def launch(self, name, *more):
        acme = ["--acme-directory", f"https://127.0.0.1:{ACME}/dir", "--acme-ca", "acme.pem"]
        super().launch(name, *more, *(acme if name == "home" else []))

    def serve(self, *flags):
        self.spawn("serve", "serve", "--data", "server", *flags)
        self.logged("serve", "Hearth serves")

    def found(self):
        ca = self.work / "ca"
        ca.mkdir()
        certificate, _ = make_certificate(ca / "server")
        shutil.copy(certificate.rename(ca / "server.pem"), self.folder / "acme.pem")
        self.spawn("ca", "test-ca", *map(str, [
            "--data", ca, "--acme", ACME, "--management", CA_MANAGEMENT, "--dns", CA_DNS,
            "--edge-host", "127.0.0.1", "--edge-port", EDGE, "--ready-fd", 1]))
        self.serve("--public", SERVER, "--domain", f"homes.hearth.test:{EDGE}")
        for name, flags in (("replaced-invitation", []), ("invitation", ["--replace"])):
            (self.folder / name).write_bytes(
                self.run("serve", "invite", *flags, "--data", "server"))
        self.joining = ["--join", "invitation"]
        self.logged("ca", "ready")
        shutil.copy(ca / "current_root.pem", self.folder / "root.pem")

    def add_media(self):
        media = self.media
        for hertz, (name, tags) in enumerate(TRACKS.items(), 440):
            (self.work / "tags").write_text(";FFMETADATA1\n" + "".join(
                f"{key}={value}\n".replace(";", "\\;") for key, value in tags.items()))
            make(media / name, [f"sine={hertz}:d=2:r=16000"],
                 f"-i {self.work}/tags -map_metadata 1")
        make(media / "Music/Årstider/cover.jpg", ["testsrc2=s=64x64"], "-frames:v 1")
        (media / "Music/Road.m3u").write_text("Песня.ogg\nÅrstider/1.flac\n")
        make(media / "Films/Holiday.mp4", ["testsrc2=s=96x64:r=5:d=3", "sine=d=3:r=16000"])
        (media / "Films/Holiday.en.srt").write_text("1\n00:00:00,500 --> 00:00:02,000\nHello\n")
        make(media / "Photos/Été/Shore.jpg", ["mandelbrot=s=96x64"], "-frames:v 1")
        for number, file in enumerate(sorted(media.rglob("*"))):
            os.utime(file, (1_600_000_000 + number,) * 2)  # A tar file rounds nanoseconds.

    def api(self, name, path, method="GET", body=None):
        """Asks the gateway of the person `name` about Ann's home."""
        token = (self.folder / f"{name}-gateway/token").read_text().strip()
        status, _, answer = plain_request(
            int(HTTP[f"{name}-gateway"].split(":")[1]), f"/api/v1/homes/{self.home}/{path}",
            {"Authorization": f"Bearer {token}"}, method, body and json.dumps(body))
        assert status < 300, (name, method, path, status, answer)
        return json.loads(answer or "{}")

    def at_home(self, *arguments):
        return json.loads(self.run("client", *arguments, "--to", "http://127.0.0.1:24370",
                                   "--token-file", "home/token", "--json"))

    def https(self, path, headers=None, method="GET", body=None):
        """Status, header fields and body of one request through the edge."""
        context = ssl.create_default_context(cafile=self.folder / "root.pem")
        context.verify_flags |= NO_CHECK_TIME  # The stored certificate will expire.
        home = urllib.parse.urlsplit(self.url)
        with contextlib.closing(http.client.HTTPConnection(home.netloc)) as connection:
            with socket.create_connection(("127.0.0.1", EDGE), PATIENCE) as plain:
                connection.sock = context.wrap_socket(plain, server_hostname=home.hostname)
            connection.request(method, path.removeprefix(self.url), body, headers or {})
            answer = connection.getresponse()
            head = {name.lower(): value for name, value in answer.getheaders()}
            return answer.status, head, answer.read()

    def wait_until_reachable(self):
        """Waits until both gateways and the edge reach the home."""
        def is_served():
            self.url = self.at_home("https", "status").get("url")
            with contextlib.suppress(OSError):
                return self.url and self.https("/")[0] == 200
            return False

        self.scanned("bob-gateway")
        self.home = self.scanned("ann-gateway")["id"]
        wait_for("the home at the edge", is_served, pause=0.3)

    def resume(self):
        """Starts the server and the households on the folders that are there."""
        self.serve()
        self.start(*HOUSEHOLDS)
        self.wait_until_reachable()

    def populate(self):
        super().populate()
        self.person("ann", "share", "create", "Attic:Films", "--to", "bob", "--yes")
        self.at_home("https", "on")
        self.wait_until_reachable()
        wait_for("both shares", lambda: len(self.api("bob", "items")["items"]) == 2, pause=0.3)
        ids = {item["title"]: item["id"] for view in ("tracks", "films", "photos", "albums")
               for item in self.api("ann", f"views/{view}")["items"]}
        ids["artist"] = self.api("ann", "views/artists")["items"][0]["id"]
        self.add_personal_data(ids)
        self.add_grants(ids)

    def add_personal_data(self, ids):
        spring, summer, song, film = map(
            ids.get, ("Frühling", "Été <live>", "Песня", "Holiday"))
        kept, deleted = (
            self.api("ann", "playlists", "POST", {"name": name, "items": [song]})["id"]
            for name in ("Sunday", "Deleted"))
        for name, method, path, body in [
            ("ann", "PUT", f"playlists/{kept}/items", {"items": [summer, song]}),
            ("ann", "POST", f"playlists/{kept}/items", {"items": [ids["Årstider"]]}),
            ("ann", "PATCH", f"playlists/{kept}", {"name": "Montag früh"}),
            ("ann", "DELETE", f"playlists/{deleted}", None),
            *(("ann", "PUT", f"items/{item}/favourite", None)
              for item in (spring, song, ids["Årstider"], ids["artist"], ids["Shore"])),
            ("ann", "DELETE", f"items/{song}/favourite", None),
            *(("ann", "POST", f"items/{item}/plays", None) for item in (spring, spring, song)),
            ("ann", "PUT", f"items/{summer}/position", {"positionMs": 700}),
            ("ann", "PUT", f"items/{film}/position", {"positionMs": 1200}),
            ("ann", "PUT", "queue", {"items": [song, spring], "index": 1, "positionMs": 300}),
            ("bob", "POST", "playlists", {"name": "Evening", "items": [film]}),
            ("bob", "PUT", f"items/{film}/favourite", None),
            ("bob", "POST", f"items/{film}/plays", None),
            ("bob", "PUT", f"items/{film}/position", {"positionMs": 2100}),
            ("bob", "PUT", "queue", {"items": [film]}),
        ]:
            self.api(name, path, method, body)

    def add_grants(self, ids):
        def link(name, item, **more):
            made = self.api("ann", "links", "POST", {"item": ids[item], **more})
            self.credentials[f"link {name}"] = made["url"].rsplit("/", 1)[1]
            return made["id"]

        link("expired", "Shore", expiresInS=1)
        link("film", "Holiday")
        link("album", "Årstider", expiresInS=7 * DAY)
        self.api("ann", f"links/{link('revoked', 'Песня')}", "DELETE")
        page = {"Hearth-Page": "1", "Origin": self.url}
        for person, name in (("ann", "owner"), ("bob", "guest"), ("ann", "revoked")):
            url = self.api(person, "logins/invitations", "POST")["url"]
            wish = json.dumps({"invitation": url.rsplit("/", 1)[1], "name": name})
            cookie = self.https("/api/v1/session", page, "POST", wish)[1]["set-cookie"]
            self.credentials[f"login {name}"] = cookie.split(";")[0]
            app = self.api(person, "app-passwords", "POST", {"name": name})
            self.credentials[f"app {name}"] = [app["user"], app["password"]]
        for path, key in (("logins", "logins"), ("app-passwords", "appPasswords")):
            (grant,) = (each for each in self.api("ann", path)[key] if each["name"] == "revoked")
            self.api("ann", f"{path}/{grant['id']}", "DELETE")
        wait_for("the link's expiry", lambda: self.use("link expired") == 410, pause=0.5)

    def use(self, label):
        """Returns what a credential shows through the edge, or the code of its refusal."""
        kind, secret = label.split()[0], self.credentials[label]
        if kind == "app":
            app = App(self.https, *secret)
            # A playlist's `changed` is the time of the request.
            return app.error("ping") or {
                "playlists": without(app.call("getPlaylists")["playlists"]["playlist"], "changed"),
                **{name: app.get(name) for name in ("getStarred2", "getBookmarks", "getPlayQueue")}}
        headers, path = {}, f"/api/v1/shared/{secret}"
        if kind == "login":
            headers, path = {"Cookie": secret}, f"/api/v1/homes/{self.home}/views/favourites"
        status, _, body = self.https(path, headers)
        if status != 200:
            return status
        shown = json.loads(body)
        if kind == "link" and shown["item"]["kind"] == "container":
            shown = json.loads(self.https(f"{path}/items")[2])
        items = shown["items"] if "items" in shown else [shown["item"]]
        return [{"title": item["title"], "sha256": sha256(self.https(item["mediaUrl"], headers)[2])}
                for item in items if "mediaUrl" in item]

    def refusals(self):
        return {label: answer for label in self.credentials
                if isinstance(answer := self.use(label), int)}

    def catalogue(self, name):
        """Returns every view with its containers, some searches, and the details of each file."""
        def listing(path):
            items = self.api(name, path)["items"]
            for item in items:
                if item["kind"] == "container":
                    item["children"] = [
                        each["title"]
                        for each in self.api(name, f"items?parent={item['id']}")["items"]]
            return items

        views = {view["name"]: listing(f"views/{view['name']}")
                 for view in self.api(name, "views")["views"]}
        return {"views": views, "queue": self.api(name, "queue"),
                "found": {word: [item["title"] for item
                                 in listing(f"search?q={urllib.parse.quote(word)}")]
                          for word in SEARCHES},
                "details": [self.api(name, f"items/{item['id']}")
                            for view in ("tracks", "films", "photos") for item in views[view]]}

    def report(self):
        """Returns all that is stored. Grants are listed first, because a use changes them."""
        kinds = ("logins", "links", "app-passwords")
        grants = {name: {kind: self.api(name, kind) for kind in kinds} for name in ("ann", "bob")}
        return unsigned({
            "households": self.content(), "https": self.at_home("https", "status"),
            "grants": grants, "catalogue": {name: self.catalogue(name) for name in grants},
            "edge": {label: self.use(label) for label in self.credentials}})
