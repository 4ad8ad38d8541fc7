"""What the program that made a folder hides stays hidden, and what only looks like it stays."""

import json
import unittest

from library.catalogue.disks import Opened
from library.catalogue.hidden_site import APPLE, TAKEOUT, HiddenSite, apple_database
from library.catalogue.media_bytes import tiff, with_app1
from library.films.evening_library import XMP, put
from library.personal.works_site import name_of


def takeout(**fields: object) -> str:
    return json.dumps({"photoTakenTime": {"timestamp": "1600000000"}, **fields})


# By the reason in the scan's summary: the program's own files, what it hides, and what stays.
PROGRAMS: dict[str, tuple[dict[str, str], list[str], list[str]]] = {
    "google_photos": (
        {f"{TAKEOUT}/Trash/IMG_2.jpg.json": takeout(trashed=True),
         f"{TAKEOUT}/Photos from 2020/IMG_3.jpg.supplemental-metadata.json":
             takeout(inLockedFolder=True),
         f"{TAKEOUT}/Photos from 2020/IMG_4.jpg.json": takeout(trashed=False, archived=True),
         f"{TAKEOUT}/Photos from 2020/IMG_20.HEIC.json": takeout(trashed=True),
         f"{TAKEOUT}/Locked Folder/IMG_21.jpg.json": '{"title": "IMG_21.jpg", "photoTa',
         "Takeout 2/Google Photos/Trash/IMG_5.jpg.json": takeout(description="trashed")},
        [f"{TAKEOUT}/Trash/IMG_2.jpg", f"{TAKEOUT}/Trash/IMG_2-edited.jpg",
         f"{TAKEOUT}/Trash/IMG_2.mp4", f"{TAKEOUT}/Photos from 2020/IMG_3.jpg",
         *(f"{TAKEOUT}/Photos from 2020/IMG_{edit}.jpg"
           for edit in ("3-編集済み", "3-modifie\u0301", "3-muokattu", "3-EFFECTS-edi",
                        "20-edited")),
         f"{TAKEOUT}/Locked Folder/IMG_21.jpg", f"{TAKEOUT}/Bin/IMG_22.jpg",
         "Locked Folder/IMG_23.jpg", "Export/Dossier verrouille\u0301/party.mp4",
         "Export/Google Foto's/Prullenbak/IMG_24.jpg",
         "Export/Google フォト/ゴミ箱/IMG_25.jpg"],
        [f"{TAKEOUT}/Photos from 2020/IMG_4.jpg", "Takeout 2/Google Photos/Trash/IMG_5.jpg",
         f"{TAKEOUT}/Photos from 2020/IMG_4-muokattu.jpg", f"{TAKEOUT}/Photos from 2020/IMG_30.jpg",
         "Export/Trash/IMG_26.jpg", "Export/Bin/Shore/1.flac"]),
    "jellyfin": (
        {"Films/Private/.ignore": "", "Films/Old/.ignore": "# not for the children\n",
         "Shows/.ignore": "*.avi\nspecials/\n", "Code/.ignore/notes.txt": "A folder of that name."},
        ["Films/Private/Salt (2010).mkv", "Films/Old/More/Sand (2012).mkv",
         "Shows/Tides/Tides S01E01.avi", "Shows/Tides/Specials/Tides S00E01.mkv"],
        ["Films/Fox (2015).mkv", "Shows/Tides/Tides S01E02.mkv", "Code/Logo study.jpg"]),
    "emby": ({"Emby/Drafts/.embyignore": "*\n"}, ["Emby/Drafts/Cut (2020).mkv"],
             ["Emby/Mill (2020).mkv"]),
    "plex": (
        {"Plex/.plexignore": "# mine\n*draft*\nUnsorted/*\n!Snow*\n", "Plex/New/.plexignore": ""},
        ["Plex/New/Snow Draft (2014).mkv", "Plex/Unsorted/Rain (2001).mkv"],
        ["Plex/Draft Days/Pines (2003).mkv", "Plex/New/Unsorted/Hail (2004).mkv"]),
    "navidrome": (
        {"Mixed/.ndignore": "", "Albums/.ndignore": "Demos/\n"},
        ["Mixed/Shore/1.flac", "Albums/Demos/Early/1.flac"],
        ["Mixed/Audiobooks/Saga/1.flac", "Mixed/Tale/Told.flac", "Mixed/IMG_6.jpg",
         "Mixed/Concert (1999).mkv", "Albums/Live/1.flac"]),
    "android": (
        {"Phone/WhatsApp/Sent/.nomedia": "/storage/emulated/0", "Phone/Media/.nomedia": "",
         "Phone/Android/data/notes.txt": "An app's own."},
        ["Phone/WhatsApp/Sent/IMG-20200101-WA0001.jpg", "Phone/WhatsApp/Sent/Sea front.jpg",
         "Phone/WhatsApp/Sent/2020/VID-20200101-WA0002.mp4", "Phone/Pictures/...vault/IMG_7.jpg",
         "Phone/WhatsApp/Sent/party.mp4", "Phone/Media/at the lake.mkv"],
        ["Phone/DCIM/Camera/IMG_8.jpg", "Phone/Media/Audiobooks/Saga/2.flac",
         "Phone/Media/Shore/2.flac", "Phone/Media/Shore/cover.jpg", "Phone/Media/Up (2009).mkv",
         "Phone/Media/Up (2009)-fanart.jpg", "Phone/Media/Reeds/poster.jpg",
         "Phone/Media/Movies/Heat.mp4", "Phone/Media/Dune (1984)/movie.mkv",
         "Phone/Media/Reeds/Season 1/Reeds S01E01.mkv", ".38 Special/IMG_9.jpg"]),
    "apple_photos": (
        {},
        [f"{APPLE}/resources/derivatives/A/ID_1_105_c.jpeg",
         f"{APPLE}/resources/derivatives/masters/A/ID_4_5005_c.jpeg",
         f"{APPLE}/scopes/syndication/originals/B/ID.jpeg",
         "Mac/iPhoto Library.photolibrary/Thumbnails/2012/IMG_10.jpg"],
        [f"{APPLE}/originals/A/ID.jpeg", "Mac/iPhoto Library.photolibrary/Masters/2012/IMG_10.jpg",
         "Prism/originals/IMG_27.jpg", "Prism/database/IMG_28.jpg",
         "Mac/resources/derivatives/IMG_11.jpg"]),
    "system": (
        {"Phone/WhatsApp/Media/.Statuses/.nomedia": ""},
        ["Phone/WhatsApp/Media/.Statuses/status.jpg", "Phone/DCIM/.globalTrash/IMG_12.jpg",
         "NAS/#recycle/IMG_13.jpg", "NAS/@eaDir/IMG_14.jpg/SYNOPHOTO_THUMB_XL.jpg",
         "NAS/@Recycle/IMG_15.jpg", "Pictures/.private/IMG_17.jpg", "Pictures/.2019 trip/a/b.mp4",
         "Pictures/.IMG_18.jpg", "Pictures/.../IMG_19.jpg", "Films/.private/Ash (2011).mkv",
         "Albums/.drafts/1.flac"],
        ["NAS/Recycle/IMG_16.jpg", "Albums/.38 Special/...Live/1.flac",
         "Albums/.38 Special/...Live/.folder.jpg", "Films/...And Justice for All (1979).mkv"]),
}


