"""A small UPnP control point for tests. It shares no code with the server."""

import collections
import http.client
import http.server
import os
import pathlib
import queue
import socket
import subprocess
import tempfile
import threading
import time
import urllib.parse
from xml.etree import ElementTree
from xml.sax.saxutils import escape

from suite import PATIENCE

GROUP = ("239.255.255.250", 1900)
MEDIA_SERVER = "urn:schemas-upnp-org:device:MediaServer:1"
SEARCH_INTERVAL_S = 0.1
SCHEMAS = "/usr/share/gupnp-av/"
SCHEMA_HOMES = ("http://www.upnp.org/schemas/av/", "http://dublincore.org/schemas/xmls/",
                "http://www.w3.org/2001/03/", "http://www.w3.org/2001/")

Answer = collections.namedtuple("Answer", "status headers body")
Listing = collections.namedtuple("Listing", "objects total didl")


class Fault(Exception):
    """An error answer to a SOAP call. `code` is the UPnP error and `status` that of HTTP."""

    def __init__(self, answer):
        super().__init__(answer.body[-400:])
        self.status = answer.status
        self.code = int(ElementTree.fromstring(answer.body).findtext(".//{*}errorCode"))


def has_own_network():
    """Whether this namespace has only a loopback, so that no multicast can leave it."""
    links = subprocess.check_output(["ip", "-oneline", "link", "show", "up"], text=True)
    return len(links.splitlines()) == 1


def request(url, headers=None, method="GET", body=b"", *, version="1.1", source=None):
    """One request on a new connection. One in HTTP/1.0 has no Host."""
    parts = urllib.parse.urlsplit(url)
    fields = {"Host": parts.netloc} if version == "1.1" else {}
    fields |= ({"Content-Length": len(body)} if body else {}) | (headers or {})
    head = f"{method} /{url.split('/', 3)[3]} HTTP/{version}\r\n"
    head += "".join(f"{name}: {value}\r\n" for name, value in fields.items()) + "\r\n"
    with socket.create_connection((parts.hostname, parts.port), PATIENCE,
                                  source and (source, 0)) as link:
        link.sendall(head.encode() + body)
        with http.client.HTTPResponse(link, method=method) as answer:
            answer.begin()
            return Answer(answer.status, answer.headers, answer.read())


def envelope(service_type, action, arguments):
    values = "".join(f"<{name}>{escape(str(value))}</{name}>" for name, value in arguments.items())
    return ('<?xml version="1.0" encoding="utf-8"?>'
            '<s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"><s:Body>'
            f'<u:{action} xmlns:u="{service_type}">{values}</u:{action}>'
            "</s:Body></s:Envelope>").encode()


class Ssdp(socket.socket):
    """A socket on the interface with `address`. If it `listens`, it receives announcements."""

    def __init__(self, address="127.0.0.1", listens=False):
        super().__init__(socket.AF_INET, socket.SOCK_DGRAM)
        self.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, socket.inet_aton(address))
        self.bind(GROUP if listens else (address, 0))
        if listens:
            self.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP,
                            socket.inet_aton(GROUP[0]) + socket.inet_aton(address))

    def search(self, target=MEDIA_SERVER, delay=1):
        self.sendto(('M-SEARCH * HTTP/1.1\r\nHOST: 239.255.255.250:1900\r\nMAN: "ssdp:discover"\r\n'
                     f"MX: {delay}\r\nST: {target}\r\n\r\n").encode(), GROUP)

    def receive(self, patience=PATIENCE, **wanted):
        """The fields of the next message that has the wanted ones, or None."""
        end = time.monotonic() + patience
        while (left := end - time.monotonic()) > 0:
            self.settimeout(left)
            try:
                lines = self.recv(4096).decode(errors="replace").splitlines()[1:]
            except TimeoutError:
                break
            pairs = (line.partition(":") for line in lines)
            fields = {name.lower(): value.strip() for name, _, value in pairs}
            if wanted.items() <= fields.items():
                return fields
        return None


