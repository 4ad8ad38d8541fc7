"""Today's `openapi.json` keeps what that of every release promised."""

import copy
import json
import pathlib
import shutil
import subprocess
import unittest

from releases.api_promises import broken_promises

SOURCE = pathlib.Path(__file__).resolve().parents[3]
TODAY = json.loads((SOURCE / "nodes/home/api/openapi.json").read_text())
# Where each release has its document. The last one lacks some promises of the earlier ones.
FOLDERS = {"87576f2": "nodes/gateway", "9c91c23": "nodes/api", "e1f06621": "nodes/home/api",
           "0d02da35": "nodes/home/api", "221f6e1e": "nodes/home/api",
           "cb2f41ca": "nodes/home/api", "8bcf09d5": "nodes/home/api",
           "bfa0fdaa": "nodes/home/api", "c8f1df08": "nodes/home/api",
           "0c8b7813": "nodes/home/api"}


class OpenApiTest(unittest.TestCase):
    def document_of(self, release):
        shown = shutil.which("git") and subprocess.run(
            ["git", "-c", f"safe.directory={SOURCE}", "-C", SOURCE, "show",
             f"{release}:{FOLDERS[release]}/openapi.json"], capture_output=True, check=False)
        if not shown or shown.returncode != 0:
            self.skipTest("it needs a clone with the releases in its history")
        return json.loads(shown.stdout)

    def test_no_promise_of_a_release_is_broken(self):
        broken = {release: broken_promises(self.document_of(release), TODAY) for release in FOLDERS}
        self.assertEqual(broken, {release: [] for release in FOLDERS})

    def test_a_lowered_limit_is_found(self):
        changed = copy.deepcopy(TODAY)
        changed["components"]["schemas"]["Languages"]["properties"]["sound"]["maxLength"] = 34
        self.assertIn("maxLength fell from 35 to 34", "\n".join(broken_promises(TODAY, changed)))

    def test_a_member_of_an_answer_that_is_no_longer_required_is_found(self):
        changed = copy.deepcopy(TODAY)
        changed["components"]["schemas"]["Playback"]["properties"]["item"]["required"] = ["artist"]
        self.assertIn("item: durationMs is no longer required",
                      "\n".join(broken_promises(TODAY, changed)))


if __name__ == "__main__":
    unittest.main()
