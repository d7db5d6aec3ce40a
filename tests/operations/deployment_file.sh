#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# deployment_file.sh - what `vtchain net init FILE` reads, refuses, writes and
# changes without a running node. All hosts are on loopback.
# shellcheck disable=SC2317 # `expect` calls the functions
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

hosts="[hosts]
a = 127.0.0.1:$first_port:$((first_port + 1))
b = 127.0.0.1:$((first_port + 2)):$((first_port + 3))"
stranger=vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp

# describe ROW...: the first of them is line 4 of d.ini.
describe() { printf '%s\n' "$hosts" "$@" >d.ini; }
deploy() { vtchain net init d.ini --out net --json "$@"; }
contents() { find net -type f -exec cksum {} + | sort -k 3; }
changed() { json '[.changes[] | "\(.action) \(.what)"] | join(", ")'; }
needs_are() { same "$(json '[.hosts[].needs] | join(" ")')" "$1" "what the hosts need"; }

# refused LINE WORDS ROW...: nothing is written.
refused()
{
    line=$1 words=$2
    shift 2
    describe "$@"
    expect 4 vtchain net init d.ini --out refused
    has "$err" "d.ini:$line:" "$words"
    expect 1 test -e refused
}

refused 4 "same address and port" "c = 127.0.0.1:$first_port"
refused 4 "set already at d.ini:2" "A = elsewhere"
refused 5 "no section [page]" '[page]' 'name = x'
refused 5 "no key 'nmae'" '[deployment]' 'nmae = x'
refused 5 "no host 'c'" '[host.c]' 'log = debug'
refused 5 "no host 'c'" '[index]' 'hosts = a, c'
refused 5 "fork the chain" '[chain.main]' 'consensus = pow' 'consensus.pow.depth = 2'
refused 5 "at most 1m" '[chain.main]' 'consensus.universal.timeout = 1h'
refused 5 "rate" '[nodes]' 'api.rate = fast'
refused 5 "capacty" '[data_nodes]' 'capacty = 1GiB'
refused 5 "listed, open" '[chain.main]' 'access = closed'
refused 5 "paxos" '[chain.main]' 'consensus = paxos'
refused 6 "rnt" '[chain.x]' 'access = open' 'fees.rnt = 1'
refused 5 "every host runs" '[chain.main]' 'hosts = a'
refused 5 "hosts that run it" '[chain.x]' 'hosts = a' 'validators = b'
refused 5 "decides this itself" '[chain.x]' 'parent = other'
refused 5 "[archive]" '[chain.main]' 'retain = 30d' '[archive]' 'hosts = none'
refused 5 "add [pages]" '[chain.main]' 'sign_in = own'
refused 5 "no chain 'x'" '[funds.x]' "$stranger = 1 BVC"
refused 5 "exceed the supply" '[funds.main]' "$stranger = 2,000,000,000 BVC"
refused 5 "BVC or BVG" '[funds.main]' "$stranger = 5"
refused 5 "nobody" '[funds.main]' "nobody = 5 BVC"
refused 5 "https://NAME" '[pages]' 'origin = http://shop.example'
refused 6 "its own" '[pages]' 'origin = https://x.example' 'wallet_origin = https://X.example:443/'
refused 5 "--decimls" '[asset.GOLD]' 'decimls = 2'
refused 5 "no template" '[application.x]' 'template = none'
refused 5 "app.ini" '[application.x]' 'folder = nowhere'
describe '[chain.main]' 'storage = memory' 'log_storage = memory'
expect 1 vtchain net init d.ini --out refused
has "$err" "--confirm. d.ini:5:" "loses its final blocks"
describe '[chain.main]' 'consensus = raft'
expect 5 vtchain net init d.ini --out spelt
describe '[chain.main]' 'consensus = org.vtchain.raft' 'storage = org.vtchain.leveldb'
expect 5 vtchain net init d.ini --out spelt
for plugin in pbft dpos pos pow; do
    describe '[chain.main]' "consensus = $plugin"
    expect 0 vtchain net init d.ini --out refused --dry-run
done
expect 2 vtchain net init d.ini --out refused --open
expect 2 vtchain net init --hosts a --out refused --dry-run

