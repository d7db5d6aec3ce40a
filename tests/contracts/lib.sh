# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154,SC2034
#
# lib.sh - what the tests of contracts share; sourced, not run.

# Compilers find their own files through the caller's home and caches.
: "${XDG_CACHE_HOME:=$HOME/.cache}" "${RUSTUP_HOME:=$HOME/.rustup}"
export XDG_CACHE_HOME RUSTUP_HOME
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
unset VTCHAIN_SDK_DIR VTCHAIN_RUNTIME_DIR

# build_vault: copies the test contract to the folder vault and builds it. Skips
# the test if JavaScript's runtime is missing.
build_vault()
{
    cp -R "$VT_TEST_SRC_DIR/tests/contracts/vault" vault
    chmod -R u+w vault
    run vtchain contract build vault --json
    if [ "$(json .error.code)" = missing_tool ]; then
        json .error.message
        exit 77
    fi
    same "$code" 0 "building the vault: $out"
}

# start_contract_net MODE...: one node for each mode of the VM. The first node
# becomes the default. Needs net_lib.sh.
start_contract_net()
{
    nodes=$#
    net_vms=wasm
    make_net
    number=0
    for mode; do
        number=$((number + 1))
        cp "$net/chains/main.ini" "$net/node$number/main.ini"
        printf '\n[engine.wasm]\nmode = %s\n' "$mode" >>"$net/node$number/main.ini"
        sed -i 's/^main = .*/main = main.ini/' "$net/node$number/node.ini"
    done
    printf '\n[engine.wasm]\nmode = dynamic\n' >>"$net/chains/trade.ini"
    VTCHAIN_NODE=$(api_of 1)
    export VTCHAIN_NODE
    start_all
    # shellcheck disable=SC2046
    ready $(seq "$nodes")
}

# refused CODE WORDS COMMAND...: the command fails with these words.
refused()
{
    refusal=$1 reason=$2
    shift 2
    expect "$refusal" "$@"
    has "$err" "$reason"
}

# make_indexed_net: one node, not yet started, with a SQLite index and the web
# service at $explorer. Its keys become the user's. Needs net_lib.sh.
make_indexed_net()
{
    for plugin in sql web; do
        [ -f "$VT_TEST_PLUGIN_DIR/$plugin.so" ] || exit 77
    done
    nodes=1
    net_vms=wasm
    make_net
    ini=$net/node1/node.ini
    port=$((${api_1##*:} + 1))
    explorer=127.0.0.1:$port
    mkdir -p pages "$XDG_DATA_HOME/vtchain/keys"
    cp -p "$net"/keys/*.key "$XDG_DATA_HOME/vtchain/keys"
    cat >>"$ini" <<END
[services]
index = sql
web = web
[service.web]
listen = $explorer
wallet_listen = 127.0.0.1:$((port + 1))
nodes = http://$api_1
events = halted
pages = $work/pages
END
    VTCHAIN_NODE=$api_1
    export VTCHAIN_NODE
}
