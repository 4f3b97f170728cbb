"""What the golden corpus, the sources, the properties and `ssbroute lint --list` say of each rule and reading."""
import json
import pathlib
import sys

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[2] / folder) for folder in ("golden/checks", "packaging/compiler")]
from bundle import places_of_rules  # noqa: E402
from shown import cases_that_show  # noqa: E402

# The folders whose code states the rules in the words of the specification.
DECIDING = ("src/model/", "src/routing/", "src/delivery/")


class Measured:
    def __init__(self, root, properties, findings):
        self._root = root
        self._cases = cases_that_show(root / "golden")
        self._places = places_of_rules(root)
        self._properties = json.loads(properties.read_text(encoding="utf-8"))["properties"]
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
        for one in self._properties:
            if identifier in one["about"]:
                path = f"property-tests/{one['section']}_test.cpp"
                lines = (self._root / path).read_text(encoding="utf-8").splitlines()
                yield path, 1 + next(n for n, line in enumerate(lines) if one["name"] in line), one["name"]

    def findings(self, identifier):
        """(id, severity, text) of each finding of lint that rests on it."""
        return [(one["id"], one["severity"], one["meaning"]) for one in self._findings if identifier in one["rules"]]
