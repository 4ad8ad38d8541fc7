"""The part `container` of the platforms journey: a first run from another computer.

    server --- internet --- friend (NAT) --- tv (the NAS), guest (the desktop), stranger (the phone)
"""

import contextlib
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import network
from browsers import chromium
from machine import SOURCE, eventually, run, step
from two_lans import FRIENDS_LAN, TwoLans, create_network

STEPS = Path(__file__).parents[1] / "platforms_steps.mjs"
NAS, DESKTOP, PHONE = "tv", "guest", "stranger"
ORIGIN = f"http://{FRIENDS_LAN[NAS]}:24378"
SETUP_LINK = r"from another computer in this network, open (http://\S+)\n"
USER = 1234
# crun refuses hybrid cgroups, and Podman's default limits need CAP_SYS_RESOURCE.
CONTAINERS_CONF = """
[containers]
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
http_proxy = false
log_driver = "k8s-file"
[network]
network_config_dir = "{folder}/networks"
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
image_copy_tmp_dir = "{folder}"
"""
STORAGE_CONF = """
[storage]
driver = "overlay"
graphroot = "{folder}/storage"
runroot = "/run/containers/storage"
"""


class Compose:
    """The shipped Compose file under a Podman of its own, on the NAS."""

    def __init__(self, folder, media):
        self.folder = folder
        folder.mkdir()
        shutil.copy(SOURCE / "deploy/compose.yaml", folder)
        (folder / ".env").write_text(
            f"LAN_HOST={FRIENDS_LAN[NAS]}\nMEDIA={media}\nPUID={USER}\nPGID={USER}\n")
        (folder / "containers.conf").write_text(CONTAINERS_CONF.format(folder=folder))
        (folder / "storage.conf").write_text(STORAGE_CONF.format(folder=folder))
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(folder),
                            "CONTAINERS_CONF": str(folder / "containers.conf"),
                            "CONTAINERS_STORAGE_CONF": str(folder / "storage.conf")}

    def run(self, *command, **options):
        return run(*network.enter(NAS), *command, env=self.environment, cwd=self.folder, **options)

    def load(self, layout):
        image = self.run("podman", "pull", "--quiet", f"oci:{layout}:latest").strip()
        self.run("podman", "tag", image, "localhost/hearth:latest")

    def up(self):
        """Returns the container's id, once its health check passes."""
        # podman-compose ends with 0 whatever Podman says.
        said = self.run("sh", "-c", "podman-compose up -d 2>&1")
        assert self.containers(), said
        # Without systemd's timers, Podman runs a health check only on request.
        eventually(lambda: self.run("podman", "healthcheck", "run", "hearth"))
        return self.containers()[0]

    def down(self):
        self.run("podman-compose", "down")
        assert not self.containers("--all")

    def containers(self, *flags):
        return self.run("podman", "ps", "--quiet", *flags).split()

    def log(self):
        return self.run("sh", "-c", "podman logs hearth 2>&1")

    def setup_link(self):
        found = re.search(SETUP_LINK, self.log())
        assert found, "the container has printed no link"
        return found[1]

    def __enter__(self):
        return self

    def __exit__(self, failure, *_):
        if failure and self.containers("--all"):
            print(f"\n--- the container's log\n{self.log()[-3000:]}")
        self.down()


@contextlib.contextmanager
def browsers(work, name):
    with (chromium(DESKTOP, work / f"{name}-desktop", STEPS, None, "desktop") as desktop,
          chromium(PHONE, work / f"{name}-phone", STEPS, None) as phone):
        yield desktop, phone


def login_of(browser):
    _, session = browser("ask", "session")
    assert session["kind"] == "owner" and not session["can"]["setup"], session
    return session["login"]["id"]


def assert_link_is_dead(link, desktop, other):
    assert other("statusAt", link) in (401, 403, 404)
    assert other("ask", "setup")[0] in (401, 403, 404)
    assert desktop("ask", "setup")[0] in (401, 403, 404)


def assert_confined(compose):
    assert compose.run("podman", "top", "hearth", "huser").split()[1] == str(USER)
    mounts = compose.run("podman", "exec", "hearth", "cat", "/proc/1/mounts")
    assert re.search(r" /media \S+ ro,", mounts), mounts


