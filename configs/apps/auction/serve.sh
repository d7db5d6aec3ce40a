# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# Keeps the invented rates of dev.sh fresh, because the exchange refuses old ones.
# shellcheck disable=SC2046
exec "$VTCHAIN" rates feed $(cat rates) --every 1h --chain cars --key erin --keys "$APP_KEYS"
