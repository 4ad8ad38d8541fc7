"""Skips and starts at drawn places of films with open GOPs, in the app and on the TV's page."""

import collections
import dataclasses
import random

from films_app import VIDEO, App
from library.films.gop_films import CASES
from machine import eventually, step
from suite import PATIENCE, sweep

LENGTH_S = 200
# A browser could play the last one's file as it is.
FILMS = [*(dataclasses.replace(film, sound="ac3", length=LENGTH_S) for film in CASES[:3]),
         dataclasses.replace(CASES[0], name="Plain", container="mp4", sound="aac", length=LENGTH_S)]
MOVES = sweep(40, 200)

# The player's recovery hides failures from a viewer, so they are counted where they happen.
COUNT = """(() => {
  window.seen = [];
  for (const name of ["error", "loadstart"])
    document.addEventListener(name, ({ target }) =>
      target.localName === "video" && seen.push(name), true);
  new PerformanceObserver((list) => list.getEntries().forEach(({ name }) =>
    /segment\\./.test(name) && !/copy=(picture|both)/.test(name) && seen.push("conversion"))
  ).observe({ type: "resource" });
})()"""


def lands(browser, seconds):
    """Waits until the film plays just after `seconds`, and returns what has happened meanwhile."""
    return browser.evaluate(f"""new Promise((settle) => {{
      const began = Date.now();
      const timer = setInterval(() => {{
        const video = {VIDEO}, after = video?.currentTime - {seconds};
        const isLate = Date.now() - began > {PATIENCE * 200};
        if (isLate) seen.push("stall");
        else if (!(after > 0.1 && after < 4 && video.readyState > 2 && !video.seeking)) return;
        clearInterval(timer);
        settle(seen.splice(0));
      }}, 30);
    }})""")


def move_about(api, browser, start, skip):
    """`start` takes an item and a place in seconds, and `skip` a place."""
    chance, faults = random.Random(93), collections.Counter()
    browser.evaluate(COUNT)
    for film in FILMS:
        item, place = api.find(film.name), None
        for _ in range(MOVES // len(FILMS)):
            # Most skips stay within what the browser has buffered.
            jump = chance.choice([10, 10, 10, 30, -10, -10, chance.uniform(20, LENGTH_S - 20)])
            is_start = place is None or chance.random() < 0.15
            place = round(((place or 0) + jump + chance.random()) % (LENGTH_S - 10), 2)
            if is_start:
                start(item, place := int(place))
            else:
                skip(place)
            seen = collections.Counter(lands(browser, place))
            seen["loadstart"] -= is_start
            faults.update({(film.name, name): count for name, count in seen.items() if count > 0})
    assert not faults, dict(faults)


def in_app(api, browser):
    app = App(browser, None)

    def start(item, seconds):
        app.go("films")
        app.holds(f"!{VIDEO}")
        app.go(f"watch/{item['id']}?from={seconds}")

    with step(f"{MOVES} skips and starts land in the app"):
        browser.open(api.link)
        app.holds("!!document.querySelector('.shelf')")
        browser.click("//main//h2")  # It may play sound from now on.
        move_about(api, browser, start, app.seek)


def on_tv(api, browser):
    def code():
        assert (text := browser.evaluate("document.getElementById('code').textContent"))
        return text

    def order(verb, seconds, **more):
        api.request(f"renderers/{screen}/{verb}", "POST",
                    {"positionMs": round(seconds * 1000), **more})

    with step(f"{MOVES} skips and starts land on the TV's page"):
        browser.open(f"{api.url}/tv")
        screen = api.request("screens", "POST", {"code": eventually(code)})["id"]
        browser.press("Shift")
        move_about(api, browser,
                   lambda item, seconds: order("play", seconds, home=api.home, item=item["id"]),
                   lambda seconds: order("seek", seconds))
