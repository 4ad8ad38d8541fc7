"""A home whose persons are limited to folders that a test takes away."""

import json

from access.family_site import ffmpeg
from home.backup_site import HomeTest


def make_picture(path, colour):
    return ffmpeg(path, "-f", "lavfi", "-i", f"color={colour}:s=64x64", "-frames:v", 1)


class AccessSite(HomeTest):
    def start(self):
        return self.pc.up("--standalone", "--media", self.music).settle()

    def rescan(self):
        self.pc.rescan(tiles=False)

    def limit_ben(self, folder):
        self.rescan()
        self.pc.ask("person", "add", "Ben", "--folder", folder)
        return self.pc.sign_in(person="Ben")["cookie"]

    def tracks_of(self, cookie):
        page = self.pc.at_public(f"/api/v1/{self.pc.base}/views/tracks", cookie)[2]
        return sorted(track["title"] for track in json.loads(page)["items"])

    def link(self, what):
        self.rescan()
        return self.pc.ask("link", "create", what, "--originals")

    def shows(self, link):
        """Whether the link works after a scan. The list of links and the doctor must agree."""
        self.rescan()
        works = self.pc.at_public("/api/v1/shared/" + link["url"].rsplit("/", 1)[1])[0] == 200
        listed, = (each for each in self.pc.ask("link", "ls") if each["id"] == link["id"])
        self.assertEqual(listed.get("lost", False), not works)
        self.assertEqual(link["id"] in self.pc.finding("access"), not works)
        if "mediaUrl" in link:
            self.assertEqual(self.pc.at_public(link["mediaUrl"])[0] == 200, works)
        return works
