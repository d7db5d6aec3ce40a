#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_channels.sh - a chain of three of four nodes: the fourth, a member of the
# same network, learns nothing of it, and no byte of it is on its links, until the chain's governor lets it, by name
# or by organisation and role, and nothing more once the right is gone. A
# subscriber that is killed again and again, and its node with it, gets each
# event once.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# used by expect
# shellcheck disable=SC2317
as()
{
    who=$1
    shift
    "$@" --key "$who" --keys "$net/keys" --node "$(api_of 1)" --json
}

pay()
{
    expect 0 as alice vtchain tx send "$bob" 1 --chain trade
    json .id >>sent
}

# used by until_true
# shellcheck disable=SC2317
is_at()
{
    [ "$(height_of "$1" trade)" -ge "$2" ]
}

# follows: node 4 gets what the members decide.
follows()
{
    pay
    at=$(height_of 1 trade)
    checks=$((checks + 1))
    until_true 30 is_at 4 "$at" || fail "$1: node4 is not at $at of trade"
}

# hears_nothing: it does not, though it asks for it. The block that took its right
# away may still be on its way, so only the next one counts.
hears_nothing()
{
    pay
    first=$(json .height)
    pay
    sleep 2
    checks=$((checks + 1))
    [ "$(height_of 4 trade)" -lt "$first" ] || fail "$1: node4 has block $first of trade"
}

set_channel()
{
    expect 0 as alice vtchain read-policy set trade "$@"
}

# A sanitizer wants to be loaded first itself.
tap()
{
    grep -q '^#define VT_SANITIZER' \
        "$VT_TEST_BUILD_DIR/packaging/autotools/config.h" && return
    $VT_TEST_CC -D_GNU_SOURCE -O1 -shared -fPIC -o "$work/tap.so" \
        "$VT_TEST_SRC_DIR/tests/system/tap.c" || fail "cannot compile the tap"
    VT_TEST_TAP=$work/overheard
    LD_PRELOAD=$work/tap.so
    export VT_TEST_TAP LD_PRELOAD
}

# rpc METHOD PARAMS: on node 1
rpc()
{
    curl -sS "http://$(api_of 1)/rpc" --data \
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"$1\",\"params\":$2}"
}

# signs CHAIN: what a link that carries it shows: its id and signatures of its
# transactions
signs()
{
    vtchain chain status "$1" --node "$(api_of 1)" --json | jq -r .chain_id
    for height in $(seq "$(height_of 1 "$1")"); do
        rpc block.get "{\"chain\":\"$1\",\"height\":$height,\"txs\":true}" |
            jq -r '.result.txs[]?.signature'
    done
}

# overheard HEX: these bytes, or their digits, went over a link of node 4.
overheard()
{
    python3 -c 'import sys
heard = open(sys.argv[1], "rb").read()
sys.exit(bytes.fromhex(sys.argv[2]) not in heard and
         sys.argv[2].encode() not in heard)' "$work/overheard" "$1"
}

# is_private: the links of node 4 had all of the main chain and nothing of trade,
# neither its name nor what is in it.
is_private()
{
    [ -f "$work/overheard" ] || return
    signs main >public
    signs trade >private
    same "$(cat public private | wc -l)" 4 "signs of the two chains"
    while read -r id; do
        checks=$((checks + 1))
        overheard "$id" || fail "the tap did not hear $id of main"
    done <public
    while read -r id; do
        checks=$((checks + 1))
        ! overheard "$id" || fail "node4 was told $id of trade"
    done <private
    checks=$((checks + 1))
    ! grep -q trade "$work/overheard" || fail "node4 was told of the name"
}

make_net
bob=$(vtchain key address bob --keys "$net/keys")
sed -i '/^node4 /d
s/^\[governors\]/[channel]\naccess = listed\n\n&/' "$net/chains/trade.ini"
expect 0 vtchain ca init bank --no-password
expect 0 vtchain ca issue node1 node2 --unencrypted-key --out certs
expect 0 vtchain ca issue node3 --organisation Initech --unencrypted-key --out certs
expect 0 vtchain ca issue node4 --organisation Globex --unencrypted-key --out certs
for n in 1 2 3 4; do
    rm -rf "$net/node$n/data" # made with the other parameters
    cp "certs/node$n/node.crt" "certs/node$n/tls.key" "certs/node$n/ca.crt" \
        "$net/node$n"
    sed -i 's/^ca .*/ca = ca.crt/' "$net/node$n/node.ini"
done

# ---- who is not on the list ---------------------------------------------------

