#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# storage.sh [SEEDS] - do stored collections give the same results as those in memory?
export VTCHAIN_CSHARP_OPTIMIZE="${VTCHAIN_CSHARP_OPTIMIZE:--O0}"
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

cp -R "$sdk/tests/storage" "$tmp"
chmod -R u+w "$tmp"
for seed in $(seq "${1:-20}"); do
    printf 'test seed %s\ndeploy bank\n' "$seed"
    printf "call bank compare $seed %s\n" 0 1 2 3
done >"$tmp/storage/random.test"
"$vtchain" contract test "$tmp/storage"
