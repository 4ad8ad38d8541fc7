"""The part of `./dev journey paths` that is quick and needs no miniupnpd."""

import os
import subprocess
import sys

import home_router
import network
from cluster import measured
from paths import REVOKED_WITHIN_S, Journey
from two_lans import TwoLans

SKIPPED = 77


def main(work):
    home_router.create_network()
    with TwoLans(work) as site:
        journey = Journey(site)
        journey.start()
        journey.play_in_lan()
        journey.play_without_consent()
        journey.cut_film("silently")
        measured("paths.end_after_revocation_s", journey.revoke_sofa(), REVOKED_WITHIN_S)


if __name__ == "__main__":
    probe = ["unshare", "--net", "--mount-proc", "--pid", "--fork", "true"]
    if os.geteuid() != 0 or subprocess.call(probe) != 0:
        print("network namespaces need root")
        sys.exit(SKIPPED)
    network.run_isolated(main)
