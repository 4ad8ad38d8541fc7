"""`hearth help`, the examples in every help, and `hearth status`."""

import json
import pathlib
import shlex
import sys
import unittest

from cluster import PROGRAM
from harness import Site

sys.path.append(str(pathlib.Path(__file__).parents[3] / "deploy/manual"))
from command_tree import output_of, read_commands

LISTED = {"hearth", "up", "home", "super-peer", "directory", "gateway", "version", "homes",
          "library ls", "get", "node init", "node show", "node status", "node drain",
          "node undrain", "cluster init", "cluster sign", "cluster nodes", "cluster quota",
          "config check", "config show"}


class HelpTest(Site):
    def setUp(self):
        self.pc = self.machine("pc")

    def test_every_command_has_an_example_with_its_own_flags(self):
        commands = list(read_commands(PROGRAM))
        self.assertGreater(len(commands), 150)
        self.assertLessEqual(LISTED, {each.path.removeprefix("hearth ") for each in commands})
        for command in commands:
            text = output_of(PROGRAM, *command.path.split()[1:], "--help")
            self.assertIn("--help", text, command.path)
            examples = text.partition("Examples:\n")[2].partition("\n\n")[0].splitlines()
            self.assertTrue(examples, command.path)
            for example in [] if command.subcommands else examples:
                flags = {word for word in shlex.split(example) if word.startswith("-")}
                known = {name for option in command.options for name in option.names}
                self.assertLessEqual(flags, known, example)

    def test_help_is_the_same_as_the_flag(self):
        for words in [], ["up"], ["library", "search"]:
            self.assertEqual(self.pc.run("help", *words), self.pc.run(*words, "--help"))

    def test_help_refuses_a_command_that_does_not_exist(self):
        self.assertEqual(self.pc.run("help", "library", "dance", code=2),
                         "hearth: no such command: dance; see --help")

    def test_status_lists_a_home_that_runs(self):
        self.pc.start("home", "--standalone", "--lan", "off", "--admin", "127.0.0.1:0",
                      until="node.ready")
        self.assertRegex(self.pc.run("status"), rf"(?m)^home +ready.* {self.pc.data}$")

    def test_status_says_that_a_home_has_stopped(self):
        self.pc.operate("node", "init", "home")
        nodes = json.loads(self.pc.operate("status", "--json"))["nodes"]
        self.assertEqual([(node["role"], node["running"]) for node in nodes], [("home", False)])


if __name__ == "__main__":
    unittest.main(verbosity=2)
