"""A server in a container: systemd as process 1, sshd, and an installed Hearth.

It has this machine's /usr below a private overlay, and an /etc and /var of its own. Use it in
private mount and PID namespaces, whose end also ends the containers.
"""

import contextlib
import shutil
import subprocess
from pathlib import Path

from machine import eventually, run

USER = "drill"
# Of this machine's /etc, only what libraries and logins need.
FROM_ETC = ("alternatives", "ld.so.cache", "login.defs", "nsswitch.conf", "os-release", "pam.d",
            "security")
FILES = {
    "etc/passwd": "root:x:0:0::/root:/bin/sh\nsshd:x:100:65534::/run/sshd:/usr/sbin/nologin\n"
                  f"{USER}:x:1000:1000::/home/{USER}:/bin/sh\n",
    "etc/group": f"root:x:0:\n{USER}:x:1000:\nnogroup:x:65534:\n",
    "etc/shadow": f"root:*:::::::\nsshd:*:::::::\n{USER}:*:::::::\n",
    "etc/sudoers": 'Defaults secure_path="/usr/sbin:/usr/bin", !fqdn\n'
                   f"{USER} ALL=(root) NOPASSWD: /usr/sbin/hearth-fault, "
                   "/usr/sbin/change-release\n",
    "etc/ssh/sshd_config": "HostKey /etc/ssh/host_key\nAuthorizedKeysFile /etc/ssh/authorized\n"
                           f"AuthenticationMethods publickey\nAllowUsers {USER}\n",
    "etc/systemd/system/journey.target":
        "[Unit]\nRequires=basic.target\nWants=ssh.service dbus.service\nAfter=basic.target\n",
}


def make_key(path):
    run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "journey", "-f", path)
    return Path(f"{path}.pub").read_text()


@contextlib.contextmanager
def control_group(name):
    """A cgroup below this process's own, which is removed afterwards."""
    run("mount", "-t", "cgroup2", "cgroup2", "/sys/fs/cgroup")
    lines = Path("/proc/self/cgroup").read_text().splitlines()
    own = next(line[3:] for line in lines if line.startswith("0::"))
    group = Path(f"/sys/fs/cgroup{own}", name)
    group.mkdir()

    def remove():
        assert "populated 0" in (group / "cgroup.events").read_text()
        for folder in sorted([*group.glob("**/"), group], reverse=True):
            with contextlib.suppress(FileNotFoundError):
                folder.rmdir()

    try:
        yield group
    finally:
        (group / "cgroup.kill").write_text("1")
        eventually(remove)


class SystemdServer:
    """`installed` is a staged `cmake --install --prefix /usr`. `name` is its network namespace."""

    def __init__(self, name, folder, installed, authorized_key):
        self.name, self.folder, self.root = name, folder, folder / "root"
        self.init = None
        for path in ("root/usr", "root/etc", f"root/home/{USER}", "upper", "scratch"):
            (folder / path).mkdir(parents=True)
        run("mount", "-t", "overlay", "overlay", self.root / "usr", "-o",
            f"lowerdir={installed}/usr:/usr,upperdir={folder}/upper,workdir={folder}/scratch")
        for link in ("bin", "sbin", "lib", "lib64"):
            (self.root / link).symlink_to(f"usr/{link}")
        run("cp", "-a", *(f"/etc/{each}" for each in FROM_ETC), self.root / "etc")
        for path, text in {**FILES, "etc/ssh/authorized": authorized_key,
                           "etc/hosts": f"127.0.0.1 localhost {name}\n"}.items():
            self.write(path, text)
        run("systemd-machine-id-setup", "--root", self.root)
        run("systemd-sysusers", "--root", self.root)
        self.host_key = make_key(self.root / "etc/ssh/host_key")

    def write(self, path, text):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text)

    def boot(self, group):
        (group / self.name).mkdir()
        with (self.folder / "log").open("wb") as log:
            self.container = subprocess.Popen(
                ["sh", "-c", 'echo $$ >"$0" && exec "$@"', group / self.name / "cgroup.procs",
                 "env", "SYSTEMD_NSPAWN_LOCK=0", "systemd-nspawn", "--register=no", "--keep-unit",
                 "--link-journal=no", "--resolv-conf=off", "--timezone=off", "--console=read-only",
                 f"--network-namespace-path=/run/netns/{self.name}", "--machine", self.name,
                 "--directory", self.root, "--boot", "systemd.unit=journey.target"],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)

    def assert_booted(self):
        if self.container.poll() is not None:
            raise RuntimeError(f"{self.name} has ended: {(self.folder / 'log').read_text()}")
        pid = self.container.pid
        children = run("pgrep", "--parent", pid, "--exact", "systemd").split()
        self.init = children[0]
        self.run("systemctl", "is-active", "ssh")

    def run(self, *command, code=0):
        return run("nsenter", "--all", "--root", "--wd", "--target", self.init,
                   shutil.which("env"), "-i", "PATH=/usr/sbin:/usr/bin", *command, code=code)

    def hearth(self, *arguments):
        return self.run("setpriv", "--reuid=hearth", "--regid=hearth", "--init-groups", "hearth",
                        *arguments, "--data", "/var/lib/hearth/server")

    def journal(self):
        return self.run("journalctl", "--no-pager", "--output=cat", "--unit=hearth-*")

    def unit_property(self, name):
        return self.run("systemctl", "show", "--value", "--property", name, "hearth-server").strip()