def discover(address="127.0.0.1", patience=PATIENCE):
    """The description URL of the first media server that answers, or None."""
    with Ssdp(address) as ssdp:
        for _ in range(int(patience / SEARCH_INTERVAL_S)):
            ssdp.search()
            if answer := ssdp.receive(SEARCH_INTERVAL_S):
                return answer["location"]
    return None


class Object:
    """An item or container. Each resource is a dict of its attributes, "url" and "mime"."""

    def __init__(self, element):
        self.element = element
        self.id, self.parent = element.get("id"), element.get("parentID")
        self.title, self.kind = self.text("title"), self.text("class")
        self.is_container = element.tag.endswith("container")
        self.resources = [
            {**res.attrib, "url": res.text, "mime": res.get("protocolInfo").split(":")[2]}
            for res in element.findall("{*}res")]
        self.url = self.resources[0]["url"] if self.resources else None

    def text(self, name):
        return self.element.findtext(".//{*}" + name)


class Server:
    """A media server as one device sees it. `seen` collects all DIDL that is not empty."""

    def __init__(self, location, headers=None, **transport):
        self.location, self.headers, self.transport = location, headers or {}, transport
        self.description = ElementTree.fromstring(self.request(location).body)
        self.name = self.description.findtext(".//{*}friendlyName")
        self.seen = []

    def request(self, url, headers=None, method="GET", body=b""):
        return request(urllib.parse.urljoin(self.location, url), self.headers | (headers or {}),
                       method, body, **self.transport)

    def field(self, name, service="ContentDirectory"):
        return next(each.findtext("{*}" + name)
                    for each in self.description.findall(".//{*}service")
                    if service in each.findtext("{*}serviceType"))

    def call(self, action, service="ContentDirectory", **arguments):
        kind = self.field("serviceType", service)
        headers = {"SOAPACTION": f'"{kind}#{action}"', "Content-Type": 'text/xml; charset="utf-8"'}
        answer = self.request(self.field("controlURL", service), headers, "POST",
                              envelope(kind, action, arguments))
        if answer.status != 200:
            raise Fault(answer)
        outputs = ElementTree.fromstring(answer.body).find(f".//{{{kind}}}{action}Response")
        return {each.tag: each.text or "" for each in outputs}

    def listing(self, action, **arguments):
        usual = {"Filter": "*", "StartingIndex": 0, "RequestedCount": 0, "SortCriteria": ""}
        outputs = self.call(action, **usual | arguments)
        objects = [Object(each) for each in ElementTree.fromstring(outputs["Result"])]
        assert len(objects) == int(outputs["NumberReturned"])
        if objects:  # The schema has no empty list.
            self.seen.append(outputs["Result"])
        return Listing(objects, int(outputs["TotalMatches"]), outputs["Result"])

    def browse(self, container="0", **arguments):
        return self.listing("Browse", ObjectID=container, BrowseFlag="BrowseDirectChildren",
                            **arguments)

    def metadata(self, object_id, **arguments):
        return self.listing("Browse", ObjectID=object_id, BrowseFlag="BrowseMetadata",
                            **arguments).objects[0]

    def search(self, criteria, container="0", **arguments):
        return self.listing("Search", ContainerID=container, SearchCriteria=criteria, **arguments)

    def find(self, *titles):
        """The object at the end of a path of titles."""
        found = self.metadata("0")
        for title in titles:
            found = {each.title: each for each in self.browse(found.id).objects}[title]
        return found

    def item(self, title):
        criteria = f'upnp:class derivedfrom "object.item" and dc:title = "{title}"'
        return self.search(criteria).objects[0]

    def walk(self, container="0"):
        for each in self.browse(container).objects:
            yield each
            if each.is_container:
                yield from self.walk(each.id)

    def subscribe(self, callback):
        return self.request(self.field("eventSubURL"), {
            "CALLBACK": f"<{callback}>", "NT": "upnp:event", "TIMEOUT": "Second-300"}, "SUBSCRIBE")


