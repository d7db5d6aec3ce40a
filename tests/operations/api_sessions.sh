#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154
#
# api_sessions.sh - signing out and revoking end access at once, and neither a
# restart nor a restore brings it back.

# shellcheck source=tests/operations/api_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/api_lib.sh"

site=https://apps.example

# sign_in NAME KEY [OPTIONS...]: writes NAME.token.
sign_in()
{
    name=$1 key=$2
    shift 2
    require vtchain access sign-in --key "$key" --audience "${audience:-$site}" "$@"
    echo "$out" >"$name.token"
}

ask() { rpc access.get '{"chain":"main"}' -H "$(bearer "$1")"; }
sign_out() { rpc access.sign_out '{}' -H "$(bearer "$1")"; }

make_chain raft 1 1
set_option "$net/main.ini" registrars alice "$(vtchain key address alice)"
set_option "$ini" api expose on
set_option "$ini" api sign_in "$site, https://shop.example"
set_option "$ini" api sign_in_rights main:own
new_token admin '*:all'
new_token leaver main:read
url=http://$(api_of 1)
start_node 1
ready 1
require vtchain key new erin --no-password
require vtchain key new frank --no-password
erin=$(vtchain key address erin)

echo "== a chain with sign-in is closed to anonymous clients, although it is open"
has "$(rpc account.get "{\"chain\":\"main\",\"address\":\"$erin\"}")" 'no chain'

echo "== signing out ends the token, the earlier ones of its site, and their streams"
sign_in earlier erin --valid 12h
sign_in session erin
audience=https://shop.example && sign_in shop erin && audience=
sign_in pretender frank --account "$erin"
has "$(sign_out pretender)" '"ended":true'
has "$(ask session)" '["own"]'
subscribe session.events 'chain=main' -H "$(bearer session)"
has "$(sign_out session)" '"ended":true'
was_evicted session.events
has "$(ask session)" 'signed out'
has "$(ask earlier)" 'signed out'
has "$(ask shop)" '["own"]'
sign_in again erin --valid 5m
has "$(ask again)" '["own"]'
has "$(sign_out admin)" 'vtchain access revoke'

echo "== revoking the account's certificate ends its sign-ins"
require with_token admin certificates enroll "$erin" customer --key alice
has "$(ask again)" '["own"]'
subscribe again.events 'chain=main' -H "$(bearer again)"
require with_token admin certificates revoke "$erin" --key alice
has "$(ask again)" 'was revoked'
was_evicted again.events
sign_in revoked erin
has "$(ask revoked)" '["own"]'

echo "== both outlast a kill"
sign_in frank frank
require with_token admin backup create backups
has "$(sign_out frank)" '"ended":true'
require vtchain access revoke leaver --config "$ini"
stop_node KILL 1
start_node 1
ready 1
has "$(ask frank)" 'signed out'
has "$(ask again)" 'was revoked'

echo "== and the restore of an earlier backup on an empty machine"
stop_node TERM 1
rm -r "$net/node1/data" "$net/node1/grants" "$net"/node1/*.votes
expect 0 vtchain backup restore backups "$ini" --json
same "$(json .files.disabled_grants)" 2 "the disabled grants"
expect 0 vtchain access list --config "$ini" --json
same "$(json 'map(.state) | join(" ")')" "disabled disabled" "their states"
start_node 1
ready 1
has "$(ask frank)" 'restore'
has "$(ask leaver)" 'vtchain access enable'
expect 0 vtchain access enable admin --config "$ini"
has "$(ask admin)" administer
sign_in frank frank
has "$(ask frank)" '["own"]'
finish
