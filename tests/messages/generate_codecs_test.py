"""The codec generator refuses what it cannot bound. Its arguments are capnp and its includes."""

import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

SCHEMAS = pathlib.Path(__file__).parents[2] / "messages/schema"
CAPNP, INCLUDE = sys.argv[1:3]


class GenerateCodecs(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.source = self.folder / "out/messages/schema/codecs.cpp"
        shutil.copy(SCHEMAS / "codec.capnp", self.folder)

    def generate(self, field, annotation=""):
        (self.folder / "notes.capnp").write_text(
            '@0xd9b3c1a57e246f80;\nusing Codec = import "codec.capnp";\nstruct Line {}\n'
            f"struct Note {annotation} {{ bodyText @0 :{field}; }}\n")
        return subprocess.run(
            [sys.executable, SCHEMAS / "generate_codecs.py", CAPNP, INCLUDE, "out", "notes.capnp"],
            cwd=self.folder, capture_output=True, text=True)

    def assert_refused(self, field, reason):
        done = self.generate(field)
        self.assertEqual(done.returncode, 1)
        self.assertIn(f"error: notes.capnp:Note.bodyText {reason}", done.stderr)
        self.assertFalse((self.folder / "out").exists())

    def test_a_field_without_a_bound_is_refused(self):
        for field in ("Text", "Data", "List(Line)", 'List(Data) $Codec.id("NodeId")',
                      'Text $Codec.id("NodeId")', "Text $Codec.optional"):
            with self.subTest(field):
                self.assert_refused(field, 'has no bound; add $Codec.max("limits::NAME")')

    def test_a_list_of_data_without_a_bound_on_its_elements_is_refused(self):
        self.assert_refused('List(Data) $Codec.max("most")', 'has no bound; add $Codec.id("TYPE")')

    def test_other_types_of_unbounded_size_are_refused(self):
        for field in ('List(Text) $Codec.max("most")', "AnyPointer"):
            with self.subTest(field):
                self.assert_refused(field, "has a type that cannot be generated; mark the struct")

    def test_the_reader_checks_the_bound(self):
        self.assertEqual(self.generate('Text $Codec.max("most")').returncode, 0)
        self.assertIn('.body_text = in.text(from.getBodyText(), most, "body_text")',
                      self.source.read_text())

    def test_a_hand_written_codec_is_only_declared(self):
        self.assertEqual(self.generate("Text", "$Codec.handWritten").returncode, 0)
        self.assertIn("Codec<hearth::Note>", (self.folder / "out/notes.codec.h").read_text())
        self.assertNotIn("Note", self.source.read_text())


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], "-v"])
