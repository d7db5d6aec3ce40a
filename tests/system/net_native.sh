#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_native.sh - what an operator sees of the compiler of contracts, and that a
# node goes on when it is killed.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

if ! command -v wat2wasm >/dev/null || ! command -v cc >/dev/null ||
    [ ! -f "$VT_TEST_PLUGIN_DIR/wasm.so" ]; then
    echo "needs wat2wasm (Debian: wabt), cc and the plugin wasm"
    exit 77
fi

# package NAME PAGES: writes NAME.wasm and NAME.vtc.
package()
{
    echo "(module (memory (export \"memory\") $2) (func (export \"vt_call\")))" >"$1.wat"
    wat2wasm "$1.wat"
    {
        printf 'VTC1\004wasm'
        head -c 32 /dev/zero
        # The interface is padded to the 96 bytes that its length field says.
        printf '\140\000\000\000%-96s' \
            '{"name":"Idle","methods":[{"name":"init","params":[]},{"name":"rest","params":[]}]}'
        cat "$1.wasm"
    } >"$1.vtc"
}
package first 1
package second 2
package simulated 3

# The compiler waits for a file in its folder, the only one that it can read.
cat >gated-cc <<'END'
#!/bin/sh
until [ -f go ]; do
    [ ! -f die ] || kill -s KILL 0
    sleep 0.1
done
exec cc "$@"
END
chmod +x gated-cc

nodes=1 net_chains=shop=pbft net_vms=wasm
make_net
sed -i '/^mode /d' "$net/chains/shop.ini"
printf '\n[engine.wasm]\nmode = precompiled\ncompiler = %s\n' "$PWD/gated-cc" \
    >>"$net/chains/shop.ini"
start_all
ready 1
VTCHAIN_NODE=$(api_of 1)
export VTCHAIN_NODE
cache=$net/node1/data/native/wasm

send()
{
    expect 0 vtchain contract "$@" --chain shop --key alice --keys "$net/keys" \
        --timeout 60s --json
}

# shellcheck disable=SC2317
compiler_is()
{
    vtchain status --json | jq -e ".chains[] | select(.name == \"shop\") | .compiler | $1"
}

# compile NAME SIGN: runs the contract, and leaves a file for its compiler.
compile()
{
    send deploy "$1.vtc"
    contract=$(json .contract)
    send call "$contract" rest
    expect 0 until_true 120 compiler_is '.units == 1'
    expect 0 vtchain status
    has "$out" 'shop: compiling to native code, 0 of 1 units are done'
    expect 0 vtchain doctor --json
    same "$(json 'any(.findings[]; .cause == "compiling")')" true "doctor's finding"
    for folder in "$cache"/build-*; do
        : >"$folder/$2"
    done
}

# The estimate of gas runs the code, which must not start the compiler.
send upload simulated.vtc
send deploy simulated.vtc --dry-run
has "$(curl -s "http://$VTCHAIN_NODE/metrics")" 'interpreted_calls_total{chain="shop"} 1'
compile first go
expect 0 until_true 120 compiler_is '.compiled == 1 and .units == 0'
has "$(cat "$net/node1/node.log")" "compiled module $(sha256sum first.wasm | cut -c 1-16)"

# Libraries for installing have the names that a node looks for.
expect 0 "$VT_TEST_BUILD_DIR/plugins/engine/wasm/compile_runtimes" "$PWD/installed" \
    cc 1 512 first.wasm
same "$out" "$(ls "$cache")" "the name of the library"

compile second die
expect 0 until_true 120 compiler_is '.failures == 1 and .compiled == 1'
send call "$contract" rest
expect 0 vtchain doctor --json
same "$(json 'any(.findings[]; .cause == "not_compiled")')" true "doctor's finding"
finish
