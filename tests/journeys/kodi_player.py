"""Kodi on a virtual screen, as a UPnP client and renderer that is driven by JSON-RPC."""

import contextlib
import json
import os
import pathlib
import subprocess
import urllib.request

from cluster import wait_for
from ffmpeg_tools import output_of
from outputs.friends_lan import end

NAME, PORT = "Kodi", 8080
SETTINGS = {"services.devicename": NAME, "services.upnp": "true", "services.upnprenderer": "true",
            "services.webserver": "true", "services.webserverauthentication": "false",
            "services.zeroconf": "false", "general.addonupdates": 2, "screensaver.mode": "",
            "videoscreen.screen": -1, "videoscreen.screenmode": "WINDOW", "window.width": 320,
            "window.height": 180, "audiooutput.guisoundmode": 0}


class Kodi:
    def __init__(self, address, at_screen):
        self.at_screen = at_screen
        self.url = f"http://{address}:{PORT}/jsonrpc"
        self.opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def call(self, method, **parameters):
        body = json.dumps({"jsonrpc": "2.0", "id": 1, "method": method, "params": parameters})
        request = urllib.request.Request(self.url, body.encode(),
                                         {"Content-Type": "application/json"})
        with self.opener.open(request, timeout=60) as response:
            answer = json.load(response)
        assert "result" in answer, (method, answer)
        return answer["result"]

    def label(self, name):
        return self.call("XBMC.GetInfoLabels", labels=[name])[name]

    def holds(self, condition):
        return self.call("XBMC.GetInfoBooleans", booleans=[condition])[condition]

    def player_id(self):
        playing = [each["playerid"] for each in self.call("Player.GetActivePlayers")
                   if each["type"] != "picture"]
        assert playing, "Kodi plays nothing"
        return playing[0]

    def playback(self):
        shown = self.call("Player.GetProperties", playerid=self.player_id(),
                          properties=["time", "subtitles", "currentsubtitle", "currentaudiostream"])
        return shown | {"seconds": shown["time"]["minutes"] * 60 + shown["time"]["seconds"]}

    def seek(self, seconds):
        self.call("Player.Seek", playerid=self.player_id(),
                  value={"time": {"minutes": seconds // 60, "seconds": seconds % 60}})

    def stop(self):
        wait_for("Kodi's start", lambda: not self.holds("System.HasActiveModalDialog"))
        self.call("Player.Stop", playerid=self.player_id())
        wait_for("Kodi's stop", lambda: not self.holds(
            "Player.HasMedia|System.HasActiveModalDialog|Window.IsActive(fullscreenvideo)"))

    def colour(self):
        """The red, green and blue of the middle of the screen."""
        return list(output_of([*self.at_screen, "ffmpeg", "-v", "error", "-f", "x11grab",
                               "-draw_mouse", "0", "-i", "", "-frames", "1", "-vf",
                               "crop=40:20,scale=1:1", "-pix_fmt", "rgb24", "-f", "rawvideo", "-"]))

    def is_up(self):
        try:
            window = self.call("GUI.GetProperties", properties=["currentwindow"])
        except OSError:
            return False
        return window["currentwindow"]["label"] == "Home"


@contextlib.contextmanager
def running(prefix, address, folder):
    """Starts Kodi with the command `prefix`, on a host that has `address` and no internet."""
    userdata = folder / ".kodi/userdata"
    userdata.mkdir(parents=True)
    values = "".join(f'<setting id="{name}">{value}</setting>' for name, value in SETTINGS.items())
    (userdata / "guisettings.xml").write_text(f'<settings version="2">{values}</settings>')
    environment = {"PATH": os.environ["PATH"], "HOME": str(folder), "XDG_RUNTIME_DIR": str(folder),
                   "LP_NUM_THREADS": "1"}
    with contextlib.ExitStack() as stack:
        def start(*command, stdout=subprocess.DEVNULL):
            process = subprocess.Popen([*prefix, *command], env=environment, text=True,
                                       stdout=stdout, stderr=subprocess.DEVNULL)
            stack.callback(end, process)
            return process

        # The screen has only an abstract socket, which stays in the network namespace.
        screen = start("Xvfb", "-displayfd", "1", "-screen", "0", "320x180x24", "-nolisten", "tcp",
                       "-nolisten", "unix", stdout=subprocess.PIPE)
        environment["DISPLAY"] = f":{screen.stdout.readline().strip()}"
        start("pulseaudio", "-n", "--exit-idle-time=-1", "--load=module-null-sink",
              "--load=module-native-protocol-unix")
        wait_for("the sound server", (folder / "pulse/native").exists)
        start(*pathlib.Path("/usr/lib").glob("*/kodi/kodi.bin"), "--windowing=x11")
        kodi = Kodi(address, [*prefix, "env", f"DISPLAY={environment['DISPLAY']}"])
        wait_for("Kodi", kodi.is_up, pause=0.5)
        yield kodi
