#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# api_certificates.sh - client certificates, channel policy and revocation.

# shellcheck source=tests/operations/api_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/api_lib.sh"

# as_client FOLDER ARGUMENTS...
as_client()
{
    folder=$1
    shift
    anonymous "$@" --tls-cert "$folder/node.crt" --tls-key "$folder/tls.key"
}

make_chain pbft 1
set_option "$net/main.ini" channel access listed
set_option "$net/main.ini" channel organisations bank
set_option "$net/main.ini" registrars alice "$alice"
set_option "$ini" api client_certificates optional
set_option "$ini" network crl "$net/ca/crl.pem"
use_https 1
issue teller clerk auditor --organisation bank --roles application
issue brief --organisation bank --roles application --valid 1s
issue rival --organisation shop --roles application
(umask 077 && echo 'correct horse' >password)
require vtchain ca issue careful --ca "$net/ca" --organisation bank \
    --key-password-file password
require vtchain ca crl --ca "$net/ca"
require vtchain ca init example --ca other-ca --no-password
require vtchain ca issue foreign --ca other-ca --unencrypted-key --organisation bank
start_node 1
eventually 60 responds 200 /ready
new_token admin '*:all'

expect 0 as_client teller tx send "$bob" 1 --key alice
expect 1 as_client teller chain leave gold
has "$err" main:administer
expect 0 as_client "$net/node1" chain status main
expect 3 as_client careful chain status main
has "$err" --tls-password-file
expect 0 as_client careful chain status main --tls-password-file password
expect 1 anonymous chain status main
expect 1 as_client foreign chain status main
has "$err" 401
eventually 30 responds 401 /ready --cert brief/node.crt --key brief/tls.key

# A grant narrows the rights, but does not overrule the channel policy.
for name in auditor rival; do
    require vtchain access certificate $name --config "$ini" \
        --rights main:read+subscribe
done
expect 0 as_client auditor chain status main
expect 1 as_client auditor tx send "$bob" 1 --key alice
has "$err" main:submit
expect 1 as_client rival chain status main
has "$err" "no chain"

for name in teller clerk auditor; do
    subscribe $name.events chain=main --cert $name/node.crt --key $name/tls.key
done
require vtchain ca revoke teller --ca "$net/ca"
was_evicted teller.events
require with_token admin tx revoke clerk/node.crt --key alice
was_evicted clerk.events
lacks "$(cat auditor.events)" evicted
require with_token admin read-policy set main --key alice --access listed \
    --organisations shop
was_evicted auditor.events
expect 1 as_client auditor chain status main
expect 0 as_client rival chain status main

stop_node TERM 1
same "$node_code" 0 "exit code of the node"
set_option "$ini" api client_certificates required
start_node 1
eventually 60 as_client rival chain status main
for name in teller clerk; do
    expect 1 as_client $name status
    has "$err" revoked
done
expect 1 with_token admin status
has "$err" "requires a client certificate"

# The operator can close an open chain to anonymous clients.
require as_client rival read-policy set main --access open --key alice \
    --token-file admin.token
stop_node TERM 1
set_option "$ini" api client_certificates optional
set_option "$ini" api anonymous none
start_node 1
eventually 60 as_client auditor chain status main
expect 1 anonymous chain status main

# Revoking a grant does not bring back the default rights.
require vtchain access revoke auditor --certificate --config "$ini"
expect 1 as_client auditor chain status main
require vtchain access certificate auditor --config "$ini" --rights main:read
expect 0 as_client auditor chain status main

# Nor does a restore that knows nothing of the revocation.
issue porter courier --organisation bank --roles application
require with_token admin backup create backups
require vtchain access revoke porter --certificate --config "$ini"
stop_node TERM 1
rm -r "$net/node1/data" "$net/node1/grants" "$net"/node1/*.votes
require vtchain backup restore backups "$ini"
require vtchain access enable auditor --certificate --config "$ini"
start_node 1
eventually 60 as_client auditor chain status main
expect 1 as_client porter chain status main
has "$err" 'vtchain access enable'
require vtchain access revoke porter --certificate --config "$ini"
require vtchain access enable '*' --certificate --config "$ini"
expect 0 as_client courier chain status main
expect 1 as_client porter chain status main
finish
