# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154,SC2034
#
# lib.sh - a network with one chain, configured by hand as an operator would.
# It adds to the helpers of tests/system: node N lives in $net/nodeN and logs
# to node.log there.

# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# Tests run in parallel, so each locks a range of 100 ports until it exits.
# The ranges lie above those of tests/system and below the ephemeral ones.
port_locks=/tmp/vt-test-ports-$(id -u)
mkdir -p "$port_locks"
for first_port in $(seq 24000 100 31900); do
    exec 9>"$port_locks/$first_port.lock"
    ! flock -n 9 || break
done

# needs PROGRAM...: skips the test if one is not installed.
needs()
{
    for program; do
        command -v "$program" >/dev/null || { echo "no $program: skipped"; exit 77; }
    done
}

# require COMMAND...: a step without which the rest of the test is pointless.
require()
{
    expect 0 "$@"
    [ "$code" = 0 ] || finish
}

# eventually SECONDS COMMAND...: checks that COMMAND succeeds in that time.
eventually()
{
    checks=$((checks + 1))
    deadline=$(($(date +%s) + $1))
    attempts=0
    shift
    until "$@" >/dev/null 2>>"$hidden_errors"; do
        if [ "$(date +%s)" -ge "$deadline" ]; then
            fail "never true: $* [$(tail -n 3 "$net"/node*/node.log)]"
            return 1
        fi
        attempts=$((attempts + 1))
        pause_after "$attempts"
    done
}

# set_option FILE SECTION KEY VALUE: adds or replaces one key of an INI file.
set_option()
{
    awk -v section="[$2]" -v key="$3" -v row="$3 = $4" '
        /^\[/ { inside = $0 == section }
        !(inside && $1 == key)
        $0 == section { print row; found = 1 }
        END { if (!found) print section "\n" row }' "$1" >"$1.new"
    mv "$1.new" "$1"
}

public_key_of()
{
    vtchain key show "$net/node$1/node.key" --json | jq -r .public_key
}

make_node()
{
    (cd "$net" && vtchain ca issue "node$1" --ca ca --unencrypted-key >/dev/null 2>&1) ||
        fail "no certificate for node$1"
    require vtchain key new "$net/node$1/node.key" --no-password
    eval "api_$1=127.0.0.1:$((first_port + 50 + $1)) pid_$1="
    {
        printf '%s\n' '[node]' "name = node$1" 'roles = consensus, data' \
            'data = data' 'workers = 1' '[api]' "listen = $(api_of "$1")" \
            '[chains]' 'main = ../main.ini' '[network]' \
            "listen = 127.0.0.1:$((first_port + $1))" \
            'reconnect_max = 500ms' '[peers]'
        for peer in $(seq "$nodes" | grep -vx "$1"); do
            echo "node$peer = 127.0.0.1:$((first_port + peer))"
        done
    } >"$net/node$1/node.ini"
}

# make_chain ENGINE VALIDATORS [NODES]: replaces any earlier network. The first
# nodes validate $net/main.ini. The key alice governs it; alice and carol own
# tokens, and $bob is an empty account. No node runs yet.
make_chain()
{
    stop_all KILL
    rm -rf "$net" "$XDG_DATA_HOME"
    mkdir "$net"
    nodes=${3:-$2}
    require vtchain ca init example --ca "$net/ca" --no-password
    for name in alice bob carol; do
        require vtchain key new "$name" --no-password
        eval "$name=$(vtchain key address "$name")"
    done
    printf '%s\n' '[chain]' 'name = main' "consensus = $1" \
        "rules = $(vtchain version --json | jq .rules)" \
        "genesis_time = $(($(date +%s) - 60))000" \
        '[economy]' 'token_supply = 2000000' 'burn_rate = 0' \
        '[governors]' "alice = $alice" \
        '[genesis]' "$alice = 1000000 BVC" "$carol = 1000000 BVC" \
        '[validators]' >"$net/main.ini"
    for number in $(seq "$nodes"); do
        make_node "$number"
        [ "$number" -gt "$2" ] ||
            echo "node$number = $(public_key_of "$number")" >>"$net/main.ini"
    done
}

# on_node N ARGUMENTS...: runs vtchain against node N.
on_node()
{
    target=$(api_of "$1")
    shift
    vtchain "$@" --node "$target"
}

# chain_is N FILTER: whether a jq filter holds for the chain's status.
chain_is()
{
    on_node "$1" chain status main --json | satisfies "$2" >/dev/null
}

# has_decisions N CHAIN: whether the subchain has all of its parent's decisions.
# The query wakes it, but a call waits only five seconds for them.
has_decisions()
{
    on_node "$1" account show "$bob" --chain "$2" >/dev/null &&
        on_node "$1" chain status "$2" --json | satisfies '.awaits_decisions == false'
}

# pay_bob N AMOUNT [KEY [TIMEOUT]]: through node N, until it is final.
pay_bob()
{
    on_node "$1" tx send "$bob" "$2" --key "${3:-alice}" --timeout "${4:-60s}"
}

# bob_owns N AMOUNT [OPTION]
bob_owns()
{
    on_node "$1" account show "$bob" --json ${3:+"$3"} | jq -e --arg amount "$2" \
        'any(.balances[]; .symbol == "BVC" and .amount == $amount)' >/dev/null
}

# logged N PATTERN: whether node N's log matches an extended regex.
logged()
{
    grep -qE "$2" "$net/node$1/node.log"
}
