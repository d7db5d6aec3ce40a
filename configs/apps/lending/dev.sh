# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# Publishes the marketplace on a subchain of `vtchain dev --app`, runs setup.sh, and
# adds sample data.
# All people, firms, assets and prices here are invented.
set -eu
chain=lending
market=app/contracts/market
records=app/contracts/records
MONTH_MS=2628000000 DAY_MS=86400000

say() { echo "$*" >&2; }
address() { "$VTCHAIN" key address "$1" --subchain --keys "$APP_KEYS"; }
pick() { python3 -c "import json, sys; answer = json.load(sys.stdin); print($1)"; }

# as KEY COMMAND...
as()
{
    key=$1
    shift
    "$VTCHAIN" "$@" --chain $chain --key "$key" --keys "$APP_KEYS" --quiet --timeout 60s
}

# call KEY METHOD ARGUMENT...
call()
{
    caller=$1
    shift
    as "$caller" contract call $market "$@"
}

copy_source()
{
    cp -Rp "$APP_SOURCE" app
    chmod -R u+w app
    if [ ! -f app/web/kit.js ]; then
        "$VTCHAIN" app new blank --quiet
        cp blank/web/kit.js blank/web/kit.css app/web
    fi
}

publish()
{
    say "building the contracts"
    "$VTCHAIN" contract build $market --quiet &
    building=$!
    "$VTCHAIN" contract build $records --quiet
    name=$(sed -n 's/^name *= *//p' app/app.ini)
    "$VTCHAIN" app prepare --chain $chain --consensus raft --ui "$name" --keys "$APP_KEYS" \
        --timeout 60s
    wait $building
    say "publishing the application"
    as alice app publish app
}

# enrol KEY ROLE: a certificate's name is public, so it is only a number.
enrol()
{
    members=$((members + 1))
    "$VTCHAIN" key new "$1" --no-password --keys "$APP_KEYS" --quiet
    id=$("$VTCHAIN" ca issue member-$members --roles ordinary --ca ca --out certificates \
        --unencrypted-key --password-file password --json | pick 'answer[0]["id"]')
    as alice tx certify certificates/member-$members/node.crt
    as alice certificates grant "$(address "$1")" "$id" --roles "$2,customer"
}

enrol_everybody()
{
    say "certifying the participants"
    (umask 077 && echo "only for this demonstration" >password)
    "$VTCHAIN" ca init members --ca ca --password-file password --quiet
    members=0
    for person in lina wei maria; do enrol $person borrower; done
    for firm in harbour pine; do enrol $firm lender; done
    enrol bureau provider
    enrol auditor auditor
    "$VTCHAIN" key new dealer --no-password --keys "$APP_KEYS" --quiet
}

# deal ASSET QUANTITY LOWEST HIGHEST: the dealer buys and sells at the live rate.
deal()
{
    as dealer exchange sell "$2" "$1" --for RFT --spread 0.1 --price "$3"
    as dealer exchange buy "$2" "$1" --with RFT --spread 0.1 --price "$4"
}

# issue ASSET NAME KEY=AMOUNT...
issue()
{
    symbol=$1
    as alice asset register "$symbol" --name "$2" --decimals 2 --add-to assets.actions
    as alice tx compound assets.actions
    rm assets.actions
    shift 2
    for grant; do
        as alice asset issue "$(address "${grant%=*}")" "${grant#*=}" "$issuer/$symbol" \
            --add-to assets.actions
    done
    as alice tx compound assets.actions
    rm assets.actions
}

id_of() { "$VTCHAIN" asset show "$issuer/$1" --chain $chain --json | pick 'answer["id"]'; }

