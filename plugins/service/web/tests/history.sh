#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Prepares histories that together have every kind of transaction, and runs
# ui/tests/history.test.ts on them. Use `make check-pages-history`.
# shellcheck source=plugins/service/web/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/web/tests/lib.sh"
top=$VT_TEST_SRC_DIR
blocks=$VT_TEST_BUILD_DIR/tests/compat/blocks

# compile_vm NAME ARGUMENT...: a node needs the histories' virtual machines as plugins.
compile_vm()
{
    name=$1
    shift
    # shellcheck disable=SC2086 # The compiler may be two words.
    $VT_TEST_CC -shared -fPIC -I"$top/abi" -Wl,-z,now,-z,nodelete -o "plugins/$name.so" "$@"
    chmod 755 plugins "plugins/$name.so"
}

# store NAME FILE...: puts the chains of one simulation into the logs of a node.
store()
{
    folder=$PWD/histories/$1
    shift
    for file; do
        chain=${file##*-}
        chain=${chain%.blocks}
        mkdir -p "$folder/data/$chain"
        # The file begins with the length of the chain's INI, which keeps its log in memory.
        tail -c +5 "$file" | head -c $(($(od -An -tu4 -N4 --endian=little "$file"))) |
            sed 's/^log_storage = .*/log_storage = segment/' >"$folder/$chain.ini"
        "$blocks" store "$file" "$folder/$chain.ini" "$folder/data/$chain" >log 2>&1 ||
            { cat log; exit 1; }
    done
}

# simulate NAME SEED STEPS GENERATORS: the stored histories lack the kinds of rule version 4.
simulate()
{
    "$blocks" record "$4" "$2" "$3" >log 2>&1 || { cat log; exit 1; }
    store "$1" ./*.blocks
    rm ./*.blocks
}

mkdir plugins histories
for vm in relay checker; do
    compile_vm $vm "$top/core/modules/contracts/sim/${vm}_vm.c" \
        "-Dvt_${vm}_plugin=${vm}_LTX_vt_plugin_v1" -I"$top/core" -I"$top/core/tools" \
        -I"$VT_TEST_BUILD_DIR/core/generated" -I"$top/core/generated" \
        -I"$VT_TEST_BUILD_DIR/packaging/autotools"
done

tar -xf "$top/tests/compat/bac1b6e.tar.xz" forth net/main.ini net/node1/data/main
compile_vm forth forth/*.c
mkdir -p histories/bac1b6e/data
mv net/main.ini histories/bac1b6e
mv net/node1/data/main histories/bac1b6e/data

# The other runs add no kind.
tar -xf "$top/tests/compat/rules3.tar.xz" simulated
for run in 1 2 3 6 15 16 17 18; do
    store "rules3-$run" "simulated/$run"-*.blocks
done

# If a changed generator loses a kind, the test names it. Another seed then brings it back.
simulate moves 1 12 +move-onward
simulate refunds 5 16 +move-onward,+move-in,+ask-refunds
simulate relays 105 12 +bundle-next,+pay-twice,+name-sponsored,+pay-when-revoked
simulate debts 104 2 +undo-spent-deposit
simulate prepaid 103 12 +pay-app,+refund-app

VT_HISTORY=$PWD "$web/tests/browser.sh" history
