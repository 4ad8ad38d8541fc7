"""The steps of the model of links, and its record of what the owner has chosen."""

import dataclasses
import random

from access.link_model_disk import FAMILIES, PRIVATE, Disk, ending, family_of
from home.backup_site import PublicHome

LINKS_MAX = 5


@dataclasses.dataclass(eq=False)
class Link:
    """`allowed` is all that its guest may get. The guest must get what is `owed`."""

    kind: str
    id: str
    secret: str
    item: str
    since: int  # The step at which it was made or last confirmed.
    hides_place: bool
    looks: set = dataclasses.field(default_factory=set)  # Ids and pictures that it has given.
    allowed: set = dataclasses.field(default_factory=set)
    owed: set = dataclasses.field(default_factory=set)
    passed_over: set = dataclasses.field(default_factory=set)  # They lay beside a chosen copy.
    folders: set = dataclasses.field(default_factory=set)
    stand_ins: set = dataclasses.field(default_factory=set)  # They took a deleted file's place.

    def __repr__(self):
        return f"the link to the {self.kind} of step {self.since}"


class Owner:
    """A step returns what it did, or None if it was not possible."""

    def __init__(self, work, seed, disk=None):
        self.work, self.chance, self.disk = work, random.Random(seed), disk or Disk(work)
        self.pc, self.links, self.clock, self.backup = PublicHome(work / "pc"), [], 0, None
        self.items, self.touched, self.former_places = {}, [], {}
        for folder, families in FAMILIES.items():
            for family in families:
                for name in self.chance.sample(family, 2):
                    self.disk.write(self.chance.choice([folder] * 5 + [PRIVATE]), name)
        self.opening = [self.link_album, self.link_file, self.link_album]

    def start(self):
        self.pc.up("--standalone", "--media", self.disk.root).settle()

    # The record.

    def files(self):
        return [each for each in self.disk.at.values() if each.name != "anchor.jpg"]

    def motion_of(self, content):
        stem = content.name.rsplit(".", 1)[0]
        return self.disk.at.get((content.folder, f"{stem}.MOV")) if ".jp" in content.name else None

    def covers_of(self, video):
        """The owner who chooses a video sees the picture of its name as its cover."""
        return {each for each in self.files() if self.motion_of(each) is video}

    def choose(self, link, contents):
        link.allowed = link.allowed.union(*map(self.covers_of, contents))
        link.allowed |= {*contents, *filter(None, map(self.motion_of, contents))}
        link.owed |= set(contents)
        chosen = {(each.folder, each.identity) for each in contents}
        link.passed_over |= {
            each for each in self.files() if (each.folder, each.identity) in chosen
        }

    def note_scan(self):
        """Applies the rule of the manual to what the home has now seen."""
        self.clock += 1
        for content in self.files():
            content.first_seen = content.first_seen or (self.clock, content.folder)
        for link in self.links:
            link.owed = set(filter(self.disk.is_there, link.owed))
            if link.kind == "folder":
                link.owed = {each for each in self.disk.at.values() if each.folder in link.folders}
                link.allowed = set(link.owed)
            elif link.kind == "music":
                link.owed.clear()  # Two copies of a song may make two editions of its album.
                link.folders |= {each.folder for each in link.allowed}
                link.allowed |= {
                    each for each in self.files() if each.title and each.folder in link.folders
                }
            else:
                link.allowed |= self.better_copies(link)
        self.former_places = {each: (each.folder, each.identity) for each in self.disk.contents}
        folders = {each["title"]: each["id"] for each in self.pc.call("GET", "items")["items"]}
        self.folders, self.items = (
            folders,
            {
                self.disk.at[folder, item["fileName"]]: item
                for folder, id_ in folders.items()
                for item in self.pc.call("GET", f"items?parent={id_}&limit=500")["items"]
            },
        )

    def better_copies(self, link):
        places = {(each.folder, each.identity) for each in link.allowed}
        places |= {self.former_places.get(each) for each in link.allowed}
        return {
            each
            for each in self.files()
            if each.identity
            and (each.folder, each.identity) in places
            and each.first_seen[0] > link.since
            and each.first_seen[1] == each.folder
            and each not in link.passed_over
        }

    def content_with(self, id_):
        return next((content for content, item in self.items.items() if item["id"] == id_), None)

    def pick(self, options):
        """It prefers what links give, because faults are where changes meet links."""
        linked = [each for each in options if any(each in link.allowed for link in self.links)]
        options = linked if linked and self.chance.random() < 0.8 else options
        if options:
            self.touched.append(self.chance.choice(options))
        return self.touched[-1] if options else None

    # Changes on disk.

    def names_like(self, content, is_free):
        return [
            name
            for name in family_of(content.name)
            if is_free == ((content.folder, name) not in self.disk.at)
        ]

    def written(self, verb, folder, name):
        self.touched.append(self.disk.write(folder, name))
        return f"{verb} {self.touched[-1]}"

    def overwrite(self):
        old = self.pick(self.files())
        if self.chance.random() < 0.5:
            self.disk.delete(old, keeps_inode=False)
        return self.written(f"overwrite {old} with", *old.place)

    def export(self):
        """Saves an export, another cut or another rip beside a file."""
        source = self.pick(self.disk.contents[len(self.folders) :])
        names = self.names_like(source, is_free=True)
        return names and self.written("export", source.folder, self.chance.choice(names))

    def delete(self):
        if len(self.files()) < 8:
            return None
        self.disk.delete(content := self.pick(self.files()), self.chance.random() < 0.5)
        return f"delete {content}"

    def bring_back(self):
        content = self.pick([each for each in self.disk.contents if not self.disk.is_there(each)])
        if content:
            self.disk.bring_back(content)
        return content and f"bring back {content}"

    def move(self):
        """It may replace the file that is there."""
        content = self.pick(self.files())
        family = family_of(content.name)
        usual = next(folder for folder, some in FAMILIES.items() if family in some)
        name = self.chance.choice([each for each in family if ending(each) == ending(content.name)])
        place, told = (self.chance.choice([usual, usual, PRIVATE]), name), f"move {content}"
        if place == content.place:
            return None
        self.disk.move(content, *place)
        return f"{told} to {place}"

    def retag(self):
        if not (song := self.pick([each for each in self.files() if each.title])):
            return None
        song.title = f"Song {self.chance.randrange(1, 5)}"
        self.disk.store(song)
        return f"retag {song} as {song.title}"

    def upgrade(self):
        """Replaces the only copy of a work in its folder, which must keep its links working."""
        identities = [each.identity for each in self.files()]
        old = self.pick(
            [
                each
                for each in self.files()
                if each.identity and identities.count(each.identity) == 1
            ]
        )
        if not old:
            return None
        names = [
            name
            for name in (old.name, *self.names_like(old, is_free=True))
            if dataclasses.replace(old, name=name, title=old.title and f"Song {name[0]}").identity
            == old.identity
        ]
        if not names:
            return None
        self.disk.delete(old, keeps_inode=True)
        told = self.written(f"upgrade {old} to", old.folder, self.chance.choice(names))
        for link in self.links:
            if old in link.owed:
                link.owed.add(self.touched[-1])
                link.stand_ins.add(self.touched[-1])
        return told

    CHANGES = {overwrite: 5, export: 4, delete: 5, bring_back: 4, move: 5, retag: 1}

    def change(self):
        told = None
        while not told:
            told = self.chance.choices(list(self.CHANGES), self.CHANGES.values())[0](self)
        return told

    # The owner's choices.

    def hides_place(self):
        return False

    def share(self, kind, item, contents, hides_place=False):
        hides_place = hides_place or self.hides_place()
        if len(self.links) == LINKS_MAX:
            self.pc.call("DELETE", f"links/{self.links.pop(0).id}", status=204)
        wish = {"item": item, "originals": not hides_place}
        if hides_place and self.clock % 3:  # That is the default.
            del wish["originals"]
        made = self.pc.call("POST", "links", wish, 201)
        link = Link(kind, made["id"], made["url"].rsplit("/", 1)[1], item, self.clock, hides_place)
        self.links.append(link)
        self.choose(link, contents)
        return f"share the {kind} {contents}" + ", hiding the place" * hides_place

    def listed(self):
        return [each for each in self.files() if each in self.items]

    def link_file(self):
        content = self.chance.choice(self.listed())
        return self.share("file", self.items[content]["id"], [content])

    def link_album(self):
        contents = self.chance.sample(self.listed(), 4)
        wish = {"name": f"Album {self.clock}", "items": [self.items[x]["id"] for x in contents]}
        return self.share("album", self.pc.call("POST", "playlists", wish, 201)["id"], contents)

    def link_folder(self):
        folder = self.chance.choice(list(FAMILIES))
        self.share("folder", self.folders[folder], [])
        self.links[-1].folders.add(folder)
        return f"share the folder {folder}"

    def link_music(self):
        if not (song := self.pick([each for each in self.listed() if each.title])):
            return None
        album = self.items[song]["albumId"]
        songs = [each for each in self.listed() if self.items[each].get("albumId") == album]
        return self.share("music", album, songs)

    def album(self):
        albums = {each["id"] for each in self.pc.view("playlists")}
        links = [each for each in self.links if each.item in albums]
        return links and self.chance.choice(links)

    def add_to_album(self):
        if not (link := self.album()):
            return None
        content = self.chance.choice(self.listed())
        self.pc.call("POST", f"playlists/{link.item}/items", {"items": [self.items[content]["id"]]})
        self.choose(link, [content])
        return f"add {content} to {link}"

    def edit_album(self):
        """Shuffles it and takes a file out. That chooses nothing."""
        link = self.album()
        entries = link and self.pc.call("GET", f"items?parent={link.item}")["items"]
        ids = [each["id"] for each in entries or () if not each.get("missing")]
        if len(set(ids)) < 2:
            return None
        self.chance.shuffle(ids)
        kept = [each for each in ids if each != ids[0]]
        self.pc.call("PUT", f"playlists/{link.item}/items", {"items": kept})
        link.owed.discard(self.content_with(ids[0]))
        return f"take {self.content_with(ids[0])} out of {link}"

    def entries(self, link):
        """What the owner sees as its item or in it, without videos of Live Photos and covers."""
        (shown,) = (each for each in self.pc.call("GET", "links")["links"] if each["id"] == link.id)
        if link.kind == "file":
            return {self.content_with(shown["item"])}
        entries = self.pc.call("GET", f"items?parent={shown['item']}")["items"]
        return {self.content_with(each["id"]) for each in entries} - {None}

    def confirm(self):
        listed = [each for each in self.pc.call("GET", "links")["links"] if each.get("withheld")]
        if not listed:
            return None
        shown = self.chance.choice(listed)
        (link,) = (each for each in self.links if each.id == shown["id"])
        wish = {"check": shown["check"]} if "check" in shown else {}
        answer = self.pc.call("POST", f"links/{link.id}/confirm", wish)
        assert not answer.get("needsCheck") and not answer.get("lost"), answer
        contents = [self.content_with(each) for each in shown["withheld"]]
        owed = set(link.owed)
        self.choose(link, contents)
        link.owed = owed | (set(contents) & self.entries(link))
        link.stand_ins |= link.owed - owed
        told, link.since = f"confirm {contents} for {link}", self.clock
        return told

    # The home.

    def restart(self):
        self.pc.stop()
        told = [self.change() for _ in range(self.chance.randint(1, 3))]
        self.start()
        return f"restart, after {told}"

    def unplug(self):
        self.disk.root.rename(self.work / "Unplugged")
        self.pc.rescan(tiles=False)
        (self.work / "Unplugged").rename(self.disk.root)
        return "unplug the drive for a scan"

    def restore(self):
        if not self.backup:
            self.backup = self.pc.back_up()
            return "back up"
        self.pc.stop()
        self.pc.operate("backup", "restore", self.backup)
        for content in self.disk.contents:
            content.first_seen = content.first_seen if self.disk.is_there(content) else None
        for link in self.links:
            if link.kind == "album":  # It has its earlier entries again.
                link.owed.clear()
        self.start()
        return "restore"

    STEPS = {
        change: 24,
        upgrade: 3,
        link_file: 3,
        link_album: 2,
        link_folder: 0.5,
        link_music: 0.5,
        add_to_album: 2,
        edit_album: 1,
        confirm: 3,
        restart: 2,
        unplug: 0.5,
        restore: 1.5,
    }

    def step(self):
        self.touched = []
        told = self.opening.pop(0)() if self.opening else None
        while not told:
            told = self.chance.choices(list(self.STEPS), self.STEPS.values())[0](self)
        self.pc.rescan(tiles=False)
        self.note_scan()
        for link in self.links:
            # A stand-in leaves the owner's own album when the deleted file returns.
            if link.kind == "album" and link.owed & link.stand_ins:
                link.owed -= link.stand_ins - self.entries(link)
        return told
