"""What tests know of the command that runs them. tests/README.md has the rules."""

import os

IS_LONG = os.environ.get("HEARTH_LONG") == "1"
# The deadline of every wait, in seconds. It guards against a hang, and is no check.
PATIENCE = int(os.environ.get("HEARTH_PATIENCE", "120"))
# The pause of a loop that polls, in seconds.
POLL_S = 0.2


def long_only(test):
    """Leaves a test method, or a class that nothing derives from, to `./dev test --long`."""
    return test if IS_LONG else None


def sweep(quick, full):
    """How far a sweep goes in this run: a count, or the seeds, formats or outputs themselves."""
    return full if IS_LONG else quick
