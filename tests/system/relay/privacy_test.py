"""Super-peers carry everything and see none of it: a recording proxy stands before each of them."""

import shutil
import socket
import subprocess
import threading
import unittest

from cluster import ANY_REGIONS, MEDIA, Cluster, free_port, media_files, padded_film, sha256
from harness import Site

MARKER = b"PLANTED-MARKER-IN-MEDIA-BYTES"


class Recorder:
    """Passes on what comes at `port` to `target`, and keeps a copy of both directions."""

    def __init__(self, target):
        self.port = free_port()
        self.target = target
        self.lock = threading.Lock()
        self.recorded = bytearray()
        self.listener = socket.create_server(("127.0.0.1", self.port))
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            client, _ = self.listener.accept()
            try:
                server = socket.create_connection(("127.0.0.1", self.target))
            except OSError:
                client.close()
                continue
            for source, sink in ((client, server), (server, client)):
                threading.Thread(target=self.copy, args=(source, sink), daemon=True).start()

    def copy(self, source, sink):
        try:
            while data := source.recv(1 << 16):
                with self.lock:
                    self.recorded += data
                sink.sendall(data)
        except OSError:
            pass
        for end in (source, sink):
            try:
                end.shutdown(socket.SHUT_RDWR)  # The other thread closes the sink.
            except OSError:
                pass
        source.close()


class PrivacyTest(Site):
    def setUp(self):
        self.folder = self.work
        shutil.copytree(MEDIA / "Music", self.folder / "PLANTEDFOLDER")
        self.big = padded_film(self.folder / "PLANTEDNAME.mp4", 8, MARKER * 100)
        track = self.folder / "PLANTEDTITLE.mp3"
        subprocess.run(["ffmpeg", "-nostdin", "-loglevel", "error", "-i",
                        next(self.folder.rglob("01*.mp3")), "-c", "copy", "-map", "0:a",
                        "-metadata", "title=PLANTEDTITLE", "-metadata", "artist=PLANTEDARTIST",
                        track], check=True)
        ports, self.recorders = "", []
        for region in ANY_REGIONS.split(","):
            control, data = free_port(), free_port()
            before = Recorder(control), Recorder(data)
            self.recorders += before
            ports += (f"[super-peer-{region}]\ncontrol = {control}\ndata = {data}\n"
                      f"advertised_control = {before[0].port}\n"
                      f"advertised_data = {before[1].port}\n")
        self.cluster = Cluster([self.folder], regions=ANY_REGIONS, ports_file=ports).start()
        self.addCleanup(self.cluster.close)

    def test_nothing_of_the_library_passes_in_the_clear(self):
        self.cluster.scanned(len(media_files(self.folder)))
        for item in self.cluster.media_items():
            body = self.cluster.fetch(item)
            if len(body) == self.big.stat().st_size:
                self.assertEqual(sha256(body), sha256(self.big.read_bytes()))
        home = self.cluster.home()
        self.cluster.api(f"homes/{home['id']}/search?q=plantedtitle")
        recorded = b"".join(bytes(recorder.recorded) for recorder in self.recorders)
        self.assertGreater(len(recorded), self.big.stat().st_size, "the streams go elsewhere")
        # Nothing shorter than six bytes: chance would find it.
        secrets = [MARKER, b"PLANTED", b"planted", b"Sunrise & Dew", b"First Light", b"Demo home",
                   "Frühling".encode(), "日本".encode(), b"audio/mpeg"]
        for path in media_files(self.folder):
            content = path.read_bytes()
            secrets += [content[:16], content[len(content) // 2:][:16], content[-16:]]
        for secret in secrets:
            self.assertEqual(recorded.find(secret), -1, secret)
        self.check_disks_and_logs()

    def check_disks_and_logs(self):
        """What relays and directories keep is as blind as what they see."""
        self.cluster.stop()
        for folder in self.cluster.data.iterdir():
            if not folder.name.startswith(("super-peer", "directory")):
                continue
            for path in folder.rglob("*"):
                if path.is_file():
                    content = path.read_bytes()
                    for secret in (b"PLANTED", b"First Light", b"Demo home"):
                        if folder.name.startswith("directory") and secret == b"Demo home":
                            continue  # The names of devices are known to the directory.
                        self.assertNotIn(secret, content, path)
        self.assertNotIn("PLANTED", self.cluster.log())


if __name__ == "__main__":
    unittest.main(verbosity=2)
