"""The real prober reads small files with the structures that phones and cameras write."""

import os
import pathlib
import random
import re
import struct
import unittest

from ffmpeg_tools import make
from library.catalogue.media_bytes import box, tiff, with_app1
from library.catalogue.prober_client import JPEG, JPEG_OR_STAND_IN, Prober, ProberSite
from library.devices.device_site import mean_colours
from library.devices.heif_items import Item, coded, grid, heif, ispe, nclx
from suite import sweep

HEVC = "-c:v libx265 -x265-params log-level=none:info=0:pools=none -tag:v hvc1"
RGB = {"red": (255, 0, 0), "lime": (0, 255, 0), "blue": (0, 0, 255), "white": (255, 255, 255)}
EXIF = tiff({0x9003: b"2021:07:04 08:30:00"})
TAKEN = 1625387400
XMP = (b'<?xpacket begin="\xef\xbb\xbf"?><x:xmpmeta><dc:subject><rdf:Bag><rdf:li>lake</rdf:li>'
       b'</rdf:Bag></dc:subject></x:xmpmeta><?xpacket end="w"?>')


def stored_in_brotli(data):
    """One uncompressed meta-block and an empty last one. Source: RFC 7932, 9.2."""
    return (len(data) - 1 << 4 | 1 << 20).to_bytes(3, "little") + data + b"\3"


