#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# images.sh - a contract of 10,000 lines costs a call little more than a small one,
# and a chain gets images only once it has rule version 3.
#
# Evaluating that much Python takes a while: `make check-images` adds it.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# counter calls these two by name.
# shellcheck disable=SC2317
rule_javascript()
{
    cat <<END
export function rule$1(customer, amount, days) {
  if (days <= 0n || days > ${1}n + 360n) {
    throw new RangeError(\`a term of \${days} days is not offered\`);
  }
  const fee = (amount * ${1}n * days) / 3600000n;
  if (amount + fee > 1000000n) {
    throw new RangeError(\`limit $1 of \${customer} is used up\`);
  }
  return { customer, fee, total: amount + fee };
}
END
}

# shellcheck disable=SC2317
rule_python()
{
    cat <<END

def rule$1(customer: str, amount: int, days: int) -> dict:
    """Applies tariff $1."""
    if days <= 0 or days > $1 + 360:
        raise ValueError(f"a term of {days} days is not offered")
    fee = amount * $1 * days // 3600000
    if amount + fee > 1000000:
        raise ValueError(f"limit $1 of {customer} is used up")
    total = amount + fee
    return {"customer": customer, "fee": fee, "total": total}
END
}

# counter FOLDER LANGUAGE RULES: the template, and ten lines for each rule.
counter()
{
    expect 0 vtchain contract new "$1" --language "$2"
    source=$(echo "$1"/contract.[jp][sy])
    for number in $(seq "$3"); do
        "rule_$2" "$number"
    done >>"$source"
    printf '%s\n' 'deploy c' 'call c add 5 => 5' 'call c add 2 => 7' >"$1/contract.test"
}

# measure FOLDER: sets $deployment and $call to their gas.
measure()
{
    expect 0 vtchain contract test "$1" "$1/contract.test" --json
    deployment=$(json '.tests[0].steps[0].gas_used')
    call=$(json '.tests[0].steps[2].gas_used')
    echo "$1: deployment $deployment, call $call"
}

build_vault
for language in ${VT_TEST_LANGUAGES:-javascript}; do
    case $language in
    javascript) limit=300000 percent=108 ;;
    python) limit=1200000 percent=102 ;;
    *) continue ;;
    esac
    echo "== 10,000 lines of $language"
    counter "small-$language" "$language" 0
    counter "large-$language" "$language" 1000
    measure "small-$language"
    small=$call
    measure "large-$language"
    # The contract's own objects share fewer blocks with each other.
    expect 0 test "$call" -le $((small * percent / 100))
    expect 0 test "$call" -le "$limit"
    expect 0 test "$deployment" -le 500000000
done

echo "== a call pays for no check that it does not need"
counter plain javascript 0
measure plain
small=$call
counter checked javascript 0
cat >>checked/contract.js <<'END'
const fees = new Map([['low', 1n]]);
export const fee = async (kind) => fees.get(kind);
END
measure checked
# Running the checks for promises and variables would add more than 25 %.
expect 0 test "$call" -le $((small * 108 / 100))

echo "== a chain with rule version 2 gets the source"
counter shop javascript 0
net_vms=wasm
start_single_node 2
set -- --key alice --timeout 60s --json

expect 0 vtchain contract build shop --json
source_id=$(json .package) image_id=$(json .image_package)
same "$(sha256sum <shop/build/shop.vti | cut -c1-64)" "$image_id" "the image"
refused 4 "needs rule version 3" vtchain contract deploy shop/build/shop.vti --key alice
expect 0 vtchain contract deploy shop "$@"
expect 0 vtchain contract verify shop shop --json
same "$(json .package)" "$source_id" "the package under version 2"
expect 0 vtchain contract call shop add 1 "$@"
expect 0 vtchain contract call shop add 1 "$@"
before=$(json .gas_used)
if [ -d small-python ]; then
    expect 0 vtchain contract deploy small-python/build/small_python.vtc "$@"
    expect 0 vtchain contract deploy small-python "$@"
    expect 0 grep -q micropython small-python/build/tools
    expect 0 vtchain contract call small-python add 1 "$@"
fi

# used by until_true
# shellcheck disable=SC2317
has_version_3()
{
    vtchain chain status main --json | jq -e '.rules == 3'
}

echo "== after the upgrade it costs the same, and can become an image"
expect 0 vtchain chain upgrade main --rules 3 --key alice
until_true 120 has_version_3 || fail "the chain keeps rule version 2"
expect 0 vtchain contract call shop add 1 "$@"
same "$(json '"\(.result) \(.gas_used)"')" "3 $before" "the call"
expect 0 vtchain contract upgrade shop shop "$@"
expect 0 vtchain contract call shop add 1 "$@"
same "$(json .result)" 4 "the call of the image"
if [ -d small-python ]; then
    expect 0 vtchain contract upgrade small-python small-python "$@"
    expect 0 grep -q cpython small-python/build/tools
    expect 0 vtchain contract call small-python add 1 "$@"
    same "$(json .result)" 2 "the call on CPython"
fi
cp -R shop elsewhere
rm -r elsewhere/build
expect 0 vtchain contract verify shop elsewhere --json
same "$(json .package)" "$image_id" "the package under version 3"
finish
