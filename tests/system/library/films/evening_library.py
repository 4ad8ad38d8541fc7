"""A series with chapters and subtitles, films with NFO files, and photos of phones and cameras."""

import struct

from ffmpeg_tools import make, output_of
from library.catalogue.media_bytes import tiff, with_app1

QUICK = "-preset ultrafast -pix_fmt yuv420p"
EPISODE_S = 120
CHAPTERS = {0: "Cold open", 10: "Intro", 40: "The storm", 80: "Credits"}
CUES = ("1\n00:00:41,000 --> 00:00:45,000\nWho is there?\n\n"
        "2\n00:00:41,000 --> 00:00:45,000\n{\\an8}HARBOUR OFFICE\n")
CREDITS = ("<director>Bo Berg</director><mpaa>Rated PG-13</mpaa>"
           '<ratings><rating name="imdb" max="10"><value>7.8</value></rating></ratings>'
           "<actor><name>Ann Lee</name><role>Guide</role></actor>")
XMP = b"http://ns.adobe.com/xap/1.0/\0"
GREY = {256: 96, 257: 64, 258: 16, 259: 1, 262: 32803, 273: 8, 277: 1, 278: 64, 279: 12288}
DNG = {**GREY, 254: 0, 271: b"Pinhole", 33421: b"\2\0\2\0", 33422: b"\0\1\1\2", 50706: b"\1\4\0\0"}


def put(path, content):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content.encode() if isinstance(content, str) else content)
    return path


def make_videos(media, work):
    ends = [*list(CHAPTERS)[1:], EPISODE_S]
    chapters = put(work / "chapters.txt", ";FFMETADATA1\n" + "".join(
        f"[CHAPTER]\nTIMEBASE=1/1\nSTART={start}\nEND={end}\ntitle={title}\n"
        for (start, title), end in zip(CHAPTERS.items(), ends, strict=True)))
    plain = make(work / "plain.mp4", [f"testsrc=s=160x90:r=2:d={EPISODE_S}"], f"{QUICK} -g 2")

    def copy(name):
        path = put(media / name, "")
        output_of(["ffmpeg", "-v", "error", "-y", "-i", plain, "-i", chapters, "-map_chapters", "1",
                   "-c", "copy", "-metadata", f"comment={name}", path])
        return path

    put(media / "TV/Tides/tvshow.nfo", f"<tvshow><genre>Drama</genre>{CREDITS}</tvshow>")
    for number in (1, 2, 3):
        put(copy(f"TV/Tides/Tides S01E0{number}.mp4").with_suffix(".en.srt"), CUES)
    saga = "<set><name>Deserts</name></set>"
    for name, fields in (("Salt (2010).mkv", f"<genre>Drama / Mystery</genre>{saga}{CREDITS}"),
                         ("Sand (2012).mp4", f"<genre>Western</genre>{saga}"),
                         ("Snow (2014).mp4", "<genre>drama</genre>")):
        put(copy(f"Films/{name}").with_suffix(".nfo"), f"<movie>{fields}</movie>")


class Photos:
    """Makes the bytes of photos. `video` is what a motion photo has inside."""

    def __init__(self, work):
        self.jpeg = make(work / "a.jpg", ["testsrc=s=96x64"], "-frames 1").read_bytes()
        self.video = make(work / "a.mp4", ["testsrc=s=96x64:r=10:d=2", "sine=d=2"],
                          QUICK).read_bytes()

    def taken(self, time, zone=None):
        fields = {0x9003: time.encode(), **({0x9011: zone.encode()} if zone else {})}
        return with_app1(self.jpeg, b"Exif\0\0" + tiff(fields))

    def raw(self, time):
        return tiff({**DNG, 0x9003: time.encode()}, b"\x40" * 12288)

    def moving(self):
        """Motion photos by their names, in each form that phones write."""
        still, size = self.taken("2021:05:01 10:00:00"), len(self.video)

        def described(attributes):
            return with_app1(still, XMP + f"<rdf:Description {attributes}/>".encode())

        item = f'><Container:Item Item:Semantic="MotionPhoto" Item:Length="{size}"'
        block = struct.pack("<HHI", 0, 0x0A30, 16) + b"MotionPhoto_Data" + self.video
        directory = b"SEFH" + struct.pack("<IIHHII", 106, 1, 0, 0x0A30, len(block), len(block))
        return {
            "Bare": described('GCamera:MotionPhoto="1"') + self.video,
            "Container": described('Camera:MotionPhoto="1"' + item) + self.jpeg + self.video,
            "Micro": described(f'GCamera:MicroVideo="1" GCamera:MicroVideoOffset="{size}"')
            + self.video,
            "Samsung": still + block + directory + struct.pack("<I", len(directory)) + b"SEFT"}
