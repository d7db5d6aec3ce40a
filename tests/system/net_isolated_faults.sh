#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_isolated_faults.sh - engines in processes of their own crash, loop, eat all
# memory, answer nonsense and look at files, on one node that runs other chains,
# too. Each loss is one line of the log; the engine starts again a few times, then
# its chain halts and says why. The node and the other chains go on.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

if grep -q '^#define VT_SANITIZER' \
    "$VT_TEST_BUILD_DIR/packaging/autotools/config.h"; then
    echo "a sanitizer's processes end otherwise and have no limit of memory"
    exit 77
fi

faults='crash loop eat garbage spy'

# plant NAME: the small engine with this fault, as a plugin of that name
plant()
{
    mkdir -p plugins "source-$1"
    cp "$VT_TEST_SRC_DIR"/tests/conformance/faults/ring*.[ch] \
        "$VT_TEST_SRC_DIR/tests/system/engine_faults.c" "source-$1/"
    sed -i -e "s/VT_PLUGIN_DEFINE(ring)/VT_PLUGIN_DEFINE($1)/" \
        -e "s/\.name = \"ring\"/.name = \"$1\"/" "source-$1/ring.c"
    $VT_TEST_CC -std=c11 -O1 -shared -fPIC -fvisibility=hidden -w -D_GNU_SOURCE \
        -DFAULT_AT_WORK "-DFAULT_$(echo "$1" | tr '[:lower:]' '[:upper:]')" \
        -I"$VT_TEST_SRC_DIR/abi" "source-$1"/*.c -Wl,-z,now,-z,nodelete \
        -o "plugins/$1.so" || fail "cannot compile $1"
}

nodes=1
net_chains=
for name in $faults; do
    plant "$name"
    net_chains="$net_chains${net_chains:+,}$name=raft"
done
cp "$VT_TEST_PLUGIN_DIR"/*.so plugins/
chmod 755 plugins/*.so
make_net
sed -i "s|^path .*|path = $work/plugins|" "$net/node1/node.ini"
for name in $faults; do
    sed -i -e "s/^consensus .*/consensus = $name\nisolation = process\nisolation_memory = 64MiB/" \
        -e '/^\[consensus.raft\]/,/^$/d' "$net/chains/$name.ini"
done
rm -rf "$net/node1/data"
sed -i 's/^isolation .*/&\nisolation_timeout = 200ms/' "$net/chains/loop.ini"
start_all
ready 1
bob=$(vtchain key address bob --keys "$net/keys")

# pay CHAIN SECONDS
pay()
{
    fee=0
    [ "$1" != trade ] || fee=0.001
    run vtchain tx send "$bob" 1 --chain "$1" --key alice --fee "$fee" \
        --keys "$net/keys" --node "$(api_of 1)" --timeout "$2s" --json
}

for name in $faults; do
    for i in 1 2; do
        pay "$name" 10
        same "$code" 0 "transfer $i on $name: $out$err"
    done
done

# used by until_true
# shellcheck disable=SC2317
has_halted()
{
    vtchain chain status "$1" --node "$(api_of 1)" --json | jq -e .halted
}

# says NAME WORDS: lost seven times with this reason, each time in one line
says()
{
    checks=$((checks + 1))
    until_true 20 has_halted "$1" || fail "$1 goes on"
    why=$(vtchain chain status "$1" --node "$(api_of 1)" --json |
        jq -r .halted_why)
    has "$why" "its engine was started again 6 times" "$2"
    same "$(grep -c " chain: $1: at height [12] its engine $2" "$net/node1/node.log")" \
        6 "lines about $1"
    same "$(grep -c "error chain: $1 is halted" "$net/node1/node.log")" 1 \
        "reports that $1 is halted"
    pay "$1" 1
    [ "$code" != 0 ] || fail "$1 is halted and takes a transfer"
}
says crash 'crashed: it touched memory that is not its own'
pay main 10
same "$code" 0 "a transfer on main: $out$err"
says loop 'gave no answer within 200 ms'
says eat 'used up its memory, 64 MiB'
says garbage 'answered nonsense'
says spy 'asked the system for something it may not'

# all else is as before
for i in 1 2 3; do
    for name in main trade; do
        pay "$name" 10
        same "$code" 0 "a transfer on $name: $out$err"
    done
done
same "$(pgrep -P "$(pid_of 1)" | wc -l)" 0 "processes of engines that are lost"
stop_node TERM 1
same "$node_code" 0 "exit code of the node"

# inside of the node it ends all of it, and it says whose fault that was
sed -i 's/^isolation .*= process/isolation = none/' "$net/chains/crash.ini"
rm -r "$net/node1/data/crash" "$net"/node1/node.key.votes/crash-*
for name in ${faults#crash}; do
    sed -i "/^$name *=/d" "$net/node1/node.ini"
done
start_node 1
ready 1
for i in 1 2 3; do
    pay crash 3
done
wait "$(pid_of 1)"
same $? 139 "exit code of a node that crashed"
eval "pid_1=" # stop_node's
has "$(grep -a '^fatal' "$net/node1/node.log")" "SIGSEGV" "in the plugin crash" \
    vt-crash

# A joined subchain that halts is a problem, but leaves the node ready.
sed -i '/^crash *=/d' "$net/node1/node.ini"
mkdir -p "$net/node1/data/subchains"
sed 's/^isolation = none/isolation = process/' "$net/chains/crash.ini" \
    >"$net/node1/data/subchains/crash.ini"
rm "$net"/node1/node.key.votes/crash-*
start_node 1
until_true 60 vtchain chain status crash --node "$(api_of 1)" || fail "crash is not joined"
for i in 1 2 3; do pay crash 3; done
until_true 60 has_halted crash || fail "crash goes on"
ready 1
expect 0 vtchain status --node "$(api_of 1)"
has "$out" "crash: halted: "
expect 1 vtchain doctor --node "$(api_of 1)"
has "$out$err" "halted: "
stop_node TERM 1
finish
