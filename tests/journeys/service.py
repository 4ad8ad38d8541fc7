"""Runs the service in three regions with its real engines. See README.md beside it.

The parts are `engines`, `regions`, `upgrade` and `phones`. Without an argument all of them run.
"""

import os
import subprocess
import sys
from pathlib import Path

import network
from machine import SOURCE, run, step
from service_phones import run_phones
from service_regions import run_regions
from service_upgrade import run_upgrade


def run_engine_tests(_work):
    for test in sorted((SOURCE / "tests/service").glob("*_test.py")):
        with step(f"tests/service/{test.name}"):
            ended = subprocess.run([SOURCE / "tests/system/own_loopback.sh", sys.executable, "-B",
                                    test, "-v"], capture_output=True, text=True, check=False)
            assert ended.returncode == 0, ended.stdout + ended.stderr
            for line in ended.stderr.splitlines():
                if "skipped" in line:
                    print(f"\n  {line} ", end="")


# `phones` replaces the name server, so it comes last.
PARTS = {"engines": run_engine_tests, "regions": run_regions, "upgrade": run_upgrade,
         "phones": run_phones}


def main(work):
    os.umask(0o022)
    work.chmod(0o755)
    Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
    run("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", "/run")
    for name in os.environ["HEARTH_JOURNEY_PARTS"].split():
        (work / name).mkdir()
        PARTS[name](work / name)


if __name__ == "__main__":
    if sys.argv[1:2] != ["--inside"]:
        if not PARTS.keys() >= set(sys.argv[1:]):
            sys.exit(f"choose from: {' '.join(PARTS)}")
        os.environ["HEARTH_JOURNEY_PARTS"] = " ".join(sorted(sys.argv[1:] or PARTS,
                                                             key=list(PARTS).index))
    network.run_isolated(main)
