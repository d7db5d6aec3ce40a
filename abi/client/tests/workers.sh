#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# workers.sh [ORDERS [SEED [LANGUAGE...]]] - workers that share a key pay each
# order once, although they are killed and their nodes lag and restart. The
# defaults are the cheap run of `make check`.
orders=${1:-150} seed=${2:-1}
caller_home=${HOME:-}
# shellcheck source=abi/client/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/tests/lib.sh"

if [ $# -gt 2 ]; then shift 2; else set -- c python; fi
for language; do
    shift
    set -- "$@" "$work/$language"
    HOME=$caller_home TMPDIR=$work VT_ADAPTER_LAUNCHER=$work/$language \
        "$clients/$language/tests/scenario.sh"
done
"$python" "$clients/tests/workers.py" "$orders" "$seed" "$@"
