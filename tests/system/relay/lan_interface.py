"""A network interface over which a direct path can be found."""

import socket
import subprocess
import unittest


def add_lan_interface():
    """Loopback is never a direct path, so the test's own network namespace gets an interface."""
    if [name for _, name in socket.if_nameindex()] != ["lo"]:
        raise unittest.SkipTest("it needs a network namespace of its own")
    subprocess.run(["ip", "-batch", "-"], check=True, text=True, input="""
        link add lan type veth peer name switch
        address add 192.168.77.1/24 dev lan
        link set switch up
        link set lan up""")
