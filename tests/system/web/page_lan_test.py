"""The web app in Chromium on a LAN: the first run, and a place that is visited."""

import os
import shutil
import subprocess
import unittest

from cluster import MEDIA, Cluster, free_port, wait_for
from harness import LINK, login_link, run_steps
from outputs.dlna_site import write_track
from outputs.friends_lan import LAPTOP, LanTest, end, ip
from suite import long_only
from web.page_music_library import song


class FirstRunTest(LanTest):
    def setUp(self):
        self.pc = self.machine("pc")
        shutil.copytree(MEDIA / "Music", self.pc.folder / "Records")

    def start(self, *flags, until=LINK):
        """Starts a standalone home, and returns the link that it prints."""
        return self.pc.start("home", "--standalone", "--admin", "127.0.0.1:0", *flags,
                             until=until)[1]

    def test_four_steps_and_the_lan_address(self):
        invitation = self.serve()
        login = self.start("--public-url", "https://media.hearth.test",
                           "--public-listen", f"127.0.0.1:{free_port()}")
        run_steps("first_run", login=login, invitation=invitation, url=f"http://{LAPTOP}:24378")

    @long_only  # The first run again, at another address.
    def test_from_another_computer(self):
        login = self.start(until=r"another computer in this network, open (http://\S+)\n")
        with self.as_device():
            run_steps("remote_first_run", login=login)

    def test_the_owner_looks_after_the_home_from_a_phone(self):
        disk = self.pc.folder / "disk"
        for name in ("Music", "Films"):
            shutil.copytree(MEDIA / name, disk / name)
        run_steps("manage", login=self.start(), media=disk)

    def test_the_settings_keep_linked_folders_and_a_proxy(self):
        run_steps("kept_settings",
                  login=self.start("--media", self.pc.folder / "Records", "--follow-symlinks"))
        self.pc.stop()
        self.pc.environment["HEARTH_NODE__DATA"] = str(self.pc.data)
        shown = self.pc.run("config", "show", "home")
        self.assertRegex(shown, "follow_symlinks.*true")
        self.assertRegex(shown, "public_url.*https://music.example.org")

    @long_only  # The switch and the sign-in of the LAN again, at another address.
    def test_a_vpn_is_turned_on_in_the_settings(self):
        ip("link add tailscale0 type veth peer name tailnet", "link set tailscale0 up",
           "link set tailnet up", "addr add 100.101.102.103/32 dev tailscale0")
        self.addCleanup(ip, "link del tailscale0")
        started = self.pc.start("home", "--lan", "auto", "--media", self.pc.folder / "Records",
                                until=LINK)
        run_steps("vpn", login=started.group(1), url="http://100.101.102.103:24378")


class VisitedPlaceTest(LanTest):
    def test_a_renderer_and_a_visit(self):
        media = self.work / "Media"
        # The tracks are so long that none ends by itself on a slow machine.
        for number, title in enumerate(("Dawn", "Sunrise & Dew", "Noon"), 1):
            song(media / f"Music/First Light/{number}.mp3",
                 f"sine={number}00:r=32000:d=1,apad=whole_dur=180", "-compression_level", "9",
                 title=title, album="First Light", track=number)
        write_track(media / "Music/Märchen/1.mp3", TIT2="Kapitel 1")
        cluster = Cluster([media], regions="eu")
        self.addCleanup(cluster.close)
        cluster.start().scanned(4)
        log = self.work / "renderer.log"
        with self.as_device(), log.open("w") as out:
            renderer = subprocess.Popen(
                ["gmediarender", "-I", "eth0", "-f", "Kitchen", "--logfile", "stdout",
                 "--gstout-audiopipe", "fakesink sync=true"], stdout=out, stderr=out,
                env={"PATH": os.environ["PATH"], "HOME": str(self.work)})
        self.addCleanup(end, renderer)
        wait_for("the renderer", lambda: "Ready for rendering" in log.read_text())
        run_steps("visited_place", login=login_link(cluster))


if __name__ == "__main__":
    unittest.main(verbosity=2)
