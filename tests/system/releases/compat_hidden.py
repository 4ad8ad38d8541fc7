"""The site of compat_private.py with a song that another program hides, and a link to music.

Only commands, flags and routes of commit c8f1df08 are used.
"""

from releases.compat_private import PrivateSite

SHELF, SHOWN, UNWANTED = "Shelf", "Shelf/Kelp.mp3", "Shelf/Drafts/Wrack.mp3"
MARKER = "Shelf/Drafts/.ndignore"


class HiddenSite(PrivateSite):
    def populate(self) -> None:
        for path in (SHOWN, UNWANTED):
            self.write(path)
        super().populate()
        self.ask(f"items/{self.item(UNWANTED)['id']}/rating", "PUT", {"rating": 2})
        (self.media / MARKER).touch()
        self.rescan()
        self.link("music folder", self.item(SHELF)["id"])
