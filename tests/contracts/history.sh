#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# history.sh - `contract history` from SQLite and PostgreSQL: every kind of
# writer, pages, a database of release 0.2.0, a rewind, retention and rights.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"
# shellcheck source=plugins/service/sql/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/sql/tests/lib.sh"

mkdir notes
printf '[contract]\nlanguage = javascript\n' >notes/contract.ini
cat >notes/contract.js <<'END'
import { chain, map } from 'vtchain';
export default class Notes {
  static methods = {
    put: '(key: string, text: string)',
    fail: '(key: string)',
    later: '(key: string)',
    drop: '(key: string)',
    fill: '()',
  };
  notes = map('string', 'string');
  put(key, text) { this.notes.set(key, text); }
  fail(key) { this.put(key, 'undone'); throw new Error('no'); }
  later(key) { chain.schedule(chain.time + 1n, 'put', [key, 'timer'], 100000000n); }
  drop(key) { this.notes.delete(key); }
  fill() { for (let n = 0; n < 4; n++) this.put(`large${n}`, 'x'.repeat(20000)); }
}
END
run vtchain contract build notes --json
[ "$(json .error.code)" != missing_tool ] || exit 77

make_indexed_net
start_postgresql -c fsync=off
lite=$work/index.sqlite
cp "$ini" plain.ini
# restart [OPTION]: with this option for both indexes.
restart()
{
    [ $# = 0 ] || stop_node TERM 1
    sed 's/^index = sql/&\nserver = sql\nsecond = web/' plain.ini - >"$ini" <<END
index_folder = $work
[service.index]
file = $lite
${1:-}
[service.server]
url = $pg_url
${1:-}
[service.second]
listen = 127.0.0.1:$((port + 2))
wallet_listen = 127.0.0.1:$((port + 3))
nodes = http://$api_1
events = halted
pages = $work/pages
index_folder = $work/pages
index_urls = $pg_url
END
    start_node 1
    ready 1
}
explorers="$explorer 127.0.0.1:$((port + 2))"

signed() { expect 0 vtchain contract "$@" --key alice --json; }

# shellcheck disable=SC2317
gives()
{
    run vtchain contract history notes notes "$2" --explorer "$1" --json
    [ "$(json "$3")" = "$4" ]
}

# both KEY FILTER VALUE: both indexes come to give this.
both()
{
    for address in $explorers; do
        until_true 60 gives "$address" "$@"
        same "$(json "$2")" "$3" "$2 at $address"
    done
}

change()
{
    query "$lite" "$1"
    query "$pg_url" "$1"
}

restart
signed deploy notes
signed call notes put a "first '账本'"
first=$(json .id)
expect 1 vtchain contract call notes fail a --key alice --gas 5000000
signed call notes put a "first '账本'"
signed call notes later a
both a '.items[0].origin' timer
echo 'data_version = 2' >>notes/contract.ini
sed -i "s/^    fill:/    migrateNotesV2: 'internal (key: string, old: string) -> string?',\n&/
    s/^  drop(/  migrateNotesV2(key, old) { return old + '!'; }\n&/" notes/contract.js
signed upgrade notes notes
signed call notes drop a
signed call notes fill
changes='[.items[] | "\(.origin):\(.value // .deleted)"] | join(" ")'
whole="transaction:true migration:timer! timer:timer transaction:first '账本'"
both a "$changes" "$whole"
both a '[.items[] | .tx == null, .time_ms > 0] | join(" ")' \
    "false true true true true true false true"
both a '"\(.items[-1].tx) \(.complete_from)"' "$first 0"
both never '.items | length' 0
for n in 0 1 2 3; do
    both "large$n" '.items[0].value | length' 20000
done

echo "== pages and refusals"
for address in $explorers; do
    set -- vtchain contract history notes notes a --explorer "$address"
    expect 0 "$@" --count 3 --json
    expect 0 "$@" --after "$(json .next)"
    has "$out" "transaction $first" "账本" "complete from block 0 to"
    same "$(grep -c '^block' out.txt)" 1 "the second page"
done
expect 0 vtchain contract history notes notes a
refused 4 "not the cursor" "$@" --after '1&count=2'
refused 4 "give them all" vtchain contract history notes notes --explorer "$explorer"
refused 1 "must name a web service" vtchain contract history notes notes a --explorer "$api_1"

echo "== a database of release 0.2.0, and a rewind"
stop_node TERM 1
change 'DROP TABLE storage_changes; DROP TABLE indexed_storage'
restart
signed call notes put a again
whole="transaction:again $whole"
both a "$changes" transaction:again
both a '"\(.complete_from > 0) \(.covers_deployment)"' "true false"
expect 0 "$@"
has "$out" "changes may be missing"
change 'UPDATE indexed_chain SET next_height = 1'
both a "$changes" "$whole"
both a '"\(.complete_from) \(.covers_deployment)"' "1 true"

echo "== retention"
last=$(json '.items[0].height')
restart "retain = 1 blocks"
signed call notes put b other
both a "[(.items | length), .complete_from > $last] | tojson" "[0,true]"

echo "== rights"
expect 0 vtchain read-policy set main --access listed --certificates node1 --key alice
expect 0 until_true 60 sh -c "! $* >/dev/null 2>&1"
refused 1 "give a token with --token-file" "$@"
expect 0 vtchain access token reader --config "$ini" --rights main:read --out token
expect 0 until_true 60 "$@" --token-file token
finish
