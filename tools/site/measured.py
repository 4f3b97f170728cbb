"""What the golden corpus, the sources, the properties and `ssbroute lint --list` say of each rule and reading."""
import json
import pathlib
import sys

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[2] / folder) for folder in ("golden/checks", "packaging/compiler")]
from bundle import places_of_rules, properties_of_rules  # noqa: E402
from shown import cases_that_show  # noqa: E402

# The folders whose code states the rules in the words of the specification.
DECIDING = ("src/model/", "src/routing/", "src/delivery/")


class Measured:
    def __init__(self, root, findings):
        self._cases = cases_that_show(root / "golden")
        self._places = places_of_rules(root)
        self._properties = properties_of_rules(root)
        self._findings = json.loads(findings)

    def places(self, identifier):
        """Where the code of a rule is, `FILE:LINE`; what else names it, such as a check of lint, does not decide."""
        places = self._places.get(identifier, [])
        return [place for place in places if place.startswith(DECIDING)] or places

    def cases(self, identifier):
        """The golden cases and golden timelines that show it."""
        return self._cases.get(identifier, [])

    def properties(self, identifier):
        """(file, line, name) of each property that is about it."""
        return [(one.path, one.line, one.name) for one in self._properties.get(identifier, [])]

    def findings(self, identifier):
        """(id, severity, text) of each finding of lint that rests on it."""
        return [(one["id"], one["severity"], one["meaning"]) for one in self._findings if identifier in one["rules"]]
