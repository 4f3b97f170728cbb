# Prepares the machine for ./dev: packages, the compiler cache and the number of jobs.

say() { printf '%s\n' "$*" >&2; }

has() { command -v "$1" >/dev/null; }

# ---- Packages

# The oldest versions that meson.build and packaging/dependencies accept.
declare -rA minimum_version=([g++]=4:12 [meson]=1.0 [nlohmann-json3-dev]=3.11 [libfmt-dev]=9 [libcli11-dev]=2.1 [libpugixml-dev]=1.13)

as_root() {
    if [ "$(id -u)" -eq 0 ]; then "$@"; else sudo "$@"; fi
}

# Runs apt-get, waiting up to 15 minutes for another process to release a lock. APT's own timeout covers only dpkg's locks.
apt_get() {
    local output deadline=$((SECONDS + 900)) has_waited=no
    until output=$(as_root env LC_ALL=C DEBIAN_FRONTEND=noninteractive apt-get -qq "$@" 2>&1); do
        if [[ $output != *'Could not get lock'* ]] || [ "$SECONDS" -gt "$deadline" ]; then
            say "$output"
            return 1
        fi
        [ "$has_waited" = yes ] || say 'waiting for another package manager to finish'
        has_waited=yes
        sleep 3
    done
}

# Asks for sudo's password at most once, and only when there is something to install.
can_install() {
    if [ -z "${apt_works:-}" ]; then
        apt_works=no
        if has apt-get && { [ "$(id -u)" -eq 0 ] || { has sudo && sudo true; }; }; then apt_works=yes; fi
    fi
    [ "$apt_works" = yes ]
}

# Whether Debian's package manager has installed all of these.
is_installed() {
    local package
    for package in "$@"; do
        [[ $(dpkg-query -W -f='${Status}' "$package" 2>/dev/null) == *'ok installed' ]] || return 1
    done
}

