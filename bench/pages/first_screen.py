"""A phone opens Photos for the first time, after an idle home has scanned an iPhone's pictures."""

import json
import statistics
import subprocess
import tempfile
import time
from pathlib import Path

import library_bench_files as files
from library_bench_servers import running_home
from pages.household import NEWEST_S, heif, household_templates

PHOTOS = 60
IDLE_S = 12  # A home prepares tiles once it has served nothing for 10 s.


def iphone_photos(folder: Path, count: int) -> None:
    made = files.cached(household_templates, 1)
    tile, preview = ((made / name).read_bytes() for name in ("tile.mp4", "preview.mp4"))
    for number in range(count):
        files.write(folder / f"IMG_{number:04}.HEIC",
                    heif(tile, (4032, 3024), NEWEST_S - 60 * number, preview))


def visits_ms(work: Path) -> list[float]:
    with running_home(work, files.cached(iphone_photos, PHOTOS)) as home:
        home.wait_for_scan()
        time.sleep(IDLE_S)
        home.server.wait_until_quiet()
        script = Path(__file__).with_suffix(".mjs")
        return list(json.loads(subprocess.check_output(["node", script, home.login_url])))


def first_and_second_ms(rounds: int) -> tuple[float, float]:
    """Each round has a new home."""
    with tempfile.TemporaryDirectory(prefix="hearth-") as work:
        visits = [visits_ms(Path(work) / str(number)) for number in range(rounds)]
    first, second = zip(*visits, strict=True)
    return statistics.median(first), statistics.median(second)
