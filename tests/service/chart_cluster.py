"""The steps of docs/operating/kubernetes.md, on the pods of pods.py."""

import itertools
import json
import secrets
import shutil
import tomllib
from pathlib import Path

from cluster import PROGRAM, wait_for
from pods import Namespace, render, run

DIRECTORY_DATA = "/var/lib/hearth/directory"


class Region:
    """One release of the chart. Each pod gets a machine of its own from `lan`.

    `store` is a `seaweed.Seaweed`, which the pods must be able to reach. Nothing stands in for a
    Service, so a directory's public address is that of its machine.
    """

    def __init__(self, name, work, image, lan, store=None, environment="integration", values=None):
        self.name = name
        self.lan = lan
        self.environment = environment
        self.namespace = Namespace(f"hearth-{name}", Path(work) / name, image)
        self.values = {"region": name, **(values or {})}
        self.values["directory"] = {"publicAddress": "$(POD_IP)",
                                    **self.values.get("directory", {})}
        if store:
            given = store.environment()
            self.values["store"] = {"location": store.location(), "endpoint": store.endpoint,
                                    "region": given["AWS_REGION"]}
            self.namespace.create("Secret", "hearth-store", {
                key: given[key].encode() for key in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")})
        else:
            self.values.update(store={"location": ""}, export={"enabled": False})
        self.pods = {"directory": [], "super-peer": [], "edge": []}
        self.numbers = itertools.count()

    def install(self):
        """As `helm upgrade --install`, but running pods stay as they are."""
        self.namespace.apply(render(self.environment, self.values, self.namespace.name))

    def replicas(self, role):
        objects = self.namespace.objects
        if role == "directory":
            return objects["StatefulSet", "hearth-directory"]["spec"]["replicas"]
        return objects["HorizontalPodAutoscaler", f"hearth-{role}"]["spec"]["minReplicas"]

    def add(self, role, machine=None):
        """Starts one more pod, and returns it without waiting."""
        suffix = len(self.pods[role]) if role == "directory" else f"p{next(self.numbers)}"
        pod = self.namespace.pod(f"hearth-{role}", suffix, machine or self.lan.machine())
        self.pods[role].append(pod)
        return pod.start()

    def remove(self, pod):
        """Deletes a pod as a scale-down does, and returns its exit code."""
        for pods in self.pods.values():
            pods[:] = [each for each in pods if each is not pod]
        return pod.terminate().wait()

    def replace_directory(self, ordinal, lose_volume=False):
        """Kills what is left of a directory, and starts a pod with its name and address."""
        old = self.pods["directory"][ordinal]
        old.kill()
        if lose_volume:
            shutil.rmtree(old.claims["data"])
        self.pods["directory"][ordinal] = self.namespace.pod(
            "hearth-directory", ordinal, old.machine).start()
        return self.pods["directory"][ordinal]

    def all_pods(self):
        return [pod for pods in self.pods.values() for pod in pods]

    def kill(self):
        for pod in self.all_pods():
            pod.kill()

    def revive(self):
        for pod in self.all_pods():
            pod.start()

    def close(self):
        self.namespace.close()


def block_of(directory):
    """What `kubectl logs POD -c enrol` prints, once the pod waits."""
    wait_for(f"the keys of {directory.name}",
             lambda: "# Waiting" in directory.log("enrol") or directory.exit_code("enrol"),
             pause=0.2)
    if directory.exit_code("enrol"):
        raise AssertionError(directory.log("enrol"))
    return directory.log("enrol")


class Operator:
    """The operator's machine. Households join with the file `root / "invitation"`."""

    def __init__(self, work, regions, name="service"):
        self.root = Path(work) / "root"
        self.regions = regions
        self.name = name

    def directories(self):
        return [pod for region in self.regions for pod in region.pods["directory"]]

    def found(self, groups=16):
        """From nothing to ready pods in every region."""
        run(PROGRAM, "cluster", "init", self.name, "--out", self.root, "--groups", groups)
        run(PROGRAM, "cluster", "export-key", self.root / "exports.key")
        token = secrets.token_hex(32).encode() + b"\n"
        for region in self.regions:
            region.namespace.create("Secret", "hearth-join", {"token": token})
            region.install()
            for _ in range(region.replicas("directory")):
                region.add("directory")
        self.sign()
        self.publish()
        for region, role in itertools.product(self.regions, ("super-peer", "edge")):
            for _ in range(region.replicas(role)):
                region.add(role)
        for region in self.regions:
            for pod in region.all_pods():
                pod.wait_ready()
        return self

    def sign(self, *flags):
        """Signs a list of the directories, which are all new."""
        (self.root / "nodes.toml").write_text("".join(map(block_of, self.directories())))
        run(PROGRAM, "cluster", "sign", "nodes.toml", "--root", "root-1.key", "--delegate",
            "--invite-file", "invitation", *flags, cwd=self.root)

    def publish(self, hold=False):
        files = {name: (self.root / name).read_bytes()
                 for name in ("cluster.toml", "node_list", "exports.key.pub")}
        for region in self.regions:
            region.namespace.create("ConfigMap", "hearth-cluster",
                                    {**files, **({"hold": b""} if hold else {})})

    def listed(self, role, directory=None):
        """The nodes of `role` in the newest list of a directory, by default the first."""
        shown = (directory or self.directories()[0]).exec(
            "hearth", "cluster", "nodes", DIRECTORY_DATA, "--json")
        return [node for node in json.loads(shown.stdout)["nodes"] if node["role"] == role]

    def admit(self, pod, *flags):
        """As kubernetes.md says, with the root key outside the cluster."""
        stays = next(each for each in self.directories() if each is not pod)
        block = block_of(pod).encode()
        admit = ("hearth", "cluster", "admit", "-", *flags, "--yes", "--offline", "/tmp/request")
        asked = stays.exec(*admit, stdin=block, check=False)
        assert b"now holds the request" in asked.stderr, asked.stderr
        (self.root / "request").write_bytes(stays.exec("cat", "/tmp/request").stdout)
        run(PROGRAM, "cluster", "sign", "request", "--root", "root-1.key", "--yes", cwd=self.root)
        stays.exec("sh", "-c", "cat >/tmp/request", stdin=(self.root / "request").read_bytes())
        stays.exec(*admit, stdin=block)
        pod.wait_ready()

    def exports(self):
        return self.directories()[0].containers["export"]["args"][0]

    def export_now(self):
        return self.directories()[0].exec(
            "hearth", "cluster", "export", "--data", DIRECTORY_DATA, "--to", self.exports(),
            "--key", "/etc/hearth-cluster/exports.key.pub", container="export")

    def lose_directories(self):
        """The disaster: all directories die with their volumes, and Kubernetes starts new ones."""
        for pod in self.directories():
            pod.kill()
        for region in self.regions:
            for ordinal in range(len(region.pods["directory"])):
                region.replace_directory(ordinal, lose_volume=True)

    def restore(self):
        """Brings the accounts back from the store, after `lose_directories`."""
        self.sign("--remove", "others")
        self.publish(hold=True)
        first, *others = self.directories()
        first.exec("sh", "-c", "umask 077; cat >/tmp/exports.key", container="enrol",
                   stdin=(self.root / "exports.key").read_bytes())
        first.exec("hearth", "cluster", "restore", "--data", DIRECTORY_DATA, "--from",
                   self.exports(), "--key", "/tmp/exports.key", "--yes-lose", self.name,
                   container="enrol")
        first.exec("rm", "/tmp/exports.key", container="enrol")
        self.publish()
        for pod in self.directories():
            pod.wait_ready()
        for pod in others:
            node_id = tomllib.loads(block_of(pod))["node"][0]["id"]
            wait_for(f"{pod.name} to become a voter", lambda node_id=node_id: first.exec(
                "hearth", "cluster", "member", "add", node_id, "--data", DIRECTORY_DATA,
                check=False).returncode == 0, pause=1)
