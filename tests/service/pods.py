"""A stand-in for the kubelet: it runs the pods of the rendered chart from the image's files.

Each pod has a PID namespace and the network namespace of its `Machine`. Each container has a mount
namespace, a read-only root, the pod's user and no capabilities. It needs root and `helm`.

Unlike a kubelet, it restarts nothing by itself, and knows no Services, host ports, resource limits
or seccomp profiles. The containers of a pod always share their PID namespace.
"""

import base64
import itertools
import json
import os
import re
import shlex
import signal
import subprocess
import threading
import time
from dataclasses import dataclass
from pathlib import Path

import yaml
from cluster import wait_for

CHART = Path(__file__).resolve().parents[2] / "deploy" / "helm" / "hearth"


def run(*command, **more):
    done = subprocess.run([*map(str, command)], capture_output=True, text=True, check=False, **more)
    if done.returncode != 0:
        raise AssertionError(f"{command}: {done.returncode} {done.stdout}{done.stderr}")
    return done.stdout


def render(environment, values=None, namespace="hearth"):
    """The chart's objects for one of the five environments, with further `values`."""
    text = run("helm", "template", "hearth", CHART, "--namespace", namespace,
               "-f", CHART / f"values-{environment}.yaml", "-f", "-",
               input=json.dumps(values or {}))
    return [each for each in yaml.safe_load_all(text) if each]


def child_of(process):
    """The pid of the only child of `process`, or None."""
    try:
        children = Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text().split()
    except OSError:
        return None
    return int(children[0]) if children else None


@dataclass
class Machine:
    namespace: str  # The path of a network namespace, such as /run/netns/NAME.
    address: str

    @property
    def prefix(self):
        """Runs a command there."""
        return ["nsenter", f"--net={self.namespace}"]


