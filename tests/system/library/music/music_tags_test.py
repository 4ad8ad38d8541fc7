"""Picard's tags in every format, lyrics, chapters and dates, from the files to the API."""

import json
import os
import struct
import time
import unittest

from harness import Site
from library.catalogue.content_site import ContentHome, ffmpeg, jpeg
from library.catalogue.media_bytes import ape_tag, box, id3v2, mp4_with
from library.films.evening_library import put
from library.music.subsonic_music import with_comments

# Picard's name and value, and the field in Vorbis and APE, ID3v2.4, MP4 and ASF.
MAPPING = [
    ("albumartistsort", "Erlen, Die", "ALBUMARTISTSORT", "TSO2", "soaa", "WM/AlbumArtistSortOrder"),
    ("albumsort", "Suite 1", "ALBUMSORT", "TSOA", "soal", "WM/AlbumSortOrder"),
    ("artistsort", "Linde, Ida", "ARTISTSORT", "TSOP", "soar", "WM/ArtistSortOrder"),
    ("titlesort", "Prelude, The", "TITLESORT", "TSOT", "sonm", "WM/TitleSortOrder"),
    ("composer", "Clara Esche", "COMPOSER", "TCOM", "©wrt", "WM/Composer"),
    ("composersort", "Esche, Clara", "COMPOSERSORT", "TSOC", "soco", "WM/ComposerSortOrder"),
    ("conductor", "Otto Ulme", "CONDUCTOR", "TPE3", "CONDUCTOR", "WM/Conductor"),
    ("lyricist", "Uta Eibe", "LYRICIST", "TEXT", "LYRICIST", "WM/Writer"),
    ("remixer", "DJ Farn", "REMIXER", "TPE4", "REMIXER", "WM/ModifiedBy"),
    ("date", "2004-05-06", "DATE", "TDRC", "©day", "WM/Year"),
    ("originaldate", "1971-02", "ORIGINALDATE", "TDOR", "ORIGINALDATE", "WM/OriginalReleaseTime"),
    ("discsubtitle", "Morning", "DISCSUBTITLE", "TSST", "DISCSUBTITLE", "WM/SetSubTitle"),
    ("work", "Suite in G", "WORK", "WORK", "©wrk", "WM/Work"),
    ("grouping", "Suites", "GROUPING", "TIT1", "©grp", "WM/ContentGroupDescription"),
    ("label", "Alder", "LABEL", "TPUB", "LABEL", "WM/Publisher"),
    ("isrc", "DEA120400001", "ISRC", "TSRC", "ISRC", "WM/ISRC"),
    ("mood", "calm", "MOOD", "TMOO", "MOOD", "WM/Mood"),
    ("catalognumber", "AL 7", "CATALOGNUMBER", "CATALOGNUMBER", "CATALOGNUMBER", "WM/CatalogNo"),
    ("releasetype", "album", "RELEASETYPE", "MusicBrainz Album Type", "MusicBrainz Album Type",
     "MusicBrainz/Album Type"),
    ("musicbrainz_albumid", "a-1", "MUSICBRAINZ_ALBUMID", "MusicBrainz Album Id",
     "MusicBrainz Album Id", "MusicBrainz/Album Id"),
    ("musicbrainz_trackid", "t-1", "MUSICBRAINZ_RELEASETRACKID", "MusicBrainz Release Track Id",
     "MusicBrainz Release Track Id", "MusicBrainz/Release Track Id"),
    ("replaygain_track_gain", "-7.50 dB", *["REPLAYGAIN_TRACK_GAIN"] * 4),
    ("replaygain_album_peak", "0.750000", *["REPLAYGAIN_ALBUM_PEAK"] * 4),
]
COMMON = {name: value for name, value, *_ in MAPPING}
CLASSICAL = {"movement": "Prelude", "movementnumber": "1", "movementtotal": "2", "bpm": "72",
             "totaltracks": "12", "musicbrainz_recording_id": "r-1"}
