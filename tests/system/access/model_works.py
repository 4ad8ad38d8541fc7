"""The steps of the model test in which programs replace the files of films and songs."""

import collections
import dataclasses

from access.model_household import PERSONS, AccessModel
from access.model_releases import HITS, NAMESAKES, SHAPES, SHORE, WORKS, Release, content, names


@dataclasses.dataclass(frozen=True)
class Marks:
    """What an item shows of somebody's history."""

    is_favourite: bool
    rating: int
    plays: int
    position_ms: int

    @classmethod
    def of(cls, item):
        numbers = (item.get(name, 0) for name in ("rating", "playCount", "positionMs"))
        return cls("favouriteAt" in item, *numbers)


class ManagedHousehold(AccessModel):
    """Each work has a folder on each of two shelves. A person is given one shelf, or both."""

    def __init__(self, work, seed):
        super().__init__(work, seed)
        media = self.media
        self.shelves = [media.make(media.root, name) for name in ("Upstairs", "Downstairs")]
        self.works = [*WORKS, *NAMESAKES[seed % len(NAMESAKES)]]
        for shelf in self.shelves:
            for folder in dict.fromkeys(each.folder for each in (*self.works, SHORE, HITS)):
                media.make(shelf, folder)
            media.make(shelf, "scan.png")  # A folder without media is no item.
        media.fixed = set(media.nodes)
        self.releases, self.made = [], 0
        self.away = {}  # The folder and the names of each release that may return.
        self.work_of = {}  # Of each file that there has ever been.
        # The files that each link may give, and their folders. Likewise for each work's playlist.
        self.reaches = {}
        self.given_marks = {}  # All that each (person, work) has ever had.
        self.first_plays = collections.Counter()  # How often they have marked an unplayed copy.
        self.holders = {}  # The releases on which those marks, or their playlist's entry, may be.
        self.upgraded = []  # The files that the last step has replaced in their place.
        self.opening = [self.stock, lambda: self.limit(counts=[1]), self.mark_all]

    def seen_releases(self, user):
        """By their work. A repair may cost a person their folders, of which the owner is told."""
        lost = self.reported_lost(user.grant) if user.grant.person else set()
        allowed = self.allowed(user.grant, without=lost)
        seen = [each for each in self.releases if each.files[0] in allowed]
        return {work: [each for each in seen if each.work == work] for work in self.works}

    def readers(self):
        logins = {person: self.login_of(person) for person in PERSONS}
        return {None: self.owner} | {person: user for person, user in logins.items() if user}

    # Files. The home may scan between the two files of a release.

    def scan_at_times(self):
        if self.pc.process.poll() is None and self.chance.random() < 0.3:
            self.pc.rescan(tiles=False)

    def free_place(self, release, shelf=None):
        """A folder of the release's work, and names that no other file has there."""
        while True:
            folder = self.media.child(
                shelf or self.chance.choice(self.shelves), release.work.folder
            )
            wanted = names(release, self.chance)
            if not any(self.media.child(folder, name) for name in wanted):
                return folder, wanted

    def any_shape(self, work):
        return self.chance.choice(work.shapes or SHAPES[work.kind])

    def add_release(self, work, shape=None, place=None):
        self.made += 1
        release = Release(work, shape or self.any_shape(work), self.made)
        folder, wanted = place or self.free_place(release)
        for name in self.chance.sample(wanted, len(wanted)):
            data = content(release, len(self.media.nodes), self.work, self.chance)
            release.files.append(self.media.make(folder, name, data))
            self.scan_at_times()
        release.files.sort(key=lambda file: file.name)
        self.media.fixed.update(release.files)
        self.work_of |= dict.fromkeys(release.files, work)
        self.releases.append(release)
        self.widen_reaches()
        return release

    def remove_release(self, release):
        self.releases.remove(release)
        for file in self.chance.sample(release.files, len(release.files)):
            self.media.erase(file)
            self.scan_at_times()

    def scanned(self, told):
        if self.pc.process.poll() is None:
            self.pc.rescan(tiles=False)
        return told

    def stock(self):
        self.shore, self.hits = self.add_release(SHORE), self.add_release(HITS)
        self.releases.clear()  # Only `toggle_shore` changes those two.
        return self.scanned(f"add {[self.add_release(work) for work in (*self.works, WORKS[0])]}")

    def add(self):
        """With `remove`, this is an upgrade, a split or a merge with other steps in between."""
        work = self.chance.choice(self.works)
        if sum(each.work == work for each in self.releases) >= 3:
            return None
        return self.scanned(f"add {self.add_release(work)}")

    def remove(self):
        if not (release := self.pick(self.releases)):
            return None
        told = f"remove {release}"
        self.remove_release(release)
        return self.scanned(told)

    def replace(self):
        """Another shape splits or merges. The same one may also take the same names."""
        if not (old := self.pick(self.releases)):
            return None
        told, shape = f"replace {old}", self.any_shape(old.work)
        place = old.files[0].parent, [file.name for file in old.files]
        if self.chance.random() < 0.5:
            new = self.add_release(old.work, shape)
            self.remove_release(old)
        else:
            self.remove_release(old)
            keeps_names = shape == old.shape and self.chance.random() < 0.5
            new = self.add_release(old.work, shape, place if keeps_names else None)
        return self.scanned(f"{told} by {new}")

    def upgrade(self):
        """Replaces a film or episodes in their place. With an id, their links keep working."""
        old = self.pick([each for each in self.releases if each.work.kind != "song"])
        if not old or sum(each.work == old.work for each in self.releases) > 1:
            return None
        told, place = f"upgrade {old}", self.free_place(old, old.files[0].parent.parent)
        self.remove_release(old)
        self.upgraded = old.files if "{" in old.work.folder else []
        return self.scanned(f"{told} to {self.add_release(old.work, old.shape, place)}")

    def take_away(self, release):
        told = f"take away {release}"
        self.away[release] = release.files[0].parent
        for file in release.files:
            self.media.trash(file)
        return self.scanned(told)

    def bring_back(self, release):
        folder = self.away.pop(release)
        for file in release.files:
            self.media.move(file, folder, file.name)
        return self.scanned(f"bring back {release}")

    def leave(self):
        if not (release := self.pick(self.releases)):
            return None
        self.releases.remove(release)
        return self.take_away(release)

    def come_back(self):
        release = self.pick([each for each in self.away if each is not self.shore])
        if not release or any(
            self.media.child(self.away[release], file.name) for file in release.files
        ):
            return None
        self.releases.append(release)
        return self.bring_back(release)

    def toggle_shore(self):
        """The album leaves, returns or is ripped again, while the compilation stays."""
        if self.shore not in self.away:
            return self.take_away(self.shore)
        if self.chance.random() < 0.5:
            return self.bring_back(self.shore)
        del self.away[self.shore]
        self.shore = self.add_release(SHORE)
        self.releases.remove(self.shore)
        return self.scanned(f"rip {self.shore}")

    def rename(self):
        if not (release := self.pick(self.releases)):
            return None
        folder, wanted = self.free_place(release)
        for file, name in zip(release.files, wanted, strict=True):
            self.media.move(file, folder, name)
        return self.scanned(f"rename to {release}")

    def retag(self):
        if not (release := self.pick([each for each in self.releases if each.work.kind == "song"])):
            return None
        (file,) = release.files
        file.content = content(release, file.number, self.work, self.chance)
        self.media.path(file).write_bytes(file.content)
        if self.chance.random() < 0.5:
            folder, (name,) = self.free_place(release)
            self.media.move(file, folder, name)
        return self.scanned(f"retag {release}")

    def changes_on_disk(self):
        comings_and_goings = [self.add, self.remove, self.leave, self.come_back, self.toggle_shore]
        return [*comings_and_goings, self.replace, self.rename, self.retag]

    # What gives access.

    def folder(self):
        return self.chance.choice(self.shelves)

    def link_to(self, item, roots):
        told = super().link_to(item, roots)
        self.reaches[self.users[-1].grant] = set(roots)
        return told

    def link(self):
        release = self.pick(self.releases)
        return release and self.link_to(self.ids[release.files[0]], (release.files[0],))

    def link_playlist(self, work=None):
        work = work or self.chance.choice(self.works)
        playlists = {each["title"]: each["id"] for each in self.pc.view("playlists")}
        playlist = playlists[playlist_name(None, work)]
        entries = self.owner.page(f"items?parent={playlist}")
        if any(each.get("missing") for each in entries):
            return None
        # An entry that has passed to an heir may return to the file that the owner chose.
        told = self.link_to(playlist, tuple(self.nodes[each["id"]] for each in entries))
        self.reaches[self.users[-1].grant] |= self.reaches[work]
        return told

    def widen_reaches(self):
        """A link may follow its work to other files only in a folder where it has had one."""
        for reach in self.reaches.values():
            works = {self.work_of.get(each) for each in reach}
            reach |= {each.parent for each in reach if each.content and each.parent}
            reach |= {
                file
                for file, work in self.work_of.items()
                if work in works and file.parent in reach
            }

    def allowed(self, grant, without=frozenset()):
        if grant in self.reaches and grant in self.now.credentials:
            return {node for node in self.reaches[grant] if node.content}
        return super().allowed(grant, without)

    # Personal data.

    def mark(self, person, work):
        """Only where all that the person sees of the work are versions of the same cards."""
        user = self.readers()[person]
        seen = self.seen_releases(user)[work]
        kinds = {each if work.kind == "song" else each.shape for each in seen}
        if not seen or (work.kind != "film" and len(kinds) > 1):
            return None
        position_ms = 0 if work.kind == "episodes" else self.chance.randrange(1, 900)
        marks = Marks(self.chance.random() < 0.7, self.chance.randint(1, 5), 1, position_ms)
        release = self.chance.choice(seen)
        self.holders.setdefault((person, work), set()).add(release)
        ids = [self.ids[file] for file in release.cards]
        if not user.call(f"items/{ids[0]}").get("playCount"):
            self.first_plays[person, work] += 1
        for item in ids:
            assert user.call(f"items/{item}/favourite", "PUT" if marks.is_favourite else "DELETE")
            assert user.call(f"items/{item}/rating", "PUT", {"rating": marks.rating})
            assert user.call(f"items/{item}/watched", "PUT")
            if position_ms:
                assert user.call(f"items/{item}/position", "PUT", {"positionMs": position_ms})
        if (person, work) not in self.now.marks:
            playlist = {"name": playlist_name(person, work), "items": ids, "shared": not person}
            assert user.call("playlists", "POST", playlist)
            self.reaches.setdefault(work, {self.nodes[each] for each in ids})
        self.now.marks[person, work] = marks
        self.given_marks.setdefault((person, work), []).append(marks)
        return f"{user} marks {work}"

    def marks_in(self, item, person, work):
        """The plays of two copies of a song add up when one of them goes."""
        marks = Marks.of(item)
        is_sum = work.kind == "song" and 1 < marks.plays <= self.first_plays[person, work]
        return dataclasses.replace(marks, plays=1) if is_sum else marks

    def may_hide_marks(self, person, seen):
        """Whether a copy that the person has marked, or its heir, has left their folders."""
        holders = self.holders.get((person, seen[0].work), set())
        if holders - set(self.releases):
            holders.update(seen)
        return bool(holders & set(self.releases) - set(seen))

    def mark_all(self):
        told = [self.mark(person, work) for person in self.readers() for work in self.works]
        told += [self.play_anchor(each) for each in (self.shore, self.hits)]
        told += [self.link_playlist(work) for work in (WORKS[0], *self.works[len(WORKS) :])]
        return ", ".join(filter(None, told))

    def mark_one(self):
        return self.mark(self.chance.choice(list(self.readers())), self.chance.choice(self.works))

    def play_anchor(self, release=None):
        """While the album is away, the compilation stands in for it."""
        is_away = self.shore in self.away
        release = release or self.chance.choice([self.hits, self.hits if is_away else self.shore])
        assert self.owner.call(f"items/{self.ids[release.files[0]]}/plays", "POST")
        counted = SHORE if is_away else release.work
        self.now.marks[counted] = self.now.marks.get(counted, 0) + 1
        return f"play {release}"

    STEPS = {
        upgrade: 2,
        leave: 3,
        come_back: 4,
        toggle_shore: 5,
        play_anchor: 2,
        link_playlist: 1,
        add: 4,
        remove: 3,
        replace: 8,
        rename: 3,
        retag: 2,
        mark_one: 3,
        link: 2,
        AccessModel.limit: 2,
        AccessModel.back_up: 1,
        AccessModel.restart: 2,
        AccessModel.restore: 2,
        AccessModel.repair: 0.5,
    }

    def step(self):
        self.upgraded = []
        told = self.opening.pop(0)() if self.opening else super().step()
        self.widen_reaches()
        return told


def playlist_name(person, work):
    return f"Work {work} of {person or 'the family'}"
