"""More strangers at the data port than a super-peer may have descriptors."""

import resource
import selectors
import socket
import threading
import unittest

from cluster import Cluster, timed, wait_for
from relay.streaming import film_folder
from suite import PATIENCE

STRANGERS = 1500
DESCRIPTORS = 1024
RETURN_PAUSE_S = 0.05
NOT_RESET_FOR_S = 0.3


def stranger_at(address):
    host, port = address.rsplit(":", 1)
    return socket.create_connection((host, int(port)), timeout=PATIENCE)


class Crowd:
    """Connections that say nothing; one that is closed comes again."""

    def __init__(self, address, count):
        self.address = address
        self.silent = selectors.DefaultSelector()
        self.leaving = threading.Event()
        for _ in range(count):
            self.come()
        self.thread = threading.Thread(target=self.stay)
        self.thread.start()

    def come(self):
        self.silent.register(stranger_at(self.address), selectors.EVENT_READ)

    def stay(self):
        while not self.leaving.wait(RETURN_PAUSE_S):
            for key, _ in self.silent.select(0):
                self.silent.unregister(key.fileobj)
                key.fileobj.close()
                self.come()

    def leave(self):
        self.leaving.set()
        self.thread.join()
        for key in list(self.silent.get_map().values()):
            key.fileobj.close()


class DescriptorsTest(unittest.TestCase):
    def setUp(self):
        _, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
        self.cluster = Cluster([film_folder(self, 8)], regions="eu", descriptors=DESCRIPTORS)
        self.addCleanup(self.cluster.close)
        self.cluster.start().scanned(1)

    def test_silent_data_connections_lock_nobody_out(self):
        super_peer = self.cluster.one("super-peer", "eu")
        control, data = super_peer["listen"]
        film = max(self.cluster.media_items(), key=lambda item: item["size"])
        crowd = Crowd(data, STRANGERS)
        try:
            for _ in range(5):
                # With descriptors to spare, nobody waits until a stranger's deadline frees one.
                self.assertLess(self.cluster.metrics(super_peer)["process_open_fds"], DESCRIPTORS)
                with timed("stream.among_strangers_s", 2):
                    self.assertEqual(len(self.cluster.fetch(film)), film["size"])
                with stranger_at(control) as silent:  # Held, not reset at once.
                    silent.settimeout(NOT_RESET_FOR_S)
                    with self.assertRaises(TimeoutError):
                        silent.recv(1)
        finally:
            crowd.leave()
        wait_for("the strangers to be gone", lambda: self.cluster.metrics(super_peer)[
            "hearth_data_connections_unproven"] == 0)


if __name__ == "__main__":
    unittest.main(verbosity=2)
