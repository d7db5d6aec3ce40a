# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154,SC2034
#
# backup_lib.sh - helpers for the tests of `backup` and `db`.

# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

ini=$net/node1/node.ini
data=$net/node1/data

# pay_many N COUNT: that many payments of 1 from alice to bob, through node N.
pay_many()
{
    imports=$((${imports:-0} + 1))
    {
        echo to,amount,memo
        seq "$2" | sed "s/^/$bob,1,import $imports row /"
    } >"payments$imports.csv"
    on_node "$1" tx import "payments$imports.csv" --key alice --yes
}

# flip FILE OFFSET: inverts one byte.
flip()
{
    byte=$(od -An -tu1 -j "$2" -N1 "$1")
    printf '%b' "\\0$(printf %o $((255 - byte)))" |
        dd of="$1" bs=1 seek="$2" conv=notrunc 2>/dev/null
}

# flip_text FILE TEXT: damages each place where the file has that text.
flip_text()
{
    grep -aboF "$2" "$1" | cut -d: -f1 >offsets
    [ -s offsets ] || fail "no '$2' in $1"
    while read -r offset; do
        flip "$1" "$offset"
    done <offsets
}

# The last block and state root of each chain, from `db check` or `backup verify`.
contents()
{
    json '[.chains[] | [.name, .height, .block, .state_root]] | sort | tojson'
}

# holds CONTENTS ARGUMENTS...
holds()
{
    wanted_contents=$1
    shift
    expect 0 vtchain "$@" --json
    same "$(contents)" "$wanted_contents" "$*"
}
