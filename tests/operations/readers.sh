#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# readers.sh - a webhook, an index and a cursor stop at a fork, fill a gap from
# the archive, and report a gap that nobody can fill.
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"
needs python3 sqlite3

ini=$net/node1/node.ini
data=$net/node1/data

in_index()
{
    sqlite3 -cmd '.timeout 30000' index.sqlite "$1"
}

# pay AMOUNT: sets $id and $height.
pay()
{
    require on_node 1 tx send "$bob" "$1" --key alice --timeout 60s --json
    id=$(json .id)
    height=$(json .height)
}

is_delivered()
{
    grep -q "$1" received
}

is_indexed()
{
    [ "$(in_index "SELECT count(*) FROM transactions WHERE id = '$1'")" = 1 ]
}

# The oldest block is at most a second older than the newest, and not the only one.
is_index_pruned()
{
    [ "$(in_index 'SELECT min(height) > 1 AND max(time_ms) - min(time_ms)
        BETWEEN 1 AND 1000 FROM blocks')" = 1 ]
}

# seek CURSOR HEIGHT
seek()
{
    require on_node 1 rpc events.seek "{\"chain\": \"main\", \"cursor\": \"$1\", \"height\": $2}"
}

cursors_are()
{
    on_node 1 rpc events.cursors '{"chain": "main"}' --json | satisfies "$1"
}

# subscribe QUERY [CURL_OPTION...]: prints the first transaction, or the refusal.
subscribe()
{
    query=$1
    shift
    curl -sN -m 60 --noproxy '*' "$@" \
        "http://$(api_of 1)/events?chain=main&types=transaction,final&$query" |
        grep -m 1 '"code"'
}

is_refused_as_pruned()
{
    subscribe from=0 | grep -F '"code":-32007'
}

# reports TEXT: some problem of the node or its chain says so.
reports()
{
    status_is 1 "any(.problems[], .chains[].problems[]; .message | test(\"$1\"))"
}

start()
{
    start_node 1
    ready 1
}

make_chain pbft 1
python3 -c 'import http.server, sys
class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        with open("received", "ab") as log:
            log.write(self.rfile.read(int(self.headers["Content-Length"])) + b"\n")
        self.send_response(204)
        self.end_headers()
http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), Receiver).serve_forever()
' $((first_port + 40)) 2>receiver.log &
receiver=$!
trap 'kill "$receiver"; end_all' EXIT
set_option "$net/main.ini" consensus.pbft heartbeat 30ms
set_option "$ini" services index sql
set_option "$ini" service.index file "$work/index.sqlite"
set_option "$ini" services shop webhook
set_option "$ini" service.shop url "http://127.0.0.1:$((first_port + 40))/"
set_option "$ini" service.shop secret whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=
start
pay 1
first_id=$id shared=$height
eventually 60 is_delivered "$id"
stop_node TERM 1
cp -R "$data" saved

echo "== the chain goes back, but its readers do not"
start
pay 2
undone=$id
position=$(subscribe "cursor=books&from=$height" | cut -c 6- |
    jq -r '"\(.height).\(.index + 1)@\(.block)"')
require on_node 1 rpc events.ack \
    "{\"chain\": \"main\", \"cursor\": \"books\", \"event\": \"${position%@*}\"}"
eventually 60 is_indexed "$undone"
eventually 60 cursors_are "length == 2 and all(.block and (.event | tonumber) >= $height)"
stop_node TERM 1
cp "$data/cursors" saved
rm -r "$data" "$net/node1/node.key.votes"
mv saved "$data"
start
pay 4
eventually 60 cursors_are 'all(.forked)'
eventually 60 has_problem 1 reader_fork
eventually 60 reports 'service shop: it has stopped at a fork'
eventually 60 reports 'service index: SQLite: fork at height'
expect 0 on_node 1 status --json
has "$out" "retrying does not help" "The chain goes on; only that"
has "$(subscribe cursor=books)" '"code":-32008' "cursor books has block ${position#*@}"
has "$(subscribe from=1 -H "Last-Event-ID: $position")" "the client has block ${position#*@}"
expect 1 is_delivered "$id"
expect 0 is_indexed "$undone"

echo "== the operator rewinds the cursors and rebuilds the index"
seek service.shop $((shared + 1))
require on_node 1 rpc events.forget '{"chain": "main", "cursor": "books"}'
eventually 60 is_delivered "$id"
eventually 60 reports 'but service index has block'
in_index 'UPDATE indexed_chain SET next_height = 0'
eventually 60 is_indexed "$id"
expect 1 is_indexed "$undone"
eventually 60 has_no_problem 1