class ProgramsTest(HiddenSite):
    def test_each_programs_folder_shows_only_what_that_program_shows(self) -> None:
        for own, hidden, staying in PROGRAMS.values():
            for path, text in own.items():
                put(self.music / path, text)
            self.create(*hidden, *staying)
        apple_database(self.music / APPLE).close()
        self.pc.rescan()
        expected = {path for _, _, staying in PROGRAMS.values() for path in staying}
        self.assertEqual(self.listed(), expected)
        reasons = self.reasons()
        self.assertEqual(set(reasons) - {"not_media"}, set(PROGRAMS))
        for path, reason in (("Films/Private", "jellyfin"), ("Pictures/.private", "system")):
            self.assertIn({"path": str(self.music / path), "reason": reason},
                          self.pc.call("GET", "scan")["problems"])
        self.assertIn("artUrl", self.item("Phone/Media/Shore/2.flac"))
        self.assertIn("backdropUrl", self.item("Phone/Media/Up (2009).mkv"))
        (reeds,) = (one for one in self.pc.view("series") if "Reeds" in str(one))
        self.assertIn("posterUrl", reeds)

        # The verdicts are stored, so the next start opens none of these files.
        opened = Opened(self, *(self.music / path for _, hidden, _ in PROGRAMS.values()
                                for path in hidden))
        self.pc.up("--standalone", "--media", self.music).settle()
        self.assertEqual((self.listed(), self.reasons()), (expected, reasons))
        self.assertEqual(opened.names(), [])

    def test_marks_and_entries_return_when_the_marker_goes(self) -> None:
        markers = {"A/.ignore": "", "B/.ndignore": "", "C/.nomedia": "",
                   "D/IMG_2.jpg.json": takeout(trashed=True)}
        paths = ["A/Salt (2010).mkv", "B/1.flac", "C/IMG_1.jpg", "C/VID_0001.mp4", "D/IMG_2.jpg"]
        self.create(*paths)
        self.pc.rescan()
        items = [self.item(path) for path in paths]
        playlist = self.playlist(*items)
        for item in items:
            self.pc.call("PUT", f"items/{item['id']}/rating", {"rating": 4})
        self.pc.call("PUT", f"items/{items[0]['id']}/position", {"positionMs": 1500})
        for path, text in markers.items():
            put(self.music / path, text)
        self.pc.rescan()
        self.assertEqual(self.listed(), set())
        self.pc.up("--standalone", "--media", self.music).settle()
        for path in markers:
            (self.music / path).unlink()
        self.pc.settle()  # Only the watcher starts this scan.
        self.assertEqual(self.listed(), set(paths))
        entries = self.children(playlist)
        self.assertEqual([(each["id"], each["rating"]) for each in entries],
                         [(each["id"], 4) for each in items])
        self.assertEqual(entries[0]["positionMs"], 1500)

    def test_a_folder_that_the_owner_has_chosen_is_read(self) -> None:
        paths = ["Trash/IMG_1.jpg", "Trash/Shore/1.flac", "Trash/Salt (2010).mkv"]
        self.create(*paths, "Trash/Sand (2012).avi")
        for name, text in {".ignore": "", ".nomedia": "", ".ndignore": "**/*\n",
                           ".plexignore": "*\n*.avi\n",
                           "IMG_1.jpg.json": takeout(trashed=True)}.items():
            put(self.music / "Trash" / name, text)
        chosen = self.music / "Trash"
        (chosen / ".embyignore").symlink_to(self.work / "nowhere")
        self.pc.up("--standalone", "--media", chosen).settle()
        self.assertEqual(self.files(chosen), {self.music / path for path in paths})

    def test_the_nearest_ignore_file_above_a_media_folder_hides_all_but_everything(self) -> None:
        staying = ["A/B/C/Fox (2015).mkv", "A/B/C/Old/Private/Mill (2020).mkv"]
        self.create(*staying, "A/B/C/Sand (2012).avi", "A/B/C/Private/Salt (2010).mkv",
                    "A/B/C/Old/Drafts/Cut (2020).mkv")
        put(self.music / ".ignore", "Fox*\n")
        put(self.music / "A/.ignore", "*\n!*.nfo\nB/\nB/C/**\n*.avi\n/B/C/Private\ndrafts/\n")
        chosen = self.music / "A/B/C"
        self.pc.up("--standalone", "--media", chosen).settle()
        self.assertEqual(self.files(chosen), {self.music / path for path in staying})

    def test_an_ignore_file_in_the_users_own_folder_or_above_it_hides_nothing(self) -> None:
        self.create("ann/Music/Shore/1.flac")
        own = self.music / "ann"
        self.pc.environment["HOME"] = str(own)
        for folder in (self.music, own):
            put(folder / ".ignore", "*.flac\n")
        for chosen in (own / "Music", own):
            self.pc.up("--standalone", "--media", chosen).settle()
            self.assertEqual(self.files(chosen), {own / "Music/Shore/1.flac"})

    def test_navidromes_file_hides_playlists(self) -> None:
        self.create("Shore/1.flac", "Shore/Other/2.flac")
        for name in ("Mix.m3u", "Secret.m3u", "Old/Gone.m3u"):
            put(self.music / "Lists" / name, f"{self.music}/Shore/1.flac\n")
        put(self.music / "Lists/.ndignore", "Secret*\nOld/\n")
        self.pc.rescan()
        self.assertEqual(self.titles("playlists"), ["Mix"])

    def test_an_edit_and_its_original_are_one_shot_in_each_language(self) -> None:
        edits = ["-編集済み", "-editat", "-SMILE", "-MIX", "-modifié", "-modifie\u0301",
                 " (Edited)"]
        before = len(self.pc.view("photos"))
        for number, edit in enumerate(edits):
            self.create(f"Trip/IMG_{number}.jpg", f"Trip/IMG_{number}{edit}.jpg")
        self.pc.rescan()
        self.assertEqual(len(self.pc.view("photos")) - before, len(edits))

    def test_a_photo_of_another_suffix_does_not_take_the_date_of_its_namesake(self) -> None:
        self.create("Trip/Sea.jpg", "Trip/Sea-gull.jpg")
        put(self.music / "Trip/Sea.jpg.json", takeout())
        self.pc.rescan()
        self.assertEqual(["takenAt" in self.item(f"Trip/{name}.jpg")
                          for name in ("Sea", "Sea-gull")], [True, False])


