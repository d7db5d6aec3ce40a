#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# machine_checks.sh - commands that only check leave every file as it was.
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

TMPDIR=$work/tmp
export TMPDIR
mkdir "$TMPDIR" "$XDG_CONFIG_HOME"

list_files()
{
    find "$net" "$HOME" "$XDG_DATA_HOME" "$XDG_CONFIG_HOME" \
        -printf '%p %s %m %T@\n' | sort
    ls -A "$TMPDIR"
}

# writes_nothing CODE COMMAND...
writes_nothing()
{
    list_files >before
    expect "$@"
    same "$(list_files | diff before -)" "" "files changed by $*"
}

check_all()
{
    writes_nothing 0 vtchain node "$net/node1/node.ini" --check
    writes_nothing 0 "$VT_TEST_BUILD_DIR/vtchaind" --check "$net/node2/node.ini"
    writes_nothing 0 vtchain config check "$net/node1/node.ini"
    writes_nothing 0 vtchain config check "$net/main.ini"
    writes_nothing 1 vtchain doctor "$net/node1/node.ini"
    writes_nothing 0 vtchain light --check --connect "$(api_of 1)" \
        --genesis "$net/main.ini" --data "$net/node2/data"
}

make_fast_chain pbft 1 2
make_light 2 1
check_all
writes_nothing 0 vtchain ca serve --check --ca "$net/ca" \
    --listen "127.0.0.1:$((first_port + 9))"
set_option "$net/main.ini" economy burn_rate 10
start_all
ready 1 2
require on_node 1 tx send "$bob" 1 --key alice --proof
cp out.txt proof.json
expect 1 vtchain node "$net/node1/node.ini" --check
has "$err" "used by another node"

echo "after a crash, with a torn log and a damaged state store"
stop_all KILL
writes_nothing 0 vtchain tx verify proof.json --genesis "$net/main.ini"
data=$net/node1/data/main
for file in "$data"/log-segment/*.seg; do printf torn >>"$file"; done
for file in "$data"/state-leveldb/MANIFEST-*; do printf bad >"$file"; done
mv "$data" "$net/elsewhere"
ln -s "$net/elsewhere" "$data"
check_all

echo "the stored data is still checked"
set_option "$net/main.ini" economy burn_rate 20
writes_nothing 4 vtchain node "$net/node1/node.ini" --check
has "$err" burn_rate
finish
