# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154,SC2034
#
# machine_lib.sh - helpers for the tests of disks, clocks and addresses.

# A test that sets own_namespaces gets private mounts and a private network.
if [ -n "${own_namespaces:-}" ]; then
    if [ -z "${VT_TEST_UNSHARED:-}" ]; then
        unshare -rmn true || exit 77
        VT_TEST_UNSHARED=1 exec unshare -rmn "$0"
    fi
    PATH=$PATH:/usr/sbin
    ip link set lo up || exit 77
fi

# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

engines=${VT_TEST_ENGINES:-universal pbft raft dpos pos pow}

# make_fast_chain ENGINE VALIDATORS [NODES]: with short slots and easy work.
make_fast_chain()
{
    echo "chain: $*"
    make_chain "$@"
    case $1 in
    dpos) printf '%s\n' '[consensus.dpos]' 'slot = 200ms' 'run = 1' ;;
    pos) printf '%s\n' '[consensus.pos]' 'slot = 100ms' 'active_permille = 700' ;;
    pow)
        printf '%s\n' '[consensus.pow]' 'interval = 100ms' 'depth = 6' \
            'first = 65536' 'limit = 16384'
        ;;
    esac >>"$net/main.ini"
}

# make_light N SOURCE: turns node N into a light node that asks node SOURCE.
make_light()
{
    printf '%s\n' '[node]' "name = node$1" 'roles = ordinary' 'data = data' \
        '[api]' "listen = $(api_of "$1")" '[chains]' 'main = ../main.ini' \
        '[peers]' "node$2 = $(api_of "$2")" >"$net/node$1/node.ini"
}

metrics()
{
    curl -sf -m 20 --noproxy '*' "http://$(api_of "$1")/metrics"
}

status_is()
{
    on_node "$1" status --json | satisfies "$2" >/dev/null
}

# has_problem N CAUSE: both the status and the metrics of node N show it.
has_problem()
{
    status_is "$1" "any(.problems[], .chains[].problems[]; .cause == \"$2\")" &&
        metrics "$1" | grep -q "^vtchain_problem{.*cause=\"$2\"} 1"
}

has_no_problem()
{
    status_is "$1" '[.problems[], .chains[].problems[]] == []' &&
        all_metrics=$(metrics "$1") &&
        ! printf '%s\n' "$all_metrics" | grep -q '^vtchain_problem{.*} 1'
}

# doctor_finds CAUSE ARGUMENTS...
doctor_finds()
{
    cause=$1
    shift
    vtchain doctor --json "$@" | jq -e --arg cause "$cause" \
        'any((.error // .).findings[]; .cause == $cause and .fix != "")'
}

# submit N [OPTIONS...]: a payment from carol to alice that nobody waits for.
submit()
{
    through=$1
    shift
    on_node "$through" tx send "$alice" 1 --key carol --wait received "$@"
}
