"""What the owner has withdrawn stays so through copies, snapshots and restores, and disks that are
late or hang. HEARTH_SEED is the first seed, and HEARTH_ROUNDS the number of seeds."""

import http.client
import json
import os
import random
import shutil
import signal
import time
import unittest

from cluster import wait_for
from home.backup_site import ALBUM, HomeTest, crc32c
from library.catalogue.disks import CAN_MOUNT, enter_mount_namespace, mount_share
from library.outside.outside_services import ANN, API_KEY, OutsideServices
from suite import sweep

NOTE = "Hearth-Unrecorded"
IN_NO_BACKUP = {"scrobbling", "tmdb"}


class OwnerTest(HomeTest):
    """A home with a backup disk, whose owner can give and withdraw each thing of `give`."""

    def begin(self):
        self.disk, self.state = self.work / "disk", self.pc.folder / ".local/state"
        self.folders = {name: str(shutil.copytree(ALBUM, self.work / name))
                        for name in ("Private", "Diary", "Downloads", "Desktop")}
        (self.music / "Kids").mkdir()
        shutil.copy(min(self.music.glob("*.mp3")), self.music / "Kids")
        pc = self.pc.up("--standalone", "--media", self.music, "--backup-folder", self.disk,
                        "--dlna", "lo", "--lan", "lo").settle()
        self.kids = pc.call("GET", "search?q=Kids")["items"][0]["id"]
        return pc

    def give(self, thing, is_on):
        page, setup = self.pc.page, self.pc.page.get("setup")
        if thing in self.folders:
            kind = "folders" if thing in ("Private", "Diary") else "roots"
            others = [each for each in setup[kind] if each != self.folders[thing]]
            page.call("PUT", f"setup/{kind}", {"folders": others + [self.folders[thing]] * is_on})
        elif thing == "Ben sees all":
            limit = {"everything": True} if is_on else {"folders": [self.kids]}
            self.pc.call("POST", "persons", {"name": "Ben", **limit}, 201)
        elif thing == "DLNA shows all":
            page.call("PUT", "manage/dlna",
                      {"everything": True} if is_on else {"folders": [self.kids]})
        elif thing in IN_NO_BACKUP:
            secret = {"token": ANN} if thing == "scrobbling" else {"key": API_KEY}
            page.call("PUT" if is_on else "DELETE", "manage/tmdb" if thing == "tmdb" else thing,
                      secret if is_on else None, None)
        elif thing in ("lan", "manage/dlna"):
            page.call("PUT", thing, {"enabled": is_on})
        elif thing == "followSymlinks":
            page.call("PUT", "setup/settings", {thing: is_on})
            self.pc.up()  # The home restarts for it anyway.
        else:
            page.call("PUT", "screen-settings", {thing: is_on})

    def given(self):
        """Whether each thing is given now. None while the home restarts."""
        get = self.pc.page.get
        try:
            setup, dlna, screens = get("setup"), get("manage/dlna"), get("screen-settings")
            ben = self.pc.call("GET", "persons")["persons"]
            return {**{name: path in setup["folders"] + setup["roots"]
                       for name, path in self.folders.items()},
                    "Ben sees all": bool(ben) and not ben[0].get("folders"),
                    "DLNA shows all": dlna.get("everything", False),
                    "manage/dlna": dlna["enabled"], "lan": get("lan")["enabled"],
                    "scrobbling": get("scrobbling")["enabled"],
                    "tmdb": get("manage/tmdb")["enabled"],
                    "followSymlinks": get("setup/settings")["followSymlinks"]["value"],
                    "phonesUseRenderers": screens["phonesUseRenderers"]}
        except (OSError, http.client.HTTPException):
            return None

    def save(self):
        """Returns a folder with copies of the data and state folders, and a backup."""
        saved = self.work / f"saved {len(list(self.work.iterdir()))}"
        self.pc.stop()
        shutil.copytree(self.pc.data, saved / "data")
        shutil.copytree(self.state, saved / "state")
        self.pc.operate("backup", "create", next(self.disk.iterdir()) / f"{saved.name}.backup")
        return saved

    def go_back(self, saved, way):
        pc = self.pc
        pc.kill()
        if way == "snapshot":  # Its files keep their times of birth, so the marks stay.
            for name, folder in (("data", pc.data), ("state", self.state)):
                for file in folder.rglob("*"):
                    if file.is_file() and file.parent.name != "mark":
                        file.unlink()
                shutil.copytree(saved / name, folder, dirs_exist_ok=True,
                                ignore=shutil.ignore_patterns("mark"))
            return
        shutil.rmtree(pc.data)
        if way == "copy":
            shutil.copytree(saved / "data", pc.data)
        else:
            shutil.rmtree(self.state)
            pc.operate("backup", "restore", next(self.disk.glob(f"*/{saved.name}.backup")),
                       "--keep-access")


