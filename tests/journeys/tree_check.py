"""What a home must do wherever its tree is: scan, make thumbnails, and transcode in a sandbox."""

import re
import shlex
import wave
from pathlib import PurePosixPath

from ffmpeg_tools import decode, make, pitch_of, probe, samples_of
from home_api import OPENER, download
from library.catalogue.media_bytes import heic_from, tiff
from machine import eventually

LOGIN_LINK = r"Open (http://127\S+)\s"
GLIBC = r"(ld-linux.*|lib(c|m|mvec|dl|rt|pthread|resolv))\.so\.\d"
PROCESSES = """for each in /proc/[0-9]*; do
  case "$(readlink $each/exe)" in "$tree"/*)
    echo "program $(readlink $each/exe)"; cat $each/status $each/maps ;;
  esac
done 2>/dev/null; true"""
GREEN, BLUE = [False, True, False], [False, False, True]


def make_library(media):
    make(media / "tone.flac", ["sine=500:d=2"], "-metadata title=Tone")
    make(media / "film.mkv", ["color=blue:s=160x90:r=10:d=2"], "-c:v ffv1")
    frame = make(media / "frame.mp4", ["color=lime:s=96x64:r=1:d=1"],
                 "-c:v libx265 -x265-params log-level=none:info=0:pools=none -tag:v hvc1")
    (media / "photo.heic").write_bytes(heic_from(frame.read_bytes(), tiff({274: 6})))
    frame.unlink()
    # Its LPCM is far larger than all buffers, so a listener that does not read keeps its FFmpeg.
    with wave.open(str(media / "long.wav"), "wb") as long:
        long.setparams((1, 1, 8000, 0, "NONE", ""))
        long.writeframes(bytes(8000 * 600))
    return media


def colour_of(data):
    pixel = decode(data, "-frames:v 1 -s 1x1 -pix_fmt rgb24 -f rawvideo")
    return [value > 128 for value in pixel]


class TreeCheck:
    """`shell` runs a script as root on the home's machine, where the tree is at `tree`."""

    def __init__(self, api, shell, tree):
        self.api, self.tree = api, PurePosixPath(tree)
        self.shell = lambda script: shell(f"tree={shlex.quote(str(tree))}\n{script}")

    def find(self, word):
        return eventually(lambda: self.api.find(word))

    def assert_media_works(self, media):
        tone, film, photo = map(self.find, ("tone", "film", "photo"))
        assert (tone["title"], tone["durationMs"], film["durationMs"]) == ("Tone", 2000, 2000)
        assert download(tone["mediaUrl"]) == (media / "tone.flac").read_bytes()
        assert colour_of(download(photo["thumbnailUrl"])) == GREEN
        assert colour_of(download(film["thumbnailUrl"])) == BLUE
        assert "hearth-prober" in self.checked_processes()
        sound = download(tone["transcodeUrl"] + "?format=mp3")
        assert probe(sound)["audio"]["codec_name"] == "mp3"
        assert pitch_of(samples_of(sound)[4800:52800]) == 500
        picture = download(film["transcodeUrl"] + "?format=mpegts")
        assert (probe(picture)["video"]["codec_name"], colour_of(picture)) == ("h264", BLUE)
        with OPENER.open(self.find("long")["transcodeUrl"] + "?format=lpcm", timeout=30) as stream:
            assert stream.read(1)
            assert "ffmpeg" in self.checked_processes()

    def checked_processes(self):
        """The names of the tree's running programs. Decoders must have a seccomp filter, and all
        must take only glibc from outside the tree."""
        names = set()
        for process in re.split(r"^program ", self.shell(PROCESSES), flags=re.MULTILINE)[1:]:
            name = PurePosixPath(process.split("\n")[0]).name
            names.add(name)
            assert name not in ("ffmpeg", "hearth-prober") or "Seccomp:\t2" in process, name
            for code in map(PurePosixPath, re.findall(r" r-xp [^/\n]*(/.*)", process)):
                assert code.is_relative_to(self.tree) or re.fullmatch(GLIBC, code.name), code
        return names

    def assert_sandbox_hides(self, file):
        """FFmpeg reads `file`, but in the sandbox only as its standard input."""
        ffmpeg = '"$tree/libexec/ffmpeg" -nostdin -v error -i {} -f null - 2>&1'
        confined = f'"$tree/bin/hearth-sandbox" $$ {ffmpeg}'
        for command, said in ((ffmpeg.format(file), "(?m)^0$"),
                              (confined.format(f"/proc/self/fd/0 <{file}"), "(?m)^0$"),
                              (confined.format(file), "Permission denied")):
            printed = self.shell(f"{command}; echo $?")
            assert re.search(said, printed), (command, printed)
