#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_webhook.sh - a node posts its events to a local receiver, which verifies
# them with the reference library of Standard Webhooks. They arrive in order,
# although the receiver fails and the node is killed.
# Functions that only until_true calls look unreachable:
# shellcheck disable=SC2317

here=$VT_TEST_SRC_DIR/plugins/service/webhook/tests
library=$VT_TEST_BUILD_DIR/plugins/service/webhook/tests/npm
for program in node npm openssl clang; do
    command -v "$program" >/dev/null || { echo "no $program: skipped" && exit 77; }
done
# This needs the caller's npm settings, which cli_lib.sh hides.
if ! cmp -s "$here/package-lock.json" "$library/installed"; then
    mkdir -p "$library"
    cp -f "$here/package.json" "$here/package-lock.json" "$library"
    (cd "$library" && npm ci --ignore-scripts --no-audit --no-fund) ||
        { echo "npm cannot install standardwebhooks: skipped" && exit 77; }
    cp -f "$here/package-lock.json" "$library/installed"
fi
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

ini=$net/node1/node.ini
log=$net/node1/node.log
secret=whsec_$(openssl rand -base64 32)
other_secret=whsec_$(openssl rand -base64 64 | tr -d '\n')

# hook NAME [OPTION...]: adds a service that posts to /NAME.
hook()
{
    printf '[services]\n%s = webhook\n[service.%s]\nurl = %s\n' "$1" "$1" \
        "https://127.0.0.1:$(cat port)/$1"
    shift
    printf '%s\n' "secret = $secret" "chains = main" "retry_min = 50ms" \
        "retry_max = 200ms" "$@"
} >>"$ini"

# soon COMMAND...
soon()
{
    checks=$((checks + 1))
    until_true 60 "$@" || fail "never true: $*: $(tail -n 4 "$log")"
}

# requests NAME STATUS [FILTER]
requests()
{
    jq -r "select(.name == \"$1\" and .status == \"$2\") | ${3:-.id}" received
}

has_requests()
{
    [ "$(requests "$1" "$2" | wc -l)" -ge "$3" ]
}

# accepted NAME FILE: the first deliveries are these ids, in this order.
accepted()
{
    [ "$(requests "$1" 204 | awk '!seen[$0]++')" = "$(cat "$2")" ]
}

# send COMMAND...: a transaction, whose webhook-id goes to `sent` and `last`.
send()
{
    expect 0 vtchain "$@" --json
    echo "transaction_$(json .id)" | tee last >>sent
}

has_problem()
{
    vtchain status --json | jq -r '.problems[].message' | grep -F -- "$1"
}

has_no_problem()
{
    vtchain status --json | jq -e '.problems == []'
}

# adds_up NAME ADDRESS SINCE: each id counted once, the postings of the token are
# the change of the balance from SINCE.
adds_up()
{
    jq -es --arg name "$1" --arg who "$2" --argjson change "$(($(units "$2") - $3))" '
        map(select(.name == $name)) | unique_by(.id) | map(.data | select(.symbol == "BVC")
            | (.units | tonumber) * ((if .to == $who then 1 else 0 end)
                - (if .from == $who then 1 else 0 end)))
        | add == $change' received
}

# has_posting_of ID: the service `all` has delivered one of that line of `sent`.
has_posting_of()
{
    requests all 204 'select(.type == "chain.posting") | "transaction_\(.data.tx)"' | grep -x "$1"
}

# units ADDRESS: its balance of the token, which may exceed the precision of jq.
units()
{
    vtchain account show "$1" --json |
        jq -r '[.balances[] | select(.symbol == "BVC").amount][0] // "0" | split(".")
            | .[0] + (.[1] + "00000000")[:8] | sub("^0+(?=.)"; "")'
}

is_subscribed()
{
    call_rpc events.cursors '{"chain": "main"}'
    [ "$(json '.result | length')" = "$1" ]
}

openssl req -x509 -newkey ed25519 -nodes -keyout receiver.key -out receiver.crt \
    -subj /CN=receiver -addext subjectAltName=IP:127.0.0.1 2>/dev/null
ca="ca = $work/receiver.crt"
NODE_PATH=$library/node_modules node "$here/receiver.cjs" port "$secret" \
    "$other_secret" >received &
