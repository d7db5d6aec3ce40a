#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# contracts.sh [SEED [COUNT]] - the contracts compile without a warning, pass their
# scenarios, and agree with an independent model in random histories.
sdk=$VT_TEST_SRC_DIR/abi/contract/java
# shellcheck source=abi/contract/java/tests/lib.sh
. "$sdk/tests/lib.sh"
need python3
export VT_PLUGIN_PATH="$VT_TEST_PLUGIN_DIR"
unset VTCHAIN_SDK_DIR

cd "$work"
cp -R "$VT_TEST_SRC_DIR/configs/apps/lending/." .
chmod -R u+w .
for contract in records market; do
    run_javac -Xlint:-serial -cp "$classes/sdk" -d lint contracts/$contract/*.java
done
awk 'length > 100 { print FILENAME ":" FNR ": longer than 100 columns"; long = 1 }
     END { exit long }' contracts/*/*.java

if ! "$vtchain" contract build contracts/scoring --json >built.json; then
    cat built.json
    grep -q missing_tool built.json && exit 77
    exit 1
fi
python3 -B tests/histories.py "${1:-1}" "${2:-4}" >tests/histories.test
"$vtchain" contract test contracts/scoring
"$vtchain" contract test contracts/records
"$vtchain" contract test contracts/market contracts/market/market.test tests/histories.test
