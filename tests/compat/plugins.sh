#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# A plugin of each kind, drafts included, is written by the release's `plugin
# new`, compiled against its headers and signed by it. The binaries must pass
# our conformance suite and run a chain in our nodes.
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"

kinds='consensus storage signature engine service settlement'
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
expect 0 vtchain plugin check --conformance plugins/oldengine.so

make_release_chain oldconsensus 4
set_option "$net/main.ini" chain storage oldstorage
set_option "$net/main.ini" chain log_storage oldstorage
set_option "$net/main.ini" chain signatures 'schnorr, oldsignature'
set_option "$net/main.ini" chain engines oldengine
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
cat >>"$net/node1/node.ini" <<END
[services]
journal = oldservice
[service.journal]
file = $work/events.jsonl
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
echo '0 arg dup dup + + return' >triple
# Later templates are virtual machines of the stable interface, for packages.
if [ "$RELEASE" = 877ebae ]; then
    transact dora contract publish triple 3 --plugins plugins
else
    sh oldengine/pack.sh triple >triple.vtc
    transact dora contract deploy triple.vtc 3 --plugins plugins
fi
same "$(json .run.output)" 0000000000000009 "the contract's result"
id=$(json .id)
eventually 120 answer_is 1 ".[0].settled.height >= $(json .height)" settlement list
eventually 120 grep -q "$id" events.jsonl

stop_all KILL
start_from "$current" 1 2 3 4
require_ready 1 2 3 4
transact dora tx send "$bob" 2 --plugins plugins
final_everywhere "$id" main
same_state main
no_breach
finish
