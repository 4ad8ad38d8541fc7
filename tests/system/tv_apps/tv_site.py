"""A standalone home with a LAN address and a public one, a library, and a Jellyfin app."""

import json
import urllib.parse

from access.family_site import make_song
from ffmpeg_tools import make, tone
from harness import Site, plain_request
from outputs.proxied_home import HOST, ProxiedHome
from tv_apps.sdk_types import check_answer

SECOND = 10_000_000
FILMS, EPISODES = ["The Ferry", "Old Mill", "Zoo"], ["Pilot", "Fog", "Ice", "End"]
FERRY = "Kids/The Ferry (2001)/The Ferry (2001)"
# The films are red, and blue from their 40th second.
PICTURE = "color=red:s=160x90:r=5:d=60,drawbox=c=blue:t=fill:enable='gte(t,40)'"
H264 = "-preset veryfast -g 10 -pix_fmt yuv420p"
PROFILE = {
    "DirectPlayProfiles": [
        {"Type": "Video", "Container": "mp4,mkv", "VideoCodec": "h264", "AudioCodec": "aac,ac3"},
        {"Type": "Audio", "Container": "mp3"}],
    "TranscodingProfiles": [{"Type": "Video", "Container": "ts", "Protocol": "hls",
                             "VideoCodec": "h264", "AudioCodec": "aac"}]}


def make_library(media):
    make(media / f"{FERRY}.mkv", [PICTURE, tone(300, 60), tone(1000, 60)],
         f"-map 0 -map 1 -map 2 {H264} -c:a ac3 -metadata:s:a:0 language=eng "
         "-metadata:s:a:1 language=ger")
    make(media / f"{FERRY}-poster.jpg", ["color=lime:s=600x900"], "-frames 1")
    make(media / f"{FERRY}-trailer.mp4", ["color=s=64x36:d=1"], H264)
    (media / f"{FERRY}.nfo").write_text(
        "<movie><title>The Ferry</title><genre>Drama</genre><rating>7.5</rating><mpaa>PG</mpaa>"
        "<plot>A \"boat\".</plot><actor><name>Ann Lee</name><role>Captain</role></actor></movie>")
    make(media / "Kids/Old Mill (1990).avi", [PICTURE, tone(500, 60)], "-c:v mpeg4 -c:a mp2")
    for film in (FERRY, "Kids/Old Mill (1990)"):
        (media / f"{film}.en.srt").write_text("1\n00:00:41,000 --> 00:00:59,000\nLand\n")
    for height in (180, 90):
        make(media / f"Private/Zoo (2010)/Zoo (2010) - {height * 12}p.mp4",
             [f"color=s={height * 16 // 9}x{height}:r=5:d=20"], H264)
    chapters = media.parent / "chapters.txt"
    chapters.write_text(";FFMETADATA1\n" + "".join(
        f"[CHAPTER]\nTIMEBASE=1/1\nSTART={start}\nEND={end}\ntitle={title}\n"
        for start, end, title in ((0, 20, "Intro"), (20, 300, "Story"))))
    for season, episode, title in ((1, 1, "Pilot"), (1, 2, "Fog"), (2, 1, "Ice"), (2, 2, "End")):
        make(media / f"Kids/Harbour/Season {season}/Harbour S0{season}E0{episode} {title}.mkv",
             [f"color=0x{season}{episode}0000:s=64x36:r=2:d=300"], f"-i {chapters} {H264}")
    for track, name in enumerate(("Tide.mp3", "Anchor.flac"), 1):
        make_song(media / "Private/Shore" / name, 300 * track, title=name.split(".")[0],
                  album="Shore", artist="Ann", track=track, genre="Folk")
    return media


def make_large(path, size):
    """An MP4 film that a sparse box of free space fills up to `size` bytes."""
    with make(path, ["color=s=64x36:r=1:d=30"], H264).open("ab") as file:
        file.write((size - file.tell()).to_bytes(4) + b"free")
        file.truncate(size)


class TvApp:
    """Each JSON answer is checked against the SDK's types."""

    def __init__(self, port, host=None):
        self.port, self.token, self.grant = port, "", {}
        self.headers = {"Host": host} if host else {}

    def fetch(self, url, method="GET", body=None, **headers):
        """Without the token, as players and picture loaders ask."""
        return plain_request(self.port, url, {**self.headers, **headers}, method,
                             None if body is None else json.dumps(body))

    def call(self, path, method="GET", body=None, status=None, **query):
        header = f'MediaBrowser Client="Test", Device="Den%20TV", Token="{self.token}"'
        got, _, text = self.fetch(f"/{path}?{urllib.parse.urlencode(query, doseq=True)}", method,
                                  body, Authorization=header)
        assert got == status if status else got < 300, (path, query, got, text[:300])
        answer = json.loads(text or "null")
        if got == 200:
            check_answer(method, f"/{path}", answer)
        return answer

    def names(self, path="Items", **query):
        return [item["Name"] for item in self.call(path, **query)["Items"]]

    def source(self, item, profile=PROFILE, **options):
        """The first of the sources that the app is offered for playing an item."""
        return self.call(f"Items/{item}/PlaybackInfo", "POST",
                         {"DeviceProfile": profile, **options})["MediaSources"][0]

    def ids(self):
        items = self.call("Items", recursive=True)["Items"] + self.call("UserViews")["Items"]
        return {item["Name"]: item["Id"] for item in items}


class JellyfinHome(ProxiedHome):
    """After `up`, its library has settled, and `lan` is the port of its LAN address."""

    def __init__(self, folder, *flags):
        super().__init__(folder, "--name", "Attic", "--lan", "lo", *flags)
        self.lan = None

    def up(self, *flags):
        super().up(*flags).settle()
        self.lan = urllib.parse.urlsplit(self.page.get("lan")["url"]).port
        return self

    def rescan(self, *, gauge=True, tiles=False):
        """The cases share a home that has served content, so its tiles would pause."""
        return super().rescan(gauge=gauge, tiles=tiles)

    def item(self, title, view="films"):
        return next(each for each in self.view(view) if each["title"] == title)

    def stranger(self):
        """An app at the public address that has not signed in."""
        return TvApp(self.public.port, HOST)

    def app(self, in_lan=False, person=None):
        """An app that has signed in by a code."""
        app, holder = TvApp(self.lan) if in_lan else self.stranger(), self.holder(person)
        asked = app.call("QuickConnect/Initiate", "POST")
        app.grant = self.call("POST", "logins/approve", {"code": asked["Code"], **holder})
        app.token = app.call("Users/AuthenticateWithQuickConnect", "POST",
                             {"secret": asked["Secret"]})["AccessToken"]
        return app


class TvSite(Site):
    """Its cases share `home`, whose library `make_media` writes."""

    flags = ("--log-level", "debug")
    make_media = staticmethod(make_library)

    @classmethod
    def setUpClass(cls):
        cls.home = JellyfinHome(cls.work, *cls.flags)
        cls.addClassCleanup(cls.home.stop)
        cls.make_media(cls.home.media)
        cls.home.up()
