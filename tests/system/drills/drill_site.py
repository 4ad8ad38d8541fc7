"""A running cluster for live drills, and the drills that ship."""

import json
import pathlib
import re
import shlex
import subprocess
import unittest

from cluster import FILMS, MEDIA, PROGRAM, Cluster, media_files
from servers.supervisor import states_of
from suite import PATIENCE, sweep

PAGE = pathlib.Path(__file__).parents[3] / "docs" / "drills" / "live.md"
DRILLS = pathlib.Path(__file__).parent
# A live run may wait for its steady state, then for the recovery, and then for its accounts.
RUN_PATIENCE = 3 * PATIENCE
# The goal for the number of objectives that a run has missed. `measured` needs one above zero.
NONE_MISSED = 0.5


def drill_text(name="stumble"):
    """A live run ends once service is good again, so `converge_within` only guards it."""
    return re.sub(r'converge_within = "\w+"', f'converge_within = "{PATIENCE}s"',
                  (DRILLS / f"{name}.toml").read_text())


def commands_of_the_page(program="hearth"):
    lines = [line.split(" #")[0] for line in PAGE.read_text().splitlines()]
    return [line.strip() for line in lines if line.startswith(f"    {program} drill run ")]


class LiveTest(unittest.TestCase):
    """On a cluster of its own, started with `options`, beside the files of drills/."""

    options = None
    regions = "eu,us"
    quick_media = FILMS

    @classmethod
    def setUpClass(cls):
        media = sweep(cls.quick_media, MEDIA)
        cls.cluster = Cluster([media], regions=cls.regions, options=cls.options)
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start().scanned(len(media_files(media)))
        for drill in DRILLS.glob("*.toml"):
            (cls.cluster.work / drill.name).write_text(drill_text(drill.stem))

    def hearth(self, command):
        """A command line as the page writes it, in the cluster's folder."""
        words = [str(self.cluster.data) if word == "~/rehearsal" else word
                 for word in shlex.split(command)]
        return subprocess.Popen([PROGRAM, *words[1:]], cwd=self.cluster.work,
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                stderr=subprocess.PIPE, text=True)

    def run_to_end(self, command):
        process = self.hearth(command)
        out, err = process.communicate(timeout=RUN_PATIENCE)
        return process.returncode, out, err

    def recovered_run(self, code, out, err):
        """The live run of a report, which lost nothing and ended in good service. Whether it also
        held depends on the machine's speed, so callers pass its "failures" to `measured`."""
        self.assertIn(code, (0, 1), out[:2000] + err)
        report = json.loads(out)
        run, = report["live"]
        self.assertEqual((report["verdict"], run["verdict"], code),
                         ("failed", "failed", 1) if run["failures"] else ("held", "held", 0))
        self.assertIsNone(run["aborted"])
        for name in ("lostEvents", "violations", "idleWorkload", "waitingFor"):
            self.assertEqual(run[name], [], name)
        self.assertIsNotNone(run["rtoMs"], run["failures"])
        return run

    def states(self):
        return states_of(self.cluster)

    def all_serve(self):
        return set(self.states().values()) == {"serving"}
