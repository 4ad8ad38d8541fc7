"""Compares the CPU time of a run of tests with the times and the budget in tests/cpu_times.txt."""

import statistics
from pathlib import Path
from typing import NamedTuple

GROWN_COUNT = 10
# A shorter test mostly measures the start of its processes.
TELLING_CPU_S = 2


class Times(NamedTuple):
    cpu_s: float
    elapsed_s: float


def judge(record: Path, measured: dict[str, Times], renewed: Path) -> None:
    """Says whether the suite fits its budget, and writes `record` with the new times to `renewed`.

    Machines differ, so the times are first divided by how much slower the median test was than its
    record. A test that has not run counts with its record. The verdict never fails a run.
    """
    head, _, table = record.read_text().partition("\n\n")
    budget_s = 60 * float(head.split()[-1])
    recorded = {name: Times(float(cpu_s), float(elapsed_s))
                for name, cpu_s, elapsed_s in map(str.split, table.splitlines())}
    slowness = statistics.median(
        [times.cpu_s / recorded[name].cpu_s for name, times in measured.items()
         if name in recorded and min(times.cpu_s, recorded[name].cpu_s) >= TELLING_CPU_S] or [1])
    now = recorded | {name: Times(times.cpu_s / slowness, times.elapsed_s)
                      for name, times in measured.items()}
    renewed.write_text(head + "\n\n" + "".join(
        f"{name} {times.cpu_s:.1f} {times.elapsed_s:.0f}\n" for name, times in sorted(now.items())))
    total_s = sum(times.cpu_s for times in now.values())
    print(f"\nThe median test took {slowness:.2f} times its recorded CPU time. Allowing for that, "
          f"the whole suite takes {total_s / 60:.1f} of its {budget_s / 60:g} CPU-minutes.")
    if total_s > budget_s:
        print("Warning: the suite has outgrown its budget. These tests have grown most:")
        growth = {name: now[name].cpu_s - recorded.get(name, Times(0, 0)).cpu_s
                  for name in measured}
        for name in sorted(growth, key=growth.__getitem__, reverse=True)[:GROWN_COUNT]:
            print(f"  {growth[name]:+6.1f} CPU-s  {name}")
        print(f"Make tests cheaper, or leave their sweeps to --long. {renewed} has the new times.")
