#!/usr/bin/env bash
# Packages the builds of ./dev package into dist: pack.sh FORM...
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

version=$(meson introspect build --projectinfo | python3 -c 'import json, sys; print(json.load(sys.stdin)["version"])')
processor=$(uname -m)
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct)
readonly version processor name=ssbroute-$version build=$PWD/build dist=$PWD/dist staging=$PWD/build/packed
export SOURCE_DATE_EPOCH

# add_support_files FOLDER PACKAGE...: the packages are the runtime libraries linked into this form.
add_support_files() {
    cp LICENSE packaging/completion.bash build/packaging/ssbroute.1 "$1"
    packaging/third_party_licenses.sh "${@:2}" >"$1/THIRD-PARTY-LICENSES"
}

# Uncommitted changes are not included.
source() { git archive --prefix="$name/" --output="$dist/$name.tar.gz" HEAD; }

linux() {
    local folder=$staging/$name-linux-$processor
    mkdir -p "$folder"
    cp build-static/ssbroute "$folder"
    add_support_files "$folder" libc6-dev libstdc++6
    tar -C "$staging" -czf "$dist/${folder##*/}.tar.gz" "${folder##*/}"
}

windows() {
    local folder=$staging/$name-windows-x86_64
    mkdir -p "$folder"
    cp build-windows/ssbroute.exe "$folder"
    add_support_files "$folder" libstdc++6 mingw-w64-common
    rm -f "$dist/${folder##*/}.zip"
    (cd "$staging" && zip --quiet --recurse-paths "$dist/${folder##*/}.zip" "${folder##*/}")
}

debian() {
    local folder=$staging/debian/$name author control prefix
    prefix=$(meson introspect build --buildoptions |
        python3 -c 'import json, sys; print(*(one["value"] for one in json.load(sys.stdin) if one["name"] == "prefix"))')
    author=$(git log -1 --format='%an <%ae>')
    control=$(<packaging/debian/control)
    mkdir -p "$folder"
    cp -r packaging/debian "$folder"
    packaging/third_party_licenses.sh >"$folder/THIRD-PARTY-LICENSES"
    printf '%s\n' "${control/@MAINTAINER@/"$author"}" >"$folder/debian/control"
    printf 'ssbroute (%s) unstable; urgency=medium\n\n  * Commit %s.\n\n -- %s  %s\n' \
        "$version" "$(git rev-parse --short=8 HEAD)" "$author" "$(git log -1 --format=%aD)" >"$folder/debian/changelog"
    (cd "$folder" && BUILD=$build BUILD_PREFIX=$prefix dpkg-buildpackage --build=binary --no-sign --no-check-builddeps)
    cp "$staging"/debian/*.deb "$dist"
}

npm() {
    packaging/third_party_licenses.sh emscripten >build-wasm/bindings/js/THIRD-PARTY-LICENSES
    command npm pack --silent --pack-destination "$dist" ./build-wasm/bindings/js
}

add_sql_server_scripts() {
    local selection=(--filter 'examples/*' --filter 'readings/*')
    # A server cannot settle dynamic-routing-order and transport-self-address with their own cases.
    selection+=(--filter 'errata/c-10/*' --filter rules/routing-loops/outgoing-transport)
    mkdir "$1"
    cp packaging/suite/sql-server.md "$1/README.md"
    "$build/ssbroute" cases --format tsql "${selection[@]}" >"$1/cases.sql"
    "$build/ssbroute" cases --format tsql "${selection[@]}" --instance-wide >"$1/instance-wide.sql"
    "$build/ssbroute" cases --format tsql --cleanup >"$1/cleanup.sql"
}

# The archive is reproducible: it depends only on the commit.
suite() {
    local folder=$staging/$name-suite schema
    mkdir -p "$folder"/{profiles,schemas,spec}
    cp LICENSE packaging/suite/harness.py "$folder"
    cp spec/profiles/*.json "$folder/profiles"
    packaging/copy_pages.py "$folder/spec" spec/{routing,readings,histories,cross-reference,errata,sources}.md
    sed "s/VERSION/$version/" packaging/suite/README.md >"$folder/README.md"
    for schema in answer profile protocol scenario timeline timeline-group verdict; do
        cp "spec/schema/$schema.schema.json" "$folder/schemas"
    done
    "$build/ssbroute" cases >"$folder/decisions.jsonl"
    "$build/ssbroute" cases --timelines >"$folder/timelines.jsonl"
    python3 -c 'import json, sys; print(*map(json.dumps, json.load(sys.stdin)["cases"]), sep="\n")' \
        <conformance/runner/error_cases.json >"$folder/invalid.jsonl"
    add_sql_server_scripts "$folder/sql-server"
    tar -C "$staging" --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner \
        -czf "$dist/${folder##*/}.tar.gz" "${folder##*/}"
}

rm -rf "$staging"
mkdir -p "$staging" "$dist"
for form in "$@"; do "$form" >&2; done
ls -sh1 "$dist"
