"""Stand-ins for renderers. `BusyTv` is a SOAP proxy in front of a real one."""

import collections
import http.server
import math
import re
import threading
import time
import urllib.parse

from outputs import upnp

NAME, UDN = "Busy TV", "uuid:0b5e55ed-0000-4000-8000-000000000701"
KIND = "urn:schemas-upnp-org:device:MediaRenderer:1"
CLOSE_POLL_S = 0.1  # How often a stand-in looks whether it has been closed.
# Like many TVs, it sends no errorDescription.
FAULT = ('<s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"><s:Body><s:Fault>'
         "<faultcode>s:Client</faultcode><faultstring>UPnPError</faultstring><detail>"
         '<UPnPError xmlns="urn:schemas-upnp-org:control-1-0"><errorCode>{}</errorCode></UPnPError>'
         "</detail></s:Fault></s:Body></s:Envelope>")


def with_text(document, element, text):
    return re.sub(f"(?<=<{element}>)[^<]*".encode(), text.encode(), document)


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.answer(200, self.server.describe(self.path))

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        headers = {name: self.headers[name] for name in ("SOAPAction", "Content-Type")}
        self.answer(*self.server.act(self.path, headers, body))

    def answer(self, status, body):
        self.send_response(status)
        self.send_header("Content-Type", "text/xml")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


class StandIn(http.server.ThreadingHTTPServer):
    """Answers searches for renderers. A subclass has `describe` for GET and `act` for POST."""

    def __init__(self, address, udn):
        super().__init__((address, 0), Handler)
        self.udn = udn
        self.ssdp = upnp.Ssdp(address, listens=True)
        self.is_open = True
        self.responder = threading.Thread(target=self.answer_searches)
        self.responder.start()
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()

    def __exit__(self, *_):
        self.is_open = False
        self.responder.join()
        self.ssdp.close()
        self.shutdown()
        self.server_close()

    def answer_searches(self):
        host, port = self.server_address
        answer = (f"HTTP/1.1 200 OK\r\nCACHE-CONTROL: max-age=100\r\nEXT:\r\nST: {KIND}\r\n"
                  f"USN: {self.udn}::{KIND}\r\nLOCATION: http://{host}:{port}/\r\n\r\n")
        self.ssdp.settimeout(CLOSE_POLL_S)
        while self.is_open:
            try:
                message, sender = self.ssdp.recvfrom(4096)
            except TimeoutError:
                continue
            if message.startswith(b"M-SEARCH"):
                self.ssdp.sendto(answer.encode(), sender)


class BusyTv(StandIn):
    """While it is busy, it reports LG_TRANSITIONING and refuses transport actions with 701."""

    def __init__(self, device):
        self.device = device
        self.busy_until = -math.inf
        self.busy_after = {}  # For how many seconds an action makes it busy.
        self.delays = {}  # For how many seconds an action is held back.
        self.faults = collections.defaultdict(list)  # The errors for an action's next calls.
        self.starts_by_itself = False
        self.calls = collections.Counter()
        super().__init__(urllib.parse.urlsplit(device.location).hostname, UDN)

    def be_busy(self, seconds):
        self.busy_until = time.monotonic() + seconds

    def describe(self, _):
        description = self.device.request(self.device.location).body
        description = with_text(with_text(description, "UDN", UDN), "friendlyName", NAME)
        return re.sub(b"<URLBase>.*</URLBase>", b"", description)

    def act(self, path, headers, body):
        action = headers["SOAPAction"].strip('"').partition("#")[2]
        self.calls[action] += 1
        is_busy = time.monotonic() < self.busy_until
        if is_busy and not action.startswith("Get"):
            return 500, FAULT.format(701).encode()
        if self.faults[action]:
            return 500, FAULT.format(self.faults[action].pop(0)).encode()
        time.sleep(self.delays.get(action, 0))
        status, _, answer = self.device.request(path, headers, "POST", body)
        if action in self.busy_after:
            self.be_busy(self.busy_after[action])
        if action == "SetAVTransportURI" and self.starts_by_itself:
            self.device.call("Play", "AVTransport", InstanceID=0, Speed=1)
        if is_busy:
            answer = with_text(answer, "CurrentTransportState", "LG_TRANSITIONING")
        return status, answer
