"""The base of the groups of checks, which the table in compat_test.py applies to releases."""

from typing import Any

from releases.compat_site import known_part


class Checks:
    """A group is mixed into a test case, and shares its site with the other groups of that row.

    `site` has the unpacked folders, and `recorded` is what the release reported from them.
    """

    site: Any
    recorded: dict[str, Any]
    is_restored: bool

    def assert_recorded(self, key: str, actual: Any) -> None:
        self.assertEqual(known_part(actual, self.recorded[key]), self.recorded[key])


class Report(Checks):
    def test_it_reports_what_the_release_reported(self) -> None:
        self.assert_recorded("report", self.site.report())