# The examples and the manual's fragments are valid. A dry run asks no new host.
cp "$VT_TEST_SRC_DIR"/configs/deployments/*.ini .
awk '/^```/ { code = $0 == "```ini"; next } code' "$VT_TEST_SRC_DIR/docs/deployment.md" >manual.ini
require vtchain net request bank=192.0.2.9 --out .
cp bank/request.json bank.json
has_pages=$(test -e "$VT_PLUGIN_PATH/web.so" && echo market.ini manual.ini)
for file in minimal.ini $has_pages; do
    expect 0 vtchain net init "$file" --out dry --dry-run
done
expect 1 test -e dry
if [ -n "$has_pages" ]; then
    set -- '[pages]' 'origin = https://x.example' 'wallet_origin = https://w.x.example'
    refused 7 "sned" "$@" 'wallet_sections = sned'
    refused 7 "none.png" "$@" 'logo = none.png'
    describe "$@" '[oidc]' 'issuer = https://127.0.0.1:1' 'audience = x' '[groups]' 'Audit = *:read'
    expect 5 vtchain net init d.ini --out site
    expect 0 vtchain config check site/a/node.ini
    same "$(grep -c service out.txt)" 0 "warnings"
    run openssl x509 -in site/a/pages.crt -noout -checkhost w.x.example
    has "$out" "does match"
    sed '/^nodes/s/https/http/; /^.service.web/,/^$/{/^ca =/d}' site/a/node.ini >site/a/plain.ini
    expect 0 vtchain config check site/a/plain.ini
    has "$out$err" "speaks https" "does not trust"
    describe "$@"
    expect 5 vtchain net init d.ini --out site
    has "$out" "Delete a/grants/group-Audit.ini on its host too"

    # A chain is listed unless the file says otherwise.
    set -- '[chain.main]' 'sign_in = own' "$@"
    describe "$@"
    expect 5 vtchain net init d.ini --out shop
    same "$(grep WARNING out.txt | grep -vc 'survives no failure')" 0 "warnings of a listed chain"
    expect 0 grep -x 'access = listed' shop/a/main.ini
    sed 's/^sign_in.*/&\naccess = open/' d.ini >open.ini
    expect 5 vtchain net init open.ini --out public
    cp public/a/main.ini founded.ini
    expect 1 vtchain net init d.ini --out public
    has "$err" "this closes the open chain main" --confirm
    expect 5 vtchain net init d.ini --out public --confirm
    has "$out" "+ [channel] access = listed"
    expect 0 cmp founded.ini public/a/main.ini
    expect 1 vtchain net init open.ini --out shop
    has "$err" "open.ini:5: this opens the listed chain main" --confirm
    expect 0 grep -x 'sign_in_rights = main:own' shop/a/node.ini
    expect 0 vtchain net init open.ini --out shop --dry-run
    has "$out" "this opens the listed chain main" "needs --confirm"
    expect 5 vtchain net init open.ini --out shop --confirm
    has "$out" "+ [channel] access = open"

    # Outside sites come in addition to the pages.
    describe "$@" 'outside_sites = https://Shop.example:443/, http://localhost:81'
    expect 5 vtchain net init d.ini --out shop
    for host in a b; do
        expect 0 grep -x 'sign_in = https://x.example, https://shop.example, http://localhost:81' "shop/$host/node.ini"
        expect 0 grep -x 'origins = https://shop.example, http://localhost:81' "shop/$host/node.ini"
    done
    refused 9 "without a path" "$@" 'outside_sites = https://shop.example/cart'
    refused 10 "drops https://x.example" "$@" '[nodes]' 'api.sign_in = http://localhost:81'
    refused 10 "drops main:own" "$@" '[host.b]' 'api.sign_in_rights = other:own'
    refused 11 "drops https://s.example" "$@" 'outside_sites = https://s.example' '[nodes]' 'api.origins = https://t.example'
    refused 10 "only in [pages]" "$@" '[host.a]' 'service.web.wallet_origin = https://v.example'
    describe "$@" '[nodes]' 'api.sign_in = http://localhost:81, https://x.example' 'api.sign_in_rights = *:own'
    expect 5 vtchain net init d.ini --out shop

    # The wallet moves only with --confirm, also after a time without pages.
    sed 's|//w.x.example|//v.x.example|' d.ini >moved.ini
    expect 1 vtchain net init moved.ini --out shop
    has "$err" "moved.ini:8: this moves the wallet from https://w.x.example" passkeys --confirm
    expect 1 grep v.x.example shop/a/node.ini
    describe '[chain.main]' 'access = listed'
    expect 5 vtchain net init d.ini --out shop
    expect 1 vtchain net init moved.ini --out shop
    expect 5 vtchain net init moved.ini --out shop --confirm
    has "$out" "must restore her wallet"
    expect 5 vtchain net init moved.ini --out shop
