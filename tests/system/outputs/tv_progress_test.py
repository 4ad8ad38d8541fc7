"""Whose places, tracks and history it changes when something plays on the household's TV."""

import unittest

from cluster import wait_for
from ffmpeg_tools import make
from outputs.household_tv_site import HouseholdTvSite, make_library
from outputs.screen_site import ABILITIES
from outputs.tv_site import H264


def make_tracks(path, languages):
    """A film with a sound and a subtitle file for each of `languages`, which may be "und"."""
    maps = " ".join(f"-map 1 -metadata:s:a:{at} language={language}"
                    for at, language in enumerate(languages))
    make(path, ["color=s=32x32:r=1:d=100", "anullsrc=r=8000:cl=mono:d=100"],
         f"-map 0 {maps} {H264} -metadata comment={path.stem.replace(' ', '')}")
    for at, language in enumerate(languages):
        name = f"{path.stem}{'' if language == 'und' else '.' + language}.{('srt', 'vtt')[at]}"
        path.with_name(name).write_text(("1\n00:00:00,000 --> 00:00:09,000\nWords\n",
                                         "WEBVTT\n\n00:00.000 --> 00:09.000\nWords\n")[at])


class TvProgressTest(HouseholdTvSite):
    @staticmethod
    def make_media(media):
        make_library(media)
        for name, languages in (("Films/Babel (2006)", ("eng", "ger")),
                                ("Films/Babylon (2022)", ("eng", "ger")),
                                ("Films/Twins (1988)", ("eng", "eng")),
                                ("Mute/Mute S01E01", ("und", "und")),
                                ("Mute/Mute S01E02", ("und", "und"))):
            make_tracks(media / f"Open/{name}.mp4", languages)
        for part in (1, 2):
            make(media / f"Open/Saga/{part}.m4b", ["anullsrc=r=8000:cl=mono:d=600"],
                 f"-metadata title=Part{part} -metadata album=Saga -metadata track={part}")
        return media

    def setUp(self):
        self.tv, self.phone = self.add_tv(), self.new_phone("Ann")

    def new_phone(self, name):
        return self.sign_in_limited(f"{name} {self._testMethodName[-30:]}")

    def episodes(self, series):
        items = self.public.json(f"{self.api}/views/episodes", self.phone)["items"]
        return [each["id"] for each in sorted(items, key=lambda each: each["episode"])
                if each["series"] == series]

    def order(self, verb, phone=None, **body):
        return self.public.json(f"/api/v1/renderers/{self.tv.id}/{verb}", phone or self.phone,
                                "POST", body or None)

    def leave_at(self, position_ms, phone=None):
        self.order("seek", phone, positionMs=position_ms)
        self.order("stop", phone)

    def watch(self, item, position_ms):
        """The family watches at the TV."""
        self.lan.json(self.tv.path + "play", {}, "POST", {"item": item, "paused": True})
        self.leave_at(position_ms)

    def send(self, item, position_ms, phone=None):
        self.order("play", phone, home=self.home_id, item=item, paused=True)
        self.leave_at(position_ms, phone)

    def continued(self):
        items = self.lan.json(self.tv.path + "items?view=continue")["items"]
        return {each["id"]: each.get("positionMs") for each in items if each["kind"] != "container"}

    def history(self):
        entries = self.lan.json(self.tv.path + "history")["entries"]
        return {each["item"]["title"] for each in entries}

    def tracks_on_tv(self, item):
        self.lan.json(self.tv.path + "play", {}, "POST", {"item": item, "paused": True})
        now = self.public.json(f"/api/v1/renderers/{self.tv.id}", self.phone)
        return now["soundNumber"], now["subtitleNumber"]

    def choose_by_remote(self, sound, subtitles):
        for name, wish, number in (("sound", sound, "soundNumber"),
                                   ("subtitles", subtitles, "subtitleNumber")):
            self.tv.report(key="tracks", **{name: str(wish or "off")})
            wait_for(name, lambda key=number, want=wish:
                     (self.tv.orders["track"] or {}).get(key) == want)
        wait_for("the pause", lambda: self.tv.orders["paused"])
        self.order("stop")

    def tracks_on_phone(self, item):
        plan = self.public.json(f"{self.api}/items/{item}/playback", self.phone, "POST", ABILITIES)
        return plan["sound"]["track"], plan.get("subtitles", {}).get("track")

    def test_a_begun_work_keeps_the_familys_place(self):
        ferry, (first, second) = self.item("Ferry"), self.episodes("Shore")
        parts = (self.item("Part1"), self.item("Part2"))
        for own, sent in ((ferry, ferry), (first, second), parts):
            self.watch(own, 20_000)
            before = self.continued()
            self.send(sent, 60_000)
            self.assertEqual((before[own], self.continued()), (20_000, before))
            shown = self.public.json(f"{self.api}/items/{sent}", self.phone)
            self.assertEqual(shown["positionMs"], 60_000)

    def test_the_familys_music_stays_queued(self):
        self.watch(self.item("Dawn"), 20_000)
        self.send(self.item("Dusk"), 30_000)
        self.assertEqual(self.titles(self.tv, "view=queue"), ["Dawn"])

    def test_a_sent_work_is_followed_until_the_family_watches_it(self):
        ferry = self.item("Ferry")
        for position_ms in (20_000, 40_000):
            self.send(ferry, position_ms)
            self.assertEqual(self.continued(), {ferry: position_ms})
        self.watch(ferry, 50_000)
        self.send(ferry, 70_000)
        self.assertEqual(self.continued(), {ferry: 50_000})

    def test_what_was_sent_leaves_the_history_with_its_senders(self):
        self.watch(self.item("Babel"), 20_000)
        self.send(self.item("Twins"), 20_000, self.new_phone("Bob"))
        for title in ("Dawn", "Anchor", "Ferry"):
            self.send(self.item(title), 20_000)
        own = self.public.json(f"{self.api}/history", self.phone)["entries"]
        ferry = [each["id"] for each in own if each["item"]["title"] == "Ferry"]
        self.public.status(f"{self.api}/history/remove", self.phone, "POST", {"changes": ferry})
        self.assertEqual(self.history(), {"Babel", "Twins", "Dawn", "Anchor"})
        self.public.status(f"{self.api}/history", self.phone, "DELETE")
        self.assertEqual(self.history(), {"Babel", "Twins"})

    def test_the_tv_remembers_what_its_remote_has_chosen(self):
        first, second = self.episodes("Mute")
        for chosen_in, heard_in in ((first, second), (self.item("Twins"),) * 2,
                                    (self.item("Babel"), self.item("Babylon"))):
            self.assertEqual(self.tracks_on_tv(chosen_in)[0], 1)
            self.choose_by_remote(2, 2)
            self.assertEqual([self.tracks_on_tv(each) for each in (chosen_in, heard_in)],
                             [(2, 2)] * 2)
        self.choose_by_remote(1, 0)
        self.tv.__exit__()
        self.restart()
        self.tv = self.switch_on(self.tv)
        self.assertEqual([self.tracks_on_tv(self.item(title)) for title in ("Babylon", "Twins")],
                         [(1, 0), (2, 2)])

    def test_a_choice_in_a_sent_film_leaves_the_familys_languages(self):
        self.play_from(self.phone, self.tv, "Babel", paused=True)
        self.choose_by_remote(2, 2)
        self.assertEqual(self.tracks_on_phone(self.item("Babylon")), (1, 1))
        self.assertEqual([self.tracks_on_tv(self.item(title)) for title in ("Babel", "Babylon")],
                         [(2, 2), (1, 0)])

    def test_a_phones_choice_changes_only_what_it_names(self):
        twins = self.item("Twins")
        path = f"{self.api}/items/{twins}/tracks"
        for choice, tracks in (({"sound": 1}, (1, None)), ({"subtitle": 1}, (1, 1)),
                               ({"sound": 0}, (0, 1)), ({"forcedOnly": True}, (0, None))):
            self.public.json(path, self.phone, "PUT", choice)
            self.assertEqual(self.tracks_on_phone(twins), tracks)
        for bad in ({"sound": 2}, {"subtitle": 2}):
            self.assertEqual(self.public.status(path, self.phone, "PUT", bad), 400)


if __name__ == "__main__":
    unittest.main(verbosity=2)