open_exchange()
{
    say "issuing the assets"
    issuer=$(address alice)
    issue DCNY "Invented yuan" dealer=1000000 harbour=500000 lina=20000 wei=3000 maria=5000
    issue DUSD "Invented dollar" dealer=100000 pine=80000 maria=2000
    issue DGOLD "Invented gram of gold" lina=50 wei=10 maria=50
    yuan=$(id_of DCNY) dollar=$(id_of DUSD) gold=$(id_of DGOLD)
    as alice tx send "$(address dealer)" 400000
    as alice rates feeders "$(address dealer)" --max-age 7d
    echo "RFT=1 $yuan=0.14 $dollar=1" >prices
    # shellcheck disable=SC2046
    as dealer rates feed $(cat prices)
    deal "$yuan" 1000000 0.12 0.16
    deal "$dollar" 100000 0.9 1.1
}

set_up()
{
    APP_SOURCE=$PWD/app APP_CHAIN=$chain APP_OPERATOR=alice APP_CURRENCY=DCNY \
        APP_ASSETS=DUSD,DGOLD sh app/setup.sh
}

# bring ASSET AMOUNT PRICE: moves some of alice's deposit from the main chain to pine.
bring()
{
    "$VTCHAIN" move send "$(address pine)" "$2" --asset "$1" --to-chain $chain \
        --key alice --keys "$APP_KEYS" --quiet --timeout 60s
    id=$("$VTCHAIN" account show "$(address pine)" --chain $chain --json |
        pick "*(one['asset'] for one in answer['balances'] if one['symbol'] == '$1')")
    as dealer exchange buy "$2" "$id" --with RFT --price "$3"
    call alice acceptAsset "$id"
}

attest()
{
    say "storing the credit records"
    cp app/sample/people.csv people.csv
    for person in lina wei maria; do
        sed -i "s/^$person,/$(address $person),/" people.csv
    done
    as alice contract call $records listProvider bureau "Example Credit Bureau (invented)"
    # maria has not used the application yet.
    for person in lina wei harbour pine auditor; do as $person file reader-key publish; done
    for person in lina wei; do as $person contract call $records consent bureau; done
    python3 -B app/provider/provider.py people.csv --records $records --key bureau \
        --chain $chain --keys "$APP_KEYS"
}

# set_rules MONTH GRACE DEFAULT
set_rules()
{
    call alice setRules \
        "{\"rateCap\": 3600, \"lateFee\": 500, \"month\": $1, \"grace\": $2, \"defaultAfter\": $3}"
}

# Amounts among a contract's arguments are in smallest units, and rates in basis points.
lend()
{
    say "making the first loans"
    call harbour publishTerms "Harbour Bank (invented)" 10000000 36 600 1080 100
    call pine publishTerms "Pine Credit (invented)" 5000000 24 500 1560 0

    # Months of a second let this loan run into default while the script goes on.
    set_rules 1000 100 2000
    call wei request 600000 3 2400 $DAY_MS 400000 --value 6.5 --asset "$gold"
    set_rules $MONTH_MS $((3 * DAY_MS)) $((90 * DAY_MS))
    call pine quote 1 1560 0 --value 900 --asset "$dollar"
    call wei accept 1 2400

    call lina request 800000 6 1500 $DAY_MS
    call harbour quote 2 960 50 --value 8000 --asset "$yuan"
    call lina accept 2 1500
    call lina repay 2 900000 --value 9000 --asset "$yuan"

    call lina request 2400000 12 1500 $DAY_MS
    call pine quote 3 1140 0 --value 3500 --asset "$dollar"
    call lina accept 3 1500
    call lina repay 3 500000 --value 5000 --asset "$yuan"

    call lina request 1500000 24 1200 $((30 * DAY_MS))
    call pine quote 4 1260 0 --value 2200 --asset "$dollar"
    call harbour quote 4 1020 100 --value 15000 --asset "$yuan"
}

{
    copy_source
    publish
    enrol_everybody
    open_exchange
    set_up
    if [ -n "${APP_SETTLEMENT:-}" ]; then
        bring LTC 50 80
        bring ETH 2 2400
    fi
    attest
    lend
} >setup.log
say "Import a key from $APP_KEYS into the wallet:"
say "  borrowers lina, wei and maria (who is new); lenders harbour and pine; auditor"
echo "$chain/$name"
