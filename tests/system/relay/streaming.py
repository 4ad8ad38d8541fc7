"""A cluster with a long film, and further devices that play from it."""

import json
import pathlib
import tempfile
import urllib.parse

from cluster import Cluster, free_port, padded_film, wait_for
from people import Person, Waiting


def film_folder(case, megabytes):
    """Returns a temporary library with the one film Big.mp4."""
    folder = pathlib.Path(case.enterContext(tempfile.TemporaryDirectory(prefix="hearth-")))
    padded_film(folder / "Big.mp4", megabytes)
    return folder


def path_of(url):
    return urllib.parse.urlsplit(url)._replace(scheme="", netloc="").geturl()


def paired(case, cluster, manager, name, *command):
    """Starts a home or gateway that `manager` pairs. Returns its data folder and its process."""
    device = Person(cluster, cluster.work, name)
    waiting = Waiting(device.command(*command, "--pair"),
                      {**device.environment, "XDG_RUNTIME_DIR": str(cluster.work / f"{name}.run")},
                      cluster.work / f"{name}.log")
    case.addCleanup(waiting.end)
    manager.json("pair", waiting.code, "--yes")
    wait_for(name, lambda: "node.ready" in waiting.log.read_text())
    return device.data, waiting.process


def pair_gateway(case, cluster, manager):
    """Returns a further gateway as a `Cluster` with an `admin` address, for its HTTP methods."""
    gateway = Cluster([])
    case.addCleanup(gateway.close)
    gateway.admin = f"127.0.0.1:{free_port()}"
    data, gateway.process = paired(case, cluster, manager, "laptop", "gateway", "--admin",
                                   gateway.admin, "--http", f"127.0.0.1:{gateway.port}")
    gateway.ready_file.write_text(json.dumps({"token": (data / "token").read_text().strip()}))
    return gateway
