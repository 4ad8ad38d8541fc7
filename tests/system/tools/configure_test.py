"""Plain CMake: its defaults, what it says of a library, and how a build names its commit."""

import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]


class ConfigureTest(unittest.TestCase):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="hearth-")))

    def refusal(self, *options, **variables):
        done = subprocess.run(["cmake", "-GNinja", "-S", ROOT, "-B", self.work / "build", *options],
                              env=os.environ | variables, capture_output=True, text=True,
                              check=False)
        self.assertNotEqual(done.returncode, 0)
        return " ".join(done.stderr.split())

    def test_a_missing_library_is_named_and_the_default_is_optimised(self):
        self.assertRegex(self.refusal("-DCMAKE_DISABLE_FIND_PACKAGE_RocksDB=ON"),
                         r"needs RocksDB.*\.ci/install build")
        cache = (self.work / "build/CMakeCache.txt").read_text()
        self.assertIn("\nCMAKE_BUILD_TYPE:STRING=Release\n", cache)
        self.assertIn("\nCMAKE_CXX_FLAGS_RELEASE:STRING=-O2\n", cache)

    def test_a_library_that_is_too_old_is_named(self):
        (self.work / "libnghttp2.pc").write_text("Name: h2\nDescription: old\nVersion: 1.43.0\n")
        self.assertRegex(self.refusal(PKG_CONFIG_PATH=str(self.work)),
                         r"libnghttp2>=1\.49.*\.ci/install build")

    def test_another_caf_is_refused(self):
        (self.work / "caf").mkdir()
        (self.work / "caf/config.hpp").write_text("#define CAF_VERSION 1805\n")
        self.assertIn("build CAF 0.17.6", self.refusal(f"-DCAF_INCLUDE_DIR={self.work}"))

    def test_the_commit_comes_from_git_or_from_its_archive(self):
        def shell(script):
            return subprocess.check_output(["sh", "-ec", script], cwd=self.work, text=True)

        def written(folder):
            return shell(f'cd {folder}; cmake -DSOURCE="$PWD" -DVERSION=1.2.3 -DOUT=out '
                         "-P .ci/cmake/write_version.cmake; cat out; stat -c %y out")

        shutil.copytree(ROOT / ".ci/cmake", self.work / ".ci/cmake")
        shutil.copy(ROOT / ".gitattributes", self.work)
        self.assertIn("1.2.3 (unknown)", written("."))
        commit = shell("git init -q; git add .; git -c user.name=A -c user.email=a@a.test commit "
                       "-qm first; git archive --prefix=archive/ HEAD | tar x; git rev-parse HEAD")
        for folder in (".", "archive"):
            self.assertIn(f"1.2.3 ({commit[:8]})", written(folder))
        self.assertEqual(written("."), written("."), "it would be compiled again")


if __name__ == "__main__":
    unittest.main()