def look_after_home(work, phone):
    phone("addFolder", "/media", "Films")
    invitation = phone("addPerson", "Mia")
    assert phone("backUp") == 1
    assert phone("checkHealth") == "All is well."
    with chromium(PHONE, work / "mia", STEPS, None) as mia:
        mia("signIn", invitation)
        assert mia("ask", "session")[1]["login"]["person"] == "Mia"
        home = mia("ask", "homes")[1]["homes"][0]["id"]

        def has_films():
            assert mia("ask", f"homes/{home}/views/films")[1]["items"]
        eventually(has_films)


def use_container(work, media):
    with Compose(work / "nas", media) as compose, browsers(work, "first") as (desktop, phone):
        with step(f"Podman starts the Compose file as user {USER}, and its health check passes"):
            compose.load(SOURCE / "build/image")
            first = compose.up()
            assert_confined(compose)
        with step("A desktop opens the link in the log, and goes through the first run"):
            link = eventually(compose.setup_link)
            assert link.startswith(f"{ORIGIN}/login?token="), link
            desktop("chooseFolder", link, "/media/Music", "/media")
            invitation = desktop("letPhonesIn")
            desktop("move", "Continue", "From anywhere")
            desktop("move", "Skip for now", "Keep it running")
            desktop("finish")
            assert_link_is_dead(link, desktop, phone)
        with step("A phone signs in by the QR code, and both play without a server"):
            phone("signIn", invitation)
            logins = [login_of(desktop), login_of(phone)]
            assert desktop("play", "Dawn") > 1 and phone("play", "Noon") > 1
        with step("The phone adds a second folder, a person and a backup, without a terminal"):
            look_after_home(work, phone)
        with step("In a new container, both are still signed in and play"):
            compose.down()
            assert compose.up() != first
            assert [login_of(desktop), login_of(phone)] == logins
            assert desktop("play", "Sunrise") > 1 and phone("play", "Dawn") > 1
            assert not re.search(SETUP_LINK, compose.log())
            folders = phone("ask", "manage/folders")[1]["folders"]
            assert [each["path"] for each in folders] == ["/media/Music", "/media/Films"], folders
            assert phone("backUp") == 2


@step("A first run from another computer creates an account on a real server")
def create_account(work, media):
    with TwoLans(work) as site, browsers(work, "second") as (desktop, phone):
        server, nas = site.machine("serve", "server"), site.machine("headless", NAS)
        invitation = server.start("serve", "--public", network.PUBLIC["server"],
                                  until=r"(hearth://\S+)\n")[1]
        link = nas.start("home", "--standalone", until=SETUP_LINK)[1]
        desktop("chooseFolder", link, str(media))
        # The LAN address stays off over the restart that follows the join.
        desktop("move", "Skip for now", "From anywhere")
        assert desktop("createAccount", invitation, "ann")
        assert nas.json("account", "show")["name"] == "ann"
        desktop("move", "Back", "Phones on this wifi")
        phone("signIn", desktop("letPhonesIn"))
        desktop("move", "Continue", "From anywhere")
        desktop("move", "Skip for now", "Keep it running")
        desktop("finish")
        assert login_of(desktop) != login_of(phone)
        assert desktop("play", "Dawn") > 1 and phone("play", "Noon") > 1
        assert_link_is_dead(link, desktop, phone)


def main(work):
    # Podman and its network plugins keep state in these folders, whatever they are told.
    for folder in ("/run", "/dev/shm", "/var/lib/cni", "/var/lib/containers"):
        run("mount", "--mkdir", "-t", "tmpfs", "tmpfs", folder)
    create_network()
    media = shutil.copytree(Path(os.environ["HEARTH_MEDIA"]), work / "Media")
    run("chmod", "-R", "a+rX", media)
    use_container(work, media)
    create_account(work, media)


def run_in_container():
    """Runs `main` in network, mount and PID namespaces of its own, so that nothing is left."""
    program = f"import pathlib, sys, {__name__}; {__name__}.main(pathlib.Path(sys.argv[1]))"
    with tempfile.TemporaryDirectory(prefix="hearth-", dir="/var/tmp") as work:
        # As the first process, bash reaps the orphans that Podman waits for.
        subprocess.run(["unshare", "--net", "--mount-proc", "--pid", "--kill-child", "bash", "-c",
                        '"$@"; exit', "bash", sys.executable, "-B", "-c", program, work],
                       cwd=STEPS.parent, check=True)
