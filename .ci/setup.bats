#!/usr/bin/env bats
# Tests setup.bash with mocks of the system's tools.
bats_require_minimum_version 1.5.0

setup() {
    cd "$BATS_TEST_TMPDIR" || return
    mkdir bin cgroup
    PATH=$PWD/bin:$PATH
    unset SSBROUTE_JOBS CCACHE_DISABLE
    mock nproc 'echo 8'
    mock id 'echo 0'
    mock dpkg-query 'exit 1'
    mock apt-cache 'exit 0'
    mock apt-get 'echo "$*" >>apt.log'
}

# mock NAME SCRIPT
mock() {
    printf '#!/bin/sh\n%s\n' "$2" >"bin/$1"
    chmod +x "bin/$1"
}

in_dev() { bash -euo pipefail -c 'source "$0"; cgroup_root=cgroup; eval "$1"' "$BATS_TEST_DIRNAME/setup.bash" "$1"; }

# jobs_with MEGABYTES
jobs_with() { in_dev "available_megabytes() { echo $1; }; choose_jobs; echo \$SSBROUTE_JOBS"; }

@test "the number of jobs is limited by the CPUs and by the memory" {
    [ "$(jobs_with 64000)" = 8 ]
    [ "$(jobs_with 4000)" = 2 ]
    [ "$(jobs_with 900)" = 1 ]
    [ "$(jobs_with '')" = 8 ]
}

@test "a container's limits count" {
    echo 'max 100000' >cgroup/cpu.max
    echo max >cgroup/memory.max
    [ "$(jobs_with 64000)" = 8 ]
    echo '250000 100000' >cgroup/cpu.max
    [ "$(jobs_with 64000)" = 3 ]
    echo $((64 << 20)) >cgroup/memory.max
    [ "$(in_dev available_megabytes)" = 64 ]
}

@test "SSBROUTE_JOBS overrides the number of jobs" {
    [ "$(SSBROUTE_JOBS=12 jobs_with 900)" = 12 ]
    SSBROUTE_JOBS=many run -2 jobs_with 900
}

@test "packages that are too old are reported before anything is installed" {
    command -v dpkg || skip 'dpkg is not installed'
    mock apt-cache 'echo "  Candidate: 0.61.2-1"'
    run -2 in_dev 'install cmake meson'
    [[ $output == *'meson 0.61.2-1 (1.0 is needed)'*conda-forge* ]]
    [ ! -e apt.log ]
    mock apt-cache 'echo "  Candidate: 1.0.1-5"'
    in_dev 'install cmake meson'
    grep -q 'install .*cmake meson' apt.log
}

@test "an optional package that cannot be installed is skipped" {
    mock apt-get 'case "$*" in *spin*) exit 100 ;; esac; echo "$*" >>apt.log'
    run -0 in_dev 'install_optional spin graphviz'
    [[ $output == *'continuing without spin'* ]]
    grep -q 'install .*graphviz' apt.log
    run ! in_dev 'install spin'
}

@test "packages are installed although the update fails" {
    mock apt-get 'case "$*" in *update*) exit 100 ;; esac; echo "$*" >>apt.log'
    in_dev 'install cmake'
    grep -q 'install .*cmake' apt.log
}

@test "if sudo refuses, the command that installs the missing packages is printed" {
    mock id 'echo 1000'
    mock sudo 'echo asked >>sudo.log; exit 1'
    mock dpkg-query 'case "$*" in *libcli11-dev) echo install ok installed ;; esac'
    run -0 in_dev 'install_optional ccache; install libfmt-dev libcli11-dev libexpected-dev'
    [ "${lines[-1]}" = '  apt-get install --no-install-recommends libfmt-dev libexpected-dev' ]
    [ "$(cat sudo.log)" = asked ]
    [ ! -e apt.log ]
}

@test "a ccache that cannot write is disabled" {
    touch file
    mock ccache 'echo file/ccache'
    run -0 in_dev 'disable_unusable_ccache; printenv CCACHE_DISABLE'
    mock ccache 'echo folder/ccache'
    run -1 in_dev 'disable_unusable_ccache; printenv CCACHE_DISABLE'
}
