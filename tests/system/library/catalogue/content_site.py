"""A home's content, from its own server or through a relay."""

import functools
import http.client
import pathlib
import shutil
import socket
import subprocess
import tempfile
import urllib.parse

from cluster import PROGRAM, Cluster, alive, wait_for
from suite import PATIENCE


def ffmpeg(*arguments, data=b""):
    return subprocess.run(["ffmpeg", "-v", "error", *arguments], input=data,
                          stdout=subprocess.PIPE, check=True).stdout


@functools.cache
def jpeg(graph):
    return ffmpeg("-f", "lavfi", "-i", graph, "-frames:v", "1", "-q:v", "2", "-f", "mjpeg", "-")


def target_of(url):
    return urllib.parse.urlsplit(url)._replace(scheme="", netloc="").geturl()


def with_query(url, query):
    return f"{url.split('?')[0]}?{query}"


def scratch_folder(add_cleanup):
    folder = pathlib.Path(tempfile.mkdtemp(prefix="hearth-content-"))
    add_cleanup(shutil.rmtree, folder, ignore_errors=True)
    return folder


class Relayed(Cluster):
    def item(self, title):
        return next(item for item in self.media_items() if item["title"] == title)

    def get(self, url, headers=None, method="GET"):
        return self.request(target_of(url), headers or {}, method)

    def begin(self, url, version="1.1"):
        """The response, with its body still to be read."""
        with socket.socket() as client:
            client.settimeout(PATIENCE)
            client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 17)
            client.connect((self.host, self.port))
            client.sendall(f"GET {target_of(url)} HTTP/{version}\r\n"
                           f"Host: {self.host}:{self.port}\r\n\r\n".encode())
            response = http.client.HTTPResponse(client)
        response.begin()
        return response

    def home_pid(self):
        return self.one("home")["pid"]

    def children(self, name):
        found = subprocess.run(["pgrep", "-P", str(self.home_pid()), name],
                               capture_output=True, check=False)
        return {pid for pid in map(int, found.stdout.split()) if alive(pid)}


class Standalone(Relayed):
    def start(self):
        command = [PROGRAM, "home", "--standalone", "--data", self.data,
                   "--http", f"127.0.0.1:{self.port}", *self.options]
        for folder in self.media:
            command += ["--media", folder]
        with open(self.log_file, "wb") as log:
            self.process = subprocess.Popen(command, stdout=log, stderr=log, env=self.environment)
        wait_for("the home", lambda: "The home is up" in self.log())
        return self

    @property
    def token(self):
        return (self.data / "token").read_text().strip()

    def home_pid(self):
        return self.process.pid

    def home_admin(self):
        return (self.data / "admin").read_text()
