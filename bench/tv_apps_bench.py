"""The home's CPU time for the Jellyfin API and for its own. See tv_apps_bench.sh."""

import contextlib
import http.client
import json
import os
import re
import resource
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

from ffmpeg_tools import make, output_of
from tv_apps.tv_site import H264, JellyfinHome, make_large

FILMS, ROUNDS, GB = 10_000, 9, 10**9


class Client:
    """One connection to the LAN address, with the owner's login and an app's token."""

    def __init__(self, home: JellyfinHome) -> None:
        self.home = home
        self.link = http.client.HTTPConnection("127.0.0.1", home.lan)
        self.headers = {"Hearth-Page": "1", "Content-Type": "application/json"}
        invitation = home.call("POST", "logins/invitations", {"lan": True})["url"].split("/")[-1]
        answer = self.send("/api/v1/session", {"invitation": invitation})
        answer.read()
        self.headers["Cookie"] = answer.headers["set-cookie"].split(";")[0]
        self.become_new_app()

    def become_new_app(self) -> None:
        password = self.home.call("POST", "app-passwords", {"name": "TV"})["password"]
        signed_in = self.json("/Users/AuthenticateByName", {"Pw": password})
        self.headers["X-Emby-Token"] = signed_in["AccessToken"]

    def send(self, url: str, body: object = None) -> http.client.HTTPResponse:
        self.link.request("GET" if body is None else "POST", re.sub(r"^http://[^/]*", "", url),
                          None if body is None else json.dumps(body), self.headers)
        answer = self.link.getresponse()
        assert answer.status < 300, (url, answer.read())
        return answer

    def json(self, url: str, body: object = None) -> Any:
        return json.load(self.send(url, body))

    def cpu_ms(self, urls: list[str], repeats: int) -> float:
        def spent() -> float:
            assert self.home.process
            threads = Path(f"/proc/{self.home.process.pid}/task").glob("*/schedstat")
            return sum(int(each.read_text().split()[0]) for each in threads) / 1e6

        before = spent()
        for url in urls * repeats:
            answer = self.send(url)
            while answer.read(1 << 20):
                pass
        return (spent() - before) / repeats

    def compare(self, what: str, urls: list[str], peers: list[str], repeats: int) -> None:
        self.cpu_ms(urls + peers, 1)
        rounds = [(self.cpu_ms(urls, repeats), self.cpu_ms(peers, repeats)) for _ in range(ROUNDS)]
        report(what, statistics.median(own for own, _ in rounds),
               statistics.median(peer for _, peer in rounds))

    def poster_ms(self) -> float:
        film = self.json("/Items?includeItemTypes=Movie&searchTerm=Large")["Items"][0]["Id"]
        del self.headers["X-Emby-Token"]
        urls = [f"/Items/{film}/Images/Primary?maxWidth=200"]
        return statistics.median(self.cpu_ms(urls, 200) for _ in range(ROUNDS))


def report(what: str, own_ms: float, peer_ms: float) -> None:
    print(f"{what}: {own_ms:.2f} ms beside {peer_ms:.2f} ms, ratio {own_ms / peer_ms:.2f}")


def make_films(media: Path) -> None:
    small = make(media.parent / "small.mkv", ["color=s=64x36:r=1:d=30", "sine=d=0.2"], H264)
    make(media / "Large (2000)-poster.jpg", ["testsrc2=s=600x900"], "-frames 1")
    film = small.read_bytes()
    make_large(media / "Large (2000).mp4", GB)
    for number in range(1, FILMS):
        name = f"Film {number:05} ({1950 + number % 70})"
        (media / name).mkdir()
        (media / name / f"{name}.mkv").write_bytes(film + name.encode())
        (media / name / f"{name}.nfo").write_text(
            f"<movie><plot>{'Things happen. ' * 20}</plot><genre>Drama</genre></movie>")
    for series in range(20):
        (media / f"Series {series}").mkdir()
        for episode in (1, 2):
            name = f"Series {series}/Series {series} S01E0{episode}.mkv"
            (media / name).write_bytes(film + name.encode())


