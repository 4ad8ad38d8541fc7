"""Adds silence, ratings and places to the model of links, and links that hide the place."""

import random
import struct

from access.link_model_disk import FOLDERS, SECONDS, Content, Disk, ending, wav
from access.link_model_owner import Owner
from access.placed_media import LATITUDE, PLACE, SUBTITLES, XMP
from ffmpeg_tools import make

CLIPS = (".MOV", ".MP4", ".mov")


def size_of(picture):
    """These sizes need the same blocks as 32x32, so only the header of the sample changes."""
    return 17 + picture % 16, 17 + picture // 16


def exif(name, orientation):
    taken = f"2020:06:0{name[4]} 12:00:00\0".encode() if name.startswith("IMG") else bytes(20)
    entries = [(0x112, 3, 1, orientation), (0x8825, 4, 1, 50), (0x9003, 2, 20, 104)]
    first = b"".join(struct.pack("<HHII", *each) for each in entries)
    gps = struct.pack("<HHHI4sHHIII", 2, 1, 2, 2, b"N", 2, 5, 3, 80, 0)
    return b"Exif\0\0II*\0\x08\0\0\0\x03\0" + first + bytes(4) + gps + LATITUDE + taken


class PlacedDisk(Disk):
    """Photos and clips tell where they were taken, and untagged recordings end in silence."""

    def __init__(self, work, songs_end_in_silence):
        self.songs_end_in_silence = songs_end_in_silence
        self.looks = {}  # For each photo that was edited, its picture data and orientation.
        super().__init__(work)
        (subtitles := self.bin / "place.srt").write_bytes(SUBTITLES)
        for end in (*CLIPS, ".mkv"):
            tags = ("location", "comment", "title", "artist") if end in CLIPS else ()
            self.samples[end] = make(
                self.bin / f"placed{SECONDS[end]}{end}",
                [f"color=s=32x32:r=1:d={SECONDS[end]}"],
                f"-i {subtitles} -c:s mov_text " * (end in CLIPS)
                + " ".join(f"-metadata {tag}={PLACE.decode()}" for tag in tags),
            ).read_bytes()
        for folder in FOLDERS:
            (self.root / folder / "C0001.SRT").write_bytes(SUBTITLES)

    def look_of(self, content):
        return self.looks.get(content, (content.number, 1))

    def encode(self, content):
        if ending(content.name) == ".wav":
            silent = random.Random(content.number).choice([2000, 9000])
            silent *= self.songs_end_in_silence or not content.title
            data = wav(content.number, content.title)
            return data[: len(data) - silent] + bytes(silent)
        if ending(content.name) != ".jpg":
            return super().encode(content)
        (picture, orientation), sample = self.look_of(content), bytearray(self.samples[".jpg"])
        struct.pack_into(">HH", sample, sample.index(b"\xff\xc0") + 5, *size_of(picture)[::-1])
        notes = b'<rdf:Description xmp:Rating="%d" dc:description="%s"><dc:subject>' % (
            content.number % 5 + 1,
            PLACE,
        )
        notes += b"<rdf:Bag><rdf:li>%s %d</rdf:li></rdf:Bag></dc:subject>" % (PLACE, content.number)
        added = [exif(content.name, orientation), *([XMP + notes] if content in self.looks else [])]
        segments = (struct.pack(">HH", 0xFFE1, len(each) + 2) + each for each in added)
        return bytes(sample[:2] + b"".join(segments) + sample[2:])

    def edit(self, photo, is_turned):
        """A photo manager saves a rating and a keyword."""
        picture, orientation = self.look_of(photo)
        self.contents.append(edited := Content(len(self.contents), *photo.place))
        self.looks[edited] = picture, 4 - orientation if is_turned else orientation
        self.occupy(edited)
        self.store(edited)
        return edited


class PrivateOwner(Owner):
    def __init__(self, work, seed):
        # A copy that ends in silence is a better one only of a song that does, or if no other does.
        super().__init__(work, seed, PlacedDisk(work, songs_end_in_silence=seed % 2 == 0))
        self.opening += [self.link_photos, self.link_memo]

    def note_scan(self):
        super().note_scan()
        shown = {each: (item["id"], self.disk.look_of(each)) for each, item in self.items.items()}
        for link in self.links:
            if link.hides_place:
                link.looks |= {shown[each] for each in link.allowed & shown.keys()}
                link.allowed |= {each for each, look in shown.items() if look in link.looks}

    def hides_place(self):
        return self.chance.random() < 0.3

    def photos(self):
        return [each for each in self.listed() if ending(each.name) == ".jpg"]

    def link_photos(self):
        contents = [each for each in self.listed() if ending(each.name) in (".jpg", *CLIPS)]
        wish = {"name": f"Photos {self.clock}", "items": [self.items[x]["id"] for x in contents]}
        album = contents and self.pc.call("POST", "playlists", wish, 201)["id"]
        return album and self.share("album", album, contents, hides_place=True)

    def link_memo(self):
        """A recording without tags has no better copy."""
        memo = self.disk.write("Shore", "Memo.wav")
        self.pc.rescan(tiles=False)
        self.note_scan()
        return self.share("file", self.items[memo]["id"], [memo])

    def record_again(self):
        return self.written("record", "Shore", "Memo.wav")

    def rate(self):
        if not (photo := self.pick(self.photos())):
            return None
        is_turned = self.chance.random() < 0.25
        edited = self.disk.edit(photo, is_turned)
        for link in self.links:
            if link.hides_place and photo in link.owed and not is_turned:
                link.owed.add(edited)
                if photo in link.stand_ins:
                    link.stand_ins.add(edited)
        return f"{'turn' if is_turned else 'rate'} {photo}, which makes {edited}"

    STEPS = {**Owner.STEPS, rate: 8, record_again: 3, link_photos: 1, link_memo: 0.5}
