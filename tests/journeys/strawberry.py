"""Debian's Strawberry in a virtual display, as a Subsonic client."""

import base64
import contextlib
import os
import sqlite3
import subprocess

from machine import eventually, run

SETTINGS = """
[MainWindow]
maximized=false

[Behaviour]
showtrayicon=false

[Subsonic]
enabled=true
url={url}
username={user}
password=@ByteArray({password})
authmethod=1
downloadalbumcovers=false
"""
# Strawberry has no command that syncs. These are its tab "Subsonic" and the button "Refresh
# catalogue", in pixels from the window's top left corner.
SIZE, TAB, REFRESH = (1000, 800), (40, 600), (200, 700)


@contextlib.contextmanager
def running(*command, **options):
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, **options) as process:
        try:
            yield process
        finally:
            process.kill()


def synced_songs(folder, url, user, password):
    """Syncs the server into a new profile, and returns the songs in Strawberry's database."""
    settings = folder / ".config/strawberry/strawberry.conf"
    settings.parent.mkdir(parents=True)
    settings.write_text(SETTINGS.format(url=url, user=user,
                                        password=base64.b64encode(password.encode()).decode()))
    database = folder / ".local/share/strawberry/strawberry/strawberry.db"

    def songs():
        with contextlib.closing(sqlite3.connect(database)) as connection:
            connection.row_factory = sqlite3.Row
            rows = [dict(row) for row in connection.execute("SELECT * FROM subsonic_songs")]
        assert rows, "Strawberry has no songs:\n" + (folder / "log").read_text()[-3000:]
        return rows

    with running("Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1280x1024x24",
                 stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as display, \
            (folder / "log").open("w") as log:
        environment = {"PATH": os.environ["PATH"], "HOME": str(folder), "TMPDIR": str(folder),
                       "XDG_RUNTIME_DIR": str(folder), "LANG": "C.UTF-8",
                       "DISPLAY": ":" + display.stdout.readline().strip()}
        with running("strawberry", "--verbose", env=environment, stdout=log, stderr=log):
            window = run("xdotool", "search", "--sync", "--onlyvisible", "--name",
                         "^Strawberry Music Player$", env=environment, timeout=120).split()[0]
            run("xdotool", "windowsize", "--sync", window, *SIZE, env=environment)
            for place in (TAB, REFRESH):
                run("xdotool", "mousemove", "--window", window, *place, "click", 1,
                    env=environment)
            return eventually(songs)
