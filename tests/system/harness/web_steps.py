"""Runs the steps of a browser test, which are in web/tests/."""

import json
import os
import pathlib
import shutil
import subprocess
import unittest

from cluster import wait_for

WEB = pathlib.Path(__file__).resolve().parents[3] / "web"
DEMO_LINK = r"Hearth is up\. Open (http://127\.0\.0\.1:\d+/#\w+)\n"


def is_network_settled():
    """Chromium aborts all its requests when an address appears. A new interface gets its IPv6
    link-local address up to three seconds late, after duplicate address detection."""
    links = json.loads(subprocess.check_output(["ip", "-json", "address", "show", "type", "veth"]))
    return all(link["operstate"] == "UP" and not any("tentative" in a for a in link["addr_info"])
               for link in links if "LOWER_UP" in link.get("flags", ()))


def run_steps(name, **site):
    """Runs web/tests/NAME.test.ts, which finds `site` in its environment."""
    if not shutil.which("chromium"):
        raise unittest.SkipTest("no chromium")
    assert (WEB / "node_modules/playwright-core").exists(), "run `npm ci` in web/"
    wait_for("the network to settle", is_network_settled)
    environment = {**os.environ, "HEARTH_SITE": json.dumps(site, default=str)}
    done = subprocess.run(["node", "tests/run.js", name], cwd=WEB, env=environment, check=False)
    assert done.returncode == 0, f"web/tests/{name}.test.ts failed; its output is above"


def login_link(cluster):
    return f"{cluster.ready['gateway']}/login?token={cluster.token}"
