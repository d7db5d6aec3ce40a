#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# storage.sh [SEEDS] - do stored collections give the same results as those in memory?
# shellcheck source=abi/contract/java/tests/lib.sh
. "$(dirname "$0")/lib.sh"

cp -R "$sdk/tests/storage" "$work"
chmod -R u+w "$work"
for seed in $(seq "${1:-20}"); do
    printf 'test seed %s\ndeploy bank\n' "$seed"
    printf "call bank compare $seed %s\n" 0 1 2 3
done >"$work/storage/random.test"
"$vtchain" contract test "$work/storage"
