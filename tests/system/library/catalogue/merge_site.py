"""What the tests of hard links and of look-alike punctuation share."""

import os

from access.family_site import make_song
from library.personal.works_site import WorksSite, name_of

SEEDED = "TV/Quay.S01E0{0}.1080p.WEB.x264-GRP/Quay.S01E0{0}.1080p.WEB.x264-GRP.mkv"
FILED = "TV/Quay (2019)/Season 01/Quay (2019) - S01E0{0}.mkv"


class MergeSite(WorksSite):
    def song(self, path: str, **tags: object) -> None:
        self.made += 1
        made = make_song(self.work / name_of(path), 200 + 37 * self.made, seconds=1,
                         title=name_of(path).rsplit(".", 1)[0], **tags)
        (self.music / path).parent.mkdir(parents=True, exist_ok=True)
        made.rename(self.music / path)

    def hard_link(self, old: str, new: str) -> None:
        (self.music / new).parent.mkdir(parents=True, exist_ok=True)
        os.link(self.music / old, self.music / new)

    def titled(self, view: str, start: str) -> list[dict]:
        return [each for each in self.pc.view(view) if each["title"].startswith(start)]

    def names(self, view: str) -> list[str]:
        return sorted(each["fileName"] for each in self.pc.view(view))
