"""Family members with only a phone, and what a revoked login has created."""

import json
import unittest

from access.family_site import FamilySite, make_song, titles
from harness import CONFLICT, NOT_FOUND, USAGE
from outputs.friends_lan import lan_phone


def status(phone, method, path, body=None):
    return phone.send(method, f"/api/v1/{phone.home}/{path}", body)[0]


def seen(phone, view):
    return phone.call("GET", f"{phone.home}/views/{view}")["items"]


class FamilyTest(FamilySite):
    def setUp(self):
        super().setUp()
        make_song(self.media / "Music/Kids/Rhyme.mp3", 300)
        make_song(self.media / "Music/Rock/Loud.mp3", 400)
        self.start()

    def test_each_person_has_their_own_data_and_manages_nothing(self):
        ann, ben, app = self.phone(), self.phone("--person", "Ben"), self.app("--person", "ben")
        loud = self.ids()["Loud"]
        hers = ann.call("POST", f"{ann.home}/playlists", {"name": "Hers", "items": [loud]})
        ben.call("POST", f"{ben.home}/playlists", {"name": "His", "items": [loud]})
        app("star", id=loud)
        self.start()
        self.assertEqual([titles(seen(phone, view)) for phone in (ann, ben)
                          for view in ("playlists", "favourites")],
                         [["Hers"], [], ["His"], ["Loud"]])
        self.assertEqual(status(ben, "DELETE", f"playlists/{hers['id']}"), 404)
        self.assertEqual(titles(app("getStarred2")["starred2"]["song"]), ["Loud"])
        session = ben.call("GET", "session")
        self.assertEqual((session["kind"], session["login"]["person"]), ("person", "Ben"))
        self.assertEqual([name for name, may in session["can"].items() if may],
                         ["screens", "scrobbling"])
        for request in (("GET", "logins"), ("GET", "links"), ("GET", "persons"), ("GET", "scan"),
                        ("POST", "rescan"), ("POST", "logins/invitations"),
                        ("POST", "links", {"item": loud}), ("POST", "persons", {"name": "Ben"}),
                        ("POST", "app-passwords", {"name": "x"}),
                        ("DELETE", f"logins/{ann.call('GET', 'session')['login']['id']}")):
            self.assertEqual(status(ben, *request), 403, request)
        exported = json.dumps(ben.call("GET", f"{ben.home}/personal"))
        self.assertIn('"Music/Rock/Loud.mp3"', exported)
        self.assertNotIn("Hers", exported)

        self.pc.run("person", "remove", "ben")
        self.assertEqual(status(ben, "GET", "items"), 401)
        self.assertEqual(app("ping")["status"], "failed")

    def test_a_limit_holds_at_once_and_follows_its_folder(self):
        ben = self.phone("--person", "Ben")
        urls = {track["title"]: track["mediaUrl"] for track in seen(ben, "tracks")}
        self.assertEqual(self.pc.run("person", "limit", "Ben", "--folder", "Music/Kids"),
                         "Ben sees only Music/Kids.")
        gone = make_song(self.media / "Music/Kids/Old/Gone.mp3", 500)
        self.rescan()
        ben.call("PUT", f"{ben.home}/items/{self.ids()['Gone']}/favourite")
        gone.unlink()
        self.rescan()
        (self.media / "Music/Kids").rename(self.media / "Children")
        self.rescan()
        self.assertEqual(titles(seen(ben, "favourites")), ["Gone?"])
        self.assertEqual(self.pc.run("person", "ls"), "Ben sees only Children.")
        self.assertEqual(titles(seen(ben, "tracks")), ["Rhyme"])
        self.assertEqual(ben.call("GET", f"{ben.home}/search?q=loud")["items"], [])
        self.assertEqual([ben.send("GET", urls[title])[0] for title in ("Rhyme", "Loud")],
                         [200, 404])
        self.assertEqual(self.pc.run("person", "limit", "Ben", "--folder", self.media / "Children"),
                         "Ben sees only Children.")
        self.pc.run("person", "limit", "Ben", "--everything")
        self.assertEqual(ben.send("GET", urls["Loud"])[0], 200)

    def test_mistakes_make_no_owner_and_no_person(self):
        self.pc.run("person", "add", "Ben", "--everything")
        self.pc.run("person", "add", "BEN", code=CONFLICT)
        self.pc.run("person", "limit", "Bne", code=NOT_FOUND)
        self.pc.run("person", "add", "Cy", "--folder", "Nowhere", code=NOT_FOUND)
        self.pc.run("person", "add", "Cy", "--folder", "Music/Rock/Loud.mp3", code=NOT_FOUND)
        self.pc.run("login", "invite", "--person", " ", code=USAGE)
        ann = self.phone()
        for body in ({"person": 7}, {"Person": "Ben"}, {"person": "Ben", "more": 1}):
            self.assertEqual(status(ann, "POST", "logins/invitations", body), 400, body)
        self.assertEqual([person["name"] for person in self.ask("person", "ls")], ["Ben"])

    def test_revoking_a_login_offers_to_end_what_it_created(self):
        stolen, own, second = self.phone(), self.phone(), lan_phone()
        second.sign_in(stolen.call("POST", f"{stolen.home}/logins/invitations")["url"])
        link = second.call("POST", f"{second.home}/links", {"item": self.ids()["Loud"]})
        login = stolen.call("GET", "session")["login"]["id"]
        said = self.pc.run("login", "revoke", login)
        self.assertIn('the link "Loud"', said)
        self.assertEqual(lan_phone().send("GET", link["mediaUrl"])[0], 200)
        self.pc.run(*said.split("`")[1].split()[1:])
        self.assertEqual(lan_phone().send("GET", link["mediaUrl"])[0], 404)
        self.assertEqual([status(phone, "GET", "items") for phone in (stolen, second, own)],
                         [401, 401, 200])


if __name__ == "__main__":
    unittest.main()
