"""What a test asks of a running `hearth up`."""

import json


def ask(cluster, *arguments):
    """Returns the JSON of a command that must succeed."""
    ended = cluster.run(*arguments, "--json")
    assert ended.returncode == 0, (arguments, ended.stderr)
    return json.loads(ended.stdout)


def states_of(cluster):
    """Returns the state of each process by its name. The cluster must run with `--drills`."""
    return {each["name"]: each["state"] for each in cluster.order({"order": "status"})["processes"]}
