"""Streams that a test keeps open, to see whether they are cut."""

import http.client
import os
import socket
import ssl
import time
import unittest

from cluster import timed

PUBLIC = "https://attic.test"
PAGE = {"Hearth-Page": "1", "Origin": PUBLIC}
# A player reads at its own pace, and seldom once its buffer is full.
PLAYER_PAUSE_S, PLAYER_STALL_S = 0.1, 2


def token_in(url):
    return url.rsplit("/", 1)[1]


class StreamTest(unittest.TestCase):
    def assert_cut(self, stream, end):
        """A player gets at most 10 MB more of `stream` after `end()`. It reads at 2 MB/s, and the
        last 2 MB very slowly, so that a busy home has the time to end the stream."""
        # Left to itself, the kernel may let the player's own buffer grow to 32 MB.
        with socket.socket(fileno=os.dup(stream.fileno())) as player:
            player.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 2 << 20)
        self.assertEqual((stream.status, len(stream.read(1 << 20))), (200, 1 << 20))
        end()
        received = 0
        with timed("access.stream_cut_s", 5):
            try:
                while piece := stream.read(200_000):
                    received += len(piece)
                    self.assertLessEqual(received, 10_000_000, "the stream goes on")
                    time.sleep(PLAYER_PAUSE_S if received < 8_000_000 else PLAYER_STALL_S)
            except (http.client.IncompleteRead, ConnectionError, ssl.SSLError):
                return
        self.assertGreater(stream.length, 0, "the whole film has arrived")
