"""An operator installs the chart on two real Kubernetes nodes. See README.md beside it.

    home --- router (NAT) --- internet --- friend (NAT) --- guest (the phone)
                             |  |  |  |
        server (control plane, S3)  ca  node 1, node 2

The commands are those of docs/operating/kubernetes.md.
"""

import contextlib
import json
import os
import secrets
import sys
import time
from pathlib import Path

import network
from browsers import chromium
from cluster import PROGRAM, wait_for
from control_plane import ControlPlane
from edge_site import ADDRESSES, DOMAIN, create_edge_network, pebble
from ffmpeg_tools import make
from kubernetes_nodes import VOLUME, booted, fetch_debian, make_disk
from machine import AS_USER, Machine, eventually, run, step
from phone import STEPS
from pods import CHART
from seaweed import ACCESS_KEY, REGION, SECRET_KEY, Seaweed

# The domain leads to the first, which also has the load balancers' address, as with k3s.
NODES = {1: ADDRESSES["edge"], 2: "192.0.2.7"}
SERVER = network.PUBLIC["server"]
ALBUM = "Marathon"
# Emulated nodes are some twenty times slower than real ones.
ROLLOUT_S = 900


class Journey:
    def __init__(self, work, stack):
        self.work, self.stack, self.root = work, stack, work / "keys"
        (work / "control").mkdir()
        self.control_plane = stack.enter_context(
            ControlPlane(work / "control", SERVER, network.enter("server")))
        self.store = Seaweed(work / "s3", SERVER, 8330, prefix=network.enter("server"))
        self.home = Machine(work / "home", enter=network.enter("home") + AS_USER,
                            path=f"{Path(PROGRAM).parent}:/usr/bin")
        stack.callback(self.home.close)

    def call(self, *command, objects=None):
        done = self.control_plane.call(*command, objects=objects, timeout=ROLLOUT_S + 60)
        assert done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"
        return done.stdout

    def listed(self, kind, *flags):
        return json.loads(self.call("kubectl", "get", kind, "-o", "json", *flags))["items"]

    def pods(self, role):
        return [pod["metadata"]["name"]
                for pod in self.listed("pods", "-l", f"app.kubernetes.io/component={role}")]

    def operate(self, *arguments):
        return self.call("kubectl", "exec", "hearth-directory-0", "--", "hearth", *arguments)

    def await_rollout(self):
        """Returns when each role has one ready pod, and the pods before it are gone."""
        for name in ("statefulset/hearth-directory", "deployment/hearth-super-peer",
                     "deployment/hearth-edge"):
            self.call("kubectl", "rollout", "status", name, f"--timeout={ROLLOUT_S}s")
        wait_for("the old pods' end", lambda: len(self.listed("pods")) == 3, pause=2)
        restarted = [status for pod in self.listed("pods")
                     for status in pod["status"]["containerStatuses"] if status["restartCount"]]
        assert not restarted, restarted

    def print_state(self):
        for words in (("get", "pods,services,nodes", "-o", "wide"), ("get", "events"),
                      ("logs", "-l", "app.kubernetes.io/name=hearth", "--all-containers",
                       "--prefix", "--ignore-errors", "--tail=25")):
            print(self.control_plane.call("kubectl", *words).stdout[-9000:])
        for log in self.work.glob("*/log"):
            print(f"\n--- {log}\n{log.read_text(errors='replace')[-3000:]}")

    @step("Two nodes boot, and join a real control plane")
    def boot(self):
        network.ip("edge", "address flush dev wan")
        self.control_plane.start_api_server()
        self.control_plane.start_controllers()
        make_disk(self.work, self.control_plane)
        for number, address in NODES.items():
            self.stack.enter_context(booted(self.work, number, address, NODES[3 - number]))
        wait_for("both nodes", lambda: len(self.listed("nodes")) == len(NODES), pause=2)
        self.call("kubectl", "wait", "--for=condition=Ready", "nodes", "--all", "--timeout=300s")
        self.call("kubectl", "create", "-f", "-", objects=[{
            "apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "one"},
            "spec": {"capacity": {"storage": "10Gi"}, "accessModes": ["ReadWriteOnce"],
                     "storageClassName": "local-path", "local": {"path": VOLUME},
                     "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [{
                         "key": "kubernetes.io/hostname", "operator": "In",
                         "values": ["node-1"]}]}]}}}}])

    @step("Helm installs the chart with the values for k3s")
    def install(self):
        self.stack.enter_context(self.store)
        run(PROGRAM, "cluster", "init", "service", "--out", self.root, "--groups", 2)
        run(PROGRAM, "cluster", "export-key", self.root / "exports.key")
        self.call("kubectl", "create", "secret", "generic", "hearth-join",
                  f"--from-literal=token={secrets.token_hex(32)}")
        self.call("kubectl", "create", "secret", "generic", "hearth-store",
                  f"--from-literal=credentials=[default]\naws_access_key_id = {ACCESS_KEY}\n"
                  f"aws_secret_access_key = {SECRET_KEY}\n")
        small = {"requests": {"cpu": "100m"}}
        (self.work / "site.yaml").write_text(json.dumps({
            "image": {"repository": "localhost/hearth", "tag": "latest"},
            "store": {"location": self.store.location(), "endpoint": self.store.endpoint,
                      "region": REGION, "credentials": "file"},
            "directory": {"publicAddress": NODES[1], "resources": small},
            # A browser that fills its buffer at full speed would starve an emulated node.
            "superPeer": {"resources": small, "bandwidth": "6Mbit"},
            "edge": {"domain": DOMAIN, "resources": small,
                     "nodeSelector": {"kubernetes.io/hostname": "node-1"}}}))
        self.call("helm", "install", "hearth", CHART, "-f", CHART / "values-test.yaml", "-f",
                  CHART / "values-k3s.yaml", "-f", self.work / "site.yaml")
        # This is all that a load balancer's controller does, where it uses the node's address.
        for name in ("hearth-directory-0", "hearth-edge"):
            self.call("kubectl", "patch", "service", name, "--subresource=status", "-p",
                      json.dumps({"status": {"loadBalancer": {"ingress": [{"ip": NODES[1]}]}}}))

    @step("The operator signs the directory, and all pods become ready")
    def sign(self):
        def block():
            shown = self.control_plane.call("kubectl", "logs", "hearth-directory-0", "-c", "enrol")
            return "# Waiting" in shown.stdout and shown.stdout

        (self.root / "nodes.toml").write_text(wait_for("the directory's keys", block, pause=3))
        run(PROGRAM, "cluster", "sign", "nodes.toml", "--root", "root-1.key", "--delegate",
            "--invite-file", "invitation", cwd=self.root)
        self.call("kubectl", "create", "configmap", "hearth-cluster", *(
            f"--from-file={self.root / name}"
            for name in ("cluster.toml", "node_list", "exports.key.pub")))
        self.await_rollout()
        eventually(lambda: self.operate("cluster", "check"))

    @step("A household joins, and its home gets a certificate through the edge's Service")
    def join(self, acme_flags):
        def has_certificate():
            assert self.home.json("https", "status")["state"] == "ready"

        # A browser cannot fetch all of its 350 MB ahead.
        make(self.work / "media/1.wav", ["sine=r=48000:d=1800"], f"-ac 2 -metadata album={ALBUM}")
        self.home.start("home", "--join", self.root / "invitation", "--account", "ann", "--media",
                        self.work / "media", *acme_flags)
        eventually(lambda: self.home.hearth("https", "on"))
        eventually(has_certificate)

    def assert_plays_on(self, phone):
        """Listens for longer than the browser has read ahead."""
        (track,) = phone("heardUntil", 1, 1)
        ahead = phone("secondsAhead")
        wait_for("the end of what was read ahead", lambda: phone("heardUntil", 1, 1)[0]["playedS"]
                 > track["playedS"] + ahead + 2, pause=2)
        (track,) = phone("heardUntil", 1, 1)
        print(f"{track['playedS']:.0f} s played, {track['stalledS']:.1f} s lost ... ", end="")
        assert track["stalledS"] < 1, track

    @step("The super-peer's pod is deleted, and the music plays on")
    def delete_super_peer(self, phone):
        (old,) = self.pods("super-peer")
        self.call("kubectl", "delete", "pod", old, "--wait=false")
        self.await_rollout()
        assert self.pods("super-peer") != [old]
        self.assert_plays_on(phone)

    @step("Helm upgrades the release, the music plays on, and the account is whole")
    def upgrade(self, phone):
        def account():
            return self.home.json("account", "show"), self.home.json("device", "ls")

        self.home.hearth("account", "profile", "--name", "Ann Söder")
        before = account()
        self.call("helm", "upgrade", "hearth", CHART, "--reset-then-reuse-values", "--set",
                  "image.tag=next", "--wait", "--timeout", f"{ROLLOUT_S}s")
        self.await_rollout()
        assert {container["image"] for pod in self.listed("pods")
                for container in pod["spec"]["containers"]} == {"localhost/hearth:next"}
        self.assert_plays_on(phone)
        assert account() == before
        eventually(lambda: self.operate("cluster", "check"))

    @step("The pods have put their events and an export into S3")
    def assert_stored(self):
        listing = self.store.request("GET", "?list-type=2")[1].decode()
        assert "<Key>exports/" in listing and "<Key>events/" in listing, listing


def main(work):
    os.umask(0o022)
    work.chmod(0o755)
    began = time.monotonic()
    create_edge_network(work)
    with contextlib.ExitStack() as stack:
        journey = Journey(work, stack)
        try:
            root, acme_flags = stack.enter_context(pebble(work / "ca"))
            journey.boot()
            journey.install()
            journey.sign()
            journey.join(acme_flags)
            with chromium("guest", work / "phone", STEPS, root) as phone:
                with step("A phone signs in and plays"):
                    phone("signIn", journey.home.json("login", "invite")["url"])
                    phone("openAlbum", ALBUM)
                    phone("play")
                    phone("heardUntil", 1, 10)
                journey.delete_super_peer(phone)
                journey.upgrade(phone)
            journey.assert_stored()
        except BaseException:
            journey.print_state()
            raise
    print(f"The journey took {time.monotonic() - began:.0f} s.")


if __name__ == "__main__":
    if "--inside" not in sys.argv:
        fetch_debian()
    network.run_isolated(main)
