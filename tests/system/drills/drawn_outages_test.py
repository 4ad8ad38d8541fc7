"""If most users fail for three minutes, a critical alert fires, and routine work wakes nobody.

The simulator plays the drills of outage_draws.py, the users' own records say what must fire, and
promtool judges the rules. To tune the rules without simulating again, keep the runs:

    HEARTH_OUTAGE_SEEDS=1000-1199 HEARTH_OUTAGE_RUNS=FOLDER [HEARTH_OUTAGE_RULES=FILE]
"""

import json
import os
import pathlib
import re
import statistics
import subprocess
import tempfile
import unittest

from cluster import PROGRAM
from drills.outage_draws import KINDS, NO_OUTAGES, PROBES, Draw
from suite import PATIENCE, sweep

ROOT = pathlib.Path(__file__).resolve().parents[3]
RULES = pathlib.Path(os.environ.get("HEARTH_OUTAGE_RULES", ROOT / "deploy/monitoring/alerts.yml"))
POD_MONITOR = (ROOT / "deploy/helm/hearth/templates/pod-monitor.yaml").read_text()
# A wrong clock, a drained reboot, a firewall, and the loss of most super-peers.
QUICK_SEEDS = (29, 1028, 1066, 1075)
WOKEN_WITHIN_S = 180
PROBE_WINDOW_S = 10
# The role that an alert says is gone, and the kinds of request that suffer if its text is true.
# Those of directories and super-peers also name the way between the two.
ROLE_ALERTS = {"HearthNoEdge": ("edge", ["edge"]),
               "HearthMostEdgesFail": ("edge", ["edge"]),
               "HearthNoDirectory": ("directory", PROBES),
               "HearthNoSuperPeer": ("super-peer", PROBES)}
# A drill hands its series to the promtool on its PATH. This one keeps them, and judges nothing.
KEEPER = '#!/bin/sh\ncp "$3" "$(dirname "$0")/series.yml"\nexit 2\n'


def seeds():
    if chosen := os.environ.get("HEARTH_OUTAGE_SEEDS"):
        first, _, last = chosen.partition("-")
        return range(int(first), int(last or first) + 1)
    return sweep(QUICK_SEEDS, (29, *range(1000, 1200)))