def measure_api(home: JellyfinHome) -> None:
    make_films(home.media)
    home.up()
    client, own = Client(home), f"/api/v1/{home.base}/views/"
    for film in home.call("GET", "views/films?limit=12")["items"]:
        home.call("PUT", f"items/{film['id']}/position", {"positionMs": 9000})
    for episode in client.json("/Items?includeItemTypes=Episode")["Items"][::2]:
        client.json(f"/UserPlayedItems/{episode['Id']}", {})
    films, series = client.json("/UserViews")["Items"]
    assert films["ChildCount"] == FILMS, films
    page = f"/Items?parentId={films['Id']}&sortBy=SortName&startIndex=5000&limit=100"
    own_page = [f"{own}films?offset=5000&limit=100"]
    client.compare("100 films", [page], own_page, 30)
    client.compare("100 films with their tracks", [f"{page}&fields=MediaSources"], own_page, 30)
    client.compare("100 films of one letter", [f"{page}&nameStartsWith=F"], own_page, 30)
    every = f"/Items?parentId={films['Id']}&limit=100"
    # The library keeps 32 filtered lists, so none of these is found there.
    starts = [f"{every}&nameStartsWith=Film+{number:03}" for number in range(1, 41)]
    client.compare("40 first pages of a letter", starts, own_page * 40, 1)
    client.compare("100 random films", [f"{every}&sortBy=Random"], own_page, 30)
    client.compare("100 films of one year", [f"{every}&years=1960"], own_page, 30)
    years = [f"{every}&years={year}" for year in range(1961, 2001)]
    client.compare("40 first pages of a year", years, own_page * 40, 1)
    client.compare("the menu of filters", [f"/Items/Filters?parentId={films['Id']}"], own_page, 10)
    client.compare(
        "the start page",
        ["/UserViews", "/UserItems/Resume?mediaTypes=Video&limit=20", "/Shows/NextUp?limit=20",
         *(f"/Items/Latest?parentId={each['Id']}&limit=20" for each in (films, series))],
        ["/api/v1/homes", f"{own}resume?limit=20", f"{own}next-up?limit=20",
         *(f"{own}{view}?sort=-added&limit=20" for view in ("films", "series"))], 30)
    large = client.json("/Items?includeItemTypes=Movie&searchTerm=Large")["Items"][0]["Id"]
    client.compare("a GB of an original", [f"/Videos/{large}/stream?static=true"],
                   [client.json(f"{own}films?sort=-size&limit=1")["items"][0]["mediaUrl"]], 2)
    with_one = client.poster_ms()
    for _ in range(99):
        client.become_new_app()
    report("a poster with 100 app passwords and with one", client.poster_ms(), with_one)


def measure_conversion(home: JellyfinHome) -> None:
    """Plays until the home takes its cheaper settings, and runs both of its commands again."""
    second = make(home.media.parent / "second.mkv",
                  ["testsrc2=s=1920x1080:r=24:d=1,noise=alls=8:allf=t,scale=3840:2160"],
                  "-pix_fmt yuv420p10le -c:v libx265 -preset superfast -b:v 50M -maxrate 50M "
                  "-bufsize 10M -x265-params log-level=none:sao=1 -color_primaries bt2020 "
                  "-color_trc smpte2084 -colorspace bt2020nc")
    home.media.mkdir()
    film, short = home.media / "Sun (2020).mkv", second.with_name("short.mkv")
    for path, loops in ((film, "39"), (short, "3")):
        output_of(["ffmpeg", "-stream_loop", loops, "-i", second, "-c", "copy", path])
    os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})  # One core is too slow for it.
    home.up()
    client = Client(home)
    url = client.json(f"/api/v1/{home.base}/views/films")["items"][0]["hlsUrl"]
    commands: list[str] = []
    for segment in re.findall(r"segment\.ts.*", client.send(url).read().decode()):
        client.send(urljoin(url, segment)).read()
        if "transcode.slow" in home.said("transcode.started").string:
            break
    client.send(urljoin(url, client.send(url).read().decode().split("#EXTINF")[1].split()[1]))
    for line in home.said("superfast").string.splitlines():
        if "transcode.started" in line:
            commands.append(json.loads(line)["msg"])
    home.stop()

    def cpu_ms(command: str) -> float:
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        with short.open("rb") as source:
            subprocess.run(command.split(), stdin=source, stdout=subprocess.DEVNULL, check=True)
        return float(sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before) * 1000 / 4

    report(f"a second of 4K HDR HEVC at {second.stat().st_size * 8 // 10**6} Mbit/s to 1080p",
           cpu_ms(commands[-1]), cpu_ms(commands[0]))


def main() -> None:
    parts = {"api": (measure_api, "info"), "convert": (measure_conversion, "debug")}
    for name in sys.argv[1:] or parts:
        measure, level = parts[name]
        with tempfile.TemporaryDirectory(prefix="hearth-") as work, contextlib.ExitStack() as stack:
            home = JellyfinHome(Path(work), "--log-level", level)
            stack.callback(home.stop)
            measure(home)


if __name__ == "__main__":
    main()