# Exits if apt offers only an unusable version of one of these packages.
check_versions() {
    local package offered too_old=()
    for package in "$@"; do
        [ -n "${minimum_version[$package]:-}" ] || continue
        offered=$(LC_ALL=C apt-cache policy "$package" 2>/dev/null | sed -n 's/^ *Candidate: \([0-9].*\)/\1/p')
        dpkg --compare-versions "$offered" lt-nl "${minimum_version[$package]}" || continue
        too_old+=("$package ${offered#*:} (${minimum_version[$package]#*:} is needed)")
    done
    [ ${#too_old[@]} -gt 0 ] || return 0
    say "./dev: this system's packages are too old:"
    printf '  %s\n' "${too_old[@]}" >&2
    say 'Use the compiler and libraries from conda-forge instead; see "With conda-forge" in docs/installation.md.'
    exit 2
}

# require_debian_12 WHAT: for commands that depend on the exact versions of Debian 12's tools.
require_debian_12() {
    grep -qsx VERSION_CODENAME=bookworm /etc/os-release && return
    say "./dev: $1 works only on Debian 12"
    exit 2
}

# Names the programs of these Debian packages that are missing, and fails if a build needs one. A library may be installed without apt, so Meson decides on those.
report_missing() {
    local -rA required=([meson]=meson [ninja-build]=ninja [cmake]=cmake [pkg-config]=pkg-config [python3]=python3 [coq]=coqc [ocaml]=ocaml
        [debhelper]=dh [debootstrap]=debootstrap)
    local -rA optional=([bats]=bats [gringo]=clingo [spin]=spin [nodejs]=node [graphviz]=dot)
    local package needed=() useful=()
    if has apt-get; then
        say './dev cannot install packages without root or sudo. To install the missing ones, run this as root:'
        say "  apt-get install --no-install-recommends $*"
    fi
    for package in "$@"; do
        [ -z "${required[$package]:-}" ] || has "${required[$package]}" || needed+=("${required[$package]}")
        [ -z "${optional[$package]:-}" ] || has "${optional[$package]}" || useful+=("${optional[$package]}")
    done
    [ ${#useful[@]} -eq 0 ] || say "not found: ${useful[*]}; tests that need these are skipped"
    [ ${#needed[@]} -eq 0 ] || { say "not found: ${needed[*]}; install these yourself, because ./dev cannot use apt here"; return 1; }
}

# Installs the named Debian packages that are missing.
install() {
    local missing=() package
    for package in "$@"; do is_installed "$package" || missing+=("$package"); done
    [ ${#missing[@]} -gt 0 ] || return 0
    can_install || { report_missing "${missing[@]}"; return; }
    # The lists that apt already has often decide this, without a download.
    check_versions "$@"
    if [ -z "${apt_is_updated:-}" ]; then
        apt_get update || say 'apt-get update failed; continuing with the package lists that apt has'
        apt_is_updated=yes
        check_versions "$@"
    fi
    say "installing ${missing[*]}"
    apt_get install -y --no-install-recommends "${missing[@]}"
}

# Installs what it can of packages that a command can do without.
install_optional() {
    is_installed "$@" || ! can_install || install "$@" || {
        local package
        for package in "$@"; do install "$package" 2>/dev/null || say "continuing without $package, which could not be installed"; done
    }
}

# npm_install FOLDER: what its package-lock.json names, anew when that has changed.
npm_install() {
    # Debian's npm is a package of its own; Node.js from elsewhere brings its own.
    command -v npm >/dev/null || install npm
    [ "$1/node_modules/.package-lock.json" -nt "$1/package-lock.json" ] && return
    (cd "$1" && npm ci --silent --no-audit --no-fund >&2 && touch node_modules/.package-lock.json)
}

# conda_install FOLDER PROGRAM PACKAGE: installs a package that Debian lacks from conda-forge, unless FOLDER/PROGRAM exists.
conda_install() {
    local conda
    [ -x "$1/$2" ] && return
    conda=$(command -v micromamba || command -v conda) ||
        { say "skipped: installing $3 needs micromamba or conda, and tests that cannot find it do not run"; return 0; }
    say "installing $3"
    "$conda" create --quiet --yes --prefix "$PWD/$1" --override-channels -c conda-forge "$3" >&2
}

# ---- The compiler cache

# ccache fails every compilation if it cannot write its folder.
disable_unusable_ccache() {
    local folder
    has ccache && [ -z "${CCACHE_DISABLE:-}" ] || return 0
    folder=$(ccache --get-config cache_dir 2>/dev/null) && mkdir -p "$folder" 2>/dev/null && [ -w "$folder" ] && return
    say "continuing without ccache, which cannot write to ${folder:-its folder}"
    export CCACHE_DISABLE=1
}

# ---- Jobs

cgroup_root=/sys/fs/cgroup

# cgroup_limits FILE: the contents of that file for this process's control group and each one above it.
cgroup_limits() {
    local group
    group=$(sed -n 's/^0:://p' /proc/self/cgroup 2>/dev/null) || true
    while cat "$cgroup_root$group/$1" 2>/dev/null || true; [[ $group == */* ]]; do group=${group%/*}; done
}

smallest() { grep -E '^[0-9]+$' | sort -n | sed -n 1p; }

available_cpus() {
    {
        nproc 2>/dev/null || getconf _NPROCESSORS_ONLN
        { cgroup_limits cpu.max; paste -d ' ' <(cgroup_limits cpu/cpu.cfs_quota_us) <(cgroup_limits cpu/cpu.cfs_period_us); } |
            awk '$1 + 0 > 0 && $2 + 0 > 0 { print int(($1 + $2 - 1) / $2) }'
    } | smallest
}

# Prints nothing if it is unknown.
available_megabytes() {
    {
        awk '$1 == "MemAvailable:" { print int($2 / 1024) }' /proc/meminfo 2>/dev/null || true
        { cgroup_limits memory.max; cgroup_limits memory/memory.limit_in_bytes; sysctl -n hw.memsize 2>/dev/null || true; } |
            awk '$1 + 0 > 0 { printf "%.0f\n", $1 / 1048576 }'
    } | smallest || true
}

# Sets SSBROUTE_JOBS, unless the user has. The largest translation units need up to 1.7 GB.
choose_jobs() {
    local -r megabytes_per_job=1700
    if [ -z "${SSBROUTE_JOBS:-}" ]; then
        local megabytes
        SSBROUTE_JOBS=$(available_cpus) megabytes=$(available_megabytes)
        [ -z "$megabytes" ] || [ $((megabytes / megabytes_per_job)) -ge "$SSBROUTE_JOBS" ] || SSBROUTE_JOBS=$((megabytes / megabytes_per_job))
        [ "$SSBROUTE_JOBS" -gt 0 ] || SSBROUTE_JOBS=1
    fi
    [[ $SSBROUTE_JOBS =~ ^[1-9][0-9]*$ ]] || { say "./dev: SSBROUTE_JOBS must be a positive number, not '$SSBROUTE_JOBS'"; exit 2; }
    export SSBROUTE_JOBS
}
