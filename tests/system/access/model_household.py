"""The steps of the model test. Each changes a real home and the model of it alike."""

import copy
import dataclasses
import random
import shutil
import urllib.parse

from access.model_media import BALLAST, BALLAST_FILES, FILE_NAMES, FOLDER_NAMES, Media
from access.model_users import App, Friend, Guest, Screen, TvApp, User
from cluster import free_port, wait_for
from harness import Machine
from home.backup_site import PublicHome, amid_rows, flip

PERSONS = ("Ben", "Mira")
PUBLIC = {"Host": "music.example", "Hearth-Page": "1"}


@dataclasses.dataclass(eq=False)
class Grant:
    """`roots` are the nodes that it was made for. A person's credentials have `person` instead."""

    kind: str
    id: str
    roots: tuple = ()
    person: str | None = None


@dataclasses.dataclass
class Stored:
    """What a backup holds."""

    credentials: set = dataclasses.field(default_factory=set)
    limits: dict = dataclasses.field(default_factory=dict)  # The roots of each person.
    lists: dict = dataclasses.field(default_factory=dict)  # Songs by (person, name of the list).
    marks: dict = dataclasses.field(default_factory=dict)  # By (person, work).
    erasures: int = 0  # How many of `AccessModel.erased` it has seen.

    def copy(self):
        return Stored(*map(copy.copy, vars(self).values()))