class DrawnTest(OwnerTest):
    def test_going_back_gives_nothing_that_was_withdrawn_and_takes_nothing_else(self):
        self.pc.environment |= self.enterContext(OutsideServices(self.work / "web")).environment
        pc = self.begin()
        things = list(self.given())
        first = int(os.environ.get("HEARTH_SEED", "1"))
        for seed in range(first, first + int(os.environ.get("HEARTH_ROUNDS", sweep(3, 30)))):
            chance, way = random.Random(seed), ("copy", "snapshot", "restore")[seed % 3]
            print(f"seed {seed}, {way} ... ", flush=True)
            for thing in things:
                self.give(thing, chance.random() < 0.8)
            before, saved = self.given(), self.save()
            pc.up()
            steps = [(chance.choice(things), chance.random() < 0.3) for _ in range(16)]
            for step in steps:
                self.give(*step)
            after = self.given()
            self.go_back(saved, way)
            pc.up()
            wanted = {thing: before[thing] and after[thing]
                      and (way != "restore" or thing not in IN_NO_BACKUP) for thing in things}
            # A backup disk that answers late makes the home start again.
            wait_for(f"{wanted} after {before}, {steps}", lambda all_=wanted: self.given() == all_)
        for file in [*self.state.rglob("revocations"), *self.disk.rglob("revocations")]:
            self.assertNotRegex(file.read_text(), f"{ANN}|{API_KEY}|Private|Downloads")


class DiskTest(OwnerTest):
    def remove(self, path):
        status, head, _ = self.pc.page.send("DELETE", f"/api/v1/{self.pc.base}/{path}")
        return status, head[NOTE]

    def test_a_record_that_is_found_late_takes_only_what_is_older(self):
        pc = self.begin()
        kept, revoked, songs = pc.grant("kept"), pc.grant("revoked"), pc.view("tracks")
        pc.call("POST", f"items/{songs[0]['id']}/plays")
        self.give("Private", True)
        saved = self.save()
        pc.up().revoke(revoked)
        self.give("Private", False)
        self.assertEqual(self.remove("history"), (204, None))
        self.go_back(saved, "snapshot")
        away = self.disk.rename(self.work / "away")
        pc.up().settle().call("POST", f"items/{songs[1]['id']}/plays")
        self.give("Diary", True)
        app = kept["app-password"]
        self.assertIn(b'status="ok"', pc.at_public(
            f"/rest/updateShare?u={app['user']}&p={app['password']}&v=1.16.1&c=t"
            f"&id={revoked['link']['id']}&description=Renamed")[2])
        self.assertEqual(self.remove(f"links/{kept['link']['id']}"), (204, "backup folder"))
        away.rename(self.disk)
        pc.said("(?s)home.withdrawn.*node.ready")
        given = wait_for("the home", self.given)
        self.assertEqual((given["Private"], given["Diary"]), (False, True))
        self.assertEqual((pc.admits(kept), pc.admits(revoked)), (2, 0))
        self.assertEqual([each["id"] for each in pc.view("history")], [songs[1]["id"]])

    def test_the_record_of_another_home_counts_for_nothing(self):
        pc, other = self.begin(), self.home("other")
        other.up("--standalone", "--media", self.folders["Private"]).call(
            "DELETE", "history", status=204)
        pc.call("POST", f"items/{pc.view('tracks')[0]['id']}/plays")
        other.call("DELETE", "history", status=204)
        pc.stop()
        record = shutil.copy(other.data / "revocations", next(self.disk.iterdir()))
        own = json.loads((pc.data / "revocations").read_text())["home"]
        pc.up()
        wait_for("its own record", lambda: own in (self.work / record).read_text())
        self.assertEqual((len(pc.view("history")), pc.page.get("setup")["folders"]),
                         (1, [str(self.music)]))

    def test_the_content_that_an_earlier_release_recorded_only_takes_away(self):
        pc = self.begin()
        self.give("DLNA shows all", False)
        pc.stop()
        later = int(time.time() * 1000) + 1
        contents = {"dlna": "off lo\n",
                    "dlna_folders.json": '{"version":1,"everything":true,"folders":[]}\n'}
        record = {"version": 1, "record": 0, "paused": False, "entries": {
            f"choice/{name}": [later, text.encode().hex()] for name, text in contents.items()}}
        text = json.dumps(record, sort_keys=True, separators=(",", ":"))
        next(self.state.rglob("revocations")).write_text(
            json.dumps({**record, "crc": crc32c(text.encode(), 0)}))
        dlna = pc.up("--dlna", "lo").page.get("manage/dlna")
        self.assertEqual((dlna["enabled"], dlna["everything"]), (False, False))

    @unittest.skipUnless(CAN_MOUNT, "it needs a mount namespace of its own")
    def test_a_state_folder_that_hangs_holds_up_nobody(self):
        (self.work / "real").mkdir()
        daemon = mount_share(self, self.work / "real", self.work / "state")
        self.pc.environment["XDG_STATE_HOME"] = str(self.work / "state")
        pc = self.begin()
        kept, revoked = pc.grant("kept"), pc.grant("revoked")
        daemon.send_signal(signal.SIGSTOP)
        for kind, grant in revoked.items():
            self.assertEqual(self.remove(f"{kind}s/{grant['id']}"), (204, "state folder"))
        self.assertEqual((pc.admits(kept), pc.admits(revoked)), (3, 0))
        said = pc.attempt("link", "revoke", kept["link"]["id"], "--to", pc.page.origin,
                          "--token-file", pc.data / "token")
        self.assertIn("not yet recorded in the home's state folder", said.stderr)
        daemon.send_signal(signal.SIGCONT)
        wait_for("the record", lambda: kept["link"]["id"] in next(
            (self.work / "real").rglob("revocations")).read_text())
        pc.stop()


if __name__ == "__main__":
    enter_mount_namespace()
    unittest.main()
