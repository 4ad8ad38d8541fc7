"""What the real, confined prober reads from generated files, and what it makes of them."""

import datetime
import pathlib
import struct
import subprocess
import unittest
import zlib

from ffmpeg_tools import make
from library.catalogue.heif_bytes import HEVC, colour_of, heif_from, red_photo
from library.catalogue.media_bytes import ape_tag, box, heic_from, id3v2, mp4_with, tiff, with_app1
from library.catalogue.prober_client import ART, JPEG, PREVIEW, SRT, WEBVTT, ProberSite
from suite import long_only, sweep

AUDIO, VIDEO, IMAGE = 1, 2, 3
TONE = "sine=440:d=2:r=48000"
CLIP = "testsrc=s=176x144:r=25:d=2,format=yuv420p"
# Blue, with a red quarter at the top left.
FLAG = "color=blue:s=96x64:r=1:d=1,drawbox=0:0:48:32:red:fill"
MORNING = {0x9003: b"2021:07:04 08:30:00", 0x9011: b"+09:00"}
CUE = "1\n00:00:00,500 --> 00:00:01,500\n{}\n\n"


def instant(text):
    return datetime.datetime.fromisoformat(text).timestamp()


def png_chunk(kind, data):
    return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))


def riff_chunk(kind, data):
    return kind + struct.pack("<I", len(data)) + data + bytes(len(data) % 2)


def webp_with(webp, exif):
    """Adds EXIF to a simple WebP file of 96 x 64."""
    head = riff_chunk(b"VP8X", struct.pack("<IHxHx", 8, 95, 63))
    return riff_chunk(b"RIFF", b"WEBP" + head + webp[12:] + riff_chunk(b"EXIF", exif))


