# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# Prepares the published marketplace for customers. It adds no sample data, and can be
# repeated. README.md lists its variables.
set -eu

look() { "$VTCHAIN" "$@" --chain "$APP_CHAIN"; }
act() { look "$@" --key "$APP_OPERATOR" --keys "$APP_KEYS" --quiet --timeout 60s; }
ask() { look contract query "$@" --key "$APP_OPERATOR" --keys "$APP_KEYS" --json; }
member() { grep -o "\"$1\":\"\{0,1\}[^\",}]*" | sed -n '1s/^[^:]*:"\{0,1\}//p'; }
parameter() { "$VTCHAIN" chain params "$APP_CHAIN" | awk -v name="$1" '$1 == name { print $3 }'; }

# describe ASSET: a symbol is first looked for among the operator's assets.
describe()
{
    look asset show "$operator/$1" --json >/dev/null 2>&1 && set -- "$operator/$1"
    look asset show "$1" --json
}

# name_of ASSET: contracts call the token by its symbol, and another asset by its id.
name_of()
{
    if [ "$1" = "$token" ]; then
        echo "$token"
    elif ! describe "$1" | member id | grep .; then
        echo "setup.sh: $APP_CHAIN has no asset $1; register it, or correct the name" >&2
        return 1
    fi
}

# The other application may have done this, and then both share the currency.
issue_currency()
{
    describe "$currency" >/dev/null 2>&1 || act asset register "$currency" --decimals 2
    if [ -n "${APP_SUPPLY:-}" ] && [ "$(describe "$currency" | member supply)" = 0 ]; then
        # An interrupted run may have left its transaction pending.
        act asset issue "$operator" "$APP_SUPPLY" "$operator/$currency" \
            --request-id "supply.$currency"
    fi
}

# fund_timers CONTRACT: fills its balance of the gas asset up to the price of APP_TIMER_GAS.
fund_timers()
{
    gas=$(parameter economy.gas)
    has=$(look account show "$1" --json | grep -o "\"symbol\":\"$gas\"[^}]*" | member amount)
    missing=$(awk -v gas="${APP_TIMER_GAS:-100000000000}" -v has="${has:-0}" \
        -v price="$(parameter contracts.gas_price)" -v places="$(parameter economy.gas_decimals)" \
        'BEGIN { gap = gas * price / 10 ^ places - has; if (gap > 0) printf "%.0f", int(gap) + 1 }')
    [ -z "$missing" ] || act tx send "$1" "$missing" "$gas"
}

# A repetition must not refill the budget, so terms that exist stay.
sponsor()
{
    look sponsor show "$operator" >/dev/null 2>&1 ||
        act sponsor set "${APP_SPONSOR_BUDGET:-100000}" --role customer \
            --account-max "${APP_SPONSOR_ACCOUNT_MAX:-100}"
}

operator=$("$VTCHAIN" key address "$APP_OPERATOR" --keys "$APP_KEYS")
token=$(parameter economy.token)
currency=${APP_CURRENCY:-$token}
market=$APP_SOURCE/contracts/market
records=$APP_SOURCE/contracts/records
market_address=$(look contract show "$market" --json | member contract)
overview=$(ask "$market" overview)

issue_currency
name=$(name_of "$currency")
# Once there is a request, the contract refuses another currency.
if [ "$(echo "$overview" | member requests)" = 0 ] ||
    { [ -n "${APP_CURRENCY:-}" ] && [ "$(echo "$overview" | member currency)" != "$name" ]; }; then
    act contract call "$market" setCurrency "$name" "$(describe "$currency" | member decimals)"
fi
for asset in $(echo "${APP_ASSETS:-}" | tr , ' '); do
    name=$(name_of "$asset")
    ask "$market" overview | grep -q "\"asset\":\"$name\"" ||
        act contract call "$market" acceptAsset "$name"
done
if [ -n "${APP_SCORING:-}" ] && [ "$(echo "$overview" | member scoring)" != "$APP_SCORING" ]; then
    act contract call "$market" setScoring "$APP_SCORING"
fi
[ "$(ask "$records" reader | member result)" = "$market_address" ] ||
    act contract call "$records" setMarket "$market_address"
fund_timers "$market_address"
sponsor
