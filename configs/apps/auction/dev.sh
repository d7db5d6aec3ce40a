# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# `vtchain dev --app` runs this. It creates the subchain `cars`, publishes the
# application, runs setup.sh, and adds sample data. All people, cars and prices are
# invented.
#
# alice is the operator, bob and carol sell and bid, dave bids, and erin
# provides the exchange with orders.
set -eu
chain=cars
contract=app/contracts/auction

say() { echo "$*" >&3; }
address() { "$VTCHAIN" key address "$1" --subchain --keys "$APP_KEYS"; }
member() { sed -n "s/.*\"$1\": *\"\([^\"]*\)\".*/\1/p" | head -n 1; }

# on CHAIN KEY COMMAND...
on()
{
    where=$1 key=$2
    shift 2
    "$VTCHAIN" "$@" --chain "$where" --key "$key" --keys "$APP_KEYS"
}

as() { on $chain "$@"; }

# call KEY METHOD ARGUMENT...
call()
{
    caller=$1
    shift
    as "$caller" contract call $contract "$@"
}

create_chain()
{
    cat >$chain.ini <<END
[chain]
name           = $chain
parent         = main
rules          = 4
consensus      = pbft
signatures     = schnorr, ed25519
engines        = wasm
genesis_time   = $(date +%s)000
block_interval = 100ms

[contracts]
block_gas = 1000000000

; The packages bring the interpreter as native code. Without them, a production
; node compiles it, which takes minutes of CPU time once.
[engine.wasm]
mode = installed

[economy]
token          = YUAN
token_decimals = 2
token_supply   = 100000000
burn_rate      = 0

[governors]
alice = $(address alice)

[registrars]
alice = $(address alice)

[genesis]
$(for name in alice bob carol dave erin; do echo "$(address $name) = 20000000 YUAN"; done)
END
    nodes=$(cd "$APP_NETWORK" && printf '%s;' node*/ | tr -d /)
    on main alice chain create $chain --genesis $chain.ini --validators "$nodes" --ui "$app"
    "$VTCHAIN" app prepare --chain $chain --keys "$APP_KEYS"
}

copy_source()
{
    cp -R "$APP_SOURCE" app
    chmod -R u+w app
    if [ ! -f app/web/kit.js ]; then
        "$VTCHAIN" app new blank
        cp blank/web/kit.js blank/web/kit.css app/web
    fi
    app=$(sed -n 's/^name *= *//p' app/app.ini)
}

# enrol KEY ROLES NAME
enrol()
{
    id=$("$VTCHAIN" ca issue "$1" --ca ca --roles ordinary --out issued --unencrypted-key --json |
        member id)
    as alice tx certify "issued/$1/node.crt"
    as alice certificates grant "$(address "$1")" "$id" --roles "$2,customer"
    call alice admit "$1" "$3 (invented · 虚构)"
}

# invent SYMBOL AMOUNT: prints the id of a stand-in for an outside asset.
invent()
{
    as alice asset register "$1" --decimals 8 --name "An invented asset" >/dev/null
    for holder in carol dave erin; do
        as alice asset issue "$(address $holder)" "$2" "$(address alice)/$1" --add-to "$1.actions"
    done >/dev/null
    as alice tx compound "$1.actions" >/dev/null
    "$VTCHAIN" asset show "$(address alice)/$1" --chain $chain --json | member id
}

# bring SYMBOL SHARE: prints the id of alice's deposits, moved from the main chain.
bring()
{
    for holder in carol dave erin; do
        on main alice move send "$(address $holder)" "$2" --asset "$1" --to-chain $chain >/dev/null
    done
    "$VTCHAIN" account show "$(address erin)" --chain $chain |
        sed -n "/ $1[@ ]/s/.*\([0-9a-f]\{64\}\).*/\1/p"
}

# offer ASSET AMOUNT HIGHEST LOWEST: erin trades it at 0.2 % from the rate.
offer()
{
    as erin exchange buy "$2" "$1" --with YUAN --spread 0.2 --price "$3"
    as erin exchange sell "$2" "$1" --for YUAN --spread 0.2 --price "$4"
}

open_exchange()
{
    if [ -n "${APP_SETTLEMENT-}" ]; then
        ltc=$(bring LTC 30) eth=$(bring ETH 1.5) ltc_amount=30 eth_amount=1.5
    else
        ltc=$(invent XLTC 2000) eth=$(invent XETH 100) ltc_amount=2000 eth_amount=100
    fi
    APP_SOURCE=$PWD/app APP_CHAIN=$chain APP_OPERATOR=alice APP_ASSETS=$ltc,$eth sh app/setup.sh
    echo "YUAN=1 $ltc=560 $eth=17000" >rates
    as alice rates feeders "$(address erin)" --max-age 1d
    as erin rates feed YUAN=1 "$ltc=560" "$eth=17000"
    offer "$ltc" $ltc_amount 600 500
    offer "$eth" $eth_amount 18000 16000
}

# register VIN OWNER MODEL YEAR KILOMETRES PICTURE...
register()
{
    vin=$1 owner=$2
    car="\"model\": \"$3 (invented · 虚构)\", \"year\": $4, \"kilometres\": $5"
    shift 5
    photos=
    for picture; do
        id=$(as alice file put "app/samples/$picture.svg" --days 365 --json | member id)
        photos="${photos:+$photos, }\"$id\""
    done
    call alice register "$vin" "$owner" "{$car, \"photos\": [$photos]}"
}

# sell KEY VIN CURRENCY UNIT START RESERVE STEP BUY-NOW DAYS: prices count in UNIT.
sell()
{
    call "$1" open "$2" "{\"currency\": \"$3\", \"start\": $(($5 * $4)),
        \"reserve\": $(($6 * $4)), \"step\": $(($7 * $4)), \"buyNow\": $(($8 * $4)),
        \"seconds\": $(($9 * 86400)), \"extension\": 120}"
}

add_cars()
{
    register L0SAMPLE400000001 bob "Heron 2.0" 2022 41000 heron heron-front
    register L0SAMPLE600000002 bob "Ibis City" 2019 87500 ibis
    register L0SAMPLE800000003 carol "Crane 4x4" 2021 63200 crane
    register L0SAMPLEX00000004 bob "Egret GT" 2024 9800 egret
}

hold_auctions()
{
    sell bob L0SAMPLE600000002 YUAN 100 9000 10000 200 14000 1
    call dave bid 1 --value 9000
    call carol bid 1 --value 14000
    sell carol L0SAMPLE800000003 "$eth" 1000000 100 120 5 400 5
    sell bob L0SAMPLE400000001 YUAN 100 12000 15000 500 98000 3
    call carol bid 3 --value 12000
    call dave bid 3 1300000 --value 25 --asset "$ltc"
}

# The commands write to the log, whose end is shown only after a failure.
exec 3>&2 4>&1 >setup.log 2>&1
trap '[ $? = 0 ] || tail -n 5 setup.log >&3' EXIT
copy_source
say "creating the subchain $chain"
create_chain
say "publishing $app"
as alice app publish app
say "certifying invented participants"
"$VTCHAIN" ca init participants --ca ca --no-password
enrol bob seller,bidder "Bob's Motors"
enrol carol seller,bidder "Carol's Cars"
enrol dave bidder Dave
say "opening the exchange"
open_exchange
say "adding invented cars and auctions"
add_cars
hold_auctions
say "import a key from $APP_KEYS into the wallet: alice operates, bob sells, dave bids"
echo "$chain/$app" >&4
