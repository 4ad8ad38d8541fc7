"""A standalone home behind a reverse proxy, for which the test stands in."""

import http.client
import json
import urllib.parse

from access.streams import PAGE, PUBLIC, token_in
from cluster import free_port
from harness import Home
from suite import PATIENCE

HOST = PUBLIC.removeprefix("https://")


class Address:
    """Requests to the home's LAN address, or through a proxy to its public one. Unlike a `Phone`,
    it can leave an answer open, as a stream of events or a film needs."""

    def __init__(self, port, headers=None, source="127.0.0.1"):
        self.port, self.headers, self.source = port, headers or {}, source

    def send(self, url, headers=None, method="GET", body=None):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, PATIENCE, (self.source, 0))
        target = urllib.parse.urlsplit(url)._replace(scheme="", netloc="").geturl()
        connection.request(method, target, body and json.dumps(body),
                           {"Connection": "close", **self.headers, **(headers or {})})
        return connection

    def open(self, *arguments, **more):
        return self.send(*arguments, **more).getresponse()

    def status(self, *arguments):
        with self.open(*arguments) as answer:
            return answer.status

    def json(self, *arguments, **more):
        with self.open(*arguments, **more) as answer:
            body = json.loads(answer.read())
        assert answer.status < 300, body
        return body


class ProxiedHome(Home):
    """Its library is the folder `media`, and `public` sends requests as the proxy does."""

    def __init__(self, folder, *flags):
        self.media = folder / "Media"
        self.public = Address(free_port(), {"Host": HOST, "X-Forwarded-For": "192.0.2.1"})
        super().__init__(folder, "--standalone", "--media", self.media, "--public-url", PUBLIC,
                         "--public-listen", f"127.0.0.1:{self.public.port}", *flags)

    @property
    def id(self):
        return self.base.removeprefix("homes/")

    def call(self, method, path, body=None, status=None):
        """Accepts any success, unless `status` is given."""
        return super().call(method, path, body, status)

    def search(self, words):
        """Returns the best match."""
        return self.call("GET", f"search?q={urllib.parse.quote(words)}")["items"][0]

    def holder(self, person):
        """Returns the members by which a request names `person`, or else the owner. A person who
        is new is added, and sees everything."""
        known = [each["name"] for each in self.call("GET", "persons")["persons"]]
        if not person:
            return {"owner": True} if known else {}
        if person not in known:
            self.call("POST", "persons", {"name": person, "everything": True})
        return {"person": person}

    def sign_in(self, person=None):
        """Returns the header fields of a phone that has signed in at the public address."""
        url = self.call("POST", "logins/invitations", self.holder(person))["url"]
        wish = {"invitation": token_in(url)}
        with self.public.open("/api/v1/session", PAGE, "POST", wish) as answer:
            return {**PAGE, "Cookie": answer.getheader("set-cookie").split(";")[0]}
