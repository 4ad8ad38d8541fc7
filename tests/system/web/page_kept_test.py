"""What a phone keeps, in Chromium behind the edge or a proxy that web/tests/kept_site.ts plays."""

import shutil
import unittest

from cluster import EdgeCluster
from ffmpeg_tools import make
from harness import login_link, run_steps
from web.page_site import PageSite, ProxiedHomeTest


def make_library(media):
    for album, titles in (("Tides", ("Ebb", "Flow")), ("Tunnel", ("Portal", "Dark", "Day"))):
        for number, title in enumerate(titles, 1):
            make(media / f"{album}/{number}.mp3", [f"sine=f={number}{len(album)}0:r=8000:d=40"],
                 f"-b:a 8k -metadata title={title} -metadata album={album} "
                 f"-metadata artist=Cleo{album} -metadata track={number} "
                 f"-metadata genre={'Shanty' if album == 'Tides' else 'Blues'}")
    make(media / "Tides/cover.jpg", ["color=red:s=16x16"], "-frames 1")
    (media / "Tides/1.lrc").write_text("[00:00.00]Out it goes\n")
    # Its picture is remuxed, and has frames that are decoded out of order.
    film = make(media / "Films/Salt (2020)/Salt (2020) - 720p.mkv",
                ["color=red:s=64x36:r=10:d=30,drawbox=c=blue:t=fill:enable='gte(t,20)'",
                 "anullsrc=r=32000:cl=mono:d=30"], "-c:v libx264 -g 20 -c:a ac3 -b:a 32k")
    film.with_suffix(".fr.srt").write_text("1\n00:00:00,000 --> 00:00:29,000\nDu sel\n")


def make_books(media):
    for number in (1, 2):
        make(media / f"Audiobooks/Voyage/{number}.mp3", [f"sine=f={number}00:r=8000:d=900"],
             f"-b:a 64k -metadata title=Leg{number} -metadata album=Voyage "
             f"-metadata genre=Audiobook -metadata track={number}")


class KeptPageTest(ProxiedHomeTest):
    def setUp(self):
        super().setUp()
        make_library(self.media)

    def test_the_store_of_221f6e1e_opens_whole(self):
        self.run_in_browser("kept_golden", release="221f6e1e")

    def test_the_store_of_cb2f41ca_opens_whole(self):
        self.run_in_browser("kept_golden", release="cb2f41ca")

    def test_the_store_of_8bcf09d5_opens_whole(self):
        self.run_in_browser("kept_golden", release="8bcf09d5")

    def test_the_store_of_bfa0fdaa_opens_whole(self):
        self.run_in_browser("kept_golden", release="bfa0fdaa")

    def test_the_store_of_c8f1df08_opens_whole(self):
        self.run_in_browser("kept_golden", release="c8f1df08")

    def test_the_store_of_0c8b7813_opens_whole(self):
        self.run_in_browser("kept_golden", release="0c8b7813")

    def test_actions_take_all_or_refuse_and_signing_out_sends_first(self):
        song = make(self.work / "short.flac", ["anullsrc=r=8000:cl=mono:d=0.1"])
        (self.media / "Crowd").mkdir()
        for number in range(2001):
            shutil.copy(song, self.media / f"Crowd/{number}.flac")
        self.run_in_browser("whole")

    def test_what_is_kept_stays_and_follows_the_library(self):
        self.run_in_browser("kept")

    def test_the_queue_the_place_and_the_cost_of_playing(self):
        make_books(self.media)
        make(self.media / "Apple/Core.m4a", ["sine=r=44100:d=30"], "-c:a alac -metadata title=Core")
        self.run_in_browser("kept_playing")

    def test_lists_without_the_home_and_hindered_downloads(self):
        for number in (1, 2):
            make(self.media / f"Series/Shore/Shore S01E0{number}.mkv",
                 [f"color=red:s=64x36:r=2:d=3{number}", f"anullsrc=r=32000:cl=mono:d=3{number}"],
                 "-map 0 -map 1 -map 1 -c:v libx264 -g 4 -c:a ac3 -b:a 32k "
                 "-metadata:s:a:0 language=eng -metadata:s:a:1 language=fra")
        (self.media / "Series/Shore/Shore S01E02.de.srt").write_text(
            "1\n00:00:00,000 --> 00:00:29,000\nUfer\n")
        make_books(self.media)
        self.run_in_browser("kept_lists")

    def test_two_phones_follow_the_model(self):
        self.run_in_browser("kept_model")


class AwayTest(PageSite):
    def test_keeping_and_signing_out(self):
        for number, title in enumerate(("Ebb", "Flow", "Calm"), 1):
            make(self.work / f"Media/Tides/{number}.flac", [f"sine=f={number}00:r=8000:d=200"],
                 f"-metadata title={title} -metadata album=Tides -metadata track={number}")
        make(self.work / "Media/TV/Quay S01E01 Arrival.mp4", ["testsrc=s=64x36:r=2:d=30"],
             "-preset ultrafast -pix_fmt yuv420p")
        cluster = self.settled_cluster(4, EdgeCluster)
        # Without the flag, Chromium starts no service worker under the cluster's certificate.
        run_steps("away", login=login_link(cluster), url=cluster.edge["url"],
                  media=self.work / "Media", key=cluster.data / "home/https/certificate.pem",
                  chromiumFlag="--ignore-certificate-errors")


if __name__ == "__main__":
    unittest.main()
