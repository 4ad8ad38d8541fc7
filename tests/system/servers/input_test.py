"""Commands take files and values as people save, pipe and type them, and refuse the excessive."""

import os
import subprocess
import unittest

from cluster import FILMS, PROGRAM, Cluster
from harness import Site
from people import OK, USAGE, Person, Waiting
from suite import PATIENCE

TOML_READERS = ("config check home --file {}", "cluster sign {} --root root-1.key",
                "cluster nodes node_list --cluster {}")
READERS = (*TOML_READERS, "homes --ready-file {}", "device ls --join {}",
           "cluster sign nodes.toml --root {}", "account recover --recovery-key-file {}",
           "cluster nodes {} --cluster cluster.toml")


class FilesTest(Site):
    def setUp(self):
        self.expect(OK, "hearth cluster init demo --out . && hearth node init directory --data d &&"
                    "hearth node show --data d --region eu --control-address 127.0.0.1:24374"
                    " > nodes.toml")

    def expect(self, code, script):
        environment = {"HOME": str(self.work), "XDG_RUNTIME_DIR": str(self.work),
                       "PATH": f"{os.path.dirname(PROGRAM)}:{os.defpath}"}
        done = subprocess.run(["bash", "-c", script], cwd=self.work, env=environment,
                              timeout=PATIENCE, capture_output=True, encoding="utf-8", check=False)
        self.assertEqual(done.returncode, code, f"{script}: {done.stderr[:500]}")
        return done.stdout + done.stderr

    def test_a_root_key_may_come_from_a_slow_pipe(self):
        self.expect(OK, "hearth cluster sign nodes.toml --root <(sleep 3; cat root-1.key)")

    def test_a_fifo_needs_a_writer_which_may_start_a_little_later(self):
        os.mkfifo(self.work / "fifo")
        sign = "hearth cluster sign nodes.toml --root fifo"
        self.assertIn("start its writer", self.expect(USAGE, sign))
        self.expect(OK, f"(sleep 0.5; cat root-1.key > fifo) & {sign}")

    def test_endless_and_huge_files_and_folders_are_refused(self):
        self.expect(OK, "truncate -s 2G huge && chmod 600 huge")
        for reader in READERS:
            for file in "/dev/zero", "huge":
                self.assertIn("longer than", self.expect(USAGE, "hearth " + reader.format(file)))
            self.assertIn("Is a directory", self.expect(1, "hearth " + reader.format("d")))
        self.assertIn("longer than",
                      self.expect(USAGE, "hearth account recover --recovery-key-file - </dev/zero"))

    def test_deep_files_are_refused(self):
        (self.work / "deep").write_text("\n" + "a." * 30_000 + "a=1")
        for reader in TOML_READERS:
            self.assertIn("deep:2: nested", self.expect(USAGE, "hearth " + reader.format("deep")))
        (self.work / "deep").write_text("[" * 30_000)
        self.assertIn("deep:1: nested", self.expect(USAGE, "hearth homes --ready-file deep"))

    def test_errors_cannot_steer_the_terminal(self):
        (self.work / "odd").write_text(r'"\u001b[31m\u009bx\u202e" = 1')
        for reader in TOML_READERS:
            self.assertIn("?[31m?x?", self.expect(USAGE, "hearth " + reader.format("odd")))

    def test_a_tilde_means_the_home_folder_in_paths_only(self):
        (self.work / "home.toml").write_text('[home]\nmedia = ["~/d"]\nname = "~"\n', "utf-16")
        shown = self.expect(OK, "hearth config show home --file home.toml")
        self.assertIn(f'media = ["{self.work}/d"]', shown)
        self.assertIn('name = "~"', shown)

    def test_a_misspelt_key_in_client_toml_is_refused(self):
        self.expect(OK, "mkdir -p .config/hearth; echo 'contex = 1' > .config/hearth/client.toml")
        self.assertIn("client.toml:1: unknown key 'contex'", self.expect(USAGE, "hearth homes"))


class RunningClusterTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster([FILMS], regions="eu")
        cls.addClassCleanup(cls.cluster.close)
        cls.work = cls.cluster.start().work

    def person(self, name):
        return Person(self.cluster, self.work, name)

    def test_get_writes_through_links(self):
        item = self.cluster.scanned(1).media_items()[0]
        link, song = self.work / "link", self.work / "song"
        for target in "/proc/self/fd/1", song:
            link.symlink_to(target)
            with open(song, "wb") as out:
                subprocess.run([PROGRAM, "get", item["id"], "-o", link], stdout=out,
                               timeout=PATIENCE, env=self.cluster.environment, check=True)
            self.assertEqual(song.read_bytes(), self.cluster.fetch(item))
            self.assertTrue(link.is_symlink())
            link.unlink()

    def test_secrets_may_be_saved_by_windows_editors(self):
        ann, secret = self.person("ann"), self.work / "secret"
        ann.create("ann", "desk")
        secret.write_text("correct horse")
        ann.json("account", "password", "--password-file", secret)
        for encoding in "utf-8-sig", "utf-16":
            secret.write_text("correct horse\r\n", encoding)
            self.person(encoding).json("account", "login", "ann", "--password-file", secret)
        secret.write_text(ann.key_file().read_text().replace("-", "\u2013"), "utf-8-sig")
        saved = self.person("saved")
        saved.json("account", "recover", "--name", "new desk", "--recovery-key-file", secret)
        self.assertIn("new desk", saved.devices())

    def test_a_password_stored_with_a_byte_order_mark_still_logs_in(self):
        cy, secret = self.person("cy"), self.work / "marked"
        cy.create("cy", "desk")
        secret.write_text("\ufeffcorrect horse", "utf-8-sig")  # The second mark is stored.
        cy.json("account", "password", "--password-file", secret)
        visitor = self.person("visitor")
        secret.write_text("correct horse")
        self.assertEqual(
            visitor.run("account", "login", "cy", "--password-file", secret).returncode, 5)
        secret.write_text("correct horse", "utf-8-sig")
        visitor.json("account", "login", "cy", "--password-file", secret)

    def test_a_code_may_be_typed_in_two_words(self):
        ben, phone = self.person("ben"), self.person("phone")
        ben.create("ben", "desk")
        waiting = Waiting(phone.command("pair", "--new", "--name", "phone"), phone.environment,
                          self.work / "phone.log")
        self.addCleanup(waiting.end)
        ben.json("pair", waiting.code[:3], waiting.code[-3:] + "\r", "--yes")
        self.assertIn("phone", ben.devices())


if __name__ == "__main__":
    unittest.main()
