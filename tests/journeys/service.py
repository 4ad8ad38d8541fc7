"""Runs the service in three regions with its real engines. See README.md beside it.

Name some of PARTS to run only those. Each has namespaces of its own.
"""

import functools
import os
import subprocess
import sys
from pathlib import Path

import network
from machine import SOURCE, run, step
from service_domain import mistyped_domain
from service_drill import run_drill
from service_networks import run_beside, run_router
from service_outcomes import run_outcomes
from service_phones import run_phones
from service_regions import run_regions
from service_upgrade import run_upgrade
from three_servers import run_three_servers


def run_engine_tests(_work):
    for test in sorted((SOURCE / "tests/service").glob("*_test.py")):
        with step(f"tests/service/{test.name}"):
            ended = subprocess.run([SOURCE / "tests/system/own_loopback.sh", sys.executable, "-B",
                                    test, "-v"], capture_output=True, text=True, check=False)
            assert ended.returncode == 0, ended.stdout + ended.stderr
            for line in ended.stderr.splitlines():
                if "skipped" in line:
                    print(f"\n  {line} ", end="")


PARTS = {"engines": run_engine_tests, "regions": run_regions, "upgrade": run_upgrade,
         "phones": run_phones, "domain": mistyped_domain, "drill": run_drill, "router": run_router,
         "outcomes": run_outcomes, "three_servers": run_three_servers,
         "nginx": functools.partial(run_beside, "nginx"),
         "haproxy": functools.partial(run_beside, "haproxy")}


def main(work):
    os.umask(0o022)
    work.chmod(0o755)
    Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
    run("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", "/run")
    part = sys.argv[3]
    (work / part).mkdir()
    PARTS[part](work / part)


if __name__ == "__main__":
    chosen = sys.argv[1:] or list(PARTS)
    if chosen[0] != "--inside" and not PARTS.keys() >= set(chosen):
        sys.exit(f"choose from: {' '.join(PARTS)}")
    if chosen[0] == "--inside" or len(chosen) == 1:
        network.run_isolated(main)
    else:
        sys.exit(any(subprocess.call([sys.executable, "-B", __file__, part]) for part in chosen))
