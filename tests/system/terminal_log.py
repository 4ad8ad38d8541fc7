"""Starts a process as a person does, at a terminal. Only there does Hearth print its secrets."""

import contextlib
import os
import pty
import subprocess
import threading
import tty


class TerminalProcess(subprocess.Popen):
    """Appends its errors and what its terminal shows to the file `log`."""

    def __init__(self, command, log, **options):
        screen, terminal = pty.openpty()
        tty.setraw(terminal)  # Otherwise every line would end with a carriage return.
        with open(log, "ab") as errors:
            super().__init__(command, stdin=subprocess.DEVNULL, stdout=terminal, stderr=errors,
                             **options)
            copy = os.dup(errors.fileno())
        os.close(terminal)
        threading.Thread(target=self.copy_lines, args=(screen, copy), daemon=True).start()

    @staticmethod
    def copy_lines(screen, copy):
        # Reading fails once the last process has closed the terminal.
        with open(screen, "rb") as lines, open(copy, "ab", buffering=0) as log, \
                contextlib.suppress(OSError):
            for line in lines:
                log.write(line)