# It does not run the chain: no file of it and no line of its log has the name.
sed -i '/^trade /d' "$net/node4/node.ini"
start_node 1
start_node 2
start_node 3
tap # from here on its links are overheard
start_node 4
unset LD_PRELOAD
ready 1 2 3 4
pay
expect 0 as alice vtchain tx send "$bob" 1
is_private
expect 0 vtchain read-policy show trade --node "$(api_of 1)" --json
same "$(json '.access + " " + (.certificates | length | tostring)')" "listed 0" \
    "the channel at first"
stop_node TERM 4
checks=$((checks + 1))
! grep -rq trade "$net/node4" || fail "node4 knows: $(grep -r trade "$net/node4")"

# It found the INI and claims to take part: nobody answers.
echo "trade = ../chains/trade.ini" >>"$net/node4/node.ini"
start_node 4
checks=$((checks + 1))
until_true 30 is_at 4 0 || fail "node4 does not run trade"
hears_nothing "a stranger"
same "$(height_of 4 trade)" 0 "height of a stranger"

# ---- who is let in, and out ---------------------------------------------------

expect 1 as bob vtchain read-policy set trade --certificates node4
has "$err$out" governor
set_channel --certificates node4
follows "by name"
set_channel --certificates ''
hears_nothing "not by name any more"
set_channel --organisations Globex --roles data
follows "by organisation and role"
set_channel --organisations Globex --roles coordinator
hears_nothing "of another role"
set_channel --access open --organisations '' --roles ''
follows "open to all"

# ---- events, each once --------------------------------------------------------

# whole: events in `stream` that came whole: id and data in a line
whole()
{
    awk '/^id: / { id = $2 }
        /^data: / { data = substr($0, 7) }
        /^$/ && data != "" { print id "\t" data; data = "" }' stream
}

# used by until_true
# shellcheck disable=SC2317
has_events()
{
    [ "$(whole | wc -l)" -ge "$1" ]
}

# listen COUNT: take that many events, die, and acknowledge them. Any further
# events stay unacknowledged, so the next listener must get them again.
listen()
{
    : >stream
    curl -sSN "http://$(api_of 1)/events?chain=trade&types=transaction&cursor=shop&from=1&proof=true" \
        >stream 2>curl.err &
    listener=$!
    checks=$((checks + 1))
    until_true 30 has_events "$1" ||
        fail "no $1 events: $(whole | wc -l) $(head -c 300 stream) $(cat curl.err)"
    kill -KILL "$listener"
    wait "$listener" 2>/dev/null
    whole | head -n "$1" >taken
    cut -f 2 taken | jq -r .tx.id >>got
    last=$(tail -n 1 taken | cut -f 1)
    run rpc events.ack "{\"chain\":\"trade\",\"cursor\":\"shop\",\"event\":\"$last\"}"
    same "$(json .result.event)" "$last" "acknowledged"
}

# load for node 2, while the subscriber and its node die
load()
{
    for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16; do
        vtchain tx send "$bob" 1 --chain trade --key alice --keys "$net/keys" \
            --fee 0.001 --node "$(api_of 2)" --json | jq -r .id >>sent
    done
}

sent_before=$(wc -l <sent)
load &
loading=$!
listen 8
listen 1
stop_node KILL 1
start_node 1
ready 1
listen 2
wait "$loading"
same "$(grep -c . sent)" $((sent_before + 16)) "transactions that were sent"
until grep -qxF "$(tail -n 1 sent)" got || [ "$failures" != 0 ]; do
    listen 1
done
same "$(sort got | uniq -d)" "" "events that came twice"
checks=$((checks + 1))
while read -r id; do
    grep -qxF "$id" got || fail "no event of $id"
done <sent

# one of them with what proves it, for somebody who trusts no node
rpc chain.borders '{"chain":"trade"}' | jq .result >borders
tail -n 1 taken | cut -f 2 | jq --slurpfile borders borders \
    --arg id "$(vtchain chain status trade --node "$(api_of 1)" --json |
        jq -r .chain_id)" \
    '{vtchain_proof: 1, chain: "trade", chain_id: $id} + .proof +
        {borders: $borders[0]}' >proof.json
expect 0 vtchain tx verify proof.json --genesis "$net/chains/trade.ini" --json \
    --inclusion-only
same "$(json .id)" "$(tail -n 1 got)" "transaction of the proof"

# ---- one transaction for several channels --------------------------------------

expect 0 as alice vtchain tx send "$bob" 1 --chain trade,main
same "$(json '[.chains[] | .chain + " " + .stage] | join(", ")')" \
    "trade final, main final" "both took it"
expect 1 as alice vtchain tx send "$bob" 1 --chain "trade, none, main"
same "$(json '[.error.chains[] | .stage // .error.code] | join(" ")')" \
    "final not_found final" "two of three took it"
stop_all TERM
finish
