#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# A state store of release 877ebae is converted, and never rebuilt from the log,
# although the node is killed before any one of its syncs and renames.

# The fixture's certificates expire in 2034; see stored.sh.
years_past=$(($(date +%Y) - 2033))
if [ "$years_past" -gt 0 ] && [ -z "${FAKETIME:-}" ]; then
    export FAKETIME_FORCE_MONOTONIC_FIX=0
    exec faketime -m --exclude-monotonic -f "-${years_past}y" "$0"
fi
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"

require tar -xmf "$compat/877ebae.tar.xz"
compile_plugin "$current" forth
# shellcheck disable=SC2086
require $VT_TEST_CC -D_GNU_SOURCE -shared -fPIC -o kill_at.so \
    "$VT_TEST_SRC_DIR/tests/operations/kill_at.c"
nodes=1
ini=$net/node1/node.ini
log=$net/node1/node.log
store=$net/node1/data/main/state-leveldb
# A coordinator would execute its log instead, to record the journal.
sed -Ei -e '/^roles/s/, coordinator//' -e "s/(127\.0\.0\.1:)[0-9]{3}/\1$((first_port / 100))/" \
    -e '/^(pow|pos|dpos|pbft) = /d' -e 's/^accept = auto/accept = off/' "$ini"
# shellcheck disable=SC2034 # api_of reads it.
api_1=127.0.0.1:$((first_port + 51))
cp -a "$store" old-store

# shellcheck disable=SC2317 # It is called through eventually.
has_ended_or_opened()
{
    [ -s exit-code ] || on_node 1 chain status main --json >status.json 2>&1
}

# run_until N: whether the node was killed at its Nth sync or rename. If it
# opens its chain first, it is killed then.
run_until()
{
    rm -f exit-code
    (
        KILL_AT=$1 LD_PRELOAD="${LD_PRELOAD:+$LD_PRELOAD }$work/kill_at.so" \
            ASAN_OPTIONS="${ASAN_OPTIONS:-}:verify_asan_link_order=0" \
            "$current/vtchain" node "$ini" >>"$log" 2>&1 &
        echo $! >pid
        wait $!
        echo $? >exit-code
    ) 2>/dev/null &
    eventually 120 has_ended_or_opened || finish
    if [ -s exit-code ]; then
        same "$(cat exit-code)" 137 "exit code at point $1: $(tail -n 3 "$log")"
        return 0
    fi
    kill -KILL "$(cat pid)" 2>/dev/null
    wait $!
    return 1
}

run_until 0
root=$(jq -r .state_root status.json)
same "${#root}" 64 "length of the state root"
has "$(cat "$log")" "converting the state store" "deleting its old entries"

point=1
interrupted=0
while [ "$point" -lt 100 ]; do
    rm -r "$store"
    cp -a old-store "$store"
    : >"$log"
    run_until "$point" || break
    ! grep -q 'converting its' "$log" || interrupted=$((interrupted + 1))
    run_until 0
    same "$(jq -r .state_root status.json)" "$root" "root after point $point"
    same "$(grep -c 'is made again' "$log")" 0 "rebuilds after point $point"
    point=$((point + 1))
done
echo "$point points, $interrupted of them after the conversion began"
expect 0 test "$interrupted" -ge 2

: >"$log"
run_until 0
same "$(grep -c 'converting' "$log")" 0 "conversions at the next start"
expect 0 vtchain db check "$ini"
finish
