"""A second home takes over from Navidrome's stand-in and from Jellyfin's NFO files."""

import json

from access.family_site import ffmpeg
from harness import Machine
from library.personal.other_servers import Navidrome, serving, write_playlist_files, write_songs


def leave_navidrome_and_jellyfin(work):
    pc, media = Machine(work / "second"), work / "second media"

    def view(name, *fields):
        items = json.loads(pc.run("library", "ls", "--view", name, "--json"))["items"]
        return sorted(tuple(each.get(field) for field in ("title", *fields)) for each in items)

    write_songs(media)
    film = ffmpeg(media / "Films/Fox (2015).mkv", "-f", "lavfi", "-i", "color=s=64x36:r=2:d=2")
    film.with_suffix(".nfo").write_text("<movie><isuserfavorite>true</isuserfavorite>"
                                        "<userrating>8</userrating><watched>true</watched></movie>")
    (pc.folder / "password").write_text("secret")
    try:
        pc.start("home", "--standalone", "--lan", "off", "--media", media, until="node.ready")
        pc.run("library", "rescan")
        with serving(Navidrome, media) as server:
            command = ("personal", "import", server.url, "--user", "ann", "--password-file",
                       "password")
            assert pc.run(*command) == "Imported playlists: 4, marked items: 3."
            write_playlist_files(media)
            pc.run("library", "rescan")
            once = [("By rules", "playlist"), ("Jazz", "playlist"), ("Jazz", "playlistFile"),
                    ("Long", "playlistFile")]
            assert view("playlists", "collection") == once, view("playlists", "collection")
            assert pc.run(*command).count("it is there as a file") == 2
            assert view("playlists", "collection") == once, view("playlists", "collection")
        pc.run("personal", "import", "--nfo")
        assert view("tracks", "playCount") == [("Anchor", 7), ("Tide", 1)]
        assert view("rated", "rating") == [("Fox", 4), ("Shore", 4)], view("rated", "rating")
        assert view("favourites", "playCount") == [("Fox", 1)]
    finally:
        pc.stop()