VORBIS = {field: value for _, value, field, *_ in MAPPING} | {
    "ARTIST": "Ida Linde", "ALBUMARTIST": "Die Erlen", "ALBUM": "Suite", "TRACKNUMBER": "3/12",
    "MOVEMENTNAME": "Prelude", "MOVEMENT": "1", "MOVEMENTTOTAL": "2", "BPM": "72",
    "MUSICBRAINZ_TRACKID": "r-1", "PERFORMER": "Ida Linde (cello)", "PRODUCER": "Max Moos",
    "RATING:ann@example.org": "0.8", "LYRICS": "Leaves fall\n\nin the wood"}
PEOPLE = {"performer": "Ida Linde (cello)", "producer": "Max Moos"}
CHAPTERS = [{"startMs": 0, "title": "Opening"}, {"startMs": 400, "title": "Schluß"}]
SOUND_CHECK = b" 00002710 00000FA0 0 0 0 0 00004000 00002000 0 0"


def text_frame(field, *values):
    if len(field) == 4 and field.startswith(("T", "MV")):
        return field.encode(), b"\3" + "\0".join(values).encode()
    return text_frame("TXXX", field, *values)


def atom(field, value, kind=1):
    data = box(b"data", struct.pack(">II", kind, 0), value.encode() if kind == 1 else value)
    if len(field) == 4 and not field[1:].isupper() or field in ("©ART", "aART"):
        return box(field.encode("latin-1"), data)
    return box(b"----", box(b"mean", bytes(4), b"com.apple.iTunes"),
               box(b"name", bytes(4), field.encode()), data)


def write_formats(folder, sounds, cover):
    (folder / "Vorbis.flac").write_bytes(with_comments(sounds["flac"], VORBIS))
    (folder / "APE.wv").write_bytes(sounds["wv"] + ape_tag(
        **{name: value.encode() for name, value in VORBIS.items()}))
    frames = [text_frame(field, value) for _, value, _, field, *_ in MAPPING] + [
        text_frame(*frame) for frame in (
            ("TPE1", "Ida Linde"), ("TPE2", "Die Erlen"), ("TALB", "Suite"), ("TRCK", "3/12"),
            ("MVNM", "Prelude"), ("MVIN", "1/2"), ("TBPM", "72"), ("TMCL", "cello", "Ida Linde"),
            ("TIPL", "producer", "Max Moos"))]
    (folder / "ID3.mp3").write_bytes(id3v2(
        (b"APIC", b"\3image/jpeg\0\3\0" + cover), *frames, (b"POPM", b"ann\0\xcc"),
        (b"UFID", b"http://musicbrainz.org\0r-1"),
        (b"USLT", b"\3eng\0Leaves fall\n\nin the wood")) + sounds["mp3"])
    (folder / "MP4.m4a").write_bytes(mp4_with(
        sounds["m4a"], *(atom(field, value) for _, value, _, _, field, _ in MAPPING),
        atom("©nam", "MP4"), atom("©ART", "Ida Linde"), atom("aART", "Die Erlen"),
        atom("©alb", "Suite"), atom("trkn", struct.pack(">4H", 0, 3, 12, 0), 0),
        atom("©mvn", "Prelude"), atom("©mvi", b"\0\1", 21), atom("©mvc", b"\0\2", 21),
        atom("tmpo", b"\0\x48", 21), atom("MusicBrainz Track Id", "r-1"), atom("rate", "80"),
        atom("rtng", b"\1", 21), atom("©lyr", "Leaves fall\r\rin the wood"),
        atom("apID", "buyer@example.org")))
    fields = {field: value for _, value, *_, field in MAPPING} | {
        "artist": "Ida Linde", "album_artist": "Die Erlen", "album": "Suite", "track": "3",
        "WM/SharedUserRating": "75", "WM/Lyrics": "Leaves fall\n\nin the wood"}
    ffmpeg("-f", "lavfi", "-i", "sine=d=1", *(word for field, value in fields.items()
           for word in ("-metadata", f"{field}={value}")), folder / "ASF.wma")


