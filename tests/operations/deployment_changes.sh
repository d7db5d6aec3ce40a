#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# deployment_changes.sh - what `vtchain net init FILE` does on running chains, and
# a private subchain beside them.
# shellcheck disable=SC2317 # `eventually` calls the functions
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

deploy() { vtchain net init d.ini --out "$net" --json "$@"; }
steps() { json '[.steps[] | "\(.state) \(.chain): \(.text)"] | join("; ")'; }
api() { echo "https://127.0.0.1:$((first_port + 10 + $1))"; }
at()
{
    url=$(api "$1")
    shift
    vtchain "$@" --node "$url" --tls-ca "$net/admin/ca/trust.crt" --json
}
admin() { at "$@" --token-file "$net/admin/api.token"; }
parameter() { vtchain chain params gold --json | jq -r ".parameters[] | select(.name == \"$1\").value"; }

cat >d.ini <<END
[hosts]
node1 = 127.0.0.1:$((first_port + 1)):$((first_port + 11))
node2 = 127.0.0.1:$((first_port + 2)):$((first_port + 12))
[chain.main]
consensus = pbft
validators = node1
access = open
economy = paper
[asset.ORE]
chain = gold
decimals = 3
supply = 1,000.5
[chain.gold]
consensus = pbft
hosts = node1
access = listed
permissions.register_assets = operator
END
(umask 077 && echo 'correct horse' >password)
expect 5 deploy --password-file password
same "$(json .complete)" false "before the nodes run"
expect 5 deploy --wait 1ms
same "$(json .complete)" false "--wait without nodes"
require vtchain context set net "$(api 1)" --token-file "$net/admin/api.token" \
    --tls-ca "$net/admin/ca/trust.crt" --keys "$net/admin/keys"
nodes=2
start_all
require deploy --wait 2m --password-file password
has "$(steps)" "gold: register it on main" "main: certify the data node node2" "issue 1,000.5 ORE"
export VTCHAIN_PASSWORD_FILE="$work/password"
expect 0 vtchain asset show "$(vtchain key address governor)/ORE" --chain gold --json
same "$(json .supply)" 1000.5 "the supply"
expect 0 vtchain chain registry --json
same "$(json '.[0] | "\(.name) \(.here) \(.has_ini) \(.why)"')" "gold runs false " "the registration"
expect 0 deploy
same "$(json '[.changes, .steps, .hosts[].needs] | tostring')" '[[],[],"nothing","nothing"]' "a third run"

# What the governors have changed by hand stays.
require vtchain read-policy set gold --admit visitor --key governor
sed -i 's/^hosts = node1/hosts = all/' d.ini
echo 'permissions.deploy = operator' >>d.ini
expect 0 deploy --dry-run
has "$(steps)" "plan gold: set permissions.deploy=operator"
same "$(parameter permissions.deploy)" anybody "after a dry run"
expect 5 deploy
has "$(steps)" "run gold: change the read policy" "wait gold: make node2 a validator"
same "$(parameter permissions.deploy)" operator "the permission"
expect 5 deploy
same "$(json '[.hosts[].needs] | join(" ")')" "nothing restart" "until node2 has restarted"
stop_node TERM 2
start_node 2
expect 0 deploy --wait 2m
same "$(steps)" "run gold: make node2 a validator" "what was left"
same "$(json '.hosts[1].needs')" nothing "after the restart"
expect 0 vtchain read-policy show gold --json
same "$(json '.certificates | sort | join(" ")')" "node2 visitor" "the readers"

sed -i '/^permissions.deploy/d' d.ini
echo 'validators = node2' >>d.ini
expect 0 deploy --wait 2m
has "$(steps)" "set permissions.deploy=anybody" "remove the validator node1"

