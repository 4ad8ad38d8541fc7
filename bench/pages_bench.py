"""The CPU time of features through every interface, with the worst gaps first.

A page in the large library stands beside the same page in the usual one. A picture stands beside
vipsthumbnail, or beside another picture. A row's gap is its ratio divided by the most that it
should be. Times are those of the home, the gateway, their children and the commands.
"""

import argparse
import math
import re
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from outputs import upnp
from pages import first_screen, household
from pages.requests import Prepared, all_requests
from pages.site import HOME_PORT, Site, children_cpu_ms, receive

LARGE = 10
PAGE_RATIO_MAX = 3
PICTURE_ROUNDS = 3
OPENED_SIDE = 2048
ARRIVAL_S = 0.2  # For the home to take in requests that are not answered yet.


class Row(NamedTuple):
    name: str
    ours_ms: float
    beside_ms: float
    ratio_max: float

    @property
    def ratio(self) -> float:
        return math.inf if math.isinf(self.ours_ms) else self.ours_ms / self.beside_ms


def request_ms(site: Site, request: Callable[[], object], rounds: int) -> float:
    """The first request may sort a list or make a tile, and does not count."""
    times = []
    for _ in range(1 + rounds):
        if isinstance(request, Prepared):
            request.prepare()
        times.append(site.cost_ms(request))
    return statistics.median(times[1:])


def page_costs(site: Site, size: int, options: argparse.Namespace) -> dict[str, float]:
    """A request that is refused costs infinitely much."""
    requests = all_requests(site, size)
    site.home.wait_until_quiet()
    costs = {}
    for name, request in requests.items():
        try:
            if re.search(options.only, name):
                costs[name] = request_ms(site, request, options.rounds)
        except (AssertionError, upnp.Fault) as fault:
            print(f"{name}: {fault}", file=sys.stderr)
            costs[name] = math.inf
    return costs


def picture_rows(site: Site) -> list[Row]:
    """Each picture has 12 megapixels, and is asked for once."""
    folder = next(each["id"] for each in site.api("items")["items"] if each["title"] == "Large")
    listed = site.api(f"items?parent={folder}")["items"]
    unseen = {sort: [each["thumbnailUrl"] for each in listed if each["fileName"].startswith(sort)]
              for sort in ("preview", "plain", "jpeg")}

    def ours_ms(sort: str, side: int) -> float:
        return request_ms(site, lambda: site.api(f"{unseen[sort].pop()}?size={side}"),
                          PICTURE_ROUNDS)

    def peer_ms(sort: str, side: int) -> float:
        times = []
        for path in sorted(site.media.glob(f"Large/{sort}-*"))[:PICTURE_ROUNDS]:
            before = children_cpu_ms()
            subprocess.run(["vipsthumbnail", path, "-s", str(side), "-o", site.work / "peer.jpg"],
                           check=True)
            times.append(children_cpu_ms() - before)
        return statistics.median(times)

    def cover_behind_eight_ms() -> float:
        ben = site.api("persons", "POST", {"name": "Ben", "everything": True, "samePerson": True})
        app = site.app(HOME_PORT, person="Ben")
        album = app.call("search3", query="Sleeve")["searchResult3"]["album"][0]
        waiting = [site.api.send(f"{unseen['plain'].pop()}?size={OPENED_SIDE}") for _ in range(8)]
        time.sleep(ARRIVAL_S)
        cover = f"http://home/rest/getCoverArt?{app.query(id=album['coverArt'], size=320)}"
        cost = site.cost_ms(lambda: site.api(cover))
        for link in waiting:
            receive(link)
        site.api(f"persons/{ben['id']}", "DELETE")
        return cost

    heic, jpeg = ours_ms("preview", 320), ours_ms("jpeg", 320)
    opened = ours_ms("preview", OPENED_SIDE)
    return [
        Row("first tile of a HEIC photo (vipsthumbnail)", heic, peer_ms("preview", 320), 0.5),
        Row("first tile of a HEIC photo (a JPEG's)", heic, jpeg, 2),
        Row("first tile of a HEIC photo without a preview (vipsthumbnail)", ours_ms("plain", 320),
            peer_ms("plain", 320), 1),
        Row("first tile of a JPEG photo (vipsthumbnail)", jpeg, peer_ms("jpeg", 320), 1),
        Row("opening a HEIC photo (vipsthumbnail)", opened, peer_ms("preview", OPENED_SIDE), 1),
        Row("opening a JPEG photo (vipsthumbnail)", ours_ms("jpeg", OPENED_SIDE),
            peer_ms("jpeg", OPENED_SIDE), 1),
        Row("a cover behind eight large pictures (one such)", cover_behind_eight_ms(), opened, 1)]


def measure(work: Path, options: argparse.Namespace) -> list[Row]:
    rows, costs = [], []
    for size in (1, LARGE):
        with Site(work / f"{options.seed}-{size}", household.drawn(options.seed, size)) as site:
            site.start()
            costs.append(page_costs(site, size, options))
            print(f"size {size}: the home's peak memory is {site.home.peak_mib():.0f} MiB")
            if size == 1 and re.search(options.only, "pictures"):
                rows = picture_rows(site)
    if re.search(options.only, "screen"):
        rows.append(Row("the first screen of photos, waited for (a second visit)",
                        *first_screen.first_and_second_ms(options.rounds), 1))
    return rows + [Row(f"{name} (usual library)", large_ms, costs[0][name], PAGE_RATIO_MAX)
                   for name, large_ms in costs[1].items()]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--rounds", type=int, default=7)
    parser.add_argument("--only", default="",
                        help="a pattern for the names of rows, or 'pictures' or 'screen'")
    parser.add_argument("--keep", type=Path, help="a folder that keeps the scanned homes")
    options = parser.parse_args()
    if not upnp.has_own_network():
        sys.exit("pages_bench: it needs a network namespace; run as root or allow user namespaces")
    with tempfile.TemporaryDirectory(prefix="hearth-") as work:
        rows = measure(options.keep or Path(work), options)
    print(f"{'CPU ms (peer)':76}{'ours':>9}{'peer':>9}{'ratio':>7}{'most':>6}")
    for row in sorted(rows, key=lambda row: -row.ratio / row.ratio_max):
        print(f"{row.name:76}{row.ours_ms:9.2f}{row.beside_ms:9.2f}{row.ratio:7.2f}"
              f"{row.ratio_max:6}")


if __name__ == "__main__":
    main()
