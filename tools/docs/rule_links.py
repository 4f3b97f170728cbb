"""Generates the line under each rule in spec/routing.md that links to its code, a property and a golden case."""
import json
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "packaging/compiler"))
from bundle import places_of_rules, properties_of_rules  # noqa: E402

# tools/api/catalogue.cpp and tools/site/specification.py skip the lines that start with this.
LABEL = "- **Code and tests:** "
# A rule's entry, up to the end of its list of notes.
ENTRY = re.compile(r"^### ([A-Z]+-\d+)\n(?:(?!- \*\*|#).*\n)*(?:.+\n)+", re.M)
# The first line of a class or a function.
DEFINITION = re.compile(r" *(?:(?:class|struct) (\w+)|(?!return )\w[\w:<>&*, ]*[\w>&*] ([\w:]+)\()")
# Each case is required, and catches the one bug that test_rule_links.py plants in its rule, under every reading.
CASES = {
    "SCOPE-1": "examples/6-message-forwarding-for-a-specific-service/outgoing-elsewhere-service-absent",
    "SCOPE-2": "rules/scope/incoming",
    "SCOPE-3": "rules/matching/incoming-step-6",
    "EXPIRY-1": "rules/expiry/incoming-a-second-after",
    "NAME-1": "rules/names-and-nulls/outgoing-name-in-another-case",
    "NULL-1": "examples/1-default-configuration/outgoing-service-here",
    "ENABLED-1": "rules/enabled/outgoing-service-in-a-disabled-database",
    "ENABLED-2": "rules/enabled/outgoing-sender-disabled",
    "ENABLED-3": "rules/enabled/incoming-msdb-disabled",
    "REPLY-1": "rules/reply/incoming-by-a-target",
    "REPLY-2": "rules/reply/incoming-by-a-target-without-identifier",
    "MATCH-1": "examples/5-network-routes-to-different-instances-of-a-service/outgoing-first-identifier",
    "MATCH-2": "examples/2-network-route-to-a-specific-service/outgoing-order-parts",
    "MATCH-3": "examples/5-network-routes-to-different-instances-of-a-service/outgoing-balanced-service",
    "MATCH-4": "rules/dynamic-routing/outgoing-no-other-route-identifier-given",
    "MATCH-5": "examples/1-default-configuration/outgoing-service-here",
    "MATCH-6": "rules/matching/outgoing-step-6",
    "MATCH-7": "rules/matching/outgoing-step-6-no-identifier",
    # Under the preferred answers, this rule changes only the odds of an outcome, so no single case can fail.
    "CHOOSE-0": "choices/identical-routes/outgoing-names-differ",
    "CHOOSE-1": "rules/choosing-valid-routes/outgoing-mirrored-before-local",
    "CHOOSE-2": "examples/4-network-route-to-all-external-services/outgoing-service-here",
    "CHOOSE-3": "rules/choosing-valid-routes/outgoing-network-among-several",
    "CHOOSE-4": "rules/choosing-valid-routes/outgoing-transport-last",
    "CHOOSE-5": "examples/1-default-configuration/incoming-service-absent",
    "TRANSPORT-1": "rules/transport/outgoing-address-and-path",
    "TRANSPORT-2": "rules/transport/outgoing-other-scheme",
    "SEND-1": "examples/3-network-route-to-a-mirrored-database/outgoing-order-parts",
    "FORWARD-1": "examples/6-message-forwarding-for-a-specific-service/incoming-elsewhere-service-forwarding-off",
    "FORWARD-2": "examples/6-message-forwarding-for-a-specific-service/incoming-elsewhere-service-here",
    "LOOP-1": "rules/routing-loops/outgoing-delivered-here",
    # A broker without a forward limit follows a reading, so this case tests the lifetime.
    "LOOP-2": "timelines/example-6-forwarding-a-service/over-its-lifetime",
    "LOCATE-1": "rules/locating/outgoing-identifier-of-the-conversation",
    "LOCATE-2": "rules/locating/outgoing-sender-behind-others-with-the-service",
    "LOCATE-3": "examples/1-default-configuration/outgoing-service-in-two-other-databases",
    "LOCATE-4": "choices/going-back/outgoing-unknown-identifier",
    "ORDER-1": "timelines/order/early-message-is-held-back",
    "DELAY-1": "timelines/delayed-conversation/rescued-by-a-new-route",
    "ACK-1": "timelines/pinning/every-later-message",
    "DYNAMIC-1": "timelines/dynamic-routing/two-conversations-wait-for-one-service",
    "MIRROR-1": "rules/matching/outgoing-step-1-mirrored-route-without-identifier",
    "MIRROR-2": "timelines/example-3-mirroring/principal-is-found-and-used",
    "MIRROR-3": "timelines/mirror-retries/mirror-address-is-the-principal",
    "MIRROR-4": "timelines/example-3-mirroring/principal-lost-and-partner-claims",
    "MIRROR-5": "timelines/example-3-mirroring/principal-lost-and-partner-does-not-claim",
    "MIRROR-6": "timelines/example-3-mirroring/partner-claims-in-the-end",
}


def code_link(place: str) -> str:
    """Names the definition below the rule's comment, or the function around it."""
    path, _, number = place.rpartition(":")
    lines = (ROOT / path).read_text(encoding="utf-8").splitlines()
    below = next(line for line in lines[int(number) :] if not line.lstrip().startswith("//"))
    enclosing = (line for line in reversed(lines[: int(number)]) if not line.startswith(" "))
    definition = next(filter(None, map(DEFINITION.match, [below, *enclosing])))
    return f"[`{definition[1] or definition[2]}`](../{path})"


def case_link(rule: str) -> str:
    if rule.startswith("DEFINE-"):
        return f"golden script [{rule}.sql](../golden/definitions/{rule}.sql)"
    if rule not in CASES:
        sys.exit(f"tools/docs/rule_links.py: {rule} needs a golden case in CASES")
    group, _, name = CASES[rule].rpartition("/")
    case = {one["id"]: one for one in json.loads((ROOT / f"golden/{group}.json").read_bytes())["cases"]}[name]
    passage = f" ({case['transcribes']})" if "transcribes" in case else ""
    return f"golden case [{name}](../golden/{group}.json){passage}"


def without_links(page: str) -> str:
    return re.sub(f"^{re.escape(LABEL)}.*\n", "", page, flags=re.M)


def with_links(page: str) -> str:
    places, properties = places_of_rules(ROOT), properties_of_rules(ROOT)

    def linked(entry: re.Match[str]) -> str:
        rule = entry[1]
        if rule not in places or rule not in properties:
            sys.exit(f"spec/routing.md: {rule} needs code with its id in the comment, and a property that names it")
        first = properties[rule][0]
        return f"{entry[0]}{LABEL}{code_link(places[rule][0])}; property [{first.name}](../{first.path}); {case_link(rule)}.\n"

    return ENTRY.sub(linked, without_links(page))
