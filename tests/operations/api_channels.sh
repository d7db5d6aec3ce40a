#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# api_channels.sh - listed chains stay hidden, also behind a light node.

# shellcheck source=tests/operations/api_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/api_lib.sh"

# Everything that a client can ask without naming a chain.
overview()
{
    for method in node.status chain.list peer.list plugin.list settlement.list; do
        rpc $method '{}' "$@"
    done
    fetch /ready "$@"
    fetch /metrics "$@"
}

make_chain pbft 1 2
use_https 1
start_node 1
eventually 60 responds 200 /ready
new_token admin '*:all'
new_token public main:all
new_token partner main:subscribe

# With open chains only, anonymous clients see everything.
expect 0 anonymous tx send "$bob" 5 --key alice
has "$(overview)" 'chain="main"' node2 process_open_fds

# A listed subchain, with a consensus plugin that only it uses.
sed -e 's/pbft/raft/' -e 's/^name = main/name = cellar\nparent = main/' \
    "$net/main.ini" >cellar.ini
set_option cellar.ini channel access listed
require anonymous chain create cellar --genesis cellar.ini --key alice
registry=$(rpc subchain.list '{"chain":"main"}')
has "$registry" "details need"
expect 1 anonymous chain join cellar
expect 1 with_token public chain join cellar
has "$err" cellar:administer
expect 0 with_token admin chain join cellar
eventually 60 with_token admin chain status cellar
has "$(overview -H "$(bearer admin)")" 'chain="cellar"' raft node2
has "$(overview)" 'chain="main"' '# TYPE vtchain_chain_final_height'
lacks "$(overview)" 'cellar|raft|node2'
lacks "$(overview -H "$(bearer public)")" 'cellar|raft|node2'
same "$(rpc subchain.list '{"chain":"main"}')" "$registry" "the registry"
same "$(fetch '/events?chain=cellar')" "$(fetch '/events?chain=none')" "events"
expect 0 with_token admin chain leave cellar
same "$(rpc subchain.list '{"chain":"main"}')" "$registry" "after leaving"
lacks "$(fetch /metrics)" cellar

# A client's cursor is its own.
subscribe own.events 'chain=main&cursor=books' -H "$(bearer public)"
books='{"chain":"main","cursor":"books"}'
has "$(rpc events.forget "$books" -H "$(bearer admin)")" "no cursor"
lacks "$(rpc events.cursors '{"chain":"main"}')" books
has "$(rpc events.cursors '{"chain":"main"}' -H "$(bearer public)")" books
subscribe anonymous.events 'chain=main'
expect 0 responds 403 '/events?chain=main&cursor=service.index' -H "$(bearer partner)"

# Node 2 is an exposed light node with a token for node 1.
light=$net/node2/node.ini
set_option "$light" node roles ordinary
set_option "$light" network listen ""
set_option "$light" network token_file "$work/public.token"
set_option "$light" peers node1 "$url"
set_option "$light" api expose on
set_option "$light" api grants "$net/node1/grants"
start_node 2
eventually 60 bob_owns 2 5

# The governors close the main chain. The light node withholds the outcome of
# that very transaction from an anonymous sender, and does not call it a failure.
require with_token admin read-policy set main --key alice --access listed --dry-run --json
closing='{"chain":"main","wait":"final","timeout_ms":50000,"raw":"'$(json .raw)'"}'
withheld=$(url=http://$(api_of 2) && rpc tx.submit "$closing")
has "$withheld" -32003 '"stage":"sent"' "may read its outcome"
has "$(url=http://$(api_of 2) && rpc block.get '{"chain":"main"}')" "no chain"
expect 1 anonymous account show "$bob"
expect 0 on_node 2 tx send "$bob" 1 --key alice --token-file admin.token --json
secret=$(json .id)
eventually 30 grep -q "$secret" own.events
was_evicted anonymous.events
lacks "$(cat anonymous.events)" "$secret"
lacks "$(overview)" main
has "$(rpc events.forget "$books" -H "$(bearer public)")" '"result"'

# The reason for an outage does not name the chain either.
stop_node TERM 1
url=http://$(api_of 2)
eventually 60 responds 503 /ready
lacks "$(overview)" 'main|node1'
has "$(fetch /ready -H "$(bearer admin)")" "chain main"
finish