# An application of one's own. Its script runs until it succeeds, and after changes.
mkdir -p shop/web
echo '<p>shop</p>' >shop/web/index.html
printf '%s\n' '[application]' 'name = shop' 'version = 1' 'title = Shop' 'web = web' >shop/app.ini
cat >shop/setup.sh <<'END'
[ "$APP_COLOUR" != none ] || { echo "no colour"; exit 1; }
"$VTCHAIN" asset register "$APP_COLOUR" --chain "$APP_CHAIN" --key "$APP_OPERATOR" --keys "$APP_KEYS"
END
printf '%s\n' '[application.shop]' 'folder = shop' 'colour = none' >>d.ini
expect 1 deploy
has "$(json .error.message)" "no colour"
sed -i 's/^colour = none/colour = RED/' d.ini
expect 0 env -u VTCHAIN_PASSWORD_FILE vtchain net init d.ini --out "$net" --json --password-file password
same "$(steps)" "run main: run setup.sh of shop" "after a failed script"
expect 0 vtchain asset show "$(vtchain key address governor)/RED"
sed -i 's/^version = 1/version = 2/' shop/app.ini
sed -i 's/^colour = RED/colour = BLUE/' d.ini
expect 0 deploy
same "$(steps)" "run main: upgrade shop 2; run main: run setup.sh of shop" "a new version"
expect 0 deploy
same "$(steps)" "" "steps after it"

# Somebody else has taken a name.
require vtchain key new rival --no-password
require vtchain tx send "$(vtchain key address rival)" 100 BVG --key governor
require vtchain certificates enroll "$(vtchain key address rival)" rival --publisher --key governor
mkdir taken
cp -R shop/web taken
sed 's/^name = shop/name = taken/' shop/app.ini >taken/app.ini
require vtchain app publish taken --key rival
cp d.ini before.ini
printf '%s\n' '[application.taken]' 'folder = taken' >>d.ini
expect 1 deploy
has "$(json .error.message)" "belongs to $(vtchain key address rival)"
mv before.ini d.ini

sed -i 's/^decimals = 3/decimals = 2/' d.ini
expect 4 deploy
has "$(json .error.message)" "ORE is registered"

# A context with several nodes gives doctor its credentials.
require vtchain context set net "$(api 1),$(api 2)" --token-file "$net/admin/api.token" \
    --tls-ca "$net/admin/ca/trust.crt" --keys "$net/admin/keys"
expect 0 vtchain doctor "$net/node2/node.ini"

# Its members join a private chain with either file, and nobody else reads it.
# The file is the manual's example.
sed -n '/cat >gold.ini/,/^> END/s/^> //p' "$VT_TEST_SRC_DIR/docs/subchains.md" |
    sed "/^END/d; s/[$]me/$(vtchain key address governor)/; s/[$](date +%s)/$(date +%s)/" >club.ini
expect 0 vtchain chain create club --private --genesis club.ini --validators node1 \
    --non-validators node2 --key governor
has "$err" "still to do: run \`vtchain chain join club --genesis $(echo club-*.ini)\`"
same "$(echo "$err" | grep -c WARNING)" 0 "warnings"
expect 0 admin 1 chain join club --genesis club.ini
expect 0 admin 2 chain join club --genesis club-*.ini
require vtchain key new bob --no-password
bob=$(vtchain key address bob)
expect 0 vtchain tx send "$bob" 1 --chain club --key governor
is_paid() { admin 2 account show "$bob" --chain club | satisfies 'any(.balances[]; .amount != "0")'; }
eventually 60 is_paid
expect 0 at 1 chain list
same "$(json 'map(.name) | join(" ")')" main "the chains that a stranger sees"

# A file without a rule version gets the newest, and is closed as well.
sed '/^rules/d; /^access/d; /^certificates/d; /^.channel/d; s/^name = club/name = plain/' \
    club-*.ini >plain.ini
printf '%s\n' '[channel]' 'access = open' | cat plain.ini - >open.ini
expect 4 vtchain chain create plain --private --genesis open.ini --key governor
has "$err" "anybody could read the chain"
printf '%s\n' '[chain]' 'rules = 2' | cat plain.ini - >old.ini
expect 4 vtchain chain create plain --private --genesis old.ini --key governor
has "$err" "cannot begin with rule version 2"
expect 0 vtchain chain create plain --private --genesis plain.ini --key governor --json
has "$err" 'does not show it as running' 'vtchain chain join plain'
expect 0 admin 1 chain join plain --genesis plain.ini
expect 0 admin 1 chain status plain
same "$(json .rules)" "$(vtchain version --json | jq .rules)" "its rule version"
expect 1 at 1 chain status plain
expect 0 admin 1 chain create plain --private --genesis plain.ini --key governor --dry-run

# The subchain of a listed chain is listed without being asked.
require admin 1 read-policy set main --access listed --key governor
expect 0 admin 1 chain create heir --genesis plain.ini --key governor
expect 0 admin 1 chain join heir
expect 0 admin 1 chain status heir
expect 1 at 1 chain status heir
finish