echo "== pruned blocks come from the archive"
stop_node TERM 1
cp "$ini" plain.ini
set_option "$net/main.ini" chain retain '10 blocks'
set_option "$ini" archive folder "$work/archive"
set_option "$ini" archive interval 500ms
start
eventually 120 chain_is 1 ".first_height > $height" || finish
grep -m 1 "$first_id" received >before
: >received
seek service.shop 1
in_index 'BEGIN IMMEDIATE; UPDATE indexed_chain SET next_height = 0; DELETE FROM transactions; COMMIT'
eventually 60 is_delivered "$id"
same "$(head -n 1 received)" "$(cat before)" "an event from the archive"
has "$(subscribe from=0)" "$first_id"
eventually 60 is_indexed "$id"
same "$(in_index "SELECT amount, (SELECT sum(amount) FROM account_entries
    WHERE account = address) FROM balances WHERE address = '$bob'")" '5|5' "bob's entries"

echo "== blocks that were filled in have their postings, too"
stop_node TERM 1
set_option "$net/main.ini" chain retain all
set_option "$ini" service.shop accounts "$bob"
start
eventually 120 chain_is 1 '.first_height == 0 and .backfill == [] and
    (.retention.complete_from // 0) == 0' || finish
: >received
seek service.shop 1
eventually 60 is_delivered "$id"
same "$(head -n 1 received)" "$(cat before)" "an event from the refilled log"
has "$(cat before)" '"accounts"'
has "$(subscribe "cursor=holder&from=$height")" "$id"

echo "== if nobody can make the postings, only a filter by account stops"
stop_node TERM 1
# With an index, the node would make them by executing its whole log again.
sed -e '/^index = /d' -e '/^\[service.index\]/d' -e '/^file = .*index.sqlite/d' plain.ini >"$ini"
set_option "$net/main.ini" chain retain '10 blocks'
set_option "$net/main.ini" chain retain_archives 0
set_option "$ini" service.shop accounts "$bob"
start
eventually 120 chain_is 1 '.first_height > 1' || finish
seek service.shop "$height"
same "$(subscribe "from=$height" | cut -c 6- | jq -c '[.tx.id, .accounts]')" "[\"$id\",null]" \
    "a transaction without postings"
eventually 60 reports 'service shop: nobody can make the postings'
require on_node 1 rpc events.forget '{"chain": "main", "cursor": "holder"}'

echo "== without the archive, the gap is an error"
seek service.shop 1
eventually 60 reports 'service shop: this node has pruned block 1,'
eventually 60 is_refused_as_pruned
pay 8
seek service.shop "$height"
eventually 60 is_delivered "$id"
eventually 60 status_is 1 '.problems == []'

echo "== the log and an index keep blocks by their age"
stop_node TERM 1
rm -r "$data" "$net/node1/node.key.votes" index.sqlite*
set_option "$net/main.ini" chain retain 2s
set_option "$ini" services index sql
set_option "$ini" service.index file "$work/index.sqlite"
set_option "$ini" service.index retain 1s
start
eventually 60 chain_is 1 '.first_height > 1'
eventually 60 is_index_pruned
require on_node 1 chain status main --json
pruned=$(($(json .first_height) - 1))
expect 1 on_node 1 block show "$pruned"
expect 0 chain_is 1 '.executed_height > .first_height'

echo "== a service that is ahead of the chain is told the way back"
stop_node TERM 1
rm -r "$data" "$net/node1/node.key.votes" index.sqlite*
sed -i '/^heartbeat = /d' "$net/main.ini"
start
# The new chain may make a first block by itself, which must not reach the cursor.
for amount in 1 2 3; do
    pay "$amount"
done
eventually 60 cursors_are "any(.block and (.event | tonumber) >= $height)"
stop_node TERM 1
rm -r "$data/main" "$net/node1/node.key.votes"
start
eventually 60 reports 'service shop has had block .* rolled back: rewind'

echo "== a node with its log in memory keeps an index until a block differs"
make_chain pbft 2
rm index.sqlite*
set_option "$net/main.ini" chain storage memory
set_option "$net/main.ini" chain log_storage memory
set_option "$ini" services index sql
set_option "$ini" service.index file "$work/index.sqlite"
start_node 2
start
pay 9
eventually 60 is_indexed "$id"
stop_all TERM
start_node 1
eventually 60 reports 'which this node lacks'
expect 0 is_indexed "$id"
start_node 2
ready 1 2
pay 10
eventually 60 is_indexed "$id"
has "$(cat "$net/node1/node.log")" "rebuilding the index"
finish