fi

# The first two hosts archive. Raft survives a failure with three.
describe "c = 127.0.0.1:$((first_port + 4)):$((first_port + 5))" '[chain.main]' 'consensus = raft' \
    '[chain.gold]' 'consensus = pbft'
expect 5 vtchain net init d.ini --out three
same "$(grep -lx 'folder = archive' three/*/node.ini | xargs)" "three/a/node.ini three/b/node.ini" "archives"
same "$(grep WARNING out.txt | cut -d : -f 2)" " gold survives no failure" "warnings"

# A node's data moves only with --confirm.
cp d.ini three.ini
for row in 'data = elsewhere' 'hosting.folder = elsewhere' 'archive.folder = elsewhere'; do
    printf '%s\n' '[host.a]' "$row" | cat three.ini - >d.ini
    expect 1 vtchain net init d.ini --out three
    has "$err" "finds nothing at the new place" --confirm
done
expect 5 vtchain net init d.ini --out three --confirm

# As Windows saves it.
describe '[Chain.gold]' 'Hosts = A' 'access: listed' 'economy = Paper  # fees' \
    'economy.token = "GLD"' '[funds.gold]' "$stranger = 1,250.50 GLD"
{ printf '\357\273\277' && sed 's/$/\r/' d.ini; } >saved.ini
expect 5 vtchain net init saved.ini --out net --json
needs_are "start start"
has "$(cat net/a/gold.ini)" "$stranger = 1250.5 GLD" " = 999998749.5 GLD" "rent = 10000"
expect 1 test -e net/b/gold.ini
has "$(cat net/a/grants/token-data-b.ini)" "gold:none"
expect 0 vtchain config check net/a/node.ini net/b/node.ini
expect 4 vtchain net add --hosts c --out net
cp d.ini first.ini
first=$(contents)
amend() { { cat first.ini && printf '%s\n' "$@"; } >d.ini; }

expect 5 deploy
same "$(changed)" "" "changes of a second run"
same "$(contents)" "$first" "files after it"

amend '[host.b]' 'api.rate = 5'
expect 0 deploy --dry-run
same "$(json '.changes[].rows | join(", ")')" "- [api] rate = 1000, + [api] rate = 5" "rows"
same "$(contents)" "$first" "files after a dry run"
expect 5 deploy
same "$(changed)" "update b/node.ini" "changes of one host"

# The genesis cannot change, but what is a node's or the governors' can.
for row in 'economy.token = SLV' 'consensus = raft' 'storage = memory' 'block_interval = 1s'; do
    amend '[chain.main]' "$row"
    sed -i "s/^\[funds.gold\]/[host.a]\nlog = debug\n&/" d.ini
    before=$(contents)
    expect 4 deploy
    same "$(json '.error | .code + " " + .message[:9]')" "genesis d.ini:14:" "$row"
    same "$(contents)" "$before" "files after a refusal"
done
describe
expect 4 deploy
has "$(json .error.message)" "[chain.gold] is gone"
amend '[chain.main]' 'block_interval = 0.25 s' 'retain = 9d' 'retain_archives = 0' 'fee_min = 7'
expect 5 deploy
has "$(changed)" "govern main" "update a/main.ini"
has "$(cat net/a/main.ini)" "retain = 9d"
expect 1 grep fee_min net/a/main.ini
expect 0 grep -x 'retain = 9d' net/a/node.ini

