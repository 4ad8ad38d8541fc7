"""The part `drill` of the service journey: what a drill predicts for the phones of three servers
of `hearth serve` must be what it observes."""

import json
import os
import shutil
import subprocess
import time
from pathlib import Path
from urllib.parse import urlsplit

import network
from edge_site import set_addresses
from household import MEDIA
from machine import eventually, run, step
from service_phones import NO_POWER, printed_addresses
from years_servers import Servers

AGREEMENT_MS = 2000
REPORT = Path(os.environ["HEARTH_PROGRAM"]).parent.parent / "journey-drill/plain-dns"
DRILL = """drill     = "plain-dns"
says      = "One of three servers loses power, and DNS still has its address."
tolerance = "within"

[topology]
regions = ["one", "two", "three"]
homes   = 1
dns     = "plain"

[workload]
browsers_per_s = 4

[[steady_state]]
probe    = "edge.success_ratio"
at_least = 0.99

[[method]]
at     = "5s"
fault  = "region.kill"
region = "one"
for    = "20s"

[objectives]
longest_wait = "7s"
hold         = "5s"

[verify]
converge_within = "10s"
"""
FAULT_AT_S = 5  # The drill's `at`.


def prepare_operator(servers, home):
    """The inventory of phones alone names neither a gateway nor a server."""
    def media_url():
        items = home.json("library", "search", "dawn")["items"]
        assert items, "the home is still scanning"
        return home.json("link", "create", items[0]["id"])["mediaUrl"]

    link = eventually(media_url)
    set_addresses(urlsplit(link).hostname, printed_addresses(servers))
    operator = servers.machine("operator", "guest")
    (operator.folder / "drill.toml").write_text(DRILL)
    (operator.folder / "cluster.toml").write_text(
        f'cluster = "three"\n[probe]\nlink = "{link}"\nca_file = "{servers.root}"\n')
    return operator


def observe_power_cut(servers, operator):
    """Returns the report."""
    command = operator.command("drill", "run", "drill.toml", "--seeds", "3", "--report", "out",
                               "--on", "cluster.toml", "--observe", "--confirm", "three")
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True) as drill:
        print()
        for line in drill.stdout:
            print(line, end="", flush=True)
            if "observing: cause the fault" in line:
                time.sleep(FAULT_AT_S)
                run(*network.enter("edge"), "nft", NO_POWER)
                servers.running.pop("edge").close()
    shutil.copytree(operator.folder / "out", REPORT, dirs_exist_ok=True)
    assert drill.returncode == 0, f"the drill failed: see {REPORT}"
    return json.loads((REPORT / "report.json").read_text())


def run_drill(work):
    with Servers(work) as servers:
        servers.start()
        home = servers.machine("home", "home")
        servers.join_home(home, "ann", "--media", MEDIA / "Music")
        with step("A server loses power: phones wait as long as the drill predicts"):
            report = observe_power_cut(servers, prepare_operator(servers, home))
            live = report["live"][0]["users"]
            assert 0 < live["affected"] < live["total"] / 5, live
            for seed in report["runs"]:
                miss_ms = abs(seed["users"]["longestWaitMs"] - live["longestWaitMs"])
                assert miss_ms <= AGREEMENT_MS, (seed["users"], live)
