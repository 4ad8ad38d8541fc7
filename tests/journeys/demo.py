"""Plain `hearth up` from the installed package, as a newcomer meets it. See README.md."""

import contextlib
import ctypes
import re
from pathlib import Path

from built_files import debs
from debian_root import DebianRoot
from harness import DEMO_LINK, run_steps
from machine import Machine, eventually, run, step
from parts import run_parts


def leave_the_network():
    """From here on, this process and its children have only a loopback of their own."""
    clone_newnet = 0x40000000
    assert ctypes.CDLL(None).unshare(clone_newnet) == 0, "no network namespace"
    run("ip", "link", "set", "lo", "up")


def demo(work):
    root = DebianRoot(work / "root", "bookworm")
    with step("apt installs the package, and neither FFmpeg nor Python"):
        root.install_files(*debs("hearth"))
        assert not {"ffmpeg", "python3"} & root.installed()
    leave_the_network()
    user = Machine(Path("/home/ann"), root.path, root.add_user("ann"))
    with contextlib.closing(user):
        with step("`hearth up` makes its library, and names the regions and what to try"):
            link = user.start("up", "--quiet", until=DEMO_LINK + r"(?s:.*)Ctrl-C")[1]
            printed = user.log.read_text()
            assert "regions  eu, us, ap" in printed, printed
        with step("`hearth status` lists its eight nodes"):
            nodes = eventually(lambda: user.json("status"))["nodes"]  # They connect to each other.
            assert [node["ready"] for node in nodes] == [True] * 8
        run_steps("demo", login=link)
        with step("It has listened only on the loopback"):
            addresses = {line.split()[4] for line in run("ss", "-Hlntu").splitlines()}
            assert {address.rsplit(":", 1)[0] for address in addresses} == {"127.0.0.1"}, addresses
        with step("The drill that the terminal names writes its report"):
            user.hearth(*re.search(r"hearth (drill run .*)", printed)[1].split())
            assert "region-loss-hard" in (user.folder / "out/report.html").read_text()
        with step("A second start keeps the library and the address, and has a new token"):
            user.stop()
            again = user.start("up", "--quiet", until=DEMO_LINK)[1]
            assert again != link and again.split("#")[0] == link.split("#")[0]
            assert user.log.read_text().count("Making the sample library") == 1
            user.stop()


if __name__ == "__main__":
    run_parts({"demo": demo})
