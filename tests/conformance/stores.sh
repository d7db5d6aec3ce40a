#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# stores.sh - `plugin check` fails a store whose commits would not survive a
# power cut, and one that changes its server in a dry run.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/conformance/plant.sh
. "$VT_TEST_SRC_DIR/tests/conformance/plant.sh"

# check_template EXIT-CODE FLUSH: tests the template of `plugin new`
# with the C expression FLUSH in place of each fsync(fd) and fdatasync(fd).
check_template()
{
    wanted=$1
    flush=$2
    $VT_TEST_CC -shared -fPIC -fvisibility=hidden -w "$good_link" \
        -I"$VT_TEST_SRC_DIR/abi" "-DFLUSH(fd)=$flush" ./*.c -o newplugin.so ||
        fail "cannot compile with $flush"
    chmod 755 newplugin.so
    expect "$wanted" vtchain plugin check --conformance newplugin.so \
        --test a_synced_commit_waits_for_the_disk
}

cp "$VT_TEST_SRC_DIR"/packaging/kit/storage/*.[ch] .
rm -f check_*.c
sed -i -E 's/\bf(data)?sync\(/FLUSH(/g' ./*.c
check_template 0 'fsync(fd)'
has "$out" " 0 failed" " 0 skipped"
check_template 1 0
has "$out" "R42: " "a power cut would lose it"
check_template 1 '(fsync(fd), 0)'
has "$out" "return VT_E_IO if that fails"
sed -i 's/O_CREAT/O_CREAT | O_DSYNC/' ./*.c
check_template 1 0 # no test applies
has "$out" O_DSYNC " 0 failed" " 1 skipped"

plant shelf -DFAULT_DRYRUN "$good_link"
expect 1 vtchain plugin check --conformance shelf.so \
    --test a_dry_run_changes_nothing_outside_its_folder
has "$out" "R42: " "after 10 commits"
finish