class Lan:
    """A bridge with the address SUBNET.1/24, in the network namespace `inside` or else in ours."""

    numbers = itertools.count()

    def __init__(self, subnet, inside=None):
        self.subnet = subnet
        self.ip = ["nsenter", f"--net={inside}", "ip"] if inside else ["ip"]
        self.bridge = f"pods{next(self.numbers)}"
        self.address = f"{subnet}.1"
        self.holders = []
        run(*self.ip, "-batch", "-", input=f"link add {self.bridge} up type bridge\n"
            f"address add {self.address}/24 dev {self.bridge}\n")

    def machine(self):
        """A new network namespace on the bridge, which is also its default route."""
        holder = subprocess.Popen(["unshare", "--net", "sh", "-c", "echo; exec cat"],
                                  stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        holder.stdout.readline()
        self.holders.append(holder)
        number = 9 + len(self.holders)
        made = Machine(f"/proc/{holder.pid}/ns/net", f"{self.subnet}.{number}")
        run(*self.ip, "link", "add", f"{self.bridge}-{number}", "up", "master", self.bridge,
            "type", "veth", "peer", "name", "eth0", "netns", holder.pid)
        run(*made.prefix, "ip", "-batch", "-", input="link set lo up\nlink set eth0 up\n"
            f"address add {made.address}/24 dev eth0\nroute add default via {self.address}\n")
        return made

    def close(self):
        for holder in self.holders:
            holder.communicate()
        run(*self.ip, "link", "delete", self.bridge)


class Image:
    """An OCI image layout, unpacked into `rootfs` unless that exists."""

    def __init__(self, layout, rootfs):
        self.rootfs = Path(rootfs)
        if not self.rootfs.exists():
            run("umoci", "raw", "unpack", "--image", f"{layout}:latest", self.rootfs)

        def blob(descriptor):
            return json.loads(Path(layout, "blobs", *descriptor["digest"].split(":")).read_text())

        manifest = blob(json.loads(Path(layout, "index.json").read_text())["manifests"][-1])
        self.config = blob(manifest["config"])["config"]


class Namespace:
    """The objects of one Kubernetes namespace, and the folders of its volumes below `work`."""

    def __init__(self, name, work, image):
        self.name = name
        self.work = Path(work)
        self.image = image
        self.objects = {}
        self.pods = []

    def apply(self, objects):
        """Running pods see changed ConfigMaps and Secrets at once."""
        for each in objects:
            self.objects[each["kind"], each["metadata"]["name"]] = each
        for pod in self.pods:
            pod.update_volumes()

    def create(self, kind, name, files):
        """As `kubectl create configmap|secret --from-file`. `files` maps keys to bytes."""
        encoded = {key: base64.b64encode(value).decode() for key, value in files.items()}
        field = "data" if kind == "Secret" else "binaryData"
        self.apply([{"kind": kind, "metadata": {"name": name}, field: encoded}])

    def files(self, kind, name, optional=False):
        found = self.objects.get((kind, name), {}) if optional else self.objects[kind, name]
        if kind == "Secret":
            return {key: base64.b64decode(text) for key, text in found.get("data", {}).items()}
        return {**{key: text.encode() for key, text in found.get("data", {}).items()},
                **{key: base64.b64decode(text)
                   for key, text in found.get("binaryData", {}).items()}}

    def pod(self, workload, suffix, machine):
        """A pod that is not started. That of a StatefulSet finds the volumes of its namesake."""
        found = self.objects.get(("StatefulSet", workload)) or self.objects["Deployment", workload]
        self.pods.append(Pod(self, found, f"{workload}-{suffix}", machine))
        return self.pods[-1]

    def close(self):
        for pod in self.pods:
            pod.kill()


class Pod:
    """`start` it once. After `kill`, `start` is the reboot of its machine, which keeps volumes."""

    numbers = itertools.count()

    def __init__(self, namespace, workload, name, machine):
        self.namespace = namespace
        self.name = name
        self.machine = machine
        self.metadata = workload["spec"]["template"]["metadata"]
        self.spec = workload["spec"]["template"]["spec"]
        self.folder = namespace.work / "pods" / f"{name}.{next(self.numbers)}"
        self.containers = {each["name"]: each for each in
                           self.spec.get("initContainers", []) + self.spec["containers"]}
        self.main = self.spec["containers"][0]["name"]
        self.claims = {claim["metadata"]["name"]:
                       namespace.work / "claims" / f"{claim['metadata']['name']}-{name}"
                       for claim in workload["spec"].get("volumeClaimTemplates", [])}
        self.volumes = {**{each["name"]: self.folder / "volumes" / each["name"]
                           for each in self.spec["volumes"]}, **self.claims}
        self.processes = {}
        self.sandbox = None
        self.starter = None

    # ---- volumes ----

    def update_volumes(self):
        if not self.sandbox:
            return
        for volume in self.spec["volumes"]:
            if source := volume.get("configMap"):
                files = self.namespace.files("ConfigMap", source["name"], source.get("optional"))
            elif source := volume.get("secret"):
                files = self.namespace.files("Secret", source["secretName"])
            else:
                continue
            self._project(self.volumes[volume["name"]], files, source.get("defaultMode", 0o644))

    def _project(self, folder, files, mode):
        """As the kubelet does it: all files change at once, behind the link `..data`."""
        version = folder / f"..{time.time_ns()}"
        version.mkdir()
        for key, content in files.items():
            (version / key).write_bytes(content)
            (version / key).chmod(mode)
        (folder / "..data_tmp").symlink_to(version.name)
        (folder / "..data_tmp").rename(folder / "..data")
        shown = {each.name for each in folder.iterdir() if not each.name.startswith("..")}
        for key in files.keys() - shown:
            (folder / key).symlink_to(f"..data/{key}")
        for key in shown - files.keys():
            (folder / key).unlink()

    def _make_volumes(self):
        """Gives volumes to `fsGroup`, as a storage driver that ignores the change policy does."""
        group = self.spec["securityContext"]["fsGroup"]
        for folder in self.volumes.values():
            folder.mkdir(parents=True, exist_ok=True)
            os.chown(folder, 0, group)
            folder.chmod(0o2777)
        for folder in self.claims.values():
            run("chmod", "-R", "g+rwX", folder)

    # ---- containers ----

    def _environment(self, container):
        fields = {"metadata.name": self.name, "metadata.namespace": self.namespace.name,
                  "status.podIP": self.machine.address, "status.hostIP": self.machine.address,
                  "spec.nodeName": self.machine.address}
        values = dict(each.split("=", 1) for each in self.namespace.image.config["Env"])
        for each in container.get("env", []):
            source = each.get("valueFrom", {})
            if key := source.get("secretKeyRef"):
                value = self.namespace.files("Secret", key["name"])[key["key"]].decode()
            else:
                value = fields[source["fieldRef"]["fieldPath"]] if source else each["value"]
            values[each["name"]] = value
        return values

    def _launcher(self, container, command):
        """A command line that runs `command` in the namespaces and files of `container`."""
        image, root, points = self.namespace.image, self.folder / "root", self.folder / "points"
        root.mkdir(exist_ok=True)
        steps = [["mount", "-t", "overlay", "-o", f"ro,lowerdir={points}:{image.rootfs}", "none",
                  root], ["mount", "-t", "proc", "proc", root / "proc"],
                 ["mount", "--rbind", "/dev", root / "dev"]]
        for mount in container["volumeMounts"]:
            path = mount["mountPath"].lstrip("/")
            (points / path).mkdir(parents=True, exist_ok=True)
            steps.append(["mount", "-o", "bind,ro" if mount.get("readOnly") else "bind",
                          self.volumes[mount["name"]], root / path])
        user = self.spec["securityContext"]
        steps.append(["exec", "chroot", root, "setpriv", "--no-new-privs", "--bounding-set=-all",
                      f"--reuid={user['runAsUser']}", f"--regid={user['runAsGroup']}",
                      f"--groups={user['fsGroup']}", "env", "-C", image.config["WorkingDir"],
                      *command])
        script = " && ".join(shlex.join(map(str, step)) for step in steps)
        return ["/usr/bin/nsenter", "--no-fork", f"--net={self.machine.namespace}",
                f"--pid=/proc/{self.sandbox.pid}/ns/pid_for_children",
                "unshare", "--mount", "--fork", "sh", "-c", script]

    def start_container(self, name=None):
        """Starts a container, or starts it again after it has ended."""
        container = self.containers[name or self.main]
        values = self._environment(container)
        words = container.get("command", self.namespace.image.config["Entrypoint"])
        command = [re.sub(r"\$\((\w+)\)", lambda found: values.get(found[1], found[0]), word)
                   for word in words + container.get("args", [])]
        with (self.folder / f"{container['name']}.log").open("ab") as log:
            process = subprocess.Popen(self._launcher(container, command), env=values,
                                       stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.processes[container["name"]] = process
        return process

    def _start_containers(self):
        for container in self.spec.get("initContainers", []):
            if self.start_container(container["name"]).wait() != 0:
                return
        for container in self.spec["containers"]:
            self.start_container(container["name"])

    def start(self):
        """Returns at once. The containers start when the init containers have succeeded."""
        self.processes = {}
        self._make_volumes()
        # Process 1 reaps orphans, and ends the pod when this program ends.
        self.sandbox = subprocess.Popen(
            ["unshare", "--pid", "--fork", "--kill-child", "bash", "-c", "echo; cat; exit"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.sandbox.stdout.readline()
        self.update_volumes()
        self.starter = threading.Thread(target=self._start_containers, daemon=True)
        self.starter.start()
        return self

    def exec(self, *command, container=None, stdin=b"", check=True):
        """As `kubectl exec -i`. Returns the completed process, with bytes as its output."""
        chosen = self.containers[container or self.main]
        done = subprocess.run(self._launcher(chosen, command), env=self._environment(chosen),
                              input=stdin, capture_output=True, timeout=300, check=False)
        if check and done.returncode != 0:
            raise AssertionError(f"{self.name}: {command}: {done.returncode} "
                                 f"{done.stdout.decode()}{done.stderr.decode()}")
        return done

    def log(self, container=None):
        path = self.folder / f"{container or self.main}.log"
        return path.read_text(errors="replace") if path.exists() else ""

    def exit_code(self, container=None):
        """None while the container runs, and before."""
        process = self.processes.get(container or self.main)
        return process and process.poll()

    # ---- probes ----

    def address(self, port):
        """HOST:PORT of a named port, such as "admin", "control" or "web"."""
        found = next(each for each in self.containers[self.main]["ports"] if each["name"] == port)
        return f"{self.machine.address}:{found['containerPort']}"

    def get(self, path, port="admin"):
        """The status and the body of a request from the pod's machine; 0 if nothing answers."""
        text = subprocess.run(
            [*self.machine.prefix, "curl", "-s", "--noproxy", "*", "--max-time", "2",
             "-w", "%{http_code}", f"http://{self.address(port)}{path}"],
            capture_output=True, text=True, check=False).stdout
        return int(text[-3:]), text[:-3]

    def probe(self, kind="readinessProbe"):
        request = self.containers[self.main][kind]["httpGet"]
        return 200 <= self.get(request["path"], request["port"])[0] < 400

    def wait_ready(self):
        def is_ready():
            for name, process in list(self.processes.items()):
                if process.poll() or (name == self.main and process.poll() is not None):
                    raise AssertionError(f"{self.name}: {name} has ended: {self.log(name)[-2000:]}")
            return self.main in self.processes and self.probe()
        wait_for(f"{self.name} to be ready", is_ready, pause=0.3)
        return self

    # ---- the end ----

    def terminate(self):
        """Sends SIGTERM to the containers, and returns at once."""
        for process in list(self.processes.values()):
            if pid := process.poll() is None and child_of(process):
                os.kill(pid, signal.SIGTERM)
        return self

    def wait(self):
        """After `terminate`: the server's exit code. Fails if the grace period does not suffice."""
        end = time.monotonic() + self.spec["terminationGracePeriodSeconds"]
        try:
            for process in list(self.processes.values()):
                process.wait(max(end - time.monotonic(), 0))
            return self.exit_code()
        finally:
            self.kill()

    def kill(self):
        """Kills all of its processes."""
        if not self.sandbox:
            return
        self.sandbox.stdin.close()
        self.starter.join()
        for process in self.processes.values():
            process.wait()
        self.sandbox.wait()
        self.sandbox.stdout.close()
        self.sandbox = None
