"""Plain `hearth up` in Chromium. `./dev pictures` takes the README's pictures with it."""

import pathlib
import tempfile
import unittest

from harness import DEMO_LINK, Machine, run_steps
from suite import long_only


class DemoTest(unittest.TestCase):
    @long_only  # It makes the sample library, and `./dev journey demo` takes the same steps.
    def test_the_tour(self):
        pc = Machine(pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "pc")
        self.addCleanup(pc.stop)
        pc.run("drill", "run", "region-loss-hard", "--seeds", "20", "--report", ".")
        link = pc.start("up", "--quiet", "--http", "127.0.0.1:0", until=DEMO_LINK)[1]
        run_steps("demo", login=link, url=(pc.folder / "report.html").as_uri())


if __name__ == "__main__":
    unittest.main(verbosity=2)
