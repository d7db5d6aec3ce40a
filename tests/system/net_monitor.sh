#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_monitor.sh - a healthy network has no findings. Then each fault is planted,
# and the monitor must report it and nothing else. It also tests `tx trace`.
# net_liar.sh covers misbehaviour, and check_monitor.c the invariants.
#
# Functions that until_true calls look unreachable.
# shellcheck disable=SC2317
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

fixtures=$VT_TEST_SRC_DIR/tests/system/monitor
VTCHAIN_SDK_DIR=$VT_TEST_SRC_DIR/abi/contract
export VTCHAIN_SDK_DIR

# holds FILTER: about the output of `vtchain monitor --json`
holds()
{
    vtchain monitor --json >monitor.json && jq -e "$1" monitor.json
}

soon()
{
    checks=$((checks + 1))
    until_true 60 holds "$1" && return
    fail "not $1: $(cat monitor.json)"
    finish # later steps would wait in vain too
}

# found KIND LIST: the active findings of a kind become LIST, as method/cause.
found()
{
    soon "[.findings[] | select(.kind == \"$1\") | [.method, .cause]
        | map(values) | join(\"/\")] | sort | join(\" \") == \"$2\""
}

# send CODE ARGS...: a contract command of alice; sets $tx. The gas limit is
# given, because the estimate would keep a failing call off the chain.
send()
{
    wanted=$1
    shift
    expect "$wanted" vtchain contract "$@" --gas 500000000 --key alice --json
    tx=$(json '.id // .error.id')
}

# vault DIR SED: the careless contract, edited
vault()
{
    mkdir "$1"
    printf '[contract]\nname = vault\nlanguage = javascript\n' >"$1/contract.ini"
    sed "$2" "$fixtures/careless.js" >"$1/contract.js"
}

# package FORMAT CODE: with no runtime and no interface; CODE may have escapes
package()
{
    printf "VTC1%b%s" "\\00${#1}" "$1"
    head -c 36 /dev/zero
    printf %b "$2"
}

vault one ''
run vtchain contract build one --json
if [ "$(json .error.code)" = missing_tool ]; then
    echo "skipped: $(json .error.message)"
    exit 77
fi

mkdir plugins
cp "$VT_TEST_PLUGIN_DIR"/*.so plugins/
$VT_TEST_CC -std=c11 -shared -fPIC -fvisibility=hidden -I"$VT_TEST_SRC_DIR/abi" \
    "$fixtures/uneven.c" -Wl,-z,now,-z,nodelete -o plugins/uneven.so ||
    fail "cannot compile the VM"
chmod 755 plugins/*.so
VT_PLUGIN_PATH=$work/plugins

make_net
rm -rf "$net"/node*/data
sed -i '/^engines /d; s/^signatures .*/&\nengines = wasm, uneven/' \
    "$net/chains/main.ini"
printf '[engine.wasm]\nmode = dynamic\n' >>"$net/chains/main.ini"
sed -i "s|^path .*|path = $work/plugins|; /^trade /d; /^scratch /d" \
    "$net"/node*/node.ini
sed -i 's/^roles .*/&, coordinator/' "$net/node1/node.ini" # for openrpc.py
printf '[monitor]\ncpu_max = 100\nscan_interval = 300ms\npeer_lag = 5s\n' \
    >>"$net/node1/node.ini"
for n in 2 3 4; do
    printf '[monitor]\ncpu_max = 0\ntrace_blocks = 1\n' >>"$net/node$n/node.ini"
done
mkdir -p "$XDG_DATA_HOME/vtchain"
cp -Rp "$net/keys" "$XDG_DATA_HOME/vtchain"
VTCHAIN_NODE=$(api_of 1)
export VTCHAIN_NODE
start_all
ready 1 2 3 4
bob=$(vtchain key show bob --json | jq -r .address)

# ---- a healthy network -------------------------------------------------------
expect 0 vtchain tx send "$bob" 1 --memo a-memo-to-damage --key alice --json
memo_height=$(json .height)
expect 0 vtchain tx trace "$(json .id)"
has "$out" "No contract ran"
soon '.status | has("oldest_trace") | not'

send 0 deploy one
one=$(json .contract)
send 0 deploy one
two=$(json .contract)
expect 0 vtchain tx send "$one" 1 --key alice
send 0 call "$one" note k 1
first_note=$tx
send 0 call "$one" note k 2
expect 0 vtchain tx trace "$tx"
has "$out" "call $one.note(k, 2)" "log noting k" "put notes[k]: 1 -> 2" \
    "emit Noted(k)" "end -> null"
expect 0 vtchain tx trace "$tx" --json
same "$(json '.steps[] | select(.step == "put") | [.old, .request] | tojson')" \
    '[1,["notes","k",2]]' "a write in JSON"
in_step main
expect 1 vtchain tx trace "$first_note" --node "$(api_of 2)"
has "$err" "too old" "can trace from block" trace_blocks
expect 1 vtchain tx trace "$(printf %064d 0)"
has "$err" "knows no transaction"
expect 4 vtchain tx trace 12
send 0 call "$one" withdrawChecked "$bob"
expect 0 vtchain tx trace "$tx"
has "$out" "transfer($bob, 5"
send 0 call "$one" sumSome
send 0 call "$one" writeThenCall "$two"
nested=$tx
soon '.status | .security.calls_inspected == 7 and .chain.blocks_replayed == 7
    and .types.values_checked > 0 and .chain.invariant_checks > 0
    and .chain.blocks_verified > 0 and .exceptions.calls == 7'
expect 0 vtchain monitor --all
has "$out" "type checker" "code security" "garbage collector" \
    "exception manager" compatibility "no findings"

# ---- careless code -----------------------------------------------------------
vtchain monitor --follow --count 1 --json >followed.json &
follower=$!
send 0 call "$one" withdraw "$bob"
send 0 call "$one" forward "$two"
send 0 call "$one" sumAll
send 0 call "$one" callThenWrite "$two"
found unchecked_caller "forward withdraw"
found unbounded_scan sumAll
found write_after_call callThenWrite
until_true 30 test -s followed.json || kill "$follower"
wait "$follower"
same "$(jq -r '[.chain, .kind, .contract] | join(" ")' followed.json)" \
    "main unchecked_caller $one" "the event"

# ---- failures and pauses -----------------------------------------------------
line=contract.js:$(grep -n 'not today' one/contract.js | cut -d: -f1)
send 1 call "$one" refuse
send 1 call "$one" refuse
soon ".findings[] | select(.kind == \"call_failed\") | .count == 2 and
    .cause == \"Refused\" and .location == \"$line\" and .tx == \"$tx\""
same "$(grep -c "call_failed in $one.refuse" "$net/node1/node.log")" 1 "log lines"
pause=$(jq -r '.findings[] | select(.kind == "call_failed") | .command' monitor.json)
send 1 call "$one" relay "$two"
expect 0 vtchain tx trace "$tx"
has "$out" "    call $two.refuse()" "end, changes undone: Refused: not today at $line"
expect 0 sh -c "${pause%KEY}alice"
soon '.status.exceptions.paused == 1'
expect 0 vtchain contract resume "$one" --key alice
found contract_paused ""
send 0 call "$one" refuseLater
found timer_failed Refused

# ---- upgrades ----------------------------------------------------------------
vault retyped "s/map('string', 'int32')/map('string', 'bool')/"
send 1 upgrade "$one" retyped
soon '.findings[] | select(.kind == "upgrade_refused") | .message | test("notes")'
vault migrating "s/map('string', 'int32')/map('string', 'bool')/
    s/value: int32/value: bool/
    s/^    init: /    migrate: '()',\n&/; s/^  deposit() {}/  migrate() {}\n&/"
stale=$(vtchain contract call "$one" note k 3 --gas 500000000 --key bob --dry-run)
send 0 upgrade "$one" migrating
expect 1 vtchain tx submit "$stale"
send 1 call "$one" sumSome --value 1
found call_refused "note/TypeError sumSome/NotPayable"
found migrated migrate
found stored_type notes
found unchecked_caller ""
expect 0 vtchain contract retire "$one" --key alice
found stored_type ""
soon '.status | .types.calls_refused == 2 and .compatibility ==
    {findings: 1, upgrades: 1, migrations: 1, upgrades_refused: 1}'
# Two stored values, and the timer that was kept after its failure.
soon '.status.garbage | .reclaimed_entries == 3 and .waiting > 0'

# ---- a VM that refuses code, and whose modes differ --------------------------
# A module that imports env.open.
header='\0\0141sm\01\0\0\0' types='\01\04\01\0140\0\0'
imports='\02\014\01\03env\04open\0\0' functions='\03\02\01\0'
exports='\07\013\01\07vt_call\0\01' bodies='\012\04\01\02\0\013'
package wasm "$header$types$imports$functions$exports$bodies" >refused.package
send 1 deploy refused.package
soon '.findings[] | select(.kind == "code_refused") | .message | test("import.*open")'
package uneven x >uneven.package
send 0 deploy uneven.package
soon ".findings[] | select(.kind == \"replay_differs\") | .tx == \"$tx\"
    and .severity == \"critical\" and (.message | test(\"interpreter\"))"

# ---- a flipped byte in a stored block ----------------------------------------
segment=$(grep -l a-memo-to-damage "$net"/node1/data/main/log-segment/*.seg)
overwrite()
{
    for offset in $offsets; do
        printf %s "$1" | dd of="$segment" bs=1 seek="$offset" conv=notrunc status=none
    done
}
offsets=$(grep -abo a-memo-to-damage "$segment" | cut -d: -f1)
overwrite A
found block_damaged "block $memo_height"
expect 0 curl -s "http://$VTCHAIN_NODE/metrics"
has "$out" 'vtchain_monitor_findings{chain="main",severity="critical"} 2'
overwrite a
found block_damaged ""

# ---- a validator that hangs, and then is gone --------------------------------
kill -STOP "$(pid_of 4)"
expect 0 vtchain tx send "$bob" 1 --key alice
found peer_lagging node4
stop_node KILL 4
found peer_down node4
start_node 4
found peer_down ""
found peer_lagging ""

# None of this has changed what the chain decides.
expect 0 vtchain tx send "$bob" 1 --key alice
in_step main
same_state main
expect 0 python3 "$VT_TEST_SRC_DIR/tests/support/openrpc.py" "$VTCHAIN_NODE" \
    "$nested"
expect 0 python3 "$VT_TEST_SRC_DIR/tests/support/openrpc.py" --events \
    "$VTCHAIN_NODE" main finding timer

# A restart forgets traces and findings, but the scans find what lasts.
expect 0 vtchain contract pause "$two" --key alice
stop_node TERM 1
same "$node_code" 0 "the exit code of a node with findings"
start_node 1
soon '[.findings[].kind] == ["contract_paused"]'
expect 1 vtchain tx trace "$nested"
has "$err" "too old" "holds no earlier state"
finish
