"""A command finds a path without reading the long folders on the way."""

import http.server
import json
import threading
import unittest

from harness import Site, plain_request
from outputs.dlna_site import write_track

SONGS = 1500
FIRST_PAGE = 100


class LongFolderTest(Site):
    items_read = 0

    @classmethod
    def setUpClass(cls):
        media = cls.work / "media"
        for number in range(SONGS):
            write_track(media / f"Long/take{number:04}.mp3", TIT2=f"Song {number:04}")
        for name in ("Long/Below/take1400.mp3", "Long/twin a.mp3", "Long/twin b.mp3"):
            write_track(media / name, TIT2="Twin", TALB=name)
        cls.pc = cls.home("pc").up("--standalone", "--media", media).settle()

        class CountingProxy(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                headers = {name: value for name, value in self.headers.items() if name != "Host"}
                status, _, body = plain_request(cls.pc.port, self.path, headers, self.command, sent)
                cls.items_read += len(json.loads(body).get("items", []))
                self.send_response_only(status)
                self.send_header("Content-Type", "application/json")
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def do_POST(self):
                self.do_GET()

        cls.proxy = cls.enterClassContext(
            http.server.ThreadingHTTPServer(("127.0.0.1", 0), CountingProxy))
        threading.Thread(target=cls.proxy.serve_forever).start()
        cls.addClassCleanup(cls.proxy.shutdown)

    def link(self, path):
        type(self).items_read = 0
        return self.pc.attempt("link", "create", path, "--json", "--to",
                               f"http://127.0.0.1:{self.proxy.server_port}",
                               "--token-file", self.pc.data / "token")

    def test_a_file_is_found_by_its_name_or_title_in_any_case(self):
        for path in ("Long/take1400.mp3", "long/TAKE1400.MP3", "Long/Song 1400"):
            done = self.link(path)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertEqual(json.loads(done.stdout)["title"], "Song 1400")
            self.assertLess(self.items_read, FIRST_PAGE + 10)

    def test_namesakes_and_parts_of_a_name_are_not_guessed(self):
        self.assertIn("matches several items", self.link("Long/Twin").stderr)
        self.assertIn("nothing is called", self.link("Long/take140").stderr)


if __name__ == "__main__":
    unittest.main()
