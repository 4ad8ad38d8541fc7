"""A home on people's own computers: old kernels, sleeping disks, and starting at boot."""

import concurrent.futures
import ctypes
import errno
import json
import os
import pathlib
import shutil
import subprocess
import sys
import time
import unittest
import unittest.mock
import urllib.request

from access.placed_media import streamed
from clocks import Clocks
from cluster import ALBUM, MEDIA, PROGRAM, timed, wait_for
from ffmpeg_tools import make, probe
from harness import NOT_FOUND, Site
from home.plain_site import PlainHome, PlainHomeTest, folder_with_song
from library.catalogue.heif_bytes import colour_of, red_photo
from suite import PATIENCE

SECCOMP_ALLOW, SECCOMP_ERRNO = 0x7FFF0000, 0x50000
SWEEP_PERIOD_S = 30
AWAKE_S = 600
POLKIT_RULE = pathlib.Path(__file__).parents[3] / "deploy/desktop/polkit.rules"
NO_SECOND_LOCK_S = 1.5  # The home looks at its locks once a second.
NO_SWEEP_S = 3  # The scanner reads the clock once a second.


def forbid(call, error):
    """Makes a system call fail in this process and its children, as on a kernel that lacks it."""
    seccomp = ctypes.CDLL("libseccomp.so.2")
    seccomp.seccomp_init.restype = ctypes.c_void_p
    rules = ctypes.c_void_p(seccomp.seccomp_init(SECCOMP_ALLOW))
    number = seccomp.seccomp_syscall_resolve_name(call.encode())
    assert seccomp.seccomp_rule_add(rules, SECCOMP_ERRNO | error, number, 0) == 0
    assert seccomp.seccomp_load(rules) == 0


