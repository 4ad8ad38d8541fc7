"""Starts SeaweedFS as an S3 service for tests. `weed` must be on PATH."""

import json
import os
import shutil
import socket
import subprocess
import time
from pathlib import Path

ACCESS_KEY = "hearth-test-key"
SECRET_KEY = "hearth-test-secret-4f1c9a"
REGION = "us-east-1"
START_POLL_S = 0.25


def free_ports(host, count):
    sockets = [socket.create_server((host, 0)) for _ in range(count)]
    ports = [each.getsockname()[1] for each in sockets]
    for each in sockets:
        each.close()
    return ports


class Seaweed:
    """One `weed server` with one bucket. `stop` and `start` keep its data and its port.

    `prefix` goes before every command, for example ["ip", "netns", "exec", "eu"]. Then `port` must
    be given, and the seven ports above it must be free as well.
    """

    def __init__(self, folder, host="127.0.0.1", port=None, bucket="hearth", prefix=()):
        self.folder = Path(folder)
        self.host = host
        self.bucket = bucket
        self.prefix = list(prefix)
        self.ports = list(range(port, port + 8)) if port else free_ports(host, 8)
        self.endpoint = f"http://{host}:{self.ports[0]}"
        self.process = None

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, *_):
        self.stop()

    def environment(self):
        """The variables with which Hearth reaches this service and no other."""
        return {
            "AWS_ENDPOINT_URL": self.endpoint,
            "AWS_ENDPOINT_URL_S3": self.endpoint,
            "AWS_REGION": REGION,
            "AWS_ACCESS_KEY_ID": ACCESS_KEY,
            "AWS_SECRET_ACCESS_KEY": SECRET_KEY,
            "AWS_SESSION_TOKEN": "",
            "AWS_SHARED_CREDENTIALS_FILE": os.devnull,
            "AWS_CONFIG_FILE": os.devnull,
            "no_proxy": "*",
        }

    def location(self, prefix=""):
        return f"s3://{self.bucket}/{prefix}"

    def start(self):
        if not shutil.which("weed"):
            raise RuntimeError("weed is not on PATH: `./dev journey service` installs it")
        data = self.folder / "data"
        data.mkdir(parents=True, exist_ok=True)
        identity = {
            "name": "hearth",
            "credentials": [{"accessKey": ACCESS_KEY, "secretKey": SECRET_KEY}],
            "actions": ["Admin", "Read", "Write", "List"],
        }
        config = self.folder / "s3.json"
        config.write_text(json.dumps({"identities": [identity]}))
        names = [f"{part}.port{kind}" for part in ("s3", "master", "volume", "filer")
                 for kind in ("", ".grpc")]
        command = [
            "weed", "server", f"-ip={self.host}", f"-ip.bind={self.host}", f"-dir={data}",
            "-master.volumeSizeLimitMB=64", "-volume.max=50", "-master.telemetry=false",
            "-s3", f"-s3.config={config}", "-s3.port.iceberg=0",
            *(f"-{name}={port}" for name, port in zip(names, self.ports, strict=True)),
        ]
        with (self.folder / "weed.log").open("ab") as log:
            self.process = subprocess.Popen(
                self.prefix + command, cwd=self.folder, stdout=log, stderr=log)
        try:
            self._wait_until_writable()
        except BaseException:
            self.stop()
            raise

    def stop(self):
        """Kills it, as a crash would."""
        if self.process:
            self.process.kill()
            self.process.wait()
            self.process = None

    def request(self, method, path, body=None, headers=()):
        """Sends a signed request with curl, and returns the status and the body."""
        command = [
            "curl", "-sS", "--noproxy", "*", "--max-time", "20", "-X", method, "-K", "-",
            "--aws-sigv4", f"aws:amz:{REGION}:s3", "-w", "%{http_code}",
            "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD",
        ]
        for header in headers:
            command += ["-H", header]
        if body is not None:
            (self.folder / "body").write_bytes(body)
            command += ["-H", "Content-Type: application/octet-stream",
                        "--data-binary", f"@{self.folder / 'body'}"]
        done = subprocess.run(
            [*self.prefix, *command, f"{self.endpoint}/{self.bucket}{path}"], check=False,
            input=f'user = "{ACCESS_KEY}:{SECRET_KEY}"'.encode(), capture_output=True)
        return int(done.stdout[-3:] or 0), done.stdout[:-3]

    def _wait_until_writable(self):
        deadline = time.monotonic() + 90
        while time.monotonic() < deadline and self.process.poll() is None:
            has_bucket = self.request("PUT", "")[0] in (200, 409)
            if has_bucket and self.request("PUT", "/ready", b"x")[0] == 200:
                # The second write waits until the bucket's volumes have grown.
                if self.request("PUT", "/ready", b"y")[0] == 200:
                    self.request("DELETE", "/ready")
                    return
            time.sleep(START_POLL_S)
        log = (self.folder / "weed.log").read_text(errors="replace")
        raise RuntimeError(f"SeaweedFS did not start:\n{log[-2000:]}")
