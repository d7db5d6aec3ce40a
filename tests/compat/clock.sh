# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# clock.sh - keeps the fixtures usable in any year; sourced before lib.sh.

# Nodes accept certificates of at most 11 years, so the fixture's expire in 2034.
# From that year on, the test runs with its clock set back.
years_past=$(($(date +%Y) - 2033))
if [ "$years_past" -gt 0 ] && [ -z "${FAKETIME:-}" ]; then
    export FAKETIME_FORCE_MONOTONIC_FIX=0
    exec faketime -m --exclude-monotonic -f "-${years_past}y" "$0"
fi
