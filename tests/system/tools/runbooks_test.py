"""Every runbook names the drills or journeys that rehearse it, and each of them has phones."""

import ast
import pathlib
import re
import tomllib
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
MANUAL = ROOT / "docs/operating"
# The emergencies come from the table in README.md.
FURTHER_RUNBOOKS = ("servers.md#add-a-server", "servers.md#retire-a-server",
                    "servers.md#move-a-server", "directories.md#add-a-machine",
                    "directories.md#add-remove-or-replace-a-directory",
                    "directories.md#a-root-key-was-stolen", "backup.md#restore-from-exports")
REHEARSAL = re.compile(r"[^.\n]*\brehearses? (?:this|it)\b")


def runbooks():
    row = re.search(r"^\| emergencies \|.*", (MANUAL / "README.md").read_text(), re.MULTILINE)[0]
    return [*re.findall(r"\]\((\S+)\)", row), *FURTHER_RUNBOOKS]


def section(link):
    """The text up to the next heading, or the whole page if the link has no anchor."""
    page, _, anchor = link.partition("#")
    text = (MANUAL / page).read_text()
    parts = re.split(r"^#+ (.*)\n", text, flags=re.MULTILINE)
    by_anchor = {re.sub(r"[^\w -]", "", heading).lower().replace(" ", "-"): body
                 for heading, body in zip(parts[1::2], parts[2::2], strict=True)}
    return by_anchor[anchor] if anchor else text


def drill_problem(name):
    file = ROOT / f"sim/drills/{name}.toml"
    if not file.exists():
        return f"there is no drill {name}"
    probes = [each["probe"] for each in tomllib.loads(file.read_text())["steady_state"]]
    return None if "edge.success_ratio" in probes else f"the drill {name} watches no phones"


def journey_problem(name, part=None):
    file = ROOT / f"tests/journeys/{name}.py"
    if not file.exists():
        return f"there is no journey {name}"
    nodes = list(ast.walk(ast.parse(file.read_text())))
    parts = [key.value for node in nodes if isinstance(node, ast.Assign)
             and ast.unparse(node.targets[0]) == "PARTS" for key in node.value.keys]
    if part and part not in parts:
        return f"the journey {name} has no part {part}"
    calls = [ast.unparse(node.func) for node in nodes if isinstance(node, ast.Call)]
    has_phones = any(each.endswith(("servers.phone", "Phone")) for each in calls)
    return None if has_phones else f"the journey {name} has no phones"


def problems_of(text):
    sentences = REHEARSAL.findall(" ".join(text.replace("./dev journey", "journey").split()))
    names = [name.split() for each in sentences for name in re.findall("`([^`]+)`", each)]
    found = [journey_problem(*words[1:]) if words[0] == "journey" else drill_problem(words[0])
             for words in names]
    return [each for each in found if each] if names else ["it names no rehearsal"]


class RunbooksTest(unittest.TestCase):
    def test_every_runbook_is_rehearsed_with_phones(self):
        self.assertGreater(len(runbooks()), len(FURTHER_RUNBOOKS))
        for link in runbooks():
            with self.subTest(link):
                self.assertEqual(problems_of(section(link)), [])

    def test_a_missing_or_wrong_name_is_found(self):
        for text, problem in (
                ("Run `edge-crash`.", "it names no rehearsal"),
                ("The drill `nothing` rehearses this.", "there is no drill nothing"),
                ("`edge-crash` and\n`home-sleep` rehearse this.",
                 "the drill home-sleep watches no phones"),
                ("`./dev journey nothing` rehearses this.", "there is no journey nothing"),
                ("`./dev journey paths` rehearses this.", "the journey paths has no phones"),
                ("`./dev journey repairs x` rehearses this.", "the journey repairs has no part x")):
            self.assertEqual(problems_of(text), [problem])


if __name__ == "__main__":
    unittest.main(verbosity=2)
