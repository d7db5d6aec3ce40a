#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_page_damage.sh - a running node meets a damaged page of its state. It
# gives no wrong answer, rebuilds the state from its log, and goes on.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# damage FOLDER AMOUNT: flips a bit wherever the files hold this balance, which
# a page stores without its zero bytes.
# shellcheck disable=SC2317
damage()
{
    "$VT_TEST_PYTHON" - "$@" <<'END'
import decimal, pathlib, re, sys
units = int(decimal.Decimal(sys.argv[2]) * 10**8)
wanted = re.escape(units.to_bytes(16, "little").replace(b"\0", b""))
count = 0
for path in pathlib.Path(sys.argv[1]).iterdir():
    with path.open("r+b") as file:
        for found in re.finditer(wanted, file.read()):
            file.seek(found.start())
            file.write(bytes([found[0][0] ^ 1]))
            count += 1
sys.exit(count == 0)
END
}

# Prints the balance of each payee that the node answers for.
balances()
{
    curl -s -H 'Content-Type: application/json' -d @questions.json \
        "http://$VTCHAIN_NODE/rpc" |
        jq -r '.[].result.balances? | arrays | .[0].amount' 2>/dev/null
}

# used by until_true
# shellcheck disable=SC2317
is_serving()
{
    vtchain status --json | satisfies .ready &&
        [ "$(balances | grep -cx "$balance")" = "$count" ]
}

# shellcheck disable=SC2317
has_recovered()
{
    grep -q 'reopening the chain' "$net/node1/node.log" && is_serving
}

restart()
{
    stop_node TERM 1
    : >"$net/node1/node.log"
    start_node 1
    checks=$((checks + 1))
    until_true 60 is_serving || fail "no start: $(tail -n 3 "$net/node1/node.log")"
}

# try_backend PLUGIN SED-SCRIPT: with no cache, each question reads a file.
try_backend()
{
    sed "s/^storage .*/storage = $1\nstate_cache = 0/; $2" main.ini \
        >"$net/chains/main.ini"
    restart
    restart # Now LevelDB has moved the pages from its log to a table.

    expect 0 damage "$net/node1/data/main/state-$1" "$balance"
    same "$(balances | grep -cvx "$balance")" 0 "wrong balances with $1"
    checks=$((checks + 1))
    if ! until_true 60 has_recovered; then
        fail "no recovery with $1: $(tail -n 5 "$net/node1/node.log")"
        finish
    fi
    expect 0 vtchain tx send "$(vtchain key address bob)" 1 --key alice
    stop_node TERM 1
    expect 0 vtchain db check "$net/node1/node.ini"
}

start_single_node
# So many that the newest block, which a start executes again, misses a page.
count=40
for i in $(seq "$count"); do
    vtchain key new "payee$i" --no-password --json
done >payees.json
jq -s 'to_entries | map({jsonrpc: "2.0", id: .key, method: "account.get",
    params: {chain: "main", address: .value.address}})' payees.json >questions.json
for payee in $(jq -r .address payees.json); do
    expect 0 vtchain tx send "$payee" 1234.5678 --key alice
done
balance=$(balances | sort -u)
try_backend leveldb 's/^cache = .*/cache = 0/'
try_backend segment '/^.storage.leveldb/,+1d'
finish
