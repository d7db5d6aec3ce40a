#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_bench.sh - `vtchain bench` follows every transfer it offers, counts what
# the nodes send each other, takes values for the chain it measures, and ends
# early and in order when asked to.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

bench_pid=
trap '[ -z "$bench_pid" ] || kill -TERM "$bench_pid"; wait; rm -rf "$work"' EXIT

TMPDIR=$work/tmp
export TMPDIR
mkdir "$TMPDIR" kept early

# a section the example has, one it has not, and another scheme's signatures
expect 0 vtchain bench --consensus raft --nodes 3 --seconds 1 --rate 50 --json \
    --scheme ed25519 --keep "$PWD/kept" \
    --set 'chain.switch_freeze = 16; consensus.raft.ping = 40ms'
same "$(json '.final == .offered and .final > 0')" true "all are final: $out"
same "$(json .lost)" 0 "lost"
# who has a transfer must send it to two others at least
same "$(json '.wire_bytes_per_tx > 2 * .tx_bytes')" true "on the wire: $out"
same "$(json '.bare_verify_us > 0')" true "price of a check: $out"
ini=$(cat kept/chains/raft.ini)
has "$ini" 'signatures = schnorr, ed25519'
has "$ini" 'switch_freeze = 16'
has "$ini" 'ping = 40ms'
same "$(grep -c '^ping' kept/chains/raft.ini)" 1 "rows for ping"
same "$(grep -c switch_freeze kept/chains/main.ini)" 0 "rows on main"

# More accounts than one key funds: a sender without funds would be refused.
expect 0 vtchain bench --nodes 1 --seconds 2 --rate 300 --accounts 300 --binary --json
same "$(json '.final == .offered and .final > 0 and .refused == 0')" true "300 senders: $out"
same "$(json '.accounts == 300 and .library_verify_us > 0')" true "the yardstick: $out"

# The load lasts until each sender has had a turn.
expect 0 vtchain bench --nodes 1 --seconds 1 --accounts 1000 --window 4 --binary --confirm-own --json
same "$(json '.senders')" 1000 "senders that had a turn: $out"

# Nothing is final before it has gone to another node and an answer is back.
expect 0 vtchain bench --nodes 2 --seconds 1 --rate 50 --accounts 16 --json \
    --delay 20ms --rules 3 --program "$(command -v vtchain)" --keep "$PWD/far"
same "$(json '.final == .offered and .final > 0')" true "with a delay: $out"
same "$(json '.delay_ms == 20 and .single_delays >= 2 and .latency_p50_ms >= 40')" \
    true "the delay: $out"
has "$(cat far/chains/main.ini)" 'rules = 3'
expect 2 vtchain bench --nodes 1 --delay 20ms

# An interruption during the set-up leaves no folder behind.
mkdir interrupted
TMPDIR=$PWD/interrupted vtchain bench --nodes 2 --delay 1s 2>interrupted.log &
bench=$!
until ls interrupted/*/node2/node.ini >/dev/null 2>&1; do sleep 0.1; done
kill "$bench"
wait "$bench"
same "$?" 1 "the exit code after an interruption"
has "$(cat interrupted.log)" 'interrupted before the load began'
same "$(ls interrupted)" '' "what an interruption leaves"

expect 4 vtchain bench --program "$PWD/none"
has "$err" "no such program"

# A small mempool makes the refusals certain, whatever the machine's speed.
expect 0 vtchain bench --consensus universal --nodes 1 --overload --seconds 2 --json \
    --accounts 16 --window 64 --set 'chain.mempool_count = 32'
same "$(json '.peak_tps > 0 and .refused > 0')" true "overload: $out"
has "$(json .refusal)" "pool_full: mempool is full"
expect 2 vtchain bench --overload --rate 10
has "$err" "--overload excludes"

expect 2 vtchain bench --seconds 1 --scheme ed25519
has "$err" "--scheme needs --consensus"
expect 4 vtchain bench --consensus raft --set 'ping = 40ms'
has "$err" 'section.key = value'
expect 4 vtchain dev --chain fast=raft --set 'consensus.raft.ping' --for 1ms
has "$err" 'section.key = value'

# used by until_true
# shellcheck disable=SC2317
loaded()
{
    api=$(sed -n '/^\[api\]/,/^\[/s/^listen *= *//p' early/node1/node.ini)
    [ "$(vtchain chain status raft --node "$api" --json |
        jq -r .txs_total)" -gt 260 ]
}
vtchain bench --consensus raft --nodes 3 --seconds 60 --rate 50 --json \
    --keep "$PWD/early" >early.json 2>early.err &
bench_pid=$!
until_true 60 loaded || fail "no load: $(cat early.err)"
busy=$(sed -n '/^\[api\]/,/^\[/s/^listen *=.*://p' early/node1/node.ini)
expect 1 vtchain bench --seconds 1 --port "$busy"
has "$err" "port $busy on 127.0.0.1 is in use"
kill -TERM "$bench_pid"
checks=$((checks + 1))
wait "$bench_pid" || fail "not ended in order: $(cat early.err)"
bench_pid=
same "$(jq -r '.final == .offered and .final < 1500' early.json)" true \
    "what was offered until then: $(cat early.json)"
same "$(ls "$TMPDIR")" "" "left behind"
finish
