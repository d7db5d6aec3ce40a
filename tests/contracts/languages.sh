#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# languages.sh - on four nodes, the token of every language passes the shared
# scenario, calls the token of the next language, is upgraded to that language,
# and keeps its balances through a consensus switch. All nodes get the same
# roots, although one of them runs the small tokens as native code.
#
# A language whose tools are missing is left out, and the test then ends as
# skipped if all else passed.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# The tests of C# cover Roslyn, which would take three times as long here.
export VTCHAIN_CSHARP_COMPILER="${VTCHAIN_CSHARP_COMPILER:-mcs}"
languages=
missing=
for language in ${VT_TEST_LANGUAGES:-c rust go java csharp javascript typescript python}; do
    expect 0 vtchain contract new "$language" --language "$language" \
        --template token
    run vtchain contract build "$language" --json
    if [ "$(json .error.code)" = missing_tool ]; then
        missing="$missing $language"
        json .error.message
    else
        same "$code" 0 "building $language: $out"
        languages="$languages $language"
    fi
done
[ -n "$languages" ] || exit 77

# The scenario expects addresses in the order of the accounts' names.
mkdir -p "$XDG_DATA_HOME/vtchain/keys"
for number in 1 2 3; do
    expect 0 vtchain key new "key$number" --no-password --keys unsorted --json
    echo "$(json .address) key$number" >>addresses
done
LC_ALL=C sort -o addresses addresses
set -- alice bob carol
while read -r _ key; do
    cp -p "unsorted/$key.key" "$XDG_DATA_HOME/vtchain/keys/$1.key"
    shift
done <addresses

# Compiling an interpreter takes minutes, so this compiler refuses large modules.
cat >small-cc <<END
#!/bin/sh
for word; do
    case \$word in
    *.c) grep -q '^/. Unit [0-9]* of [1-4] ' "\$word" || exit 1 ;;
    esac
done
exec ${VT_TEST_CC%% *} "\$@"
END
chmod +x small-cc
start_contract_net dynamic dynamic dynamic "precompiled
compiler = $work/small-cc"

# next_of LANGUAGE: the one after it, in a circle.
next_of()
{
    # shellcheck disable=SC2086
    printf '%s\n' $languages $languages | grep -x -A 1 "$1" | sed -n 2p
}

# id_of FOLDER: the SHA-256 of its package.
id_of()
{
    cat "$1"/build/*.vtc | sha256sum | cut -c1-64
}

address_of()
{
    vtchain contract show "$1" --json | jq -r .contract
}

# owns TOKEN OWNER AMOUNT: on every node.
owns()
{
    for node in 1 2 3 4; do
        expect 0 vtchain contract query "$1" balanceOf "$2" --json \
            --node "$(api_of "$node")"
        same "$(json .result)" "$3" "$1 of $2 on node$node"
    done
}

# used by until_true
# shellcheck disable=SC2317
runs_on()
{
    vtchain chain status main --json | jq -e ".engine == \"org.vtchain.$1\""
}

# The token of the last language has been upgraded to C by then.
# shellcheck disable=SC2317
has_run_natively()
{
    vtchain contract call "${languages##* }" transfer carol 1 --key alice &&
        curl -s "http://$(api_of 4)/metrics" |
        grep -E '^vtchain_wasm_precompiled_calls_total.* [1-9]'
}

for language in $languages; do
    echo "== $language passes the scenario"
    expect 0 vtchain contract test "$language" --on-chain --timeout 60s
    has "$out" "6 tests passed"
    expect 0 vtchain contract deploy "$language" 1000 --key alice --timeout 60s
done

for language in $languages; do
    other=$(next_of "$language")
    echo "== $language calls $other, and is upgraded to it"
    expect 0 vtchain contract call "$other" transfer "$(address_of "$language")" \
        70 --key alice
    expect 0 vtchain contract call "$language" recover "$(address_of "$other")" \
        bob 60 --key alice --json
    same "$(json '.events[0] | "\(.contract) \(.fields.amount)"')" \
        "$(address_of "$other") 60" "the callee's event"
    refused 1 InsufficientBalance vtchain contract call "$language" recover \
        "$(address_of "$other")" bob 11 --key alice
done
for language in $languages; do
    expect 0 vtchain contract upgrade "$language" "$(next_of "$language")" \
        --key alice
    expect 0 vtchain contract show "$language" --json
    same "$(json .package)" \
        "$(id_of "$(next_of "$language")")" \
        "the code of the token $language"
done

echo "== from Universal to PBFT"
for notice in 120 240 480; do
    run vtchain chain switch main --to pbft --at "+$notice" --key alice \
        --keys "$net/keys"
    until_true 90 runs_on pbft && break
done
expect 0 runs_on pbft
for language in $languages; do
    expect 0 vtchain contract call "$language" transfer carol 25 --key bob \
        --timeout 60s
done
in_step main
for language in $languages; do
    owns "$language" bob 35
done
same_state main
case "$languages " in
" c "*)
    checks=$((checks + 1))
    until_true 300 has_run_natively || fail "node4 runs no native code"
    in_step main
    same_state main
    ;;
esac

if [ -n "$missing" ] && [ "$failures" = 0 ]; then
    echo "passed without:$missing"
    exit 77
fi
finish
