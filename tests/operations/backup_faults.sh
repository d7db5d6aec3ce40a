#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# backup_faults.sh - a backup, restore or migration that is killed at any sync
# or rename, or that runs out of space, loses nothing and can be repeated.
own_namespaces=1
# shellcheck source=tests/operations/backup_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/backup_lib.sh"

trap 'umount -l "$work/disk"; end_all' EXIT
mkdir disk
require mount -t tmpfs -o size=24m,mode=700 tmpfs disk
# shellcheck disable=SC2086
require $VT_TEST_CC -D_GNU_SOURCE -shared -fPIC -o kill_at.so \
    "$VT_TEST_SRC_DIR/tests/operations/kill_at.c"

# killed_at N ARGUMENTS...: whether vtchain got as far as that sync or rename.
killed_at()
{
    point=$1
    shift
    run env KILL_AT="$point" LD_PRELOAD="$work/kill_at.so" \
        ASAN_OPTIONS="${ASAN_OPTIONS:-}:verify_asan_link_order=0" "$vtchain" "$@"
    [ "$code" = 0 ] || same "$code" 137 "exit code of $* [$err]"
    [ "$code" = 137 ]
}

reset()
{
    rm -rf disk/data disk/backups
    cp -a data backups disk
    cp main.ini "$net/main.ini"
}

# leave KIB: fills the disk but for that much.
leave()
{
    cat /dev/zero >disk/filler 2>/dev/null
    truncate -s "-$1K" disk/filler
}

make_chain pbft 1
set_option "$ini" node data "$work/disk/data"
start_all
ready 1
require pay_bob 1 1
require on_node 1 backup create backups
expect 0 vtchain backup verify backups --json
first=$(contents)
require pay_many 1 300
require pay_bob 1 1
stop_all TERM
require vtchain db check "$ini" --json
last=$(contents)
cp -a disk/data "$net/main.ini" .

echo "== a killed backup"
n=1
while reset && killed_at "$n" backup create disk/backups --config "$ini"; do
    holds "$first" backup verify disk/backups --number 1
    expect 0 vtchain backup create disk/backups --config "$ini"
    holds "$last" backup verify disk/backups
    n=$((n + 1))
done
expect 0 test "$n" -gt 3
cp -a disk/backups all

echo "== a killed migration"
n=1
while reset && killed_at "$n" db migrate "$ini" --to leveldb --stores log; do
    holds "$last" db check "$ini"
    expect 0 vtchain db migrate "$ini" --to leveldb --stores log
    holds "$last" db check "$ini"
    n=$((n + 1))
done
expect 0 test "$n" -gt 10

echo "== a killed restore still rolls forward from the data that it replaces"
cp -a backups first
n=1
while reset && killed_at "$n" backup restore first "$ini" --replace; do
    expect 0 vtchain backup restore first "$ini" --replace
    echo "$err" >>notes
    holds "$last" db check "$ini"
    expect 0 grep -rqF "row 300" disk/data/main/replaced-*/log-segment
    n=$((n + 1))
done
expect 0 test "$n" -gt 10
has "$(cat notes)" "of the interrupted restore"

echo "== a full disk"
reset
leave 64
expect 1 vtchain db migrate "$ini" --to leveldb
has "$err" "needs about" "make room"
expect 1 vtchain db migrate "$ini" --to leveldb --no-room-check
has "$err" "No space left"
expect 1 vtchain backup restore all "$ini" --replace
has "$err" "make room"
expect 0 cmp main.ini "$net/main.ini"
rm disk/filler
holds "$last" db check "$ini"
expect 0 vtchain db migrate "$ini" --to leveldb
mv disk/data moved
set_option "$ini" node data "$work/moved"
start_all
ready 1
leave 16
expect 1 on_node 1 backup create disk/backups
has "$err" "No space left" "earlier ones are unchanged"
same "$(ls disk/backups)" 00000001.vtb "files"
holds "$first" backup verify disk/backups
rm disk/filler
expect 0 on_node 1 backup create disk/backups
expect 0 vtchain backup verify disk/backups --number 2
expect 0 bob_owns 1 302
finish
