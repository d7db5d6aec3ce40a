#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_vendor.sh - vendors' plugins in a running network, one of each kind that
# `vtchain plugin new` knows: built in another folder from installed files only,
# named in a subchain's INI, loaded by four nodes. The vendor's engine decides,
# the vendor's store keeps the state, an account with a key of the vendor's
# scheme pays, the vendor's service writes it all down, the vendor's settlement has
# another ledger keep its blocks, and the plugin shown in abi/README.md hears of it,
# too.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/kit_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/kit_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

mkdir vendor
while read -r kind name; do
    expect 0 vtchain plugin new "$kind" "$name"
    compile "${VT_TEST_CC%% *}" "$name" "$name"
    mv "$name/$name.so" vendor/
    [ "$kind" != engine ] || mv "$name/pack.sh" .
    rm -r "$name"
done <<END
consensus turbo
storage shelf
signature sealed
engine stack
service tap
settlement notary
END

mkdir syslogger
shown c >syslogger/syslogger.c
compile "${VT_TEST_CC%% *}" syslogger syslogger
mv syslogger/syslogger.so vendor/

make_net
sed -i -e '/^engines /d' \
    -e 's/^consensus .*/consensus = turbo/' -e 's/^storage .*/storage = shelf/' \
    -e 's/^log_storage .*/log_storage = shelf/' \
    -e 's/^signatures .*/signatures = schnorr, sealed\nengines = stack/' \
    "$net/chains/scratch.ini"
i=1
while [ "$i" -le "$nodes" ]; do
    sed -i "s|^path .*|path = $work/vendor|" "$net/node$i/node.ini"
    i=$((i + 1))
done
# The ledger: its receipt is what it was sent, in one line with a number.
cat >ledger.py <<'END'
import http.server


class Ledger(http.server.BaseHTTPRequestHandler):
    number = 0

    def do_POST(self):
        told = self.rfile.read(int(self.headers['Content-Length']))
        Ledger.number += 1
        receipt = b'%d: %s\n' % (Ledger.number, told)
        self.send_response(200)
        self.send_header('Content-Length', str(len(receipt)))
        self.end_headers()
        self.wfile.write(receipt)

    def log_message(self, *_):
        pass


server = http.server.HTTPServer(('127.0.0.1', 0), Ledger)
with open('ledger.port', 'w') as f:
    print(server.server_port, file=f)
server.serve_forever()
END
python3 ledger.py >ledger.log 2>&1 &
checks=$((checks + 1))
until_true 20 test -s ledger.port || fail "no ledger: $(cat ledger.log)"
ledger=127.0.0.1:$(cat ledger.port)
cat >>"$net/node3/node.ini" <<END

[settlements]
deeds = notary

[settlement.deeds]
chain = scratch
every = 1s
hosts = $ledger
isolation = process
url = http://$ledger/
END
printf '\n[services]\njournal = tap\nlog = syslogger\n\n[service.journal]\nchains = scratch\n%s\n' \
    "file = $work/events.jsonl" >>"$net/node1/node.ini"
start_all
ready 1 2 3 4

# used by until_true: where a service of node1 is, of the blocks after its first
# shellcheck disable=SC2317
place_of()
{
    curl -s "http://$(api_of 1)/rpc" -H 'Content-Type: application/json' -d '{
        "jsonrpc": "2.0", "id": 1, "method": "events.cursors",
        "params": {"chain": "scratch"}}' |
        jq -er ".result[] | select(.cursor == \"service.$1\") | .event"
}
until_true 10 place_of journal || fail "the vendor's service does not listen"
until_true 10 place_of log || fail "the service of abi/README.md does not listen"
before=$(place_of log)

# pay FROM TO AMOUNT
pay()
{
    expect 0 vtchain tx send "$2" "$3" --chain scratch --key "$1" \
        --keys "$net/keys" --plugins vendor --node "$(api_of 2)" --json
    same "$(json .stage)" final "stage on a vendor's engine"
}

expect 0 vtchain key new dora --scheme sealed --no-password \
    --keys "$net/keys" --plugins vendor
dora=$(vtchain key address dora --keys "$net/keys")
bob=$(vtchain key address bob --keys "$net/keys")
pay alice "$dora" 10
sed -n 's/^    //p' "$VT_TEST_SRC_DIR/packaging/kit/engine/README.md" |
    sed -n '/^# counter.txt/,/^return/p' | sh pack.sh - >counter
in_step scratch
expect 0 vtchain contract deploy counter 5 --chain scratch --key alice \
    --keys "$net/keys" --plugins vendor --node "$(api_of 1)" --json
same "$(json .run.output)" 0000000000000005 "what the first call says"
counter=$(json .run.contract)
in_step scratch
stop_node KILL 4 # three of four go on, whoever led
pay dora "$bob" 2
id=$(json .id)
expect 0 vtchain contract call "$counter" 7 --chain scratch --key dora \
    --keys "$net/keys" --plugins vendor --node "$(api_of 2)" --json
same "$(json '.run.output + " " + .run.events[0].data')" \
    "000000000000000c 000000000000000c" "what a contract says"
