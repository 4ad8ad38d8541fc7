"""The API of one home, opened with its login link."""

import json
import urllib.request

from suite import PATIENCE

OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def download(request):
    with OPENER.open(request, timeout=PATIENCE) as answer:
        return answer.read()


class HomeApi:
    def __init__(self, link):
        self.link = link
        self.url, self.token = link.split("/login?token=")
        self.home = self.request("homes")["homes"][0]["id"]

    def request(self, path, method="GET", body=None):
        return json.loads(download(urllib.request.Request(
            f"{self.url}/api/v1/{path}", body and json.dumps(body).encode(), method=method,
            headers={"Authorization": f"Bearer {self.token}",
                     "Content-Type": "application/json"})) or "null")

    def call(self, path, method="GET"):
        return self.request(f"homes/{self.home}/{path}", method)

    def search(self, word):
        return [item for item in self.call(f"search?q={word}")["items"] if item.get("mediaUrl")]

    def find(self, word):
        found = self.search(word)
        assert len(found) == 1, found
        return found[0]
