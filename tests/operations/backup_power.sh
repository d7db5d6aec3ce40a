#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# backup_power.sh - a power cut before any sync of a backup, migration or restore
# loses nothing, and one after the command keeps its result. CRASH_SEED chooses
# which of the changes that were not synced survive.
own_namespaces=1
# shellcheck source=tests/operations/backup_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/backup_lib.sh"

trap 'umount -l "$work/ram"; end_all' EXIT
mkdir ram
require mount -t tmpfs -o mode=700 tmpfs ram
disk=$(pwd -P)/ram/disk
mkdir "$disk"

# cuts CHECK LEAST ARGUMENTS...: runs vtchain, and then CHECK on what each of at
# least LEAST power cuts leaves. The disk ends as after a cut behind the command.
cuts()
{
    check=$1 least=$2
    shift 2
    mkdir ram/cuts
    require env ASAN_OPTIONS="${ASAN_OPTIONS:-}:verify_asan_link_order=0" \
        "$VT_TEST_BUILD_DIR/tests/crash/cuts" "$disk" ram/cuts "${CRASH_SEED:-1}" \
        "$vtchain" "$@"
    expect 0 test -d "ram/cuts/$least"
    for cut in ram/cuts/[0-9]* ram/cuts/end; do
        rm -r "$disk"
        mv "$cut" "$disk"
        [ "$cut" = ram/cuts/end ] || "$check" "$@"
    done
    rmdir ram/cuts
}

make_chain pbft 1
mv "$net/main.ini" "$disk"
set_option "$ini" chains main "$disk/main.ini"
set_option "$ini" node data "$disk/data"
start_all
ready 1
require pay_bob 1 1
require on_node 1 backup create old
require pay_many 1 300
require pay_bob 1 1
stop_all TERM
require vtchain db check "$ini" --json
last=$(contents)

echo "== a backup"
can_back_up()
{
    [ "$had" = 0 ] || holds "$last" backup verify "$disk/backups" --number 1
    expect 0 vtchain "$@"
    holds "$last" backup verify "$disk/backups"
}
for had in 0 1; do
    cuts can_back_up 2 backup create "$disk/backups" --config "$ini"
    holds "$last" backup verify "$disk/backups" --number $((had + 1))
done

echo "== a migration"
can_migrate()
{
    holds "$last" db check "$ini"
    expect 0 vtchain "$@"
    holds "$last" db check "$ini"
}
cuts can_migrate 10 db migrate "$ini" --to leveldb
holds "$last" db check "$ini"
expect 0 grep -x 'log_storage = leveldb' "$disk/main.ini"

echo "== a restore that rolls forward from the data, with a lost INI"
rm -r "$disk/main.ini" "$disk"/data/main/replaced-*
can_restore()
{
    expect 0 vtchain "$@"
    holds "$last" db check "$ini"
    expect 0 test -s "$disk"/data/main/replaced-*/log-leveldb/CURRENT
}
cuts can_restore 10 backup restore old "$ini" --replace
holds "$last" db check "$ini"
finish
