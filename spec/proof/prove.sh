#!/usr/bin/env bash
# Checks the proofs, then tests the extracted model against the program: prove.sh PROGRAM BUILD_FOLDER
set -euo pipefail
program=$(realpath "${1:?usage: prove.sh PROGRAM BUILD_FOLDER}")
sources=$(realpath "$(dirname "${BASH_SOURCE[0]}")")
mkdir -p "${2:?usage: prove.sh PROGRAM BUILD_FOLDER}"
cd "$2"
cp "$sources"/*.v "$sources/driver.ml" .
ln -sf "$sources/adapter.py" .

for module in Model Laws Basics Ranking Pair Bystander Simulation Lookups Loops Validity Reduction Extract; do
    coqc -Q . Routing "$module.v"
done
assumptions=$(coqc -Q . Routing Theorems.v)
if [ "$assumptions" != 'Closed under the global context' ]; then
    printf 'the laws depend on something unproved:\n%s\n' "$assumptions" >&2
    exit 1
fi
echo 'every statement in Laws.v, including two_routes_are_enough, is proved with no axioms'

ocamlopt model.mli model.ml driver.ml -o driver

# The adapter answers with an error unless a scenario is valid as Laws.v defines it, so these runs also test that definition.
# Without a profile, a model that followed another reading would pass as contested.
conform() { "$program" conform --optional --profile "$sources/../profiles/preferred.json" --impl './adapter.py ./driver' "$@"; }
conform --derived
readonly every=20
conform --exhaustive --every "$every" --jobs "$(nproc)"
echo "proved with no axioms; the model passes every golden and derived case, and 1 in $every scenarios of the exhaustive scope"
