#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# usage: devnet.sh VTCHAIN FOLDER NODE PLUGINS PORT
#
# `vtchain dev --settlement` carries this script. It sets custody up with the
# commands of the manual, prints one line of JSON, and runs until SIGTERM.
set -eu
program=$1 dir=$2/settlement keys=$2/keys ltc_port=$5 eth_port=$(($5 + 1))
export VTCHAIN_NODE="$3" ETH_RPC_URL="http://127.0.0.1:$eth_port"
[ -z "$4" ] || export VT_PLUGIN_PATH="$4"
unset VTCHAIN_TOKEN VTCHAIN_TOKEN_FILE VTCHAIN_PASSWORD_FILE
operators="operator1 operator2 operator3"
# The first of anvil's well-known accounts.
payer=0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266
children=
trouble=

# The operators stop first, and the outside nodes then save their blocks.
stop()
{
    # `vtchain dev` answers the error with SIGTERM, which must not end this.
    trap '' HUP INT TERM
    # Without --keep, the log is gone before anybody can read it.
    [ -n "$trouble" ] || trouble=$(grep . "$dir/setup.log" | tail -n 1 | tr -cd ' !#-[]-~')
    printf '{"error": {"message": "%s"}}\n' "$trouble" >&3 2>/dev/null || :
    for pid in $children; do
        kill "$pid" || :
        wait "$pid" || :
    done
}

# start LOG COMMAND...
start()
{
    log=$1.log
    shift
    "$@" >>"$log" 2>&1 3>&- &
    children="$! $children"
}

# await WHAT COMMAND...
await()
{
    what=$1 tries=240
    shift
    until "$@" >/dev/null 2>&1; do
        tries=$((tries - 1))
        # shellcheck disable=SC2086
        if [ $tries = 0 ] || ! kill -0 $children; then
            trouble="no $what; with --keep DIR, the logs stay in DIR/settlement"
            exit 1
        fi
        sleep 0.5
    done
}

as()
{
    key=$1
    shift
    "$program" "$@" --key "$key" --keys "$keys"
}

address() { "$program" key address "$1" --keys "$keys"; }
field() { sed -n "s/^$1  *//p"; }
litecoin() { litecoin-cli -regtest -datadir="$dir" -rpcport="$ltc_port" "$@"; }
has_ether() { "$program" settlement history "$1" --keys "$keys" | grep 'ETH.*credited'; }
has_litecoin() { "$program" settlement history "$1" --keys "$keys" | grep 'LTC.*credited'; }

mine()
{
    trap - EXIT HUP INT TERM
    while litecoin generatetoaddress 1 "$1" >/dev/null; do sleep 2; done
}

start_nodes()
{
    start litecoind litecoind -regtest -datadir="$dir" -rpcport="$ltc_port" -listen=0 \
        -connect=0 -dnsseed=0 -vbparams=mweb:-2:0 -fallbackfee=0.0002 -keypool=20 \
        -mempoolreplacement=1
    start anvil anvil --host 127.0.0.1 --port "$eth_port" --state anvil.json \
        --mixed-mining --block-time 2 --quiet
    await "answer from litecoind" litecoin getblockcount
    await "answer from anvil" cast chain-id
    litecoin loadwallet dev || litecoin createwallet dev
    miner=$(litecoin getnewaddress)
    [ -f ready ] || litecoin generatetoaddress 130 "$miner" >/dev/null
    start miner mine "$miner"
    printf '[settlement.%s]\nurl = http://%s\nhosts = %s\ncookie_file = regtest/.cookie\n' \
        bitcoin "127.0.0.1:$ltc_port" "127.0.0.1:$ltc_port" >litecoin-regtest.ini
    printf '[settlement.%s]\nurl = http://%s\nhosts = %s\n' \
        ethereum "127.0.0.1:$eth_port" "127.0.0.1:$eth_port" >anvil.ini
}

identities()
{
    for name in $operators; do as "$name" settlement key "$1"; done
}

# shellcheck disable=SC2046
make_vaults()
{
    for name in $operators demo-feeder1 demo-feeder2 demo-feeder3 provider; do
        [ -f "$keys/$name.key" ] || "$program" key new "$name" --no-password --keys "$keys"
    done
    as alice settlement network litecoin-regtest
    as alice settlement network anvil
    as alice settlement vault litecoin-regtest 2 $(identities litecoin-regtest)
    for identity in $(identities anvil); do
        cast rpc anvil_setBalance "0x${identity#*:}" 0x56bc75e2d63100000
    done
    as alice settlement vault anvil 2 $(identities anvil) --locator \
        "$(as operator1 settlement deploy anvil 2 $(identities anvil) --ini anvil.ini)"
    as alice settlement asset LTC litecoin-regtest --decimals 8 --min 0.001 \
        --withdrawal-fee 0.0005
    as alice settlement asset ETH anvil --decimals 18 --min 0.001 --withdrawal-fee 0.0003
    as alice rates feeders "$(for n in 1 2 3; do address demo-feeder$n; done | paste -sd,)"
}

start_services()
{
    for n in 1 2 3; do
        for network in litecoin-regtest anvil; do
            start "operator$n" "$program" settlement operate $network --ini $network.ini \
                --every 1s --handover 5s --audit-every 1m --key "operator$n" --keys "$keys"
        done
    done
    # An asset has a quote once the operators have opened it. Rates and
    # markets need that.
    await "check of LTC by the operators" "$program" settlement quote LTC
    await "check of ETH by the operators" "$program" settlement quote ETH
    for n in 1 2 3; do
        start feeders "$program" rates feed BVC=1 LTC=80 ETH=2400 currency:USD=1 currency:CNY=0.14 \
            --every 1m --key "demo-feeder$n" --keys "$keys"
    done
}

# deposit KEY LTC ETH
deposit()
{
    litecoin sendtoaddress "$(as "$1" settlement deposit LTC | field address)" "$2"
    target=$(as "$1" settlement deposit ETH)
    cast send --unlocked --from $payer --value "$3ether" "$(echo "$target" | field address)" \
        'deposit(uint32)' "$(echo "$target" | field memo)"
}

# quote ASSET AMOUNT LOWEST HIGHEST
quote()
{
    as provider exchange sell "$2" "$1" --for BVC --spread 0.2 --price "$3"
    as provider exchange buy "$2" "$1" --with BVC --spread 0.2 --price "$4"
}

make_market()
{
    deposit provider 1000 50
    deposit alice 100 5
    as alice tx send "$(address provider)" 250000
    await "credit of LTC" has_litecoin provider
    await "credit of ETH" has_ether provider
    await "credit of LTC" has_litecoin alice
    await "credit of ETH" has_ether alice
    quote LTC 1000 70 90
    quote ETH 50 2100 2700
}

exec 3>&1
trap stop EXIT
trap exit HUP INT TERM
trap : PIPE
for tool in litecoind litecoin-cli anvil cast; do
    command -v $tool >/dev/null && continue
    trouble="$tool is missing; run 'apt install litecoind', and 'npm install -g @foundry-rs/anvil @foundry-rs/cast'"
    exit 1
done
mkdir -p "$dir"
cd "$dir"
exec >>setup.log 2>&1
start_nodes
[ -f ready ] || make_vaults
start_services
[ -f ready ] || make_market
touch ready
printf '{"litecoin_port": %s, "anvil": "%s", "prices": "demonstration"}\n' "$ltc_port" "$ETH_RPC_URL" >&3
wait
