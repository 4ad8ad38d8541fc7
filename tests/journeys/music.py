"""Somebody upgrades a home with an untidy collection, and uses it from three real players."""

import contextlib
import json
import os
import subprocess
import sys
import urllib.parse
from pathlib import Path

import music_playback
import network
import strawberry
from cluster import settle
from home_api import HomeApi, download
from library.music import subsonic_music as music
from machine import AS_USER, SOURCE, Machine, run, step

DESCRIPTION_REPOSITORY = "https://github.com/opensubsonic/open-subsonic-api"
DESCRIPTION_COMMIT = "4c1819fb8dbd4390864f950942a7aa8f78732fe6"
DESCRIPTION = (Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") /
               f"hearth/opensubsonic-{DESCRIPTION_COMMIT[:7]}")
CLIENTS = SOURCE / "tests/system/library/music/subsonic_clients"


def fetch_description():
    """A machine without access to GitHub goes on without it."""
    git = ["git", "-C", DESCRIPTION]
    with contextlib.suppress(AssertionError, subprocess.TimeoutExpired):
        run("git", "init", DESCRIPTION)
        run(*git, "fetch", "--depth=1", DESCRIPTION_REPOSITORY, DESCRIPTION_COMMIT, timeout=60)
        run(*git, "checkout", "FETCH_HEAD", "--", "openapi")


@contextlib.contextmanager
def running_home(folder, program, *media):
    machine = Machine(folder, enter=AS_USER, path=f"{Path(program).parent}:/usr/bin:/bin")
    with contextlib.closing(machine):
        flags = [word for each in media for word in ("--media", each)]
        link = machine.start("home", "--standalone", *flags, until=r"Open (http\S+)\n")[1]
        api = HomeApi(link)
        is_todays = program == os.environ["HEARTH_PROGRAM"]
        settle(lambda: api.call("scan"), gauge=machine.work_pending if is_todays else None)
        yield machine, api
        machine.stop()


def subsonic(login, method, **parameters):
    query = urllib.parse.urlencode({"u": login["user"], "p": login["password"], "v": "1.16.1",
                                    "c": "journey", "f": "json", **parameters})
    answer = json.loads(download(f"{login['url']}/rest/{method}?{query}"))["subsonic-response"]
    assert answer["status"] == "ok", answer
    return answer


def everything(login):
    return subsonic(login, "search3", query="", songCount=500)["searchResult3"]


def named(entries, name):
    (found,) = (each for each in entries if each.get("title", each.get("name")) == name)
    return found


@step("A home of the last release scans the collection, and an app stars and plays in it")
def use_old_home(folder, media):
    with running_home(folder, os.environ["HEARTH_OLD_PROGRAM"], *media) as (machine, api):
        login = machine.json("app-password", "create", "Phone") | {"url": api.url}
        before = everything(login)
        prelude = named(before["song"], "The Prelude")
        assert "replayGain" not in prelude, prelude
        subsonic(login, "star", id=prelude["id"], albumId=prelude["albumId"],
                 artistId=prelude["artistId"])
        subsonic(login, "scrobble", id=prelude["id"])
        return login, before


@step("After the upgrade the library has the new fields, and its ids and marks still hold")
def check_upgrade(login, before):
    after = everything(login)
    prelude = named(after["song"], "The Prelude")
    assert (prelude["replayGain"]["trackGain"], prelude["bpm"]) == (-7.5, 72), prelude
    assert named(after["album"], "Suite")["musicBrainzId"] == music.ALBUM_ID
    assert named(after["artist"], "Die Erlen")["sortName"] == "Erlen, Die"
    for kind, method in (("song", "getSong"), ("album", "getAlbum"), ("artist", "getArtist")):
        for entry in before[kind]:
            subsonic(login, method, id=entry["id"])
    starred = subsonic(login, "getStarred2")["starred2"]
    assert [[each["id"] for each in starred[kind]] for kind in ("song", "album", "artist")] == [
        [prelude["id"]], [prelude["albumId"]], [prelude["artistId"]]], starred
    assert prelude["playCount"] == 1, prelude


def sync_strawberry(folder, login):
    with step(f"Strawberry syncs all {len(music.TITLES)} songs"):
        songs = strawberry.synced_songs(folder, login["url"], login["user"], login["password"])
        assert sorted(song["title"] for song in songs) == music.TITLES, songs
        assert all(song["album"] and song["albumartist"] for song in songs), songs
        assert len({song["album_id"] for song in songs if song["album"] == "Wren"}) == 2


@step("subsonic-api rates, reads lyrics and uploads old plays, and Hearth's own API shows them")
def use_second_client(login, api):
    seen = json.loads(run("node", CLIENTS / "listener.mjs", login["url"], login["user"],
                          login["password"]))
    assert seen == {"rating": 4, "plain": ["Leaves <fall>", "", "in the wood"],
                    "timed": [[200, "First line"], [700, "Second line"]],
                    "plays": [2, "2020-09-13T12:26:40Z"]}, seen
    gigue = api.find("gigue")
    assert (gigue["rating"], gigue["playCount"]) == (4, 2), gigue


def play_in_chromium(work):
    with step("Chromium plays albums without a gap, at the level of their tags"):
        tones = work / "tones"
        music_playback.make_albums(tones)
        with running_home(work / "player", os.environ["HEARTH_PROGRAM"], tones) as (_, api):
            heard = music_playback.check(api.link, work)
    print(f"  {heard}")


def check_description(work):
    title = "The answers of the Subsonic tests follow the published OpenAPI description"
    if not (DESCRIPTION / "openapi").exists():
        print(f"{title} ... SKIPPED: {DESCRIPTION_REPOSITORY} could not be fetched")
        return
    with step(title):
        answers = work / "answers"
        for name in ("subsonic_test.py", "subsonic_library_test.py"):
            run(sys.executable, "-B", SOURCE / "tests/system/library/music" / name,
                env={**os.environ, "HEARTH_SUBSONIC_ANSWERS": str(answers)})
        checked = run("/usr/bin/python3", "-B", Path(__file__).with_name("opensubsonic_check.py"),
                      DESCRIPTION / "openapi", answers)
    print(f"  {checked.strip()}")


def main(work):
    media = music.write_collection(work / "collection")
    login, before = use_old_home(work / "pc", media)
    with running_home(work / "pc", os.environ["HEARTH_PROGRAM"], *media) as (_, api):
        login["url"] = api.url
        check_upgrade(login, before)
        sync_strawberry(work / "desktop", login)
        use_second_client(login, api)
    play_in_chromium(work)
    check_description(work)


if __name__ == "__main__":
    if "--inside" not in sys.argv:
        if not (DESCRIPTION / "openapi").exists():
            fetch_description()
        if not (CLIENTS / "node_modules").exists():
            run("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund", cwd=CLIENTS)
    network.run_isolated(main)
