"""What .ci/docs/paths.py says about good and bad pages, in a scratch tree without git."""

import pathlib
import subprocess
import sys
import tempfile
import unittest

from suite import PATIENCE

SCRIPT = pathlib.Path(__file__).resolve().parents[3] / ".ci/docs/paths.py"
FILES = {".gitignore": "/build/\nnode_modules/\n", "README.md": "", "docs/dev/style.md": "",
         "actors/raft/log.cpp": "", "actors/raft/log.hpp": "", "actors/home/home.cpp": "",
         "tests/mutants/apply.py": "", "tests/mutants/table/raft.toml": "",
         "tests/actors/music/log_test.cpp": ""}
TABLE = "| file | what |\n|---|---|\n| `apply.py` | `other` |\n"


def check(pages):
    with tempfile.TemporaryDirectory() as root:
        for name, text in {**FILES, **pages}.items():
            path = pathlib.Path(root, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text, "utf-8")
        return subprocess.run([sys.executable, SCRIPT, root], capture_output=True, text=True,
                              timeout=PATIENCE, check=False)


class DocPathsTest(unittest.TestCase):
    def assert_clean(self, page, text):
        done = check({page: text})
        self.assertEqual((done.returncode, done.stderr), (0, ""))

    def assert_missing(self, page, text, *paths):
        done = check({page: text})
        self.assertEqual(done.returncode, 1)
        self.assertEqual([line.split()[1] for line in done.stderr.splitlines()], list(paths))

    def test_a_fault_has_its_page_its_line_and_a_remedy(self):
        self.assertEqual(check({"docs/a.md": "# A\n\nSee `actors/log.cpp`.\n"}).stderr,
                         "docs/a.md:3: actors/log.cpp does not exist: "
                         "did you mean actors/raft/log.cpp?\n")

    def test_every_form_of_an_existing_path_passes(self):
        self.assert_clean("docs/a.md", "`actors/raft/` `actors/raft/log` `actors/raft/log.cpp:12` "
                          "`./actors/*/log.{cpp,hpp}` `actors/**/*.hpp` `actors/<role>/NAME.cpp` "
                          "[a](dev/style.md#top) [b](../actors) [c](#top)")

    def test_every_form_of_a_missing_path_fails(self):
        self.assert_missing("docs/a.md", "`actors/raft/log/` `actors/raft/lo` `actors/a.cpp:12` "
                            "`actors/raft/log.{cpp,h}` `actors/*.py` `actors/a/NAME` "
                            "`docs/README.md` [a](style.md)",
                            "style.md", "actors/raft/log/", "actors/raft/lo", "actors/a.cpp",
                            "actors/raft/log.h", "actors/*.py", "actors/a/NAME", "docs/README.md")

    def test_code_blocks_are_read_and_prose_is_not(self):
        self.assert_missing("docs/a.md", 'actors/a\n\n    cat actors/b\n\n```\nf = "actors/c"\n```',
                            "actors/b", "actors/c")

    def test_a_developers_page_may_give_the_end_of_a_sources_path(self):
        self.assert_missing("docs/dev/a.md", "`log.cpp` `raft/log.cpp` `music/log.cpp` `gone.py`",
                            "music/log.cpp", "gone.py")

    def test_a_readme_names_paths_below_its_own_folder(self):
        self.assert_missing("tests/mutants/README.md", TABLE + "| `table/`, `drills/` | |\n\n"
                            "`table/raft` `table/link` `../actors` `../sim`",
                            "drills/", "table/link", "../sim")

    def test_a_table_about_another_tree_passes(self):
        self.assert_clean("actors/README.md", "| folder | what |\n|---|---|\n| `bin/` | |\n")

    def test_outputs_routes_and_foreign_paths_pass(self):
        self.assert_clean("docs/dev/a.md", "`build/a.cpp` `tests/node_modules/a` `/docs/a` "
                          "`GET items/ID` `caf/actor.hpp` `snow/tests/a.txt` `Films/a.mkv` `.py` "
                          "`https://example.org/docs/a.md` [a](https://example.org/a)")

    def test_a_guide_may_name_a_users_script(self):
        self.assert_clean("docs/a.md", "`backup.sh`")

    def test_ignored_pages_are_not_read(self):
        self.assert_clean("tests/node_modules/README.md", "`actors/a`")


if __name__ == "__main__":
    unittest.main()
