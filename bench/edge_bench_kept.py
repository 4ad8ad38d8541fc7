"""What it costs a phone to keep a large collection and a feature film, behind nginx on loopback.

The songs are short, and twelve make an album with a cover. The app keeps 1,200 of them, album by
album. For 10,000, the store's records are then repeated under new ids. CPU time and bytes read are
those of all of Chromium's processes. Requests and their bytes are from nginx's log. The line is
dead while nginx is frozen, and aeroplane mode is the browser's own.
"""

import os
import signal
import statistics
import time
import uuid
from collections.abc import Callable
from pathlib import Path
from typing import Any

from away_proxy import ProxiedHome
from browsers import chromium
from dlna_bench import report
from ffmpeg_tools import make
from library.catalogue.media_bytes import id3v2
from machine import run

STEPS = Path(__file__).resolve().with_name("edge_bench_kept_steps.mjs")
ROUNDS = int(os.environ.get("HEARTH_BENCH_ROUNDS", "5"))
SOME_SONGS, MANY_SONGS, ALBUM_SONGS = 1200, 10_000, 12
FILM_S, CLIP_S, HIDDEN_S = 7200, 20, 300
Steps = Callable[..., Any]


def show(metric: str, value: float) -> None:
    print(f"{metric:48}{value:9.2f}{'-':>9}{'-':>7}{1:7}", flush=True)