def simulate(draw, seed, folder):
    """Returns the series and the users' success ratios, from `folder` if it has that drill's."""
    drill, kept, keeper = folder / "drill.toml", folder / "ratios.json", folder / "promtool"
    if not kept.exists() or drill.read_text() != draw.text():
        folder.mkdir(parents=True, exist_ok=True)
        kept.unlink(missing_ok=True)
        drill.write_text(draw.text())
        keeper.write_text(KEEPER)
        keeper.chmod(0o755)
        done = subprocess.run(
            [PROGRAM, "drill", "run", drill, "--seeds", f"{seed}..{seed}", "--alerts", "--json"],
            env={**os.environ, "PATH": f"{folder}:{os.environ['PATH']}"}, capture_output=True,
            text=True, timeout=PATIENCE, check=False)
        assert done.stdout, done.stderr
        report = json.loads(done.stdout)
        assert (folder / "series.yml").exists(), report["story"]
        kept.write_text(json.dumps({
            each["probe"].removesuffix(".success_ratio"): each["samples"]
            for each in report["worst"]["probes"] if each["probe"].endswith(".success_ratio")}))
    series = re.findall(r"series: '(.*)', values: '(.*)'", (folder / "series.yml").read_text())
    series = [each for each in series if "_bucket" not in each[0] or '"1.5"' in each[0]]
    return series, {kind: {at // 1000: value for at, value in samples}
                    for kind, samples in json.loads(kept.read_text()).items()}


def with_chart_labels(name):
    """The series as Prometheus stores it from the chart's PodMonitor."""
    labels = dict(re.findall(r'(\w+)="([^"]*)"', name))
    region, role, _ = labels["instance"].split("/")
    values = {"job": "hearth", "environment": "test", "region": region, "role": role}
    for label in re.findall(r"targetLabel: (\w+)", POD_MONITOR):
        if label in labels and "honorLabels: true" not in POD_MONITOR:
            labels[f"exported_{label}"] = labels.pop(label)
        labels.setdefault(label, values[label])
    pairs = ",".join(f'{label}="{value}"' for label, value in labels.items())
    return f"{name.partition('{')[0]}{{{pairs}}}"


def critical_alerts(series, folder):
    """The second at which each first fired. promtool prints them, because the test expects none."""
    end = 15 * (len(series[0][1].split()) - 1)
    fired = 'timestamp(ALERTS{severity="critical",alertstate="firing"})'
    (folder / "test.yml").write_text(json.dumps({
        "rule_files": [str(RULES.resolve())], "evaluation_interval": "15s",
        "tests": [{"interval": "15s",
                   "input_series": [{"series": name, "values": values} for name, values in series],
                   "promql_expr_test": [{
                       "expr": f"min by (alertname) (min_over_time({fired}[{end + 15}s:15s]))",
                       "eval_time": f"{end}s", "exp_samples": []}]}]}))
    done = subprocess.run(["promtool", "test", "rules", folder / "test.yml"], capture_output=True,
                          text=True, timeout=PATIENCE, check=False)
    printed = done.stdout + done.stderr
    alerts = {name: float(at) for name, at in re.findall(r'alertname="(\w+)"} ([\dE.+]+)', printed)}
    assert done.returncode == (1 if alerts else 0) and "rule: " not in printed, printed
    return alerts


def outage_begin(ratios, earliest):
    """When most requests of one kind began to fail, if they did in each of the next three minutes.
    A ratio looks back over its window, so it shows that beginning late."""
    def do_most_fail(samples, first):
        values = [samples[at] for at in range(first, first + 60) if at in samples]
        return len(values) > 30 and statistics.mean(values) < 0.5

    begins = [at for samples in ratios.values() for at, value in samples.items()
              if value < 0.5 and all(do_most_fail(samples, at + each) for each in (0, 60, 120))]
    return max(earliest, min(begins) - PROBE_WINDOW_S) if begins else None


def problems_of(draw, ratios, alerts):
    def is_served(kind):
        return min(ratios[kind].values()) >= 0.95

    if draw.is_routine:
        return [f"routine work fires {name}" for name in alerts]
    problems = [f"{name} fires before the fault" for name, at in alerts.items() if at < draw.begin]
    begin = outage_begin(ratios, draw.begin)
    if begin and not draw.is_unseen and not any(
            at <= begin + WOKEN_WITHIN_S for at in alerts.values()):
        problems.append(f"most users fail from {begin} s on, and nobody is woken in time")
    # The alert that wakes the operator must not blame a role that is well, and whose users are.
    first = [name for name, at in alerts.items() if at == min(alerts.values())]
    blamed = [ROLE_ALERTS[name] for name in first if name in ROLE_ALERTS]
    if first and len(blamed) == len(first) and not any(
            draw.strikes(role) or not all(map(is_served, kinds)) for role, kinds in blamed):
        problems.append(f"{first[0]} is not true")
    return problems


class DrawnOutagesTest(unittest.TestCase):
    def test_most_users_failing_wakes_somebody_and_routine_work_does_not(self):
        runs = pathlib.Path(os.environ.get("HEARTH_OUTAGE_RUNS")
                            or self.enterContext(tempfile.TemporaryDirectory()))
        outages = 0
        for seed in seeds():
            draw, folder = Draw(seed), runs.resolve() / str(seed)
            with self.subTest(seed=seed):
                series, ratios = simulate(draw, seed, folder)
                if seed % 3 == 0:
                    series = [(with_chart_labels(name), values) for name, values in series]
                alerts = critical_alerts(series, folder)
                begin = None if draw.is_routine else outage_begin(ratios, draw.begin)
                outages += bool(begin and not draw.is_unseen)
                print(f"seed {seed}: {draw.size} {draw.method[0]['fault']}, most fail from "
                      f"{begin}, alerts {alerts}", flush=True)
                self.assertEqual(problems_of(draw, ratios, alerts), [], draw.text())
        print(f"{outages} of {len(seeds())} seeds had to wake somebody")

    def test_every_fault_of_the_drill_language_is_drawn(self):
        table = (ROOT / "docs/drills/format.md").read_text().partition("| fault | keys")[2]
        faults = set(re.findall(r"^\| `(\w+\.\w+)` \|", table, re.MULTILINE))
        self.assertEqual(faults - NO_OUTAGES, set(KINDS))


if __name__ == "__main__":
    unittest.main(verbosity=2)
