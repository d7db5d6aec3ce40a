#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_slow_block.sh - a real node executes an endless loop once, although its
# consensus plugin asks for the block many times meanwhile, and then goes on.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

if ! command -v wat2wasm >/dev/null || [ ! -f "$VT_TEST_PLUGIN_DIR/wasm.so" ]; then
    echo "needs wat2wasm (Debian: wabt) and the plugin wasm"
    exit 77
fi

echo '(module (memory (export "memory") 1) (func (export "vt_call") (loop (br 0))))' >spin.wat
{
    printf 'VTC1\004wasm'
    head -c 32 /dev/zero
    # The interface is padded to the 64 bytes that its length field says.
    printf '\100\000\000\000%-64s' '{"name":"Spin","methods":[{"name":"spin","params":[]}]}'
    wat2wasm --output=- spin.wat
} >spin.vtc

nodes=1 net_chains=shop=pbft net_vms=wasm
make_net
sed -i '/^retransmit /d; /^mode /d' "$net/chains/shop.ini"
# So short an interval makes this block slow on any machine.
printf '\n[consensus.pbft]\nretransmit = 1ms\n[engine.wasm]\nmode = dynamic\n' \
    >>"$net/chains/shop.ini"
check_calls
start_all
ready 1

# send EXIT-CODE COMMAND...
send()
{
    wanted=$1
    shift
    expect "$wanted" vtchain "$@" --chain shop --key alice --keys "$net/keys" \
        --node "$(api_of 1)" --timeout 60s --json
}

executions()
{
    curl -s "http://$(api_of 1)/metrics" |
        awk '/^vtchain_wasm_interpreted_calls_total/ { sum += $2 } END { print sum + 0 }'
}

send 0 contract deploy spin.vtc
contract=$(json .contract)
before=$(executions)
send 1 contract call "$contract" spin --gas 200000000
same "$(json .error.receipt.code)" run_no_gas "the receipt of the call"
send 0 tx send "$(vtchain key address bob --keys "$net/keys")" 1
same "$(($(executions) - before))" 1 "executions of the call"
no_breach
finish
