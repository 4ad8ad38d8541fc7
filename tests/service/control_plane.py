"""Kubernetes' API server over etcd, with an administrator who has a token."""

import contextlib
import json
import os
import secrets
import subprocess

from cluster import free_port, wait_for
from pods import run


class ControlPlane(contextlib.ExitStack):
    """A context manager. `prefix` goes before every command, and leads to the host of `address`."""

    def __init__(self, work, address="127.0.0.1", prefix=()):
        super().__init__()
        self.work, self.address, self.prefix = work, address, list(prefix)
        self.config = work / "config"
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(work),
                            "KUBECONFIG": str(self.config)}

    def spawn(self, *command):
        with (self.work / f"{command[0]}.log").open("wb") as log:
            process = subprocess.Popen([*self.prefix, *map(str, command)], stdout=log, stderr=log,
                                       env=self.environment)
        self.callback(process.wait)
        self.callback(process.kill)
        return process

    def call(self, *command, objects=None, timeout=120):
        listed = json.dumps({"apiVersion": "v1", "kind": "List", "items": objects})
        return subprocess.run([*self.prefix, *map(str, command)], env=self.environment, text=True,
                              input=listed, capture_output=True, timeout=timeout, check=False)

    def start_api_server(self):
        work, port, token = self.work, free_port(), secrets.token_hex(16)
        etcd, peer = (f"http://127.0.0.1:{free_port()}" for _ in range(2))
        (work / "tokens").write_text(f"{token},admin,1,system:masters\n")
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-noenc", "-subj", "/CN=Kubernetes",
            "-addext", f"subjectAltName=IP:{self.address}", "-keyout", work / "key", "-out",
            work / "certificate")
        self.spawn("etcd", f"--data-dir={work}/etcd", f"--listen-client-urls={etcd}",
                   f"--advertise-client-urls={etcd}", f"--listen-peer-urls={peer}")
        server = self.spawn(
            "kube-apiserver", f"--etcd-servers={etcd}", f"--secure-port={port}",
            f"--bind-address={self.address}", f"--advertise-address={self.address}",
            f"--tls-cert-file={work}/certificate", f"--tls-private-key-file={work}/key",
            "--endpoint-reconciler-type=none", "--service-cluster-ip-range=10.96.0.0/16",
            "--kubelet-preferred-address-types=InternalIP",
            f"--token-auth-file={work}/tokens", "--service-account-issuer=https://hearth.test",
            f"--service-account-key-file={work}/key",
            f"--service-account-signing-key-file={work}/key")
        self.config.touch(0o600)
        self.config.write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "test",
            "clusters": [{"name": "test", "cluster": {
                "server": f"https://{self.address}:{port}",
                "certificate-authority": "certificate"}}],
            "users": [{"name": "test", "user": {"token": token}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}]}))
        wait_for("the API server", lambda: server.poll() is not None or self.call(
            "kubectl", "get", "--raw", "/readyz").returncode == 0, pause=1)
        if server.poll() is not None:
            raise AssertionError((work / "kube-apiserver.log").read_text()[-2000:])

    def start_controllers(self):
        for program in ("kube-controller-manager", "kube-scheduler"):
            self.spawn(program, f"--kubeconfig={self.config}", "--leader-elect=false",
                       "--secure-port=0")
