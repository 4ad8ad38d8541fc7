"""A home with personal data and credentials, for the tests of backups, damage and full disks."""

import http.client
import json
import re
import shutil
import struct
import urllib.parse
import zlib

from cluster import MEDIA, free_port
from harness import Home, Site, plain_request
from suite import PATIENCE

ALBUM = MEDIA / "Music/The Test Tones/First Light"
HEADER, FILE, STORED = 1, 2, 3


def flip(file, bit):
    data = bytearray(file.read_bytes())
    data[bit // 8] ^= 1 << bit % 8
    file.write_bytes(data)


def flip_text(folder, text, find=bytes.rindex):
    """Damages every table of the log where it holds `text`. Rows come after records."""
    tables = [file for file in (folder / "log").glob("*.sst") if text in file.read_bytes()]
    assert tables, text
    for file in tables:
        flip(file, 8 * find(file.read_bytes(), text))


def amid_rows(data, text):
    """For `flip_text`: a place among the catalogue's rows, away from the blocks that it shares with
    other streams. The rows have `text` as often as the records before them, or more often."""
    places = [found.start() for found in re.finditer(re.escape(text), data)]
    return places[len(places) * 2 // 3]


def contents(folder):
    return {file: file.read_bytes() for file in folder.rglob("*") if file.is_file()}


def crc32c(data, crc):
    crc ^= 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ 0x82F63B78 * (crc & 1)
    return crc ^ 0xFFFFFFFF


def read_entries(file):
    """The entries of a backup as docs/dev/formats/backup.md describes them."""
    data, entries = file.read_bytes()[16:], []
    while data:
        size, = struct.unpack_from("<I", data)
        frame, data = zlib.decompress(data[12:12 + size]), data[16 + size:]
        while frame:
            kind, key, value = struct.unpack_from("<BII", frame)
            entries.append((kind, frame[9:9 + key], frame[9 + key:9 + key + value]))
            frame = frame[9 + key + value:]
    return entries


def write_entries(file, entries, version=1):
    parts, data, crc = [b"HEARTHBK" + struct.pack("<I", version)], b"", 0
    for some in (entries[:1], entries[1:], []):
        frame = b"".join(struct.pack("<BII", kind, len(key), len(value)) + key + value
                         for kind, key, value in some)
        packed = zlib.compress(frame)
        parts += [struct.pack("<II", len(packed), len(frame)), packed]
    for part in parts:
        crc = crc32c(part, crc)
        data += part + struct.pack("<I", crc)
    file.write_bytes(data)


class PublicHome(Home):
    """A home with a public address on the loopback, and ways to fill it and to look into it."""

    def __init__(self, folder):
        self.public = free_port()
        super().__init__(folder, "--https", "--public-url", "https://music.example",
                         "--public-listen", f"127.0.0.1:{self.public}")

    def try_up(self):
        """None if the home starts and scans, else what it said."""
        try:
            self.up().settle()
        except (AssertionError, OSError, http.client.HTTPException):
            assert self.process.wait(timeout=PATIENCE) > 0, self.log()
            return self.log().splitlines()[-1]
        return None

    def add_playlist(self, name, status=201):
        tracks = [track["id"] for track in self.view("tracks")[:2]]
        return self.call("POST", "playlists", {"name": name, "items": tracks}, status)

    def personal(self):
        """The titles in each playlist, and those of the favourites."""
        lists = {each["title"]: self.call("GET", f"items?parent={each['id']}")["items"]
                 for each in self.view("playlists")}
        return {name: [item["title"] for item in items]
                for name, items in {**lists, "favourites": self.view("favourites")}.items()}

    def ask(self, *words):
        """Names the API, because this computer may also run commands as a device of the account."""
        return super().ask(*words, "--to", self.page.origin, "--token-file", self.data / "token")

    def at_public(self, url, cookie="", body=None):
        parts = urllib.parse.urlsplit(url)
        headers = {"Host": "music.example", "Cookie": f"__Host-hearth={cookie}",
                   "Hearth-Page": "1", "Content-Type": "application/json"}
        return plain_request(self.public, f"{parts.path}?{parts.query}", headers,
                             "POST" if body else "GET", body and json.dumps(body))

    def sign_in(self, **holder):
        """Returns a new login at the public address, with its `cookie`."""
        known = {each["id"] for each in self.call("GET", "logins")["logins"]}
        url = self.call("POST", "logins/invitations", holder or None, 201)["url"]
        head = self.at_public("/api/v1/session", body={"invitation": url.rsplit("/", 1)[1]})[1]
        login, = (each for each in self.call("GET", "logins")["logins"] if each["id"] not in known)
        return {**login, "cookie": re.search(r"=(\w+);", head["set-cookie"])[1]}

    def grant(self, name):
        """Makes a login, a link and an app password."""
        return {"login": self.sign_in(),
                "link": self.call("POST", "links", {"item": self.view("tracks")[0]["id"]}, 201),
                "app-password": self.call("POST", "app-passwords", {"name": name}, 201)}

    def revoke(self, grants):
        for kind, grant in grants.items():
            self.call("DELETE", f"{kind}s/{grant['id']}", status=204)

    def admits(self, grants):
        """How many of the three work."""
        app = grants["app-password"]
        ping = f"/rest/ping?u={app['user']}&p={app['password']}&v=1.16.1&c=t"
        return sum([self.at_public("/api/v1/homes", grants["login"]["cookie"])[0] == 200,
                    self.at_public(grants["link"]["mediaUrl"])[0] == 200,
                    b'status="ok"' in self.at_public(ping)[2]])

    def backups(self):
        return json.loads(self.operate("backup", "ls", "--json"))["backups"]

    def back_up(self):
        """Makes the backup that a restore without a file takes."""
        (self.data / "backups").mkdir(exist_ok=True)
        self.operate("backup", "create", self.data / "backups/by-hand.hearth-backup")
        return self.data / "backups/by-hand.hearth-backup"

    def finding(self, step):
        report = json.loads(self.attempt("doctor", "--json", "--data", self.data).stdout)
        return next((f"{each['detail']}: {each['remedy']}" for each in report["steps"]
                     if each["step"] == step), "")


class HomeTest(Site):
    home_type = PublicHome

    def setUp(self):
        self.music = shutil.copytree(ALBUM, self.work / "Music")
        self.pc = self.home("pc")

    def joining(self):
        """Starts a server, and returns the flags that make a home its member."""
        return "--join", self.serve(), "--account", "ann"

    def live(self, *flags):
        """Leaves a running home that has changed, and revoked access, since `self.backup`."""
        pc = self.pc.up(*(flags or ["--standalone"]), "--media", self.music).settle()
        pc.said("backup.made")
        pc.add_playlist("Early")
        pc.ask("library", "favourite", pc.view("tracks")[-1]["id"])
        self.kept, self.revoked = pc.grant("kept"), pc.grant("revoked")
        self.early, self.backup = pc.personal(), pc.back_up()
        pc.add_playlist("Late")
        pc.revoke(self.revoked)
        self.late = pc.personal()
        self.assert_has(pc, self.late, kept=3)
        return pc

    def assert_has(self, pc, personal, kept, revoked=0):
        self.assertEqual((pc.personal(), pc.admits(self.kept), pc.admits(self.revoked)),
                         (personal, kept, revoked))
