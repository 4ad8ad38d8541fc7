"""An FFmpeg that reads its input more slowly than the film plays."""

import contextlib
import shutil

from ffmpeg_tools import output_of

# The sandbox runs no scripts, and lets a program use only the folder lib beside it.
WRAPPER = """#include <unistd.h>
int main(int count, char** given) {
  char* all[count + 3];
  all[0] = FFMPEG, all[1] = "-readrate", all[2] = RATE;
  for (int at = 1; at <= count; ++at) all[at + 2] = given[at];
  while (access(HOLD, F_OK) == 0) usleep(10000);
  return execv(FFMPEG, all);
}"""
HOLD = "lib/hold"


def slow_ffmpeg(folder, rate):
    """Returns the flags with which a home uses it."""
    (folder / "lib").mkdir()
    real = shutil.copy(shutil.which("ffmpeg"), folder / "lib")
    output_of(["cc", "-x", "c", "-", f'-DFFMPEG="{real}"', f'-DRATE="{rate}"',
               f'-DHOLD="{folder / HOLD}"', "-o", folder / "ffmpeg"], WRAPPER.encode())
    return "--ffmpeg", folder / "ffmpeg"


@contextlib.contextmanager
def ffmpeg_held(folder):
    """An FFmpeg of `slow_ffmpeg` that starts inside this block does nothing until its end."""
    (folder / HOLD).touch()
    try:
        yield
    finally:
        (folder / HOLD).unlink()
