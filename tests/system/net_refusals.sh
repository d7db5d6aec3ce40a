#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_refusals.sh - a node that must not start says why on one line: damaged
# log, other parameters than the chain's, a folder in use.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

make_net
start_all
ready 1 2 3 4
bob=$(vtchain key address bob --keys "$net/keys")
for _ in 1 2 3; do
    expect 0 vtchain tx send "$bob" 1 --key alice --keys "$net/keys" \
        --node "$(api_of 1)"
done

# used by until_true
# shellcheck disable=SC2317
is_halted()
{
    vtchain chain status trade --node "$(api_of 4)" --json |
        jq -e '.halted and (.halted_why | contains("disk_max in its INI is 4096 bytes"))'
}

# a chain that used up its room halts; the others go on. Its first block may come by
# itself: then the node is never ready.
sed -i 's/^name  .*/&\ndisk_max = 4KiB/' "$net/chains/trade.ini"
stop_node TERM 4
start_node 4
expect 0 vtchain tx send "$bob" 1 --key alice --keys "$net/keys" \
    --chain trade --node "$(api_of 1)"
checks=$((checks + 1))
until_true 30 is_halted || fail "trade goes on beyond disk_max on node4"
expect 0 python3 "$VT_TEST_SRC_DIR/tests/support/openrpc.py" --events \
    "$(api_of 4)" trade halted
expect 0 vtchain tx send "$bob" 1 --key alice --keys "$net/keys" \
    --node "$(api_of 4)"
sed -i '/^disk_max/d' "$net/chains/trade.ini"

# two processes on one folder
expect 1 vtchain node "$net/node1/node.ini"
has "$err" "used by another node"
stop_all TERM

# A check changes nothing, so repairs take a real start.
start_and_stop()
{
    start_node 1
    until_true 60 has_reached 1 main 1 || fail "node1 does not start"
    stop_node TERM 1
}

# after a clean stop the state is read, not made again
expect 0 vtchain node "$net/node1/node.ini" --check
case $err in
*"main: replaying"*) fail "blocks replayed after a clean stop: $err" ;;
esac
# the state store is only a copy: gone, it is made again
rm -rf "$net"/node1/data/main/state-*
expect 0 vtchain node "$net/node1/node.ini" --check
has "$err" "main: replaying blocks 1 to"
start_and_stop

# damaged, it is set aside and made again
for manifest in "$net"/node1/data/main/state-leveldb/MANIFEST-*; do
    printf garbage >"$manifest"
done
expect 0 vtchain node "$net/node1/node.ini" --check
has "$err" "set aside as" "main: replaying blocks 1 to"
start_and_stop
[ -d "$net/node1/data/main/state-leveldb.damaged" ] ||
    fail "the damaged store is not kept"
expect 0 vtchain node "$net/node1/node.ini" --check
case $err in
*"main: replaying"*) fail "blocks replayed again: $err" ;;
esac

# another parameter than the chain was made with
cp -r "$net/chains" chains.kept
sed -i 's/^lane_wait .*/shards = 2/' "$net/chains/main.ini"
run vtchain node "$net/node1/node.ini" --check
[ "$code" != 0 ] || fail "other parameters were taken"
has "$err" "consensus.universal.shards" "ours 2" "chain 0"
cp chains.kept/* "$net/chains/"

# another member's key; the daemon says by its code that no restart mends that
cp "$net/node2/node.key" own.key
cp "$net/node1/node.key" "$net/node2/node.key"
"$VT_TEST_BUILD_DIR/vtchaind" "$net/node2/node.ini" --check >out.txt 2>err.txt
same $? 4 "exit code of vtchaind"
has "$(cat err.txt)" "this node is node2, its key is that of validator node1"
cp own.key "$net/node2/node.key"
sed 's/^listen/lisen/' "$net/node2/node.ini" >"$net/node2/typo.ini"
"$VT_TEST_BUILD_DIR/vtchaind" "$net/node2/typo.ini" >out.txt 2>err.txt
same $? 4 "exit code of vtchaind for a typo"
has "$(cat err.txt)" "lisen" "did you mean"

# one flipped byte in a stored block
log=$(find "$net/node1/data/main" -path '*log-segment*' -type f -size +1k |
    sort | head -n 1)
size=$(find "$log" -printf '%s')
perl -e '
    my ($file, $key) = @ARGV;
    open(my $f, "+<:raw", $file) or die;
    local $/; my $all = <$f>;
    my $at = index($all, pack("H*", $key));
    die "no transaction in the log" if $at < 0;
    seek($f, $at + 3, 0); read($f, my $b, 1);
    seek($f, $at + 3, 0); print $f chr(ord($b) ^ 1);
' "$log" "$(vtchain key show alice --keys "$net/keys" --json |
    jq -r .public_key)" || fail "cannot flip a byte in $log ($size bytes)"
run vtchain node "$net/node1/node.ini" --check
[ "$code" != 0 ] || fail "a flipped byte was not seen"
checks=$((checks + 1))
[ "$(grep -c '^vtchain: ' err.txt)" = 1 ] || fail "not one line: $err"
has "$err" main
finish
