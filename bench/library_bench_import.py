"""Imports the history of half of a collector's tracks from the Library.xml of a Windows PC."""

import itertools
import json
import os
import resource
import subprocess
import urllib.parse
from pathlib import Path
from typing import Any
from xml.sax.saxutils import escape

import library_bench_collection as collection
from library_bench_servers import Home

PLAYLIST_ENTRIES = 250
# A real library has about 2 KB for each track, most of it in keys that an import does not read.
UNUSED = "".join(f"\t\t\t<key>Unused {number}</key><string>Apple Lossless audio</string>\n"
                 for number in range(20))


def track_xml(number: int, song: Any) -> str:
    path = f"C:/Users/Ann/Music/iTunes/{song['artist']}/{song['album']}/{song['fileName']}"
    texts = {"Name": song["title"], "Artist": song["artist"], "Album": song["album"],
             "Location": "file://localhost/" + urllib.parse.quote(path, safe="/:")}
    numbers = {"Track ID": number, "Track Number": song["track"], "Total Time": song["durationMs"],
               "Play Count": 1 + number % 40, "Rating": 20 * (number % 6)}
    return "".join([
        f"\t\t<key>{number}</key>\n\t\t<dict>\n",
        *(f"\t\t\t<key>{key}</key><integer>{value}</integer>\n" for key, value in numbers.items()),
        *(f"\t\t\t<key>{key}</key><string>{escape(text)}</string>\n"
          for key, text in texts.items()),
        f"\t\t\t<key>Play Date UTC</key><date>2020-09-{1 + number % 28:02}T12:00:00Z</date>\n",
        f"\t\t\t<key>Loved</key><{'true' if number % 10 == 0 else 'false'}/>\n",
        UNUSED, "\t\t</dict>\n"])


def write_library(file: Path, songs: list[Any]) -> None:
    """A fifth of the tracks are in a playlist."""
    with file.open("w") as out:
        out.write('<?xml version="1.0"?>\n<plist version="1.0">\n<dict><key>Tracks</key><dict>\n')
        out.writelines(itertools.starmap(track_xml, enumerate(songs)))
        out.write("</dict><key>Playlists</key><array>\n")
        for first in range(0, len(songs) - PLAYLIST_ENTRIES, 5 * PLAYLIST_ENTRIES):
            out.write(f"<dict><key>Name</key><string>From {first}</string>"
                      "<key>Playlist Items</key><array>\n")
            out.writelines(f"<dict><key>Track ID</key><integer>{first + at}</integer></dict>\n"
                           for at in range(PLAYLIST_ENTRIES))
            out.write("</array></dict>\n")
        out.write("</array></dict>\n</plist>\n")


def import_cpu_s(home: Home, work: Path) -> tuple[int, float]:
    """Returns the number of tracks, and the CPU time of the command and the home together."""
    def children_s() -> float:
        used = resource.getrusage(resource.RUSAGE_CHILDREN)
        return used.ru_utime + used.ru_stime

    songs = list(collection.all_of(home, "tracks"))[::2]
    write_library(work / "Library.xml", songs)
    home.call("persons", "POST", b'{"name": "Mover", "everything": true}')
    home.server.wait_until_quiet()
    before = home.server.cpu_s() + children_s()
    report = subprocess.check_output(
        [os.environ["HEARTH_PROGRAM"], "personal", "import", work / "Library.xml", "--json",
         "--person", "Mover", "--to", home.url.partition("/api/")[0]],
        env={"HOME": str(work), "HEARTH_TOKEN": home.token})
    home.server.wait_until_quiet()
    cost_s = home.server.cpu_s() + children_s() - before
    assert json.loads(report) == {"missing": []}, report[:2000]
    return len(songs), cost_s
