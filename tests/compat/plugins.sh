#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# A plugin of each kind that had a stable interface is written by the release's
# `plugin new`, compiled against its headers and signed by it. The binaries must
# pass our conformance suite and run a chain in our nodes.
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"

kinds='consensus storage signature'
[ "$RELEASE" = 877ebae ] || kinds="$kinds engine settlement"
[ "$release_rules" -lt 3 ] || kinds="$kinds service"

is_stable()
{
    [ -e "plugins/old$1.so" ]
}

use_cli "$release"
require vtchain plugin publisher acme --no-password
require vtchain plugin trust add ./acme.pub --trusted trusted
for kind in $kinds; do
    require vtchain plugin new "$kind" "old$kind"
    compile_plugin "$release" "old$kind" -O1 -Wl,--as-needed -lcrypto
    require vtchain plugin sign "plugins/old$kind.so" --key acme.key
done

use_cli "$current"
for kind in $kinds; do
    expect 0 vtchain plugin verify "plugins/old$kind.so" --trusted trusted
    expect 0 vtchain plugin check --conformance "plugins/old$kind.so" --level 3
done
! is_stable engine || expect 0 vtchain plugin check --conformance plugins/oldengine.so

make_chain oldconsensus 4
set_option "$net/main.ini" chain storage oldstorage
set_option "$net/main.ini" chain log_storage oldstorage
set_option "$net/main.ini" chain signatures 'schnorr, oldsignature'
! is_stable engine || set_option "$net/main.ini" chain engines oldengine
for ini in "$net"/node*/node.ini; do
    set_option "$ini" plugins path "$work/plugins"
    set_option "$ini" plugins validate on
done
# Node 2 runs the consensus plugin in our plugin host process.
cp "$net/main.ini" "$net/isolated.ini"
set_option "$net/isolated.ini" chain isolation process
set_option "$net/node2/node.ini" chains main ../isolated.ini
ledger_port=$((first_port + 99))
python3 "$compat/echo_ledger.py" "$ledger_port" 2>ledger.log &
! is_stable service || cat >>"$net/node1/node.ini" <<END
[services]
journal = oldservice
[service.journal]
file = $work/events.jsonl
END
! is_stable settlement || cat >>"$net/node1/node.ini" <<END
[settlements]
notary = oldsettlement
[settlement.notary]
every = 1s
hosts = 127.0.0.1:$ledger_port
url = http://127.0.0.1:$ledger_port/
END
start_from "$current" 1 2 3 4
require_ready 1 2 3 4

require vtchain key new dora --scheme oldsignature --no-password --plugins plugins
transact alice tx send "$(vtchain key address dora)" 10
if is_stable engine; then
    echo '0 arg dup dup + + return' >triple
    sh oldengine/pack.sh triple >triple.vtc
    transact dora contract deploy triple.vtc 3 --plugins plugins
    same "$(json .run.output)" 0000000000000009 "the contract's result"
fi
id=$(json .id)
! is_stable settlement ||
    eventually 120 answer_is 1 ".[0].settled.height >= $(json .height)" settlement list
! is_stable service || eventually 120 grep -q "$id" events.jsonl

stop_all KILL
start_from "$current" 1 2 3 4
require_ready 1 2 3 4
transact dora tx send "$bob" 2 --plugins plugins
final_everywhere "$id" main
same_state main
no_breach
finish
