"""A change that is sent again with its `changeId` takes effect once, also through a gateway."""

import json
import secrets
import unittest
from collections.abc import Callable
from typing import Any

from cluster import MEDIA, Cluster, media_files

# More changes than a home keeps the ids of, unless it stamps them.
MANY = 260


class ChangeIdTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.cluster = Cluster([MEDIA], regions="eu")
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start().scanned(len(media_files(MEDIA)))
        cls.base = f"homes/{cls.cluster.home()['id']}/"
        cls.songs = [each["id"] for each in cls.cluster.pages(f"{cls.base}views/tracks")]

    def send(self, method: str, path: str, body: object = None, status: int = 0) -> Any:
        got, _, answer = self.cluster.request(f"/api/v1/{self.base}{path}", method=method,
                                              body=None if body is None else json.dumps(body))
        self.assertIn(got, [status] if status else [200, 201, 204], answer)
        return json.loads(answer or "{}")

    def change(self, method: str, path: str, body: object = None) -> Callable[[], Any]:
        """Returns what sends the change, always with the same id."""
        change = secrets.token_hex(16)
        return lambda: self.send(method, f"{path}?changeId={change}", body)

    def playlists(self, name: str) -> list[Any]:
        return [each for each in self.cluster.pages(f"{self.base}views/playlists")
                if each["title"] == name]

    def test_the_api_document_gives_every_personal_change_an_id(self) -> None:
        unchanging = ("/playback", "/m3u", "/match")
        kinds = ("items", "playlists", "queue", "history", "languages", "personal")
        for path, operations in self.cluster.api("openapi.json")["paths"].items():
            rest = path.removeprefix("/api/v1/homes/{home}/")
            if not rest.startswith(kinds) or rest.endswith(unchanging):
                continue
            for method in {"post", "put", "patch", "delete"} & set(operations):
                with self.subTest(f"{method} {rest}"):
                    taken = [operations.get("parameters"), operations[method].get("parameters")]
                    self.assertIn("parameters/changeId", json.dumps(taken))

    def test_changes_of_a_playlist_are_recognised_after_many_others(self) -> None:
        first, second, third = self.songs[:3]
        create = self.change("POST", "playlists", {"name": "Once", "items": [first]})
        path = f"playlists/{create()['id']}"
        edits = [self.change("PUT", f"{path}/items", {"items": [second]}),
                 self.change("POST", f"{path}/items", {"items": [third]}),
                 self.change("PATCH", path, {"name": "Twice"})]
        for edit in edits + edits:
            edit()
        self.send("PATCH", path, {"name": "Final"})
        for number in range(MANY):
            self.send("PUT", f"items/{first}/position", {"positionMs": number})
        for edit in [create, *edits[1:]]:
            edit()
        (playlist,) = self.playlists("Final")
        entries = self.send("GET", f"items?parent={playlist['id']}")["items"]
        self.assertEqual([each["id"] for each in entries], [second, third])
        self.assertEqual(self.playlists("Once"), [])

    def test_an_import_that_is_sent_again_does_not_bring_back_what_was_removed_since(self) -> None:
        def remove() -> None:
            (playlist,) = self.playlists("Brought")
            self.send("DELETE", f"playlists/{playlist['id']}")

        self.send("POST", "playlists", {"name": "Brought", "items": self.songs[:2]})
        exported = self.send("GET", "personal")
        remove()
        bring = self.change("POST", "personal", exported)
        answer = bring()
        remove()
        self.assertEqual(bring(), answer)
        self.assertEqual(self.playlists("Brought"), [])
        self.send("POST", "personal", exported)
        remove()

    def test_a_malformed_id_is_explained(self) -> None:
        for path, body in (("playlists", {"name": "A"}), ("personal", {"marks": []})):
            problem = self.send("POST", f"{path}?changeId=7", body, 400)
            self.assertIn("32 random hexadecimal digits", problem["detail"])

    def test_an_optional_output_that_is_absent_is_no_error(self) -> None:
        asked = "/api/v1/renderers/current?after=0"
        self.assertEqual(self.cluster.request(asked)[0], 400)
        self.assertEqual(self.cluster.request(f"{asked}&optional=true")[0], 204)


if __name__ == "__main__":
    unittest.main(verbosity=2)
