#!/usr/bin/env bash
# Prints the licenses of the libraries compiled into ssbroute, and of any further Debian packages named.
set -euo pipefail
echo 'ssbroute includes code from the following projects. The notices are those of their Debian packages.'
for package in libcli11-dev libexpected-dev libfmt-dev libpugixml-dev libutf8proc-dev libutfcpp-dev nlohmann-json3-dev tao-pegtl-dev "$@"; do
    printf '\n===== %s =====\n\n' "$package"
    cat "/usr/share/doc/$package/copyright"
done
