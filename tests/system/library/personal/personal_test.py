"""Views, playlists, favourites, positions and the queue, through a gateway and a relay."""

import json
import secrets
import unittest

from cluster import MEDIA, Cluster, media_files
from people import CONFLICT, NOT_FOUND, OK, USAGE

# More changes than a home keeps the ids of, unless it stamps them.
MANY = 260


def ids(items):
    return [item["id"] for item in items]


class PersonalTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster([MEDIA], regions="eu")
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start().scanned(len(media_files(MEDIA)))
        cls.base = f"homes/{cls.cluster.home()['id']}/"
        cls.album = max(cls.view("albums"), key=lambda album: album["childCount"])
        cls.tracks = ids(cls.cluster.pages(f"{cls.base}items?parent={cls.album['id']}"))

    @classmethod
    def view(cls, name):
        return cls.cluster.pages(f"{cls.base}views/{name}")

    def send(self, method, path, body=None, status=200):
        got, _, answer = self.cluster.request(f"/api/v1/{self.base}{path}", method=method,
                                              body=None if body is None else json.dumps(body))
        self.assertIn(got, [status] if status else [200, 201, 204], answer)
        return json.loads(answer or "{}")

    def command(self, *arguments):
        done = self.cluster.run(*arguments, "--json")
        self.assertEqual(done.returncode, OK, done.stderr)
        return json.loads(done.stdout)

    def change(self, method, path, body=None):
        """Returns what sends the change, always with the same id, so that it takes effect once."""
        change = secrets.token_hex(16)
        return lambda: self.send(method, f"{path}?changeId={change}", body, None)

    def playlists(self, name):
        return [each for each in self.view("playlists") if each["title"] == name]

    def test_every_view_is_listed_as_the_api_document_says(self):
        known = self.cluster.api("openapi.json")["components"]["schemas"]["Item"]["properties"]
        for view in self.send("GET", "views")["views"]:
            items = self.view(view["name"])
            page = self.send("GET", f"items?parent={view['id']}&offset=1&limit=2")
            self.assertEqual((ids(page["items"]), page["total"]), (ids(items[1:3]), len(items)))
            self.assertLessEqual({field for item in items for field in item}, set(known))
        largest = self.command("library", "ls", "--view", "Tracks", "--sort=-size", "--limit", 2)
        self.assertEqual([item["size"] for item in largest["items"]],
                         sorted((item["size"] for item in self.view("tracks")), reverse=True)[:2])
        found = self.command("library", "search", "--view", "albums", self.album["title"])
        self.assertIn(self.album["id"], ids(found["items"]))

    def test_an_album_or_artist_is_printed_with_its_title_once(self):
        title, artist = self.album["title"], self.album["artist"]
        for view, ending in (("albums", f"  {title} · {artist}\n"), ("artists", f"  {artist}\n")):
            self.assertIn(ending, self.cluster.run("library", "ls", "--view", view).stdout.decode())

    def test_a_playlist_is_edited_by_its_name(self):
        first, second, *rest = self.tracks
        self.command("playlist", "create", "Sunday <b>", self.album["id"])
        self.command("playlist", "add", "sunday <B> ", first)
        self.command("playlist", "remove", "Sunday <b>", second)
        self.command("playlist", "rename", "Sunday <b>", "Montag früh")
        self.assertEqual(ids(self.command("playlist", "ls", "Montag früh")["items"]),
                         [first, *rest, first])
        self.command("playlist", "delete", "Montag früh")
        self.assertEqual(self.cluster.run("playlist", "ls", "Montag früh").returncode, NOT_FOUND)

    def test_a_playlist_name_is_used_once(self):
        for name in ("One", "Two"):
            self.command("playlist", "create", name)
        for clash in (("create", " one"), ("rename", "Two", "ONE")):
            self.assertEqual(self.cluster.run("playlist", *clash).returncode, CONFLICT)
        self.assertEqual(self.command("playlist", "rename", "Two", "TWO")["title"], "TWO")

    def test_commands_give_hints(self):
        for command, hint in ((("ls", "albums"), b"--view"), (("search", "zzz"), b"Nothing"),
                              (("ls", self.tracks[0]), b"library show")):
            self.assertIn(hint, self.cluster.run("library", *command).stderr)

    def test_what_was_acknowledged_is_there_after_a_restart(self):
        first, second = self.tracks[:2]
        self.command("library", "favourite", self.album["id"])
        self.command("library", "favourite", first)
        self.command("library", "unfavourite", first)
        for _ in range(2):
            self.send("POST", f"items/{first}/plays")
        self.send("PUT", f"items/{second}/position", {"positionMs": 1200})
        self.send("PUT", "queue", {"items": [second, first], "index": 1, "positionMs": 300})
        # Enough records for a snapshot, and some after it.
        kept = self.send("POST", "playlists", {"name": "Kept"}, 201)["id"]
        for _ in range(20):
            self.send("PUT", f"playlists/{kept}/items", {"items": [first] * 10_000})
        self.send("POST", f"playlists/{kept}/items", {"items": [first]}, 400)
        self.send("PUT", f"playlists/{kept}/items", {"items": [second]})
        self.cluster.stop()
        self.cluster.start()
        self.assertEqual(ids(self.view("favourites")), [self.album["id"]])
        self.assertEqual([(item["id"], item["playCount"]) for item in self.view("most-played")],
                         [(first, 2)])
        self.assertEqual([(item["id"], item["positionMs"]) for item in self.view("resume")],
                         [(second, 1200)])
        queue = self.send("GET", "queue")
        self.assertEqual((ids(self.view("queue")), queue["index"], queue["positionMs"]),
                         ([second, first], 1, 300))
        self.assertEqual(ids(self.command("playlist", "ls", "Kept")["items"]), [second])

    def test_ratings_and_languages_are_exported_and_imported(self):
        rating, languages = f"items/{self.tracks[-1]}/rating", {"sound": "deu", "subtitles": "en"}
        self.assertEqual(self.send("PUT", rating, {"rating": 4})["rating"], 4)
        self.send("PUT", "languages", languages)
        self.assertEqual(self.view("films")[0]["languages"], languages)
        exported = self.send("GET", "personal")
        self.assertEqual([(item["id"], item["rating"]) for item in exported["marks"]
                          if "rating" in item], [(self.tracks[-1], 4)])
        self.send("PUT", "languages", {})
        self.assertNotIn("languages", self.send("GET", "languages"))
        self.assertEqual(self.send("POST", "personal", exported), {"missing": []})
        self.assertEqual(self.send("GET", "languages")["languages"], languages)
        self.assertEqual(ids(self.view("rated")), self.tracks[-1:])

    def test_a_gateway_erases_a_persons_data(self):
        self.send("POST", "persons/erase", {"name": "Ben"}, 404)
        self.send("POST", "persons", {"name": "Ben", "everything": True}, 201)
        self.assertEqual(self.command("person", "erase", "ben"), {"name": "ben"})

    def test_a_search_forgives_a_typo_and_a_mix_follows_a_song(self):
        title = self.album["title"]
        found = self.command("library", "search", "--view", "albums", title[0] + title)
        self.assertEqual(found["items"][0]["id"], self.album["id"])
        mix = ids(self.view(f"mix?like={self.tracks[0]}&seed=1"))
        self.assertEqual(set(mix) & set(self.tracks), set(self.tracks[1:]))

    def test_bad_input_is_explained(self):
        position = f"items/{self.tracks[0]}/position"
        for method, path, body, status, words in [
            ("GET", "views/album", None, 404, "albums"),
            ("GET", "views/albums?sort=colour", None, 400, "title"),
            ("GET", "views/albums?offset=-1", None, 400, "offset"),
            ("PUT", position, {"positionMs": -1}, 400, "integer"),
            ("PUT", position, {"position": 1}, 400, "position"),
            ("PUT", f"items/{self.tracks[0]}/rating", {"rating": 6}, 400, "1 to 5"),
            ("POST", f"items/{self.tracks[0]}/plays", {"playedAt": "May"}, 400, "such as"),
            ("PUT", "languages", {"sound": "e" * 36}, 400, "35 bytes"),
            ("PUT", "queue", {"items": self.tracks[:1], "index": 1}, 400, "index"),
            ("POST", "playlists", {"name": "A", "items": ["ab" * 16]}, 404, "id"),
            ("POST", "playlists", {"name": "A", "items": self.tracks[:1] * 10_001}, 400, "10000"),
        ]:
            with self.subTest(path):
                self.assertIn(words, self.send(method, path, body, status)["detail"])
        self.assertEqual(self.cluster.run("playlist", "create", " ").returncode, USAGE)

    def test_the_url_of_a_thumbnail_opens_nothing_else(self):
        url = self.view("films")[0]["thumbnailUrl"]
        self.assertEqual(self.cluster.request(url)[0], 200)
        for other in (url.replace("thumbnail.jpg", "stream"), url.replace("/art/", "/media/")):
            self.assertEqual(self.cluster.request(other)[0], 403)

    def test_the_api_document_gives_every_personal_change_an_id(self):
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

    def test_repeated_changes_of_a_playlist_are_recognised_after_many_others(self):
        first, second, third = self.tracks[:3]
        create = self.change("POST", "playlists", {"name": "Once", "items": [first]})
        path = f"playlists/{create()['id']}"
        edits = [self.change("PUT", f"{path}/items", {"items": [second]}),
                 self.change("POST", f"{path}/items", {"items": [third]}),
                 self.change("PATCH", path, {"name": "Twice"})]
        for edit in edits + edits:
            edit()
        self.send("PATCH", path, {"name": "Final"})
        self.addCleanup(self.send, "PUT", f"items/{first}/position", {"positionMs": 0})
        for number in range(MANY):
            self.send("PUT", f"items/{first}/position", {"positionMs": number})
        for edit in [create, *edits[1:]]:
            edit()
        (playlist,) = self.playlists("Final")
        entries = self.send("GET", f"items?parent={playlist['id']}")["items"]
        self.assertEqual([each["id"] for each in entries], [second, third])
        self.assertEqual(self.playlists("Once"), [])

    def test_an_import_that_is_sent_again_does_not_bring_back_what_was_removed_since(self):
        def remove():
            (playlist,) = self.playlists("Brought")
            self.send("DELETE", f"playlists/{playlist['id']}", status=204)

        self.send("POST", "playlists", {"name": "Brought", "items": self.tracks[:2]}, 201)
        exported = self.send("GET", "personal")
        remove()
        bring = self.change("POST", "personal", exported)
        answer = bring()
        remove()
        self.assertEqual(bring(), answer)
        self.assertEqual(self.playlists("Brought"), [])
        self.send("POST", "personal", exported)
        remove()

    def test_a_malformed_change_id_is_explained(self):
        for path, body in (("playlists", {"name": "A"}), ("personal", {"marks": []})):
            problem = self.send("POST", f"{path}?changeId=7", body, 400)
            self.assertIn("32 random hexadecimal digits", problem["detail"])

    def test_an_optional_output_that_is_absent_is_no_error(self):
        asked = "/api/v1/renderers/current?after=0"
        self.assertEqual(self.cluster.request(asked)[0], 400)
        self.assertEqual(self.cluster.request(f"{asked}&optional=true")[0], 204)


if __name__ == "__main__":
    unittest.main(verbosity=2)