class ProberTest(ProberSite):
    def ffmpeg(self, words, data=b""):
        return subprocess.run(["ffmpeg", "-v", "error", "-y", *words.split()], input=data,
                              cwd=self.work, check=True, stdout=subprocess.PIPE).stdout

    def make(self, source, *outputs):
        """Each output is options and a file name. Returns the names."""
        self.ffmpeg(f"-f lavfi -i {source} " + " ".join(outputs))
        return [output.split()[-1] for output in outputs]

    def get(self, name):
        return (self.work / name).read_bytes()

    def expect(self, name, ms=None, readable=True, **fields):
        with self.subTest(name):
            answer = self.prober.describe(self.work / name)
            self.assertEqual(answer["readable"], readable)
            self.assertEqual({key: answer[key] for key in fields}, fields)
            if ms:
                self.assertAlmostEqual(answer["ms"], ms, delta=120)

    def thumbnail(self, name, width, height):
        jpeg = self.ask(JPEG, name, box=(48, 48))
        self.assertNotIn(b"Exif", jpeg)
        self.expect(self.put(name + ".jpg", jpeg), width=width, height=height, true_extension="")
        return jpeg

    def quarters(self, jpegs):
        """For each picture, a letter for the colour of each quarter."""
        rgb = self.ffmpeg("-f mjpeg -i - -vf format=rgb24,scale=2:2:flags=neighbor "
                          "-fps_mode passthrough -f rawvideo -", b"".join(jpegs))
        letters = "".join("kbgcrmyw"[r // 128 * 4 + g // 128 * 2 + b // 128]
                          for r, g, b in struct.iter_unpack("3B", rgb))
        return [letters[at:at + 4] for at in range(0, len(letters), 4)]

    def test_runs_under_a_system_call_filter(self):
        self.expect(self.put("a.m3u", b"x.mp3"), playlist=["x.mp3"])
        status = pathlib.Path(f"/proc/{self.prober.process.pid}/status").read_text()
        self.assertIn("Seccomp:\t2", status)

    def test_reads_all_tags_in_each_format(self):
        tags = "".join(f"-metadata {tag} " for tag in (
            "title=Été", "artist=AC/DC", "album=Берег", "album_artist=All", "genre=Folk",
            "track=3/12", "disc=2/2", "date=1999-05-17", "composer=Bach", "compilation=1",
            "comment=encore"))
        common = {"title": "Été", "artist": "AC/DC", "album": "Берег",
                  "genre": "Folk", "track": 3,
                  "year": 1999, "remark": "encore", "ms": 2000, "true_extension": ""}
        outputs = ["a.mp3", "a.flac", "a.m4a", "-c:a alac b.m4a", "a.ogg", "a.opus", "a.wv",
                   "a.tta", "a.wma", "a.mka", "-write_id3v2 1 a.aiff", "-write_id3v2 1 a.aac",
                   "a.spx", "a.oga", "-write_apetag 1 b.aac"]
        for name in self.make(TONE, *(tags + output for output in outputs)):
            self.expect(name, **common, album_artist="All", disc=2, composer="Bach",
                        compilation=True, channels=1)
        for name in self.make(TONE, tags + "a.wav", tags + "-rf64 always b.wav"):
            self.expect(name, **common, audio="pcm_s16le", depth=16, rate=48000)

    def test_reads_the_conductor_as_taggers_write_it(self):
        outputs = ["a.flac", "a.ogg", "a.opus", "a.wv", "a.mka", "a.mp3"]
        names = self.make(TONE, *("-metadata CONDUCTOR=Abbado " + name for name in outputs),
                          "-metadata WM/Conductor=Abbado a.wma")
        self.make(TONE, "-id3v2_version 0 plain.mp3", "-metadata comment=" + "x" * 55 + " a.m4a")
        names.append(self.put("b.mp3", id3v2((b"TPE3", b"\3Abbado")) + self.get("plain.mp3")))
        # FFmpeg writes no free-form atom, so one replaces a comment of the same size.
        free = b"----" + box(b"mean", bytes(4), b"com.apple.iTunes")
        free += box(b"name", bytes(4), b"CONDUCTOR") + box(b"data", b"\0\0\0\1\0\0\0\0Abbado")
        before, _, after = self.get("a.m4a").partition(b"\xa9cmt")
        names.append(self.put("b.m4a", before + free + after[len(free) - 4:]))
        for name in names:
            self.expect(name, conductor="Abbado", keywords="")

    @long_only  # It repeats other cases for rarer formats.
    def test_lists_rarer_audio(self):
        names = self.make(TONE, "a.caf", "a.ac3", "a.eac3", "a.mp2", "a.w64", "a.au", "a.voc",
                          "a.aifc", "a.ra", "-strict -2 a.dts", "-ar 8000 a.gsm", "a.webm",
                          "a.m2a", "a.isma", "a.latm", "a.sox", "a.ircam", "a.adx", "a.WAV",
                          "-ar 44100 a.mmf")
        names.append(self.put("a.amr", b"#!AMR\n" + (b"\x3c" + bytes(31)) * 100))
        for name in names:
            self.expect(name, kind=AUDIO, ms=2000, true_extension="")
        data, tag = b"\x69" * 4096 * 173, id3v2((b"TIT2", b"\0" + "Тишина".encode("cp1251")))
        dsf = struct.pack("<4s3Q4sQ6IQII4sQ", b"DSD ", 28, 92 + len(data + tag), 92 + len(data),
                          b"fmt ", 52, 1, 0, 1, 1, 2822400, 1, 5644800, 4096, 0,
                          b"data", 12 + len(data))
        self.expect(self.put("a.dsf", dsf + data + tag), title="Тишина", ms=2000)
        module = b"Tune".ljust(950, b"\0") + b"\1" + bytes(129) + b"M.K." + bytes(1024)
        self.expect(self.put("a.mod", module), kind=AUDIO, title="Tune", ms=7680)

    def test_reads_old_tags(self):
        self.make(TONE, "-id3v2_version 0 a.mp3", "-metadata title=123456789 a.wav")
        mp3 = self.get("a.mp3")
        for title, code in (("Тихий вечер", "cp1251"), ("Θάλασσα", "cp1253"),
                            ("さくら", "cp932"),
                            ("月亮代表我的心", "gbk"), ("Björk", "utf-8"),
                            ("Björk", "latin-1")):
            text = title.encode(code)
            self.expect(self.put("2.mp3", id3v2((b"TIT2", b"\0" + text)) + mp3), title=title)
            self.expect(self.put("1.mp3", mp3 + b"TAG" + text.ljust(125, b"\0")), title=title)
        wav = self.get("a.wav").replace(b"123456789", "Над рекой".encode("cp1251"))
        self.expect(self.put("b.wav", wav), title="Над рекой")
        new = id3v2((b"TPE1", b"\3Red\0Blue"), (b"TCON", b"\0(17)"),
                    (b"TCOM", "\3Òèõèé".encode()), (b"TIT2", b"\0\xdf"))
        old = struct.pack("3s30s30s65s", b"TAG", b"x", b"y", "Над рекой".encode("cp1251"))
        self.expect(self.put("b.mp3", new + mp3 + old), artist="Red; Blue", genre="Rock",
                    composer="Òèõèé", title="Я", album="Над рекой")
        both = id3v2((b"TIT2", b"\0New")) + new + mp3
        self.expect(self.put("c.mp3", both), title="New", genre="Rock")

    def test_keeps_western_names_beside_another_code_page(self):
        mp3 = self.get(*self.make(TONE, "-id3v2_version 0 a.mp3"))
        for title, code in (("Тихий вечер над рекой", "cp1251"),
                            ("月亮代表我的心", "gbk")):
            tag = id3v2((b"TIT2", b"\0" + title.encode(code)), (b"TPE1", b"\0Bj\xf6rk"))
            self.expect(self.put("b.mp3", tag + mp3), title=title, artist="Björk")
        for title in ("Sigur Rós", "ÅÄÖ", "Été", "¿Qué?", "Lucìa",
                      "Lineær", "20°C", "àéîõü",
                      "Týr, Mýa, Nýdönsk", "Këngë për të", "¡¡¡",
                      "CAFÉ®", "Gruß…", "JOSÉ\u2019S"):
            tag = id3v2((b"TIT2", b"\0" + title.encode("cp1252")))
            self.expect(self.put("b.mp3", tag + mp3), title=title)

    def test_reads_code_pages_outside_id3(self):
        title = "Над рекой"
        names = "a.aiff", "a.avi", "a.flac", "a.wv", "a.caf", "a.ra"
        for name in self.make(TONE, *(f"-metadata title=123456789 {name}" for name in names)):
            self.put(name, self.get(name).replace(b"123456789", title.encode("cp1251")))
            self.expect(name, title=title)

    def test_separates_several_artists(self):
        two = "-metadata artist=Red -metadata {}=Blue "
        mp3, wv, m4a, mp4, wma, flac, wav = map(self.get, self.make(
            TONE, "-id3v2_version 0 a.mp3", "-fflags +bitexact a.wv", "a.m4a", "a.mp4",
            two.format("Xuthor") + "a.wma", two.format("XRTIST") + "a.flac", "a.wav"))
        film = self.get(*self.make(FLAG, "film.mp4"))
        red, blue = (box(b"data", struct.pack(">II", 1, 0), name) for name in (b"Red", b"Blue"))
        wide = id3v2((b"TPE1", b"\1" + "Red\0".encode("utf-16") + "Blue".encode("utf-16")))
        files = {"wide.mp3": wide + mp3,
                 "frames.mp3": id3v2((b"TPE1", b"\0Red"), (b"TPE1", b"\0Blue")) + mp3,
                 "ape.mp3": mp3 + ape_tag(Artist=b"Red\0Blue"),
                 "b.wv": wv + ape_tag(Artist=b"Red\0Blue"),
                 "b.m4a": mp4_with(m4a, box(b"\xa9ART", red, blue)),
                 "b.mp4": mp4_with(mp4, box(b"\xa9ART", red, blue)),
                 "film.mp4": mp4_with(film, box(b"\xa9ART", red, blue)),
                 "b.wma": wma.replace(b"X\0u\0t\0", b"A\0u\0t\0"),
                 "b.flac": flac.replace(b"XRTIST", b"ARTIST"),
                 "b.wav": riff_chunk(b"RIFF", wav[8:] + riff_chunk(b"id3 ", wide))}
        for name, data in files.items():
            self.expect(self.put(name, data), artist="Red; Blue")

    def test_reads_tags_in_other_containers(self):
        tags = "-metadata title=Été -metadata artist=Red -metadata album=Shore "
        outputs = ("a.avi", "a.mov", "a.caf", "a.au", "a.nut", "a.webm", "-f mov a.m4a",
                   "-movflags use_metadata_tags b.m4a")
        for name in self.make(TONE, *(tags + output for output in outputs)):
            self.expect(name, title="Été", artist="Red", album="Shore")
        self.expect(*self.make(TONE, "-metadata:s:a title=Song a.mka"), title="Song")

    def test_distrusts_the_placeholders_of_piped_files(self):
        sounds = (f"-seekable 0 a.{e}" for e in ("au", "caf", "wv", "wma", "opus", "mp3"))
        films = (f"-seekable 0 a.{e}" for e in ("avi", "rm", "flv", "wmv"))
        for name in self.make(TONE, *sounds, "-c:a libtwolame -q:a 5 a.mp2") + self.make(
                CLIP, *films, "-movflags frag_keyframe -g 10 a.mp4"):
            self.expect(name, ms=2000)

    def test_finds_lengths_that_no_header_states(self):
        swell = r"anoisesrc=d=6:r=44100:seed=1,volume=0:enable=lt(t\,2)"
        for name in self.make(swell, "-q:a 2 -write_xing 0 a.mp3", "-q:a 2 xing.mp3", "a.aac",
                              "-b:a 128k -write_xing 0 cbr.mp3", "-frag_duration 1M a.m4a"):
            self.expect(name, ms=6000)
        self.expect(self.put("twice.mp3", self.get("xing.mp3") * 2), ms=12050)
        self.expect(self.put("junk.mp3", b"junk" * 999 + self.get("a.mp3")), ms=6000)
        for name in self.make(TONE, *(f"-seekable 0 p.{e}" for e in ("flac", "wav", "mka"))):
            self.expect(name, ms=2000)
        for name in self.make(CLIP, "-c:v libvpx -live 1 a.webm", "-seekable 0 a.mkv"):
            self.expect(name, ms=2000, width=176)
            self.thumbnail(name, 48, 39)

    @long_only  # It repeats other cases for rarer formats.
    def test_lists_and_pictures_films(self):
        for name in self.make(CLIP, "a.mts", "a.vob", "a.mxf", "a.rm", "-f vob a.mod", "a.avi",
                              "a.wmv", "a.flv", "a.ogv", "a.m2v", "a.h264", "-c:v h264 a.3gp",
                              "-metadata:s:v title=x264 a.mkv", "a.ismv"):
            self.expect(name, kind=VIDEO, width=176, ms=2000, title="", true_extension="")
            self.thumbnail(name, 48, 39)
        self.expect("a.mkv", container="matroska", video="h264", level=11, depth=8)
        self.make(CLIP, "-t 0.2 -s 720x576 -aspect 16:9 a.dv", "a.h263")
        self.thumbnail("a.h263", 48, 36)  # Its pixels are 12:11.
        self.thumbnail("a.dv", 48, 27)

    def test_turns_and_dates_a_phone_film_and_skips_its_black_start(self):
        self.make(FLAG + ",tpad=start=3", "-metadata creation_time=2020-01-02T03:04:05Z a.mp4")
        self.expect("a.mp4", taken=instant("2020-01-02T03:04:05Z"), offset=0)
        self.ffmpeg("-i a.mp4 -c copy -movflags use_metadata_tags -metadata "
                    "com.apple.quicktime.creationdate=2021-07-04T08:30:00-0330 b.mov")
        film = bytearray(self.get("b.mov"))
        struct.pack_into(">5i", film, film.index(b"tkhd") + 44, 0, 1 << 16, 0, -1 << 16, 0)
        self.expect(self.put("b.mov", film), width=64, height=96, offset=-210,
                    taken=instant("2021-07-04T12:00:00Z"))
        self.assertEqual(self.quarters([self.thumbnail("b.mov", 32, 48)]), ["brbb"])

    def test_lists_and_shrinks_pictures(self):
        plain = ("jpg", "png", "gif", "webp", "bmp", "jxl", "jp2", "tga", "pcx", "ppm", "exr",
                 "qoi", "sgi", "avif", "tif", "pfm", "xwd")
        plain = sweep(plain[:4], plain)
        names = self.make(FLAG, *(f"a.{e}" for e in plain), "-pix_fmt rgb48le b.tiff")
        stray = self.get("a.jpg").replace(b"\xff\xdb", b"\0\0\xff\xdb", 1)
        names.append(self.put("stray.jpg", stray))
        for name in names:
            self.expect(name, kind=IMAGE, width=96, height=64, true_extension="")
        seen = self.quarters([self.thumbnail(name, 48, 32) for name in names])
        self.assertEqual(dict(zip(names, seen, strict=True)), dict.fromkeys(names, "rbbb"))
        clear = self.make("color=black@0:s=16x16:r=1:d=1,format=rgba", "c.png", "c.tga",
                          "-pix_fmt ya16be d.png")
        self.assertEqual(self.quarters([self.thumbnail(n, 16, 16) for n in clear]), ["wwww"] * 3)

    def test_reads_hevc_as_a_photo_and_as_a_film(self):
        hevc = "-c:v libx265 -x265-params log-level=none:info=0:pools=none -tag:v hvc1"
        self.make(FLAG, f"{hevc} a.mp4", f"{hevc} -pix_fmt yuv420p10le a.mkv")
        self.expect("a.mkv", video="hevc", depth=10, level=30)
        self.put("a.HEIC", heic_from(self.get("a.mp4"), tiff({274: 6, **MORNING})))
        self.expect("a.HEIC", kind=IMAGE, width=64, height=96, true_extension="", offset=540)
        self.assertEqual(self.quarters([self.thumbnail("a.HEIC", 32, 48)]), ["brbb"])

    def test_applies_every_orientation(self):
        jpeg, png, webp, rgb = map(self.get, self.make(FLAG, "a.jpg", "a.png", "a.webp",
                                                       "-pix_fmt rgb24 a.rgb"))
        layout = {256: 96, 257: 64, 258: 8, 259: 1, 262: 2, 273: 8, 277: 3, 279: len(rgb)}
        writers = {"b.jpg": lambda exif: with_app1(jpeg, b"Exif\0\0" + tiff(exif)),
                   "b.png": lambda exif: png[:33] + png_chunk(b"eXIf", tiff(exif)) + png[33:],
                   "b.webp": lambda exif: webp_with(webp, tiff(exif)),
                   "b.tif": lambda exif: tiff(layout | exif, rgb)}
        jpegs = [self.thumbnail(self.put(name, write({274: turn})),
                                *((48, 32) if turn < 5 else (32, 48)))
                 for name, write in writers.items() for turn in range(1, 9)]
        self.assertEqual(self.quarters(jpegs), ["rbbb", "brbb", "bbbr", "bbrb"] * 8)
        fields = sorted((layout | {273: 16, 274: 6}).items())
        big = (struct.pack("<4sIQ", b"II+", 8, 16 + len(rgb)) + rgb + struct.pack("<Q", len(fields))
               + b"".join(struct.pack("<HHQQ", tag, 3, 1, value) for tag, value in fields))
        self.expect(self.put("big.tif", big + bytes(8)), width=64, height=96)

    def test_reads_exif_in_each_format(self):
        jpeg, png, webp = map(self.get, self.make(FLAG, "a.jpg", "a.png", "a.webp"))
        exif = {274: 6, 271: b"Pinhole", **MORNING}
        grey = {**exif, 256: 96, 257: 64, 258: 16, 259: 1, 262: 1, 273: 8, 277: 1, 279: 12288}
        raw = {**grey, 262: 32803, 33421: b"\2\0\2\0", 33422: b"\0\1\1\2", 50706: b"\1\4\0\0"}
        block = b"Exif\0\0" + tiff(exif)
        digits = f"\nexif\n{len(block):8}\n" + block.hex("\n", -36)
        profile = b"Raw profile type exif\0\0" + zlib.compress(digits.encode())
        files = {"b.jpg": with_app1(jpeg, b"Exif\0\0" + tiff(exif)),
                 "b.png": png[:33] + png_chunk(b"eXIf", tiff(exif)) + png[33:],
                 "late.png": png[:-12] + png_chunk(b"eXIf", tiff(exif)) + png[-12:],
                 "magick.png": png[:33] + png_chunk(b"zTXt", profile) + png[33:],
                 "b.webp": webp_with(webp, tiff(exif)),
                 "c.webp": webp_with(webp, b"Exif\0\0" + tiff(exif)),
                 "b.tif": tiff(grey, b"\x40" * 12288), "b.dng": tiff(raw, b"\x40" * 12288)}
        when = {"taken": instant("2021-07-03T23:30:00Z"), "offset": 540}
        for name, data in files.items():
            self.expect(self.put(name, data), width=64, height=96, keywords="Pinhole",
                        camera="Pinhole", **when)
            self.thumbnail(name, 32, 48)
        xmp = (b'http://ns.adobe.com/xap/1.0/\0<a xmp:CreateDate="2021-07-04T08:30:00+09:00">'
               b"<dc:subject><rdf:Bag><rdf:li>lake</rdf:li></rdf:Bag></dc:subject></a>")
        self.expect(self.put("c.jpg", with_app1(jpeg, xmp)), keywords="lake", **when)
        no_zone = b"Exif\0\0" + tiff({0x9003: MORNING[0x9003]})
        self.expect(self.put("d.jpg", with_app1(self.get("c.jpg"), no_zone)), **when)

    def test_names_the_camera_of_photos_and_clips(self):
        jpeg = self.get(self.make(FLAG, "a.jpg")[0])
        for maker, model, camera in [(b"NIKON CORPORATION", b"NIKON D750", "NIKON D750"),
                                     (b"Apple", b"iPhone 13", "Apple iPhone 13"),
                                     (b"      ", b"Pixel 7", "Pixel 7")]:
            exif = b"Exif\0\0" + tiff({271: maker, 272: model})
            self.expect(self.put("b.jpg", with_app1(jpeg, exif)), camera=camera)
        self.make(FLAG, "-movflags use_metadata_tags -metadata com.apple.quicktime.make=Apple "
                  "-metadata com.apple.quicktime.model=iPhone a.mov")
        self.expect("a.mov", camera="Apple iPhone")

    def test_prefers_the_front_cover(self):
        back, front = map(self.get, self.make(FLAG, "-s 8x8 a.jpg", "a.png"))
        self.make(TONE, "-id3v2_version 0 a.mp3")
        tag = id3v2((b"APIC", b"\0image/jpeg\0\4\0" + back),
                    (b"APIC", b"\0image/png\0\3\0" + front))
        self.expect(self.put("b.mp3", tag + self.get("a.mp3")), art="png")
        self.assertEqual(self.ask(ART, "b.mp3"), front)
        self.thumbnail("b.mp3", 48, 32)
        self.assertEqual(self.ask(JPEG, "a.mp3"), b"")

    def test_believes_the_content_over_the_name(self):
        self.make(FLAG, "-c:v png a.jpg", "-f matroska a.avi", "-c:v theora a.ogg", "-f mp4 a.gif")
        self.make(TONE, "-f mp4 a.mp3", "-f mp3 a.wav")
        for name, true, kind in (("a.jpg", "png", IMAGE), ("a.avi", "mkv", VIDEO),
                                 ("a.ogg", "ogv", VIDEO), ("a.gif", "mp4", VIDEO),
                                 ("a.mp3", "mp4", AUDIO), ("a.wav", "mp3", AUDIO)):
            self.expect(name, true_extension=true, kind=kind)

    def test_refuses_active_content_and_huge_pictures(self):
        self.put("a.png", b'<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>')
        self.expect("a.png", readable=False)
        self.assertEqual(self.ask(JPEG, "a.png"), b"")
        header = png_chunk(b"IHDR", struct.pack(">IIB4x", 20000, 20000, 1))
        rows = png_chunk(b"IDAT", zlib.compress(bytes(2501 * 20000), 1))
        self.put("b.png", b"\x89PNG\r\n\x1a\n" + header + rows + png_chunk(b"IEND", b""))
        self.expect("b.png", width=20000)
        self.assertEqual(self.ask(JPEG, "b.png"), b"")

    def test_converts_subtitle_files(self):
        words = "Добрый вечер"
        files = {"a.srt": CUE.format(words).replace("\n", "\r\n"),
                 "a.vtt": f"WEBVTT\n\n00:00.500 --> 00:01.500\n{words}",
                 "a.sub": "{1}{1}10.000\n{5}{15}" + words,
                 "a.smi": f"<sami><body><sync start=500><p>{words}<sync start=1500><p>&nbsp;",
                 "a.ass": "[Script Info]\n[Events]\n"
                          r"Dialogue: 0,0:00:00.50,0:00:01.50,D,,0,0,0,,{\pos(1,2)}" + words}
        for name, text in files.items():
            for code in ("utf-8-sig", "utf-16", "utf-16-be", "cp1251", "koi8-r"):
                with self.subTest(name=name, code=code):
                    self.put(name, text.encode(code))
                    self.assertEqual(self.ask(SRT, name).decode(), CUE.format(words))
        for words, code in (("Où es-tu? Ça va très bien.", "cp1252"),
                            ("Καλησπέρα σας", "cp1253"),
                            ("Dzień dobry, proszę usiąść", "cp1250"),
                            ("ערב טוב לכולם", "cp1255"),
                            ("こんばんは", "cp932"), ("こんばんは", "utf-16-le")):
            self.put("b.srt", CUE.format(words).encode(code))
            self.assertEqual(self.ask(SRT, "b.srt").decode(), CUE.format(words))
        self.expect(self.put("vob.sub", b"\0\0\1\xba" + bytes(2044)), readable=False)

    def test_drops_a_nul_byte_from_subtitles(self):
        self.put("nul.srt", CUE.format("Good\0 evening").encode())
        self.assertEqual(self.ask(SRT, "nul.srt").decode(), CUE.format("Good evening"))

    def test_reads_the_entities_of_subtitles_once(self):
        written = "Salt &amp; caf&eacute; &#233;&#xE9; &amp;lt; R&D; &#0; &#123;a&#125;"
        self.put("a.srt", CUE.format(written).encode())
        self.assertEqual(self.ask(SRT, "a.srt").decode(),
                         CUE.format("Salt & café éé &lt; R&D; &#0; {a}"))
        self.put("a.vtt", b"WEBVTT\n\n00:00.500 --> 00:01.500\n&amp;lt;")
        self.assertEqual(self.ask(SRT, "a.vtt").decode(), CUE.format("&lt;"))

    def test_reads_the_sides_of_a_record_as_discs(self):
        tags = {"A2": (1, 2), "b-1": (2, 1), "C": (3, 1), "Bonus": (0, 0)}
        self.make("sine=d=0.2", *(f"-metadata track={tag} {tag}.flac" for tag in tags))
        for tag, (disc, track) in tags.items():
            self.expect(f"{tag}.flac", disc=disc, track=track)

    def test_extracts_embedded_subtitles(self):
        self.put("a.srt", CUE.format("<i>Grüße</i> & 1 < 2").encode())
        german = "-metadata:s:s language=deu"
        for name in self.make(CLIP + " -i a.srt", f"{german} a.mkv", f"{german} -c:s srt b.mkv",
                              f"{german} -c:s mov_text a.mp4"):
            self.expect(name, subtitles=[("deu", "", 1)])
            self.assertEqual(self.ask(WEBVTT, name, stream=1).decode(), "WEBVTT\n\n"
                             "00:00:00.500 --> 00:00:01.500\n<i>Grüße</i> &amp; 1 &lt; 2\n\n")
            for stream in (0, 7):
                self.assertEqual(self.ask(WEBVTT, name, stream=stream), b"")

    def test_extracts_the_webvtt_that_mkvmerge_writes(self):
        self.put("a.srt", CUE.format("Salt &amp; pepper").encode())
        (name,) = self.make(CLIP + " -i a.srt",
                            "-c:s copy -metadata:s:s title=12345678 -write_crc32 0 a.mkv")
        # The track's title makes room for its longer type, and for the head of a WebVTT file.
        self.put(name, self.get(name)
                 .replace(b"\x8bS_TEXT/UTF8", b"\x8dS_TEXT/WEBVTT")
                 .replace(b"\x53\x6e\x8812345678", b"\x63\xa2\x86WEBVTT"))
        self.expect(name, subtitles=[("", "", 1)])
        self.assertEqual(self.ask(SRT, name, stream=1).decode(), CUE.format("Salt & pepper"))


class HeifTest(ProberSite):
    """The preview in a HEIF photo is used only on request, and only if it can stand for it."""

    def frame(self, size):
        return make(self.work / f"{size}.mp4", [f"color=s={size}:r=1:d=1"], HEVC).read_bytes()

    def thumbnail(self, photo, task=JPEG, side=48):
        return self.ask(task, self.put("a.HIF", photo), box=(side, side))

    def test_a_preview_that_just_fills_the_box_is_used(self):
        shapes = {(192, 128): (96, 64), (128, 192): (64, 96), (200, 130): (96, 62)}
        for size, preview in shapes.items():
            photo = red_photo(self.work, size, preview)
            self.assertEqual(colour_of(self.thumbnail(photo, PREVIEW, 96)), "blue", size)

    def test_the_whole_picture_is_decoded_unless_the_preview_is_asked_for(self):
        photo = red_photo(self.work, (192, 128), (96, 64))
        self.assertEqual(colour_of(self.thumbnail(photo)), "red")

    def test_a_preview_that_is_missing_small_or_of_another_shape_gives_nothing(self):
        for preview, side in ((None, 48), ((96, 64), 97), ((96, 66), 48), ((64, 96), 48)):
            photo = red_photo(self.work, (192, 128), preview)
            self.assertEqual(self.thumbnail(photo, PREVIEW, side), b"", preview)

    def test_the_exif_thumbnail_of_a_jpeg_is_never_used(self):
        red, blue = (
            make(self.work / f"{name}.jpg", [f"color={name}:s={size}"], "-frames 1").read_bytes()
            for name, size in (("red", "192x128"), ("blue", "96x64"))
        )
        second = struct.pack("<HHHIIHHIII", 2, 0x201, 4, 1, 44, 0x202, 4, 1, len(blue), 0)
        exif = b"Exif\0\0II*\0" + struct.pack("<IHI", 8, 0, 14) + second + blue
        photo = red[:2] + struct.pack(">HH", 0xFFE1, len(exif) + 2) + exif + red[2:]
        self.assertEqual(self.thumbnail(photo, PREVIEW), b"")
        self.assertEqual(colour_of(self.thumbnail(photo)), "red")

    def test_a_preview_of_another_size_than_it_states_is_passed_over(self):
        frames = [(self.frame("192x128"), (192, 128)), (self.frame("96x64"), (99, 66))]
        self.assertEqual(self.thumbnail(heif_from(frames), PREVIEW), b"")
        (self.work / "a.jpg").write_bytes(self.thumbnail(heif_from(frames)))
        small = self.prober.describe(self.work / "a.jpg")
        self.assertEqual((small.get("width"), small.get("height")), (48, 32))

    def test_a_photo_that_is_cut_off_gets_none(self):
        self.assertEqual(self.thumbnail(heif_from([(self.frame("192x128"), (192, 128))])[:-9]), b"")


if __name__ == "__main__":
    unittest.main()
