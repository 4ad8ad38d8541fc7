"""Plays drills simulated and live, and counts the live runs that were as predicted."""

import json
import math
import os
import signal
import subprocess
import sys
import tempfile
import time
import wave
from pathlib import Path
from typing import Any

DRILLS = ["directory-leader-crash", "directory-leader-pause", "directory-link-cut",
          "inter-region-partition", "wan-brownout", "region-loss-hard", "two-region-loss",
          "full-restart", "rolling-restart", "mass-reconnect"]
PROGRAM = os.environ["HEARTH_PROGRAM"]
SEEDS = 20
SLACK_S = 1.0


def write_tracks(folder: Path) -> None:
    """Like the simulator's, each lasts 40 to 50 s at the drills' 4 Mbit/s."""
    folder.mkdir()
    for seconds in range(40, 51, 2):
        with wave.open(str(folder / f"{seconds}.wav"), "wb") as track:
            track.setparams((2, 2, 125_000, 0, "NONE", ""))
            track.writeframes(bytes(seconds * 500_000))


def play(drill: str, work: Path, report: Path) -> None:
    ready = work / "ready"
    write_tracks(work / "media")
    with subprocess.Popen(
            [PROGRAM, "up", "--quiet", "--media", work / "media", "--regions", "us,eu,ap", "--data",
             work / "data", "--ready-file", ready, "--drills", "--netns"],
            stdout=subprocess.DEVNULL) as cluster:
        try:
            while not ready.exists():
                if cluster.poll() is not None:
                    sys.exit("prediction_bench: the cluster did not start")
                time.sleep(0.2)
            done = subprocess.run([PROGRAM, "drill", "run", drill, "--seeds", str(SEEDS), "--on",
                                   work / "data", "--yes", "--report", report],
                                  stdout=sys.stderr, check=False)
            if done.returncode > 1:  # A missed objective is a measurement too.
                sys.exit(f"prediction_bench: {drill} did not run")
        finally:
            cluster.send_signal(signal.SIGINT)


def recovery_times(runs: list[dict[str, Any]]) -> list[float]:
    return sorted(math.inf if run["rtoMs"] is None else run["rtoMs"] / 1000 for run in runs)


def main() -> None:
    print("drill  predicted_p5_s  predicted_p95_s  measured_s  as_predicted", flush=True)
    for drill in sys.argv[2:] or DRILLS:
        folder = Path(sys.argv[1]) / drill
        with tempfile.TemporaryDirectory() as work:
            play(drill, Path(work), folder)
        report = json.loads((folder / "report.json").read_text())
        predicted, measured = recovery_times(report["runs"]), recovery_times(report["live"])
        low, high = (predicted[math.ceil(rank * len(predicted)) - 1] for rank in (0.05, 0.95))
        within = sum(low - SLACK_S <= each <= high + SLACK_S for each in measured)
        print(f"{drill}  {low:.1f}  {high:.1f}  {','.join(f'{each:.1f}' for each in measured)}  "
              f"{within}/{len(measured)}", flush=True)


if __name__ == "__main__":
    main()
