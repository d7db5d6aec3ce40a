#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154
#
# api_cursors.sh - no client changes the durable subscription of another.

# shellcheck source=tests/operations/api_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/api_lib.sh"

# The header that identifies a client; curl leaves out an empty one.
credentials()
{
    if [ "$1" = nobody ]; then echo Authorization:; else bearer "$1"; fi
}

# events CLIENT METHOD CURSOR [EVENT]
events()
{
    rpc "events.$2" "{\"chain\":\"main\",\"cursor\":\"$3\"${4:+,\"event\":\"$4\"}}" \
        -H "$(credentials "$1")"
}

# follow CLIENT CURSOR [CURL OPTIONS...]: streams into the file CLIENT.CURSOR.
follow()
{
    client=$1 cursor=$2
    shift 2
    subscribe "$client.$cursor" "chain=main&cursor=$cursor" \
        -H "$(credentials "$client")" "$@"
}

positions()
{
    rpc events.cursors '{"chain":"main"}' -H "$(credentials "$1")" |
        jq -r '[.result[] | "\(.cursor)=\(.event)"] | sort | join(" ")'
}

# warnings CURSOR: how often the log has named it with the cure.
warnings()
{
    grep -ci "warn.*cursor $1 .*pruning.*events.forget" "$net/node1/node.log"
}

make_chain raft 1 1
url=http://$(api_of 1)
start_node 1
ready 1
for amount in 1 2 3; do
    require on_node 1 tx send "$bob" "$amount" --key alice --wait executed
done
for name in audit books idle shop; do
    subscribe "local.$name" "chain=main&from=2&cursor=$name"
done
stop_node TERM 1
set_option "$ini" api expose on
new_token admin main:all
new_token partner main:subscribe
new_token vendor main:subscribe
start_node 1
ready 1

echo "== an anonymous client has no cursors"
expect 0 responds 403 '/events?chain=main&cursor=till'
has "$(events nobody forget idle)" -32005 'needs a token'
has "$(events nobody ack audit 3)" -32005 'needs a token'
same "$(positions nobody)" "" "the cursors that it sees"

echo "== other clients continue with copies of the operator's cursors"
follow admin shop
for who in vendor partner; do
    has "$(events $who forget idle)" '"result"'
    has "$(events $who ack audit 3)" '"result"'
    follow $who books -H 'Last-Event-ID: 2'
    follow $who shop
    eventually 30 grep -x 'id: 2' $who.shop
    same "$(positions $who)" "audit=3 books=2 shop=1" "the cursors of $who"
    has "$(events $who forget audit)" '"result"'
    same "$(positions admin)" "audit=1 books=1 idle=1 shop=1" "the originals after $who"
done
lacks "$(cat admin.shop vendor.shop)" evicted

echo "== a forgotten name starts afresh, and each start warns of the originals"
same "$(warnings books) $(warnings idle)" "2 2" "the warnings, one per client"
stop_node TERM 1
: >"$net/node1/node.log"
start_node 1
ready 1
same "$(warnings books) $(warnings idle)" "1 1" "the warnings of a start"
for who in vendor partner; do
    same "$(positions $who)" "books=2 shop=1" "what $who has not forgotten"
    has "$(events $who ack audit 3)" 'there is no cursor'
    has "$(events $who forget audit)" 'there is no cursor'
    subscribe $who.afresh 'chain=main&from=3&cursor=audit' -H "$(credentials $who)"
    eventually 30 grep -x 'id: 3' $who.afresh
    # The stream opens with its position, which a stale copy would give as 1.
    same "$(grep -m 1 '^id:' $who.afresh)" "id: 2" "where $who starts afresh"
    has "$(events $who forget audit)" '"result"'
done

echo "== an administrator deletes the originals"
subscribe first.events 'chain=main&from=2&cursor=till' -H "$(bearer partner)"
for name in audit idle; do
    has "$(events admin forget $name)" '"result"'
done
same "$(positions vendor)" "books=2 shop=1" "a token's cursors"
same "$(positions partner)" "books=2 shop=1 till=1" "the other's"

echo "== tombstones are deleted with the original"
stop_node TERM 1
set_option "$ini" api expose off
start_node 1
ready 1
subscribe second.events 'chain=main&from=3&cursor=idle'
stop_node TERM 1
set_option "$ini" api expose on
start_node 1
ready 1
has "$(positions partner)" idle=2

echo "== an administrator releases the cursors of other owners"
release()
{
    rpc events.release "{\"chain\":\"main\",\"height\":$2}" -H "$(credentials "$1")"
}
follow partner till
has "$(release partner 2)" '"error"'
same "$(release admin 2 | jq -c '[.result[].cursor] | sort')" '["books","shop","shop","shop"]' \
    "the released cursors"
same "$(positions partner)" "books=2 idle=2 till=1" "what is newer or connected"
finish
