"""No order of a limited person makes an entry play that they may not see, on any output."""

import json


class LimitedOrderTests:
    """`call_output(phone, method, verb, body)` returns the status and the answer of the output's
    route. `queue_up(titles, **more)` plays as the owner. `HIDDEN` is a title that a person of
    `sign_in_limited` does not see, and `OPEN` are two that they do."""

    def assert_refused(self, phone, verb, **body):
        before = self.call_output(phone, "GET", "/queue", None)[1]
        is_edit = verb == "/queue"
        body = {"revision": before["revision"], **body} if is_edit else body or None
        status, answer = self.call_output(phone, "PUT" if is_edit else "POST", verb, body)
        self.assertEqual((status, answer.get("code")), (403, "not_allowed"), (verb, body))
        self.assertEqual(self.call_output(phone, "GET", "/queue", None)[1]["revision"],
                         before["revision"])

    def assert_obeyed(self, phone, verb):
        status, answer = self.call_output(phone, "POST", verb, None)
        self.assertEqual(status, 200, answer)

    def test_a_limited_person_cannot_bring_back_a_hidden_entry(self):
        ivy = self.sign_in_limited("Ivy")
        self.queue_up([self.HIDDEN, self.OPEN[0]], index=1)
        shown = self.call_output(ivy, "GET", "/queue", None)[1]["ids"][1]
        self.assert_refused(ivy, "/previous")
        for edit in ({"index": 0}, {"items": [""]}, {"items": [shown, ""]}, {"shuffle": True},
                     {"repeat": "all"}):
            self.assert_refused(ivy, "/queue", **edit)
        self.assert_obeyed(ivy, "/stop")

    def test_a_limited_person_cannot_skip_to_a_hidden_entry_or_resume_towards_one(self):
        jo = self.sign_in_limited("Jo")
        self.queue_up([*self.OPEN, self.HIDDEN])
        for verb in ("/next", "/pause", "/resume"):
            self.assert_obeyed(jo, verb)
        self.assert_refused(jo, "/next")
        self.queue_up([*self.OPEN, self.HIDDEN], paused=True)
        self.assert_refused(jo, "/resume")

    def test_a_limited_person_can_pause_a_hidden_entry_but_not_play_it(self):
        kim = self.sign_in_limited("Kim")
        self.queue_up([self.HIDDEN, self.OPEN[0]])
        self.assert_refused(kim, "/queue", repeat="one")
        self.assert_obeyed(kim, "/pause")
        self.assert_refused(kim, "/resume")
        self.assert_refused(kim, "/seek", positionMs=1000)
        self.assert_obeyed(kim, "/next")


class RendererOrderTests(LimitedOrderTests):
    """The same at a DLNA renderer, for a class that has `player_test.OutputTests`."""

    HIDDEN, OPEN = "Podcast", ("One", "Two")

    def sign_in_limited(self, name):
        self.home.ask("person", "add", name, "--folder", "Music")
        return self.home.sign_in(name)

    def queue_up(self, titles, **more):
        self.start_list(titles, resume=False, **more)

    def call_output(self, phone, method, verb, body):
        with self.open(self.path + verb, phone, method, body) as answer:
            return answer.status, json.load(answer)
