"""A media folder that knows what each of its files and folders is, whatever its name."""

import dataclasses
import random
import struct
import zlib

FOLDER_NAMES = ("New folder", "Kids", "Private")
FILE_NAMES = ("scan.png", "IMG_0001.png", "Track 01.wav", "Track 02.wav")
# Files that nobody touches give the catalogue blocks of its own, which can be damaged alone.
BALLAST, BALLAST_FILES = "ballast", 60


def png(number):
    def chunk(kind, data):
        return (
            struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))
        )

    # Like a scanner's pictures, all have the same dimensions and no date.
    rows = b"".join(b"\0" + random.Random(number + row / 8).randbytes(8) for row in range(8))
    return (
        b"\x89PNG\r\n\x1a\n"
        + chunk(b"IHDR", struct.pack(">IIB4x", 8, 8, 8))
        + chunk(b"tEXt", b"Comment\0" + b"." * number)
        + chunk(b"IDAT", zlib.compress(rows, 0))
        + chunk(b"IEND", b"")
    )


def noise_wav(seed, size, tags):
    def chunk(kind, data):
        return kind + struct.pack("<I", len(data)) + data + bytes(len(data) % 2)

    info = b"".join(chunk(name, f"{text}\0".encode()) for name, text in tags.items())
    return chunk(
        b"RIFF",
        b"WAVE"
        + chunk(b"fmt ", struct.pack("<HHIIHH", 1, 1, 8000, 16000, 2, 16))
        + chunk(b"LIST", b"INFO" + info)
        + chunk(b"data", random.Random(seed).randbytes(size)),
    )


def wav(number):
    tags = dict.fromkeys((b"INAM", b"IPRD"), f"mark{number:03}")
    return noise_wav(number, 16000 + 2 * number, tags)


@dataclasses.dataclass(eq=False, repr=False)
class Node:
    """A file or folder. No two files have the same size, and a song's title has its number."""

    number: int
    name: str
    parent: "Node | None"
    content: bytes | None = None

    def __repr__(self):
        return f"{self.name}#{self.number}"

    @property
    def is_song(self):
        return self.name.endswith(".wav")

    def line(self):
        """The node and the folders above it."""
        return [self, *(self.parent.line() if self.parent else [])]


class Media:
    """Each change is made on disk and in the model."""

    def __init__(self, work):
        self.work, self.nodes = work, []
        self.root, self.bin = self.make(None, "Media"), self.make(None, "Bin")
        self.vacated = []
        ballast = self.make(self.root, BALLAST)
        for number in range(BALLAST_FILES):
            self.make(ballast, f"{number:02} {BALLAST}.png")
        self.fixed = set(self.nodes)

    def path(self, node):
        return self.work.joinpath(*(each.name for each in reversed(node.line())))

    def present(self):
        return [node for node in self.nodes if self.root in node.line()]

    def movable(self):
        return [node for node in self.present() if node not in self.fixed]

    def child(self, parent, name):
        return next(
            (node for node in self.nodes if (node.parent, node.name) == (parent, name)), None
        )

    def make(self, parent, name, content=None):
        node = Node(len(self.nodes), name, parent)
        self.nodes.append(node)
        if "." in name:
            node.content = content or (wav if node.is_song else png)(node.number)
            self.path(node).write_bytes(node.content)
        else:
            self.path(node).mkdir()
        return node

    def move(self, node, parent, name):
        before = self.path(node)
        if self.root in node.line():
            self.vacated.append((node.parent, node.name))
        node.parent, node.name = parent, name
        before.rename(self.path(node))

    def trash(self, node):
        self.move(node, self.make(self.bin, f"Deleted {len(self.nodes)}"), node.name)

    def erase(self, node):
        """Deletes for good, so that the file system may give its inodes to others."""
        for child in [each for each in self.nodes if each.parent is node]:
            self.erase(child)
        if node.content:
            self.path(node).unlink()
        else:
            self.path(node).rmdir()
        self.vacated.append((node.parent, node.name))
        node.parent = None

    def free_places(self, names, outside=None):
        """Where one of `names` is free, but not below `outside` and not deep."""
        return [
            (parent, name)
            for parent in [self.root, *self.movable()]
            for name in names
            if not parent.content
            and outside not in parent.line()
            and len(parent.line()) < 3 + ("." in name)
            and not self.child(parent, name)
        ]
