# Helpers for the package tests. Each package is used from an empty folder, with the checkout hidden.

export CHECKOUT=${BATS_TEST_DIRNAME%/*}
VERSION=$(sed -n "s/^    version: '\(.*\)',/\1/p" "$CHECKOUT/meson.build")

setup() {
    cd "$BATS_TEST_TMPDIR" || return
    cp "$CHECKOUT"/docs/{guide/sales.sql,library/decide_one.cpp} "$CHECKOUT"/dist/* .
}

as_root() {
    if [ "$(id -u)" -eq 0 ]; then "$@"; else command sudo "$@"; fi
}

# documented TEXT: asserts that the README, the installation page or a library page contains the text.
documented() {
    grep -qF -- "$1" "$CHECKOUT"/{README,docs/installation,docs/library,bindings/c/README}.md || { echo "not documented: $1"; return 1; }
}

as_documented() {
    documented "$1"
    eval "${1//VERSION/$VERSION}"
}

# Runs a command with the checkout hidden behind an empty mount.
run_isolated() {
    run unshare --map-root-user --mount sh -c 'mount -t tmpfs none "$CHECKOUT" && exec "$@"' sh "$@"
    echo "$output"
}

# prints TEXT COMMAND...: asserts that the command succeeds and that its output starts with the text.
prints() {
    local text=$1
    shift
    run_isolated "$@"
    [ "$status" -eq 0 ]
    [[ $output == "$text"* ]]
}

# is_ssbroute PROGRAM...: asserts that the program diagnoses the guide's example and reports the current commit.
is_ssbroute() {
    prints 'OrderParts from Sales: delay' "$@" where sales.sql
    run_isolated "$@" lint sales.sql
    [ "$status" -eq 1 ]
    [[ $output == *route-for-another-service* ]]
    prints "ssbroute $VERSION ($(git -C "$CHECKOUT" rev-parse --short=8 HEAD))" "$@" --version
}

# conforms PROGRAM...: asserts that the program's own `serve` passes its embedded cases.
conforms() {
    run_isolated "$@" conform --impl "${*: -1} serve"
    [ "$status" -eq 0 ]
    [[ $output =~ ([0-9]{3,})\ cases,\ ([0-9]+)\ conforms ]]
    [ "${BASH_REMATCH[1]}" -eq "${BASH_REMATCH[2]}" ]
}

# decides PROGRAM: asserts that the program prints the output of docs/library/decide_one.cpp.
decides() { prints 'send to TCP://host2.Adventure-Works.com:4022/' "$@"; }

has_manual() {
    local page
    page=$(man --local-file "$1")
    [[ $page == *--expected*EXAMPLES*'ssbroute where --fix'*'EXIT STATUS'*'stopped early'* ]]
}