class PhotoTextsTest(HiddenSite):
    def described(self, time: str, text: str = "", xmp: str = "") -> bytes:
        fields = {0x9003: time.encode(), **({0x010E: text.encode()} if text else {})}
        photo = with_app1(self.photos.jpeg, XMP + xmp.encode()) if xmp else self.photos.jpeg
        return with_app1(photo, b"Exif\0\0" + tiff(fields))

    def test_a_caption_is_shown_except_by_a_link_that_hides_the_place(self) -> None:
        time = "2021:05:01 10:00:00"
        xmp = ('<dc:description><rdf:Alt><rdf:li xml:lang="x-default">Tom &amp; Zo&#235;</rdf:li>'
               '<rdf:li xml:lang="de">Zwei</rdf:li></rdf:Alt></dc:description>')
        for number, photo in enumerate([
                self.described(time, "Grandma at the beach"), self.described(time, "Old", xmp),
                self.described(time, "OLYMPUS DIGITAL CAMERA"), self.described(time, "Older"),
                self.described(time, xmp="<rdf:Description dc:description=\"Ann's\"/>")]):
            put(self.music / f"Beach/IMG_{number}.jpg", photo)
        put(self.music / "Beach/IMG_3.jpg.json", takeout(description="Low tide"))
        self.pc.rescan()
        photos = [self.item(f"Beach/IMG_{number}.jpg") for number in range(5)]
        self.assertEqual([each.get("tags", {}).get("caption") for each in photos],
                         ["Grandma at the beach", "Tom & Zoë", None, "Low tide", "Ann's"])
        for originals in (True, False):
            link = self.link(photos[0]["id"], originals=originals)
            given = self.pc.at_public(f"/api/v1/shared/{name_of(link['url'])}")[2]
            self.assertEqual((b"IMG_0" in given, b"Grandma" in given), (True, originals))

    def test_a_redated_photo_stays_in_its_album_and_another_picture_stays_out(self) -> None:
        file = put(self.music / "Beach/IMG_1.jpg", self.described("2001:05:01 10:00:00"))
        self.pc.rescan()
        album = self.playlist(self.item("Beach/IMG_1.jpg"))
        self.pc.rescan()
        keywords = f"<dc:subject>{'sand ' * 1200}</dc:subject>"
        other = self.photos.taken("2022:06:01 10:00:00")[:-4] + bytes(2) + b"\xff\xd9"
        for photo, is_in_album in ((self.described("2021:05:01 10:00:00", xmp=keywords), True),
                                   (other, False)):
            file.write_bytes(photo)
            self.pc.rescan()
            entries = self.children(album)
            present = [each["id"] for each in entries if not each.get("missing")]
            self.assertEqual(present == [self.item("Beach/IMG_1.jpg")["id"]], is_in_album, entries)


