"""Every test in the tree belongs to `./dev test --all` or to `./dev test --long`, and the
Python tests are built on one harness."""

import ast
import json
import os
import pathlib
import re
import subprocess
import sys
import unittest

from cluster import PROGRAM

ROOT = pathlib.Path(__file__).resolve().parents[3]
BUILD = pathlib.Path(PROGRAM).parent
SYSTEM = ROOT / "tests/system"
# Prints the file and the name of each test method that unittest finds in the given modules.
LIST_CASES = """
import importlib, sys, unittest
for module in map(importlib.import_module, sys.argv[1:]):
    for cases in unittest.defaultTestLoader.loadTestsFromModule(module):
        for case in cases:
            for owner in type(case).__mro__:
                if case._testMethodName in vars(owner):
                    print(owner.__module__, owner.__name__, case._testMethodName)
                    break
"""
# Prints those of the given modules in which unittest finds no case.
LIST_EMPTY = """
import importlib, sys, unittest
for module in map(importlib.import_module, sys.argv[1:]):
    if not unittest.defaultTestLoader.loadTestsFromModule(module).countTestCases():
        print(module.__name__)
"""


def sources(pattern):
    return [path for folder in ("tests", "web/tests") for path in (ROOT / folder).rglob(pattern)
            if "node_modules" not in path.parts]


def module_of(path):
    return ".".join(path.relative_to(SYSTEM).with_suffix("").parts)


def output_of(*command, **options):
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True, **options).stdout


class CommandsTest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        # A copy of the top list, because any ctest in the build folder replaces the running log.
        listing = BUILD / "listing"
        listing.mkdir(exist_ok=True)
        (listing / "CTestTestfile.cmake").write_text(f'subdirs("{BUILD}/tests")\n')
        tests = json.loads(output_of("ctest", "--show-only=json-v1", cwd=listing))["tests"]
        cls.words = {word for test in tests for word in test.get("command", [])}

    def test_ctest_runs_every_python_test(self):
        # Those of tests/service need engines, so `./dev journey service` runs them.
        files = [path for path in sources("*_test.py") if path.parent.name != "service"]
        run = {pathlib.Path(word).name for word in self.words}
        self.assertEqual([path for path in files if path.name not in run], [])
        self.assertEqual([path for path in files if "__main__" not in path.read_text()], [])

    def test_ctest_runs_a_program_with_every_compiled_test(self):
        entries = json.loads((BUILD / "compile_commands.json").read_text())
        run = {pathlib.Path(word).name for word in self.words}
        compiled = set()
        for entry in entries:
            target = re.search(r" -o \S*CMakeFiles/([\w-]+)\.dir/", entry["command"])[1]
            file = pathlib.Path(entry["file"])
            if target in run and file.parent.name == "Unity":
                compiled.update(map(pathlib.Path, re.findall('#include "(.*)"', file.read_text())))
            elif target in run:
                compiled.add(file)
        tests = {path for path in sources("*.cpp")
                 if re.search(r"^(TYPED_)?TEST\w*\(|^int test_one_input\(", path.read_text(),
                              re.MULTILINE)}
        self.assertGreater(len(tests), 200)
        self.assertEqual(tests - {path.resolve() for path in compiled}, set())

    def test_a_layer_names_every_file_with_cases(self):
        """A program runs only the cases of the files that it is given, headers included."""
        named = {ROOT / "tests" / name for word in self.words if word.startswith("--files=")
                 for name in word.removeprefix("--files=").split(":")}
        files = {path for path in (*sources("*.cpp"), *sources("*.hpp"))
                 if re.search(r"^(TYPED_)?TEST\w*\(", path.read_text(), re.MULTILINE)}
        self.assertEqual(files - named, set())

    def test_the_long_command_finds_every_case_of_the_system_tests(self):
        files = [path for path in sources("*_test.py") if path.is_relative_to(SYSTEM)]
        written = [f"{module_of(path)} {owner.name} {method.name}" for path in files
                   for owner in ast.parse(path.read_text()).body if isinstance(owner, ast.ClassDef)
                   for method in owner.body if getattr(method, "name", "").startswith("test")]
        found = output_of(sys.executable, "-c", LIST_CASES, *map(module_of, files),
                          env={**os.environ, "HEARTH_LONG": "1"}).splitlines()
        self.assertGreater(len(found), 500)
        self.assertEqual(set(written) - set(found), set())
        self.assertEqual([case for case in set(written) if written.count(case) > 1], [])

    def test_a_system_test_runs_every_test_of_the_web_app(self):
        text = "".join(path.read_text() for path in SYSTEM.rglob("*_test.py"))
        names = [path.name.removesuffix(".test.ts") for path in sources("*.test.ts")]
        run = ",".join(re.findall(r'run_\w+\((?:\s*\w+,)?\s*"([\w,]+)"', text)).split(",")
        self.assertEqual([name for name in names if name not in run], [])

    def test_every_system_test_has_a_case_without_the_long_command(self):
        """Otherwise it passes without running anything, or fails since Python 3.12."""
        modules = [module_of(path) for path in SYSTEM.rglob("*_test.py")]
        self.assertEqual(output_of(sys.executable, "-c", LIST_EMPTY, *modules,
                                   env={**os.environ, "HEARTH_LONG": "0"}).split(), [])

    def test_no_python_module_is_dead(self):
        texts = {path: path.read_text() for path in (*sources("*.py"), *ROOT.glob("bench/*.py"))}
        everything = "".join(texts.values())
        named = {*re.findall(r"(\w+)(?: import |\.py\b)", everything),
                 *re.findall(r"\w+", " ".join(re.findall(r"(?m)\bimport (.*)", everything)))}
        self.assertEqual([path for path in sources("*.py") if "__main__" not in texts[path]
                          and path.stem not in (*named, "__init__")], [])


