"""The part `arm64` of the platforms journey: the tarball on an emulated machine.

QEMU's user mode refuses seccomp filters, so this boots a kernel: Debian 13's with 16 KiB pages, as
a Raspberry Pi 5 has. The machine holds only BusyBox, glibc, the tree and the media, all in memory.
"""

import lzma
import re
import shutil
import socket
import subprocess

import network
from browsers import started
from built_files import tarball
from debian_root import CACHE
from home_api import HomeApi
from machine import SOURCE, eventually, run, step
from suite import PATIENCE
from tree_check import TreeCheck, make_library
from two_lans import on_host

HOST, SHELL_PORT, API_PORT = "pi", 2300, 24370
MODULES = ("virtio_mmio", "failover", "net_failover", "virtio_net")
INIT = f"""#!/bin/busybox sh
/bin/busybox --install -s /bin
mount -t proc proc /proc
mount -t devtmpfs dev /dev
chmod 1777 /tmp
chown -R ann /home/ann
for module in /modules/*; do insmod $module; done
ip link set lo up
ip link set eth0 up
ip address add 10.0.2.15/24 dev eth0
nc -ll -p {SHELL_PORT} -e sh &
nc -ll -p 80 -e nc 127.0.0.1 {API_PORT} &
echo "The machine is up."
su - ann -c "/opt/hearth/bin/hearth home --standalone --media Music" </dev/null 2>&1 | cat
"""


def make_initramfs(work, debian, media):
    root = work / "root"
    for folder in ("bin", "dev", "etc", "lib", "modules", "opt/hearth", "proc", "tmp"):
        (root / folder).mkdir(parents=True)
    run("tar", "xf", tarball("arm64"), "--strip-components=1", "-C", root / "opt/hearth")
    shutil.copytree(media, root / "home/ann/Music")
    shutil.copy(debian / "usr/bin/busybox", root / "bin")
    for path in (debian / "var/lib/dpkg/info/libc6.list").read_text().splitlines():
        if re.fullmatch(r"/usr/lib/aarch64-linux-gnu/[^/]+\.so\.\d", path):
            shutil.copy(debian / path[1:], root / "lib")
    for number, name in enumerate(MODULES):
        for module in debian.glob(f"usr/lib/modules/**/{name}.ko.xz"):
            (root / f"modules/{number}.ko").write_bytes(lzma.decompress(module.read_bytes()))
    (root / "etc/passwd").write_text("root:x:0:0::/:/bin/sh\nann:x:1000:1000::/home/ann:/bin/sh\n")
    (root / "init").write_text(INIT)
    (root / "init").chmod(0o755)
    subprocess.run("find . | cpio --quiet --create --format=newc >../initramfs", shell=True,
                   cwd=root, check=True)
    return work / "initramfs"


def shell(script):
    with socket.create_connection(("127.0.0.1", SHELL_PORT), PATIENCE) as link:
        link.sendall(f"{script}\nexit\n".encode())
        return link.makefile(encoding="utf-8").read()


def printed(log, pattern):
    found = re.search(pattern, log.read_text(errors="replace"))
    assert found, f"the machine did not print {pattern}"
    return found


def run_arm64(work):
    with step("Make an arm64 machine with the tarball"):
        debian = CACHE / "hearth/machine-trixie-arm64"
        run(SOURCE / "deploy/sysroot.sh", debian, "trixie", "arm64", "linux-image-arm64-16k",
            "busybox-static", "libc6")
        (kernel,) = debian.glob("boot/vmlinuz-*")
        media = make_library(work / "media")
        initramfs = make_initramfs(work, debian, media)
        run("mount", "--mkdir", "-t", "tmpfs", "tmpfs", "/run/netns")
        network.add_host(HOST)
    forwards = ",".join(f"hostfwd=tcp:127.0.0.1:{outer}-:{inner}"
                        for outer, inner in ((API_PORT, 80), (SHELL_PORT, SHELL_PORT)))
    log = work / "qemu/log"
    with on_host(HOST), started(
            HOST, log.parent, "qemu-system-aarch64", "-M", "virt", "-cpu", "cortex-a76", "-m", "2G",
            "-smp", "2", "-nographic", "-no-reboot", "-kernel", kernel, "-initrd", initramfs,
            "-append", "quiet panic=-1", "-device", "virtio-net-device,netdev=net",
            "-netdev", f"user,id=net,restrict=on,{forwards}"):
        try:
            with step("It boots with 16 KiB pages"):
                eventually(lambda: printed(log, "The machine is up"))
                assert shell("uname -m; grep -m1 KernelPageSize /proc/1/smaps").split() == [
                    "aarch64", "KernelPageSize:", "16", "kB"]
            with step("A user's home scans, plays, makes thumbnails and transcodes confined"):
                eventually(lambda: printed(log, "The home is up"))
                link = shell("su - ann -c '/opt/hearth/bin/hearth open --no-browser'").strip()
                check = TreeCheck(HomeApi(link), shell, "/opt/hearth")
                check.assert_media_works(media)
            with step("The sandbox hides other files from FFmpeg"):
                check.assert_sandbox_hides("/home/ann/Music/tone.flac")
        except BaseException:
            print(f"\n--- the console\n{log.read_text(errors='replace')[-4000:]}")
            raise
