#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# images.sh - a contract of 10,000 lines costs a call little more than a small one.
#
# Evaluating that much Python takes a while: `make check-images` adds it.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"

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

echo "== the same source gives the same image, and a build leaves no other package"
cp -R plain elsewhere
rm -r elsewhere/build
mkdir elsewhere/build
echo outdated >elsewhere/build/plain.vti
expect 0 vtchain contract build elsewhere
expect 0 cmp plain/build/plain.vtc elsewhere/build/plain.vtc
expect 0 grep -q VTI1 plain/build/plain.vtc
same "$(echo elsewhere/build/plain.*)" elsewhere/build/plain.vtc "the packages"
finish
