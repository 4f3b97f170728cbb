import json
from subprocess import PIPE, Popen

import pytest
from hypothesis import given, settings, strategies as st

from router import route

services = st.sampled_from(["Kiln", "kiln", "Glaze"])
rows = st.fixed_dictionaries({
    "remote_service_name": st.none() | services,
    "address": st.sampled_from(["TCP://a.example:4022", "TCP://b.example:4022"]),
})


@pytest.fixture(scope="session")
def oracle():
    with Popen(["ssbroute", "serve"], stdin=PIPE, stdout=PIPE, encoding="utf-8") as process:
        yield process


@settings(max_examples=300, deadline=None)
@given(table=st.lists(rows, max_size=5), service=services)
def test_outcome_is_permitted(oracle, table, service):
    routes = [{"name": f"Route{number}", **row} for number, row in enumerate(table)]
    scenario = {
        "instance": {"databases": [{"name": "msdb"}, {"name": "Shop", "routes": routes}]},
        "message": {"origin_database": "Shop", "to_service_name": service},
    }
    request = {"id": 1, "scenario": scenario, "outcome": route(routes, service)}
    print(json.dumps(request), file=oracle.stdin, flush=True)
    reply = json.loads(oracle.stdout.readline())
    assert reply.get("passed"), reply.get("explanation") or reply["error"]
