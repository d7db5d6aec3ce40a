#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# pkcs11.sh [provider] - nodes whose TLS keys are in a SoftHSM token. They use
# OpenSSL's engine, or with the argument pkcs11-provider.
# shellcheck source=tests/operations/certificates_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/certificates_lib.sh"

needs softhsm2-util p11tool nm
umask 077
mkdir tokens empty
echo "directories.tokendir = $work/tokens" >softhsm.conf
export SOFTHSM2_CONF="$work/softhsm.conf" GNUTLS_PIN=482913
echo "$GNUTLS_PIN" >pin
echo 111111 >wrong-pin
require softhsm2-util --init-token --free --label vault --pin "$GNUTLS_PIN" \
    --so-pin "$GNUTLS_PIN"
require p11tool --login --generate-privkey rsa --bits 2048 --label node1 pkcs11:token=vault
require p11tool --login --generate-privkey ecdsa --curve secp384r1 --label node2 \
    pkcs11:token=vault
make_pair

# request NAME URI PIN-FILE; used by expect
# shellcheck disable=SC2317
request()
{
    timeout -s KILL 60 vtchain ca request "$1" --ca "$net/ca" --key-uri "$2" \
        --key-password-file "$3"
}

# Requests, handshakes and signed notices all come from the token.
check_nodes()
{
    for n in 1 2; do
        uri="pkcs11:token=vault;object=node$n"
        require request "node$n" "$uri" pin
        require ca approve "node$n" --out "$net"
        rm -f "$net/node$n/tls.key" "node$n/node.csr"
        set_option "$net/node$n/node.ini" network certificate_token "$uri"
        set_option "$net/node$n/node.ini" network certificate_password "$work/pin"
        set_option "$net/node$n/node.ini" api public "node$n.example:443"
    done
    # Each login rewrites a file of SoftHSM's token, so the nodes take turns.
    start_node 1
    eventually 60 on_node 1 peers
    start_node 2
    ready 1 2
    eventually 60 sees 1 node2
    eventually 60 lists_both 1
    eventually 60 lists_both 2
    # A reload opens the key a second time.
    require ca renew node1 --out "$net" --json
    eventually 60 warns 1 serial "$(json '.[0].serial')"
    for n in 2 1; do
        stop_node TERM "$n"
        same "$node_code" 0 "exit code of node$n"
    done

    expect 1 request node3 "$uri" wrong-pin
    has "$err" "$uri" PIN
    expect 1 request node3 "pkcs11:token=vault;object=absent?pin-value=$GNUTLS_PIN" pin
    has "$err" 'object=absent: '
    # The engine prints a line of its own, with the whole URI.
    same "$(grep "^vtchain: .*$GNUTLS_PIN" err.txt)" "" "the PIN in a message"
}

# used by eventually
# shellcheck disable=SC2317
lists_both()
{
    on_node "$1" chain directory main --json | jq -e 'length == 2'
}

if [ "${1:-}" = provider ]; then
    # The provider is loaded on demand where there is no engine.
    export OPENSSL_ENGINES="$work/empty"
    check_nodes
    # The manual's configuration activates it.
    awk '/^```$/ { inside = 0 } inside; /^```ini$/ { inside = 1 }' \
        "$VT_TEST_SRC_DIR/docs/certificates.md" >openssl.cnf
    export OPENSSL_CONF="$work/openssl.cnf"
    check_nodes
    # A provider that is set up for another module leaves the key to the engine.
    unset OPENSSL_ENGINES
    export PKCS11_PROVIDER_MODULE="$work/absent.so"
fi
check_nodes

unset OPENSSL_CONF
export OPENSSL_ENGINES="$work/empty" OPENSSL_MODULES="$work/empty"
expect 4 request node3 "$uri" pin
has "$err" 'install pkcs11-provider'

# Only pkcs11.c uses engines, and it does without them.
source=core/identity/pkcs11.c
same "$(cd "$VT_TEST_SRC_DIR" && grep -rlE --include='*.[ch]' 'openssl/engine|ENGINE_[a-z]' \
    abi core plugins packaging)" "$source" "files that use engines"
# shellcheck disable=SC2086
expect 0 $VT_TEST_CC -std=gnu11 -Wall -Wextra -Werror -DOPENSSL_NO_ENGINE -c -o plain.o \
    -I"$VT_TEST_SRC_DIR/core" -I"$VT_TEST_SRC_DIR/abi" "$VT_TEST_SRC_DIR/$source"
expect 0 nm plain.o
has "$out" OSSL_STORE_open
same "$(grep -c ENGINE_ out.txt)" 0 "calls of engines"
finish
