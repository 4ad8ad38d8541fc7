"""The part of the screen journey in which Ann's own TV, at home, needs no phone."""

import os
from pathlib import Path

import network
from browsers import chromium
from ffmpeg_tools import make
from machine import eventually, step
from two_lans import Site, create_network

STEPS = Path(__file__).with_name("household_tv_steps.mjs")
FILM = "Night Ferry"


def make_library(media):
    for name, colour in (("Films/Anchor (2001)", "red"), (f"Films/{FILM} (2019)", "blue"),
                         ("Private/Diary (2020)", "lime")):
        make(media / f"{name}.mp4", [f"color={colour}:s=320x180:r=5:d=60", "sine=r=16000:d=60"],
             "-preset ultrafast -pix_fmt yuv420p")
    return media


def with_household_tv(work):
    create_network()
    pictures = Path(os.environ.get("HEARTH_SCREENSHOTS", work))
    # The router is the other computer in the home's network, so it has the TV's browser.
    with Site(work) as site, chromium("router", work / "tv", STEPS, None) as tv:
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
