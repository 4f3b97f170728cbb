#!/usr/bin/env bash
# Prints the licenses of the libraries compiled into ssbroute, and of any further Debian packages named.
set -euo pipefail
echo 'ssbroute includes code from the following projects. The notices are those of their Debian packages.'
echo 'To get the source code of one, run "apt-get source PACKAGE=VERSION" or see snapshot.debian.org.'
notices=()
for package in libcli11-dev libexpected-dev libfmt-dev libpugixml-dev libutf8proc-dev libutfcpp-dev nlohmann-json3-dev tao-pegtl-dev "$@"; do
    printf '\n===== %s =====\n\n' "$package"
    # A package can be installed for several architectures.
    dpkg-query --show --showformat='Debian source package: ${source:Package} ${source:Version}\n' "$package" | uniq
    echo
    notices+=("/usr/share/doc/$package/copyright")
    cat "${notices[-1]}"
done

# The notices only refer to these texts, which other systems do not have.
grep -oh '/usr/share/common-licenses/[[:alnum:].-]*[[:alnum:]]' "${notices[@]}" | LC_ALL=C sort -u | while read -r license; do
    printf '\n===== %s =====\n\n' "$license"
    cat "$license"
done
