#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# short.sh - two minutes of the soak test. Then the checker must find the faults
# that are planted in the same network.
work=$(mktemp -d) || exit 1
trap 'rm -rf "$work"' EXIT
"$VT_TEST_SRC_DIR/tests/soak/run" "$work/soak" --seconds 120 --plant
status=$?
[ "$status" != 1 ] || tail -n 40 "$work"/soak/net/*/node.log
exit "$status"