# An edit by hand stays, or stops the command.
amend
expect 5 deploy
echo '; mine' >>net/a/node.ini
expect 5 deploy
has "$(json .next)" "net/a/node.ini was edited by hand"
amend '[nodes]' 'log = debug'
before=$(contents)
expect 1 deploy
same "$(json .error.code)" edited "a conflict"
same "$(contents)" "$before" "files after a conflict"
expect 5 deploy --overwrite
expect 0 grep -x '; mine' net/admin/edited/a/node.ini
expect 0 grep -x 'log = debug' net/a/node.ini
echo '; mine too' >>net/a/node.ini
expect 5 deploy --overwrite
expect 0 grep -x '; mine' net/admin/edited/a/node.ini
expect 0 grep -x '; mine too' net/admin/edited/a/node.ini.2
echo '# another root' >>net/a/ca.crt
echo >net/admin/api.token
expect 5 deploy
expect 0 grep -x '# another root' net/a/ca.crt
expect 0 grep -q . net/admin/api.token

amend '[nodes]' 'services.hook = webhook' 'service.hook.url = https://127.0.0.1:1/MARKER' \
    'service.hook.secret = whsec_MARKERMARKERMARKERMARKERMARKERMA'
if [ -e "$VT_PLUGIN_PATH/webhook.so" ]; then
    expect 0 deploy --dry-run
    has "$out" "url = (hidden)"
    same "$(echo "$out" | grep -c MARKER)" 0 "secrets in the list of changes"
fi

# Another organisation's host sees neither the token nor the settings of a store.
require vtchain net request "guest=127.0.0.1:$((first_port + 4)):$((first_port + 5))" --out .
describe 'guest = guest/request.json' '[chain.main]' 'storage = segment' \
    'storage.segment.segment_size = 16MiB'
expect 5 vtchain net init d.ini --out shared
expect 0 grep -q segment_size shared/a/main.ini
expect 1 grep segment shared/guest/main.ini
mkfifo hold
openssl s_server -accept "127.0.0.1:$((first_port + 5))" -cert shared/guest/api.crt \
    -cert_chain shared/guest/api.crt -key guest/tls.key <>hold >heard 2>&1 &
server=$!
eventually 60 grep -q ACCEPT heard
vtchain net init d.ini --out shared >/dev/null 2>&1 &
asker=$!
eventually 60 grep -q node.status heard
kill "$server"
wait "$asker"
expect 1 grep -i authorization heard

sed 's/^b =/B =/' first.ini >d.ini
expect 4 deploy
has "$(json .error.message)" "d.ini:3: this host is called b"

# A host keeps its keys when it moves, and when its folder has lost them.
mv net/b kept
sed 's/^b = 127.0.0.1/b = 127.0.0.2/' first.ini >d.ini
expect 5 deploy
expect 1 test -e net/b/node.key
cp -p kept/node.key kept/tls.key net/b
expect 0 vtchain config check net/b/node.ini
run openssl x509 -in net/b/api.crt -noout -checkip 127.0.0.2
has "$out" "does match"
mv net/admin/gold.ini lost.ini
expect 1 deploy
has "$(json .error.message)" "admin/gold.ini is missing"

# A run that is killed at any of its renames is completed by the next one.
cp first.ini d.ini
cat >kill.c <<'END'
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
int rename(const char *from, const char *to)
{
    static int count;
    if (++count == atoi(getenv("KILL_AT")))
        raise(SIGKILL);
    return renameat(AT_FDCWD, from, AT_FDCWD, to);
}
END
# shellcheck disable=SC2086 # the compiler may have options
require $VT_TEST_CC -shared -fPIC -w kill.c -o kill.so
for step in $(seq 1 4 45); do
    rm -rf net
    run env TMPDIR="$work" KILL_AT="$step" LD_PRELOAD="$work/kill.so" \
        ASAN_OPTIONS=verify_asan_link_order=0 vtchain net init d.ini --out net
    [ "$step" -gt 1 ] || same "$code" 137 "the exit code of a killed run"
    expect 5 deploy
    expect 0 vtchain config check net/a/node.ini net/b/node.ini
    expect 0 grep -q "$(vtchain key show net/b/node.key --json | jq -r .public_key)" net/a/main.ini
done
finish