class HomeFolderTest(HiddenSite):
    """A home folder is a media folder. What its desktop hides is not offered."""

    def photo_names(self) -> list[str]:
        return [each["fileName"] for each in self.pc.view("photos")]

    def test_wastebaskets_and_the_folders_of_programs_are_skipped(self) -> None:
        shown = ["Pictures/Bay.jpg", "Pictures/Trash/Litter.jpg"]
        hidden = [".local/share/Trash/files/Deleted.jpg", ".cache/mail/Attachment.jpg",
                  ".var/app/chat/Sticker.jpg", ".face.jpg", "Pictures/.best/Reef.jpg",
                  "Disk/.Trash-1000/files/Binned.jpg", "Disk/.Trash/1000/files/Shared.jpg",
                  "Data/Trash/files/Elsewhere.jpg"]
        paths = [f"ann/{path}" for path in shown + hidden]
        self.create(*paths)
        for folder in (self.music / "ann", self.music):
            self.pc.up("--standalone", "--media", folder).settle()
            self.assertEqual(set(map(name_of, paths)) & set(self.photo_names()),
                             set(map(name_of, shown)))

    def test_a_folder_that_is_chosen_by_name_is_read_and_has_its_marks_again(self) -> None:
        self.create("Bay.jpg", "secret/Ring.jpg")
        self.pc.rescan()
        ring = self.item("secret/Ring.jpg")
        album = self.playlist(ring)
        self.mark(ring["id"], "rating", {"rating": 4})
        self.move("secret", ".secret")
        self.assertEqual(self.photo_names(), ["Bay.jpg"])
        self.pc.up("--standalone", "--media", self.music, "--media", self.music / ".secret")
        photos = {each["fileName"]: each for each in self.pc.settle().rescan().view("photos")}
        self.assertEqual(photos["Ring.jpg"].get("rating"), 4)
        (entry,) = self.children(album)
        self.assertEqual((entry["fileName"], entry.get("missing")), ("Ring.jpg", None))


if __name__ == "__main__":
    unittest.main(verbosity=2)