def write_others(folder, sounds):
    def write(name, content):
        put(folder / name, content)

    ffmpeg("-f", "lavfi", "-i", "sine=d=1", "-metadata", "R128_TRACK_GAIN=-3200",
           "-metadata", "R128_ALBUM_GAIN=0", folder / "R128.opus")
    write("Sound Check.mp3", id3v2((b"COMM", b"\0engiTunNORM\0" + SOUND_CHECK)) + sounds["mp3"])
    write("Apple.m4a", mp4_with(sounds["m4a"], atom("iTunNORM", SOUND_CHECK.decode()),
                                atom("rtng", b"\2", 21)))
    syllables = b"".join(text + b"\0" + struct.pack(">I", ms) for text, ms in (
        (b"Ra", 100), (b"in", 200), (b"\nfalls", 700)))
    write("SYLT.mp3", id3v2((b"USLT", b"\3eng\0plain"), (b"SYLT", b"\3deu\2\1\0" + syllables))
          + sounds["mp3"])
    write("Beside.flac", with_comments(sounds["flac"], {"lyrics": "inside"}))
    write("beside.LRC", "[00:00.10]Grüße\n[00:00.70]Ende".encode("utf-16"))
    write("Later.mp3", sounds["mp3"])
    (folder / "chapters").write_text(";FFMETADATA1\n" + "".join(
        f"[CHAPTER]\nTIMEBASE=1/1000\nSTART={each['startMs']}\nEND={each['startMs'] + 400}\n"
        f"title={each['title']}\n" for each in CHAPTERS))
    for name in ("Book.m4b", "Chapters.mp3", "Comments.opus", "Matroska.mka"):
        ffmpeg("-f", "lavfi", "-i", "sine=d=1", "-f", "ffmetadata", "-i", folder / "chapters",
               "-metadata", "artist=Reader", "-metadata", f"title={name.partition('.')[0]}",
               folder / name)
    write("Audiobooks/Saga/Part.mp3", sounds["mp3"])
    write("Genre.flac", with_comments(sounds["flac"], {"genre": "Hörbuch", "album": "Märchen"}))
    for year in (2010, 2024, 2005):
        write(f"Dated/{year}/{year}.flac", with_comments(sounds["flac"], {"album": f"Of {year}"}))
        modified = time.mktime((year, 6, 1, 12, 0, 0, 0, 0, 0))
        os.utime(folder / f"Dated/{year}/{year}.flac", (modified, modified))


