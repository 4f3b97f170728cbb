#!/usr/bin/env bats
# Tests the statically linked Linux program.

load packages

@test "the program runs without any other files" {
    as_documented 'tar -xzf ssbroute-VERSION-linux-x86_64.tar.gz'
    cd ssbroute-"$VERSION"-linux-x86_64
    mv ../sales.sql .
    [[ $(file ssbroute) == *'statically linked'* ]]
    is_ssbroute ./ssbroute
    conforms ./ssbroute
    has_manual ssbroute.1
    grep -q utf8proc THIRD-PARTY-LICENSES
    grep -q '^Debian source package: glibc [0-9]' THIRD-PARTY-LICENSES
    [[ $(<THIRD-PARTY-LICENSES) == *"$(</usr/share/common-licenses/LGPL-2.1)"* ]]

    # shellcheck source=/dev/null
    source completion.bash
    COMP_WORDS=(./ssbroute where --expe) COMP_CWORD=2
    _ssbroute
    [ "${COMPREPLY[*]}" = --expected ]
    COMP_WORDS=(./ssbroute help tra)
    _ssbroute
    [ "${COMPREPLY[*]}" = trace-route ]
}
