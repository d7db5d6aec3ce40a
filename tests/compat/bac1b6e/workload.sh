# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154
#
# workload.sh - the transactions that rule version 2 adds to ../workload.sh.
# Between them they must pay every gas price that the node has.

# fails KEY ARGUMENT...: a transaction that fails in its block.
fails()
{
    signer=$1
    shift
    expect 1 on_node 1 "$@" --key "$signer" --timeout 60s
    has "$err" 'its fee was charged'
}

# Gas and every fee have a price, so that they all show in the state roots.
set_prices()
{
    while read -r section key value; do
        set_option "$net/main.ini" "$section" "$key" "$value"
    done <<END
chain fee_min 10
chain switch_freeze 32
consensus.pbft window 4
consensus.pbft view_timeout 2m
contracts gas_price 1
contracts block_gas 2000000000
engine.wasm mode dynamic
fees transfer 700
fees asset 5000
fees contract 100000
fees application 200000
fees rent 1000
fees data_reward 10
fees period 30s
END
}

build_contracts()
{
    mkdir sources
    for language in $languages; do
        require vtchain contract new "sources/$language" --language "$language" \
            --template token
    done
    for folder in "$sources"/abi/contract/javascript/tests/everything/ \
        "$sources"/abi/contract/javascript/tests/upgraded/ "$here/trader/"; do
        name=$(basename "$folder")
        cp -R "$folder" "sources/$name"
        chmod -R u+w "sources/$name"
        printf '[contract]\nname = %s\nlanguage = javascript\n' "$name" \
            >"sources/$name/contract.ini"
    done
    for folder in sources/*; do
        require with_real_clock vtchain contract build "$folder"
    done
}

# deploy NAME SOURCE [ARGUMENT...]: sets $deployed, and notes it in contracts/.
deploy()
{
    name=$1
    folder=sources/$2
    shift 2
    transact alice contract deploy "$folder"/build/*.vtc "$@"
    deployed=$(json .contract)
    mkdir -p contracts
    echo "$deployed" >"contracts/$name"
}

send_tokens()
{
    for language in $languages; do
        deploy "$language" "$language" 1000
        transact alice contract call "$deployed" transfer bob 30
        fails bob contract call "$deployed" transfer carol 31 --gas 50000000
        echo "contract query $deployed balanceOf $bob" >>commands
    done
}

send_host_calls()
{
    deploy peer everything
    peer=$deployed
    deploy everything everything
    # The release's own test has a value of every type, and a valid signature.
    steps=$sources/abi/contract/javascript/tests/everything.test
    transact alice contract call "$deployed" keep all \
        "$(sed -n 's/^call all keep [^{]*//p' "$steps")"
    while read -r call; do
        # shellcheck disable=SC2086 # A line holds several arguments.
        transact alice contract call "$deployed" $call
    done <<END
$(sed -n 's/^ask all \(signed .*\) => .*/\1/p' "$steps")
advance all
drop all
fill open 70
sum open
nativeAssets
deposit --value 50
deposit --value 50 --asset BVG
withdraw bob 20 null
forward $peer --value 8
relay $peer well
relay $peer refuse
relay $peer spin
relay $deployed well
people
clock
roles alice
later 1000 false
later 1000 true
digests text
END
    for fault in refuse nothing inject fraction spin; do
        fails alice contract call "$deployed" misbehave "$fault" --gas 5000000
    done
    transact alice contract upgrade "$peer" sources/upgraded/build/upgraded.vtc
    transact alice contract pause "$peer"
    transact alice contract resume "$peer"
    transact alice contract retire "$peer"
    transact alice contract make-immutable "$deployed"
}

send_trades()
{
    transact alice rates feeders "$carol"
    transact carol rates feed BVC=0.5 BVG=0.2
    transact alice exchange sell 10 BVC --for BVG --price 2.5 --id 1
    transact alice exchange sell 50 BVC --for BVG --price 2.6 --id 2
    transact alice exchange sell 10 BVC --for BVG --price 9 --id 3
    transact alice exchange cancel 3
    transact bob exchange buy 12 BVC --with BVG --price 2.6
    transact bob pay "$carol" 2 BVC --with BVG
    for reference in paid cancelled; do
        transact carol invoices create 3 BVC --reference "$reference"
    done
    transact carol invoices create 3 BVC --reference expired --expires 20s
    transact bob invoices pay carol paid --with BVG
    transact carol invoices cancel cancelled

    # One timer fails for lack of funds. The other is still pending at the end.
    deploy trader trader
    transact alice contract call "$deployed" buy 100000000 --value 50 --asset BVG
    transact alice contract call "$deployed" buyLater 1000 900000000000
    transact alice contract call "$deployed" buyLater 86400000 100000000
}

# send_compounds LANGUAGE: one action calls the token in that language.
send_compounds()
{
    transact alice notary add password --note 'Für Tests'
    transact alice sponsor set 100
    transact bob contract call "$(cat contracts/c)" transfer carol 0 --sponsor "$alice"
    transact alice tx send "$bob" 1 --add-to actions
    transact alice contract call "$(cat "contracts/$1")" transfer carol 1 --add-to actions
    transact alice tx compound actions
    transact alice tx send "$bob" 900000000 --add-to actions
    fails alice tx compound actions --gas 5000000
}

# put_file NAME [OPTION...]: hosts files/NAME, and notes its id beside it.
put_file()
{
    name=files/$1
    shift
    transact alice file put "$name" --days 36500 "$@"
    file=$(json .id)
    echo "$file" >"$name.id"
}

send_files()
{
    transact carol data-node add "$net/node1/node.crt"
    eventually 120 answer_is 1 'length == 1' data-node list
    mkdir files
    yes 'This file has two chunks.' | head -c 1100000 >files/public
    echo 'Only alice and bob may read this.' >files/private
    echo 'This file is erased.' >files/erased
    put_file public
    transact bob file rent "$file" --days 1
    transact bob file reader-key publish
    put_file private --private
    transact alice file grant "$file" bob
    put_file erased
    transact alice file erase "$file"
}

send_application()
{
    require vtchain ca issue publisher --roles application --unencrypted-key \
        --valid 4000d --out issued --ca "$net/ca" --password-file password --json
    certificate=$(json '.[0].id')
    transact carol tx certify issued/publisher/node.crt
    transact carol certificates grant "$alice" "$certificate" --roles publisher
    require vtchain app new shop
    sed -i 's/^amount .*/amount = 0.5/; s/^days .*/days = 36500/' shop/app.ini
    transact alice app publish shop
    transact bob app pay shop --count 2 --use-fee 5
    sed -i 's/^version .*/version = 1.1.0/' shop/app.ini
    transact alice app upgrade shop
    transact alice app rollback shop 1.0.0
}

send_custody()
{
    require env PYTHONPATH="$release/client-built/python" "$VT_TEST_PYTHON" \
        "$here/custody.py" "$(api_of 1)" data/vtchain/keys
}

send_import()
{
    require vtchain key new payee --no-password --json
    printf '%s\n' to,amount "$(json .address),100" "$(json .address),200" >payments.csv
    transact alice tx import payments.csv --yes
}