class MusicTagsTest(Site):
    @classmethod
    def setUpClass(cls):
        cls.folder = cls.work / "media"
        cls.folder.mkdir()
        kinds = ("flac", "mp3", "m4a", "wv")
        ffmpeg("-f", "lavfi", "-i", "sine=d=1", *(word for kind in kinds for word in (
            "-bitexact", "-id3v2_version", "0", cls.work / f"a.{kind}")))
        cls.sounds = {kind: (cls.work / f"a.{kind}").read_bytes() for kind in kinds}
        cls.cover = jpeg("testsrc=s=320x240")
        write_formats(cls.folder, cls.sounds, cls.cover)
        write_others(cls.folder, cls.sounds)
        cls.site = ContentHome.serving(cls, cls.folder)
        cls.items = {item["title"]: item for item in cls.site.media_items()}
        assert len(cls.items) >= 20, list(cls.items)

    def listed(self, route):
        return [item["title"] for item in self.site.read(route)["items"]]

    def lyrics(self, item):
        status, _, body = self.site.get(item["lyricsUrl"])
        self.assertEqual(status, 200)
        return json.loads(body)

    def test_every_format_gives_picards_names(self):
        for title, more in (("Vorbis", CLASSICAL | PEOPLE), ("APE", CLASSICAL | PEOPLE),
                            ("ID3", CLASSICAL | PEOPLE), ("ASF", {}),
                            ("MP4", CLASSICAL | {"explicit": "explicit"})):
            with self.subTest(title):
                item = self.items[title]
                self.assertEqual(item["tags"], COMMON | more)
                self.assertEqual([item[name] for name in (
                    "artist", "albumArtist", "album", "track", "year", "rating", "replayGain")],
                    ["Ida Linde", "Die Erlen", "Suite", 3, 2004, 4,
                     {"trackGain": -7.5, "albumPeak": 0.75}])
                self.assertEqual([line["text"] for line in self.lyrics(item)["lines"]],
                                 ["Leaves fall", "", "in the wood"])
        self.assertEqual(self.listed("search?q=buyer"), [])

    def test_a_credit_leads_to_its_artist(self):
        credits = {each["role"]: each for each in self.items["ID3"]["artists"]}
        self.assertEqual(credits["performer"]["instrument"], "cello")
        composer = self.site.read(f"items/{credits['composer']['id']}")
        self.assertEqual((composer["sortName"], composer["roles"]), ("Esche, Clara", ["composer"]))

    def test_a_cover_is_whole_although_the_scan_reads_only_its_start(self):
        self.assertGreater(len(self.cover), 4096)
        self.assertEqual(self.site.get(self.items["ID3"]["artUrl"])[2], self.cover)
        self.assertAlmostEqual(self.items["ID3"]["bitrateKbps"], self.items["Later"]["bitrateKbps"],
                               delta=10)

    def test_r128_and_sound_check_become_replay_gain(self):
        self.assertEqual(self.items["R128"]["replayGain"], {"trackGain": -7.5, "albumGain": 5})
        for title in ("Sound Check", "Apple"):
            self.assertEqual(self.items[title]["replayGain"], {"trackGain": -10, "trackPeak": 0.5})
        self.assertNotIn("rating", self.items["Apple"])

    def test_timed_lyrics_and_those_beside_the_file_come_first(self):
        self.assertEqual(self.lyrics(self.items["SYLT"]), {
            "timed": True, "language": "deu",
            "lines": [{"startMs": 100, "text": "Rain"}, {"startMs": 700, "text": "falls"}]})
        self.assertEqual(self.lyrics(self.items["Beside"])["lines"],
                         [{"startMs": 100, "text": "Grüße"}, {"startMs": 700, "text": "Ende"}])

    def test_a_lyrics_file_may_come_change_and_go(self):
        beside = self.folder / "Later.lrc"
        beside.write_text("one")
        item = self.site.settle(tiles=False).item("Later")
        self.assertEqual(self.lyrics(item), {"timed": False, "lines": [{"text": "one"}]})
        beside.write_text("three")
        self.assertEqual(self.lyrics(item)["lines"], [{"text": "three"}])
        beside.unlink()
        self.assertNotIn("lyricsUrl", self.site.settle(tiles=False).item("Later"))
        self.assertEqual(self.lyrics(item)["lines"], [])

    def test_chapters_are_read_in_every_format(self):
        for title in ("Book", "Chapters", "Comments", "Matroska"):
            self.assertEqual(self.items[title]["chapters"], CHAPTERS, title)

    def test_audiobooks_are_known_by_extension_folder_and_genre(self):
        self.assertEqual(self.listed("views/audiobooks"), ["Book", "Märchen", "Saga"])
        self.assertEqual(set(self.listed("views/tracks")) - set(self.listed("views/songs")),
                         {"Book", "Genre", "Part"})

    def test_only_the_first_scan_dates_files_by_their_modification(self):
        self.assertEqual(self.listed("views/recent-albums")[-3:], ["Of 2024", "Of 2010", "Of 2005"])
        copy = self.folder / "Dated/old.part"
        copy.write_bytes(with_comments(self.sounds["flac"], {"album": "Old but new"}))
        os.utime(copy, (1e9, 1e9))
        copy.rename(copy.with_suffix(".flac"))
        self.site.settle(tiles=False)
        self.assertEqual(self.listed("views/recent-albums")[0], "Old but new")


if __name__ == "__main__":
    unittest.main()
