"""The part of the screen journey in which Ann's own TV, at home, needs no phone."""

import os
from pathlib import Path

import network
from browsers import chromium
from ffmpeg_tools import make
from machine import eventually, step
from two_lans import TwoLans, create_network

STEPS = Path(__file__).with_name("household_tv_steps.mjs")
FILM = "Night Ferry"
EPISODES = 5


def make_library(media):
    for name, colour in (("Films/Anchor (2001)", "red"), (f"Films/{FILM} (2019)", "blue"),
                         ("Private/Diary (2020)", "lime"),
                         ("Films/Tales/Tales S01E01 Otter", "teal"),
                         ("Films/Tales/Tales S01E02 Heron", "gray")):
        make(media / f"{name}.mp4", [f"color={colour}:s=320x180:r=5:d=300", "sine=r=8000:d=300"],
             "-preset ultrafast -pix_fmt yuv420p")
    episode = make(media / "Films/Blink/Blink S01E01.mp4", ["testsrc=s=160x90:r=5:d=4"],
                   "-preset ultrafast -pix_fmt yuv420p").read_bytes()
    for number in range(2, EPISODES + 1):
        (media / f"Films/Blink/Blink S01E0{number}.mp4").write_bytes(episode + bytes(8 * number))
    song = make(media / "Films/Songs/A minor.mp3", ["sine=d=1"]).read_bytes()
    for number, letter in enumerate("BCDEFGHIJKLMNOP", 1):
        (media / f"Films/Songs/{letter} minor.mp3").write_bytes(song + bytes(number))
    return media


def evening_of_two(home, tv, media):
    episodes = {"Owner": "Heron", "Kim": "Otter"}
    with step("The owner and a child each begin an episode on their phones, and allow the TV"):
        home.hearth("renderer", "stop", "--on", "Den")
        home.hearth("person", "add", "Kim", "--folder", media / "Films/Tales")
        for name, flags in (("Owner", ("--owner",)), ("Kim", ("--person", "Kim"))):
            tv("allow", name, home.json("login", "invite", *flags)["url"])
            tv("watchOnPhone", name, episodes[name])
    for name, episode in episodes.items():
        with step(f"{name} continues on the TV, within its folders, and then on the phone"):
            on_tv = tv("watchAs", name)
            assert episode in tv("shelf", "Continue")[0], on_tv
            tv("reaches", 60)
            home.hearth("renderer", "seek", "2:30", "--on", "Den")
            home.hearth("renderer", "stop", "--on", "Den")
            on_phone, title, seconds = tv("watchOnPhone", name)
            assert title == episode and seconds >= 145, (title, seconds)
            assert "Diary" not in on_tv, on_tv
            seen = (FILM in on_tv, FILM in on_phone, "Diary" in on_phone)
            assert seen == (name == "Owner",) * 3, (on_tv, on_phone)


def with_household_tv(work):
    create_network()
    pictures = Path(os.environ.get("HEARTH_SCREENSHOTS", work))
    # The router is the other computer in the home's network, so it has the TV's browser.
    with TwoLans(work) as site, chromium("router", work / "tv", STEPS, None) as tv:
        def restart():
            site.home.stop()
            site.home.start("home", "--lan", "auto", *site.trust)

        site.start_servers()
        site.start_household(make_library(work / "Media"))
        site.laptop.stop()
        restart()
        with step("The owner approves the household's TV, once"):
            code = tv("showCode", f"http://{network.HOME_LAN}:24378/tv")
            eventually(lambda: site.home.hearth("screen", "approve", code, "--name", "Den",
                                                "--household", "--folder", work / "Media/Films"))
            tv("seesLibrary")
        with step("After the home has restarted, that TV finds and plays a film by its keys"):
            restart()
            tv("seesLibrary")
            assert tv("findFilm", FILM) == ["Anchor", FILM]
            tv("picture", str(pictures / "tv-library.png"))
            assert tv("watch") == FILM
        with step("Three quick presses jump 90 seconds"):
            tv("jump", 3)
        with step("After a restart, the TV continues what was sent to it, unless that is private"):
            for title in ("Anchor", "Diary"):
                site.home.hearth("play", title, "--on", "Den", *site.trust)
                site.home.hearth("renderer", "seek", "2:00", "--on", "Den")
                site.home.hearth("renderer", "stop", "--on", "Den")
            restart()
            tv("seesLibrary")
            assert tv("shelf", "Continue") == ["Anchor", FILM]
            tv("reaches", 120)
            site.home.hearth("renderer", "stop", "--on", "Den")
        with step("It jumps to a letter"):
            tv("jumpTo", "Tracks", "M", "M minor")
        with step("It searches for a series, and asks after three untouched episodes"):
            tv("search", "BLI", "Blink")
            assert "still watching" in tv("awaitQuestion")
            assert site.home.json("renderer", "status", "--on", "Den")["index"] == 3
            tv("reaches", 0)
        evening_of_two(site.home, tv, work / "Media")
