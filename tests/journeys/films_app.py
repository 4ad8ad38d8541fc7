"""The web app in any browser: what a person taps there, and what they then see and hear."""

import json

from ffmpeg_tools import pitch_of
from machine import eventually
from sound_card import RATE_HZ

VIDEO = "document.querySelector('video')"

# Stricter than Safari: an element plays only if a tap has started or loaded it before.
STRICT_TAPS = """(() => {
  const media = HTMLMediaElement.prototype, { play, load } = media, tapped = new WeakSet();
  const note = (element) => window.event?.isTrusted && /click|keydown/.test(window.event.type)
                            && tapped.add(element);
  media.load = function () { note(this); load.call(this); };
  media.play = function () {
    note(this);
    return tapped.has(this) || this.muted
      ? play.call(this) : Promise.reject(new DOMException("Tap first", "NotAllowedError"));
  };
})()"""

# The colours are those of the left and the right half, and of the place of subtitles.
OUTPUT = f"""(video => {{
  if (!video || video.readyState < 2) return null;
  const canvas = document.createElement("canvas").getContext("2d");
  canvas.drawImage(video, 0, 0, 20, 20);
  const at = (x, y) => [...canvas.getImageData(x, y, 1, 1).data].slice(0, 3);
  const lines = [...video.textTracks].filter(({{ mode }}) => mode === "showing")
    .flatMap(({{ activeCues }}) => [...(activeCues ?? [])].map(({{ text }}) => text));
  return {{ time: video.currentTime, paused: video.paused, height: video.videoHeight, lines,
           left: at(5, 5), right: at(15, 5), low: at(10, 17) }};
}})({VIDEO})"""


def has_colour(found, expected):
    """Whether of red, green and blue, only the one with the index `expected` is bright."""
    return [value > 128 for value in found] == [each == expected for each in range(3)]


class App:
    """`browser` has `open`, `click`, `press` and `evaluate`, and plays on `card`."""

    def __init__(self, browser, card):
        self.browser, self.card = browser, card

    def go(self, screen):
        self.browser.evaluate(f"void (location.hash = '#/{screen}')")

    def tap(self, name, within="main"):
        """Taps the link or button of that name, or the card of that title."""
        self.browser.press("Shift")  # The player's controls hide until something happens.
        self.browser.click(f"//{within}//*[self::a or self::button][@aria-label='{name}' or "
                           f"normalize-space(.)='{name}' or .//*[@class='title']='{name}']")

    def choose(self, menu, group, name):
        self.tap(menu)
        self.browser.click(f"//dialog//fieldset[legend='{group}']//label[.//span='{name}']")
        self.tap("Close", "dialog")

    def texts(self, selector):
        return self.browser.evaluate(f"[...document.querySelectorAll({json.dumps(selector)})]"
                                     ".map(one => one.ariaLabel ?? one.textContent)")

    def shows(self, selector, expected):
        def check():
            assert (found := self.texts(selector)) == expected, (selector, found, expected)
        eventually(check)

    def holds(self, expression):
        def check():
            assert self.browser.evaluate(expression), expression
        eventually(check)

    def output(self, is_right=lambda _: True, **expected):
        """Waits until the film's output has the `expected` values, and returns it."""
        def check():
            found = self.browser.evaluate(OUTPUT)
            if found:
                heard = self.card.samples_from(self.card.sample_count() - RATE_HZ // 4)
                found["pitch"] = heard and pitch_of(heard, RATE_HZ)
            assert found and expected.items() <= found.items() and is_right(found), (
                found, expected, self.texts("main"))
            return found
        return eventually(check)

    def plays_from(self, seconds, **expected):
        """The first picture is that of `seconds`, and the film then moves on."""
        first = self.output(lambda found: found["time"] > 0, paused=False)["time"]
        assert seconds - 0.5 <= first < seconds + 10, (first, seconds)
        return self.output(lambda found: found["time"] > seconds + 1, **expected)

    def seek(self, seconds):
        self.browser.evaluate("(bar => { bar.value = " + str(seconds) + "; bar.dispatchEvent(new "
                              "Event('change')); })(document.querySelector('.watch .seek input'))")

    def plan(self):
        """What the app says of the picture, the sound and the subtitles."""
        self.tap("Playback")
        self.holds("!!document.querySelector('.plan dd')")
        reasons = self.texts(".plan dd")
        self.tap("Close", "dialog")
        return reasons
