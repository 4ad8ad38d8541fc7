"""Signing keys for the tests of a server's site."""

import subprocess


def output_of(*command, **more):
    done = subprocess.run([*map(str, command)], capture_output=True, text=True, check=False, **more)
    assert done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"
    return done.stdout


def make_key(keyring, name):
    output_of("gpg", "--homedir", keyring, "--batch", "--passphrase", "", "--quick-generate-key",
              name, "ed25519", "sign", "never")
