#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# enrolment.sh - one node serves the routes of enrolment and the operator's
# branding. enrolment.py asks them, before and after the node is killed.
# shellcheck disable=SC2034,SC2154
# shellcheck source=plugins/service/web/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/web/tests/lib.sh"
# shellcheck source=core/modules/hosting/tests/lib.sh
. "$VT_TEST_SRC_DIR/core/modules/hosting/tests/lib.sh"
set +e
need_runtime

nodes=1
net_vms=wasm
make_net
ini=$net/node1/node.ini
port=$((${api_1##*:} + 1))
site=http://127.0.0.1:$port
sed -i '/^sign_in/d' "$ini"
sed "s|^\[api\]|&\nsign_in = $site, https://shop.example\nsign_in_rights = main:own|" \
    "$ini" >plain.ini

echo '<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>' >logo.svg
echo '<html></html>' >page.png
head -c 262144 /dev/zero | cat logo.svg - >large.svg

# bad_option ROW WORDS: the check and the start both refuse it.
bad_option()
{
    printf '[services]\nweb = web\n[service.web]\n%s\n' "$1" | cat plain.ini - >"$ini"
    for command in 'config check' node; do
        # shellcheck disable=SC2086
        run vtchain $command "$ini"
        same "$code" 4 "the exit code of $command for $1"
        has "$out$err" "$2"
    done
}
bad_option 'wallet_sections = send, stake' "no section 'stake'; choose from overview,"
bad_option "logo = $work/none.png" 'logo: cannot read'
bad_option "logo = $work/page.png" 'must be a PNG, JPEG or WebP file'
bad_option "logo = $work/large.svg" 'at most 256 KiB'
bad_option 'name = " "' 'name: give one line'
bad_option "enrolment = $work" 'cannot be a file'
bad_option 'enrolment = no/such/folder.db' 'cannot be a file'

cat plain.ini - >"$ini" <<END
[services]
web = web
bare = web
$(web_section web "$port" "http://$api_1")
name = 港湾 "Bank" <b>
logo = $work/logo.svg
wallet_sections = send, history
enrolment = $work/store/enrolment.db
enrolment_max = 24
enrolment_rate = 30
$(web_section bare $((port + 2)) "http://$api_1")
END
expect 0 vtchain config check "$ini"
expect 1 test -e store
sed -i 's/^block_interval .*/block_interval = 50ms/' "$net/chains/main.ini"
start_data_nodes

echo "== the manifest"
expect 0 vtchain certificates enroll alice bank --publisher --key alice
expect 0 vtchain app new shop
cp shop/app.ini app.ini
# bad_section ROWS WORDS
bad_section()
{
    printf '[enrolment]\n%b\n' "$1" | cat app.ini - >shop/app.ini
    expect 4 vtchain app publish shop --key alice
    has "$err" "app.ini: [enrolment] $2"
}
bad_section 'roles = Buyer' "roles: 'Buyer'"
bad_section 'sponsor = publisher' 'needs roles'
bad_section 'roles = a, b\nlabels = Only one' 'labels: give one label for each of the 2'
bad_section 'roles = a\nsponsor = nobody' "sponsor: 'nobody'"
bad_section 'roles = a\ncall = counter get' 'call: begin with'
bad_section 'roles = a\ncall = counter add {account}' 'call: the method has 1 param'
bad_section 'roles = a\nstatus = counter get' 'status: give a contract'
printf '[enrolment]\nroles = buyer, seller\nlabels = A buyer , A seller\nsponsor = bob\n' |
    cat app.ini - >shop/app.ini
expect 0 vtchain app publish shop --key alice
expect 0 vtchain app fetch shop --out fetched
same "$(jq -c '.enrolment | [.roles, .labels, .days, .sponsor]' fetched/web/app.json)" \
    "[[\"buyer\",\"seller\"],[\"A buyer\",\"A seller\"],365,\"$(vtchain key address bob)\"]" \
    "the index"

echo "== the routes"
for grant in 'staff main:read' 'till main:submit' 'other trade:read'; do
    expect 0 vtchain access token "${grant% *}" --config "$ini" --rights "${grant#* }" \
        --out "${grant% *}.token"
done
ask()
{
    checks=$((checks + 1))
    "$python" "$web/tests/enrolment.py" "$port" "$1" || fail "enrolment.py $1"
}
ask Routes
stop_node KILL 1
start_node 1
ready 1

echo "== a backup brings back the requests only on demand, and the grants of groups"
expect 0 vtchain access group auditors --config "$ini" --rights main:read
expect 0 vtchain backup create saved
stop_node TERM 1
requests=$(cat store/enrolment.db.copies/*)
rm -r store
expect 0 vtchain backup restore saved "$ini" --replace
has "$err" group-auditors.ini --enrolment
expect 1 test -e store/enrolment.db.copies
expect 0 vtchain backup restore saved "$ini" --replace --enrolment
grep -l '^vts_' ./*.token | while read -r ended; do mv "$ended" "${ended%.token}.ended"; done
start_node 1
ready 1
stop_node TERM 1
# The store has the last word.
rm store/enrolment.db.copies/*
echo '{}' >store/enrolment.db.copies/1.json
start_node 1
ready 1
same "$(cat store/enrolment.db.copies/*)" "$requests" "the requests"
expect 0 vtchain read-policy set main --access listed --key alice
ask AfterRestart
stop_node TERM 1
same "$node_code" 0 "the node's exit code"
no_breach
finish
