#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# quiet.sh - the archive has the payments of a quiet chain long before its
# interval ends.
# shellcheck source=core/archive/tests/lib.sh
. "$VT_TEST_SRC_DIR/core/archive/tests/lib.sh"

holds_payment()
{
    vtchain archive verify archive --json | satisfies ".chains[0].last_height >= $height"
}

make_chain pbft 1 2
set_option "$archive_ini" archive folder "$work/archive"
set_option "$archive_ini" archive interval 1h
start_all
ready 1 2
for amount in 1 2; do
    pay "$amount"
    eventually 120 holds_payment || finish
done
finish
