"""The library of the films journey. Every language has its own tone, and every third of an episode
its own colour, so that what a player puts out tells the track and the place."""

from ffmpeg_tools import make, output_of
from library.catalogue.media_bytes import heic_from, tiff, with_app1
from library.films.picture_subtitles import write_pgs

SERIES, FILM, HDR_FILM, HEAVY_FILM = "Harbour Lights", "Red Desert", "Northern Sun", "Long Haul"
DISC_FILM = "Stone Bridge"
EPISODES = ["Pilot", "The Storm", "Low Tide"]
PLOT = "A pilot returns to the harbour of her childhood, and finds the lighthouse dark."
# Kodi keeps no position in the first three minutes.
EPISODE_S = 600
# English is the second track, and the default one.
TONES_HZ = {"rus": 300, "eng": 1000, "ger": 600}
RED, GREEN, BLUE = range(3)
FORCED_LINE = "Wer da?"
PHOTOS = 60
H264 = "-c:v libx264 -preset ultrafast -pix_fmt yuv420p"
X265 = "log-level=none:info=0:pools=none"


def colour_at(seconds):
    """The index of an episode's colour in an RGB triple."""
    return int(seconds * 3 // EPISODE_S)


def line_at(language, seconds):
    """What an episode's full subtitles say."""
    return f"{language} minute {int(seconds // 60)}"


def write_srt(path, text_at):
    """One cue for each minute of an episode."""
    path.write_text("".join(
        f"{at + 1}\n00:{at:02}:00,000 --> 00:{at:02}:59,900\n{text_at(at * 60)}\n\n"
        for at in range(EPISODE_S // 60)))
    return path


def write_nfo(path, root, **fields):
    body = "".join(f"<{name}>{text}</{name}>" for name, text in fields.items())
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f'<?xml version="1.0" encoding="UTF-8"?><{root}>{body}</{root}>')


def make_poster(path, colour):
    make(path, [f"gradients=s=400x600:c0={colour}:c1=black:x0=200:y0=0:x1=200:y1=599"], "-frames 1")


def make_pilot(path, work):
    """H.264 with AC-3 in Matroska, so a browser needs the sound converted but not the picture."""
    third = EPISODE_S // 3
    picture = (f"color=red:s=160x90:r=5:d={EPISODE_S},drawbox=c=lime:t=fill:enable='gte(t,{third})'"
               f",drawbox=c=blue:t=fill:enable='gte(t,{2 * third})'")
    tones = [f"sine={hz}:r=32000:d={EPISODE_S}" for hz in TONES_HZ.values()]
    plain = make(work / "plain.mkv", [picture, *tones],
                 f"-map 0 -map 1 -map 2 -map 3 {H264} -g 15 -c:a ac3_fixed -b:a 32k")
    subtitles = [("eng", "0", lambda at: line_at("eng", at)),
                 ("ger", "forced", lambda _: FORCED_LINE),
                 ("ger", "0", lambda at: line_at("ger", at))]
    inputs, options = ["-i", plain], "-map 0 -c copy"
    for at, language in enumerate(TONES_HZ):
        options += (f" -metadata:s:a:{at} language={language}"
                    f" -disposition:a:{at} {'default' if language == 'eng' else 0}")
    for at, (language, disposition, text_at) in enumerate(subtitles):
        inputs += ["-i", write_srt(work / f"{at}.srt", text_at)]
        options += (f" -map {at + 1} -metadata:s:s:{at} language={language}"
                    f" -disposition:s:{at} {disposition}")
    output_of(["ffmpeg", "-v", "error", *inputs, *options.split(), "-default_mode", "passthrough",
               path])


def make_series(media, work):
    folder = media / f"Series/{SERIES} (2020)"
    write_nfo(folder / "tvshow.nfo", "tvshow", title=SERIES, year=2020, plot=PLOT)
    make_poster(folder / "poster.jpg", "teal")
    paths = [folder / f"Season 0{season}/{SERIES} (2020) - S0{season}E0{number} - {title}.mkv"
             for (season, number), title in zip([(1, 1), (1, 2), (2, 1)], EPISODES, strict=True)]
    for at, path in enumerate(paths):
        write_nfo(path.with_suffix(".nfo"), "episodedetails", title=EPISODES[at],
                  plot=f"The harbour wakes to day {at + 1}, and a boat is missing.")
        if at == 0:
            make_pilot(path, work)
        else:
            output_of(["ffmpeg", "-v", "error", "-i", paths[0], "-map", "0", "-c", "copy",
                       "-default_mode", "passthrough", path])


def make_films(media, work):
    folder = media / f"Films/{FILM} (2021)"
    film = make(folder / "Red.Desert.2021.1080p.BluRay.x264.AAC-GRP.mp4",
                [f"color=red:s=160x90:r=2:d={EPISODE_S}", f"sine=r=8000:d={EPISODE_S}"],
                f"{H264} -g 10 -b:a 8k -aac_coder fast -movflags +faststart")
    write_nfo(film.with_suffix(".nfo"), "movie", title=FILM, year=2021, genre="Drama",
              plot="Two surveyors cross a desert that no map shows, with water for one.")
    write_srt(film.with_suffix(".en.srt"), lambda at: line_at("eng", at))
    write_srt(film.with_suffix(".en.forced.srt"), lambda _: FORCED_LINE)
    make_poster(folder / "poster.jpg", "orangered")
    for extra in (f"{FILM}-trailer.mp4", "Extras/Making of.mp4"):
        make(folder / extra, ["testsrc=s=160x90:r=5:d=2"], H264)
    # The left half is white and the right half red, both at the level of HDR's reference white.
    make(media / f"Films/{HDR_FILM} (2022).mkv",
         ["color=white:s=160x90:r=2:d=30,drawbox=80:0:80:90:red:fill,format=gbrp,"
          "zscale=tin=bt709:pin=bt709:t=smpte2084:p=bt2020:m=bt2020nc:r=tv:npl=203,"
          "format=yuv420p10le"],
         f"-c:v libx265 -preset ultrafast -x265-params {X265} -color_primaries bt2020 "
         "-color_trc smpte2084 -colorspace bt2020nc")
    disc = make(work / "disc.mkv", ["color=blue:s=160x90:r=5:d=60"], f"{H264} -g 15")
    output_of(["ffmpeg", "-v", "error", "-i", disc, "-i", write_pgs(work / "fr.sup", [(1, 59)]),
               *"-map 0 -map 1 -c copy -metadata:s:s language=fre".split(),
               media / f"Films/{DISC_FILM} (1999).mkv"])
    # Filler data makes it 8 Mbit/s.
    make(media / f"Films/{HEAVY_FILM} (2019).mp4", ["color=blue:s=1280x720:r=2:d=60"],
         f"{H264} -g 4 -b:v 8M -minrate 8M -maxrate 8M -bufsize 8M -x264-params nal-hrd=cbr "
         "-movflags +faststart")


def make_photos(media, work):
    """A month of photos, and in the next one a clip, a Live Photo and a photo of 3000 pixels."""
    def dated(jpeg, time):
        return with_app1(jpeg, b"Exif\0\0" + tiff({0x9003: time.encode()}))

    folder = media / "Pictures"
    large = make(folder / "Panorama.jpg", ["testsrc2=s=3000x2000"], "-frames 1")
    large.write_bytes(dated(large.read_bytes(), "2023:08:20 12:00:00"))
    small = make(work / "small.jpg", ["testsrc2=s=160x120"], "-frames 1").read_bytes()
    for number in range(PHOTOS):
        photo = dated(small, f"2023:07:01 12:{number:02}:00")
        (folder / f"IMG_1{number:03}.jpg").write_bytes(photo)
    frame = make(work / "frame.mp4", ["color=lime:s=96x64:r=1:d=1"],
                 f"-c:v libx265 -x265-params {X265} -tag:v hvc1")
    (folder / "IMG_2001.HEIC").write_bytes(
        heic_from(frame.read_bytes(), tiff({0x9003: b"2023:08:10 12:00:00"})))
    make(folder / "IMG_2001.MOV", ["color=blue:s=96x64:r=10:d=3"],
         f"{H264} -metadata creation_time=2023-08-10T12:00:00Z")
    make(folder / "VID_20230805_120000.mp4", ["color=red:s=160x90:r=10:d=8"], H264)


def make_library(work):
    media = work / "Media"
    make_series(media, work)
    make_films(media, work)
    make_photos(media, work)
    return media