class ComputerTest(PlainHomeTest):
    def start(self, *flags):
        return self.pc.up(*flags).page

    def song_url(self):
        return self.pc.settle().view("tracks")[0]["mediaUrl"]

    def without(self, call, error, *words):
        return subprocess.run([PROGRAM, *words, "--data", self.pc.data], env=self.pc.environment,
                              text=True, capture_output=True, timeout=PATIENCE, check=False,
                              preexec_fn=lambda: forbid(call, error))

    def mount(self, *command):
        if "HEARTH_OWN_MOUNTS" not in os.environ:
            self.skipTest("it needs a mount namespace of its own")
        subprocess.run(command, check=True)
        self.addCleanup(subprocess.run, ["umount", "--lazy", command[-1]], check=True)

    def test_a_missing_kernel_feature_is_named(self):
        self.start("--standalone", "--media", self.music)
        self.pc.said(f"Its data folder is {self.pc.data}")
        self.pc.stop()
        for call, error, name in (("openat2", errno.ENOSYS, "openat2"),
                                  ("pidfd_open", errno.ENOSYS, "pidfd"),
                                  ("pidfd_send_signal", errno.EPERM, "pidfd"),
                                  ("seccomp", errno.ENOSYS, "seccomp"),
                                  ("seccomp", errno.EINVAL, "seccomp"),
                                  ("prctl", errno.EPERM, "sandbox")):
            with self.subTest(call=call, error=error):
                home = self.without(call, error, "home")
                self.assertEqual(home.returncode, NOT_FOUND)
                self.assertRegex(home.stderr, f"{name}.*cannot open media safely.*Linux 5.6")
                report = json.loads(self.without(call, error, "doctor", "--json").stdout)
                self.assertEqual(report["broken"], "kernel")
                self.assertIn(name, report["steps"][0]["detail"])

    def test_without_landlock_ffmpeg_opens_nothing_but_its_input(self):
        ffmpeg = shutil.which("ffmpeg")

        def dump(path, program=ffmpeg):
            with secret.open("rb") as opened:
                return subprocess.run(
                    [pathlib.Path(PROGRAM).with_name("hearth-sandbox"), str(os.getpid()), program,
                     "-nostdin", "-f", "data", "-i", path, "-map", "0", "-f", "data", "-"],
                    stdin=opened, capture_output=True, timeout=PATIENCE, check=False,
                    preexec_fn=lambda: forbid("landlock_create_ruleset", errno.ENOSYS))

        secret, script = self.work / "token", self.work / "ffmpeg"
        secret.write_text("open sesame")
        self.assertEqual(dump("/proc/self/fd/0").stdout, b"open sesame")
        for path in (secret, f"/proc/self/root{secret}", "/dev/stdin"):
            done = dump(path)
            self.assertEqual(done.stdout, b"")
            self.assertIn(b"Permission denied", done.stderr)
        script.write_text("#!/bin/sh\n")
        script.chmod(0o755)
        self.assertIn(b"linked dynamically", dump(secret, script).stderr)

    def test_without_landlock_all_media_converts(self):
        def fetch(url):
            with urllib.request.urlopen(url, timeout=PATIENCE) as answer:
                return answer.read()

        (self.music / "Bay.heic").write_bytes(red_photo(self.work, (640, 480), (320, 240)))
        for part in (1, 2):
            make(self.music / f"Long Day (2004) cd{part}.mkv",
                 ["color=s=64x36:r=5:d=4", "sine=d=4"], "-c:v mpeg4")
        (self.music / "Long Day (2004).de.srt").write_bytes(
            "1\n00:00:01,000 --> 00:00:02,000\nSchöne Grüße aus München\n".encode("cp1252"))
        # A filter binds only its thread, and the processes that this starts.
        starter = self.enterContext(concurrent.futures.ThreadPoolExecutor(
            1, initializer=forbid, initargs=("landlock_create_ruleset", errno.ENOSYS)))
        starter.submit(self.start, "--standalone", "--media", self.music).result()
        (photo,), (film,), (song,) = map(self.pc.settle().view, ("photos", "films", "tracks"))
        film = self.pc.call("GET", f"items/{film['id']}")
        self.assertEqual(colour_of(fetch(f"{photo['thumbnailUrl']}?size=640")), "red")
        self.assertEqual(len(probe(streamed(fetch, film["hlsUrl"]))["video"]["times"]), 40)
        self.assertIn("Grüße", fetch(film["subtitles"][0]["url"]).decode())
        self.assertEqual(probe(fetch(f"{song['transcodeUrl']}?format=opus"))["container"], "ogg")
        self.assertNotIn("Landlock", self.pc.log())

    def test_windows_paths_and_shares_are_understood_or_explained(self):
        page = self.start("--standalone")
        for typed, advice in (("smb://nas/music", "mount it"), (r"\\nas\music", "mount it"),
                              ("//nas/music", "mount it"), ("nas:/music", "mount it"),
                              (r"Q:\Music", "Windows path"), ("/no/a:/b", "does not exist")):
            refusal = page.call("PUT", "setup/folders", {"folders": [typed]}, 400)
            self.assertIn(advice, refusal["detail"], typed)
        self.mount("mount", "-t", "tmpfs", "tmpfs", "/mnt")
        for disk in ("/mnt/c", "/mnt/wslg"):
            os.mkdir(disk)
            self.mount("mount", "-t", "tmpfs", "tmpfs", disk)
        os.makedirs("/mnt/c/Users/Ann B/Music")
        setup = page.get("setup")
        self.assertEqual({"/mnt/c", "/mnt/wslg"} & {*setup["disks"]}, {"/mnt/c"})
        self.assertNotIn("/mnt/c", setup["suggestions"])
        typed = [r'"C:\Users\Ann B\Music"', f"/{self.music}"]
        chosen = page.call("PUT", "setup/folders", {"folders": typed})["folders"]
        self.assertEqual(chosen, ["/mnt/c/Users/Ann B/Music", str(self.music)])

    def test_the_installed_manual_is_served_and_nothing_beside_it(self):
        manual = self.work / "share/doc/hearth/html"
        manual.mkdir(parents=True)
        (manual / "index.html").write_text("the manual")
        (manual.parent / "private.txt").write_text("private")
        (self.work / "bin").mkdir()
        for name in ("hearth", "hearth-prober", "hearth-sandbox"):
            shutil.copy(pathlib.Path(PROGRAM).with_name(name), self.work / "bin")
        self.pc.program = self.work / "bin/hearth"
        page = self.start("--standalone", "--lan", "127.0.0.1")
        page.headers = {}
        for host in (page.host, "127.0.0.1:24378"):
            page.host = host
            self.assertEqual(page.send("GET", "/manual/")[2], b"the manual")
            for path in ("../private.txt", "%2e%2e/private.txt", f"{manual.parent}/private.txt"):
                self.assertIn(page.send("GET", f"/manual/{path}")[0], (400, 404), path)

    def test_the_lock_is_a_weak_one_where_systemd_has_those(self):
        inhibit = self.work / "systemd-inhibit"
        inhibit.write_text('#!/bin/sh\necho "$*" >> "$0.calls"\nexec cat\n')
        inhibit.chmod(0o755)
        self.pc.environment.update(PATH=f"{self.work}:{os.environ['PATH']}",
                                   DBUS_SYSTEM_BUS_ADDRESS=f"unix:path={self.work}/bus")
        self.start("--standalone", "--media", self.music)
        urllib.request.urlopen(self.song_url(), timeout=PATIENCE).read()
        calls = self.work / "systemd-inhibit.calls"
        wait_for("the lock", lambda: calls.exists() and "sleep" in calls.read_text())
        time.sleep(NO_SECOND_LOCK_S)
        locks = [line for line in calls.read_text().splitlines() if "--what=sleep" in line]
        self.assertEqual(["--mode=block-weak" in line for line in locks], [True])

    def test_an_idle_home_leaves_a_network_mount_alone_and_looks_when_it_is_used(self):
        share = self.work / "share"
        share.mkdir()
        self.mount("bindfs", self.music, share)
        self.assertTrue(self.pc.up("--standalone", "--media", share).settle().view("tracks"))
        clocks = Clocks(self.work)
        self.pc.environment.update(clocks.environment)
        page = self.pc.up().settle().page
        calls = self.work / "calls"
        with subprocess.Popen(["strace", "-fy", "-o", calls, "-p", str(self.pc.process.pid), "-e",
                               "trace=%file,%stat,getdents64,write,pwrite64,fsync,fdatasync"],
                              stderr=subprocess.PIPE) as tracer:
            self.assertIn(b"attached", tracer.stderr.readline())
            shutil.copy(max(MEDIA.rglob("*.mp3")), self.music)
            clocks.hurry(SWEEP_PERIOD_S)
            time.sleep(NO_SWEEP_S)
            self.assertNotIn(str(self.work), calls.read_text())
            with timed("scan.sweep_after_use_s", 10):
                wait_for("the sweep", lambda: len(page.items("view=tracks")) == 2)
            tracer.terminate()
        self.assertIn(str(share), calls.read_text())

    def start_logind(self, *rules):
        """Starts a private system bus with logind and polkit, and a home of a lingering user."""
        self.mount("mount", "-t", "tmpfs", "tmpfs", "/run")
        for folder in ("/etc/polkit-1/rules.d", "/usr/share/polkit-1/rules.d", "/var/lib/systemd",
                       "/etc/systemd/system", "/sys/class"):
            self.mount("mount", "-t", "tmpfs", "tmpfs", folder)
        for folder in ("/run/dbus", "/run/systemd", "/var/lib/systemd/linger"):
            os.mkdir(folder)
        own_bus = {"DBUS_SYSTEM_BUS_ADDRESS": "unix:path=/run/dbus/system_bus_socket"}
        self.enterContext(unittest.mock.patch.dict(os.environ, own_bus))
        self.pc.environment |= own_bus
        for rule in rules:
            shutil.copy(rule, "/etc/polkit-1/rules.d")
        for name, *command in (("DBus", "dbus-daemon", "--system", "--nofork"),
                               ("login1", "/lib/systemd/systemd-logind"),
                               ("PolicyKit1", "/usr/lib/polkit-1/polkitd")):
            daemon = self.enterContext(subprocess.Popen(command, stdout=subprocess.DEVNULL,
                                                        stderr=subprocess.DEVNULL))
            self.addCleanup(daemon.kill)
            wait_for(name, lambda name=name: f"org.freedesktop.{name}" in subprocess.getoutput(
                "busctl list --acquired"), pause=0.1)
        pathlib.Path("/var/lib/systemd/linger/nobody").touch()
        # Polkit grants root everything, so the real client runs as that user.
        inhibit = self.work / "systemd-inhibit"
        inhibit.write_text('#!/bin/sh\nexec setpriv --reuid nobody /usr/bin/systemd-inhibit "$@"\n')
        inhibit.chmod(0o755)
        self.pc.environment["PATH"] = f"{self.work}:{os.environ['PATH']}"
        return self.start("--standalone", "--media", self.music), self.song_url()

    def test_the_computer_stays_awake_for_a_while_after_a_stream(self):
        def locks():
            return {"sleep", "idle"} & set(subprocess.getoutput("systemd-inhibit --list").split())

        clocks = Clocks(self.work)
        self.pc.environment.update(clocks.environment)
        page, song = self.start_logind(POLKIT_RULE)
        self.assertEqual(locks(), set())
        for end in (lambda: clocks.step(AWAKE_S * 1000), self.pc.process.kill):
            urllib.request.urlopen(song, timeout=PATIENCE).read()
            wait_for("the locks", lambda: locks() == {"sleep", "idle"}, pause=0.2)
            self.assertEqual(page.get("manage/health")["findings"], [])
            wait_for("their release", lambda end=end: end() or not locks(), pause=0.5)

    def test_the_owner_is_warned_if_the_computer_may_sleep(self):
        def checks():
            return [each["check"] for each in page.get("manage/health")["findings"]]

        page, song = self.start_logind()
        urllib.request.urlopen(song, timeout=PATIENCE).read()
        self.pc.said("home.may_sleep")
        wait_for("the finding", lambda: checks() == ["sleep"], pause=0.2)
        self.assertRegex(self.pc.attempt("doctor", "--data", self.pc.data).stdout, "warning +sleep")
        os.symlink(os.devnull, "/etc/systemd/system/sleep.target")
        wait_for("its end", lambda: not checks(), pause=0.2)

    def test_ffmpeg_reads_an_input_that_cannot_be_opened_again(self):
        def convert(*launcher):
            # Two readers of one file seek independently. Root could open any file.
            return subprocess.run(
                [*(["setpriv", "--bounding-set=-all"] if os.geteuid() == 0 else []), *launcher,
                 shutil.which("ffmpeg"), "-nostdin", "-i", "file:/proc/self/fd/0", "-ss", "9", "-i",
                 "file:/proc/self/fd/0", "-filter_complex", "amerge", "-f", "md5", "-"],
                stdin=opened, capture_output=True, timeout=PATIENCE, check=False)

        song = self.work / "noise.m4a"
        shutil.copyfile(make(self.music / song.name, ["anoisesrc=d=20"], "-c:a alac"), song)
        opened = self.enterContext(song.open("rb"))
        expected = convert().stdout
        self.assertIn(b"MD5=", expected)
        song.chmod(0)
        self.assertIn(b"Permission denied", convert().stderr)
        confined = convert(pathlib.Path(PROGRAM).with_name("hearth-sandbox"), str(os.getpid()))
        self.assertEqual(confined.stdout, expected, confined.stderr)

    def test_a_homes_folder_without_a_manager_says_what_to_give(self):
        self.start("--standalone", "--media", self.music)
        self.assertIn("give --data the folder of such a device's keys",
                      self.pc.attempt("device", "ls", "--data", self.pc.data).stderr)

    def test_a_joined_home_serves_the_folders_of_its_last_start(self):
        invitation = self.serve()
        self.start("--join", invitation, "--account", "ann", "--media", self.music)
        more = folder_with_song(self.work / "More")
        self.start("--media", self.music, "--media", more)
        self.assertEqual(self.start().get("setup")["folders"], [str(self.music), str(more)])
        self.start("--join", invitation, "--media", self.music)
        self.pc.said(f"{more} is no longer served")
        moved = self.music.rename(self.work / "Moved")
        self.start("--media", moved)
        self.assertEqual(self.start().get("setup")["folders"], [str(moved)])

    def test_autostart_writes_a_unit_that_systemd_accepts(self):
        self.mount("mount", "-t", "tmpfs", "tmpfs", "/run")
        self.pc.data = self.work / 'a "b" 100% $HOME'
        page = self.start("--standalone", "--media", self.music, "--follow-symlinks")
        self.assertEqual(page.get("setup")["autostart"], "unavailable")
        self.assertIn("@reboot", self.pc.operate("autostart", "on", code=NOT_FOUND))

        pathlib.Path("/run/systemd/system").mkdir(parents=True)
        self.mount("mount", "-t", "tmpfs", "tmpfs", "/etc/systemd/system")
        unit = pathlib.Path("/etc/systemd/system/hearth-home.service")
        self.assertEqual(page.call("PUT", "setup/autostart", {"enabled": True})["autostart"], "on")
        enabled = subprocess.check_output(["systemctl", "--root=/", "is-enabled", unit.name])
        self.assertEqual(enabled, b"enabled\n")
        read = subprocess.run(["systemd-analyze", "verify", "--man=no", unit], text=True,
                              env={**os.environ, "SYSTEMD_LOG_LEVEL": "debug"}, check=True,
                              capture_output=True).stdout
        self.assertIn(rf' home --data "{self.work}/a \"b\" 100% \$\$HOME" --follow-symlinks=true'
                      "\n", read)
        self.pc.environment["https_proxy"] = 'http://ann:p$a"ss@proxy:3128'
        self.assertIn("keeps the present values of https_proxy", self.pc.operate("autostart", "on"))
        kept = unit.with_suffix(".env")
        self.assertIn(f"\nEnvironmentFile={kept}\n", unit.read_text())
        self.assertEqual(kept.read_text(), 'https_proxy="http://ann:p\\$a\\"ss@proxy:3128"\n')
        self.assertEqual(kept.stat().st_mode & 0o777, 0o600)
        self.pc.run("autostart", "off")
        self.assertEqual([path for path in unit.parent.rglob("*") if not path.is_dir()], [])
        unit.write_text("[Unit]\n")
        self.assertIn("not written by Hearth", self.pc.operate("autostart", "on", code=4))

    def test_an_encrypted_home_folder_starts_the_home_at_the_login(self):
        """A bind mount stands for the encryption, and the user's systemd lingers."""
        self.mount("mount", "-t", "tmpfs", "tmpfs", "/run")
        self.mount("mount", "-t", "tmpfs", "tmpfs", "/var/lib")
        for folder in ("/run/systemd/system", "/var/lib/systemd/linger/nobody"):
            pathlib.Path(folder).mkdir(parents=True)
        self.pc.data = self.pc.data.with_name("home")
        self.start("--standalone", "--media", self.music)
        self.pc.stop()
        self.work.chmod(0o755)
        subprocess.run(["chown", "-R", "nobody", self.pc.folder], check=True)
        program = shutil.copy(PROGRAM, self.work)

        def autostart(word):
            return subprocess.check_output([program, "autostart", word], user="nobody", text=True,
                                           env=self.pc.environment, stderr=subprocess.STDOUT)

        entry = self.pc.folder / ".config/autostart/hearth-home.desktop"
        autostart("on")
        self.assertIn("starts with the computer", autostart("status"))
        self.assertFalse(entry.exists())
        self.mount("mount", "--bind", self.pc.folder, self.pc.folder)
        autostart("on")
        self.assertIn("because your home folder is closed", autostart("status"))
        self.assertIn("systemctl --user start hearth-home.service", entry.read_text())
        autostart("off")
        self.assertFalse(entry.exists())


class JoinedHomeTest(Site):
    home_type = PlainHome

    @classmethod
    def setUpClass(cls):
        cls.pc = cls.home("pc").up("--join", cls.serve(), "--account", "ann", "--media", ALBUM)

    def test_without_a_gateway_it_takes_the_commands_for_outputs(self):
        for flags in ((), ("--data", self.pc.data)):
            said = self.pc.attempt("renderer", "status", "--on", "Den", "--interface", "lo", *flags)
            self.assertIn("Den", said.stderr)

    def test_its_folder_stands_for_the_device_that_manages_it(self):
        self.assertIn("ann", self.pc.operate("account", "show"))


if __name__ == "__main__":
    if "HEARTH_OWN_MOUNTS" not in os.environ and os.geteuid() == 0:
        os.environ["HEARTH_OWN_MOUNTS"] = "1"
        os.execvp("unshare", ["unshare", "--mount", sys.executable, *sys.argv])
    unittest.main()