class DevicePhotosTest(ProberSite):
    def frame(self, source, options=HEVC):
        return make(self.work / "frame.mp4", [source], f"-y -frames 1 {options}").read_bytes()

    def describe(self, name, data):
        return self.prober.describe(self.work / self.put(name, data))

    def cells(self, name, columns=1, rows=1, task=JPEG):
        return mean_colours(self.ask(task, name, box=(192, 192)), columns, rows)

    def assert_near(self, seen, wanted, tolerance=16):
        worst = max(abs(one - other) for cells in zip(seen, wanted, strict=True)
                    for one, other in zip(*cells, strict=True))
        self.assertLessEqual(worst, tolerance, (seen, wanted))

    def test_any_grid_has_its_size_date_words_and_picture(self):
        tiles = {name: coded(self.frame(f"color={name}:s=64x64"), (64, 64)) for name in RGB}
        first = int(os.environ.get("HEARTH_SEED", "0"))
        for seed in range(first, first + sweep(12, 200)):
            with self.subTest(seed=seed):
                self.check_drawn_grid(random.Random(seed), tiles)

    def check_drawn_grid(self, dice, tiles):
        columns, rows = dice.randint(1, 3), dice.randint(1, 3)
        names = [[dice.choice([*RGB]) for _ in range(columns)] for _ in range(rows)]
        items = [tiles[name] for row in names for name in row]
        size, changes = (64 * columns - dice.randrange(2), 64 * rows - dice.randrange(2)), []
        shown = size
        if rows > 1 and dice.randrange(2):  # The crop takes the first row of tiles.
            shown, names = (size[0], size[1] - 64), names[1:]
            changes.append(box(b"clap", struct.pack(">8i", shown[0], 1, shown[1], 1, 0, 1, 32, 1)))
        turns, mirror = dice.randrange(4), dice.choice((None, 0, 1))
        changes.append(box(b"irot", bytes([turns])))
        for _ in range(turns):
            shown, names = shown[::-1], [*zip(*names, strict=True)][::-1]
        if mirror is not None:
            changes.append(box(b"imir", bytes([mirror])))
            names = [row[::-1] for row in names] if mirror else names[::-1]
        changes.insert(dice.randint(0, len(changes)), ispe(*size))  # Sony lists it late.
        items = [grid(columns, rows, size, *changes), *items]
        described = [1]
        if dice.randrange(2):  # As in iOS 18, the EXIF block describes a tone map too.
            items.append(Item(b"tmap", bytes(62), [ispe(*shown)], {"dimg": [1, 2]}))
            described.append(len(items))
        items += [Item(b"Exif", b"\0\0\0\6Exif\0\0" + EXIF, [], {"cdsc": described}),
                  Item(b"mime", XMP, [], {"cdsc": [1]}, b"application/rdf+xml\0")]
        answer = self.describe("a.heic", heif(*items))
        self.assertEqual([answer.get(key) for key in ("width", "height", "taken", "keywords")],
                         [*shown, TAKEN, "lake"])
        self.assert_near(self.cells("a.heic", len(names[0]), len(names)),
                         [RGB[name] for row in names for name in row])

    def test_a_grid_is_never_whole_in_memory(self):
        tile = coded(self.frame("color=blue:s=512x512"), (512, 512))
        columns, rows = sweep((16, 24), (32, 24))
        size = (512 * columns, 512 * rows)
        self.put("a.heic", heif(grid(columns, rows, size, ispe(*size)), *[tile] * (columns * rows)))
        prober = Prober()
        self.addCleanup(prober.close)
        self.assert_near(mean_colours(prober.ask(JPEG, self.work / "a.heic", (2048, 2048))),
                         [RGB["blue"]])
        status = pathlib.Path(f"/proc/{prober.process.pid}/status").read_text()
        peak_bytes = int(re.search(r"VmHWM:\s*(\d+)", status)[1]) * 1024
        self.assertLess(peak_bytes, size[0] * size[1] * 1.5)

    def test_hdr_and_wide_colours_become_srgb(self):
        for primaries, transfer, codes in (
                ("bt2020", "smpte2084", (9, 16)),
                ("smpte432", "smpte2084", (12, 16)),
                ("bt2020", "arib-std-b67", (9, 18)),
                ("smpte432", "iec61966-2-1", (12, 13))):
            with self.subTest(codes):
                curve = transfer if codes[1] == 13 else "bt709"
                source = (f"color=0xCC6633:s=64x64,format=gbrp,zscale=tin={curve}:pin=bt709"
                          f":t={transfer}:p={primaries}:m=bt2020nc:r=full:npl=140"
                          ",format=yuv444p10le")
                self.put("a.heic", heif(coded(self.frame(source), (64, 64),
                                              nclx(*codes, 9, is_full=True))))
                self.assert_near(self.cells("a.heic"), [(204, 102, 51)], 6)

    def test_a_shape_on_a_clear_ground_can_be_seen(self):
        for colour, ground in (("white", 64), ("black", 255), ("red", 255)):
            source = f"color={colour}:s=64x64,format=rgba,pad=128:64:color=black@0"
            make(self.work / "a.png", [source], "-y -frames 1")
            self.assert_near(self.cells("a.png", 2)[1:], [(ground,) * 3], 8)
        alpha = self.frame("color=white:s=64x64,drawbox=32:0:32:64:black:fill")
        kind = box(b"auxC", bytes(4), b"urn:mpeg:hevc:2015:auxid:1\0")
        self.put("a.heic", heif(coded(self.frame("color=red:s=64x64"), (64, 64)),
                                coded(alpha, (64, 64), kind, auxl=[1])))
        self.assert_near(self.cells("a.heic", 2), [RGB["red"], RGB["white"]])

    def test_an_avif_sequence_is_a_photo_unless_it_moves(self):
        for frames, kind in ((1, 3), (2, 3), (3, 2)):
            sequence = make(self.work / "a.avif", ["color=red:s=64x64"], "-y -frames 3 -cpu-used 8")
            data = bytearray(sequence.read_bytes())
            struct.pack_into(">I", data, data.index(b"stsz") + 12, frames)
            self.assertEqual((data[8:12], self.describe("b.avif", data)["kind"]), (b"avis", kind))
            self.assert_near(self.cells("b.avif"), [RGB["red"]])

    def test_jpeg_xl_has_its_metadata_wherever_that_stands(self):
        picture = make(self.work / "a.jxl", ["color=red:s=96x64"], "-frames 1").read_bytes()
        head = box(b"JXL ", b"\r\n\x87\n") + box(b"ftyp", b"jxl ", bytes(4), b"jxl ")
        plain = box(b"Exif", bytes(4), EXIF) + box(b"xml ", XMP, b" " * 12000)
        packed = (box(b"brob", b"Exif", stored_in_brotli(bytes(4) + EXIF))
                  + box(b"brob", b"xml ", stored_in_brotli(XMP)))
        for boxes in (plain + box(b"jxlc", picture), box(b"jxlc", picture) + packed):
            answer = self.describe("b.jxl", head + boxes)
            self.assertEqual([answer.get(key) for key in ("width", "taken", "keywords")],
                             [96, TAKEN, "lake"])
            self.assert_near(self.cells("b.jxl"), [RGB["red"]])

    def test_a_raw_file_that_cannot_be_decoded_has_its_largest_jpeg_as_a_stand_in(self):
        small, large = (make(self.work / f"{colour}.jpg", [f"color={colour}:s={size}"],
                             "-frames 1").read_bytes()
                        for colour, size in (("blue", "48x32"), ("red", "96x64")))
        answer = self.describe("a.dng", tiff({274: 6}, small + large + small))
        self.assertEqual((answer.get("width"), answer.get("height")), (64, 96))
        self.assert_near(self.cells("a.dng", task=JPEG_OR_STAND_IN), [RGB["red"]])
        self.assertEqual(self.ask(JPEG, "a.dng"), b"")
        # Its first directory describes a larger picture, in a compression that nothing knows.
        layout = {256: 192, 257: 128, 258: 8, 259: 52546, 262: 1, 273: 8, 279: 9}
        self.put("b.dng", tiff(layout, large))
        self.assert_near(self.cells("b.dng", task=JPEG_OR_STAND_IN), [RGB["red"]])

    def test_places_and_persons_are_keywords(self):
        jpeg = make(self.work / "a.jpg", ["color=s=32x32"], "-frames 1").read_bytes()
        xmp = (b'http://ns.adobe.com/xap/1.0/\0<a photoshop:City="Rome" photoshop:CityX="no">'
               b"<photoshop:Country>Italy</photoshop:Country><Iptc4xmpExt:PersonInImage><rdf:Bag>"
               b"<rdf:li>Ann</rdf:li></rdf:Bag></Iptc4xmpExt:PersonInImage>"
               b'<rdf:li mwg-rs:Name="Mia"/><rdf:li><mwg-rs:Name>Tom</mwg-rs:Name></rdf:li>'
               b"<rdf:li MPReg:PersonDisplayName='Eve'/></a>")
        self.assertCountEqual(self.describe("b.jpg", with_app1(jpeg, xmp))["keywords"].split(),
                              ["Rome", "Italy", "Ann", "Mia", "Tom", "Eve"])


if __name__ == "__main__":
    unittest.main()