VTCHAIN_SDK_DIR=$VT_TEST_SRC_DIR/abi/contract
export VTCHAIN_SDK_DIR
net_vms=wasm
start_single_node
alice=$(vtchain key address alice)
bob=$(vtchain key address bob)
carol=$(vtchain key address carol)
expect 0 vtchain contract new token --language c --template token
expect 0 vtchain contract deploy token --key alice
mkdir payer
cp "$VT_TEST_SRC_DIR/plugins/service/sql/tests/payer.c.in" payer/contract.c
printf '[contract]\nname = payer\nlanguage = c\n' >payer/contract.ini
expect 0 vtchain contract deploy payer --key alice --json
payer=$(json .contract)
soon test -s port
check_calls
cp "$ini" plain.ini
hook all "$ca" "failed = on"
hook rotated "$ca" "previous_secret = $other_secret" "events = final"
hook payments "$ca" "kinds = invoke, transfer" "accounts = $bob"
hook transfers "$ca" "contract_events = Transfer"
# The form vs1... of an address matches on the main chain too.
hook sponsored "$ca" "accounts = $(vtchain key show carol | grep -o 'vs1.*')"
hook notarized "$ca" "kinds = notarize"
hook shop "$ca" "kinds = invoice_pay" "accounts = $bob"
hook untrusted
stop_node TERM 1
start_node 1
ready 1 # The services subscribe a moment later, and must miss nothing.

# Payloads, signatures and filters
memo='"quoted" \ 账本 %s'
send tx send "$bob" 1 --key alice --memo "$memo"
cp last to_bob
send tx send "$alice" 1 --key alice
send asset register GOLD --key bob
# This one fails, because Bob has none of the token.
send contract call token transfer "$alice" 5 --key bob --gas 50000000 --wait received
soon is_final 1 "$(json .id)" main
send contract call token approve "$bob" 5 --key alice
send contract call token transfer "$bob" 5 --key alice
cp last token_transfers
send tx send "$bob" 2 --key alice
cat last >>to_bob

# The filters see the actions and the sponsor of a compound transaction.
send tx send "$carol" 100 --key alice
cp last of_carol
send sponsor set 10 --anybody --key carol
cat last >>of_carol
expect 0 vtchain tx send "$alice" 1 --key alice --add-to order
send tx compound order --key alice
sed -i 1d order # keeps the action that has been sent
expect 0 vtchain notary add "$(openssl rand -hex 32)" --key alice --add-to order
expect 0 vtchain tx send "$bob" 1 --key alice --add-to order
send tx compound order --key alice --sponsor "$carol"
tee -a to_bob of_carol <last >notarized

# A merchant hears only of payments of its own invoices. Alice's have the same
# references; Bob pays one, and two are paid in transactions that also pay him.
for reference in order-17 order-18 order-19; do
    send invoices create 3 BVC --reference "$reference" --key bob
    send invoices create 1 BVC --reference "$reference" --key alice
done
send invoices pay "$alice" order-17 --key bob
expect 0 vtchain invoices pay "$alice" order-18 --key alice --add-to decoy
expect 0 vtchain tx send "$bob" 1 --key alice --add-to decoy
send tx compound decoy --key alice
cat last >>to_bob
send invoices pay "$bob" order-17 --key alice
cp last invoices
expect 0 vtchain invoices pay "$alice" order-19 --key alice --add-to both
expect 0 vtchain invoices pay "$bob" order-18 --key alice --add-to both
send tx compound both --key alice
cat last >>invoices
soon accepted shop invoices
same "$(requests shop 204 '.actions[] | "\(.to) \(.reference) \(.amount)"' | xargs)" \
    "$bob order-17 3 $bob order-18 3" "the paid invoices"
soon accepted sponsored of_carol
soon accepted notarized notarized
soon accepted all sent
soon accepted payments to_bob
soon accepted transfers token_transfers
same "$(requests all 204 .data.code | grep -cv 'done')" 1 "failed transactions"
same "$(requests all 204 '.type + " " + .data.tx.memo' | head -n 1)" \
    "chain.transaction $memo" "the first payload"
same "$(requests all 204 '(.timestamp[:19] + "Z" | fromdate) * 1000 +
    (.timestamp[20:23] | tonumber) == .data.time_ms' | sort -u)" true "timestamps"
soon has_requests rotated 204 7
same "$(requests rotated 204 '.id == "final_" + .data.id' | sort -u)" true "block ids"
soon has_problem "service untrusted: transaction"
has "$(has_problem untrusted)" "certificate"
same "$(grep -c '"untrusted"' received)" 0 "requests to an untrusted receiver"

