"""What a host program learns of its home, and how it brings a revoked one back."""

import json
import re
import shutil
import socket
import unittest
import urllib.error
from pathlib import Path

import host_program as c
from harness import Phone
from home_api import HomeApi, download
from host_site import HostTest
from household import MEDIA, TRACK
from machine import eventually, run
from outputs import upnp

FILM = MEDIA / "Films/Upright.mp4"


def invited_phone(api, **holder):
    """A browser at the home's address in its own network."""
    invitation = api.request(f"homes/{api.home}/logins/invitations", "POST", holder)["url"]
    return Phone.invited(invitation, "Pixel")


def media_url(phone, item):
    return phone.at_home("GET", f"items/{item['id']}")["mediaUrl"]


def findings(api):
    return {each["check"]: each["detail"] for each in api.request("manage/health")["findings"]}


def titles(api, view):
    return [item["title"] for item in api.call(f"views/{view}")["items"]]


class WatchTest(HostTest):
    def assert_refused(self, status, call, *arguments):
        with self.assertRaises(urllib.error.HTTPError) as refusal:
            call(*arguments)
        self.assertEqual(refusal.exception.code, status)
        return json.load(refusal.exception)

    def start_for_phones(self):
        self.home.call("set", "home.lan", "lo")
        return self.home.start()

    def serve(self, name="server", address="127.0.0.1"):
        return self.machine(name).start(
            "serve", "--data", "data", "--public", address, until=r"(hearth://\S+)\n")[1]

    def join(self, *words):
        """Returns the API, the event, and the file of a recovery key if one was named."""
        self.home.call("join", *words)
        key = None
        while (event := self.home.event()).type != "joined":
            self.assertFalse(event.error, event)
            key = Path(event.value) if event.type == "recovery_key" else key
            if event.type == "pairing_code":
                self.pc.hearth("pair", event.value, "--yes", "--data", "data/manager")
        self.home.wait_for("online")
        return HomeApi(self.home.status().link), event, key

    def revoke(self, api):
        self.pc.hearth("device", "revoke", api.home, "--data", "data/manager")
        self.assertIn("join again", self.home.wait_for("warning", "account").message)
        self.assertEqual(self.home.status().membership, "revoked")
        self.assertIn("account", findings(api))

    def test_the_host_and_the_owner_see_who_plays_and_only_the_owners_item(self):
        api = self.start_for_phones()
        track = api.find("dawn")
        api.request(f"homes/{api.home}/persons", "POST", {"name": "Mia", "everything": True})
        own, mia = invited_phone(api, owner=True), invited_phone(api, person="Mia")
        self.assertEqual(self.home.wait_for("changed", "/logins").value,
                         f"/api/v1/homes/{api.home}/logins")
        link = api.request(f"homes/{api.home}/links", "POST", {"item": track["id"]})
        self.assertEqual(own.send("HEAD", media_url(own, track))[0], 200)
        self.assertEqual(api.call("activity"), {"plays": []})
        stored = {file: file.stat().st_size for file in (self.pc.folder / "data/log").iterdir()}
        own.fetch(media_url(own, track))
        mia.fetch(media_url(mia, track))
        written = b"".join(file.read_bytes()[size:] for file, size in stored.items())
        for trace in (b"Dawn", bytes.fromhex(track["id"])):
            self.assertNotIn(trace, written)
        download(link["mediaUrl"])
        download(track["mediaUrl"])
        item = {"id": track["id"], "title": "Dawn"}
        plays = [{"kind": "local", "item": item},
                 {"kind": "owner", "device": "Pixel", "item": item},
                 {"kind": "person", "person": "Mia", "device": "Pixel"},
                 {"kind": "link", "share": link["title"]}]
        self.assertEqual([api.call("activity")["plays"], own.at_home("GET", "activity")["plays"]],
                         [plays] * 2)
        mia.at_home("GET", "activity", status=403)
        while api.call("activity")["plays"]:
            self.home.wait_for("changed", f"/api/v1/homes/{api.home}/activity")

    @unittest.skipUnless(upnp.has_own_network(), "SSDP needs a network namespace of its own")
    def test_what_a_tv_plays_over_dlna_is_not_shown(self):
        self.home.call("set", "home.dlna", "lo")
        api, server = self.home.start(), upnp.Server(upnp.discover())
        server.request(next(each.url for each in server.walk() if each.title == "Dawn"))
        self.assertEqual(api.call("activity")["plays"], [{"kind": "local"}])

    def test_a_friend_is_only_the_name_of_their_share(self):
        invitation, ben = self.serve(), self.machine("ben")
        self.home.call("set", "home.name", "Attic")
        self.home.call("add", FILM.parent)
        self.home.start()
        api, _, _ = self.join(invitation, "ann")
        ben.hearth("account", "create", "ben", "--recovery-key-file", "key", "--join", invitation)
        self.pc.hearth("share", "create", "Attic:Music", "--to", "ben", "--yes", "--data",
                       "data/manager")
        eventually(lambda: ben.hearth("get", api.find("dawn")["id"], "-o", "song"))
        self.assertEqual(api.call("activity")["plays"], [{"kind": "friend", "share": "Music"}])

    def test_only_the_token_gets_the_path_of_an_item(self):
        api = self.start_for_phones()
        track = api.find("dawn")
        item = f"items/{track['id']}"
        link = api.request(f"homes/{api.home}/links", "POST", {"item": track["id"]})["url"]
        self.assertEqual(api.call(item)["path"], str(self.music / TRACK.name))
        self.assertNotIn("path", invited_phone(api).at_home("GET", item))
        shared = link.replace("/s/", "/api/v1/shared/")
        for url in (shared, f"{shared}/{item}"):
            self.assertNotIn(str(self.music).encode(), download(url))

    def test_a_warning_has_a_code_and_an_end(self):
        disk = self.work / "disk"
        self.home.call("set", "home.manage", "true")
        self.home.call("set", "home.backup_folder", disk / "backups")
        api = self.home.start()
        self.assertIn("home.backup_folder", self.home.wait_for("warning", "backup").message)
        self.assertIn("backup", findings(api))
        disk.mkdir()
        api.request("manage/backups", "POST")
        while findings(api):
            self.home.wait_for("changed", "/api/v1/manage/health")

    def test_the_token_alone_has_the_health_without_the_owners_pages(self):
        api = self.start_for_phones()
        self.music.rename(self.work / "away")
        while "folders" not in findings(api):
            self.home.wait_for("changed", "/api/v1/manage/health")
        invited_phone(api).get("manage/health", 404)
        self.assert_refused(404, api.request, "manage/folders")

    @unittest.skipUnless(upnp.has_own_network(), "it needs a network namespace of its own")
    def test_a_missing_network_is_a_warning(self):
        def plug_in():
            run("ip", "link", "add", "late0", "up", "type", "veth", "peer", "late1")
            run("ip", "link", "set", "late1", "up")
            run("ip", "address", "add", "10.78.0.2/24", "dev", "late0")

        def assert_warns(interface):
            self.home.call("set", "home.lan", interface)
            api = self.home.start()
            self.assertIn("home.lan", self.home.wait_for("warning", "lan").message)
            refusal = self.assert_refused(409, api.request, f"homes/{api.home}/logins/invitations",
                                          "POST", {"lan": True})
            self.assertIn("home.lan=auto", refusal["detail"])
            plug_in()
            try:
                while "lan" in findings(api):
                    self.home.wait_for("changed", "/api/v1/manage/health")
                self.home.call("stop")
            finally:
                run("ip", "link", "delete", "late0")

        self.home.call("set", "home.lan", "late0", result=c.INVALID)
        assert_warns("auto")
        plug_in()
        self.home.call("set", "home.lan", "late0")
        self.home.start()
        self.home.call("stop")
        run("ip", "link", "delete", "late0")
        self.home.call("destroy")
        self.home.create("data", self.music)
        assert_warns("late0")

    def test_a_host_may_keep_the_sleep_lock_to_itself(self):
        def has_asked(home):
            home.create(f"data-{home.slot}", self.music)
            home.call("set", "home.keep_awake", ("false", "true")[home.slot])
            api = home.start()
            download(api.find("dawn")["mediaUrl"])
            home.wait_for("changed", "/activity")  # The same round of timers takes the lock.
            while api.call("activity")["plays"] and not asked.exists():
                home.wait_for("changed", "/activity")
            return asked.exists()

        asked, tool = self.work / "asked", self.work / "tools/systemd-inhibit"
        tool.parent.mkdir()
        tool.write_text(f"#!/bin/sh\ntouch {asked}\nexec cat\n")
        tool.chmod(0o755)
        homes = self.run_host(f"PATH={tool.parent}:/usr/bin",
                              f"DBUS_SYSTEM_BUS_ADDRESS=unix:path={self.work}/no-bus")
        self.assertEqual([has_asked(home) for home in homes], [False, True])

    def test_the_log_is_bounded_and_holds_no_secret(self):
        invitation, log = self.serve(), self.work / "home.log"
        self.home.call("set", "home.log_file", self.work / "nowhere/home.log")
        self.assertIn("log file", self.home.call("start", result=c.NOT_FOUND)[0])
        log.write_text("\n" * (2 ** 20 - 10))
        self.home.call("set", "home.log_file", log)
        self.start_for_phones()
        api, _, key = self.join(invitation, "ann")
        phone, track = invited_phone(api), api.find("dawn")
        phone.fetch(media_url(phone, track))
        link = api.request(f"homes/{api.home}/links", "POST", {"item": track["id"]})
        download(link["mediaUrl"])
        password = api.request(f"homes/{api.home}/app-passwords", "POST", {"name": "Car"})
        self.home.call("stop")
        self.assertEqual(log.with_suffix(".log.1").stat().st_size, 2 ** 20 - 10)
        text = log.read_text()
        self.assertLessEqual({"home.starting", "scan.finished", "node.ready"},
                             {json.loads(line)["event"] for line in text.splitlines()})
        for secret in (api.token, invitation.rsplit("/", 1)[1], key.read_text().strip(),
                       phone.secret, phone.cookie.split("=")[1], link["url"].rsplit("/", 1)[1],
                       password["password"], "Dawn", "Pixel"):
            self.assertNotIn(secret, text)

    def test_scans_do_not_push_the_recovery_key_out_of_the_queue(self):
        invitation = self.serve()
        self.home.start()
        self.home.call("join", invitation, "ann")
        eventually(lambda: self.assertEqual(self.home.status().membership, "joined"))
        events = self.overflow_and_stop(HomeApi(self.home.status().link))
        self.assertLessEqual({"recovery_key", "joined", "stopped"}, {each.type for each in events})
        self.assertGreater(sum(each.lost for each in events), 0)

    def test_a_deleted_data_folder_is_an_error_without_any_request(self):
        self.home.start()
        data = self.pc.folder / "data"
        eventually(lambda: run("rm", "-r", data))
        event = self.home.wait_for("error")
        self.assertEqual(event.error, c.DISK)
        self.assertIn("restore a backup", event.message)
        self.home.call("remove", self.music, result=c.DISK)
        self.home.call("stop")
        self.assertFalse(data.exists())
        self.assertTrue(self.home.start().find("dawn"))

    def test_a_removal_is_refused_while_another_process_has_the_home(self):
        self.home.start()
        self.other.call("create", "data")
        self.other.call("remove", self.music, result=c.CONFLICT)
        self.assertEqual(self.other.status().folders, [self.music])

    def test_folders_that_overlap_list_each_file_once(self):
        api, link = self.home.start(), self.work / "Link"
        track = api.find("dawn")["id"]
        link.symlink_to(self.music)
        for change in (("add", link), ("add", self.work), ("remove", self.work)):
            self.home.call(*change)
            self.home.wait_for("scan_finished")
            self.assertEqual(api.find("dawn")["id"], track)

    def test_a_revoked_home_joins_its_account_again_and_keeps_personal_data(self):
        invitation = self.serve()
        self.start_for_phones()
        api, _, _ = self.join(invitation, "ann")
        track = api.find("dawn")["id"]
        api.request(f"homes/{api.home}/playlists", "POST", {"name": "Mine", "items": [track]})
        api.call(f"items/{track}/favourite", "PUT")
        for words in ((invitation, "ann"), (invitation,)):
            self.revoke(api)
            before = api.home
            api, joined, _ = self.join(*words)
            self.assertIn("its public address has changed", joined.message)
            self.assertNotEqual(api.home, before)
            self.assertEqual((self.home.status().membership, titles(api, "playlists"),
                              titles(api, "favourites")), ("joined", ["Mine"], ["Dawn"]))
        eventually(lambda: self.pc.hearth("get", track, "-o", "song", "--data", "data/manager"))

    def test_joining_another_account_ends_every_credential_and_keeps_the_persons(self):
        invitation, kids = self.serve(), self.music / "Kids"
        kids.mkdir()
        shutil.copy(FILM, kids)
        self.start_for_phones()
        api, _, first_key = self.join(invitation, "ann")
        base, film = f"homes/{api.home}", api.find("upright")
        api.request(f"{base}/persons", "POST", {"name": "Mia", "folders": [film["parent"]]})
        phone = invited_phone(api, owner=True)
        link = api.request(f"{base}/links", "POST", {"item": api.find("dawn")["id"]})["mediaUrl"]
        app = api.request(f"{base}/app-passwords", "POST", {"name": "Car", "owner": True})
        ping = f"{phone.origin}/rest/ping?v=1.16.1&c=t&apiKey={app['password']}"
        self.assertIn(b'"ok"', download(ping))
        old_key = first_key.read_text()
        self.revoke(api)

        with socket.create_server(("127.0.0.1", 0)) as closed:
            address = f"127.0.0.1:{closed.getsockname()[1]}"
        self.home.call("join", re.sub(r"127\.0\.0\.1(:\d+)?", address, invitation), "bea")
        self.assertEqual(self.home.wait_for("join_failed").error, c.NETWORK)
        self.assertTrue(download(link), "a join that fails changes nothing")
        self.home.call("destroy")
        self.home.call("create", "data")
        self.assertEqual(self.home.status().membership, "revoked")
        self.home.call("join", self.serve("elsewhere", "127.0.0.1:21000"), "bea")
        self.assertNotEqual(Path(self.home.wait_for("recovery_key").value).read_text(), old_key)
        self.assertEqual(self.home.wait_for("joined").value, "bea")
        api = self.start_for_phones()

        phone.get("homes", 401)
        self.assert_refused(404, download, link.replace(link.split("/media/")[0], phone.origin))
        self.assertNotIn(b'"ok"', download(ping))
        self.assertEqual([api.call("logins")["logins"], api.call("links")["links"]], [[], []])
        mia = invited_phone(api, person="Mia")
        self.assertEqual([len(mia.at_home("GET", f"search?q={word}")["items"]) > 0
                          for word in ("upright", "dawn")], [True, False])
        eventually(lambda: self.pc.hearth("get", film["id"], "-o", "a", "--data", "data/manager"))
        old_manager, = (self.pc.folder / "data").glob("replaced-manager-*")
        self.assertEqual((old_manager / first_key.name).read_text(), old_key)

    def test_the_python_example_shows_who_plays(self):
        command = [*self.pc.as_user, "python3", self.prefix / c.PYTHON_EXAMPLE, "data", self.music]
        with c.PythonExample(*command) as example:
            api = HomeApi(example.said(r"Open (\S+)")[1])
            download(eventually(lambda: api.find("dawn"))["mediaUrl"])
            example.said("Playing: local Dawn")
            self.music.rename(self.work / "away")
            example.said("Wrong: folders")


if __name__ == "__main__":
    unittest.main()
