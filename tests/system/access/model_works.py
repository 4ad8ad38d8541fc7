"""The steps of the model test in which programs replace the files of films and songs."""

import dataclasses

from access.model_household import PERSONS, Household
from access.model_releases import SHAPES, WORKS, Release, content, names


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


class ManagedHousehold(Household):
    """Each work has a folder on each of two shelves. A person is given one shelf, or both."""

    def __init__(self, work, seed):
        super().__init__(work, seed)
        media = self.media
        self.shelves = [media.make(media.root, name) for name in ("Upstairs", "Downstairs")]
        for shelf in self.shelves:
            for each in WORKS:
                media.make(shelf, each.folder)
            media.make(shelf, "scan.png")  # A folder without media is no item.
        media.fixed = set(media.nodes)
        self.releases, self.made = [], 0
        self.opening = [self.stock, lambda: self.limit(counts=[1]), self.mark_all]

    def seen_releases(self, user):
        """By their work. A repair may cost a person their folders, of which the owner is told."""
        lost = self.reported_lost(user.grant) if user.grant.person else set()
        allowed = self.allowed(user.grant, without=lost)
        seen = [each for each in self.releases if each.files[0] in allowed]
        return {work: [each for each in seen if each.work == work] for work in WORKS}

    def readers(self):
        logins = {person: self.login_of(person) for person in PERSONS}
        return {None: self.owner} | {person: user for person, user in logins.items() if user}

    # Files. The home may scan between the two files of a release.

    def scan_at_times(self):
        if self.pc.process.poll() is None and self.chance.random() < 0.3:
            self.pc.rescan()

    def free_place(self, release):
        """A folder of the release's work, and names that no other file has there."""
        while True:
            folder = self.media.child(self.chance.choice(self.shelves), release.work.folder)
            wanted = names(release, self.chance)
            if not any(self.media.child(folder, name) for name in wanted):
                return folder, wanted

    def add_release(self, work, shape=None, place=None):
        self.made += 1
        release = Release(work, shape or self.chance.choice(SHAPES[work.kind]), self.made)
        folder, wanted = place or self.free_place(release)
        for name in self.chance.sample(wanted, len(wanted)):
            data = content(release, len(self.media.nodes), self.work, self.chance)
            release.files.append(self.media.make(folder, name, data))
            self.scan_at_times()
        release.files.sort(key=lambda file: file.name)
        self.media.fixed.update(release.files)
        self.releases.append(release)
        return release

    def remove_release(self, release):
        self.releases.remove(release)
        for file in self.chance.sample(release.files, len(release.files)):
            self.media.erase(file)
            self.scan_at_times()

    def scanned(self, told):
        if self.pc.process.poll() is None:
            self.pc.rescan()
        return told

    def stock(self):
        return self.scanned(f"add {[self.add_release(work) for work in (*WORKS, WORKS[0])]}")

    def add(self):
        """With `remove`, this is an upgrade, a split or a merge with other steps in between."""
        work = self.chance.choice(WORKS)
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
        told, shape = f"replace {old}", self.chance.choice(SHAPES[old.work.kind])
        place = old.files[0].parent, [file.name for file in old.files]
        if self.chance.random() < 0.5:
            new = self.add_release(old.work, shape)
            self.remove_release(old)
        else:
            self.remove_release(old)
            keeps_names = shape == old.shape and self.chance.random() < 0.5
            new = self.add_release(old.work, shape, place if keeps_names else None)
        return self.scanned(f"{told} by {new}")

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
        return [self.add, self.remove, self.replace, self.rename, self.retag]

    # What gives access.

    def folder(self):
        return self.chance.choice(self.shelves)

    def link(self):
        """A link to a first part also gives the second, which the model does not know."""
        release = self.pick([each for each in self.releases if each.shape != "parts"])
        return release and self.link_to(self.ids[release.files[0]], (release.files[0],))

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
        ids = [self.ids[file] for file in self.chance.choice(seen).cards]
        for item in ids:
            assert user.call(f"items/{item}/favourite", "PUT" if marks.is_favourite else "DELETE")
            assert user.call(f"items/{item}/rating", "PUT", {"rating": marks.rating})
            assert user.call(f"items/{item}/watched", "PUT")
            if position_ms:
                assert user.call(f"items/{item}/position", "PUT", {"positionMs": position_ms})
        if (person, work) not in self.now.marks:
            playlist = {"name": playlist_name(person, work), "items": ids, "shared": not person}
            assert user.call("playlists", "POST", playlist)
        self.now.marks[person, work] = marks
        return f"{user} marks {work.folder}"

    def mark_all(self):
        told = [self.mark(person, work) for person in self.readers() for work in WORKS]
        return ", ".join(filter(None, told))

    def mark_one(self):
        return self.mark(self.chance.choice(list(self.readers())), self.chance.choice(WORKS))

    STEPS = {
        add: 4,
        remove: 3,
        replace: 8,
        rename: 3,
        retag: 2,
        mark_one: 3,
        link: 2,
        Household.limit: 2,
        Household.back_up: 1,
        Household.restart: 2,
        Household.restore: 2,
        Household.repair: 0.5,
    }

    def step(self):
        return self.opening.pop(0)() if self.opening else super().step()


def playlist_name(person, work):
    return f"Work {work.folder} of {person or 'the family'}"