class HarnessTest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.nodes = [(str(path.relative_to(ROOT)), node)
                     for path in (*sources("*.py"), *ROOT.glob("bench/**/*.py"))
                     for node in ast.walk(ast.parse(path.read_text()))]

    def test_no_file_imports_a_test(self):
        """What two files need belongs in the harness, or in a plain module of their folder."""
        imports = [(path, name) for path, node in self.nodes
                   if isinstance(node, ast.Import | ast.ImportFrom)
                   for name in (getattr(node, "module", None), *(each.name for each in node.names))]
        self.assertEqual([(path, name) for path, name in imports
                          if name and name.endswith("_test")], [])

    def test_the_harness_has_the_only_home_household_phone_and_site(self):
        modules = {"Home": "home", "Household": "household", "Phone": "clients", "Site": "site"}
        self.assertCountEqual(
            [(node.name, path) for path, node in self.nodes if path.startswith("tests/")
             and isinstance(node, ast.ClassDef) and node.name in modules],
            [(name, f"tests/system/harness/{module}.py") for name, module in modules.items()])

    def test_only_settle_waits_for_an_idle_scan(self):
        """That state covers neither a scan that is still to come nor the tiles after it."""
        def is_idle(operand):
            values = operand.elts if isinstance(operand, ast.Tuple | ast.List) else [operand]
            return any(isinstance(each, ast.Constant) and each.value == "idle" for each in values)

        self.assertCountEqual(
            [path for path, node in self.nodes if path.startswith("tests/")
             and isinstance(node, ast.Compare)
             and any(map(is_idle, (node.left, *node.comparators)))],
            ["tests/system/cluster.py",  # This is `settle`.
             "tests/system/tools/commands_test.py",
             # It asserts the state, as one part of what a phone must see.
             "tests/journeys/installations/stay_ways.py",
             # Its home has no descriptors left, and may never become idle.
             "tests/system/library/catalogue/share_test.py"])


if __name__ == "__main__":
    unittest.main()