start_node 4
ready 4
final_everywhere "$id" scratch
same_state scratch
in_step scratch
for n in 1 2 3 4; do
    expect 0 vtchain contract query "$counter" 0 --chain scratch \
        --node "$(api_of "$n")" --json
    same "$(json .output)" 000000000000000c "the contract on node$n"
done
echo "0 load dup + return" | sh pack.sh - >double
expect 0 vtchain contract upgrade "$counter" double --chain scratch --key alice \
    --keys "$net/keys" --plugins vendor --node "$(api_of 2)"
has "$out" "$counter" 0000000000000018
expect 0 vtchain contract make-immutable "$counter" --chain scratch --key alice \
    --keys "$net/keys" --plugins vendor --node "$(api_of 2)"
run vtchain contract upgrade "$counter" double --chain scratch --key alice \
    --keys "$net/keys" --plugins vendor --node "$(api_of 2)"
same "$code" 1 "an upgrade of a sealed contract"
in_step scratch
expect 0 vtchain contract show "$counter" --chain scratch \
    --node "$(api_of 3)" --json
same "$(json '"\(.owner) \(.version)"')" \
    "null 2" "the contract in the end"

# on_stack COMMAND ARGUMENT...
on_stack()
{
    run vtchain contract "$@" --chain scratch --key alice --keys "$net/keys" \
        --plugins vendor --node "$(api_of 2)" --json
}
echo "0 lod return" | sh pack.sh - >typo.vtc
on_stack deploy typo.vtc
has "$out" "line 1: 'lod' is no word of this language"
echo 'begin 0 until' >endless
sh pack.sh endless >endless.vtc
on_stack deploy endless.vtc --gas 1000000
same "$code" 1 "a deployment that never ends"
has "$out" "out of gas"
same_state scratch
sed 's/^rules .*/rules = 1/' "$net/chains/scratch.ini" >old-rules.ini
expect 4 vtchain config check old-rules.ini --plugins vendor
has "$out$err" "engine stack needs rule version 2" "rules = $(vtchain version --json | jq .rules)"

for name in turbo shelf sealed stack; do
    grep -q "/$name\.so" "/proc/$(pid_of 1)/maps" || fail "$name is not mapped"
done
# used by until_true
# shellcheck disable=SC2317
written()
{
    grep -q "$id" events.jsonl
}
# used by until_true: the ledger has a block that is not below the payment's
# shellcheck disable=SC2317
settled()
{
    vtchain settlement list --node "$(api_of 3)" --json |
        jq -e --argjson least "$paid_in" '.[0].settled.height >= $least'
}
paid_in=$(vtchain tx show "$id" --chain scratch --node "$(api_of 3)" --json |
    jq .height)
until_true 20 settled || fail "not settled in $paid_in:" \
    "$(vtchain settlement list --node "$(api_of 3)")"
expect 0 vtchain settlement proof deeds receipt --node "$(api_of 3)"
grep -Eq '^[0-9]+: [0-9a-f]{64}$' receipt || fail "no receipt: $(cat receipt)"
until_true 10 written || fail "the service wrote: $(tail -n 3 events.jsonl)"
jq -e .data events.jsonl >/dev/null || fail "events.jsonl is no JSON"
[ "$(place_of log)" != "$before" ] ||
    fail "the service of abi/README.md stays at $before"
checks=$((checks + 10))
stop_all TERM

# ---- the vendor's next releases -------------------------------------------------

# release SED: turbo with this change, in place of the one that runs
release()
{
    rm -rf turbo
    expect 0 vtchain plugin new consensus turbo
    sed -i "$1" turbo/turbo.c
    compile "${VT_TEST_CC%% *}" turbo turbo
    mv turbo/turbo.so vendor/
}

# one more option: chains that are older go on with its default
release 's/^static const struct vt_key keys\[\] = {/&\
    {"burst", VT_T_UINT, VT_KF_CONSENSUS, "1", "1..9", "Blocks in a row.", "0.2"},/
s/^enum { KEY_TIMEOUT/enum { KEY_BURST, KEY_TIMEOUT/'
start_all
ready 1 2 3 4
in_step scratch
pay alice "$bob" 1
stop_all TERM

# another protocol: this chain cannot run on it, and stops no other
release 's/^    \.protocol = 1,/    .protocol = 2,/'
start_node 1
checks=$((checks + 1))
until_true 30 vtchain chain status main --node "$(api_of 1)" ||
    fail "node1 does not run: $(tail -n 3 "$net/node1/node.log")"
expect 0 vtchain status --node "$(api_of 1)" --json
has "$(json .reason)" "chain scratch does not run here" "protocol 2" \
    "vtchain chain switch --to"
stop_all TERM

# without the file: one line, which says where was looked
rm vendor/turbo.so
run vtchain node "$net/node1/node.ini" --check
[ "$code" != 0 ] || fail "a plugin that is not there was loaded"
same "$(grep -c "^vtchain: " err.txt)" 1 "lines of error"
has "$err" turbo "$work/vendor"
finish