class AccessModel:
    """A home, its server and a friend's gateway. A step returns what it did, or None."""

    def __init__(self, work, seed):
        self.work, self.chance, self.media = work, random.Random(seed), Media(work)
        self.pc = PublicHome(work / "pc")
        self.server, self.laptop = Machine(work / "server"), Machine(work / "bob")
        self.now, self.shares, self.backups = Stored(), set(), []
        self.users, self.friend, self.touched, self.share_folders = [], None, [], {}
        self.copies, self.revoked, self.last_limits, self.erased = [], set(), {}, []
        self.ids, self.nodes = {}, {}  # The id of each node now, and the node of each id ever.

    def __enter__(self):
        try:
            self.join = self.server.start(
                "serve", "--public", f"localhost:{free_port()}", until=r"hearth://\S+"
            )[0]
            self.start(
                "--join", self.join, "--account", "ann", "--media", self.media.path(self.media.root)
            )
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        for machine in (self.laptop, self.pc, self.server):
            machine.stop()

    def start(self, *flags):
        pc = self.pc.up(*flags).settle()
        grant = Grant("owner", "", (self.media.root,))
        self.owner = User("the owner", grant, pc.port, f"/api/v1/{pc.base}/", pc.page.headers)

    def roots(self, grant):
        """What the model allows the holder of `grant`."""
        if grant.kind == "friend":
            return tuple(root for share in self.shares for root in share.roots)
        if grant.kind != "owner" and grant not in self.now.credentials:
            return ()
        return self.now.limits[grant.person] if grant.person else grant.roots

    def allowed(self, grant, without=frozenset()):
        roots = set(self.roots(grant)) - without
        return {node for node in self.media.present() if roots & set(node.line())}

    def reported_lost(self, grant):
        """The roots of `grant` of which the owner is told that they show nothing."""
        if grant.person:
            (person,) = (
                each
                for each in self.pc.call("GET", "persons")["persons"]
                if each["name"] == grant.person
            )
            return {self.nodes[each] for each in person.get("lostFolders", ())}
        if grant.kind == "friend":
            return {
                root
                for share in self.shares
                for root in share.roots
                if not self.owner.call(f"folder?id={self.share_folders[share.id]}")
            }
        (link,) = (each for each in self.pc.call("GET", "links")["links"] if each["id"] == grant.id)
        return set(grant.roots if link.get("lost") or link.get("withheld") else ())

    def pick(self, options, recent=()):
        """Faults are where steps meet, so it prefers what the last ones have touched."""
        preferred = [each for each in recent[-2:] if each in options]
        if preferred and self.chance.random() < 0.7:
            return self.chance.choice(preferred)
        return self.chance.choice(options) if options else None

    def node(self, fits=lambda node: True):
        return self.pick([node for node in self.media.movable() if fits(node)], self.touched)

    def place(self, names, outside=None):
        return self.pick(self.media.free_places(names, outside), self.media.vacated)

    def changed(self, verb, node):
        """Lets the home see a change on disk, at once or at its next start."""
        self.touched.append(node)
        if self.pc.process.poll() is None:
            self.pc.rescan(tiles=False)
        return f"{verb} {node.line()[::-1]}"

    # Files and folders.

    def make_folder(self, names=FOLDER_NAMES):
        if not (place := self.place(names)):
            return None
        node = self.media.make(*place)
        if not node.content:
            self.media.make(node, self.chance.choice(FILE_NAMES))
        return self.changed("make", node)

    def make_file(self):
        return self.make_folder(FILE_NAMES)

    def move(self, node=None):
        if not (node := node or self.node()):
            return None
        names = [name for name in FILE_NAMES if name[-4:] == node.name[-4:]] or FOLDER_NAMES
        if not (place := self.place(names, outside=node)):
            return None
        self.media.move(node, *place)
        return self.changed("move to", node)

    def delete(self):
        if not (node := self.node()):
            return None
        self.chance.choice([self.media.trash, self.media.erase])(node)
        return self.changed("delete", node)

    def undelete(self):
        node = self.pick([node for node in self.media.nodes if node.line()[2:] == [self.media.bin]])
        return node and self.move(node)

    def overwrite(self):
        if not (old := self.node(lambda node: node.content)):
            return None
        parent = old.parent
        if self.chance.random() < 0.5:
            self.media.erase(old)
        old.parent = None  # Otherwise the new file is written in place, and has its inode.
        return self.changed("overwrite with", self.media.make(parent, old.name))

    def swap(self):
        if not (one := self.node(lambda node: not node.content)):
            return None
        other = self.node(
            lambda node: not node.content and node not in one.line() and one not in node.line()
        )
        if not other:
            return None
        places = (one.parent, one.name), (other.parent, other.name)
        self.media.move(one, self.media.bin, "Aside")
        self.media.move(other, *places[0])
        self.media.move(one, *places[1])
        return self.changed(f"swap {other} and", one)

    # What gives access.

    def admit(self, kind, grant, base, headers):
        self.now.credentials.add(grant)
        name = f"{grant.kind} {len(self.users)} for {grant.person or grant.roots}"
        self.users.append(
            kind(
                name,
                grant,
                self.pc.public,
                base,
                {**PUBLIC, "X-Forwarded-For": f"192.0.2.{len(self.users)}", **headers},
            )
        )
        return f"make {name}"

    def link_to(self, item, roots):
        link = self.pc.call("POST", "links", {"item": item, "originals": True}, 201)
        secret = link["url"].rsplit("/", 1)[1]
        return self.admit(Guest, Grant("links", link["id"], roots), f"/api/v1/shared/{secret}/", {})

    def link(self):
        node = self.node(self.ids.__contains__)
        return node and self.link_to(self.ids[node], (node,))

    def link_playlist(self):
        lists = [
            each for each in self.pc.view("playlists") if (None, each["title"]) in self.now.lists
        ]
        chosen = self.pick(lists)
        return chosen and self.link_to(chosen["id"], self.now.lists[None, chosen["title"]])

    def folder(self):
        return self.node(lambda node: not node.content and node in self.ids)

    def limit(self, counts=(0, 1, 1, 1, 1, 2)):
        name = self.chance.choice(PERSONS)
        chosen = [self.folder() for _ in range(self.chance.choice(counts))]
        roots = tuple(dict.fromkeys(filter(None, chosen)))
        given = {"folders": [self.ids[root] for root in roots]} if roots else {"everything": True}
        self.pc.call("POST", "persons", {"name": name, "samePerson": True, **given}, 201)
        self.now.limits[name] = self.last_limits[name] = roots or (self.media.root,)
        told = f"limit {name} to {roots or 'everything'}"
        return told if self.login_of(name) else f"{told}, and {self.sign_in(name)}"

    def login_of(self, person):
        return next(
            (
                user
                for user in self.users
                if type(user) is User
                and user.grant.person == person
                and user.grant in self.now.credentials
            ),
            None,
        )

    def sign_in(self, person=None):
        if not (person := person or self.pick(sorted(self.now.limits))):
            return None
        login = self.pc.sign_in(person=person)
        return self.admit(
            User,
            Grant("logins", login["id"], person=person),
            f"/api/v1/{self.pc.base}/",
            {"Cookie": f"__Host-hearth={login['cookie']}"},
        )

    def app_password(self):
        if not (person := self.pick(sorted(self.now.limits))):
            return None
        made = self.pc.call(
            "POST", "app-passwords", {"name": f"App {len(self.users)}", "person": person}, 201
        )
        query = {"u": made["user"], "p": made["password"], "v": "1.16.1", "c": "test", "f": "json"}
        grant = Grant("app-passwords", made["id"], person=person)
        self.admit(TvApp, grant, made["password"], {})
        return self.admit(App, grant, urllib.parse.urlencode(query), {})

    def screen(self):
        login = self.login_of(self.chance.choice(PERSONS))
        songs = login and sorted(
            (node for node in self.allowed(login.grant) if node.is_song), key=repr
        )
        if not songs or not login.call(f"items/{(item := self.ids[self.pick(songs)])}"):
            return None
        self.users.append(Screen(login, self.pc.base.removeprefix("homes/"), item))
        return f"play {item} on {self.users[-1]}"

    def share(self):
        if not (folder := self.folder()):
            return None
        self.friend = self.friend or self.befriend()
        path = "/".join(node.name for node in folder.line()[-2::-1])
        wish = {
            "home": self.pc.base.removeprefix("homes/"),
            "account": self.friend.grant.id,
            "originals": True,  # The model knows a file by its size.
            "folder": self.pc.call(
                "GET",
                "folder?" + urllib.parse.urlencode({"path": path}, quote_via=urllib.parse.quote),
            )["id"],
        }
        number = self.pc.page.call("POST", "shares", wish)["event"]
        if number not in self.share_folders:  # The same again is the same share.
            self.share_folders[number] = wish["folder"]
            self.shares.add(Grant("shares", number, (folder,)))
        wait_for("the friend to see it", lambda: self.friend.call(f"items/{self.ids[folder]}"))
        return f"share {folder}"

    def befriend(self):
        self.laptop.create_account("bob", self.join)
        grant = Grant("friend", self.pc.page.get("accounts/bob")["id"])
        port = self.laptop.start_gateway(self.join, manager=self.laptop)
        headers = {"Authorization": f"Bearer {self.laptop.api_token()}"}
        self.users.append(Friend("the friend", grant, port, f"/api/v1/{self.pc.base}/", headers))
        return self.users[-1]

    def revoke(self):
        if not (grant := self.pick(sorted(self.now.credentials, key=self.age))):
            return None
        self.pc.call("DELETE", f"{grant.kind}/{grant.id}", status=204)
        self.now.credentials.remove(grant)
        self.revoked.add(grant)
        return f"revoke {grant.kind} {self.age(grant)}"

    def age(self, grant):
        return [user.grant for user in self.users].index(grant)

    def unshare(self):
        if not (share := self.pick(sorted(self.shares, key=lambda each: each.id))):
            return None
        self.pc.run("share", "revoke", share.id)  # It waits until the home has confirmed.
        self.shares.remove(share)
        return f"unshare {share.roots}"

    def remove_person(self):
        if not (person := self.pick(self.pc.call("GET", "persons")["persons"])):
            return None
        self.pc.call("DELETE", f"persons/{person['id']}", status=204)
        del self.now.limits[person["name"]]
        self.last_limits[person["name"]] = None
        self.revoked |= {each for each in self.now.credentials if each.person == person["name"]}
        self.now.credentials -= self.revoked
        return f"remove {person['name']}"

    def erase_person(self):
        if not (person := self.pick(sorted(self.now.limits))):
            return None
        self.pc.call("POST", "persons/erase", {"name": person}, 204)
        self.erased.append(person)
        self.keep_taken_away()
        return f"erase the data of {person}"

    def keep_taken_away(self):
        """What was revoked, limited or erased stays so, however old the home's data is."""
        now, erased = self.now, self.erased[self.now.erasures :]
        now.limits = {name: self.last_limits[name] for name in now.limits if self.last_limits[name]}
        now.credentials -= self.revoked
        now.lists = {key: songs for key, songs in now.lists.items() if key[0] not in erased}
        now.erasures = len(self.erased)

    # Personal data.

    def keep(self):
        person = self.chance.choice([None, *PERSONS])
        user = self.login_of(person) if person else self.owner
        song = user and self.node(lambda node: node.is_song and node in self.allowed(user.grant))
        if not song or not user.call(f"items/{self.ids[song]}"):
            return None
        name = self.chance.choice(["favourites", f"List {self.chance.getrandbits(32)}"])
        if name == "favourites":
            assert user.call(f"items/{self.ids[song]}/favourite", "PUT") is not None
        else:
            assert user.call("playlists", "POST", {"name": name, "items": [self.ids[song]]})
        self.now.lists[person, name] = (*self.now.lists.get((person, name), ()), song)
        return f"{user} puts {song} into {name}"

    # The home itself.

    def back_up(self):
        file = self.work / f"{len(self.backups)}.hearth-backup"
        self.pc.operate("backup", "create", file)
        self.backups.append((file, self.now.copy()))
        return f"back up to {file.stem}"

    def changes_on_disk(self):
        return [self.make_folder, self.move, self.delete, self.overwrite, self.swap]

    def restart(self):
        self.pc.stop()
        change = self.chance.choice(self.changes_on_disk())()
        self.start()
        return f"restart, after {change}"

    def restore(self):
        if not self.backups:
            return self.back_up()
        file, stored = self.pick(self.backups)
        flags = self.chance.choice([None, None, None, [], ["--keep-access"]])
        self.pc.stop()
        if flags is not None:
            shutil.rmtree(self.pc.data)
        said = self.pc.operate("backup", "restore", file, *flags or [])
        # The model gives up only what the command has told of.
        if "positions after" in said:
            self.now.lists, self.now.marks = dict(stored.lists), dict(stored.marks)
            self.now.erasures = stored.erasures
        if "as they were earlier" in said or "stay as they were" not in said and not stored.limits:
            self.now.limits = dict(stored.limits)
        if "stay as they were" not in said:
            self.now.credentials = set(stored.credentials if flags else ())
        self.keep_taken_away()
        self.start()
        return f"restore {file.stem}{'' if flags is None else f' into a new folder {flags}'}"

    def copy_folder(self):
        self.pc.stop()
        folder = shutil.copytree(self.pc.data, self.work / f"copy {len(self.copies)}")
        self.copies.append((folder, self.now.copy()))
        self.start()
        return f"make {folder.name}"

    def put_back(self):
        if not self.copies:
            return self.copy_folder()
        folder, stored = self.pick(self.copies)
        self.pc.stop()
        shutil.rmtree(self.pc.data)
        shutil.copytree(folder, self.pc.data)
        self.now = stored.copy()
        self.keep_taken_away()
        self.start()
        return f"put back {folder.name}"

    def repair(self):
        self.start()  # This moves all that was logged into tables.
        self.pc.stop()
        name = f" {BALLAST}.png".encode()
        for table in (self.pc.data / "log").glob("*.sst"):
            if (data := table.read_bytes()).count(name) >= BALLAST_FILES:
                flip(table, 8 * amid_rows(data, name))
        shutil.rmtree(self.pc.data / "backups", ignore_errors=True)
        file, _ = self.pick([*self.backups, (None, None)])
        if file:
            (self.pc.data / "backups").mkdir()
            shutil.copy(file, self.pc.data / "backups")
        self.start()
        self.pc.said("log.repaired")
        return f"repair with backup {file and file.stem}"

    STEPS = {
        make_folder: 8,
        make_file: 4,
        move: 7,
        delete: 6,
        undelete: 2,
        overwrite: 2,
        swap: 1,
        link: 6,
        link_playlist: 1,
        limit: 6,
        sign_in: 1,
        app_password: 1,
        screen: 2,
        share: 2,
        revoke: 1,
        unshare: 1,
        remove_person: 1,
        erase_person: 1,
        copy_folder: 1,
        put_back: 2,
        keep: 5,
        back_up: 3,
        restart: 2,
        restore: 4,
        repair: 1,
    }

    def step(self):
        told = None
        while not told:
            told = self.chance.choices(list(self.STEPS), self.STEPS.values())[0](self)
        return told
