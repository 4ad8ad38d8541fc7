"""A home whose proxy is the stand-in for the outside services."""

import json

from access.family_site import FamilySite, ffmpeg
from cluster import wait_for
from library.outside.outside_services import OutsideServices


class OutsideSite(FamilySite):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.services = cls.enterClassContext(OutsideServices(cls.work / "services"))
        cls.video = ffmpeg(cls.work / "a.mkv", "-f", "lavfi", "-i", "color=gray:s=64x36:r=2:d=2",
                           "-preset", "ultrafast").read_bytes()

    def setUp(self):
        super().setUp()
        self.services.reset()
        self.pc.environment |= self.services.environment

    def put(self, *names):
        """Makes videos that differ, so that none is taken for another one that has moved."""
        for name in names:
            (self.media / name).parent.mkdir(parents=True, exist_ok=True)
            (self.media / name).write_bytes(self.video + name.encode())

    def secret(self, text):
        (self.pc.folder / "secret").write_text(text + "\n")
        return "secret"

    def until(self, what, is_so):
        return wait_for(what, is_so, pause=0.25)

    def assert_kept_secret(self, secret, *answers):
        self.pc.run("backup", "create", "kept.hearth-backup")
        for text in (json.dumps(answers), (self.pc.folder / "log").read_text(),
                     self.pc.run("personal", "export", "-"), self.pc.attempt("doctor").stdout,
                     (self.pc.folder / "kept.hearth-backup").read_bytes().decode("latin-1")):
            self.assertNotIn(secret, text)
        holders = [path for path in self.pc.data.rglob("*")
                   if path.is_file() and secret.encode() in path.read_bytes()]
        self.assertEqual([(path.parent.name, path.stat().st_mode & 0o777) for path in holders],
                         [("outside", 0o600)])

    def person(self, name, folder):
        self.pc.run("person", "add", name, "--folder", folder)
        return self.phone("--person", name)
