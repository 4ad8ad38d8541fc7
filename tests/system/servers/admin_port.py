"""Asks the admin port of a node."""

import http.client

from suite import PATIENCE


def admin(data, path):
    """Status and body from the admin port of the process in `data`."""
    connection = http.client.HTTPConnection((data / "admin").read_text(), timeout=PATIENCE)
    connection.request("GET", path)
    answer = connection.getresponse()
    body = answer.read().decode()
    connection.close()
    return answer.status, body
