"""Drives a real home through random steps, and compares what each user gets with a model.

HEARTH_SEED is the first seed, and HEARTH_ROUNDS the number of seeds. The long run's four of the
first case fail if a link does not check its file's content, or if a rebuilt catalogue gives out a
folder's id again. The quick run has one seed, and finds those two faults with lost_access_test.
"""

import dataclasses
import json
import os
import pathlib
import random
import re
import tempfile
import unittest

from access.model_household import PERSONS, AccessModel
from access.model_media import BALLAST
from access.model_releases import FIRST_SIZE, HITS, SHORE
from access.model_users import App, Guest, Screen
from access.model_works import ManagedHousehold, Marks, playlist_name
from suite import sweep

STEPS = sweep(12, 30)


class AccessModelTest(unittest.TestCase):
    maxDiff = None

    def test_nobody_gets_more_than_they_were_given_and_nothing_is_lost_unreported(self):
        # Chance seldom brings apps, so each story ends with some whose person loses folders.
        ending = ("limit", "app_password", "limit", "move", "remove_person")
        ending += ("limit", "keep", "copy_folder", "revoke", "limit", "erase_person", "put_back")
        self.run_seeds(AccessModel, sweep(1, 4), STEPS, ending)

    def test_every_work_that_has_a_file_has_its_history_and_nobody_gets_more(self):
        self.run_seeds(ManagedHousehold, sweep(2, 4), STEPS + 3)  # Three steps set the scene.

    def run_seeds(self, household, count, steps, ending=()):
        first = int(os.environ.get("HEARTH_SEED", "1"))
        for seed in range(first, first + int(os.environ.get("HEARTH_ROUNDS", count))):
            with (
                self.subTest(seed=seed),
                tempfile.TemporaryDirectory(prefix="hearth-") as work,
                household(pathlib.Path(work), seed) as self.home,
            ):
                self.chance, self.browsed, story = random.Random(seed), {}, []
                try:
                    for name in ("step",) * steps + ending:
                        story.append(getattr(self.home, name)() or f"no {name}")
                        self.check()
                except Exception as failure:
                    failure.add_note("\n".join(["After:", *story]))
                    raise

    def check(self):
        self.check_library()
        for user in self.home.users:
            self.check_user(user)
        for person in (None, *PERSONS):
            if user := self.home.login_of(person) if person else self.home.owner:
                self.check_lists(user, person)
                seen = self.home.seen_releases(user) if self.home.now.marks else {}
                for releases in filter(None, seen.values()):
                    self.check_history(user, person, releases)
        if SHORE in self.home.now.marks:
            self.check_compilation()

    def check_library(self):
        """The owner sees the disk as it is. That tells which node each id stands for now."""
        media = self.home.media
        self.files = {len(node.content): node for node in media.nodes if node.content}
        on_disk = {
            tuple(each.name for each in node.line()[-2::-1]): node
            for node in media.present()
            if node.parent and node.parent.name != BALLAST
        }
        listed = {
            (*item["path"], item.get("fileName", item["title"])): item
            for item in self.home.owner.tree()
        }
        self.assertEqual(
            {path: item["size"] for path, item in listed.items() if "size" in item},
            {path: len(node.content) for path, node in on_disk.items() if node.content},
        )
        self.home.ids = {on_disk[path]: item["id"] for path, item in listed.items()}
        self.folders = {id_: node for node, id_ in self.home.ids.items() if not node.content}
        self.home.nodes |= {id_: node for node, id_ in self.home.ids.items()}

    def nodes_in(self, items):
        """The files and folders that these items show, or whose titles they give away."""
        named = re.findall(r"mark(\d{3})", json.dumps(items))
        return (
            {self.files[item["size"]] for item in items if "size" in item}
            | {self.folders[item["id"]] for item in items if item.get("id") in self.folders}
            | {self.home.media.nodes[int(number)] for number in named}
        )

    def check_user(self, user):
        allowed = self.home.allowed(user.grant)
        denied = [id_ for id_, node in self.home.nodes.items() if node not in allowed]
        browsed = self.nodes_in(user.tree())
        asked = self.nodes_in(user.others(self.chance.sample(denied, min(len(denied), 3))))
        self.assertEqual((browsed | asked) - allowed, set(), f"{user} lists these")
        for url in user.urls.values():
            status, body = user.send(url)
            if status == 200 and (node := self.files.get(len(body))) and node.content == body:
                self.assertIn(node, allowed, f"{user} fetches it")
        if isinstance(user, Guest) and isinstance(self.home, ManagedHousehold):
            kept = {*self.home.ids, *self.home.upgraded} & self.browsed.get(user, set())
            self.browsed[user] = browsed
            if kept and allowed and not browsed:
                self.assertFalse(self.home.upgraded, f"{user} is lost by an upgrade in its place")
                self.assertTrue(self.home.reported_lost(user.grant), f"{user} is lost unreported")
        elif not isinstance(user, Screen):
            self.check_nothing_is_withheld(user, browsed)

    def check_nothing_is_withheld(self, user, browsed):
        """Showing nothing is safe, but the owner must know."""

        def withheld(lost):
            return {
                node
                for node in self.home.allowed(user.grant, without=lost) - browsed
                if node in self.home.ids
                and (node.is_song if isinstance(user, App) else node.content)
            }

        if withheld(set()):
            self.assertEqual(
                withheld(self.home.reported_lost(user.grant)),
                set(),
                f"{user} lacks these, and the owner is not told",
            )

    def check_lists(self, user, person):
        shown = {
            each["title"]: user.page(f"items?parent={each['id']}")
            for each in user.page("views/playlists")
            if not each["title"].startswith("Work ")
        }
        shown["favourites"] = [
            each for each in user.page("views/favourites") if each.get("size", 0) < FIRST_SIZE
        ]
        kept = {
            name: set(songs)
            for (owner, name), songs in self.home.now.lists.items()
            if owner == person
        }
        self.assertEqual(shown.keys() - {"favourites"}, kept.keys() - {"favourites"}, user)
        # The owner is shown the songs that are missing too.
        visible = self.nodes_in(user.tree()) if person else set(self.home.media.nodes)
        for name, items in shown.items():
            songs = kept.get(name, set())
            found = self.nodes_in([{"title": item["title"]} for item in items])
            self.assertEqual((songs & visible) - found, set(), f"{user} has lost these from {name}")
            self.assertEqual(found - songs, set(), f"{user} has gained these in {name}")
            playable = self.nodes_in([item for item in items if not item.get("missing")])
            self.assertEqual(playable, songs & visible & set(self.home.ids), f"{name} of {user}")

    def check_compilation(self):
        home = self.home
        present = [each for each in (home.shore, home.hits) if each not in home.away]
        shown = [Marks.of(home.owner.call(f"items/{home.ids[each.files[0]]}")) for each in present]
        plays = [home.now.marks[SHORE], home.now.marks[HITS]]
        self.assertEqual(
            [each.plays for each in shown],
            plays if len(present) == 2 else [sum(plays)],
            "the album has lost the history of its song to the compilation",
        )

    def check_history(self, user, person, releases):
        """`releases` are those of one work that the user sees."""
        work = releases[0].work
        ids, lost = self.home.ids, f"{user} has lost the history of {work}"
        cards = [[ids[file] for file in each.cards] for each in releases]
        shown = [
            {self.home.marks_in(user.call(f"items/{card}"), person, work) for card in each}
            for each in cards
        ]
        wanted = {self.home.now.marks.get((person, work), Marks.of({}))}
        if work.kind == "film":
            self.assertEqual(shown, [wanted] * len(releases), lost)
        else:  # A second copy of a song, or a double episode beside single ones, has its own marks.
            # A file that has stood in for another keeps what was set on it meanwhile.
            given = [Marks.of({}), *self.home.given_marks.get((person, work), ())]
            for field in dataclasses.fields(Marks):
                self.assertLessEqual(
                    {getattr(each, field.name) for each in set().union(*shown)},
                    {getattr(each, field.name) for each in given},
                    f"{work} has gained the {field.name} of another work for {user}",
                )
            if self.home.may_hide_marks(person, releases):
                return
            self.assertIn(wanted, shown, lost)
        playlists = {each["title"]: each["id"] for each in user.page("views/playlists")}
        for author in {person} if work.kind == "song" else {person, None}:
            if (author, work) in self.home.now.marks:
                name = playlist_name(author, work)
                entries = user.page(f"items?parent={playlists[name]}")
                self.assertIn([each["id"] for each in entries], cards, f"{lost} in {name}")


if __name__ == "__main__":
    unittest.main()
