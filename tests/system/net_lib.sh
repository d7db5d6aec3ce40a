# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154,SC2034
#
# net_lib.sh - a network of real processes for a test; sourced after cli_lib.sh.
# Nodes are started and stopped one by one, so that a test can kill them.
net=$work/net
nodes=4
net_chains= # more than there are, as NAME=ENGINE,...
net_vms=    # the chains' virtual machines
# Loops that offer load end with the test, however it ends.
end_all()
{
    set +e # A step that fails here must not replace the test's exit status.
    touch "$work/load.stop"
    jobs -p >"$work/jobs" # not by $(jobs -p): dash's subshells have none
    # shellcheck disable=SC2046
    kill $(cat "$work/jobs") 2>/dev/null
    stop_all KILL
    wait
    rm -rf "$work"
}
trap end_all EXIT

# make_net: keys, certificates and INIs of a network in $net, nothing running.
make_net()
{
    first_port=$(reserve_ports)
    run vtchain dev --keep "$net" --nodes "$nodes" --chain "$net_chains" \
        --engines "$net_vms" --port "$first_port" --for 1ms --no-web --json
    if [ "$code" != 0 ]; then
        fail "no network: [$out] [$err]"
        finish
    fi
    json .nodes >nodes.json
    # certificates that tests make are not for coordinators
    sed -i 's/, coordinator$//' "$net/node1/node.ini"
    i=1
    while [ "$i" -le "$nodes" ]; do
        eval "api_$i=$(jq -r ".[$i - 1].api" nodes.json)"
        eval "pid_$i="
        i=$((i + 1))
    done
}

api_of()
{
    eval "printf %s \"\$api_$1\""
}

pid_of()
{
    eval "printf %s \"\${pid_$1:-}\""
}

# start_node N
start_node()
{
    "$vtchain" node "$net/node$1/node.ini" >>"$net/node$1/node.log" 2>&1 &
    eval "pid_$1=$!"
}

start_all()
{
    i=1
    while [ "$i" -le "$nodes" ]; do
        start_node "$i"
        i=$((i + 1))
    done
}

# Nodes that are started from now on check every call between them and plugins.
check_calls()
{
    sed -i 's/^validate .*/validate = on/' "$net"/node*/node.ini
}

# check_calls found nothing.
no_breach()
{
    grep -q . "$net"/node*/node.log || fail "no node has written a log"
    same "$(cat "$net"/node*/node.log | grep misbehaving | head -n 3)" "" \
        "breaches of the plugin contract"
}

