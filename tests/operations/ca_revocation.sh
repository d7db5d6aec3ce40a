#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# ca_revocation.sh - compromised keys stay barred, and issuers and roots can be
# revoked and replaced. The openssl command judges the results.
# shellcheck source=tests/operations/certificates_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/certificates_lib.sh"

# verify CODE FILE: with a CRL required from every CA in the path.
verify()
{
    expect "$1" openssl verify -crl_check_all -CAfile "$net/ca/trust.crt" \
        -CRLfile "$net/ca/crl.pem" -untrusted "$2" "$2"
    [ "$1" = 0 ] || has "$err" "certificate revoked"
}

serial_of()
{
    vtchain ca inspect "$1" --json | jq -r .serial
}

# reuse_key NODE NAME: a request for NODE's key, renamed and encoded differently.
reuse_key()
{
    mkdir "$2"
    require openssl ec -in "$1/tls.key" -conv_form compressed -out "$2/tls.key"
    require openssl req -new -key "$2/tls.key" -subj "/CN=$2" -out "$2/node.csr"
}

barred()
{
    expect 1 ca "$@"
    has "$err" "revoked as compromised" "vtchain ca issue"
}

make_pair
require ca issue stolen retired third healthy --unencrypted-key
verify 0 stolen/node.crt

# One serial number stands for every certificate and request with that key.
first=$(serial_of stolen/node.crt)
require ca renew stolen
reuse_key stolen queued
require ca request queued --unencrypted-key
require ca revoke "$first" --reason keyCompromise
verify 2 stolen/node.crt
expect 4 ca renew stolen
barred approve queued
reuse_key stolen renamed
barred request renamed --unencrypted-key

server=127.0.0.1:$((first_port + 90))
token=$(ca token renamed --quiet)
vtchain ca serve --ca "$net/ca" --listen "$server" 2>serve.log &
eventually 60 grep listens serve.log
barred request renamed --unencrypted-key --from "https://$server" --token "$token"
barred request renamed --unencrypted-key --from "https://$server" --token ":${token#*:}"
rm -r renamed
expect 0 ca request renamed --unencrypted-key --from "https://$server" --token "$token"
verify 0 renamed/node.crt
require ca revoke registration --reason keyCompromise
require ca token another
expect 1 test "${out#*:}" = "${token#*:}"

# A routine revocation leaves the key usable, until it turns out stolen.
first=$(serial_of retired/node.crt)
require ca renew retired
require ca revoke "$first" --reason superseded
expect 0 ca renew retired
expect 0 ca revoke "$first" --reason keyCompromise
verify 2 retired/node.crt

# A mistyped second name does not keep the first one off the CRL.
expect 4 ca revoke third no-such-node
verify 2 third/node.crt

# A revocation on the chain reaches the CA, or says how to tell it.
printf '[registrars]\nalice = %s\n' "$(vtchain key address alice)" >>"$net/main.ini"
start_node 1
ready 1
expect 0 on_node 1 tx revoke "$net/node2/node.crt" --reason keyCompromise \
    --key alice --ca "$net/ca"
barred renew node2
expect 0 on_node 1 tx revoke renamed/node.crt --reason keyCompromise --key alice
has "$err" "vtchain ca revoke $(serial_of renamed/node.crt)"
stop_all TERM

# The root's key is needed only to revoke an issuer.
mv "$net/ca/roots" offline
expect 0 ca crl
expect 0 ca renew healthy
verify 0 healthy/node.crt
expect 1 ca revoke example-issuer-1 --reason cACompromise
has "$err" "restore the key of example-root-1"
mv offline "$net/ca/roots"
expect 0 ca crl
verify 2 healthy/node.crt

# A revoked issuer signs nothing, and is replaced without its key.
expect 1 ca issue late --unencrypted-key
has "$err" "is revoked" "vtchain ca rotate"
rm "$net/ca/issuers/1.key"
expect 0 ca rotate example
expect 0 ca issue late --unencrypted-key
verify 0 late/node.crt

require ca revoke example-root-1 --reason cACompromise
verify 2 late/node.crt
expect 1 ca rotate example
has "$err" "--root"
expect 0 ca rotate example --root
expect 0 ca renew late
verify 0 late/node.crt

# A publisher's revocation counts in DER, and an empty one is an error.
require vtchain plugin publisher vendor --no-password
mkdir -m 755 trusted
umask 022
openssl x509 -in vendor.pub -outform DER -out trusted/vendor.revoked
require vtchain plugin publisher vendor --no-password
expect 1 vtchain plugin trust add vendor.pub --trusted trusted
has "$err" "is revoked"
: >trusted/vendor.revoked
expect 4 vtchain plugin trust list --trusted trusted
has "$err" vendor.revoked "file is empty"
finish
