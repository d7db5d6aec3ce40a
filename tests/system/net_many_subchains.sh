#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_many_subchains.sh - one node with 70 durable subchains: they share a few
# threads, the last one works like the first, a backup has them all, and a low
# limit on open files is raised or explained.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

count=70
last=s$count

# restart_with SOFT:HARD: under these limits on open files.
restart_with()
{
    stop_all TERM
    prlimit --nofile="$1" "$vtchain" node "$net/node1/node.ini" \
        >"$net/node1/node.log" 2>&1 &
    # shellcheck disable=SC2034 # pid_of reads it.
    pid_1=$!
}

# shellcheck disable=SC2317 # These are called through until_true.
runs()
{
    [ "$(vtchain chain list --json |
        jq '[.[] | select(.name | test("^s[0-9]+$"))] | length')" = "$1" ]
}

# shellcheck disable=SC2317
has_few_threads()
{
    [ "$(awk '/^Threads/ { print $2 }' "/proc/$(pid_of 1)/status")" -le \
        $((threads + 16)) ]
}

# shellcheck disable=SC2317
is_open()
{
    vtchain account show "$bob" --chain "$1" >/dev/null 2>&1
}

start_single_node
sed -i "s/^max  *=.*/max = $count/" "$net/node1/node.ini"
restart_with 256:2048
ready 1
threads=$(awk '/^Threads/ { print $2 }' "/proc/$(pid_of 1)/status")
bob=$(vtchain key address bob)
sed -e '/^storage /d' -e '/^log_storage /d' \
    -e 's/^consensus .*/consensus = universal/' "$net/chains/scratch.ini" >sub.ini
for i in $(seq "$count"); do
    expect 0 vtchain chain create "s$i" --genesis sub.ini --validators node1 \
        --key alice --timeout 60s
done
expect 0 until_true 60 runs "$count"
expect 0 until_true 60 has_few_threads
expect 0 until_true 60 is_open "$last"
expect 0 vtchain move send "$bob" 5 --to-chain "$last" --key alice --timeout 60s
has "$out" arrived
expect 0 curl -sf "http://$(api_of 1)/metrics" -o metrics
expect 0 grep -q "^vtchain_inbox_length{chain=\"$last\"}" metrics

expect 0 vtchain backup create backups --json
same "$(json '[.chains[] | select(.name | test("^s[0-9]+$"))] | length')" \
    "$count" "subchains in the backup"
expect 0 vtchain backup verify backups

# Those that fit still run, and the others say what to raise.
restart_with 512:512
expect 0 until_true 60 is_open s1
expect 0 vtchain tx send "$bob" 1 --chain s1 --key alice --timeout 60s
expect 0 vtchain chain registry --json
has "$(json '.[] | select(.name == "s9") | .why')" "raise it to 1716 (\`ulimit -n\`"
expect 1 is_ready 1

restart_with 1024:2048
ready 1
expect 0 until_true 60 runs "$count"
expect 0 until_true 60 is_open "$last"
expect 0 vtchain account show "$bob" --chain "$last"
has "$out" BVC@main
expect 0 vtchain tx send "$bob" 1 --chain "$last" --key alice --timeout 60s
stop_all TERM
finish
