"""HTTP clients that sign in at a home as its web app does."""

import contextlib
import http.client
import json
import re
import ssl
import urllib.parse

from cluster import wait_for
from suite import PATIENCE


def plain_request(port, path, headers=None, method="GET", body=None):
    """Returns the status, header fields and body of one request on the loopback."""
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)
    try:
        connection.request(method, path, body, headers or {})
        answer = connection.getresponse()
        return answer.status, answer.headers, answer.read()
    finally:
        connection.close()


class Client:
    """Sends JSON to the host of `url`, with a new connection for each request.

    `network` returns a context manager, inside which the connection is opened, for example in
    another network namespace. `source` is the address to come from. `ca` is the file of root
    certificates for an https URL. `headers` go with every request.
    """

    def __init__(self, url, *, network=contextlib.nullcontext, source=None, ca=None, headers=None,
                 timeout=PATIENCE):
        parts = urllib.parse.urlsplit(url)
        self.scheme, self.host = parts.scheme, parts.netloc
        self.network, self.source, self.ca, self.timeout = network, source, ca, timeout
        self.headers = dict(headers or {})

    @property
    def origin(self):
        return f"{self.scheme}://{self.host}"

    @property
    def cookie(self):
        return self.headers.get("Cookie", "")

    @cookie.setter
    def cookie(self, cookie):
        self.headers["Cookie"] = cookie

    def connection(self, port=None):
        own = urllib.parse.urlsplit(self.origin)
        address = (own.hostname, port or own.port)
        options = {"timeout": self.timeout, "source_address": self.source and (self.source, 0)}
        if self.scheme == "http":
            return http.client.HTTPConnection(*address, **options)
        context = ssl.create_default_context(cafile=self.ca)
        return http.client.HTTPSConnection(*address, context=context, **options)

    def send(self, method, url, body=None, **headers):
        """Returns the status, header fields and body of the answer. `url` is a path or a whole
        URL. Its port is used but its host is not, so that no answer can lead a test elsewhere."""
        port = None
        if not url.startswith("/"):
            parts = urllib.parse.urlsplit(url)
            port, url = parts.port, parts._replace(scheme="", netloc="", fragment="").geturl()
        with contextlib.closing(self.connection(port)) as connection:
            with self.network():
                connection.connect()
            connection.request(method, url, None if body is None else json.dumps(body),
                               {"Content-Type": "application/json", **self.headers, **headers})
            answer = connection.getresponse()
            return answer.status, answer.headers, answer.read()

    def call(self, method, path, body=None, status=200, headers=None):
        """Returns the JSON of a request below /api/v1/. The status None accepts any success."""
        got, _, text = self.send(method, f"/api/v1/{path}", body, **(headers or {}))
        assert got == status if status else got < 300, f"{method} {path}: {got} {text[:1000]}"
        return json.loads(text or "null")

    def get(self, path, status=200):
        return self.call("GET", path, status=status)

    def first_home(self):
        """Returns `homes/ID`, the path of the home's own routes."""
        return "homes/" + self.get("homes")["homes"][0]["id"]

    def items(self, query):
        return self.get(f"{self.first_home()}/items?{query}")["items"]


class Browser(Client):
    """Follows the login link once, and from then on shows only the cookie and the page key."""

    def __init__(self, link, **options):
        super().__init__(link, **options)
        _, head, page = self.send("GET", link)
        self.cookie = head["set-cookie"].split(";")[0]
        self.headers["Hearth-Page-Key"] = re.search(r"[0-9a-f]{64}", page.decode())[0]

    def wait_for_join(self, *states):
        def reached():
            try:
                join = self.get("setup")["join"]
            except (OSError, http.client.HTTPException):  # The home restarts.
                return None
            return join["state"] in states and join
        return wait_for(f"the join to be {states}", reached, pause=0.1)

    def join(self, **body):
        self.call("POST", "setup/join", body, 202)
        return self.wait_for_join("done", "failed", "pairing")


class Phone(Client):
    """A browser at a home's LAN address or public address. It is a stranger until `sign_in`,
    which sets `home` to the path of the home's own routes."""

    def __init__(self, url, **options):
        super().__init__(url, **options)
        self.headers["Hearth-Page"] = "1"
        self.home = self.secret = None

    @classmethod
    def invited(cls, invitation, name=None, **options):
        """Returns a phone that has signed in at the address of the link `invitation`."""
        phone = cls(invitation, **options)
        phone.sign_in(invitation, name)
        return phone

    def sign_in(self, invitation, name=None):
        """Redeems the link of an invitation, and returns the header fields of the answer."""
        self.secret = invitation.rsplit("/", 1)[1]
        named = {"name": name} if name else {}
        status, head, text = self.send("POST", "/api/v1/session",
                                       {"invitation": self.secret, **named})
        assert status == 200, (status, text)
        self.cookie = head["set-cookie"].split(";")[0]
        self.home = self.first_home()
        return head

    def send(self, method, url, body=None, **headers):
        """A failed connection is an AssertionError, so that a journey can wait for the home."""
        try:
            return super().send(method, url, body, **headers)
        except (OSError, http.client.HTTPException) as error:
            raise AssertionError(f"{method} {url} at {self.origin}: {error!r}") from error

    def call(self, method, path, body=None, status=None, headers=None):
        """Accepts any success, unless `status` is given."""
        return super().call(method, path, body, status, headers)

    def at_home(self, method, path, body=None, status=None):
        return self.call(method, f"{self.home}/{path}", body, status)

    def track(self):
        """Returns the first track, once there is one."""
        return wait_for("a track", lambda: self.at_home("GET", "items?view=tracks")["items"])[0]

    def fetch(self, url):
        """Returns the content of a URL, which must be at this phone's address."""
        assert url.startswith(f"{self.origin}/"), (url, self.origin)
        status, _, body = self.send("GET", url)
        assert status == 200, (url, status)
        return body

    def play(self, word):
        """Returns the bytes of the first file that a search for `word` finds."""
        found = [item for item in self.at_home("GET", f"search?q={word}")["items"]
                 if item.get("mediaUrl")]
        assert found, f"nothing is called {word}"
        return self.fetch(found[0]["mediaUrl"])

    def is_refused(self):
        return self.send("GET", f"/api/v1/{self.home}/search?q=a")[0] == 401