def make_songs(media: Path) -> None:
    sound = make(media.parent / "song.mp3", ["sine=r=8000:d=2"], "-id3v2_version 0").read_bytes()
    cover = make(media.parent / "cover.jpg", ["testsrc2=s=300x300"], "-frames 1").read_bytes()
    for number in range(SOME_SONGS):
        album, track = divmod(number, ALBUM_SONGS)
        folder = media / str(album)
        if track == 0:
            folder.mkdir(parents=True)
            (folder / "cover.jpg").write_bytes(cover)
        tags = id3v2((b"TIT2", b"\0Song %d" % number), (b"TALB", b"\0Some %d" % album),
                     (b"TPE1", b"\0Artist %d" % (album // 4)), (b"TRCK", b"\0%d" % (track + 1)))
        (folder / f"{track}.mp3").write_bytes(tags + sound)
    (media / "Pair").mkdir()
    (media / "Pair/cover.jpg").write_bytes(cover)
    for track in (1, 2):
        make(media / f"Pair/{track}.mp3", [f"sine=f={track}00:r=8000:d=240"],
             f"-metadata album=Pair -metadata track={track}")


def requests_during(site: Any, work: Callable[[], object]) -> list[list[str]]:
    log = site.work / "access.log"
    before = len(log.read_text().splitlines())
    work()
    return [line.split() for line in log.read_text().splitlines()[before:]]


def measure_pair(site: Any, browser: Steps, pair: str, nginx: int) -> None:
    browser("playHidden", pair)
    asked = requests_during(site, lambda: time.sleep(HIDDEN_S))
    others = [path for *_, method, path in asked if method != "PUT" and "/plays" not in path]
    show("Hidden page, other requests an hour", len(others) * 3600 / HIDDEN_S)
    show("Hidden page, plays and places an hour", (len(asked) - len(others)) * 3600 / HIDDEN_S)
    os.kill(nginx, signal.SIGSTOP)
    try:
        report("Opening Albums, dead line, ms (aeroplane mode)",
               [(browser("start", "albums", False)["ms"], browser("start", "albums", True)["ms"])
                for _ in range(ROUNDS)])
    finally:
        os.kill(nginx, signal.SIGCONT)


def measure_songs(site: Any, browser: Steps, nginx: int) -> None:
    def found(query: str) -> list[Any]:
        return list(site.pc.call("GET", f"search?limit=500&{query}")["items"])

    def starts() -> list[float]:
        return [browser("start", "", True)["cpuMs"] for _ in range(ROUNDS + 1)][1:]

    (pair,) = found("view=albums&q=Pair")
    browser("keep", [pair])
    measure_pair(site, browser, pair["id"], nginx)
    few = statistics.median(starts())
    browser("keep", found("view=albums&q=Some"))
    browser("loseContact")
    asked = requests_during(site, lambda: browser("regainContact"))
    show("Learning that 1,200 songs are unchanged, kB",
         sum(int(sent) + int(received) for sent, received, *_ in asked) / 1000)
    report("Offline start, 1,200 songs, CPU ms (2 songs)", [(each, few) for each in starts()])
    browser("repeatAlbums", (MANY_SONGS - SOME_SONGS) // ALBUM_SONGS + 1)
    report("Offline start, 10,000 songs, CPU ms (2 songs)", [(each, few) for each in starts()])


def make_tagged_songs(media: Path) -> None:
    """Albums with the tags that Picard writes, and one of ten files of 5.76 MB."""
    sound = make(media.parent / "song.mp3", ["sine=r=8000:d=2"], "-id3v2_version 0").read_bytes()
    for number in range(SOME_SONGS):
        album, track = divmod(number, ALBUM_SONGS)
        ids = {"Album Id": album, "Release Group Id": album, "Artist Id": album // 4,
               "Album Artist Id": album // 4, "Release Track Id": number}
        own = [(b"TXXX",
                f"\0MusicBrainz {name}\0{uuid.uuid5(uuid.NAMESPACE_OID, f'{name}{of}')}".encode())
               for name, of in ids.items()]
        tags = id3v2((b"TIT2", b"\0The Song %d" % number), (b"TALB", b"\0The Album %d" % album),
                     (b"TPE1", b"\0The Artist %d" % (album // 4)), (b"TRCK", b"\0%d" % (track + 1)),
                     (b"TCON", b"\0Folk"), (b"TYER", b"\0%d" % (1960 + album % 60)), *own)
        (media / str(album)).mkdir(parents=True, exist_ok=True)
        (media / f"{album}/{track}.mp3").write_bytes(tags + sound)
    sound = make(media.parent / "long.mp3", ["anoisesrc=d=180:c=pink:r=44100"],
                 "-ac 2 -b:a 256k -id3v2_version 0").read_bytes()
    (media / "Long").mkdir()
    for track in range(1, 11):
        tags = id3v2((b"TALB", b"\0Long"), (b"TPE1", b"\0Ann"), (b"TRCK", b"\0%d" % track))
        (media / f"Long/{track}.mp3").write_bytes(tags + sound)


def measure_costs(site: Any, browser: Steps) -> list[float]:
    """The bytes of a search and of a first song, and the time until that song sounds."""
    def sent(asked: list[list[str]], part: str) -> float:
        return sum(int(size) for _, size, _, path in asked if part in path) / 1000

    (album,) = site.pc.call("GET", "search?view=albums&q=Long")["items"]
    song = site.pc.call("GET", f"items?parent={album['id']}")["items"][0]["id"]
    waits: list[float] = []
    searched = requests_during(site, lambda: browser("search", "the"))
    played = requests_during(site, lambda: waits.append(browser("playAhead", album["id"])))
    return [sent(searched, "/search?"), sent(played, f"/{song}"), waits[0]]


def measure_bytes(work: Path) -> None:
    """The peer is the last release. Each round has a new browser, which has stored nothing."""
    work.mkdir(parents=True)
    make_tagged_songs(work / "Media")
    rounds: list[list[list[float]]] = [[], []]
    for number in range(2 * ROUNDS):
        (folder := work / str(number)).mkdir()
        site = ProxiedHome(folder)
        site.pc.program = os.environ["HEARTH_OLD_PROGRAM" if number % 2 else "HEARTH_PROGRAM"]
        with (site.running(work / "Media"), site.nginx(),
              chromium(None, site.work / "phone", STEPS, site.certificate, site.url) as browser):
            browser("signIn", site.invitation())
            rounds[number % 2].append(measure_costs(site, browser))
    for at, metric in enumerate(("A search, kB", "An album's first song, kB", "Play to sound, ms")):
        report(f"{metric} (the last release)",
               [(ours[at], peer[at]) for ours, peer in zip(*rounds, strict=True)])


def make_film(media: Path) -> None:
    """Two hours and 2 GB. It is remuxed, because a browser would play the wrong sound track."""
    clip = make(media.parent / "clip.mkv",
                [f"testsrc2=s=640x360:r=24:d={CLIP_S},noise=alls=20:allf=t",
                 f"anoisesrc=d={CLIP_S}"], "-c:v libx264 -preset superfast -b:v 2100k -g 48 "
                "-c:a aac -ac 2")
    media.mkdir()
    run("ffmpeg", "-v", "error", "-stream_loop", FILM_S // CLIP_S - 1, "-i", clip, "-c", "copy",
        "-map", "0:v", "-map", "0:a", "-map", "0:a", "-disposition:a:0", "0", "-disposition:a:1",
        "default", media / "Feature (2020).mkv")


def measure_film(site: Any, browser: Steps, _: int) -> None:
    (film,) = site.pc.view("films")
    browser("keep", [film])
    show("Kept film, MB", film["size"] / 1e6)
    for state in ("indexed", "no index yet"):
        seen = browser("watch", film["id"], state != "indexed")
        for moment in ("first picture", "seek"):
            show(f"Kept film, {state}, {moment}, MB read", seen[moment]["bytes"] / 1e6)
            show(f"Kept film, {state}, {moment}, ms", seen[moment]["ms"])


def measure_library(work: Path, make_media: Callable[[Path], None],
                    measure: Callable[[Any, Steps, int], None]) -> None:
    work.mkdir(parents=True)
    make_media(work / "Media")
    site = ProxiedHome(work)
    with (site.running(work / "Media"), site.nginx() as nginx,
          chromium(None, work / "phone", STEPS, site.certificate, site.url) as browser):
        browser("signIn", site.invitation())
        measure(site, browser, nginx.pid)


def measure_kept(work: Path) -> None:
    measure_library(work / "songs", make_songs, measure_songs)
    measure_library(work / "film", make_film, measure_film)