# Timers, of which the second fails
stop_node TERM 1
cp plain.ini "$ini"
hook all "$ca"
hook timers "$ca" "events = timer" "accounts = $payer" "failed = on"
hook "done" "$ca" "events = timer"
hook paid "$ca" "events = transaction, timer" "contract_events = Paid"
start_node 1
soon is_subscribed 11
send contract call payer later --key alice
soon accepted all sent
soon has_requests timers 204 3
same "$(requests timers 204 '"\(.type) \(.data.timer)"' | xargs)" \
    "chain.timer 7 chain.timer 8 chain.timer 9" "the timers after the invoices'"
for name in "done" paid; do
    soon has_requests "$name" 204 2
    same "$(requests "$name" 204 '.data.run.events[].fields.amount' | xargs)" "5 6" \
        "the events of the timers for $name"
done

# An account that no transaction names is paid by a contract and by a timer.
payee=vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp
had=$(units "$bob")
stop_node TERM 1
cp plain.ini "$ini"
hook all "$ca"
hook payee "$ca" "events = transaction, timer" "accounts = $payee"
hook books "$ca" "events = posting" "accounts = $bob, $payee" "kinds = notarize"
hook copy "$ca" "events = transaction, posting" "accounts = $bob, $payee"
start_node 1
soon is_subscribed 14
send contract call payer forward now --value 4 --key bob
send contract call payer forwardLater --value 8 --key bob
send tx send "$alice" 1 --key alice
send tx send "$bob" 1 --key alice
send tx send "$bob" 1 --key alice
soon has_requests payee 204 2
same "$(requests payee 204 ".type + \" \" + (.data.postings[] |
    select(.to == \"$payee\").amount | tonumber | round | tostring)" | xargs)" \
    "chain.transaction 4 chain.timer 8" "the payments to the payee, before their burn"
soon adds_up books "$payee" 0
soon adds_up books "$bob" "$had"
soon adds_up copy "$bob" "$had"
same "$(requests books 204 "select([.data.from, .data.to] - [\"$bob\", \"$payee\"] | length == 2)")" \
    "" "postings of other accounts"
same "$(requests copy 204 | grep posting_)" "$(requests books 204)" "the ids of postings"

# A failure is visible, and holds later events back.
stop_node TERM 1
cp plain.ini "$ini"
hook all "$ca"
start_node 1
ready 1
echo 500 >status.all
send tx send "$bob" 3 --key alice
held=$(cat last)
send tx send "$bob" 4 --key alice
soon has_requests all 500 3
soon has_problem "HTTP status 500"
has "$(cat "$log")" "HTTP status 500"
has "$(curl -s "http://$VTCHAIN_NODE/metrics")" \
    'vtchain_webhook_failing{chain="all"} 1' 'vtchain_problem{cause="service"} 1'
same "$(requests all 500 | sort -u)" "$held" "the ids of the retries"
echo 302 >status.all
soon has_requests all 302 1
echo 429 >status.all
soon has_requests all 429 2
same "$(requests all 429 .at | jq -s '.[1] - .[0] >= 990')" true "Retry-After"

# 410 ends the attempts. After a crash they resume with the same event.
echo 410 >status.all
soon has_problem "nothing is sent until the node restarts"
send tx send "$bob" 5 --key alice
stop_node KILL 1
same "$(requests all 410)" "$held" "requests that were answered with 410"
rm status.all
start_node 1
soon accepted all sent
soon has_no_problem

# A receiver that hangs does not keep the node from stopping.
echo hang >status.all
send tx send "$bob" 6 --key alice
soon has_requests all hang 1
stop_node TERM 1
same "$node_code" 0 "the exit code of the node"
same "$(grep -c '"status":"401"\|"redirected"' received)" 0 \
    "bad signatures and followed redirects"
no_breach

echo "== postings that the node did not record are made again"
cp plain.ini "$ini"
sed -i 's/^roles .*/roles = consensus/' "$ini"
start_node 1
ready 1
for _ in 1 2 3; do
    send tx send "$bob" 7 --key alice
done
stop_node TERM 1
rm status.all
hook all "$ca" "events = posting"
start_node 1
for id in $(tail -n 3 sent); do
    soon has_posting_of "$id"
done
stop_node TERM 1

while read -r key value; do
    cp plain.ini "$ini"
    hook all "$ca"
    sed -i "/^\[service\.all\]/,\$ { /^$key /d; }" "$ini"
    echo "$key = $value" >>"$ini"
    run timeout 60 vtchain node "$ini"
    has "$err" "service webhook: $key: "
    echo "$err" >>"$log"
done <<END
secret ${secret#whsec_}
secret whsec_c2hvcnQ=
previous_secret ${secret%?}
url file://$work/received
accounts alice
END
same "$(grep -cF "$(echo "$secret" | cut -c 7-30)" "$log")" 0 "secrets in the log"
finish
