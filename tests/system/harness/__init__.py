"""What the Python tests are made of. Import these names from `harness` itself.

    class AlbumsTest(Site):
        def test_an_album_is_listed(self):
            home = self.home("pc").up("--standalone", "--media", ALBUM).settle()
            self.assertTrue(home.view("albums"))

Site       The base of a test class. It has a work folder, and makes and stops what follows.
Machine    A user's computer, which runs commands and one long-lived process of any role.
Home       A machine that runs `hearth home`, with its API and its owner's page.
Household  An account at a server, with a home and a gateway.
Browser    The owner's page, which is opened with the login link that a home prints.
Phone      Any other browser. It signs in with an invitation.
run_steps  Runs a file of web/tests/ in Chromium.

After a start or a change of media files, wait with `Home.settle` or `Cluster.settle`. `cluster.py`
has `Cluster`, which is all roles at once, and `wait_for`. A helper of one subject belongs in a
plain module of that subject's folder, because no file may import a `*_test.py`.
"""

from harness.clients import Browser, Phone, plain_request
from harness.home import LINK, Home
from harness.household import Household
from harness.machine import DEGRADED, Machine
from harness.site import Site
from harness.web_steps import DEMO_LINK, WEB, login_link, run_steps
from people import AUTH, CONFLICT, NOT_FOUND, OK, TRY_AGAIN, UNREACHABLE, USAGE

__all__ = ["AUTH", "CONFLICT", "DEGRADED", "DEMO_LINK", "LINK", "NOT_FOUND", "OK", "TRY_AGAIN",
           "UNREACHABLE", "USAGE", "WEB", "Browser", "Home", "Household", "Machine", "Phone",
           "Site", "login_link", "plain_request", "run_steps"]
