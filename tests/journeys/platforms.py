"""Runs the tarball, the packages and the image where people install them. See README.md."""

from installations.arm64 import run_arm64
from installations.boot import run_boot
from installations.container import run_in_container
from installations.packages import run_packages
from installations.tarball import run_tarball
from parts import run_parts

if __name__ == "__main__":
    run_parts({"tarball": run_tarball, "packages": run_packages, "boot": run_boot,
               "container": lambda _work: run_in_container(), "arm64": run_arm64})
