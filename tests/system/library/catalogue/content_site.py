"""A home's content, from its own server or through a relay."""

import functools
import http.client
import json
import pathlib
import shutil
import socket
import subprocess
import tempfile
import urllib.parse

from cluster import Cluster, Refused, alive
from harness import Home, plain_request
from harness.site import clean_up_after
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


class Content:
    """What a test asks in the same way of a `ContentHome` and of a `Relayed`."""

    def item(self, title):
        return next(item for item in self.media_items() if item["title"] == title)

    def get(self, url, headers=None, method="GET"):
        return plain_request(self.port, target_of(url), headers, method)

    def begin(self, url, version="1.1"):
        """The response, with its body still to be read."""
        with socket.socket() as client:
            client.settimeout(PATIENCE)
            client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 17)
            client.connect(("127.0.0.1", self.port))
            client.sendall(f"GET {target_of(url)} HTTP/{version}\r\n"
                           f"Host: 127.0.0.1:{self.port}\r\n\r\n".encode())
            response = http.client.HTTPResponse(client)
        response.begin()
        return response

    def children(self, name):
        found = subprocess.run(["pgrep", "-P", str(self.home_pid()), name],
                               capture_output=True, check=False)
        return {pid for pid in map(int, found.stdout.split()) if alive(pid)}


class ContentHome(Content, Home):
    """A standalone home, which serves its content itself."""

    @classmethod
    def serving(cls, site, *folders, options=(), name="pc"):
        """Returns a settled home, which ends with `site`. That is a `Site` or one of its cases."""
        media = [word for folder in folders for word in ("--media", folder)]
        home = cls(site.folder_for(name), "--standalone", *media, *options)
        clean_up_after(site, home.stop)
        return home.up().settle()

    def items(self, query=""):
        """Everything in the library. A folder comes before what it holds."""
        path = f"/api/v1/{self.base}/items?{query}limit=500"
        status, _, body = self.page.send("GET", path)
        if status != 200:
            raise Refused(path, status, body)
        items = json.loads(body)["items"]
        return items + [inner for item in items if item["kind"] == "container"
                        for inner in self.items(f"parent={item['id']}&")]

    def media_items(self):
        return [item for item in self.items() if item["kind"] != "container"]

    def fetch(self, item):
        status, _, body = self.get(item["mediaUrl"])
        assert status == 200, (status, body[:300])
        return body

    def read(self, path):
        return self.call("GET", path)

    def printed(self, *command):
        return self.run(*command)

    def home_pid(self):
        return self.process.pid


class Relayed(Content, Cluster):
    """A home whose content comes through a relay and a gateway."""

    @classmethod
    def serving(cls, site, *folders, options=(), regions="eu,us,ap"):
        cluster = cls(folders, site.folder_for("cluster"), regions, options=options)
        clean_up_after(site, cluster.close)
        return cluster.start().settle()

    def read(self, path):
        return self.api(f"homes/{self.home()['id']}/{path}")

    def printed(self, *command):
        return self.run(*command).stdout.decode()

    def home_pid(self):
        return self.one("home")["pid"]
