"""A Chromecast gets the wifi's numeric address, however the phone has reached the home."""

import pathlib
import subprocess
import tempfile
import unittest

from access.streams import token_in
from cluster import wait_for
from ffmpeg_tools import make
from harness import Home
from outputs import upnp
from outputs.household_tv_site import LAN_PORT, TAILSCALE_PEER, Address
from outputs.tv_site import H264

WISH = {"mimes": ["video/mp4"], "codecs": [{"codec": "h264"}], "forReceiver": True}


@unittest.skipUnless(upnp.has_own_network(), "the LAN's port needs a network namespace of its own")
class ReceiverTest(unittest.TestCase):
    def test_its_url_has_neither_the_computers_name_nor_the_vpns_address(self) -> None:
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        make(work / "Media/Ferry (2019).mp4", ["testsrc=s=160x90:r=2:d=10"], H264)
        subprocess.run(["ip", "address", "add", TAILSCALE_PEER, "dev", "lo", "scope", "link"],
                       check=True)
        home = self.enterContext(
            Home.standalone(work, "--lan", "127.0.0.1", "--lan-host", "127.0.0.1"))
        (film,) = wait_for("the film", lambda: home.ask("library", "search", "Ferry")["items"])
        path = f"/api/v1/homes/{home.ask('homes')['homes'][0]['id']}/items/{film['id']}/playback"
        for host, source in (("attic.local", "127.0.0.1"), ("100.64.0.1", TAILSCALE_PEER)):
            phone = Address(LAN_PORT, {"Hearth-Page": "1", "Host": f"{host}:{LAN_PORT}"}, source)
            invitation = {"invitation": token_in(home.ask("login", "invite")["url"])}
            with phone.open("/api/v1/session", {}, "POST", invitation) as answer:
                login = {"Cookie": answer.getheader("set-cookie").split(";")[0]}
            url = phone.json(path, login, "POST", WISH)["url"]
            self.assertRegex(url, f"^http://127.0.0.1:{LAN_PORT}/cast/")
            self.assertEqual(Address(LAN_PORT).status(url), 200)
            own = phone.json(f"{path}?sameOrigin=true", login, "POST", WISH)["url"]
            self.assertRegex(own, f"^http://{host}:{LAN_PORT}/cast/")


if __name__ == "__main__":
    unittest.main(verbosity=2)
