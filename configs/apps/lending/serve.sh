# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# Runs after dev.sh: renews the invented prices, and plays the credit bureau.
set -eu
set -- --chain lending --keys "$APP_KEYS"
# shellcheck disable=SC2046
"$VTCHAIN" rates feed $(cat prices) --key dealer "$@"
exec python3 -B app/provider/provider.py people.csv --records app/contracts/records \
    --key bureau --every 5 "$@" >/dev/null
