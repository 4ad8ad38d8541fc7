"""Plays one seed of sim_large_region_loss.toml, with homes and load scaled to a given size.

Prints its cost, what users felt, and the servers' peak load. It fails on a broken promise or a
crash, not on an objective.
"""

import argparse
import json
import re
import resource
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path

DRILL = Path(__file__).with_name("sim_large_region_loss.toml")
COUNTS = ("homes", "clients", "dormant_homes", "count")
RATES = ("browse_per_s", "commands_per_s")


def scaled(drill: str, homes: int) -> str:
    factor = homes / tomllib.loads(drill)["topology"]["homes"]

    def scale(found: re.Match[str]) -> str:
        value = int(found["value"]) * factor
        return f"{found['key']} = {max(round(value), 1) if found['key'] in COUNTS else value:g}"

    return re.sub(rf"\b(?P<key>{'|'.join(COUNTS + RATES)}) += (?P<value>\d+)", scale, drill)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="hearth-drill")
    parser.add_argument("homes", type=int, nargs="?", default=20_000)
    parser.add_argument("scale", type=int, nargs="?", default=1,
                        help="households that each simulated one stands for")
    parser.add_argument("seed", type=int, nargs="?", default=1)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        drill = Path(folder, DRILL.name)
        text = scaled(DRILL.read_text("utf-8"), options.homes // options.scale)
        drill.write_text(f"{text}scale = {options.scale}\n", "utf-8")  # `[sim]` comes last.
        played = subprocess.run([options.program, "run", drill, "--jobs", "1", "--json",
                                 "--seeds", f"{options.seed}..{options.seed}"],
                                stdout=subprocess.PIPE, check=False)
    if not played.stdout:
        sys.exit("sim_bench: the drill did not run")
    run = json.loads(played.stdout)["runs"][0]
    if broken := run["crashed"] or run["violations"]:
        sys.exit(f"sim_bench: {broken}")
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    rows = {"homes": options.homes, "cpu_s": round(usage.ru_utime + usage.ru_stime, 1),
            "memory_mib": usage.ru_maxrss // 1024, "rto_ms": run["rtoMs"]}
    for part in ("users", "servers"):
        rows |= {f"{part}.{name}": value for name, value in run[part].items()
                 if name not in ("byKind", "longest")}
    for name, value in rows.items():
        print(f"sim.large_region_loss.{name}  {'never' if value is None else value}  -  -  1")
    print(f"sim_bench: the longest wait: {run['users'].get('longest')}", file=sys.stderr)
    for failure in run["failures"]:
        print(f"sim_bench: the drill fails: {failure}", file=sys.stderr)


if __name__ == "__main__":
    main()