# stop_node SIGNAL N
stop_node()
{
    eval "pid=\$pid_$2"
    [ -n "$pid" ] || return 0
    kill -"$1" "$pid" 2>/dev/null
    wait "$pid" 2>/dev/null
    node_code=$?
    # `wait` returns at once for a node that another shell has started.
    while [ "$node_code" = 127 ] &&
        grep -qs '^State:.[^Z]' /proc/"$pid"/task/*/status; do
        sleep 0.1
    done
    eval "pid_$2="
}

# All at once, so that no survivor goes on alone.
stop_all()
{
    i=1
    while [ "$i" -le "$nodes" ]; do
        eval "pid=\${pid_$i:-}"
        [ -z "$pid" ] || kill -"$1" "$pid" 2>/dev/null
        i=$((i + 1))
    done
    i=1
    while [ "$i" -le "$nodes" ]; do
        eval "pid=\${pid_$i:-}"
        [ -z "$pid" ] || wait "$pid" 2>/dev/null
        eval "pid_$i="
        i=$((i + 1))
    done
}

# wear N DIR: node N gets the files of DIR.
wear()
{
    for file in tls.key node.crt ca.crt crl.pem; do
        [ ! -f "$2/$file" ] || cp "$2/$file" "$net/node$1/$file"
    done
}

# sees N NAME: node N has a link with NAME.
sees()
{
    vtchain peers --node "$(api_of "$1")" --json |
        jq -e "any(.[]; .name == \"$2\" and .connected)" >/dev/null
}

# pause_after TRIES: sleeps between two tries. Each try starts several processes,
# so a long wait tries less often and leaves the processors to the nodes.
pause_after()
{
    if [ "$1" -lt 5 ]; then sleep 0.1; else sleep 0.4; fi
}

# load_goes_on: pauses, and fails once the test has created load.stop. It paces
# a loop that only has to keep a chain busy, which would otherwise take a core.
load_goes_on()
{
    sleep 0.2
    [ ! -e load.stop ]
}

# until_true SECONDS COMMAND...: tries for at least that long. A timeout fails
# the test unless the caller examines the result, as with `if` or `||`.
until_true()
{
    tries_max=$(($1 * 4 + 4))
    tries_made=0
    shift
    while [ "$tries_made" -lt "$tries_max" ]; do
        "$@" >/dev/null 2>>"$hidden_errors" && return 0
        tries_made=$((tries_made + 1))
        pause_after "$tries_made"
    done
    # The shell ignores `set -e` within a command whose result is examined.
    (set -e; false; true)
    is_discarded=$?
    [ "$is_discarded" = 0 ] || fail "never true: $*"
    return 1
}

# has_expired CERTIFICATE: its last valid second is over.
has_expired()
{
    vtchain ca inspect "$1" --json | satisfies '(.not_after_ms | numbers) / 1000 + 1 <= now'
}

is_ready()
{
    vtchain status --node "$(api_of "$1")" --json 2>/dev/null |
        jq -e .ready
}

# ready N...: each of these nodes says it is ready.
ready()
{
    for n; do
        checks=$((checks + 1))
        until_true 60 is_ready "$n" ||
            fail "node$n is not ready: $(tail -n 3 "$net/node$n/node.log")"
    done
}

# start_single_node: a new chain with the newest rules, for the tests of
# a module. Its node and keys become the defaults; its genesis file is main.ini.
start_single_node()
{
    nodes=1
    make_net
    rm -rf "$net/node1/data"
    cp "$net/chains/main.ini" .
    mkdir -p "$XDG_DATA_HOME/vtchain"
    cp -Rp "$net/keys" "$XDG_DATA_HOME/vtchain"
    VTCHAIN_NODE=$(api_of 1)
    export VTCHAIN_NODE
    start_all
    ready 1
}

# call_rpc METHOD PARAMS: runs a JSON-RPC call to $VTCHAIN_NODE.
call_rpc()
{
    run curl -s -H 'Content-Type: application/json' "http://$VTCHAIN_NODE/rpc" \
        -d "{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"$1\", \"params\": $2}"
}

height_of()
{
    vtchain chain status "$2" --node "$(api_of "$1")" --json |
        jq -r .executed_height
}

# used by until_true
# shellcheck disable=SC2317
has_reached()
{
    [ "$(height_of "$1" "$2")" -ge "$3" ]
}

# in_step CHAIN: each node that runs the chain knows by now what any of them knew
# at the beginning. What one node told is news to the others for a moment, and for
# a long one where the machine is busy: say this before another one is asked.
in_step()
{
    most=0
    behind=
    for at in $(seq "$nodes"); do
        [ -n "$(pid_of "$at")" ] || continue
        reached=$(height_of "$at" "$1" 2>/dev/null)
        case $reached in
        '' | *[!0-9]*) continue ;; # not a chain of this node
        esac
        behind="$behind $at"
        [ "$reached" -le "$most" ] || most=$reached
    done
    [ -n "$behind" ] || fail "no node reports a height of $1"
    for at in $behind; do
        checks=$((checks + 1))
        until_true 60 has_reached "$at" "$1" "$most" ||
            fail "node$at is at block $(height_of "$at" "$1") of $1, not $most"
    done
}

is_final()
{
    [ "$(vtchain tx show "$2" --chain "$3" --node "$(api_of "$1")" --json |
        jq -r .where)" = final ]
}

# final_everywhere ID CHAIN
final_everywhere()
{
    n=1
    while [ "$n" -le "$nodes" ]; do
        checks=$((checks + 1))
        until_true 30 is_final "$n" "$1" "$2" ||
            fail "transaction $1 is not final on node$n, chain $2"
        n=$((n + 1))
    done
}

# same_state CHAIN: every node reaches the height of the most advanced one, and
# has the same block and state root there.
same_state()
{
    highest=0
    for n in $(seq "$nodes"); do
        h=$(height_of "$n" "$1")
        case $h in
        '' | *[!0-9]*)
            fail "node$n reports no height of $1"
            return
            ;;
        esac
        [ "$h" -le "$highest" ] || highest=$h
    done
    first=
    for n in $(seq "$nodes"); do
        if ! until_true 60 has_reached "$n" "$1" "$highest"; then
            fail "node$n is at block $(height_of "$n" "$1") of $1, not $highest"
        elif one=$(vtchain block show "$highest" --chain "$1" --node "$(api_of "$n")" \
            --json | jq -er '(.id | strings) + " " + (.state_root | strings)'); then
            same "$one" "${first:=$one}" "block $highest of $1 on node$n"
        else
            fail "node$n does not show block $highest of $1"
        fi
    done
}
