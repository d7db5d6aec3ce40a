#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# crl_files.sh - no CRL file, however wrong, silently readmits a revoked node.
# shellcheck source=tests/operations/certificates_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/certificates_lib.sh"

ini=$net/node1/node.ini

install_crl()
{
    cp "$1" "$net/node1/crl.new"
    mv "$net/node1/crl.new" "$net/node1/crl.pem"
}

make_pair
cp "$net/ca/crl.pem" older
require ca revoke node2
cp "$net/ca/crl.pem" current
require vtchain ca init example --ca namesake --no-password
openssl crl -in current -outform DER -out der
sed '1,/END/d' current >root-only
cat older current older >appended

# Unusable files stop the check and the start.
: >empty
echo '<html>404</html>' >garbage
cp "$net/ca/trust.crt" certificate
openssl x509 -in certificate -outform DER -out der-certificate
head -c -40 current >truncated
head -c -1 der >truncated-der
{ head -c -8 der && printf 12345678; } >bad-signature
for name in empty garbage certificate der-certificate truncated truncated-der \
    bad-signature; do
    install_crl "$name"
    expect 4 vtchain config check "$ini"
    has "$err" crl.pem "vtchain ca crl"
    expect 4 timeout 60 vtchain node "$ini"
    has "$err" crl.pem "vtchain ca crl"
done
printf '%s\n' '[node]' 'name = light' 'roles = ordinary' 'data = light' \
    '[network]' "crl = $work/empty" '[chains]' 'main = ../main.ini' \
    '[api]' "listen = $(api_of 2)" \
    '[peers]' "node1 = $(api_of 1)" >"$net/node1/light.ini"
expect 4 vtchain node "$net/node1/light.ini" --check
has "$err" "not a usable CRL"

# Files that say nothing about our issuer draw a warning.
for name in namesake/crl.pem root-only; do
    install_crl "$name"
    expect 0 vtchain config check "$ini" --json
    has "$(json '.files[0].warning')" "no CRL signed by 'example-issuer-1'"
    expect 0 vtchain node "$ini" --check
    has "$err" "no CRL signed by"
done
install_crl current
expect 0 vtchain node "$ini" --check
expect 1 test -e "$net/node1/data/known-crls.pem"
# From here on, the file counts because it lies beside the certificate.
sed -i '/^crl/d' "$ini"

# A DER file closes a connection, and no later file reopens it.
install_crl older
start_all
eventually 60 sees 1 node2
expect 0 warns 1 crl_warning '^$'
install_crl der
eventually 60 rejects "'node2' is revoked"
for row in 'empty:file is empty' 'namesake/crl.pem:example-issuer-1' \
    'older:older than'; do
    install_crl "${row%:*}"
    eventually 60 warns 1 crl_warning "${row#*:}"
    : >"$net/node2/node.log"
    stop_node TERM 2
    start_node 2
    eventually 60 logged 2 "refuses our certificate: revoked"
done
restart_node1
eventually 60 rejects "'node2' is revoked"
expect 0 logged 1 "warn.*older than"
expect 0 curl -s --noproxy '*' "http://$(api_of 1)/metrics"
has "$out" "vtchain_crl_warning 1"
rm "$net/node1/crl.pem"
restart_node1
eventually 60 rejects "'node2' is revoked"
install_crl current
eventually 60 warns 1 crl_warning '^$'

# Of several CRLs from one issuer, all count, without help from the history.
stop_node TERM 1
rm "$net/node1/data/known-crls.pem"
install_crl appended
restart_node1
eventually 60 rejects "'node2' is revoked"

# A peer from a new issuer shows that our file is out of date.
require ca rotate example
require ca issue node2 --unencrypted-key --out rekeyed
wear 2 rekeyed/node2
eventually 60 warns 1 crl_warning "example-issuer-2"

# Revoking that issuer disconnects the peer, until it has another one.
require ca revoke example-issuer-2 --reason cACompromise
install_crl "$net/ca/crl.pem"
eventually 60 rejects "'example-issuer-2' is revoked"
require ca rotate example
require ca renew node2 --out "$net"
eventually 60 sees 1 node2
finish