class EventSink(http.server.HTTPServer):
    """Puts the headers and the variables of each event into the queue `events`."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_NOTIFY(self):
            body = ElementTree.fromstring(self.rfile.read(int(self.headers["Content-Length"])))
            self.server.events.put((self.headers, {each[0].tag: each[0].text for each in body}))
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")

    def __init__(self, address="127.0.0.1"):
        super().__init__((address, 0), self.Handler)
        self.events = queue.Queue()
        self.url = f"http://{address}:{self.server_port}/events"
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()


def validate(documents):
    """Fails unless all documents are valid by the DIDL-Lite schema that gupnp-av ships."""
    assert documents
    rules = "".join(
        f'<rewriteSystem systemIdStartString="{home}" rewritePrefix="file://{SCHEMAS}"/>'
        for home in SCHEMA_HOMES)
    with tempfile.TemporaryDirectory() as folder:
        catalog = pathlib.Path(folder, "catalog.xml")
        catalog.write_text(
            f'<catalog xmlns="urn:oasis:names:tc:entity:xmlns:xml:catalog">{rules}</catalog>')
        files = []
        for document in set(documents):
            files.append(pathlib.Path(folder, f"{len(files)}.xml"))
            files[-1].write_bytes(document.encode())
        done = subprocess.run(
            ["xmllint", "--nonet", "--noout", "--schema", SCHEMAS + "didl-lite-v2.xsd", *files],
            env={**os.environ, "XML_CATALOG_FILES": str(catalog)}, capture_output=True, text=True,
            check=False)
    assert done.returncode == 0, [line for line in done.stderr.splitlines() if "error" in line][:5]


def check_conformance(server):
    """Checks what other DLNA servers are known to get wrong. The server must have an MP3."""
    audio = 'upnp:class derivedfrom "object.item.audioItem"'
    track = next(each for each in server.search(audio).objects if each.url.endswith(".mp3"))
    whole = server.request(track.url, {"getcontentFeatures.dlna.org": 1})
    size = int(track.resources[0]["size"])
    assert len(whole.body) == size
    features = "DLNA.ORG_PN=MP3;DLNA.ORG_OP=01;DLNA.ORG_CI=0;DLNA.ORG_FLAGS=017" + "0" * 29
    assert ("contentFeatures.dlna.org", features) in whole.headers.items(), whole.headers.items()
    for asked, first, end in (("0-99", 0, 100), ("100-", 100, size), ("-50", size - 50, size),
                              (f"{size - 9}-999999999", size - 9, size)):
        status, headers, body = server.request(track.url, {"Range": f"bytes={asked}"})
        assert (status, body) == (206, whole.body[first:end]), asked
        assert headers["Content-Range"] == f"bytes {first}-{end - 1}/{size}", asked
    status, headers, _ = server.request(track.url, {"Range": f"bytes={size}-"})
    assert (status, headers["Content-Range"]) == (416, f"bytes */{size}")
    for ignored in ("5-2", "0-1,5-6"):
        status, _, body = server.request(track.url, {"Range": f"bytes={ignored}"})
        assert (status, body) == (200, whole.body), ignored
    assert server.request(track.url, {"TimeSeekRange.dlna.org": "npt=1-"}).status == 406
    with EventSink("127.0.0.99") as third_party:
        assert server.subscribe(third_party.url).status == 412
    for url in (server.location, track.url, server.field("controlURL")):
        assert server.request(url, {"Host": "evil.example"}).status == 421, url
    hits = server.search(f'{audio} and dc:title contains "{track.title[1:]}"').objects
    assert track.id in [each.id for each in hits]
    assert "dc:title" in server.call("GetSortCapabilities")["SortCaps"].split(",")
    assert "samsung.com_BASICVIEW" in server.call("X_GetFeatureList")["FeatureList"]
    validate(server.seen)
