#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_trust.sh - nodes load only what trusted publishers signed, chains only run
# on plugins of the publishers they name; whatever is refused, the other chains
# go on. Publishers: house for all plugins but that of the chain trade, which is
# acme's; mallory has signed that one, too.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

make_net

# ---- plugins, signed ---------------------------------------------------------

# sign DIR PUBLISHER STEM...: copies of these plugins, signed, in DIR
sign()
{
    to=$1
    publisher=$2
    shift 2
    mkdir -p "$to"
    for stem; do
        [ -f "$to/$stem.so" ] || cp "$VT_TEST_PLUGIN_DIR/$stem.so" "$to"
        expect 0 vtchain plugin sign "$to/$stem.so" --key "$publisher.key"
    done
}

for publisher in house acme mallory; do
    expect 0 vtchain plugin publisher "$publisher" --no-password --json
done
key=$(vtchain plugin publisher acme --no-password --json | jq -r '.[0].key')
sign good house universal leveldb segment schnorr ed25519
sign good acme pbft
sign stolen mallory pbft
cp -r good other
printf x >>other/segment.so # another build
sign other house segment

cat >>"$net/chains/trade.ini" <<END

[publishers]
org.vtchain.pbft = $key 1..2
org.vtchain.schnorr = any 1
org.vtchain.ed25519 = any 1
org.vtchain.leveldb = any 1
org.vtchain.segment = any 1
END
for n in 1 2 3 4; do
    rm -r "$net/node$n/data" # the chains begin anew, by these rules
    cp -r good "$net/node$n/plugins"
    sed -i -e 's/^path = .*/path = plugins\ntrusted = trusted/' \
        -e 's/^signature = .*/signature = enforce/' -e '/^scratch =/d' \
        "$net/node$n/node.ini"
    for publisher in house acme mallory; do
        vtchain plugin trust add "$publisher.pub" \
            --trusted "$net/node$n/trusted" >/dev/null
    done
done
cp other/* "$net/node3/plugins"
cp stolen/* "$net/node4/plugins"

# ---- a plugin of somebody the chain does not name ------------------------------

# why N WORDS...: node N says why trade does not run there, and runs main
why()
{
    n=$1
    shift
    checks=$((checks + 1))
    until_true 30 vtchain chain status main --node "$(api_of "$n")" ||
        fail "node$n does not run: $(tail -n 3 "$net/node$n/node.log")"
    expect 0 vtchain status --node "$(api_of "$n")" --json
    same "$(json '[.chains[].name] | join(" ")')" main "chains of node$n"
    has "$(json .reason)" "chain trade does not run here: " "$@"
    expect 1 vtchain account rotate --to bob --key carol --all-chains \
        --node "$(api_of "$n")"
    has "$err" "would keep the old key"
}

# final CHAIN N: a transfer there is final on node N
final()
{
    expect 0 vtchain tx send "$(vtchain key address bob --keys "$net/keys")" 1 \
        --key alice --keys "$net/keys" --chain "$1" --node "$(api_of "$2")"
}

start_all
ready 1 2 3
why 4 "only from the publisher with key $(printf %.16s "$key")" mallory
final trade 1
final main 4

# ---- who runs what -------------------------------------------------------------

# used by until_true
# shellcheck disable=SC2317
audit()
{
    vtchain status --plugins --node "$(api_of 1)" --json | jq -e "$1"
}
# nodeN of the rows that differ; node4 does not run trade, so tells no engine
checks=$((checks + 2))
until_true 10 audit '[.[] | select(.differs) | .node + " " + .id] ==
    ["node3 org.vtchain.segment"]' || fail "the audit: $(audit .)"
until_true 10 audit '[.[] | select(.id == "org.vtchain.pbft") |
    .node + " " + .publisher] == ["node1 acme", "node2 acme", "node3 acme"]' ||
    fail "who runs pbft: $(audit .)"
expect 0 vtchain status --plugins --node "$(api_of 1)"
has "$out" DIFFERS node3 acme house
has "$err" "1 plugin files differ"

# ---- a publisher is revoked while his plugin runs -------------------------------

expect 0 vtchain plugin trust revoke acme --trusted "$net/node1/trusted"
# shellcheck disable=SC2317
is_told()
{
    vtchain status --node "$(api_of 1)" | grep 'plugin.*acme is revoked' &&
        grep 'acme is revoked.*is not loaded again' "$net/node1/node.log" &&
        curl -s "http://$(api_of 1)/metrics" |
        grep 'plugin_distrusted{plugin="pbft"} 1'
}
checks=$((checks + 1))
until_true 5 is_told || fail "the revocation was not told"
final trade 1

# ---- the next start --------------------------------------------------------------

stop_node TERM 1
stop_node TERM 2
stop_node TERM 3
printf X | dd of="$net/node2/plugins/pbft.so" bs=1 seek=70000 conv=notrunc \
    2>/dev/null
rm "$net/node3/plugins/pbft.plugin"
start_node 1
start_node 2
start_node 3
why 1 "pbft.so: signature: " "acme is revoked"
why 2 "pbft.so: signature: " "not the file its manifest was made for"
why 3 "pbft.so: signature: " "no signed manifest beside it"
final main 1

# ---- a publisher's certificate expires -------------------------------------------

# used by until_true, because on a slow machine it may expire before it is added
# shellcheck disable=SC2317
trust_briefly()
{
    vtchain plugin publisher brief --no-password --valid 2s &&
        vtchain plugin trust add brief.pub --trusted brief &&
        vtchain plugin trust add brief.pub --trusted "$net/node3/trusted"
}

expect 0 vtchain plugin publisher brief --no-password
sign short brief pbft
expect 0 vtchain plugin trust add brief.pub --trusted brief
expect 0 vtchain plugin verify short/pbft.so --trusted brief
has "$out" "ok, signed by brief"
until_true 30 trust_briefly
cp short/* "$net/node3/plugins"
stop_node TERM 3
until_true 30 sh -c '! vtchain plugin verify short/pbft.so --trusted brief'
expect 1 vtchain plugin verify short/pbft.so --trusted brief
has "$err" "publisher brief expired on" "get a new brief.pub"
start_node 3
why 3 "pbft.so: signature: publisher brief expired on"
# the same key for longer: what it signed is good again
expect 0 vtchain plugin publisher brief --no-password
expect 0 vtchain plugin trust add brief.pub --trusted brief
expect 0 vtchain plugin verify short/pbft.so --trusted brief
stop_all TERM

# what ends a node is named, whatever was refused before
sed -i '/^trade *=/a other = nowhere.ini' "$net/node3/node.ini"
expect 1 vtchain node "$net/node3/node.ini"
has "$err" nowhere.ini

# nothing left to run: the node says so and ends
rm -r "$net/node4/trusted"
expect 1 vtchain node "$net/node4/node.ini"
has "$err" "signature: " "publisher house is not trusted here"
finish
