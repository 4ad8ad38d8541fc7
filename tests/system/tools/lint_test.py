"""Which files `./dev lint` selects, and what it reports and caches, in scratch repositories."""

import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / ".ci/lint"))

from clang_tidy import PROGRAM  # noqa: E402
from selection import LintError, edited_files, language_of, new_files  # noqa: E402


class RepositoryTest(unittest.TestCase):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.root = self.work / "first"
        self.write("old.py", "import unused\n" * 20)
        self.write("nodes/old.hpp", "#pragma once\nint OldName();\nusing Value = int;\n")
        self.write(".gitignore", "/build/\n")
        shutil.copy(ROOT / ".clang-tidy", self.root)
        self.git("init")
        self.commit()
        self.git("tag", "baseline")
        self.passed = self.work / "passed.txt"
        self.passed.write_text("baseline\n")
        self.write("build/cross/compile_commands.json", "[]")

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def git(self, *arguments):
        return subprocess.run(
            ["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *arguments],
            cwd=self.root, check=True, capture_output=True, text=True,
            env={"PATH": os.environ["PATH"], "HOME": self.work}).stdout

    def commit(self):
        self.git("add", "-A")
        self.git("commit", "-m", "change")

    def lint(self, code, *options):
        done = subprocess.run([sys.executable, ROOT / ".ci/lint/lint.py", "--baseline=baseline",
                               "--build=build", "--cross=build/cross", "--passed", self.passed,
                               "--cache", self.work / "cache", *options],
                              cwd=self.root, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr


class SelectionTest(RepositoryTest):
    def test_an_old_file_stays_exempt_when_moved_and_later_rewritten(self):
        for source, target in (("old.py", "déjà vu.py"), ("déjà vu.py", "third.py")):
            self.git("mv", source, target)
            self.assertEqual(new_files(self.root, "baseline"), [])
            self.commit()
            self.write(target, f"# Nothing is left of {source}.\n")
            self.commit()
        self.assertEqual(new_files(self.root, "baseline"), [])

    def test_copies_moved_new_files_and_reused_names_are_new(self):
        shutil.copy(self.root / "old.py", self.root / "copy.py")
        self.commit()
        self.git("rm", "old.py")
        self.commit()
        self.git("mv", "copy.py", "moved.py")
        self.write("old.py", "pass\n")
        self.commit()
        self.assertEqual(new_files(self.root, "baseline"), ["moved.py", "old.py"])

    def test_a_file_is_edited_if_it_is_changed_or_untracked_but_not_if_it_has_only_moved(self):
        for name in ("same.py", "edited.py", "deleted.py", "moving.py"):
            self.write(name, name)
        self.commit()
        self.git("mv", "moving.py", "moved.py")
        (self.root / "deleted.py").unlink()
        for name in ("old.py", "edited.py", "untracked.py", "build/ignored.py"):
            self.write(name, "pass\n")
        self.assertEqual(edited_files(self.root, "HEAD"), ["edited.py", "old.py", "untracked.py"])

    def test_scripts_are_checked_although_they_have_not_changed(self):
        self.write("script.sh", "#!/bin/sh\necho $1\n")
        self.commit()
        self.passed.write_text("HEAD\n")
        self.assertIn("SC2086", self.lint(1))

    def test_the_tidy_test_may_spare_only_old_files(self):
        self.write("tests/tidy/old_files.txt", "nodes/old.hpp\n")
        self.lint(0)
        self.write("nodes/new.txt", "")
        self.write("tests/tidy/old_files.txt", "nodes/new.txt\nnodes/old.hpp\n")
        self.assertIn("nodes/new.txt is no file of the baseline", self.lint(1))

    def test_missing_history_is_an_error(self):
        with self.assertRaisesRegex(LintError, "unshallow"):
            new_files(self.root, "0123abc")

    def test_scripts_without_a_suffix_are_recognised(self):
        for line, language in (("#!/bin/sh -e", "shell"), ("#!/usr/bin/env bash", "shell"),
                               ("#!/usr/bin/python3", "python"), ("#!/bin/zsh", None), ("", None)):
            self.write("script", line)
            self.assertEqual(language_of(self.root / "script"), language, line)

    def test_typescript_without_its_tools_fails(self):
        self.write("web/page.ts", "export {};\n")
        self.assertIn("web/page.ts needs a tsconfig.json", self.lint(2))


@unittest.skipUnless(shutil.which(PROGRAM), "needs `.ci/install lint`")
class ClangTidyTest(RepositoryTest):
    def setUp(self):
        super().setUp()
        self.write("nodes/new.hpp", '#pragma once\n#include "nodes/old.hpp"\n')
        self.write("nodes/new.cpp", '#include "nodes/new.hpp"\nValue answer() { return 1; }\n')
        self.configure()

    def configure(self):
        self.write("build/compile_commands.json", json.dumps(
            [{"file": str(source), "command": f"c++ -I{self.root} -o new.o -c {source}"}
             for source in self.root.glob("nodes/*.cpp")]))

    def test_findings_come_from_new_headers_only_and_are_not_cached(self):
        self.write("nodes/new.hpp", '#include "nodes/old.hpp"\nint NewName();\n')
        self.write("nodes/alone.hpp", "#pragma once\nint AloneName();\n")
        for _ in range(2):
            output = self.lint(1)
            self.assertIn("NewName", output)
            self.assertIn("AloneName", output)
            self.assertNotIn("OldName", output)

    def test_sources_that_are_linted_together_are_judged_each_by_itself(self):
        for name in ("one", "two"):
            self.write(f"nodes/{name}.cpp", '#include "nodes/new.hpp"\nstatic int twin = 1;\n')
        self.write("nodes/wrong.cpp", "int fetch() {\n  int* none = nullptr;\n  return *none;\n}\n")
        self.configure()
        output = self.lint(1)
        self.assertIn("nodes/wrong.cpp:3:10: error: Dereference of null pointer", output)
        self.assertEqual(output.count("error:"), 1, output)
        self.assertNotIn("nodes/one.cpp", self.lint(1))

    def test_only_what_has_changed_since_the_passed_commit_is_read(self):
        wrong = "int fetch() {\n  int* none = nullptr;\n  return *none;\n}\n"
        self.write("nodes/wrong.cpp", wrong)
        self.write("tests/named.cpp", "int WrongName();\n")
        self.configure()
        self.commit()
        self.passed.write_text("HEAD\n")
        self.assertNotIn("clang-tidy", self.lint(0))
        output = self.lint(1, "--all")
        self.assertIn("WrongName", output)
        self.assertNotIn("Dereference of null pointer", output)  # The analyzer has passed it.
        self.write("nodes/wrong.cpp", wrong + "// Changed.\n")
        self.assertIn("Dereference of null pointer", self.lint(1))

    def test_new_rules_apply_to_unchanged_files(self):
        self.commit()
        self.lint(0)
        self.write(".clang-tidy", "Checks: modernize-use-trailing-return-type\n"
                                  "WarningsAsErrors: '*'\n")
        self.assertIn("trailing return type", self.lint(1))

    def test_only_a_lint_that_passes_on_committed_files_advances_the_commit(self):
        self.write("tests/named.cpp", "int WrongName();\n")
        self.commit()
        self.lint(1)
        self.write("tests/named.cpp", "int right_name();\n")
        self.assertIn("not committed", self.lint(0))
        self.write("script.sh", "#!/bin/sh\necho $1\n")
        self.commit()
        self.lint(1)
        self.assertEqual(self.passed.read_text(), "baseline\n")
        self.git("rm", "script.sh")
        self.commit()
        self.lint(0)
        self.assertEqual(self.passed.read_text(), self.git("rev-parse", "HEAD"))

    def test_the_cross_compiler_reads_the_includers_of_a_changed_header_of_the_baseline(self):
        self.write("build/cross/compile_commands.json", json.dumps(
            [{"file": f"{self.root}/nodes/new.cpp",
              "command": f"env A=1 g++ -I{self.root} -DCROSS -c {self.root}/nodes/new.cpp"}]))
        self.commit()
        self.assertRegex(self.lint(0), "arm64: .* clean")
        self.write("nodes/old.hpp", "#ifndef CROSS\nusing Value = int;\n#endif\n")
        self.assertRegex(self.lint(1), "(?s)new.cpp:2.*Value.*arm64: .* FAILED")

    def test_a_source_of_a_unity_build_is_read_with_the_options_of_its_unit(self):
        self.write("nodes/new.cpp", "int answer() { return ANSWER; }\n")
        self.write("build/Unity/unit.cxx", f'#include "{self.root}/nodes/new.cpp"\n')
        self.write("build/compile_commands.json", json.dumps(
            [{"file": f"{self.root}/build/Unity/unit.cxx",
              "command": f"c++ -I{self.root} -DANSWER=1 -include cmake_pch.hxx -c unit.cxx"}]))
        self.assertIn("nodes/new.cpp", self.lint(0))

    def test_a_clean_result_serves_another_checkout_until_an_input_changes(self):
        self.assertIn("nodes/new.cpp", self.lint(0))
        self.root = self.root.rename(self.work / "second")
        self.configure()
        self.assertNotIn("nodes/new.cpp", self.lint(0))
        self.write(".clang-tidy", "Checks: bugprone-*\n")
        self.assertIn("nodes/new.cpp", self.lint(0))
        self.write("nodes/old.hpp", "#pragma once\n")
        self.assertIn("unknown type name 'Value'", self.lint(1))


if __name__ == "__main__":
    unittest.main(verbosity=2)
