"""Pictures for an account's avatar."""

import subprocess

AVATAR = "/api/v1/account/avatar"
PRIVATE = b"taken at 12 Private Lane"


def picture(codec="mjpeg"):
    return subprocess.run(
        ["ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc=size=800x600", "-frames:v", "1",
         "-c:v", codec, "-f", "image2pipe", "-"], capture_output=True, check=True).stdout


def photo():
    """A JPEG with a comment before its pixels, and a script after them."""
    jpeg = picture()
    comment = b"\xff\xfe" + (len(PRIVATE) + 2).to_bytes(2, "big") + PRIVATE
    return jpeg[:2] + comment + jpeg[2:] + b"<script>alert(1)</script>"
