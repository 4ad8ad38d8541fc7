"""The part `proxy` of the journey `away`: a home behind nginx, which at times answers itself."""

import contextlib
import socket

from browsers import chromium, started
from cluster import free_port
from home.backup_site import PublicHome
from home.https_site import make_certificate
from machine import eventually, step

# The location is that of docs/remote_access.md. The log has the bytes of each request and answer.
CONFIGURATION = """
daemon off; master_process off; pid nginx.pid;
events {{}}
http {{
  log_format sizes '$request_length $bytes_sent $request_method $request_uri';
  access_log access.log sizes;
  client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp;
  uwsgi_temp_path tmp; scgi_temp_path tmp;
  server {{
    listen 127.0.0.1:{port} ssl http2;
    ssl_certificate proxy.crt; ssl_certificate_key proxy.key;
    location / {{
      {own_answer}
      proxy_pass http://127.0.0.1:{home};
      proxy_http_version 1.1;
      proxy_set_header Host $host;
      proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
      proxy_buffering off;
    }}
  }}
}}
"""


class ProxiedHome:
    """A standalone home on the loopback, whose public address is nginx's."""

    def __init__(self, work):
        self.work, self.port, self.pc = work, free_port(), PublicHome(work / "pc")
        self.url = f"https://localhost:{self.port}"
        self.certificate, _ = make_certificate(work / "proxy")
        self.pc.flags[self.pc.flags.index("--public-url") + 1] = self.url

    @contextlib.contextmanager
    def running(self, media):
        try:
            yield self.pc.up("--standalone", "--media", media).settle()
        finally:
            self.pc.stop()

    @contextlib.contextmanager
    def nginx(self, own_answer=""):
        def listens():
            with socket.socket() as probe:
                assert probe.connect_ex(("127.0.0.1", self.port)) == 0

        (self.work / "nginx.conf").write_text(
            CONFIGURATION.format(port=self.port, home=self.pc.public, own_answer=own_answer))
        with started(None, self.work, "/usr/sbin/nginx", "-p", self.work, "-c", "nginx.conf", "-e",
                     "stderr") as process:
            eventually(listens)
            yield process

    def invitation(self):
        return self.pc.call("POST", "logins/invitations", status=201)["url"]


def main(work, media, steps):
    def has_favourite():
        assert [each["title"] for each in site.pc.view("favourites")] == ["Clouds"]

    def is_empty():
        assert phone("stored") == {}

    def plays_without_home():
        phone("visit", site.url)
        phone("says", "still plays")
        phone("play", "Flight")
        phone("tap", "Pause")

    site = ProxiedHome(work)
    with chromium(None, work / "phone", steps, site.certificate) as phone:
        with site.nginx():
            with step("A phone keeps an album through nginx"), site.running(media):
                phone("signIn", site.invitation())
                phone("keep", "Flight", "original")
                phone("kept", "Flight", "Kept")
                assert phone("hasAppCopy")
            with step("The home stops, and the phone plays and marks a favourite"):
                plays_without_home()
                phone("choose", "Clouds", "Add to favourites")
        for answer in ("404", "401", "403", "200 'Back soon'", "302 /login"):
            with step(f"nginx answers {answer}: nothing is lost"), site.nginx(f"return {answer};"):
                plays_without_home()
                assert len(phone("stored")["outbox"]) == 1
        phone("loseCookie")
        with site.running(media) as pc, site.nginx():
            with step("The cookie is lost, and a new login has the album and sends the favourite"):
                phone("says", "is locked")
                phone("signIn", site.invitation())
                eventually(has_favourite)
                phone("kept", "Flight", "Kept")
            with step("A revocation passes nginx while the album plays, and erases it"):
                phone("play", "Flight")
                for login in pc.call("GET", "logins")["logins"]:
                    pc.call("DELETE", f"logins/{login['id']}", status=204)
                phone("says", "its login was revoked")
                eventually(is_empty)
