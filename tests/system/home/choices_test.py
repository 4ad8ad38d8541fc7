"""A home with remembered choices that it cannot use starts, reports them and loses none."""

import json
import unittest

from home.backup_site import FILE, HomeTest, read_entries

NEWER = b'{"version":2,"phonesUseRenderers":true}\n'
DAMAGED = {"lan": b"aut", "dlna": b"on lo", "media_roots": b"/", "backup_folder": b"\x01\x02",
           "https/state.json": b"", "tmdb_picks.json": b'{"version":1,"picks":[]}',
           "outside/tmdb.json": b'{"key":"ab', "outside/listenbrainz.json": b"[]"}


class ChoicesTest(HomeTest):
    def start_with(self, files):
        pc = self.pc.up("--standalone", "--media", self.music).settle()
        pc.stop()
        for name, content in files.items():
            (pc.data / name).parent.mkdir(exist_ok=True)
            (pc.data / name).write_bytes(content)
        return pc.up()

    def reported(self):
        findings = self.pc.page.get("manage/health")["findings"]
        return {each["detail"].split()[0]: each["detail"] for each in findings
                if each["check"] == "choices"}

    def test_damaged_and_newer_files_are_reported_and_kept(self):
        files = {**DAMAGED, "screens.json": NEWER}
        pc = self.start_with(files)
        with self.subTest("the home serves its library, and allows nothing more"):
            self.assertTrue(pc.view("tracks"))
            self.assertFalse(pc.page.get("screen-settings")["phonesUseRenderers"])
        with self.subTest("the app and the doctor name each file"):
            self.assertEqual(set(self.reported()), set(files))
            report = json.loads(pc.attempt("doctor", "--json", "--data", pc.data).stdout)
            self.assertEqual({f"{each['detail']}: {each['remedy']}" for each in report["steps"]
                              if each["step"] == "choices"}, set(self.reported().values()))
        with self.subTest("a change of a newer file is refused"):
            refusal = pc.page.call("PUT", "screen-settings", {"shortAddress": False}, 500)
            self.assertIn("newer version", json.dumps(refusal))
        with self.subTest("no file has changed"):
            self.assertEqual({name: (pc.data / name).read_bytes() for name in files}, files)
        with self.subTest("a new choice keeps the damaged bytes"):
            pc.page.call("PUT", "manage/dlna", {"enabled": False})
            self.assertEqual((pc.data / "dlna").read_bytes(), b"off auto\n")
            self.assertEqual((pc.data / "replaced-dlna").read_bytes(), DAMAGED["dlna"])
            self.assertIn("replaced-dlna", self.reported()["dlna"])
        with self.subTest("a backup takes the files as they are"):
            saved = {key: value for kind, key, value in read_entries(pc.back_up()) if kind == FILE}
            self.assertEqual(saved[b"screens.json"], NEWER)
            self.assertNotIn(b"replaced-dlna", saved)
        with self.subTest("no command claims that there is no backup"):
            pc.stop()
            for command in ("ls", "restore"):
                self.assertIn("cannot tell where its backups are",
                              pc.attempt("backup", command, "--data", pc.data).stderr)

    def test_a_restore_mends_picks_but_grants_nothing(self):
        picks = b'{"picks":{"film/up/2009/":14160},"version":1}\n'
        pc = self.start_with({"tmdb_picks.json": picks,
                              "screens.json": b'{"version":1,"phonesUseRenderers":true}'})
        backup = pc.back_up()
        pc.stop()
        for name in ("tmdb_picks.json", "screens.json"):
            (pc.data / name).write_bytes(b"{")
        pc.operate("backup", "restore", backup)
        self.assertEqual((pc.data / "tmdb_picks.json").read_bytes(), picks)
        self.assertEqual((pc.data / "screens.json").read_bytes(), b"{")
        self.assertEqual([each.read_bytes() for each in pc.data.glob("replaced-*/tmdb_picks.json")],
                         [b"{"])


if __name__ == "__main__":
    unittest.main()
