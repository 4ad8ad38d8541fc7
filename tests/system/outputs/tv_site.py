"""Films and songs that few devices play as they are, and a scripted renderer."""

import collections
import time
from xml.etree import ElementTree
from xml.sax.saxutils import escape

from ffmpeg_tools import make
from outputs import busy_tv
from outputs import upnp

H264 = "-c:v libx264 -preset ultrafast -pix_fmt yuv420p"
HEVC = "-c:v libx265 -preset ultrafast -x265-params log-level=none:pools=none -pix_fmt yuv420p10le"
DTS = "-c:a dca -strict -2 -ac 6"
GERMAN_HZ, ENGLISH_HZ = 600, 1000
FILES = 12


def make_library(media):
    picture, tone = "testsrc=s=160x90:r=5:d=1", "sine=r=48000:d=1"
    # It has a key frame every 10 s, and its second sound track is the default.
    make(media / "Rip.mkv", ["testsrc=s=160x90:r=5:d=30", f"sine={GERMAN_HZ}:r=48000:d=2",
                             f"sine={ENGLISH_HZ}:r=48000:d=2"],
         f"-map 0 -map 1 -map 2 {H264} -g 50 -sc_threshold 0 {DTS} -metadata:s:a:0 language=ger "
         "-metadata:s:a:1 language=eng -disposition:a:0 0 -disposition:a:1 default")
    for name, text in (("de", "Hallo"), ("en", "Hello"), ("en.forced", "Sign")):
        (media / f"Rip.{name}.srt").write_text(f"1\n00:00:25,000 --> 00:00:26,000\n{text}\n")
    make(media / "Deep.mkv", [picture, tone], f"{HEVC} -c:a ac3 -ac 6")
    make(media / "Anime.mkv", [picture, tone], f"{H264} -pix_fmt yuv420p10le -c:a aac")
    make(media / "Old.avi", [picture, tone], "-c:v mpeg4 -c:a mp2")
    make(media / "Studio.flac", ["sine=r=96000:d=1"])
    make(media / "Plain.flac", [tone])
    make(media / "Voice.opus", [tone])
    episode = make(media / "Shore/Season 1/Shore - S01E02 - Arrival.mp4", [picture], H264)
    for name in ("Shore/Season 1/Shore - S01E01 - Zero.mp4", "Pictures/VID_20230805_120000.mp4"):
        (media / name).parent.mkdir(exist_ok=True)
        (media / name).write_bytes(episode.read_bytes() + f"\0\0\0\x0cfree{name[:4]}".encode())
    for colour in ("red", "blue"):
        make(media / f"Pictures/Trip/{colour}.jpg", [f"color={colour}:s=64x48"], "-frames 1")


class ScriptedRenderer(busy_tv.StandIn):
    """A renderer on the loopback that fetches what it is told to play, and reports `clock`."""

    def __init__(self, name, model="Box", mimes=(), udn=None):
        self.name, self.model, self.mimes = name, model, mimes
        self.services = ["AVTransport", "RenderingControl", "ConnectionManager"]
        self.state, self.uri, self.item, self.body = "STOPPED", "", None, None
        self.volume, self.volume_max = 0, 100
        self.fetches, self.plays_to_ignore, self.delay = True, 0, 0
        self.seek_units, self.sought = ["REL_TIME"], None
        self.clock, self.play_mode = "0:00:01", "NORMAL"
        self.faults = {}
        self.calls = collections.Counter()
        super().__init__("127.0.0.1", f"uuid:{udn or name.replace(' ', '-')}")

    def describe(self, path):
        if path != "/":
            return ('<scpd xmlns="urn:schemas-upnp-org:service-1-0"><serviceStateTable>'
                    "<stateVariable><name>Volume</name><dataType>ui2</dataType><allowedValueRange>"
                    f"<minimum>0</minimum><maximum>{self.volume_max}</maximum></allowedValueRange>"
                    "</stateVariable></serviceStateTable></scpd>").encode()
        services = "".join(
            f"<service><serviceType>urn:schemas-upnp-org:service:{name}:1</serviceType>"
            f"<serviceId>urn:upnp-org:serviceId:{name}</serviceId><SCPDURL>/scpd</SCPDURL>"
            "<controlURL>/control</controlURL><eventSubURL>/events</eventSubURL></service>"
            for name in self.services)
        return ('<root xmlns="urn:schemas-upnp-org:device-1-0"><device>'
                f"<deviceType>{busy_tv.KIND}</deviceType><friendlyName>{self.name}</friendlyName>"
                f"<modelName>{escape(self.model)}</modelName><UDN>{self.udn}</UDN>"
                f"<serviceList>{services}</serviceList></device></root>").encode()

    def act(self, _, headers, body):
        kind, _, action = headers["SOAPAction"].strip('"').partition("#")
        given = {each.tag: each.text for each in ElementTree.fromstring(body).find("{*}Body")[0]}
        self.calls[action] += 1
        time.sleep(self.delay if action == "SetVolume" else 0)
        if action in self.faults or given.get("Unit", self.seek_units[0]) not in self.seek_units:
            return 500, busy_tv.FAULT.format(self.faults.get(action, 710)).encode()
        self.obey(action, given)
        outputs = {"CurrentTransportState": self.state, "CurrentTransportStatus": "OK",
                   "TrackURI": self.uri, "TrackDuration": "0:00:00", "RelTime": "NOT_IMPLEMENTED",
                   "AbsTime": self.clock, "PlayMode": self.play_mode, "CurrentVolume": self.volume,
                   "Sink": ",".join(f"http-get:*:{mime}:*" for mime in self.mimes)}
        return 200, upnp.envelope(kind, f"{action}Response", outputs)

    def obey(self, action, given):
        if action == "SetAVTransportURI":
            self.uri = given["CurrentURI"]
            self.item = upnp.Object(ElementTree.fromstring(given["CurrentURIMetaData"])[0])
        elif action == "Play" and self.calls["Play"] > self.plays_to_ignore:
            self.body = upnp.request(self.uri).body if self.fetches else None
            self.state = "STOPPED" if "image" in self.item.kind else "PLAYING"
        elif action == "Pause":
            self.state = "PAUSED_PLAYBACK"
        elif action == "Stop":
            self.state = "STOPPED"
        elif action == "Seek":
            self.sought = given["Target"]
        elif action == "SetPlayMode":
            self.play_mode = given["NewPlayMode"]
        elif "DesiredVolume" in given:
            self.volume = int(given["DesiredVolume"])
