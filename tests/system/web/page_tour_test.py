"""A tour of every screen and menu of the web app. web/tests/tour.test.ts finds them by itself."""

import unittest

from ffmpeg_tools import make, output_of
from harness import run_steps
from library.films.evening_library import CUES, QUICK, Photos, put
from web.page_site import PageSite, needs_lan

# All names are Greek, so that a Latin word on the screen is the app's own. One search finds all.
WORD = "Νησί"
ALBUMS = {"Λιμάνι": ["Άγκυρα", "Κύμα", "Φάρος" + "ς" * 40],
          "Λιβάδι": ["Δέντρο", "على الشط!"]}
BACKGROUND, FOLDER = f"{WORD} Βοή", "Ράφι"
CHAPTERS = ";FFMETADATA1\n" + "".join(
    f"[CHAPTER]\nTIMEBASE=1/1\nSTART={start}\nEND={start + 300}\ntitle={title}\n"
    for start, title in ((0, "Αρχή"), (300, "Τέλος")))


def make_library(media, work):
    """One item of each kind. All are so long that none ends by itself on a slow machine."""
    # A longer song would keep its place, and so reorder the lists of what was played.
    song, book = (make(work / f"{seconds}.flac", [f"anullsrc=r=8000:cl=mono:d={seconds}"],
                       "-frame_size 16384") for seconds in (590, 3600))
    film = make(work / "film.mp4", ["color=teal:s=64x36:r=1:d=600"], f"{QUICK} -g 10")
    chapters = ["-i", put(work / "chapters.txt", CHAPTERS), "-map_chapters", "1"]

    def copy(source, name, *options, **tags):
        words = [word for key, value in tags.items() for word in ("-metadata", f"{key}={value}")]
        path = put(media / name, "")
        output_of(["ffmpeg", "-v", "error", "-y", "-i", source, *options, "-c", "copy", *words,
                   path])
        return path

    for shelf, (album, titles) in enumerate(ALBUMS.items(), 1):
        for number, title in enumerate(titles, 1):
            track = copy(song, f"{FOLDER}/Θήκη {shelf}/{number}.flac",
                         title=f"{WORD} {title}", album=f"{WORD} {album}",
                         artist=f"{WORD} Χορός", composer="Μίκης", genre="Λαϊκά",
                         track=number)
            put(track.with_suffix(".lrc"), "[00:01.00]Λόγια\n")
    put(media / FOLDER / f"{WORD} Κασέτα.m3u", "Θήκη 2/1.flac\nΘήκη 1/2.flac\n")
    copy(book, "Βιβλία/1/1.flac", title=BACKGROUND, album="Θόρυβος",
         artist="Όμηρος", releasetype="audiobook")
    for number in (1, 2):
        copy(book, f"Βιβλία/2/{number}.flac", title=f"{WORD} Ραψωδία {number}",
             album=f"{WORD} Οδύσσεια", artist="Όμηρος", releasetype="audiobook",
             track=number)
        series = f"{WORD} Άμπωτη"
        episode = copy(film, f"Σειρές/{series}/{series} S01E0{number}.mp4", *chapters,
                       comment=number)
        put(episode.with_suffix(".en.srt"), CUES)
    copy(film, f"Ταινίες/{WORD} Αλάτι (2010).mp4", *chapters)
    copy(film, f"Διακοπές/{WORD} Βουτιά.mp4", creation_time="2021-05-02T10:00:00Z",
         location="+47.1+008.5/")
    photos = Photos(work)
    for day, name in enumerate(("Άμμος", "Βράχος", "Γλάρος"), 3):
        taken = photos.taken(f"2021:05:0{day} 10:00:00")
        put(media / f"Διακοπές/{WORD} {name}.jpg", taken)
    put(media / f"Διακοπές/{WORD} Άμμος.dng", photos.raw("2021:05:03 10:00:00"))


@needs_lan
class TourTest(PageSite):
    def test_every_screen_and_menu(self):
        make_library(self.work / "Media", self.work)
        home = self.settled_home("--lan", "lo", "--name", "Σπίτι")
        home.ask("person", "add", "Νίκος", "--folder", f"{FOLDER}/Θήκη 1",
                 "--folder", "Βιβλία", "--folder", "Ταινίες")
        run_steps("tour", login=home.link, word=WORD, background=BACKGROUND)


if __name__ == "__main__":
    unittest.main(verbosity=2)
