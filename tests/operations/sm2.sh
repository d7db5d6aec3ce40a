#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# sm2.sh - an SM2 CA signs with the standard identifier, an older one keeps the
# empty identifier, and nodes accept both. The openssl command is the judge.
# shellcheck source=tests/operations/certificates_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/certificates_lib.sh"

needs openssl
standard=1234567812345678

# signed_with ID x509|crl FILE SIGNER: judges the first object in FILE.
signed_with()
{
    require openssl "$2" -in "$3" -out object.pem
    require openssl asn1parse -in object.pem
    offsets=$(printf '%s\n' "$out" | awk -F: '/:d=1 / { print $1 + 0 }')
    require openssl asn1parse -in object.pem -noout -out signed.der \
        -strparse "$(echo "$offsets" | head -n 1)"
    require openssl asn1parse -in object.pem -noout -out signature.der \
        -strparse "$(echo "$offsets" | tail -n 1)"
    expect 0 openssl pkeyutl -verify -certin -inkey "$4" -rawin -digest sm3 \
        -pkeyopt "distid:$1" -in signed.der -sigfile signature.der
}

# sign_again ID CERTIFICATE KEY SIGNER-STEM: keeps the subject and extensions.
sign_again()
{
    require openssl x509 -x509toreq -in "$2" -key "$3" -copy_extensions copy -out again.csr
    require openssl x509 -req -in again.csr -copy_extensions copy -days 1000 -sm3 \
        -CA "$4.crt" -CAkey "$4.key" -sigopt "distid:$1" -out "$2"
}

new_ca()
{
    rm -r "$net/ca"
    require ca init example --key-type sm2 --no-password
}

make_pair
root=$net/ca/roots/1
issuer=$net/ca/issuers/1

echo "== a new CA"
new_ca
require ca request asker --key-type sm2 --unencrypted-key
expect 0 openssl req -in asker/node.csr -noout -verify -vfyopt distid:$standard
has "$out$err" "verify OK"
require ca issue fresh --unencrypted-key
signed_with $standard x509 "$root.crt" "$root.crt"
signed_with $standard x509 "$issuer.crt" "$root.crt"
signed_with $standard x509 fresh/node.crt "$issuer.crt"
signed_with $standard crl fresh/crl.pem "$issuer.crt"

echo "== a CA with the empty identifier keeps it"
new_ca
require openssl x509 -in "$root.crt" -key "$root.key" -sm3 -preserve_dates \
    -sigopt distid: -out again.crt
mv again.crt "$root.crt"
sign_again '' "$issuer.crt" "$issuer.key" "$root"
cp "$root.crt" "$net/ca/trust.crt"
cp "$issuer.crt" "$net/ca/chain.crt"
require ca crl
require ca issue node2 --roles consensus,data --unencrypted-key
signed_with '' x509 node2/node.crt "$issuer.crt"
signed_with '' crl node2/crl.pem "$issuer.crt"

echo "== a new root has the standard one, and nodes of both connect"
require ca rotate example --root --key-type sm2
require ca issue node1 --roles consensus,data --hosts 127.0.0.1 --unencrypted-key
issuer=$net/ca/issuers/2
signed_with $standard x509 node1/node.crt "$issuer.crt"
cp node1/* "$net/node1"
cp node2/* "$net/node2"
set_option "$net/node1/node.ini" api certificate api.crt
set_option "$net/node1/node.ini" api certificate_key tls.key
set_option "$net/node1/node.ini" api client_certificates required
start_node 1
start_node 2
eventually 60 sees 2 node1

# status_as FOLDER: asks node 1 over HTTPS with the certificate in FOLDER.
# shellcheck disable=SC2317
status_as()
{
    vtchain chain status main --node "https://$(api_of 1)" --tls-ca node1/ca.crt \
        --tls-cert "$1/node.crt" --tls-key "$1/tls.key"
}

require ca issue client other --unencrypted-key
expect 0 status_as client

echo "== a third identifier and a revoked certificate are refused"
sign_again another other/node.crt other/tls.key "$issuer"
cat "$net/ca/chain.crt" >>other/node.crt
expect 1 status_as other
has "$err" "comes from another CA"
sign_again $standard other/node.crt other/tls.key "$issuer"
cat "$net/ca/chain.crt" >>other/node.crt
expect 0 status_as other
require ca revoke node1
cp "$net/ca/crl.pem" "$net/node2"
eventually 60 logged 2 revoked
finish
