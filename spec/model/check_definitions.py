#!/usr/bin/env python3
"""Holds the program to the declarative model of the rules about definitions. Prints TAP.

check_definitions.py PROGRAM
  PROGRAM: build/ssbroute

Every definition that can be made of the values below is put to definitions.lp, and to the program as a CREATE ROUTE of a script; so is
every sequence of three, with names that meet. Both must refuse the same ones, by the same rules.
"""
import itertools
import json
import pathlib
import re
import shutil
import subprocess
import sys

MODEL = pathlib.Path(__file__).with_name("definitions.lp")
GREATEST_LIFETIME = 2147483647
DYNAMIC_ROUTING = "SQL/ServiceBroker/BrokerConfiguration"
ONE = "TCP://one.example:4022"
# What the text is that an address has; those that are equal as addresses have the same.
ADDRESSES = {
    "LOCAL": ("local", "local"),
    "transport": ("transport", "transport"),
    ONE: ("network", "one"),
    "tcp://ONE.example:04022/path": ("network", "one"),
    "TCP://two.example:4022": ("network", "two"),
    "TCP://two.example": ("portless", "tcp://two.example"),
    "two.example": ("none", "two.example"),
    "": ("none", ""),
    "x" * 257: ("none", "x"),
}
VALUES = {
    "service_name": [None, "", "OrderParts", DYNAMIC_ROUTING, "x" * 257],
    "broker_instance": [None, "", "0f0e0d0c-0b0a-0908-0706-050403020100", "0" * 129],
    "address": list(ADDRESSES),
    "mirror_address": [None, *ADDRESSES],
    "lifetime": [None, 0, 1, GREATEST_LIFETIME + 1],
}


def definitions():
    """Each with its database, the name of its route, and what is given in it."""
    for number, values in enumerate(itertools.product(*VALUES.values())):
        yield "Alone", f"R{number}", {option: value for option, value in zip(VALUES, values) if value is not None}
    one_of_three = itertools.product(["Sales", "Shop"], ["Parts", "Orders"], ["LOCAL", ""])
    for number, three in enumerate(itertools.product(one_of_three, repeat=3)):
        for database, name, address in three:
            yield f"{database}{number}", name, {"address": address}


def by_model(all_definitions):
    """For each definition the ids of the rules that it breaks."""
    texts = {value for values in VALUES.values() for value in values if isinstance(value, str)}
    facts = [f'length("{text}",{len(text)}).' for text in texts]
    facts += [f'form("{text}",{form}).' for text, (form, _) in ADDRESSES.items()]
    facts += [f'same("{a}","{b}").' for a, b in itertools.product(ADDRESSES, repeat=2) if ADDRESSES[a][1] == ADDRESSES[b][1]]
    for number, (database, name, options) in enumerate(all_definitions):
        facts.append(f'name({number},"{database}","{name}").')
        for option, value in options.items():
            if option != "lifetime":
                facts.append(f'option({number},{option},"{value}").')
            else:
                facts.append(f"beyond({number})." if value > GREATEST_LIFETIME else f"lifetime({number},{value}).")
    done = subprocess.run(["clingo", "--outf=2", MODEL, "-"], input="\n".join(facts), capture_output=True, text=True)
    atoms = json.loads(done.stdout)["Call"][0]["Witnesses"][0]["Value"]
    broken = [set() for _ in all_definitions]
    for atom in atoms:
        number, rule = re.fullmatch(r'refused\((\d+),"(DEFINE-\d+)"\)', atom).groups()
        broken[int(number)].add(rule)
    return broken


def statement(database, name, options):
    given = ", ".join(f"{option.upper()} = {value if option == 'lifetime' else repr(value)}" for option, value in options.items())
    return f"USE {database}; CREATE ROUTE {name} WITH {given};"


def by_program(program, all_definitions):
    """The same, from what is reported of a script with a definition a line."""
    script = "\n".join(statement(*one) for one in all_definitions)
    done = subprocess.run([program, "import", "-"], input=script, capture_output=True, text=True)
    broken = [set() for _ in all_definitions]
    for reported in json.loads(done.stdout)["reported"]:
        if reported["severity"] == "error":
            rule = re.search(r"DEFINE-\d+", reported["message"])
            broken[reported["line"] - 1].add(rule[0] if rule else reported["message"])
    return broken


def main():
    if not shutil.which("clingo"):
        print("1..0 # SKIP clingo is not installed")
        return 0
    all_definitions = list(definitions())
    model, program = by_model(all_definitions), by_program(sys.argv[1], all_definitions)
    differing = [number for number, pair in enumerate(zip(model, program)) if pair[0] != pair[1]]
    never = {f"DEFINE-{number}" for number in range(1, 12)} - set().union(*model)
    results = [
        (f"{len(all_definitions)} definitions are refused by the same rules",
         [f"{statement(*all_definitions[n])} model: {sorted(model[n])}, program: {sorted(program[n])}" for n in differing[:10]]),
        ("every rule refuses some of them, and some are taken", [*sorted(never), *([] if set() in model else ["none is taken"])]),
    ]
    print(f"1..{len(results)}")
    for number, (name, faults) in enumerate(results, 1):
        print(f"{'not ok' if faults else 'ok'} {number} - {name}", *(f"# {fault}" for fault in faults), sep="\n")
    print(f"# {len(all_definitions) - len(differing)} passed, {len(differing)} failed")
    return 1 if any(faults for _, faults in results) else 0


if __name__ == "__main__":
    sys.exit(main())
