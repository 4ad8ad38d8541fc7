"""Plays the generator's most awkward films to their ends in the app, with seeks."""

from films_app import VIDEO, App
from library.films.awkward_check import NEAR_S
from library.films.awkward_films import BARS, CASES, FIRST_NUMBER, film_of
from machine import eventually, step

KNOWN = ("LateSound", "Jump", "Still", "ShortSound", "ShortPicture", "OpenGop")
STILLS_AMONG_B_FRAMES = (16, 32, 141)

# Notes the time and the number of each frame that is shown, and each failure of the decoder.
WATCH = f"""(() => {{
  const canvas = document.createElement("canvas").getContext("2d", {{ willReadFrequently: true }});
  Object.assign(window, {{ shown: [], failures: [] }});
  document.addEventListener("error", ({{ target }}) =>
    target.error && failures.push(target.error.message), true);
  const note = (video) => video.requestVideoFrameCallback(() => {{
    note(video);
    if (video.readyState < 2) return;
    // On a busy machine the element is already past the frame that the callback names.
    const frame = new VideoFrame(video);
    canvas.drawImage(frame, 0, 0, {BARS} * 8, 8);
    let number = 0;
    for (let bar = {BARS} - 2; bar >= 0; bar -= 1) {{
      const isLit = canvas.getImageData(bar * 8 + 4, 4, 1, 1).data[1] > 128;
      number = number * 2 + ((number & 1) ^ isLit);
    }}
    shown.push([frame.timestamp / 1e6, number]);
    frame.close();
  }});
  document.addEventListener("loadstart", ({{ target }}) => note(target),
                            {{ capture: true, once: true }});
}})()"""


def most_awkward():
    """Ten of 300 seeds, at most three in one container, and the known cases."""
    chosen = []
    for film in sorted(map(film_of, range(1, 301)), key=lambda film: -film.awkwardness):
        if len(chosen) < 10 and sum(each.container == film.container for each in chosen) < 3:
            chosen.append(film)
    return chosen + [CASES[name] for name in KNOWN] + [*map(film_of, STILLS_AMONG_B_FRAMES)]


def passes(app, start, end):
    def check():
        time = app.browser.evaluate(f"{VIDEO}?.currentTime ?? -1")
        assert start < time < end, (time, start, app.texts("main"))
    eventually(check)


def play(app, item, film):
    """It begins near the end, so that the first seek leaves what the browser has buffered."""
    late, early = round(film.length * 0.8), round(film.length * 0.3)
    app.browser.evaluate("void (shown.length = failures.length = 0)")
    app.go(f"watch/{item['id']}?from={late}")
    passes(app, late + 0.5, film.length + 1)
    app.seek(early)
    passes(app, early + 1, late)
    app.seek(0)
    passes(app, 0, early)
    app.holds(f"{VIDEO}.ended")
    end = app.browser.evaluate(f"{VIDEO}.currentTime")
    assert abs(end - film.length) < 2 * NEAR_S, f"it ends at {end} s"
    assert not (failures := app.browser.evaluate("failures")), failures
    shown = [(time, film.times.get(number)) for time, number in app.browser.evaluate("shown")
             if number >= FIRST_NUMBER]
    for time, due in shown:
        # Where the film has no picture, the frame before stands in, or else its first one.
        is_still = due is not None and (due < time or due == min(film.times.values())) and any(
            start - NEAR_S < time < end + NEAR_S for start, end in film.no_picture)
        assert due is not None and (is_still or abs(time - due) < NEAR_S), (
            f"at {time} s it shows the frame of {due} s")
    assert max(due for _, due in shown) > max(film.times.values()) - 1, f"it ends on {shown[-1]}"
    if film.name == "OpenGop":
        assert app.plan()[0].startswith("Copied. ")


def play_all(api, browser, films):
    app = App(browser, None)
    browser.open(api.link)
    app.holds("!!document.querySelector('.shelf')")
    browser.evaluate(WATCH)
    failed = []
    for film in films:
        item = next(each for each in api.search(film.name) if each["fileName"] == film.file_name)
        try:
            with step(f"It plays to its end: {film}"):
                play(app, item, film)
        except AssertionError as failure:
            print(f"FAILED: {failure}", flush=True)
            failed.append(film.name)
        app.go("films")
        app.holds(f"!{VIDEO}")
    assert not failed, failed
